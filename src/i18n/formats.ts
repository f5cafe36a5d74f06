// Formats dates, durations and lists with `Intl`.

import { cacheByLanguage, getLocale, type Language } from './languages.ts'
import { TIME_FORMATS, type TimeFormatName } from './times.ts'

/** Returns a language's name in that language: `Deutsch`, `Português (Brasil)`. */
export const getNativeLanguageName = cacheByLanguage(language => {
  const names = new Intl.DisplayNames([getLocale(language), 'en'], { type: 'language', languageDisplay: 'standard' })
  return (names.of(language) ?? language).replace(/^./u, first => first.toLocaleUpperCase(language))
})

const cacheFormats = (options: Intl.DateTimeFormatOptions): ((language: Language) => Intl.DateTimeFormat) =>
  cacheByLanguage(language => new Intl.DateTimeFormat(getLocale(language), options))

const getDateTimeFormat = cacheFormats({ ...TIME_FORMATS.moment, timeZoneName: 'short' })
const getShortDateFormat = cacheFormats(TIME_FORMATS.date)
const getHourFormat = cacheFormats({ ...TIME_FORMATS.hour, timeZoneName: 'short' })
const getDateFormat = cacheFormats(TIME_FORMATS.day)
const getTimeFormat = cacheFormats({ timeStyle: 'long' })

/** Formats a date and time as `20/11/2025, 23:01 UTC`. All formatters here use the server's time zone. */
export const formatDateTime = (language: Language, date: Date): string => getDateTimeFormat(language).format(date)

/** Formats a date in full, as `quinta-feira, 20 de novembro de 2025`. */
export const formatLongDate = (language: Language, date: Date): string => getDateFormat(language).format(date)

/** Formats a time with seconds and the time zone, as `23:01:05 UTC`. */
export const formatTime = (language: Language, date: Date): string => getTimeFormat(language).format(date)

/** Returns the name of the server's time zone on that date, as `formatDateTime` writes it. */
const getTimeZoneName = (language: Language, date: Date): string =>
  getDateTimeFormat(language)
    .formatToParts(date)
    .find(({ type }) => type === 'timeZoneName')?.value ?? ''

/**
 * Returns the template helper that renders a `<time>` element. Scripts convert it to the reader's time zone
 * (web/shared/local-times.ts).
 */
export const createTimeElementFormatter =
  (language: Language) =>
  (at: number | string, format: TimeFormatName = 'moment'): string => {
    const date = new Date(at)
    const text = {
      moment: () => formatDateTime(language, date),
      hour: () => getHourFormat(language).format(date),
      date: () => `${getShortDateFormat(language).format(date)} (${getTimeZoneName(language, date)})`,
      day: () => `${formatLongDate(language, date)} (${getTimeZoneName(language, date)})`
    }[format]()
    return `<time datetime="${date.toISOString()}" data-look="${format}">${text}</time>`
  }

/** Joins texts as `milk, eggs and bread`. */
export const formatList = (language: Language, parts: readonly string[]): string =>
  new Intl.ListFormat(getLocale(language)).format(parts)

const DURATION_UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1]
] as const

/**
 * Formats a duration in its two largest non-zero units, rounded up so that a user who has to wait does not retry too
 * early.
 */
export function formatDuration(language: Language, seconds: number): string {
  let remaining = Math.max(1, Math.ceil(seconds))
  const largest = DURATION_UNITS.findIndex(([, size]) => remaining >= size)
  const [, step] = DURATION_UNITS[Math.min(largest + 1, DURATION_UNITS.length - 1)] ?? DURATION_UNITS[3]
  remaining = Math.ceil(remaining / step) * step

  const parts: string[] = []
  for (const [unit, size] of DURATION_UNITS) {
    const count = Math.floor(remaining / size)
    remaining -= count * size
    if (count > 0) parts.push(count.toLocaleString(getLocale(language), { style: 'unit', unit, unitDisplay: 'long' }))
  }
  return formatList(language, parts)
}
