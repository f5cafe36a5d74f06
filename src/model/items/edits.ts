// Applies the fields that a user has set to an item's row. The server and a page without a connection both do so.

import type { Language } from '../../i18n/languages.ts'
import { isValidQuantity } from '../amounts/quantity.ts'
import { findRelated, isSameAmount, subtractAmounts, sumAmounts } from '../amounts/sums.ts'
import { type Amount, convertQuantity } from '../amounts/units.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import type { PriceBasisFinder } from '../merging/one-row.ts'
import { canApplyShelfPrice, updatePriceAfterEdit } from '../prices/conversion.ts'
import { getPricePer } from '../prices/price.ts'
import { decodeRow, fitsColumns, NO_FACTS, type NoteAmountEdit, pickRowColumns, withRow } from '../row/columns.ts'
import { isPackPrice } from '../row/cost.ts'
import { replaceAmount, setNote, setOwnAmount, setQuantity, setRestatedAmount, setTotal } from '../row/edit.ts'
import { followPrice, PRICE_FOR_EACH, toEnteredRowPrice } from '../row/pricing.ts'
import { getTotal, type Price, type Row } from '../row/row.ts'

export interface EditSettings {
  /** Decides the decimal separator in the note. */
  language: Language
  /** Set if a new count may be what one pack holds, as in `12 eggs`. A program's count is one of packs. */
  findPriceBasis?: PriceBasisFinder | undefined
}

/** What an edit does besides setting an item's fields. */
export interface RowEdit {
  /** The new words of the note. */
  words?: string | undefined
  amounts?: readonly NoteAmountEdit[] | undefined
  /** What the household needs itself, whatever the dishes do. */
  ownAmount?: Amount | undefined
  /** Whether the user gave these fields a value, which then stays. */
  price?: boolean
  pricePer?: boolean
  /** Set if the user has said that the price scales with the amount. */
  isRate?: boolean | undefined
}

type Item = Omit<MergeableItem, 'doneAt'>

function editNeeds(row: Row, before: Item, after: Item, { words, amounts = [], ownAmount }: RowEdit): Row {
  let edited = words === undefined ? row : setNote(row, words)
  for (const { seen, wanted } of amounts) if (!seen.isRestated) edited = replaceAmount(edited, seen, wanted)
  const { thousandths, unit } = after
  edited = setQuantity(edited, before, { thousandths, unit })
  if (ownAmount) edited = setOwnAmount(edited, ownAmount)
  for (const { seen, wanted } of amounts) if (seen.isRestated) edited = setRestatedAmount(edited, wanted)
  return edited
}

/** @param priced the item with its new price, or with its old one converted to a new unit */
function editPrice(before: Item, priced: Item, [row, edited]: [Row, Row], edit: RowEdit, settings: EditSettings) {
  if (priced.price === null) return undefined
  const buys = { thousandths: getPricePer(priced), unit: priced.unit }
  const enter = (isRate: boolean): Price => toEnteredRowPrice(edited, Number(priced.price), buys, isRate)
  const hasNewPrice = priced.price !== before.price || priced.pricePer !== before.pricePer
  if ((edit.price || edit.pricePer) && (hasNewPrice || !isSameAmount(before, priced))) {
    const { price } = row
    const isCorrected = price && !isPackPrice(price) && price.cents === before.price && isSameAmount(price.buys, buys)
    return isCorrected ? { kind: price.kind, cents: priced.price, buys } : enter(edit.isRate === true)
  }
  if (!row.price || canApplyShelfPrice(before, priced.unit)) return enter(true)
  const findBasis = (count: Amount) => (settings.findPriceBasis ?? PRICE_FOR_EACH)({ ...count, name: priced.name })
  // In a unit that the price says nothing about, the row keeps its cost.
  return followPrice(row, edited, findBasis) ?? { ...enter(true), isGuessed: true as const }
}

/**
 * Completes an item whose fields a user has set, apart from its note, with what follows for its row. Returns undefined
 * if the columns have no room for that.
 */
export function completeEdit<I extends Item>(
  before: Item,
  after: I,
  settings: EditSettings,
  edit: RowEdit = {}
): I | undefined {
  const priced = updatePriceAfterEdit(before, after, { price: edit.price === true, pricePer: edit.pricePer === true })
  const row = decodeRow(before)
  const needs = editNeeds(row, before, after, edit)
  const hasSameAmounts = needs === row && before.unit === after.unit
  const priceKeys = ['price', 'pricePer', 'shelfPrice', 'shelfUnit'] as const
  if (hasSameAmounts && priceKeys.every(key => before[key] === priced[key])) return priced
  const { shelfPrice } = decodeRow({ ...priced, ...NO_FACTS, note: '' })
  const edited = { ...needs, shelfPrice, price: editPrice(before, priced, [row, needs], edit, settings) }
  if (!fitsColumns(edited)) return undefined
  const item = withRow({ ...after, ...pickRowColumns(before) }, edited, settings.language)
  // A program may set what a price is to buy, and no price yet.
  return item.price === null ? { ...item, pricePer: priced.pricePer } : item
}

/**
 * Adds a step, which may be negative, to an item. One in a unit that the row no longer has goes to its further amounts.
 * Returns undefined if the item has no room for it, or nothing to take it from.
 */
export function applyStep<I extends Item>(item: I, step: Amount, language: Language): I | undefined {
  const delta = convertQuantity(step.thousandths, step.unit, item.unit)
  if (delta !== undefined) {
    const thousandths = item.thousandths + Math.round(delta)
    const stepped = isValidQuantity(thousandths) && completeEdit(item, { ...item, thousandths }, { language })
    return stepped && isValidQuantity(stepped.thousandths) ? stepped : undefined
  }
  const row = decodeRow(item)
  const [total, size] = [getTotal(row), { ...step, thousandths: Math.abs(step.thousandths) }]
  if (step.thousandths < 0 && !findRelated(total, step.unit)) return undefined
  const edited = setTotal(row, step.thousandths < 0 ? subtractAmounts(total, [size]) : sumAmounts([...total, size]))
  return fitsColumns(edited) ? withRow(item, edited, language) : undefined
}
