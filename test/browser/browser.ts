import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Browser, BrowserContextOptions, Page } from 'playwright-core'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  type LegacyJsonItem,
  skipUnlessInCi,
  type TestAccountDetails,
  type TestClient,
  type TestSiteWith,
  TIMEOUTS
} from '../helper.ts'

/** Translates a message key into Portuguese, the language of every page in these tests unless a test sets another. */
export const translateToPortuguese = getTranslatorForLanguage('pt')

/** Returns a skip reason if Chromium is unavailable, otherwise undefined. */
const skipWithoutChromium = () =>
  skipUnlessInCi(
    process.env.CARRINHO_TEST_CHROMIUM
      ? undefined
      : 'Chromium is not installed, or the tests were not started with npm test'
  )

/**
 * Options for a `describe` of browser tests. Tests mostly wait for the browser, so three run at once, each in its own
 * context.
 */
export const BROWSER_SUITE_OPTIONS = { skip: skipWithoutChromium() ?? false, concurrency: 3 }

interface OpenPageOptions extends BrowserContextOptions {
  /** The client whose cookies the browser starts with. */
  as?: TestClient
  /** Ignores network errors in the console, for tests that cut the connection to the server. */
  allowsNetworkErrors?: boolean
  /** Blocks the event stream, so that the page receives no live updates. */
  blocksEventStream?: boolean
  /** Another origin that the test may navigate to. */
  externalOrigin?: string
}

/**
 * Opens a page in a new, isolated browser context. The test fails if a page in it logs an error or warning, sends a
 * request to another host, or fails to load a resource.
 */
export async function openIsolatedPage(
  t: TestContext,
  site: { browser: Browser; server: { url: string } },
  {
    as: client,
    blocksEventStream = false,
    allowsNetworkErrors = blocksEventStream,
    externalOrigin,
    ...options
  }: OpenPageOptions = {}
): Promise<Page> {
  const baseURL = options.baseURL ?? site.server.url
  const context = await site.browser.newContext({
    locale: 'pt-PT',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
    ...options,
    baseURL
  })
  context.setDefaultTimeout(TIMEOUTS.response)
  if (blocksEventStream) await context.route('**/eventos', route => route.abort())
  if (client) await context.addCookies([...client.cookies].map(([name, value]) => ({ name, value, url: baseURL })))

  const problems: string[] = []
  context.on('console', message => {
    if (message.type() !== 'error' && message.type() !== 'warning') return
    // The browser logs this for every 4xx or 5xx response, including those that a test expects.
    if (/^Failed to load resource: the server responded with a status of [45]\d\d/.test(message.text())) return
    // Another process added or removed a network interface. The browser drops its connections, and the page retries.
    if (/^Failed to load resource: net::ERR_NETWORK_CHANGED/.test(message.text())) return
    // On plain HTTP, which only tests with a host name of their own use.
    if (message.text().startsWith('The Cross-Origin-Opener-Policy header has been ignored')) return
    // Logged by Playwright.
    if (message.text() === 'Service Worker registration blocked by Playwright') return
    if (allowsNetworkErrors && /^(Failed to load resource: net::|EventSource's response has)/.test(message.text()))
      return
    // One of the page's own requests was redirected to the external origin.
    if (externalOrigin && message.text().includes(externalOrigin) && message.text().includes('Content Security Policy'))
      return
    problems.push(`console: ${message.text()}`)
  })
  context.on('weberror', error => problems.push(`script: ${error.error()}`))
  context.on('request', request => {
    const isAllowedOrigin = [baseURL, externalOrigin].some(site => request.url().startsWith(`${site}/`))
    if (!isAllowedOrigin) problems.push(`request to another host: ${request.url()}`)
  })
  context.on('response', response => {
    if (response.status() >= 400 && !['document', 'fetch', 'eventsource'].includes(response.request().resourceType())) {
      problems.push(`${response.status()}: ${response.url()}`)
    }
  })
  t.after(async () => {
    await context.close()
    assert.deepEqual(problems, [])
  })
  return context.newPage()
}

/** Signs up a user over HTTP, which is faster than in the browser, adds the given items and opens the list page. */
export async function signUpAndOpenListPage(
  t: TestContext,
  site: TestSiteWith<{ chromium: true }>,
  options: OpenPageOptions & { items?: Partial<LegacyJsonItem>[] } = {}
): Promise<{ page: Page; client: TestClient & { account: TestAccountDetails } }> {
  const { items = [], ...rest } = options
  const client = await createSignedInClient(t, site.server)
  for (const item of items) await client.addItem(item)
  const page = await openIsolatedPage(t, site, { as: client, ...rest })
  if (rest.blocksEventStream || rest.javaScriptEnabled === false) await page.goto('/carrinho/')
  else await openListAndAwaitEventStream(page, '/carrinho/')
  return { page, client }
}

/**
 * Opens a list and waits for its event stream. A stream that connects after the session has ended shows a notice, which
 * moves the rows.
 */
export async function openListAndAwaitEventStream(page: Page, path: string): Promise<void> {
  await Promise.all([page.waitForResponse('**/eventos'), page.goto(path)])
}

/** Sets a flag on `window` that only a reload or a navigation clears. */
export const setNoReloadMarker = (page: Page) => page.evaluate(() => Object.assign(globalThis, { isMarked: true }))
export const hasNoReloadMarker = (page: Page) => page.evaluate(() => 'isMarked' in globalThis)

export async function chooseLanguage(page: Page, name: string): Promise<void> {
  await page.locator('.foot summary').click()
  await page.getByRole('contentinfo').getByRole('button', { name, exact: true }).click()
}
