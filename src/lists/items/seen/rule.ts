// A change acts on what its author saw. This is the rule for pages, guests, the outbox and task apps alike, and
// docs/together.md has it as a table. It rests on two quantities:
//
//   still wanted   what the author saw to buy, less what others have bought of it since
//   the rest       what the row to buy has beyond that, which the author has not seen
//
// A tick buys the first, a deletion removes it, and an edit replaces it. None of them touches the rest or a purchase.

import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { decodeRow } from '../../../model/row/columns.ts'
import { divideRow, hasOtherUnit, hasSameAmounts, subtractPurchases } from '../../../model/row/rest.ts'
import { getQuantity, getTotal, hasOpenNeed, type Row } from '../../../model/row/row.ts'
import type { ChangeDetail, ItemContent, OvertakenItem } from '../../changes/diff.ts'
import { isEffectiveChange } from '../../changes/diff.ts'
import type { Item, LockedList } from '../../changes/rows.ts'
import type { ItemTrace } from '../../history/item-trace.ts'
import { getProductKey } from '../../product-key.ts'
import type { RowWriter } from './row-writer.ts'

/** What a response has to say about a change. */
export interface RuleReport {
  overtaken: OvertakenItem[]
  hasChanged: boolean
}

export const toRuleReport = ({ items, overtaken = [] }: ChangeDetail): RuleReport => ({
  overtaken,
  hasChanged: items.some(isEffectiveChange)
})

export function isOtherProduct({ language }: LockedList, a: { name: string }, b: { name: string }): boolean {
  const toKey = getProductKey(language)
  return toKey({ name: a.name }) !== toKey({ name: b.name })
}

/**
 * Whether a row cannot be compared with what was seen, so that its author has to be asked. What a page predicts for an
 * unsent item may differ from the server's row, which is no such change.
 */
const isReplaced = (list: LockedList, { seen, atVersion }: ItemTrace, row: Item): boolean =>
  [seen, atVersion].every(
    earlier => isOtherProduct(list, earlier, row) || hasOtherUnit(decodeRow(earlier), decodeRow(row))
  )

const findStillWanted = ({ seen, purchases }: ItemTrace): Row | undefined =>
  subtractPurchases(decodeRow(seen), purchases.map(decodeRow))

function report(
  writer: RowWriter,
  { id, seen, item: listed, removed }: ItemTrace,
  reason: OvertakenItem['reason'],
  rest?: Item
): OvertakenItem {
  const item: OvertakenItem = {
    id,
    name: (rest ?? listed ?? removed ?? seen).name,
    reason,
    ...(reason === 'replaced' && rest && isOtherProduct(writer.list, seen, rest) && { seenName: seen.name }),
    ...(rest && { rest: { id: rest.id, amounts: getTotal(decodeRow(rest)) } })
  }
  writer.overtaken.push(item)
  return item
}

/** @param boughtWith the row in the basket that is to get the purchase */
export async function tickSeenItem(writer: RowWriter, trace: ItemTrace, boughtWith?: Item): Promise<void> {
  const { toBuy } = trace
  if (!toBuy) return
  const wanted = findStillWanted(trace)
  if (!wanted) return void (trace.item?.doneAt || report(writer, trace, 'bought', toBuy))
  if (isReplaced(writer.list, trace, toBuy)) return void report(writer, trace, 'replaced', toBuy)
  const row = decodeRow(toBuy)
  const { covered, rest } = divideRow(row, wanted, 'amounts')
  const bought = await writer.update(toBuy, { ...(rest ? writer.withRow(toBuy, covered) : toBuy), doneAt: writer.at })
  const mayJoin = boughtWith && !isOtherProduct(writer.list, boughtWith, bought)
  const joined = mayJoin ? await writer.join(boughtWith, bought) : undefined
  if (!rest) return
  const restItem = await writer.addToBuy(toBuy.id, writer.withRow(toBuy, rest))
  const amounts = hasOpenNeed(row) || joined ? [] : getTotal(row)
  report(writer, trace, 'raised', restItem).whole = { id: (joined ?? bought).id, amounts }
}

/** Whether the item is in the basket by a partner's tick that the author has not seen, and so cannot take back. */
export const hasUnseenTick = ({ tickedBy }: ItemTrace, actorId: number): boolean =>
  tickedBy !== undefined && tickedBy !== actorId

