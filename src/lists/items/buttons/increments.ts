// The buttons that add to listed items: one more, and adding up. They name each item by the name and shop that it had when
// they were offered. A press that waits in a browser may also be release 1.4's button that keeps the rest of a ticked item.

import type { Language } from '../../../i18n/languages.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { findOfferedDish } from '../../../model/items/follow-up-fields.ts'
import { decodeRow, encodeRow, withRow } from '../../../model/row/columns.ts'
import { splitOffRest } from '../../../model/row/rest.ts'
import type { Row } from '../../../model/row/row.ts'
import { groupBy } from '../../../shared/group-by.ts'
import type { Db } from '../../../store/db.ts'
import type { ItemChange } from '../../changes/diff.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type Item, type LockedList, toItemContent } from '../../changes/rows.ts'
import type { NewItem } from '../add/types.ts'
import { assertCapacity } from '../capacity.ts'
import { readNamesakes } from '../namesakes.ts'
import { type ButtonGuard, type ButtonPress, guardButton, outdatedError } from './guard.ts'

/** An item as it is, and as it was when the button was shown. */
type ItemStates = Record<'current' | 'offered', Item>

/** Reads the items that had one of these names when the button was shown. Those that were unticked then come first. */
async function readNamedItems(
  tx: Db,
  list: LockedList,
  names: ReadonlySet<string>,
  press: ButtonPress
): Promise<{ named: ItemStates[]; guard: ButtonGuard }> {
  const namesakes = new Map((await readNamesakes(tx, list, [...names])).map(item => [item.id, item]))
  const guard = await guardButton(tx, list, press, { needsOffer: false })
  if (!guard.isFound) return { named: [], guard }

  const renamedIds = [...guard.earlier].flatMap(([id, { name = '' }]) =>
    names.has(name) && !namesakes.has(id) ? id : []
  )
  const named = [...namesakes.values(), ...(await listWriter.findByIds(tx, list, renamedIds)).values()]
    .map(current => ({ current, offered: guard.toOffered(current) }))
    .sort((a, b) => Number(a.offered.doneAt !== null) - Number(b.offered.doneAt !== null))
  return { named, guard }
}

/**
 * Gives each of a button's lines the name and shop that its item has now. A line for a ticked item is its rest, and
 * `bought` has what remains of each such item.
 * @throws `Rollback` if a line would replace an amount that has changed since
 */
export async function followListedItems(
  tx: Db,
  list: LockedList,
  lines: readonly NewItem[],
  press: ButtonPress
): Promise<{ lines: NewItem[]; bought: Map<Item, Row> }> {
  const toKey = ({ name, shop }: Pick<Item, 'name' | 'shop'>) => `${name}\n${shop}`
  const { named, guard } = await readNamedItems(tx, list, new Set(lines.map(({ name }) => name)), press)
  const itemsByKey = groupBy(named, ({ offered }) => toKey(offered))
  const bought = new Map<Item, Row>()
  const followed = lines.map(line => {
    const items = itemsByKey.get(toKey(line)) ?? []
    // The rest of a further amount has another unit than its row.
    const item = items.find(({ offered }) => areUnitsRelated(offered.unit, line.unit)) ?? items[0]
    if (!item) return line
    const { current, offered } = item
    // The rest replaces a ticked item's amount.
    const isRest = offered.doneAt !== null
    if (isRest) guard.assertUnchanged(current, ['thousandths', 'unit'], 'amount')
    if (isRest && current.doneAt === null) throw outdatedError('item', current.name)
    const named = { ...line, name: current.name, shop: current.shop }
    if (!isRest) return { ...named, ...findOfferedDish(decodeRow(current), line) }
    const split = splitOffRest(bought.get(current) ?? decodeRow(current), [
      { thousandths: line.thousandths, unit: line.unit }
    ])
    bought.set(current, split.covered)
    // The row that returns from the basket has the price already.
    const { note, needs, amountFact } = encodeRow(split.rest, list.language ?? 'en')
    return { ...named, note, needs, amountFact }
  })
  return { lines: followed, bought }
}

/**
 * Puts what was bought of each item into the basket as a row of its own, if `changes` has returned the item to the list
 * with its rest. Returns the entries of the new rows.
 * @throws `Rollback` with status `full`
 */
export async function addBoughtRows(
  tx: Db,
  list: LockedList,
  bought: ReadonlyMap<Item, Row>,
  changes: readonly ItemChange[],
  language: Language = 'en'
): Promise<ItemChange[]> {
  const returnedIds = new Set(changes.flatMap(({ id, after }) => (after?.doneAt === null ? id : [])))
  const rows = [...bought].flatMap(([item, row]) =>
    returnedIds.has(item.id) ? { ...withRow(toItemContent(item), row, language), uid: null } : []
  )
  if (rows.length === 0) return []
  assertCapacity(await listWriter.count(tx, list), rows.length)
  const entries: ItemChange[] = []
  // The change has written other rows, so `add` can tell only the id of a single new one.
  for (const row of rows) {
    const [id] = (await listWriter.add(tx, list, [row])) as [number]
    entries.push({ id, before: null, after: row })
  }
  return entries
}
