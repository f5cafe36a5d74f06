/** Reads the price input of an editor. */

import { COMMON_CODES, resolveCurrency } from '../../model/prices/currency.ts'
import { parsePriceField } from '../../model/prices/price.ts'
import { stripInvisible } from '../../shared/text.ts'
import { findCurrency } from './money.ts'

const MAX_INPUT_LENGTH = 100
const MARKED_NUMBER = /^(\D*?)([.,]?\d(?:.*\d)?[.,]?)(\D*)$/

/**
 * Parses a price with an optional sign or code, which it returns as `currency`. Returns undefined if the text is invalid.
 * @param expected the list's currency, or else the locale's
 */
export function parsePriceInput(
  text: string,
  expected: string
): { cents: number | null; currency?: string } | undefined {
  if (text.length > MAX_INPUT_LENGTH) return undefined
  const [, before = '', number = text, after = ''] = MARKED_NUMBER.exec(stripInvisible(text).trim()) ?? []
  const mark = (before + after).trim()
  // The list's code may stand beside its sign: `$1.990 CLP`.
  const currency = findCurrency(mark.replace(expected, '').trim() || mark)
  // An unknown sign can be that of a rare currency.
  if (mark && !currency && COMMON_CODES.includes(expected)) return undefined
  const { value: cents } = parsePriceField(currency ? number : text, resolveCurrency(currency ?? '', expected))
  return cents === undefined ? undefined : { cents, ...(currency && { currency }) }
}