export function keepUnseenTick(writer: RowWriter, trace: ItemTrace): void {
  report(writer, trace, 'bought')
}

/** Returns the row to remove as a whole. Anything less is done here. */
export async function removeSeenItem(writer: RowWriter, trace: ItemTrace): Promise<Item | undefined> {
  const { seen, item, toBuy, purchases } = trace
  if (seen.doneAt !== null) return item?.doneAt === null ? void report(writer, trace, 'needed', item) : item
  const wanted = findStillWanted(trace)
  if (!toBuy || !wanted) return void (purchases.length > 0 && report(writer, trace, 'bought', toBuy))
  if (isReplaced(writer.list, trace, toBuy)) return void report(writer, trace, 'replaced', toBuy)
  const { rest } = divideRow(decodeRow(toBuy), wanted, 'needs')
  const restItem = rest && (await writer.update(toBuy, writer.withRow(toBuy, rest)))
  if (restItem || purchases.length > 0) report(writer, trace, purchases.length > 0 ? 'bought' : 'raised', restItem)
  return restItem ? undefined : toBuy
}

/** Before an edit makes another product of a row, gives the needs that its author has not seen a row of their own. */
export async function splitBeforeRename(writer: RowWriter, trace: ItemTrace, toBuy: Item): Promise<Item> {
  if (isReplaced(writer.list, trace, toBuy)) return toBuy
  const { covered, rest } = divideRow(decodeRow(toBuy), decodeRow(trace.seen), 'needs')
  if (!rest) return toBuy
  report(writer, trace, 'raised', await writer.addToBuy(toBuy.id, writer.withRow(toBuy, rest)))
  return writer.update(toBuy, writer.withRow(toBuy, covered))
}

/** Whether an edit or a step changes what is needed, rather than a detail such as the note. */
export const changesNeed = (list: LockedList, seen: ItemContent, edited: ItemContent): boolean =>
  isOtherProduct(list, seen, edited) || !hasSameAmounts(decodeRow(seen), decodeRow(edited))

/**
 * Applies an edit or a step to a need of which some was bought meanwhile. Returns the row that is then to buy.
 * @param edited what the author has made of the item that they saw
 * @param isStep a step adds to whatever was bought, while an edit says how much is needed in all
 */
export async function changeBoughtNeed(
  writer: RowWriter,
  trace: ItemTrace,
  edited: ItemContent,
  isStep: boolean
): Promise<Item | undefined> {
  const { id, seen, atVersion, purchases } = trace
  const [seenRow, editedRow] = [decodeRow(seen), decodeRow(edited)]
  const [from, to] = [getQuantity(seenRow), getQuantity(editedRow)]
  const isNewProduct = isOtherProduct(writer.list, seen, edited)
  const isNewNeed = isNewProduct || (from && to && !areUnitsRelated(from.unit, to.unit))
  const bought = purchases
    .map(decodeRow)
    .map(row => (isStep ? divideRow(row, decodeRow(atVersion), 'amounts').covered : row))
  let { toBuy } = trace
  let before = subtractPurchases(seenRow, bought)
  if (!isStep) before = before && toBuy && divideRow(decodeRow(toBuy), before, 'amounts').covered
  const after = isNewNeed ? editedRow : subtractPurchases(editedRow, bought)
  const beyond = (a: Row | undefined, b: Row | undefined) => (isNewNeed || !b ? a : subtractPurchases(a, [b]))
  const [less, more] = [beyond(before, after), beyond(after, before)]

  const latest = toBuy ?? trace.item ?? trace.removed ?? seen
  if (toBuy && less) {
    const { rest } = divideRow(decodeRow(toBuy), less, 'amounts')
    toBuy = rest ? await writer.update(toBuy, writer.withRow(toBuy, rest)) : void (await writer.remove(toBuy))
  }
  if (more) {
    const need = writer.withRow(latest, { ...more, note: decodeRow(latest).note })
    toBuy = await (isNewProduct ? writer.addToBuy(id, need) : writer.mergeToBuy(id, need, toBuy?.id))
  }
  report(writer, trace, 'bought', isNewProduct ? undefined : toBuy)
  return toBuy
}
