/** Parses a table's cell or a JSON value that holds only a price. */

import { resolveCurrency } from '../../../model/prices/currency.ts'
import { parsePriceNumber } from '../../../model/prices/price.ts'
import { parsePriceBasis, type WrittenBasis } from '../../../text/prices/basis.ts'
import { fillInCents, findCurrency, findMoney } from '../../../text/prices/money.ts'
import type { WrittenPrice } from '../../../text/prices/prices.ts'
import type { DecimalSeparator } from '../../types.ts'

export const MAX_PRICE_CELL_LENGTH = 60

interface PriceCell {
  number: string
  /** Undefined for a bare number. */
  currency: string | undefined
  basis: WrittenBasis | undefined
}

/** Splits a cell such as `1,29`, `$2.50 each` or `8,99 €/kg`. Returns undefined if it is no price. */
export function splitPriceCell(cell: string, expectedCurrency = ''): PriceCell | undefined {
  if (cell.length > MAX_PRICE_CELL_LENGTH || !/\d/.test(cell)) return undefined
  if (/^[\d.,]+$/.test(fillInCents(cell))) return { number: fillInCents(cell), currency: undefined, basis: undefined }
  const text = cell
    .replace(/\s+/g, ' ')
    .replace(/^[~≈] ?|^\$ ?(?=\S+ [A-Z]{3}$)|(?<=\d) (?=\d{3}(?!\d))/g, '')
    .replace(/^\p{L}+/u, word => findCurrency(word) ?? word)
    .replace(/(?<=\d)(?=\p{L}{2})/u, ' ')
  const [money] = findMoney(text, expectedCurrency, true)
  const [bare = ''] = /^[\d.,'’]*\d/.exec(text) ?? []
  const { number, end, currency } = money?.start === 0 ? money : { number: bare, end: bare.length, currency: undefined }
  // `2 kg` is an amount, and `2 por 3` may be two for 3 €, or three for 2 €.
  const { basis, rest } = parsePriceBasis(text.slice(end))
  const isUnclear =
    currency === undefined && typeof basis === 'object' && (!basis.unit || /^\S+ (?!ea|u$)\p{L}+\.?$/u.test(text))
  return number === '' || rest !== '' || isUnclear ? undefined : { number, currency, basis }
}

/** Matches the error of a spreadsheet's binary fraction: `11.490000000000002`, `2.6999999999999997`. */
const FLOAT_ERROR = /^(.*[.,]\d\d)(?:0{5}|(9{5}))\d*$/
const THOUSANDS = { comma: /^([1-9]\d{0,2})\.(\d{3})$/, point: /^([1-9]\d{0,2}),(\d{3})$/ }

/**
 * Parses a price cell. `1.500` is read only if its currency or `decimal` shows what it means.
 * @param decimal the separator of the file's other prices
 */
export function parsePriceCell(
  text: string,
  expectedCurrency = '',
  decimal?: DecimalSeparator
): WrittenPrice | undefined {
  const cell = splitPriceCell(text, expectedCurrency)
  if (!cell) return undefined
  const { number, currency = '', basis } = cell
  const [, rounded, carry] = FLOAT_ERROR.exec(number) ?? []
  const trailingZeros = decimal || number.startsWith('0') ? /([.,]\d\d)0+$/ : /([.,]\d\d)0{2,}$/
  const plain = rounded ?? (decimal ? number.replace(THOUSANDS[decimal], '$1$2') : number)
  const { value } = parsePriceNumber(
    /([.,]).*\1/.test(plain) ? plain : plain.replace(trailingZeros, '$1'),
    decimal ? '' : resolveCurrency(currency, expectedCurrency)
  )
  return value === undefined ? undefined : { cents: carry ? value + 1 : value, currency, basis }
}
