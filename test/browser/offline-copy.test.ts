import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { FIVE_PRODUCTS } from '../helper/aisles.ts'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { expectText } from './family.ts'
import {
  clickItemAction,
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  locateItemCheckbox
} from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectOutboxDrained,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry,
  triggerBackgroundSync,
  waitUntilTappable
} from './outbox.ts'

const IS_ORDER_CACHED = `caches.match('/carrinho/', { ignoreVary: true })
  .then(response => response.text()).then(html => html.includes('data-aisle-orders'))`

describe('the offline copy of a list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('includes a change that was confirmed just before the page closed', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await clickItemAction(page, 'Ovos', 'list.more')
    await page.getByText(translateToPortuguese('list.js.counted', { type: 'Ovos', amount: '6' })).waitFor()
    await page.close()
    const reopened = await page.context().newPage()
    await openCachedPage(reopened)
    await expectListRows(reopened, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
  })

  test('includes the changes that the service worker sent', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await submitQuickEntry(page, '2 peras')
    await expectUnsentChangeCount(page, 2)
    await page.goto('about:blank')
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await triggerBackgroundSync(page, proxy.url)
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '2 peras'])
    await openCachedPage(page)
    await expectListRows(page, [
      `2 peras ${translateToPortuguese('list.js.latest')}`,
      '5 Ovos Mercado',
      '5 Pão Mercado',
      '5 Sal Mercado',
      '✓ Leite 5 · Mercado'
    ])
  })

  test('shows a pending undo, and counts a quantity step once when its response was lost', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    const loseResponse = async (route: Route) => {
      await route.fetch()
      proxy.intercept(({ url }) => (url?.endsWith('/quantidade') ? 'drop' : undefined))
      await route.abort()
    }
    await page.route('**/quantidade', loseResponse, { times: 1 })
    await clickRemoveItem(page, 'Sal')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Sal' })).waitFor()
    await page.locator('#items li', { hasText: 'Sal' }).waitFor({ state: 'detached' })
    proxy.intercept(({ url }) => (url?.endsWith('/anular') ? 'drop' : undefined))
    await clickButton(page.locator('toast-region'), translateToPortuguese('undo.button'))
    await locateItemCheckbox(page, 'Sal').waitFor()
    proxy.intercept()
    await expectOutboxDrained(page)

    await waitUntilTappable(page)
    await clickItemAction(page, 'Ovos', 'list.more')
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
    await expectUnsentChangeCount(page, 1)
    await page.reload()
    await expectUnsentChangeCount(page, 1)
    await expectListRows(page, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
  })

  test("gives a shop's view the order of aisles of that shop", async t => {
    const items = FIVE_PRODUCTS.map(tipo => ({ tipo, local: '' }))
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { items, serviceWorkers: 'allow' })
    await client.postJson('/carrinho/corredores/mover', { loja: 'Lidl', name: 'drinks', before: 'produce' })
    await page.reload()
    await eventually(async () => assert.ok(await page.evaluate(IS_ORDER_CACHED)))
    dropAllRequests(proxy)
    await openCachedPage(page, '/carrinho/?loja=Lidl')
    await expectText(page.locator('#list h3').first(), 'Bebidas')
  })

  test('opens from the home page and can be filtered by shop', async t => {
    const items = [{ tipo: 'Pão', local: 'Padaria' }, { tipo: 'Sal', local: '' }, { tipo: 'Leite' }]
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { items, serviceWorkers: 'allow' })
    const allRows = ['5 Sal Em qualquer loja', '5 Leite Mercado', '5 Pão Padaria']
    dropAllRequests(proxy)
    await openCachedPage(page, '/')
    await expectListRows(page, allRows)
    await page.locator('#ways').getByRole('link', { name: 'Padaria' }).click()
    await expectListRows(page, ['5 Pão Padaria', '5 Sal Padaria'])
    await page.locator('#ways [aria-current]').getByText('Padaria').waitFor()
    await submitQuickEntry(page, 'broa')
    await expectUnsentChangeCount(page, 1)
    await page.getByRole('link', { name: translateToPortuguese('list.allShops') }).click()
    await expectListRows(page, [`1 broa ${translateToPortuguese('list.js.unsent')}`, ...allRows])
    proxy.intercept()
    await eventually(async () => assert.equal((await client.items()).find(({ tipo }) => tipo === 'broa')?.local, ''))
  })
})
