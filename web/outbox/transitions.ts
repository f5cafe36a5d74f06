// Pure functions from all stored entries to all stored entries. Each runs in one transaction, and may run twice.

import type { Json } from '../shared/request.ts'
import { refersTo, resolveReferences } from './dependencies.ts'
import { type AddedRow, type Entry, isPending, type Outcome } from './entry.ts'

/** Whether an addition named an item that was on the list already. Servers of release 1.0 show that only by an offer. */
function hasPresentItem(json: Json): boolean {
  const { rows, action } = json as { rows?: AddedRow[]; action?: unknown }
  return rows ? rows.some(row => row.outcome === 'present') : action !== undefined
}

/** Whether the user has to read the outcome or decide something, which a passing message is not enough for. */
function needsAttention({ hasWaited }: Entry, { isAccepted, json }: Outcome): boolean {
  const { status, deleted, quantityDropped } = json
  const { removed, kept } = json as Record<string, unknown[] | undefined>
  if (!isAccepted || quantityDropped === true || kept?.length) return true
  // The list was as the user wanted it already. That is news only to a user who is no longer watching.
  const wasUnnecessary = status === 'again' || deleted === false || removed?.length === 0 || hasPresentItem(json)
  return wasUnnecessary && hasWaited === true
}

/** Whether `entry` takes back all of `parent`. */
const withdraws = (entry: Entry, { key, rows }: Entry): boolean =>
  entry.fields.version === key || (rows?.length === 1 && entry.fields.id === `${key}_0`)

/** Records an entry's outcome. If two tabs sent it, a confirmation wins over a rejection. */
export function settle(entries: readonly Entry[], key: string, outcome: Outcome, isLate: boolean): readonly Entry[] {
  const entry = entries.find(one => one.key === key)
  if (!entry || entry.outcome?.isAccepted || (entry.outcome && !outcome.isAccepted)) return entries
  const { file: _, failures: __, refusal: ___, ...content } = entry
  const settled: Entry = { ...content, outcome, hasWaited: entry.hasWaited || isLate }
  const isWithdrawn = outcome.isAccepted && entries.some(other => isPending(other) && withdraws(other, entry))
  if (needsAttention(settled, outcome)) {
    // What the user has taken back needs no decision, and is not counted as saved either.
    if (isWithdrawn) settled.hasWaited = false
    else settled.refusal = String(outcome.json.message ?? '')
  }
  return resolveAll(
    entries.map(one => (one === entry ? settled : one)),
    settled
  )
}

/** Resolves the references to `parent`, and then those to the entries that this dropped or refused. */
function resolveAll(entries: readonly Entry[], parent: Entry): readonly Entry[] {
  const failed: Entry[] = []
  const resolved = entries.flatMap(entry => {
    const result = isPending(entry) ? resolveReferences(entry, parent) : entry
    if (isPending(entry) && !(result && isPending(result))) failed.push(entry)
    return result ?? []
  })
  return failed.reduce<readonly Entry[]>(resolveAll, resolved)
}

/** Resolves a new entry's references to entries that were settled while its page still showed them as unsent. */
export function resolveLateReferences(entries: readonly Entry[]): readonly Entry[] {
  const referring = entries.filter(entry => isPending(entry) && /[\da-f]{8}-/.test(Object.values(entry.fields).join()))
  return entries
    .filter(parent => !isPending(parent) && referring.some(entry => refersTo(entry, parent.key)))
    .reduce(resolveAll, entries)
}

/** Removes pending entries and notices. What the application accepted stays as a receipt. */
export function discard(entries: readonly Entry[], keys: readonly string[]): readonly Entry[] {
  const isChosen = (entry: Entry) => keys.includes(entry.key)
  const rest = entries.flatMap(entry => {
    if (!isChosen(entry)) return entry
    const { refusal: _, ...receipt } = entry
    return entry.outcome?.isAccepted ? receipt : []
  })
  return entries.filter(entry => isChosen(entry) && isPending(entry)).reduce<readonly Entry[]>(resolveAll, rest)
}
