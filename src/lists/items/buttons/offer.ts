// A confirmation's button may be pressed long after it was offered. Its value carries no version, so the change log is
// read backwards, to the change whose confirmation had the button.

import type { Db } from '../../../store/db.ts'
import { Rollback } from '../../../store/errors.ts'
import { type ItemChange, type ItemContent, isUnchangedSince } from '../../changes/diff.ts'
import type { Item, LockedList } from '../../changes/list-writer.ts'
import { type HistoryChange, historyQueries } from '../../history/queries.ts'

const SEARCH_LIMITS = { maxRows: 5000, maxSize: 8 * 1024 * 1024 }

export interface ButtonPress {
  key?: string | undefined
  /** The list's version when the button was offered, if the client sent it. */
  shownVersion?: number | undefined
  /** Set for our own pages and outboxes. Any other client may send a button's request without an offer. */
  isFromPage?: boolean
}

type OutdatedReason = 'item' | 'amount' | 'shop' | 'price' | 'removed' | 'tooOld'
/** The rejection of a button that would overwrite a later change. `name` is that of the item. */
export type ButtonConflict = { status: 'outdated'; reason: OutdatedReason; name: string }

export const outdatedError = (reason: OutdatedReason, name = ''): Rollback<ButtonConflict> =>
  new Rollback<ButtonConflict>({ status: 'outdated', reason, name })

/** For each item that has changed since an offer, the values that its changed fields had then. */
export type FieldsAtOffer = ReadonlyMap<number, Partial<ItemContent>>

type ContentKey = keyof ItemContent

export const toOfferedItem = (item: Item, earlier: FieldsAtOffer): Item => ({ ...item, ...earlier.get(item.id) })

export const differsIn = (fields: readonly ContentKey[], a: ItemContent, b: ItemContent): boolean =>
  !isUnchangedSince(a, Object.fromEntries(fields.map(field => [field, b[field]])))

export const setsAny = ({ after }: ItemChange, fields: readonly ContentKey[]): boolean =>
  fields.some(field => after?.[field] !== undefined)

/** An undo and a move bring an item that may have been edited before. */
export const isCreation = ({ kind }: HistoryChange, { before }: ItemChange): boolean =>
  before === null && kind !== 'undo' && kind !== 'move'

/**
 * Reads the changes since an offer. If it is not found, `earlier` covers those that could be read.
 * @param offer its version, or a test for its change
 */
export async function readChangesSince(
  tx: Db,
  list: LockedList,
  offer: number | ((change: HistoryChange, earlier: FieldsAtOffer) => boolean),
  isIgnored?: (change: HistoryChange) => boolean
): Promise<{ earlier: FieldsAtOffer; isFound: boolean }> {
  const earlier = new Map<number, Partial<ItemContent>>()
  const after = typeof offer === 'number' ? offer : 0
  let reached = list.version - 1
  let size = 0
  for await (const change of historyQueries.iterateBackwards(tx, list.id, {
    after,
    before: list.version,
    ...SEARCH_LIMITS
  })) {
    if (typeof offer !== 'number' && offer(change, earlier)) return { earlier, isFound: true }
    reached = change.version - 1
    size += change.size
    if (isIgnored?.(change)) continue
    await tx.expectRows(change.detail.items.length)
    for (const { id, before } of change.detail.items) if (before) earlier.set(id, { ...earlier.get(id), ...before })
  }
  // An adopted list has version 0 until its first change, which skips one version for each of its items.
  const hasReadAll = list.version - reached <= SEARCH_LIMITS.maxRows && size < SEARCH_LIMITS.maxSize
  return { earlier, isFound: reached === offer || (offer === 0 && hasReadAll) }
}

interface OfferSearch extends Pick<ButtonPress, 'isFromPage'> {
  actorId: number
  /** The items that the button names. No offer is older than any of them. */
  ids: readonly number[]
  /** The fields that the button depends on. A client without an offer has seen them when it last set one. */
  fields?: readonly ContentKey[]
  /** Tests one of the actor's changes, given its entries for these items. */
  isOffer(change: HistoryChange, entries: ItemChange[]): boolean
  isIgnored?(change: HistoryChange): boolean
  /** The offer's version, if it is known. */
  version?: number | undefined
}

/**
 * Reads what has changed since a button for these items was offered.
 * @throws `Rollback` if a page's offer is too far back to tell
 */
export async function readFieldsAtOffer(tx: Db, list: LockedList, search: OfferSearch): Promise<FieldsAtOffer> {
  const ids = new Set(search.ids)
  const isOffer = (change: HistoryChange): boolean => {
    const entries = change.detail.items.filter(({ id }) => ids.has(id))
    if (entries.some(entry => isCreation(change, entry))) return true
    if (change.accountId !== search.actorId) return false
    return (
      search.isOffer(change, entries) ||
      (!search.isFromPage && entries.some(entry => setsAny(entry, search.fields ?? [])))
    )
  }
  const { earlier, isFound } = await readChangesSince(tx, list, search.version ?? isOffer, search.isIgnored)
  if (!isFound && search.isFromPage) throw outdatedError('tooOld')
  return earlier
}
