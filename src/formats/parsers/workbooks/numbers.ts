/** Formats a workbook's numbers as Excel shows them, but in one notation, which cannot be misread. */

import { format, getFormatFromId, isDateFormat, isValidFormat, TOKEN_GROUP, TOKEN_LOCALE, tokenize } from 'numfmt'
import { findCurrency } from '../../../text/prices/money.ts'
import type { NumberFormat } from './xlsx/reader.ts'

/** Excel's own limit. */
const MAX_FORMAT_LENGTH = 255
const MAX_BUILT_IN_ID = 58
const DAYS_FROM_1900_TO_1904 = 1462

/** Returns a format's code without thousands separators and locale. Returns an empty string if it formats nothing. */
function toPlainCode(numberFormat: NumberFormat): string {
  if (typeof numberFormat === 'number' && !(numberFormat <= MAX_BUILT_IN_ID)) return ''
  // A built-in format takes its currency from the system's locale.
  const written = typeof numberFormat === 'number' ? getFormatFromId(numberFormat).replaceAll('$', '') : numberFormat
  if (written.length > MAX_FORMAT_LENGTH || /^(?:general|@)$/i.test(written)) return ''
  // Programs omit the quotes in `0.0 "kg"`, without which some letters are parts of a date.
  const code = written.replace(/(?<=[0#] ?)\p{L}+$/u, '"$&"')
  if (!isValidFormat(code)) return ''
  const parts = tokenize(code).map(({ type, raw, value }) => {
    if (type !== TOKEN_LOCALE) return type === TOKEN_GROUP ? '' : raw
    const [sign = ''] = String(value).split('-')
    // An unknown sign would make the price unreadable.
    return findCurrency(sign) ? `"${sign}"` : ''
  })
  return parts.join('')
}

export function createNumberFormatter(is1904: boolean): (value: number, numberFormat: NumberFormat) => string {
  const codes = new Map<NumberFormat, string>()
  return (value, numberFormat) => {
    const code = codes.get(numberFormat) ?? toPlainCode(numberFormat)
    codes.set(numberFormat, code)
    if (code && isDateFormat(code)) {
      const dateCode = value < 2 ? 'hh:mm' : 'yyyy-mm-dd hh:mm'
      return format(dateCode, value + (is1904 ? DAYS_FROM_1900_TO_1904 : 0)).replace(' 00:00', '')
    }
    const shown = code ? format(code, value, { throws: false }).replace(/\s+/g, ' ').trim() : String(value)
    // Three decimals become two or four, because `1.125` could be read as 1125.
    return shown.replace(/\d\.\d{3}(?![\d.-])/, number => (number.endsWith('0') ? number.slice(0, -1) : `${number}0`))
  }
}
