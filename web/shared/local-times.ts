import { TIME_FORMATS, type TimeFormatName } from '../../src/i18n/times.ts'
import { getPageLocale } from './texts.ts'

// The server writes times in its own time zone. This rewrites them in the reader's.
for (const time of document.querySelectorAll<HTMLTimeElement>('time[data-look]')) {
  const format = TIME_FORMATS[time.dataset.look as TimeFormatName]
  time.textContent = new Intl.DateTimeFormat(getPageLocale(), format).format(new Date(time.dateTime))
}

// The history shows each day's heading once, and where a day begins depends on the time zone.
let previousDay: string | null = null
for (const day of document.querySelectorAll<HTMLElement>('.changes .day')) {
  day.hidden = day.textContent === previousDay
  previousDay = day.textContent
}
