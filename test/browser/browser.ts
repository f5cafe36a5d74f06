import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { AxeBuilder } from '@axe-core/playwright'
import type { Browser, BrowserContextOptions, Locator, Page } from 'playwright-core'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  createSignedInClient,
  eventually,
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
  /** The URLs of assets that may be missing, for tests with a server of another release. */
  allowsMissingAssets?: RegExp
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
    allowsMissingAssets,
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
    if (response.status() === 404 && allowsMissingAssets?.test(response.url())) return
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

interface ItemInput {
  type: string
  quantity?: string
  shop: string
}

/** Locates the quick-entry field, which takes items as free text. */
export const locateQuickEntryField = (page: Page) =>
  page.getByLabel(translateToPortuguese('quick.label'), { exact: true })
export const locateQuickEntryButton = (page: Page) => page.locator('#quick .send')

const nameField = (page: Page) => page.getByLabel(translateToPortuguese('label.type'), { exact: true })
export const locateQuantityField = (page: Page) =>
  page.getByLabel(translateToPortuguese('label.quantity'), { exact: true })
const shopField = (page: Page) => page.getByLabel(translateToPortuguese('label.shop'), { exact: true })
export const locateAddButton = (page: Page) => page.locator('#add button:not(.step)')
/** Locates the checkbox that ticks an item. */
export const locateItemCheckbox = (page: Page, type: string) =>
  page.getByRole('checkbox', { name: nameWithQuantityPattern(type) })
/** Locates an item's quantity button, which opens the panel with its other actions. */
export const locateQuantityButton = (page: Page, type: string) =>
  page.getByRole('button', { name: nameWithQuantityPattern(`${translateToPortuguese('list.edit')} ${type}`) })

const nameWithQuantityPattern = (name: string): RegExp =>
  new RegExp(`^${name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+')}(, [\\d.,]+( .*)?)?$`)

/**
 * Opens an item's panel and clicks an action. Without JavaScript, or before the scripts have run, the item's own page
 * opens instead.
 */
export async function clickItemAction(page: Page, type: string, labelKey: 'list.less' | 'list.more' | 'list.remove') {
  await page.waitForLoadState()
  if ((await page.getByRole('group', { name: type, exact: true }).count()) === 0)
    await locateQuantityButton(page, type).click()
  await page
    .locator('.panel')
    .getByRole('button', { name: translateToPortuguese(labelKey), exact: true })
    .click()
}

/** Opens the editor in an item's row, and returns it. */
export async function openRowEditor(page: Page, type: string): Promise<Locator> {
  await locateQuantityButton(page, type).click()
  await page.locator('.panel').getByRole('link').click()
  await page.locator('.editor').waitFor()
  return page.locator('.editor')
}

export const clickRemoveItem = (page: Page, type: string): Promise<void> => clickItemAction(page, type, 'list.remove')

/** Opens the page with the detailed add-item form, unless it is already open. */
export async function openAddItemForm(page: Page): Promise<void> {
  if ((await page.locator('#add').count()) === 0) await page.goto('/carrinho/novo')
}

async function fillItem(page: Page, { type, quantity = '1', shop }: ItemInput): Promise<void> {
  await openAddItemForm(page)
  await nameField(page).fill(type)
  await locateQuantityField(page).fill(quantity)
  await shopField(page).fill(shop)
}

/** Returns the values in the detailed add-item form. */
export const readAddItemForm = async (page: Page): Promise<ItemInput> => ({
  type: await nameField(page).inputValue(),
  quantity: await locateQuantityField(page).inputValue(),
  shop: await shopField(page).inputValue()
})

/** Adds an item with the detailed form, which has a field for each property. */
export async function addItemViaForm(page: Page, item: ItemInput): Promise<void> {
  await fillItem(page, item)
  await locateAddButton(page).click()
}

/** Formats an item as it is typed into the quick-entry field. */
export const toQuickEntryLine = ({ type, quantity = '1', shop }: ItemInput): string => `${quantity} ${type} @${shop}`

export async function addItemViaQuickEntry(page: Page, item: ItemInput): Promise<void> {
  await locateQuickEntryField(page).fill(toQuickEntryLine(item))
  await locateQuickEntryButton(page).click()
}

/** Returns the rows in display order, by shop and with ticked items last: `2 Leite Mercado`, `✓ Pão 1 · Padaria`. */
const readList = async (page: Page): Promise<string[]> => {
  const rows = await page.locator('#items li:not(.gone)').evaluateAll(elements =>
    elements.map(row => ({
      isDone: row.closest('.done') !== null,
      cells: ['[name="artigo"]', '.i', '.m'].map(cell => row.querySelector(cell)?.textContent ?? ''),
      shop: row.closest('section')?.querySelector('h2')?.textContent ?? ''
    }))
  )
  return rows.map(({ isDone, cells: [shown, name, detail], shop }) => {
    const amount = shown === '…' ? '1' : shown
    return isDone
      ? `✓ ${name} ${[amount, detail].filter(Boolean).join(' · ')}`
      : [amount, name, detail, shop].filter(Boolean).join(' ')
  })
}

