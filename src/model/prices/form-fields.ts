/** Prices in the fields of an item's form. */

import type { Language } from '../../i18n/languages.ts'
import { formatQuantity } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import type { PricedItem } from './conversion.ts'
import { applyEnteredPrice, type EnteredPrice } from './entered-price.ts'
import { formatPriceNumber, getPricePer } from './price.ts'

/** The name of the radio buttons that hold a `PriceChoice`. */
export const PRICE_CHOICE_FIELD = 'price_basis'

export const formatPriceInput = (cents: number | null, language: Language): string =>
  cents === null ? '' : formatPriceNumber(cents, language)

const toPriceFields = (item: PricedItem, language: Language, prefix = ''): Record<string, string> => ({
  [`${prefix}price`]: formatPriceInput(item.price, language),
  [`${prefix}price_per`]: item.pricePer === null ? '' : formatQuantity(item.pricePer, language),
  [`${prefix}shelf_price`]: formatPriceInput(item.shelfPrice, language),
  [`${prefix}shelf_unit`]: item.shelfUnit
})

/**
 * Returns the price fields of an edit, with their `seen_…` values.
 * @param entered undefined if the user left the price alone, which then follows the new amount
 */
export function buildPriceEditFields(
  seen: PricedItem,
  { thousandths, unit }: Amount,
  entered: EnteredPrice | undefined,
  language: Language
): Record<string, string> {
  const item = { ...seen, thousandths, unit }
  const edited = { ...item, ...(entered && applyEnteredPrice(item, entered)) }
  const fields = { ...toPriceFields(edited, language), ...toPriceFields(seen, language, 'seen_') }
  if (entered?.currency && fields.price) fields.price += ` ${entered.currency}`
  if (entered && unit !== seen.unit) {
    // A `price_per` that looks unchanged would be converted from the old unit.
    fields.price_per = formatQuantity(getPricePer(edited), language)
    delete fields.seen_price_per
  }
  return fields
}
