// Turns the fields of an item to add into its row.

import type { Language } from '../../i18n/languages.ts'
import { extend } from '../../shared/extend.ts'
import { isValidQuantity } from '../amounts/quantity.ts'
import { type Amount, isOnePiece } from '../amounts/units.ts'
import type { PricedItem } from '../prices/conversion.ts'
import { getPricePer } from '../prices/price.ts'
import { decodeRow, encodeRow, NO_FACTS, type RowFacts, splitNote, toWrittenRow } from '../row/columns.ts'
import { toEnteredRowPrice } from '../row/pricing.ts'
import { type Dish, getTotal } from '../row/row.ts'

/** What a request says about an item besides its fields. An item from another list brings all its facts. */
export interface LineDetails extends Partial<RowFacts> {
  /** Set if the user wrote the quantity 1, which otherwise stands for no amount. */
  isCounted?: boolean | undefined
  /** Set for a recipe's ingredient. */
  dish?: Dish | undefined
  /** Set if the note was entered in a field of its own. In a text or a file, its last lines may be amounts. */
  isNoteLiteral?: boolean | undefined
  /** Set if a text or a file does not say what the price buys, so that the list's choice decides. */
  isBasisAssumed?: boolean | undefined
  /** Set if a form or a program does not say so. */
  isBasisOmitted?: boolean | undefined
  /** Set if the price comes from a file, which does not say whether `25 g` for 1.20 is that of a pack. */
  isPriceGuessed?: boolean | undefined
}

const NO_NEEDS = { ...NO_FACTS, note: '' }

export const hasEnteredAmount = (line: Amount & LineDetails): boolean => line.isCounted === true || !isOnePiece(line)

/** Returns an item to add with the facts of its row. */
export function withRowFacts<C extends PricedItem & { note: string }>(
  item: C,
  line: LineDetails,
  language: Language = 'en'
): C & RowFacts {
  const { needs, amountFact = '', priceFact = '', recipes = '', shares = '' } = line
  if (needs !== undefined) return { ...item, needs, amountFact, priceFact, recipes, shares }

  const { thousandths, unit, price } = item
  const quantity = hasEnteredAmount({ isCounted: line.isCounted, thousandths, unit })
    ? { thousandths, unit }
    : undefined
  const literal = toWrittenRow(quantity, { words: item.note, further: [] }, line.dish)
  const read = line.isNoteLiteral
    ? literal
    : toWrittenRow(quantity, splitNote(item.note, [], quantity !== undefined), line.dish)
  // Amounts that add up to more than a row can hold stay words.
  const written = getTotal(read).every(amount => isValidQuantity(amount.thousandths)) ? read : literal
  const row = extend(decodeRow(extend(item, NO_NEEDS)), written)
  if (price !== null && !line.isPriceGuessed) {
    const isRate = !line.isBasisAssumed && !line.isBasisOmitted
    row.price = toEnteredRowPrice(row, price, { thousandths: getPricePer(item), unit }, isRate)
  }
  const columns = encodeRow(row, language)
  // A program may send what a price is to buy, and no price yet.
  return extend(item, price === null ? { ...columns, pricePer: item.pricePer } : columns) as C & RowFacts
}
