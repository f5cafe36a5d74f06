import type { Page } from 'playwright-core'
import { addEntries, PHONE, SHORT_LIST, signUp, tickItems, waitForBasket, waitUntilMessageHidden } from './actions.ts'
import { joinSideBySide, saveImage } from './images.ts'
import type { ScreenshotSite } from './site.ts'

/** Creates an invitation to the user's first list, and returns its path. */
async function createInvitation(page: Page): Promise<string> {
  await page.goto('/carrinho/partilhar')
  await page.click('#f-invite')
  return new URL(await page.locator('textarea').inputValue()).pathname
}

async function acceptInvitation(page: Page): Promise<void> {
  await page.click('main form button')
  await page.locator('#items').waitFor()
  await page.reload()
}

async function saveBothScreens(name: string, left: Page, right: Page): Promise<void> {
  const screens = await Promise.all([left.screenshot(), right.screenshot()])
  await saveImage(`together/${name}`, await joinSideBySide(...screens))
}

/** Captures two phones side by side: an action on one, and its effect on the other. */
export async function captureTwoPhones(site: ScreenshotSite): Promise<void> {
  const device = { ...PHONE, deviceScaleFactor: 1 }
  const ines = await signUp(site, 'Inês', device)
  const rui = await signUp(site, 'Rui', device)
  await addEntries(ines, SHORT_LIST)
  await rui.goto(await createInvitation(ines))
  await saveBothScreens('1-invitation', ines, rui)

  await acceptInvitation(rui)
  await ines.goto('/carrinho/')
  await addEntries(ines, ['nappies £8.99'])
  await rui.locator('#items .i', { hasText: 'nappies' }).waitFor()
  await saveBothScreens('2-seen', ines, rui)

  await tickItems(rui, ['milk'])
  await waitForBasket(ines, 1)
  await tickItems(ines, ['rolls'])
  for (const page of [ines, rui]) await waitForBasket(page, 2)
  for (const page of [ines, rui]) await waitUntilMessageHidden(page)
  await saveBothScreens('3-basket', ines, rui)
  for (const page of [ines, rui]) await page.close()
}
