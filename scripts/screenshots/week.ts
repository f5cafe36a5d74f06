import type { Page } from 'playwright-core'
import {
  addEntries,
  finishTrip,
  getOpenItemNames,
  signUp,
  tickItems,
  waitForBasket,
  waitUntilMessageHidden
} from './actions.ts'
import { saveImage, saveScreenshot } from './images.ts'
import type { ScreenshotSite } from './site.ts'

const WEEK_LIST = [
  '2 kg oranges @Market',
  '6 tomatoes @Market',
  '400 g salmon @Market',
  '2 l milk @Lidl',
  '12 eggs @Lidl',
  '200 g cheese @Lidl',
  '1 kg rice @Lidl',
  '4 tins tuna @Lidl',
  'toilet paper @Lidl'
]

const FIRST_TICKED_NAMES = ['milk', 'eggs', 'cheese']

/** Captures the rows just after they were ticked, before they move to the basket, and then the full basket. */
async function captureTrip(page: Page): Promise<void> {
  await tickItems(page, FIRST_TICKED_NAMES)
  const image = await page.screenshot()
  if ((await page.locator('.done li').count()) > 0) throw new Error('the ticked rows moved before the screenshot')
  await saveImage('week/3-shopping', image)

  await waitForBasket(page, FIRST_TICKED_NAMES.length)
  await tickItems(page, await getOpenItemNames(page))
  await waitForBasket(page, WEEK_LIST.length)
  await page.evaluate('scrollTo(0, 0)')
  await saveScreenshot('week/4-bought', page)
}

/** Captures a new user's first week, from the empty list to the suggestions of the next one. */
export async function captureWeek(site: ScreenshotSite): Promise<void> {
  const page = await signUp(site, 'Sofia')
  await waitUntilMessageHidden(page)
  await saveScreenshot('week/1-empty', page)

  await addEntries(page, WEEK_LIST)
  await page.locator('[name=entry]').blur()
  await waitUntilMessageHidden(page)
  await saveScreenshot('week/2-written', page)

  await captureTrip(page)
  await finishTrip(page)
  await page.locator('[name=entry]').pressSequentially('ora')
  await page.locator('quick-hints').getByRole('button', { name: 'oranges 2 kg' }).waitFor()
  await saveScreenshot('week/5-next-week', page)
  await page.close()
}
