/** Prices are integer cents, and totals are computed without rounding errors. */

import { getDecimalSeparator, type Language } from '../../i18n/languages.ts'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import { isTextTooLongToClean, stripInvisible } from '../../shared/text.ts'
import { QUANTITY_SCALE } from '../amounts/quantity.ts'

export const CENTS_PER_UNIT = 100
/** The highest price, in whole units of the currency. */
export const MAX_PRICE = 1_000_000
/** The maximum number of characters in an entered price, such as `1 000 000,00`. */
const MAX_PRICE_LENGTH = 24

export interface ItemPrice {
  /** The price in cents; null if the item has none. */
  price: number | null
  /** The quantity that the price buys, in thousandths of the item's unit; null for `getDefaultPricePer`. */
  pricePer: number | null
}

/** The units for which shelf labels state prices. */
export const SHELF_UNITS: readonly string[] = ['kg', 'lb', 'l']
export const DEFAULT_SHELF_UNIT = 'kg'

/** A price such as `8,99 €/kg` on an item that has no weight yet. It gives no total. See `normalizePrice`. */
export interface ShelfPrice {
  /** The price of one `shelfUnit`, in cents; null if the item has none. */
  shelfPrice: number | null
  shelfUnit: string
}

/** Returns whether an item has a price of either kind, and so needs a currency. */
export const hasAnyPrice = (item: Partial<Record<'price' | 'shelfPrice', number | null | undefined>>): boolean =>
  typeof (item.price ?? item.shelfPrice) === 'number'

/** The fields of an item that determine its total. */
export interface PricedAmount extends ItemPrice {
  thousandths: number
  unit: string
}

/** Returns the quantity that a price buys by default, in thousandths: 1000 g, 1000 ml, or 1 of any other unit. */
export const getDefaultPricePer = (unit: string): number =>
  unit === 'g' || unit === 'ml' ? 1000 * QUANTITY_SCALE : QUANTITY_SCALE

/** Returns the quantity that an item's price buys, in thousandths. */
export const getPricePer = ({ pricePer, unit }: Pick<PricedAmount, 'pricePer' | 'unit'>): number =>
  pricePer ?? getDefaultPricePer(unit)

/** Returns price × quantity ÷ the quantity that the price buys, in cents, rounded half up; null without a price. */
export function computeRowTotal(item: PricedAmount): number | null {
  if (item.price === null) return null
  const divisor = 2 * getPricePer(item)
  // The limits on price and quantity keep this below 2^53, so each step is exact.
  const dividend = 2 * item.price * item.thousandths + divisor / 2
  return (dividend - (dividend % divisor)) / divisor
}

/** Formats cents as a decimal number with a point and two decimals: `12.40`. */
export function centsToDecimal(cents: number | bigint): string {
  const digits = String(cents).padStart(3, '0')
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`
}

/** Converts cents to the JSON number that is written with the same digits. */
export const centsToJson = (cents: number | null): number | null =>
  cents === null ? null : Number(centsToDecimal(cents))

/** Formats cents as a user types them, without a currency: `12,40`. */
export const formatPriceNumber = (cents: number, language: Language): string =>
  centsToDecimal(cents).replace('.', getDecimalSeparator(language))

/**
 * The currencies whose prices `Intl` or shops write without decimals. They are listed, because `Intl`'s data differs
 * between browsers.
 */
const CURRENCIES_WITHOUT_DECIMALS = new Set(
  `ADP AFN ALL AMD AOA ARS BIF BYR CLP COP CRC CVE DJF ESP GNF GYD HUF IDR IQD IRR ISK ITL JPY KMF KPW KRW LAK LBP LUF MGA
  MGF MMK MNT MRO NGN PKR PYG RSD RWF SLL SOS STD SYP TMM TRL TWD TZS UGX UYI UYU UZS VND VUV XAF XOF XPF YER ZMK
  ZWD`.split(/\s+/)
)

export const isWrittenWithoutDecimals = (code: string): boolean => CURRENCIES_WITHOUT_DECIMALS.has(code)

const CURRENCIES_WITH_THREE_DECIMALS = new Set(['BHD', 'JOD', 'KWD', 'LYD', 'OMR', 'TND'])

/** In Spain, an apostrophe is also a decimal separator: `1'45`. */
const PLAIN_NUMBER = /^(\d*)(?:[.,'’´](\d{0,2}))?$/
/** Matches a number with thousands separators. */
const GROUPED_NUMBER = /^([1-9]\d{0,2}([ '’.,])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,'’´](\d{1,2}))?$/
/** `1.299` could also be a price with three decimals. */
const AMBIGUOUS_NUMBER = /^\d+[.,]\d{3}$/

/**
 * Parses a number such as `1,29`, `1.29`, `.5` or `1.234,56` into cents. Rejects a negative number, more than two
 * decimals, and more than MAX_PRICE.
 * @param currency an ISO 4217 code, which decides what `1.990` means
 */
export function parsePriceNumber(text: string, currency = ''): FieldValidationResult<number> {
  const spaced = text.replace(/\s/g, ' ')
  const number = CURRENCIES_WITH_THREE_DECIMALS.has(currency) ? spaced.replace(/([.,]\d\d)0$/, '$1') : spaced
  const plain = /\d/.test(number) ? PLAIN_NUMBER.exec(number) : null
  const grouped =
    !isWrittenWithoutDecimals(currency) && AMBIGUOUS_NUMBER.test(number) ? null : GROUPED_NUMBER.exec(number)
  const [units, decimals] = plain ? [plain[1], plain[2]] : [grouped?.[1]?.replace(/\D/g, ''), grouped?.[3]]
  const cents = units === undefined ? undefined : Number(units + (decimals ?? '').padEnd(2, '0'))
  return cents !== undefined && cents <= MAX_PRICE * CENTS_PER_UNIT
    ? { value: cents }
    : createFieldErrorResult('field.price', { max: MAX_PRICE })
}

/**
 * Parses a price from a form or JSON value into cents. An empty value is no price.
 * @param currency the list's currency, if it is known
 */
export function parsePriceField(raw: unknown, currency = ''): FieldValidationResult<number | null> {
  if (raw === undefined || raw === null) return { value: null }
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string' || isTextTooLongToClean(text, MAX_PRICE_LENGTH))
    return createFieldErrorResult('field.price', { max: MAX_PRICE })
  const entered = stripInvisible(text).trim()
  if (entered === '') return { value: null }
  // Users may type the sign or code that the list shows beside its prices.
  const number = entered.replace(currency, '').replace(/^[A-Z]{0,2}\p{Sc}|[A-Z]{0,2}\p{Sc}$/u, '')
  return parsePriceNumber(number.trim(), typeof raw === 'number' ? '' : currency)
}
