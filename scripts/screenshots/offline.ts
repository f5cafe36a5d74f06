import type { Page } from 'playwright-core'
import { waitForPageCondition } from '../../test/helper/page-condition.ts'
import { addEntries, SHORT_LIST, signUp, tickItems, waitForBasket, waitUntilMessageHidden } from './actions.ts'
import { saveScreenshot } from './images.ts'
import type { ScreenshotSite } from './site.ts'

/** Opens the list without a connection, once the service worker has cached what the page needs. */
async function reloadOffline(page: Page): Promise<void> {
  await waitForPageCondition(page, "caches.match('/sem-ligacao').then(Boolean)")
  await page.reload()
  await page.waitForLoadState('networkidle')
  await page.context().setOffline(true)
  await page.reload()
}

/** Captures a list with changes that were made offline, before and after they are sent. */
export async function captureOfflineFlow(site: ScreenshotSite): Promise<void> {
  const page = await signUp(site, 'Joana')
  await addEntries(page, SHORT_LIST)
  await reloadOffline(page)
  await addEntries(page, ['batteries'])
  await page.locator('[name=entry]').blur()
  await tickItems(page, ['milk', 'coffee'])
  await waitForBasket(page, 2)
  await waitUntilMessageHidden(page)
  await saveScreenshot('offline/1-waiting', page)

  await page.context().setOffline(false)
  await page.locator('outbox-state', { hasText: 'All saved' }).waitFor()
  await page.locator('.unsent').first().waitFor({ state: 'detached' })
  await saveScreenshot('offline/2-sent', page)
  await page.close()
}
