import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { eventually } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  clickItemAction,
  expectListRows,
  expectOutboxDrained,
  expectSavedItems,
  itemCheckbox,
  removeItem,
  sharedBrowserSite,
  translate
} from './browser.ts'
import {
  clickButton,
  dropAllRequests,
  expectPendingCount,
  openBehindProxy,
  openCachedPage,
  submitQuickEntry,
  triggerBackgroundSync,
  waitUntilTappable
} from './outbox.ts'

describe('the offline copy of a list', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test('includes a change that was confirmed just before the page closed', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await clickItemAction(page, 'Ovos', 'list.more')
    await page.getByText(translate('list.js.counted', { type: 'Ovos', amount: '6' })).waitFor()
    await page.close()
    const reopened = await page.context().newPage()
    await openCachedPage(reopened)
    await expectListRows(reopened, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
    await expectSavedItems(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
  })

  test('includes the changes that the service worker sent', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await submitQuickEntry(page, '2 peras')
    await expectPendingCount(page, 2)
    await page.goto('about:blank')
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await triggerBackgroundSync(page, proxy.url)
    await expectSavedItems(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '2 peras'])
    await openCachedPage(page)
    await expectListRows(page, [
      `2 peras ${translate('list.js.latest')}`,
      '5 Ovos Mercado',
      '5 Pão Mercado',
      '5 Sal Mercado',
      '✓ Leite 5'
    ])
  })

  test('shows a pending undo, and counts a quantity step once when its response was lost', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    const loseResponse = async (route: Route) => {
      await route.fetch()
      proxy.intercept(({ url }) => (url?.endsWith('/quantidade') ? 'drop' : undefined))
      await route.abort()
    }
    await page.route('**/quantidade', loseResponse, { times: 1 })
    await removeItem(page, 'Sal')
    await page.getByText(translate('list.js.removed', { type: 'Sal' })).waitFor()
    await page.locator('#items li', { hasText: 'Sal' }).waitFor({ state: 'detached' })
    proxy.intercept(({ url }) => (url?.endsWith('/anular') ? 'drop' : undefined))
    await clickButton(page.locator('toast-region'), translate('undo.button'))
    await itemCheckbox(page, 'Sal').waitFor()
    proxy.intercept()
    await expectOutboxDrained(page)

    await waitUntilTappable(page)
    await clickItemAction(page, 'Ovos', 'list.more')
    await expectSavedItems(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
    await expectPendingCount(page, 1)
    await page.reload()
    await expectPendingCount(page, 1)
    await expectListRows(page, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
  })

  test('opens from the home page and can be filtered by shop', async t => {
    const items = [{ tipo: 'Pão', local: 'Padaria' }, { tipo: 'Sal', local: '' }, { tipo: 'Leite' }]
    const { page, client, proxy } = await openBehindProxy(t, site, { items, serviceWorkers: 'allow' })
    const allRows = ['5 Sal Em qualquer loja', '5 Leite Mercado', '5 Pão Padaria']
    dropAllRequests(proxy)
    await openCachedPage(page, '/')
    await expectListRows(page, allRows)
    await page.locator('#ways').getByRole('link', { name: 'Padaria' }).click()
    await expectListRows(page, ['5 Pão Padaria', '5 Sal Em qualquer loja'])
    await page.locator('#ways [aria-current]').getByText('Padaria').waitFor()
    await submitQuickEntry(page, 'broa')
    await expectPendingCount(page, 1)
    await page.getByRole('link', { name: translate('list.allShops') }).click()
    await expectListRows(page, [`1 broa ${translate('list.js.unsent')}`, ...allRows])
    proxy.intercept()
    await eventually(async () =>
      assert.equal((await client.items()).find(({ tipo }) => tipo === 'broa')?.local, 'Padaria')
    )
  })
})
