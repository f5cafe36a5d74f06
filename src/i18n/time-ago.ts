import { DAY_MS, HOUR_MS } from '../shared/time.ts'
import { cacheByLanguage, getLocale, type Language } from './languages.ts'

/** Each unit with its length, and the age from which it is used. */
const UNITS = [
  ['month', 30 * DAY_MS, 60 * DAY_MS],
  ['week', 7 * DAY_MS, 13.5 * DAY_MS],
  ['day', DAY_MS, DAY_MS - HOUR_MS / 2],
  ['hour', HOUR_MS, HOUR_MS]
] as const

const getFormats = cacheByLanguage(language => ({
  numbers: new Intl.RelativeTimeFormat(getLocale(language)),
  words: new Intl.RelativeTimeFormat(getLocale(language), { numeric: 'auto' })
}))

/** Formats a time as `3 weeks ago`. It counts elapsed time, so the server and a browser in another time zone agree. */
export function formatTimeAgo(language: Language, at: number, now = Date.now()): string {
  const { numbers, words } = getFormats(language)
  const [unit, length = 1] = UNITS.find(([, , from]) => now - at >= from) ?? []
  return unit ? numbers.format(-Math.round((now - at) / length), unit) : words.format(0, 'day')
}
