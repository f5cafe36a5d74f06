import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { eventually } from '../helper.ts'
import {
  browserSite,
  pressInPanel,
  removeItem,
  say,
  seeList,
  seeNothingWaits,
  seeSaved,
  suiteOptions,
  tickBox
} from './browser.ts'
import {
  add,
  disconnect,
  openBehindProxy,
  openCached,
  press,
  seeWaiting,
  syncInBackground,
  waitUntilTappable
} from './outbox.ts'

describe('the offline copy', suiteOptions, () => {
  const site = browserSite()

  test('has a change that was confirmed just before the page closed', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await pressInPanel(page, 'Ovos', 'list.more')
    await page.getByText(say('list.js.counted', { type: 'Ovos', amount: '6' })).waitFor()
    await page.close()
    const reopened = await page.context().newPage()
    await openCached(reopened)
    await seeList(reopened, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
    await seeSaved(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
  })

  test('has the changes that the service worker sent', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await add(page, '2 peras')
    await seeWaiting(page, 2)
    await page.goto('about:blank')
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await syncInBackground(page, proxy.url)
    await seeSaved(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '2 peras'])
    await openCached(page)
    await seeList(page, [
      `2 peras ${say('list.js.latest')}`,
      '5 Ovos Mercado',
      '5 Pão Mercado',
      '5 Sal Mercado',
      '✓ Leite 5'
    ])
  })

  test('counts a step once whose response was lost, and shows an undo that waits', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    const loseResponse = async (route: Route) => {
      await route.fetch()
      proxy.intercept(({ url }) => (url?.endsWith('/quantidade') ? 'drop' : undefined))
      await route.abort()
    }
    await page.route('**/quantidade', loseResponse, { times: 1 })
    await removeItem(page, 'Sal')
    await page.getByText(say('list.js.removed', { type: 'Sal' })).waitFor()
    await page.locator('#items li', { hasText: 'Sal' }).waitFor({ state: 'detached' })
    proxy.intercept(({ url }) => (url?.endsWith('/anular') ? 'drop' : undefined))
    await press(page.locator('toast-region'), say('undo.button'))
    await tickBox(page, 'Sal').waitFor()
    proxy.intercept()
    await seeNothingWaits(page)

    await waitUntilTappable(page)
    await pressInPanel(page, 'Ovos', 'list.more')
    await seeSaved(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
    await seeWaiting(page, 1)
    await page.reload()
    await seeWaiting(page, 1)
    await seeList(page, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
  })

  test('opens from the home page, and is filtered by shop', async t => {
    const shops = [{ tipo: 'Pão', local: 'Padaria' }, { tipo: 'Sal', local: '' }, { tipo: 'Leite' }]
    const { page, client, proxy } = await openBehindProxy(t, site, { items: shops, serviceWorkers: 'allow' })
    const all = ['5 Sal Em qualquer loja', '5 Leite Mercado', '5 Pão Padaria']
    disconnect(proxy)
    await openCached(page, '/')
    await seeList(page, all)
    await page.locator('#ways').getByRole('link', { name: 'Padaria' }).click()
    await seeList(page, ['5 Pão Padaria', '5 Sal Em qualquer loja'])
    await page.locator('#ways [aria-current]').getByText('Padaria').waitFor()
    await add(page, 'broa')
    await seeWaiting(page, 1)
    await page.getByRole('link', { name: say('list.allShops') }).click()
    await seeList(page, [`1 broa ${say('list.js.unsent')}`, ...all])
    proxy.intercept()
    await eventually(async () =>
      assert.equal((await client.items()).find(({ tipo }) => tipo === 'broa')?.local, 'Padaria')
    )
  })
})