/** Waits until the page shows exactly these rows. Within a shop, the newest item comes first. */
export const expectListRows = (page: Page, rows: string[]): Promise<void> =>
  eventually(async () => assert.deepEqual(await readList(page), rows))

/** Makes the page refresh its list, as it does after a change. */
export const refreshListInPage = (page: Page): Promise<void> =>
  page.locator('item-list').evaluate(list => (list as unknown as { refresh(): Promise<void> }).refresh())

export const expectFocus = (element: Locator): Promise<void> =>
  eventually(async () =>
    assert.ok(await element.evaluate(node => node === node.ownerDocument.activeElement), `no focus on ${element}`)
  )

/**
 * Records every text that a live region announces from now on, since each replaces the last. Returns a function that
 * reads them.
 */
export async function recordLiveRegionTexts(page: Page, selector: string): Promise<() => Promise<string>> {
  const recorded = await page.locator(selector).evaluateHandle(element => {
    const texts: string[] = []
    const record = () => texts.push(element.textContent ?? '')
    const observer = new element.ownerDocument.defaultView.MutationObserver(record)
    observer.observe(element, { childList: true, characterData: true, subtree: true })
    return texts
  })
  return async () => (await recorded.jsonValue()).join('\n')
}

/** Sets a flag on `window` that only a reload or a navigation clears. */
export const setNoReloadMarker = (page: Page) => page.evaluate(() => Object.assign(globalThis, { isMarked: true }))
export const hasNoReloadMarker = (page: Page) => page.evaluate(() => 'isMarked' in globalThis)

/** Fills in and submits the sign-up form on the current page. */
export async function submitSignupForm(page: Page, { name, email, password }: TestAccountDetails): Promise<void> {
  await page.getByLabel(translateToPortuguese('label.name')).fill(name)
  await page.getByLabel(translateToPortuguese('label.email')).fill(email)
  await page.getByLabel(translateToPortuguese('label.password')).fill(password)
  await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
}

export async function signUpInBrowser(page: Page, account: TestAccountDetails): Promise<void> {
  await page.goto('/signup')
  await submitSignupForm(page, account)
}

interface Credentials {
  email: string
  password: string
}

/** Fills in and submits the login form on the current page. */
export async function submitLoginForm(page: Page, { email, password }: Credentials): Promise<void> {
  await page.getByLabel(translateToPortuguese('label.email')).fill(email)
  await page.getByLabel(translateToPortuguese('label.password')).fill(password)
  await page
    .locator('main')
    .getByRole('button', { name: translateToPortuguese('nav.login') })
    .click()
}

export async function logInInBrowser(page: Page, credentials: Credentials): Promise<void> {
  await page.goto('/login')
  await submitLoginForm(page, credentials)
}

export async function clickLogOut(page: Page): Promise<void> {
  await page.goto('/conta')
  await page.getByRole('button', { name: translateToPortuguese('account.logout') }).click()
}

export async function logOutInBrowser(page: Page): Promise<void> {
  await clickLogOut(page)
  await page.waitForURL('**/')
}

/**
 * Returns axe's accessibility violations, one line each. `colours` runs only the colour rules, since nothing else
 * differs in dark mode.
 */
