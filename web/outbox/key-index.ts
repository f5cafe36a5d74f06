// An index of the outbox's pending entries in localStorage, which a frozen page cannot block. It tells a page whose
// IndexedDB hangs whether an earlier change may be waiting there, and keeps what became of an entry meanwhile.

import { isPendingOutboxEntry, type OutboxEntry, type OutboxEntryOutcome } from './entry.ts'
import { discardOutboxEntries, recordOutboxEntryOutcome } from './transitions.ts'

type Entries = readonly OutboxEntry[]

/**
 * The idempotency key of each entry that IndexedDB may hold as pending, now or after a late write. The value is the
 * entry's account while it is pending, its outcome if that could not be stored, or null if it was discarded.
 */
type OutboxKeyIndex = Record<string, string | OutboxEntryOutcome | null>

const STORAGE_KEY = 'carrinho-outbox'

/** Returns undefined if there is no index, as in the service worker and until a page has first read IndexedDB. */
export function readKeyIndex(): OutboxKeyIndex | undefined {
  try {
    return JSON.parse(localStorage.getItem(STORAGE_KEY) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

/** Replaces the index. Deletes it if `index` is undefined or does not fit, because an outdated one would mislead. */
export function writeKeyIndex(index: OutboxKeyIndex | undefined): void {
  try {
    if (index) localStorage.setItem(STORAGE_KEY, JSON.stringify(index))
    else localStorage.removeItem(STORAGE_KEY)
  } catch {
    if (index) writeKeyIndex(undefined)
  }
}

/** Adds the pending entries to an index. Call it before their transaction can commit. */
export function addToKeyIndex(index: OutboxKeyIndex | undefined, entries: Entries): void {
  if (!index) return
  for (const { key, account } of entries.filter(isPendingOutboxEntry)) if (!(key in index)) index[key] = account
  writeKeyIndex(index)
}

/**
 * Removes the keys that a committed transaction has left without a pending entry.
 * @param earlier the index when that transaction was created. A key that was added later may belong to a later write.
 */
export function pruneKeyIndex(earlier: OutboxKeyIndex | undefined, stored: Entries): void {
  const index = readKeyIndex()
  if (!index) return
  const pendingKeys = new Set(stored.filter(isPendingOutboxEntry).map(({ key }) => key))
  for (const key of Object.keys(earlier ?? {})) if (!pendingKeys.has(key)) delete index[key]
  writeKeyIndex(index)
}

/** Records the outcomes and discards of a change that could not be stored, so that no page sends those entries again. */
export function recordEndsInKeyIndex(before: Entries, after: Entries): void {
  const index = readKeyIndex()
  if (!index) return
  const remaining = new Map(after.map(entry => [entry.key, entry]))
  for (const { key } of before) {
    const outcome = remaining.has(key) ? remaining.get(key)?.outcome : null
    if (key in index && outcome !== undefined) index[key] = outcome
  }
  writeKeyIndex(index)
}

/** Applies the outcomes and discards of `recordEndsInKeyIndex` to the entries that are still pending. */
export function applyEndsFromKeyIndex(entries: Entries): Entries {
  const index = readKeyIndex() ?? {}
  return entries.filter(isPendingOutboxEntry).reduce((all, { key }) => {
    const state = index[key]
    if (state === null) return discardOutboxEntries(all, [key])
    return typeof state === 'object' ? recordOutboxEntryOutcome(all, key, state, false) : all
  }, entries)
}

/**
 * Whether another tab has added or ended a pending entry of this account that `known` does not show as such. Undefined
 * if there is no index.
 */
export function differsFromKeyIndex(known: Entries, account: string): boolean | undefined {
  const index = readKeyIndex()
  if (!index) return undefined
  const knownKeys = new Set(known.map(({ key }) => key))
  const stored = known.filter(entry => entry.account === account && entry.id !== undefined)
  return (
    Object.keys(index).some(key => index[key] === account && !knownKeys.has(key)) ||
    stored.some(entry => isPendingOutboxEntry(entry) && !(entry.key in index))
  )
}
