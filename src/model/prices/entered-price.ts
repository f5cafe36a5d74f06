/** The editors show an item's four price fields as one input and one choice. */

import { formatAmountLabel, inflectUnit, isValidQuantity, QUANTITY_SCALE } from '../amounts/quantity.ts'
import { type Amount, areUnitsRelated, findDimension, LARGE_UNITS } from '../amounts/units.ts'
import { findPriceBasis, isPriceBasis, type PriceBasis, toPricePer } from './basis.ts'
import { canApplyShelfPrice, convertPrice, NO_PRICE, NO_SHELF_PRICE, type PricedItem } from './conversion.ts'
import { formatMoney } from './currency.ts'
import type { PriceFormat } from './labels.ts'
import { getPricePer, type ItemPrice, SHELF_UNITS, type ShelfPrice } from './price.ts'

/**
 * What a price buys: a basis, or an amount as `THOUSANDTHS:UNIT`. An amount keeps the meaning of its label, such as
 * "per kg", if the item's unit is changed on a page without scripts.
 */
export type PriceChoice = PriceBasis | `${number}:${string}`

export interface EnteredPrice {
  cents: number | null
  choice: PriceChoice
  /** An ISO 4217 code, if the price is not in the currency that the list would assume. */
  currency?: string
}

const toUnitChoice = (unit: string): PriceChoice => `${QUANTITY_SCALE}:${unit}`

function parseAmount(choice: string): Amount {
  const [, thousandths, unit = ''] = /^(\d+):(.*)$/.exec(choice) ?? []
  return { thousandths: Number(thousandths), unit }
}

export const isPriceChoice = (text: string): text is PriceChoice =>
  isPriceBasis(text) || isValidQuantity(parseAmount(text).thousandths)

const isCounted = (unit: string): boolean => (findDimension(unit) ?? 'count') === 'count'

/** Returns the choice that stands for `choice` among those of a unit: "per kg" for "each" of grams. */
export function fitPriceChoice(choice: PriceChoice, unit: string): PriceChoice {
  if (choice === 'each') return isCounted(unit) ? choice : toUnitChoice(LARGE_UNITS.get(unit) ?? unit)
  if (choice === 'all' || SHELF_UNITS.map(toUnitChoice).includes(choice)) return choice
  return areUnitsRelated(parseAmount(choice).unit, unit) ? choice : 'all'
}

/** Returns what an editor shows for an item: its price, or else its shelf price. */
export function toEnteredPrice(item: PricedItem): EnteredPrice {
  if (item.price === null && item.shelfPrice !== null)
    return { cents: item.shelfPrice, choice: toUnitChoice(item.shelfUnit) }
  return { cents: item.price, choice: findPriceBasis(item) ?? `${getPricePer(item)}:${item.unit}` }
}

/** Returns the choices for a unit, which include the item's own. */
export function listPriceChoices(item: PricedItem, unit: string): PriceChoice[] {
  const shelfChoices = isCounted(unit) ? [toUnitChoice(item.shelfUnit)] : []
  const choices: PriceChoice[] = ['each', 'all', toEnteredPrice(item).choice, ...shelfChoices]
  return [...new Set(choices.map(choice => fitPriceChoice(choice, unit)))]
}

export function formatPriceChoice(choice: PriceChoice, { language, t }: Pick<PriceFormat, 'language' | 't'>): string {
  if (isPriceBasis(choice)) return t(`price.js.choice.${choice}`, {})
  const { thousandths, unit } = parseAmount(choice)
  return thousandths === QUANTITY_SCALE && unit
    ? t('price.js.choice.unit', { unit: inflectUnit(thousandths, unit) })
    : t('price.js.choice.amount', { amount: formatAmountLabel(thousandths, unit, language) })
}

/** Formats an entered price briefly: with its choice only if that names an amount, as in `£8.99 per kg`. */
export function formatEnteredPrice(cents: number, choice: string, format: PriceFormat): string {
  const money = formatMoney(cents, format)
  return isPriceChoice(choice) && !isPriceBasis(choice) ? `${money} ${formatPriceChoice(choice, format)}` : money
}

/**
 * Returns the price fields that an entered price gives an item.
 * @param item the item with its new amount, and with the prices that the editor started from
 */
export function applyEnteredPrice(item: PricedItem, entered: EnteredPrice): ItemPrice & ShelfPrice {
  const { cents } = entered
  const choice = fitPriceChoice(entered.choice, item.unit)
  // Beside a price, a shelf price is not in the input.
  const isShelfKept = item.price !== null && !canApplyShelfPrice(item, item.unit)
  const { shelfPrice, shelfUnit } = isShelfKept ? item : NO_SHELF_PRICE
  if (cents === null) return { ...NO_PRICE, shelfPrice, shelfUnit }
  if (isPriceBasis(choice)) return { price: cents, pricePer: toPricePer(choice, item), shelfPrice, shelfUnit }
  const { thousandths, unit } = parseAmount(choice)
  return areUnitsRelated(unit, item.unit)
    ? { ...convertPrice({ price: cents, pricePer: thousandths, unit }, item), shelfPrice, shelfUnit }
    : { ...NO_PRICE, shelfPrice: cents, shelfUnit: unit }
}
