import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { DAY_MS } from '../../src/shared/time.ts'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { cookNew, describeRows, getRecipes, keepRecipe } from '../helper/recipes.ts'
import { createSharedTestList, createTestHousehold, eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'
import { expectText } from './family.ts'
import { clickButton, dropAllRequests, expectOutboxDrained } from './outbox.ts'
import { openPick } from './pick.ts'

const PHONE = { viewport: { width: 320, height: 640 }, locale: 'en-GB' }
const METHOD = '1. Slice the leeks.\n2. Simmer them for 20 minutes.'
const SOUP = `Leek soup\nServes 4\n\nIngredients\n2 tbsp olive oil\n1 tsp cumin\n2 leeks\nsalt\n\nMethod\n${METHOD}`

const locatePreview = (page: Page) => page.locator('entry-preview')
const locateIngredient = (page: Page, name: string) => locatePreview(page).getByRole('checkbox', { name })

async function expectAccessible(page: Page): Promise<void> {
  for (const find of [findAxeViolations, findSmallTapTargets, findOverflowingElements])
    assert.deepEqual(await find(page), [])
}

describe('this week’s dinners', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('an open list fetches a partner’s new dish at once, for a moment without a connection', async t => {
    const { ana, rui } = await createSharedTestList(await createTestHousehold(t, site))
    const page = await openIsolatedPage(t, site, { as: rui.user, ...PHONE, allowsNetworkErrors: true })
    await openListAndAwaitEventStream(page, `${rui.base}/`)
    await openPick(page)
    await page.locator('.tile-done').click()
    // Any other change would be fetched after 30 seconds.
    const fetching = page.waitForResponse(/\/habituais$/, { timeout: 25_000 })
    await cookNew(ana, 'Slaw', '1 cabbage')
    await (await fetching).finished()
    await page.context().setOffline(true)
    await openPick(page)
    await page.locator('#this-week').getByText('Slaw').waitFor()
  })

  test('a page that has been open for a week no longer shows what was bought before', async t => {
    const { ana } = await createSharedTestList(await createTestHousehold(t, site))
    await cookNew(ana, 'Slaw', '1 cabbage')
    await ana.edit('cabbage', { done: true })
    const page = await openIsolatedPage(t, site, { as: ana.user, ...PHONE })
    await openListAndAwaitEventStream(page, `${ana.base}/`)
    await openPick(page)
    await page.locator('#this-week').getByText('Slaw').waitFor()
    await site.database.query(`update compras set done_at = done_at - ${8 * DAY_MS} where list_id = ${ana.id}`)
    await page.clock.setFixedTime(Date.now() + 8 * DAY_MS)
    await eventually(async () => {
      await page.locator('.tile-done').click()
      await openPick(page)
      await page.locator('.tile').first().waitFor()
      assert.equal(await page.locator('#this-week').count(), 0)
    })
  })

  test('a partner cooks from a pasted method offline, with the cupboard as the household left it', async t => {
    const { ana, rui } = await createSharedTestList(await createTestHousehold(t, site))
    await keepRecipe(ana, { title: 'Salad', ingredients: ['olive oil', '1 tsp cumin', '1 lettuce'] })
    const anaPage = await openIsolatedPage(t, site, { as: ana.user, ...PHONE, colorScheme: 'dark' })
    await openListAndAwaitEventStream(anaPage, `${ana.base}/`)
    await anaPage.locator('#quick textarea').fill(SOUP)
    await locateIngredient(anaPage, 'olive oil').uncheck()
    assert.match(await locatePreview(anaPage).innerText(), /leeks\s+Check the cupboard\s+2 tbsp olive oil/)
    await expectText(anaPage.locator('.without'), 'Without: olive oil, salt')
    await expectAccessible(anaPage)
    await clickButton(locatePreview(anaPage), 'Add 2 items')
    await eventually(async () => assert.equal((await getRecipes(ana))[0]?.method, METHOD))
    await anaPage.goto(`${ana.base}/receitas`)
    await expectAccessible(anaPage)
    await anaPage.locator('#this-week summary').press('Enter')
    await anaPage.getByText('Salad').waitFor({ state: 'hidden' })
    await expectAccessible(anaPage)

    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const offline = { baseURL: proxy.url, serviceWorkers: 'allow', allowsNetworkErrors: true } as const
    const page = await openIsolatedPage(t, site, { as: rui.user, ...PHONE, ...offline })
    await openListAndAwaitEventStream(page, `${rui.base}/`)
    await eventually(async () => {
      const cached = (path: string) => `caches.match('${path}', { ignoreVary: true }).then(Boolean)`
      for (const path of ['/habituais', '/']) assert.ok(await page.evaluate(cached(rui.base + path)))
    })
    dropAllRequests(proxy)
    await page.reload()
    await openPick(page)
    await page.locator('#this-week summary').click()
    await page.getByText('Simmer them for 20 minutes.').waitFor()
    assert.equal(await page.locator('.tile:visible').count(), 0, 'the dish has the sheet to itself')
    await expectAccessible(page)
    await clickButton(page.locator('#this-week'), 'Cooked: Leek soup')

    await openPick(page)
    await page.getByRole('link', { name: 'Salad' }).waitFor()
    assert.equal(await page.locator('#this-week').count(), 0)
    await page.getByRole('link', { name: 'Salad' }).click()
    await expectText(page.locator('.without'), 'Without: olive oil')
    await locateIngredient(page, 'olive oil').check()
    await page.locator('.without').waitFor({ state: 'hidden' })
    await locateIngredient(page, 'cumin').uncheck()
    await clickButton(locatePreview(page), 'Add 2 items')
    await page.locator('#quick textarea').fill(SOUP)
    await expectText(page.locator('.without'), 'Without: cumin, salt')

    proxy.intercept()
    await page.evaluate(`dispatchEvent(new Event('online'))`)
    await expectOutboxDrained(page)
    assert.deepEqual(await describeRows(ana), ['1 lettuce', '1 olive oil', '1 tsp cumin', '2 leeks'])
    const { dishes } = (await ana.user.api.get(`${ana.apiPath}/dishes`)).json() as { dishes: { title: string }[] }
    assert.deepEqual(
      dishes.map(({ title }) => title),
      ['Salad']
    )
  })
})
