/** The scenarios of `npm run bench -- stalls` in which a task app stores long notes. */
import { buildDavXml } from '../test/helper/caldav.ts'
import { repeatText } from '../test/helper/workbooks.ts'
import { measureLongestHealthCheck } from './health-checks.ts'
import type { Scenario, Site } from './stall-site.ts'

/** With the elements around them, this is the most that a filter may have. */
const MAX_TEXT_MATCHES = 29

/** Normalisation must move each mark of the second half in front of the whole first half. */
const buildAccents = (count: number): string => '\u0301'.repeat(count / 2) + '\u0316'.repeat(count / 2)

/** No note has the searched texts, and the matches are negated, so each of them reads every note to its end. */
function buildQuery(matchCount: number): string {
  const matches = repeatText(
    matchCount,
    n => `<C:text-match collation="i;unicode-casemap" negate-condition="yes">word ${n}</C:text-match>`
  )
  const todo = `<C:comp-filter name="VTODO"><C:prop-filter name="DESCRIPTION">${matches}</C:prop-filter></C:comp-filter>`
  const filter = `<C:filter><C:comp-filter name="VCALENDAR">${todo}</C:comp-filter></C:filter>`
  return buildDavXml('C:calendar-query', `<D:prop><D:getetag/></D:prop>${filter}`)
}

async function measureQuery({ app, ana }: Site, note: string, noteCount: number, matchCount: number) {
  const list = await ana.createList()
  for (let n = 0; n < noteCount; n++) await ana.putTodo(list, `todo${n}`, 'SUMMARY:milk', `DESCRIPTION:${note}`)
  return { query: await measureLongestHealthCheck(app, () => ana.report(list, buildQuery(matchCount))) }
}

export const CALDAV_SCENARIOS: Record<string, Scenario> = {
  // The ligature has the longest decomposition of all characters.
  'CalDAV, many text matches in long notes': (site, scale) =>
    measureQuery(site, '\ufdfa'.repeat(2000 * scale), 64, MAX_TEXT_MATCHES),
  'CalDAV, a text match in notes of accents': (site, scale) =>
    measureQuery(site, `a${buildAccents(3000 * scale)}`, 6, 1),
  async 'CalDAV, a stale tick of a note of accents'({ app, ana }, scale) {
    const [list, accents] = [await ana.createList(), buildAccents(3000 * scale)]
    const put = (...lines: string[]) => measureLongestHealthCheck(app, () => ana.putTodo(list, 'todo', ...lines))
    return {
      creation: await put('SUMMARY:milk', `DESCRIPTION:\u00e9${accents}`),
      edit: await put('SUMMARY:2 l milk', `DESCRIPTION:\u00e9${accents}`),
      // An earlier title and another Unicode form make the server compare the texts.
      tick: await put('SUMMARY:milk', `DESCRIPTION:e\u0301${accents}`, 'STATUS:COMPLETED')
    }
  }
}
