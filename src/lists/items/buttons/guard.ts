// A button may be pressed long after it was offered. It carries the list's version at that time, and is refused if
// something that it depends on has changed since.

import type { Db } from '../../../store/db.ts'
import { Rollback } from '../../../store/errors.ts'
import { type ItemContent, isUnchangedSince } from '../../changes/diff.ts'
import type { Item, LockedList } from '../../changes/rows.ts'
import { readChangesSince } from '../../history/changes-since.ts'
import type { HistoryChange } from '../../history/queries.ts'

export interface ButtonPress {
  key?: string | undefined
  /** The list's version when the button was offered. Without it, the button acts on the list as it is. */
  shownVersion?: number | undefined
}

type OutdatedReason = 'item' | 'amount' | 'shop' | 'price' | 'removed' | 'recipe' | 'dish' | 'tooOld' | 'wanted'
/** The rejection of a button that would overwrite a later change. `name` is that of the item. */
export type ButtonConflict = { status: 'outdated'; reason: OutdatedReason; name: string }

export const outdatedError = (reason: OutdatedReason, name = ''): Rollback<ButtonConflict> =>
  new Rollback<ButtonConflict>({ status: 'outdated', reason, name })

/** For each item that has changed since an offer, the values that its changed fields had then. */
type FieldsAtOffer = ReadonlyMap<number, Partial<ItemContent>>

interface GuardOptions {
  /** Changes that do not outdate the button. */
  isIgnored?(change: HistoryChange): boolean
  /** Whether the button is refused if its offer is too far back to tell. By default, it is. */
  needsOffer?: boolean
}

export interface ButtonGuard {
  /** If false, `earlier` covers only the changes that could be read. */
  isFound: boolean
  earlier: FieldsAtOffer
  /** The items that were added since. */
  addedIds: ReadonlySet<number>
  /** Returns an item as it was when the button was offered. */
  toOffered(item: Item): Item
  /** @throws `Rollback` if one of these fields has changed since the offer */
  assertUnchanged(item: Item, fields: readonly (keyof ItemContent)[], reason: OutdatedReason): void
}

/**
 * Reads what has changed since a button was offered.
 * @throws `Rollback` if the offer is needed, and too far back
 */
export async function guardButton(
  tx: Db,
  list: LockedList,
  { shownVersion = list.version - 1 }: ButtonPress,
  { isIgnored, needsOffer = true }: GuardOptions = {}
): Promise<ButtonGuard> {
  const { isFound, earlier, changes } = await readChangesSince(tx, list, shownVersion, isIgnored)
  if (!isFound && needsOffer) throw outdatedError('tooOld')
  const toOffered = (item: Item): Item => ({ ...item, ...earlier.get(item.id) })
  const additions = changes.flatMap(({ kind, detail }) => (kind === 'add' ? detail.items : []))
  return {
    isFound,
    earlier,
    addedIds: new Set(additions.flatMap(({ id, before }) => (before ? [] : id))),
    toOffered,
    assertUnchanged(item, fields, reason) {
      const offered = toOffered(item)
      const seen = Object.fromEntries(fields.map(field => [field, offered[field]]))
      if (!isUnchangedSince(item, seen)) throw outdatedError(reason, item.name)
    }
  }
}
