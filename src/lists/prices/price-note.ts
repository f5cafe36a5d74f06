// A price that is in another currency than its list's would make the total wrong, so it becomes a line of the note.

import { isOnePiece } from '../../model/amounts/units.ts'
import { appendPriceBasis, type PriceFormat } from '../../model/prices/labels.ts'
import { computeRowTotal, formatPriceNumber, hasAnyPrice } from '../../model/prices/price.ts'
import { decodeRow, encodePrice, encodeRow, type RowColumns } from '../../model/row/columns.ts'
import { isPackPrice } from '../../model/row/cost.ts'
import { mergeNotes } from '../../model/row/merge.ts'
import { toLastPrice } from '../../model/row/pricing.ts'

type NotedItem = RowColumns
type PriceNoteFormat = Omit<PriceFormat, 'moneyLocale'>

/** Writes the currency's code, because a sign such as `$` may also be that of the other list. */
const formatWithCode = (cents: number, { currency, language }: PriceNoteFormat): string =>
  `${formatPriceNumber(cents, language)} ${currency}`

/** Describes the price as it was stated, which stays true when the row's amount changes. */
function describePrice(item: NotedItem, format: PriceNoteFormat): string {
  const { price: stated } = decodeRow(item)
  if (!stated) return ''
  const price = formatWithCode(stated.cents, format)
  const isOnePack = isPackPrice(stated) && isOnePiece(toLastPrice(stated).buys)
  // A pack may hold any amount, so `each` would be wrong for `12 eggs`.
  return isOnePack && computeRowTotal(item) === stated.cents
    ? price
    : appendPriceBasis(price, encodePrice(stated), format)
}

const describeShelfPrice = ({ shelfPrice, shelfUnit }: NotedItem, format: PriceNoteFormat): string =>
  shelfPrice === null ? '' : `${formatWithCode(shelfPrice, format)}/${shelfUnit}`

/** Returns an item whose note has its price, such as `4.50 GBP/500 g`. Undefined if the note has no room for it. */
export function movePriceToNote<I extends NotedItem>(item: I, format: PriceNoteFormat): I | undefined {
  if (!hasAnyPrice(item)) return item
  const line = [describePrice(item, format), describeShelfPrice(item, format)].filter(Boolean).join(' · ')
  const row = decodeRow(item)
  const note = mergeNotes(row.note, line)
  return note === undefined
    ? undefined
    : { ...item, ...encodeRow({ ...row, note, price: undefined, shelfPrice: undefined }, format.language) }
}
