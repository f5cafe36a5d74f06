/** Converts a written price to the fields of an item. */

import { parseThousandthsWithUnitHint, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import {
  type Amount,
  areUnitsRelated,
  convertQuantity,
  type NamedAmount,
  toCanonicalUnit
} from '../../model/amounts/units.ts'
import { convertPrice } from '../../model/prices/conversion.ts'
import { CENTS_PER_UNIT, getDefaultPricePer, getPricePer, MAX_PRICE, SHELF_UNITS } from '../../model/prices/price.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { getUnitsByShorthand, isMeasureUnit, toUnitKey } from '../amounts/units.ts'
import { findPricePer, getDozenWordRegex, type WrittenBasis } from './basis.ts'
import { isOnePack } from './packs.ts'
import type { WrittenPrice } from './prices.ts'

export interface PriceFields {
  /** The price in cents, if the line has one. */
  price?: number
  /** The quantity that the price buys, in thousandths of `unit`, if that is not the unit's default. */
  pricePer?: number
  /** Set if the line does not say what its price buys, so that the list's choice decides. */
  isBasisAssumed?: boolean
  /** See `ShelfPrice`. */
  shelfPrice?: number
  shelfUnit?: string
  /** The price's sign or upper-case ISO 4217 code, for `resolveCurrency`. */
  currency?: string
}

const DOZEN = 12 * QUANTITY_SCALE

const toFields = (price: number, pricePer: number, { unit }: Amount): PriceFields => ({
  price,
  ...(pricePer !== getDefaultPricePer(unit) && { pricePer })
})

/** Restates a price by weight or volume: in the item's unit if that is related, and otherwise as a shelf price. */
function convertMeasuredPrice(cents: number, basis: WrittenBasis, amount: Amount): PriceFields | undefined {
  if (typeof basis === 'string' || !basis.unit || basis.mayBeSize) return undefined
  const unit = toCanonicalUnit(toUnitKey(basis.unit))
  const shelfUnit = unit === 'lb' || unit === 'oz' ? 'lb' : SHELF_UNITS.find(other => areUnitsRelated(unit, other))
  const pricePer = parseThousandthsWithUnitHint(basis.number, unit)
  if (!shelfUnit || !pricePer) return undefined
  const source = { price: cents, pricePer, unit }
  const itemUnit = toUnitKey(amount.unit)
  if (areUnitsRelated(unit, itemUnit)) {
    const converted = { ...convertPrice(source, { ...amount, unit: itemUnit }), unit: itemUnit }
    return converted.price === null ? undefined : toFields(converted.price, getPricePer(converted), amount)
  }
  const shelfPrice = Math.round((cents * (convertQuantity(QUANTITY_SCALE, shelfUnit, unit) as number)) / pricePer)
  return shelfPrice <= MAX_PRICE * CENTS_PER_UNIT ? { shelfPrice, shelfUnit } : undefined
}

/** Returns the fields for a price that says what it buys; undefined if that does not fit: `500 g massa 1€ cada`. */
export function applyPriceBasis(cents: number, basis: WrittenBasis, amount: Amount): PriceFields | undefined {
  const pricePer = findPricePer(basis, amount)
  return pricePer === undefined ? convertMeasuredPrice(cents, basis, amount) : toFields(cents, pricePer, amount)
}

/** Finds `2dz` and `2 doc`. */
function hasDozenShorthand(text: string): boolean {
  const [, word = ''] = /\d ?([a-z]+)/.exec(foldCaseAndAccents(text)) ?? []
  return getDozenWordRegex().test(foldCaseAndAccents(getUnitsByShorthand().get(word) ?? ''))
}

/** @param isSettled whether a counted item's price is certainly for each */
function assumePriceBasis(cents: number, item: NamedAmount, text: string, isSettled: boolean): PriceFields {
  const { name, thousandths, unit } = item
  const isInDozens = getDozenWordRegex().test(foldCaseAndAccents(text)) || hasDozenShorthand(text.replace(name, ''))
  if (unit === '' && isInDozens) return toFields(cents, Math.min(thousandths, DOZEN), item)
  const isForAll = isMeasureUnit(unit) || (!isSettled && isOnePack(item, text))
  const fields = toFields(cents, isForAll ? thousandths : QUANTITY_SCALE, item)
  return isSettled || toCanonicalUnit(unit) === 'dozen' ? fields : { ...fields, isBasisAssumed: true }
}

/**
 * Returns the fields that a line's price gives its item; undefined if what the price buys does not fit the item.
 * @param text the item as written, which shows whether it was counted in dozens or is a pack
 * @param hasOwnPrice see `PriceOptions`
 */
export function toPriceFields(
  { cents, currency, basis, isMultiplied = false, byMeasure }: WrittenPrice,
  item: NamedAmount,
  text: string,
  hasOwnPrice = false
): PriceFields | undefined {
  const first = basis
    ? applyPriceBasis(cents, basis, item)
    : assumePriceBasis(cents, item, text, hasOwnPrice || isMultiplied)
  const second = byMeasure && toPriceFields(byMeasure, item, text)
  // In `250 g fiambre 2,25 € · 8,99 €/kg`, the first follows from the second.
  const fields = second?.price === undefined ? first && { ...first, ...second } : second
  return fields && { ...fields, ...(currency && { currency }) }
}
