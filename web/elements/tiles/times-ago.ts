import { formatTimeAgo } from '../../../src/i18n/time-ago.ts'
import { getPageLanguage } from '../../shared/texts.ts'

/** Rewrites when the tiles' products were last bought, because a copy of the sheet may be weeks old. */
export function updateTimesAgo(sheet: ParentNode): void {
  for (const time of sheet.querySelectorAll<HTMLTimeElement>('.tile time'))
    time.textContent = formatTimeAgo(getPageLanguage(), Date.parse(time.dateTime))
}