export async function findAxeViolations(
  page: Page,
  ruleSet: 'everything' | 'colours' = 'everything'
): Promise<string[]> {
  await page.waitForLoadState()
  // Wait for animations to finish, so that intermediate colours are not checked.
  await page.evaluate(`Promise.all(document.getAnimations()
    .filter(({ effect }) => effect.getComputedTiming().endTime < Infinity)
    .map(({ finished }) => finished.catch(() => undefined))).then(() => undefined)`)
  // Skip the details of passed rules, which take a third of the time.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  const { violations } = await (ruleSet === 'colours' ? axe.withTags('cat.color') : axe).analyze()
  return violations.flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html} ${node.failureSummary ?? ''}`))
}

/**
 * Returns the buttons, fields and links that are smaller than 44 × 44 px. Links inside a sentence are exempt, as in
 * WCAG 2.5.8.
 */
export async function findSmallTapTargets(page: Page): Promise<string[]> {
  await page.waitForLoadState()
  return page.locator('a, button, select, input:not([type=hidden])').evaluateAll(elements =>
    elements
      .filter(element => element.checkVisibility({ visibilityProperty: true }))
      .filter(element => !element.matches('.skip, li a, p a:not(:only-child)'))
      .map(element => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width < 44 || box.height < 44)
      .map(({ element, box }) => `${Math.round(box.width)} × ${Math.round(box.height)}: ${element.outerHTML}`)
  )
}

/**
 * Returns the elements that overflow the viewport: on the left, where they cannot be scrolled to, or on the right,
 * causing horizontal scrolling.
 */
export async function findOverflowingElements(page: Page): Promise<string[]> {
  await page.waitForLoadState()
  return page.locator('html').evaluate(root => {
    const window = root.ownerDocument.defaultView
    const visible = [...root.querySelectorAll('body *')].filter(element =>
      element.checkVisibility({ visibilityProperty: true })
    )
    const boxes = visible.map(element => ({ element, box: element.getBoundingClientRect() }))
    const isWide = root.scrollWidth > window.innerWidth
    const overflowing = boxes.filter(
      ({ box }) => (box.left < -1 && box.width > 1) || (isWide && box.right > window.innerWidth)
    )
    return [
      ...(isWide ? [`scrolls to ${root.scrollWidth}`] : []),
      ...overflowing.map(
        ({ element, box }) => `${Math.round(box.left)} to ${Math.round(box.right)}: ${element.outerHTML.slice(0, 80)}`
      )
    ]
  })
}

/**
 * Returns the matching elements whose centre is covered by another element. Elements outside the viewport are ignored.
 */
export const findCoveredElements = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll(elements =>
    elements.flatMap(element => {
      const { innerWidth, innerHeight } = element.ownerDocument.defaultView
      const { left, top, width, height } = element.getBoundingClientRect()
      const [x, y] = [left + width / 2, top + height / 2]
      if (!element.checkVisibility() || x < 0 || y < 0 || x >= innerWidth || y >= innerHeight) return []
      const hit = element.ownerDocument.elementFromPoint(x, y)
      return element.contains(hit) ? [] : [`${element.outerHTML.slice(0, 80)} is under ${hit?.outerHTML.slice(0, 80)}`]
    })
  )

/** Sets the browser's default font size, in per cent. It also affects the widths in the style sheets. */
export async function setBrowserFontSize(page: Page, percent: number): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  const size = Math.round((16 * percent) / 100)
  await devtools.send('Page.setFontSizes', { fontSizes: { standard: size, fixed: size } })
}

/** Waits until the page reports that every change that had to wait was saved. */
export const expectAllSavedMessage = (page: Page): Promise<void> =>
  page.locator('outbox-state').getByText(translateToPortuguese('list.js.allSaved')).waitFor()

/** Waits until the page reports that the pending changes were sent, and that this many need the user's attention. */
export const expectNeedLookMessage = (page: Page, count: number): Promise<void> =>
  page
    .locator('outbox-state')
    .getByText(translateToPortuguese('list.js.needLook', { count }), { exact: true })
    .waitFor()

/** Waits until every outbox entry in IndexedDB has received a response from the server. */
export const expectOutboxDrained = (page: Page, timeoutMs?: number): Promise<void> =>
  eventually(
    async () => {
      const count = await page.evaluate(`(async () => {
      // Opening a database that does not exist would create it.
      if (!(await indexedDB.databases()).some(({ name }) => name === 'carrinho')) return 0
      const ask = request => new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result)
        request.onerror = () => reject(request.error)
      })
      const database = await ask(indexedDB.open('carrinho'))
      const entries = await ask(database.transaction('entries').objectStore('entries').getAll())
      database.close()
      // Rejected entries stay until the user has read the notice.
      return entries.filter(({ refusal }) => refusal === undefined).length
    })()`)
      assert.equal(count, 0)
    },
    // Each check reads all entries and blocks the outbox meanwhile, which slows a long backlog.
    timeoutMs === undefined ? {} : { timeoutMs, intervalMs: 1_000 }
  )

/** Waits until the server has exactly these items, in any order, written as `5 Leite` or `✓ 5 Pão`. */
export const expectItemsOnServer = (client: TestClient, expected: string[]) =>
  eventually(async () => {
    const rows = (await client.items()) as unknown as { tipo: string; quantidade: number; done: boolean }[]
    assert.deepEqual(
      rows.map(({ tipo, quantidade, done }) => `${done ? '✓ ' : ''}${quantidade} ${tipo}`).sort(),
      [...expected].sort()
    )
  })

/** Waits until the server has one suggestion for this text. Suggestions are updated shortly after a change. */
export const expectSuggestionOnServer = (client: TestClient, text: string) =>
  eventually(async () => {
    const { suggestions } = (await client.getJson(`/sugestoes?q=${text}`)).json() as { suggestions: unknown[] }
    assert.equal(suggestions.length, 1)
  })

/**
 * Clears the cookies, like a browser restart. It leaves the page first, which would otherwise notice and go to the
 * login page.
 */
export async function clearBrowserCookies(page: Page): Promise<void> {
  await page.goto('about:blank')
  await page.context().clearCookies()
}

/** Waits for the login page with the notice that unsent changes have been kept. */
export async function expectLoginWithPendingChanges(page: Page): Promise<void> {
  await page.waitForURL('**/login?kept=1&next=*')
  await page.getByText(translateToPortuguese('login.kept')).waitFor()
}
