import { type TimeLook, timeLooks } from '../../src/i18n/times.ts'
import { languageOfPage } from './texts.ts'

// The server writes times in its own time zone. This rewrites them in the reader's.
for (const time of document.querySelectorAll<HTMLTimeElement>('time[data-look]')) {
  const look = timeLooks[time.dataset.look as TimeLook]
  time.textContent = new Intl.DateTimeFormat(languageOfPage(), look).format(new Date(time.dateTime))
}

// The history shows each day's heading once, and where a day begins depends on the time zone.
let former: string | null = null
for (const day of document.querySelectorAll<HTMLElement>('.changes .day')) {
  day.hidden = day.textContent === former
  former = day.textContent
}
