// A price that is in another currency than its list's would make the total wrong, so it becomes a line of the note.

import { isOnePiece } from '../amounts/units.ts'
import { mergeNotes } from '../merging/field-rules.ts'
import { NO_PRICE, NO_SHELF_PRICE, type PricedItem } from './conversion.ts'
import { appendPriceBasis, type PriceFormat } from './labels.ts'
import { computeRowTotal, formatPriceNumber, getPricePer, hasAnyPrice } from './price.ts'
import { isPackPrice, type PricedRow, readStatedPrice } from './stated-price.ts'

type NotedItem = PricedItem & PricedRow
type PriceNoteFormat = Omit<PriceFormat, 'moneyLocale'>

/** Writes the currency's code, because a sign such as `$` may also be that of the other list. */
const formatWithCode = (cents: number, { currency, language }: PriceNoteFormat): string =>
  `${formatPriceNumber(cents, language)} ${currency}`

/** Describes the price as it was stated, which stays true when the row's amount changes. */
function describePrice(item: NotedItem, format: PriceNoteFormat): string {
  const stated = readStatedPrice(item)
  if (stated.price === null) return ''
  const price = formatWithCode(stated.price, format)
  const isOnePack = isPackPrice(stated) && isOnePiece({ thousandths: getPricePer(stated), unit: stated.unit })
  // A pack may hold any amount, so `each` would be wrong for `12 eggs`.
  return isOnePack && computeRowTotal(item) === stated.price ? price : appendPriceBasis(price, stated, format)
}

const describeShelfPrice = ({ shelfPrice, shelfUnit }: NotedItem, format: PriceNoteFormat): string =>
  shelfPrice === null ? '' : `${formatWithCode(shelfPrice, format)}/${shelfUnit}`

/** Returns an item whose note has its price, such as `4.50 GBP/500 g`. Undefined if the note has no room for it. */
export function movePriceToNote<I extends NotedItem>(item: I, format: PriceNoteFormat): I | undefined {
  if (!hasAnyPrice(item)) return item
  const line = [describePrice(item, format), describeShelfPrice(item, format)].filter(Boolean).join(' · ')
  const note = mergeNotes(item.note, line)
  return note === undefined ? undefined : { ...item, ...NO_PRICE, ...NO_SHELF_PRICE, priceFact: '', note }
}
