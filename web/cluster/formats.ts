import { getPageLocale } from '../shared/texts.ts'

const locale = getPageLocale()

/** Formats a time of day in the page's language. */
export const timeOfDayFormatter = new Intl.DateTimeFormat(locale, {
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit'
})
export const integerFormatter = new Intl.NumberFormat(locale, { maximumFractionDigits: 0 })
export const oneDecimalFormatter = new Intl.NumberFormat(locale, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
export const percentFormatter = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 0 })
