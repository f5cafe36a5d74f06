import { DAVClient } from 'tsdav'
import type { ScenarioContext } from '../runner/context.ts'
import { getPublishedLabEndpoints } from '../runner/published-endpoints.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { SimulatedBrowser } from '../workload/browser.ts'
import { getHtmlFormByAction } from '../workload/forms.ts'
import { FIRST_LIST_URL_PATH, ScrapedListPage } from '../workload/list-page.ts'
import { signUpSimulatedBrowser } from '../workload/sign-up.ts'

const CONNECT_APP_PATH = '/conta/ligar'
const TODO = `BEGIN:VCALENDAR
VERSION:2.0
PRODID:carrinho lab
BEGIN:VTODO
UID:laranjas
DTSTAMP:20270101T100000Z
SUMMARY:2 kg Laranjas
END:VTODO
END:VCALENDAR
`.replaceAll('\n', '\r\n')

/** Signs the browser up, and returns the credentials for a CalDAV client. */
async function createAppCredentials(browser: SimulatedBrowser, email: string) {
  const password = 'palavra-passe-do-guia'
  await signUpSimulatedBrowser(browser, { name: 'Marta', email, password })
  const form = getHtmlFormByAction((await browser.get(CONNECT_APP_PATH)).body, CONNECT_APP_PATH)
  const { status, body } = await browser.post(form.buildSubmission({ password }))
  const token = /<input id="token"[^>]* value="([^"]+)"/.exec(body)?.[1]
  if (!token) throw new Error(`connecting an app returned ${status} and no token`)
  return { username: email, password: token }
}

/**
 * Checks that a CalDAV client and a browser see each other's items through the virtual IP. Both use the published port,
 * because the client host has no development dependencies.
 */
export async function checkCalDavSync(context: ScenarioContext): Promise<void> {
  const { site } = getPublishedLabEndpoints()
  const browser = new SimulatedBrowser(site, false)
  const openList = async () => new ScrapedListPage((await browser.get(FIRST_LIST_URL_PATH)).body, true)
  const multistatusHeaders: Headers[] = []
  const getHeaderValues = (name: string) => [...new Set(multistatusHeaders.map(headers => headers.get(name)))].sort()
  const client = new DAVClient({
    serverUrl: site,
    credentials: await createAppCredentials(browser, `caldav-${context.runId}@example.org`),
    async fetch(url, options) {
      const response = await fetch(url, options)
      if (response.status === 207) multistatusHeaders.push(response.headers)
      return response
    }
  })
  await client.login()
  const [calendar] = await client.fetchCalendars()
  if (!calendar) throw new Error('CalDAV discovery found no list')

  const { status } = await client.createCalendarObject({ calendar, filename: 'laranjas.ics', iCalString: TODO })
  const page = await openList()
  const names = page.rows.map(({ name }) => name).join(', ')
  context.check(
    'CalDAV: a client discovers the list, and its to-do appears on the page',
    status === 201 && names === 'Laranjas',
    `PUT to ${new URL(calendar.url).pathname} returned ${status}; the page lists ${names || 'nothing'}`
  )

  const syncToken = (await client.fetchCalendars())[0]?.syncToken
  await page.add({ name: 'Peras', quantity: 1, unit: '', shop: '' }, true)?.send(browser)
  const syncResults = new Set<string>()
  multistatusHeaders.length = 0
  // A server that has just started gets few requests at first.
  await context.waitFor('both web servers respond to a CalDAV sync', CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
    const props = { 'c:calendar-data': {} }
    const changes = await client.syncCollection({ url: calendar.url, props, syncLevel: 1, syncToken })
    syncResults.add(changes.map(change => /^SUMMARY:(.*)/m.exec(change.props?.calendarData)?.[1]).join(', '))
    return getHeaderValues('x-served-by').length > 1
  })
  const summaries = [...syncResults].join(' or ')
  const address = getHeaderValues('x-virtual-address').join(', ')
  context.check(
    'CalDAV: a sync token returns only the page’s new item, from both web servers through the virtual IP',
    summaries === 'Peras' && address === context.lab.webVirtualAddress,
    `${summaries || 'nothing'} from ${getHeaderValues('x-served-by').join(' and ')}, through ${address || 'no virtual IP'}`
  )
}
