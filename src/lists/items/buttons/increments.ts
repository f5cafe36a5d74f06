// The buttons that add to listed items: one more, adding up, and keeping the rest of a ticked item. They name each item
// by the name and shop that it had when they were offered.

import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { createRestMark } from '../../../model/recipes/marks.ts'
import { groupBy } from '../../../shared/group-by.ts'
import type { Db } from '../../../store/db.ts'
import { type Item, type LockedList, listWriter } from '../../changes/list-writer.ts'
import type { HistoryChange } from '../../history/queries.ts'
import type { NewItem } from '../add/types.ts'
import { readNamesakes } from '../namesakes.ts'
import {
  type ButtonPress,
  differsIn,
  type FieldsAtOffer,
  isCreation,
  outdatedError,
  readChangesSince,
  toOfferedItem
} from './offer.ts'

type Press = ButtonPress & { actorId: number }

/** An item as it is, and as it was when the button was shown. */
type ItemStates = Record<'current' | 'offered', Item>

/** Reads the items that had one of these names when the button was shown. Those that were unticked then come first. */
async function readNamedItems(
  tx: Db,
  list: LockedList,
  names: ReadonlySet<string>,
  press: Press
): Promise<ItemStates[]> {
  const namesakes = new Map((await readNamesakes(tx, list, [...names])).items.map(item => [item.id, item]))

  const isOffer = (change: HistoryChange, earlier: FieldsAtOffer): boolean => {
    const { items, present = [] } = change.detail
    const entries = items.filter(({ id }) => names.has(earlier.get(id)?.name ?? namesakes.get(id)?.name ?? ''))
    // Only an outbox's duplicates are always recorded.
    if (!press.isFromPage && entries.some(entry => isCreation(change, entry))) return true
    const hasTicked = change.kind === 'tick' && entries.some(({ after }) => after?.doneAt)
    return change.accountId === press.actorId && (hasTicked || present.some(({ item }) => names.has(item.name)))
  }
  const { earlier, isFound } = await readChangesSince(tx, list, press.shownVersion ?? isOffer)
  if (!isFound) return []

  const renamedIds = [...earlier].flatMap(([id, { name = '' }]) => (names.has(name) && !namesakes.has(id) ? id : []))
  return [...namesakes.values(), ...(await listWriter.findByIds(tx, list, renamedIds)).values()]
    .map(current => ({ current, offered: toOfferedItem(current, earlier) }))
    .sort((a, b) => Number(a.offered.doneAt !== null) - Number(b.offered.doneAt !== null))
}

/**
 * Gives each of a button's lines the name and shop that its item has now.
 * @throws `Rollback` if a line would replace an amount that has changed since
 */
export async function followListedItems(
  tx: Db,
  list: LockedList,
  lines: readonly NewItem[],
  press: Press
): Promise<NewItem[]> {
  const toKey = ({ name, shop }: Pick<Item, 'name' | 'shop'>) => `${name}\n${shop}`
  const named = await readNamedItems(tx, list, new Set(lines.map(({ name }) => name)), press)
  const itemsByKey = groupBy(named, ({ offered }) => toKey(offered))
  return lines.map(line => {
    const items = itemsByKey.get(toKey(line)) ?? []
    // The rest of a further amount has another unit than its row.
    const item = items.find(({ offered }) => areUnitsRelated(offered.unit, line.unit)) ?? (press.isFromPage && items[0])
    if (!item) return line
    const { current, offered } = item
    // The rest replaces a ticked item's amount. Once the item is unticked, only a page's request is known to be a rest.
    const isRest = offered.doneAt !== null && (current.doneAt !== null || press.isFromPage)
    if (isRest && differsIn(['thousandths', 'unit'], current, offered)) throw outdatedError('amount', current.name)
    if (isRest && current.doneAt === null) throw outdatedError('item', current.name)
    // A rest repeats its item's note, which must not come back if it was edited.
    const note = current.note === offered.note ? line.note : ''
    return {
      ...line,
      name: current.name,
      shop: current.shop,
      note,
      ...(isRest && { recipes: createRestMark(current) })
    }
  })
}
