import { type TimeLook, timeLooks } from '../../src/i18n/times.ts'
import { languageOfPage } from './texts.ts'

// The page has its times in the zone of the web server that made it, named beside them: they become the reader's own.
for (const time of document.querySelectorAll<HTMLTimeElement>('time[data-look]')) {
  const look = timeLooks[time.dataset.look as TimeLook]
  time.textContent = new Intl.DateTimeFormat(languageOfPage(), look).format(new Date(time.dateTime))
}

// Lines of a history stand under their day, said once: where it changes is the reader's, too.
let former: string | null = null
for (const day of document.querySelectorAll<HTMLElement>('.changes .day')) {
  day.hidden = day.textContent === former
  former = day.textContent
}
