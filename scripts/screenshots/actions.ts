import { randomUUID } from 'node:crypto'
import type { BrowserContextOptions, Page } from 'playwright-core'
import { DEMO_PASSWORD } from '../demo-household.ts'
import type { ScreenshotSite } from './site.ts'

export const PHONE: BrowserContextOptions = {
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 2,
  isMobile: true,
  hasTouch: true
}

/** Five items, the fewest that get aisle headings. */
export const SHORT_LIST = ['2 milk £0.89', '4 yoghurts £0.35', 'coffee £3.49', 'rice £1.25', '4 rolls £0.20']

/** The page ignores a tap that comes just after its rows have moved. */
const TAP_DELAY_MS = 500

/** Opens an English page in a browser context of its own, which closes with the page. */
export function openPage(site: Pick<ScreenshotSite, 'browser' | 'url'>, options: BrowserContextOptions): Promise<Page> {
  return site.browser.newPage({ baseURL: site.url, locale: 'en-GB', reducedMotion: 'reduce', ...options })
}

/** Signs up a user, and returns a page that shows their empty list. */
export async function signUp(site: ScreenshotSite, name: string, device = PHONE): Promise<Page> {
  const page = await openPage(site, device)
  await page.goto('/signup')
  await page.fill('[name=name]', name)
  await page.fill('[name=email]', `${randomUUID()}@example.org`)
  await page.fill('[name=password]', DEMO_PASSWORD)
  await page.click('main button')
  await page.locator('#quick').waitFor()
  return page
}

/** Adds one new item for each line, and waits for their rows. */
export async function addEntries(page: Page, lines: string[]): Promise<void> {
  const rows = page.locator('#items li')
  const count = (await rows.count()) + lines.length
  await page.fill('[name=entry]', lines.join('\n'))
  await page.click('#quick .send')
  // The button would keep its hover colour.
  await page.mouse.move(0, 0)
  await rows.nth(count - 1).waitFor()
}

export async function tickItems(page: Page, names: string[]): Promise<void> {
  await page.waitForTimeout(TAP_DELAY_MS)
  for (const name of names) await page.getByRole('checkbox', { name }).check()
}

export const getOpenItemNames = (page: Page): Promise<string[]> =>
  page.locator('#items li:not(.done li) .i').allTextContents()

/** Waits until the ticked rows have moved to the basket. */
export const waitForBasket = (page: Page, count: number): Promise<void> =>
  page
    .locator('.done li')
    .nth(count - 1)
    .waitFor()

/** Waits until the confirmation of the last change, which covers part of the page, has disappeared. */
export const waitUntilMessageHidden = (page: Page): Promise<void> =>
  page.locator('toast-region p').waitFor({ state: 'hidden' })

/** Clears a list whose items are all in the basket, and reloads it with them as regulars. */
export async function finishTrip(page: Page): Promise<void> {
  await page.waitForTimeout(TAP_DELAY_MS)
  await page.locator('.all-done .clear').click()
  await page.locator('#empty').waitFor()
  // Regulars are updated shortly after the clearing.
  await page.waitForTimeout(1_000)
  await page.reload()
}
