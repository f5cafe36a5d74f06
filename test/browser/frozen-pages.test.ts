import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite, sleepMs } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { clickRemoveItem, expectItemsOnServer, locateItemCheckbox } from './list-page.ts'
import {
  expectOutboxDrained,
  expectUnsentChangeCount,
  locateNoticeByText,
  openListBehindTestProxy,
  readOutboxEntries,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

/** Opens a tab of the same site that has no scripts of its own. */
async function openEmptyTab(page: Page): Promise<Page> {
  const tab = await page.context().newPage()
  await tab.goto('/health/live')
  return tab
}

/** Holds a transaction open in another tab, as a frozen page does. Returns a function that ends it. */
async function blockStorage(page: Page): Promise<() => Promise<unknown>> {
  await eventually(async () => assert.ok(await page.evaluate("localStorage.getItem('carrinho-outbox')")))
  const tab = await openEmptyTab(page)
  await tab.evaluate(`new Promise(resolve => {
    indexedDB.open('carrinho', 1).onsuccess = ({ target }) => {
      const store = target.result.transaction('entries', 'readwrite').objectStore('entries')
      const spin = () => {
        store.count().onsuccess = () => resolve(window.isReleased || spin())
      }
      spin()
    }
  })`)
  return () => tab.evaluate('window.isReleased = true')
}

const setHidden = (page: Page, isHidden: boolean) =>
  page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true })
    document.dispatchEvent(new Event('visibilitychange'))`)

const listWithMilkTicked = ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos']

describe('beside a frozen page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('while storage hangs and nothing waits in it, changes are sent, also after a reload, and applied once', async t => {
    const { page, client } = await openListBehindTestProxy(t, site)
    const release = await blockStorage(page)
    await submitQuickEntry(page, '2 peras')
    await page.locator('toast-region .success').waitFor()
    await page.reload()
    await locateItemCheckbox(page, 'Leite').click()
    await expectItemsOnServer(client, [...listWithMilkTicked, '2 peras'])
    await release()
    await expectOutboxDrained(page)
    await page.locator('#questions:empty').waitFor({ state: 'attached' })
    await expectItemsOnServer(client, [...listWithMilkTicked, '2 peras'])
  })

  test('while storage hangs and a change waits in it, a new one is paused with the reason, and keeps its order', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 503, body: '' } : undefined))
    await submitQuickEntry(page, 'peras')
    await expectUnsentChangeCount(page, 1)
    await page.goto('/health/live')
    const release = await blockStorage(page)
    proxy.intercept()
    await page.goto('/carrinho/')
    await locateNoticeByText(page, translateToPortuguese('list.js.unreadable')).waitFor()
    await submitQuickEntry(page, 'figos')
    await page.getByText(translateToPortuguese('list.js.paused', { type: 'figos' })).waitFor()
    assert.equal((await client.items()).length, 4)
    await release()
    await eventually(async () => {
      const added = (await client.items()).sort((a, b) => Number(a.id) - Number(b.id)).slice(4)
      assert.deepEqual(
        added.map(({ tipo }) => tipo),
        ['peras', 'figos']
      )
    })
  })

  for (const [speed, delayMs] of Object.entries({ fast: 0, slow: 3000 })) {
    test(`a write that completes after its deadline is not sent again by another tab, with a ${speed} server`, async t => {
      const { page, client } = await openListBehindTestProxy(t, site, { items: [{ tipo: 'Leite', local: '' }] })
      const release = await blockStorage(page)
      await page.route('**/listas/*/', async route => {
        const response = await route.fetch()
        await sleepMs(delayMs)
        await route.fulfill({ response })
      })
      // This addition changes nothing, so the server does not record its idempotency key.
      await submitQuickEntry(page, 'Leite')
      await page
        .getByText(translateToPortuguese('flash.again', { type: 'Leite' }))
        .first()
        .waitFor()
      // A slow addition has a row of its own until the list is refreshed.
      await page.locator('#list .unsent').waitFor({ state: 'detached' })
      await locateNoticeByText(page, translateToPortuguese('list.js.notLasting')).waitFor()
      await waitUntilTappable(page)
      await clickRemoveItem(page, 'Leite')
      await expectItemsOnServer(client, [])
      // The page can no longer correct the record that it is about to write.
      await page.evaluate("dispatchEvent(new Event('pagehide'))")
      await release()
      const other = await openEmptyTab(page)
      assert.deepEqual(
        (await readOutboxEntries(other)).map(({ name }) => name),
        ['Leite']
      )
      await other.goto('/carrinho/')
      await expectOutboxDrained(other)
      await expectItemsOnServer(client, [])
    })
  }

  test('a lock that is never released is taken from its holder', async t => {
    const { page, client } = await openListBehindTestProxy(t, site)
    const tab = await openEmptyTab(page)
    await tab.evaluate(`new Promise(resolve => {
      navigator.locks.request('carrinho-outbox', () => new Promise(resolve)).catch(() => (window.isStolen = true))
    }).then(() => {})`)
    await locateItemCheckbox(page, 'Leite').click()
    await expectItemsOnServer(client, listWithMilkTicked)
    await eventually(async () => assert.ok(await tab.evaluate('window.isStolen')))
  })

  test('a page that is left releases the lock during a request, and continues when it is restored', async t => {
    const { page, client } = await openListBehindTestProxy(t, site)
    const isHeld = () => page.evaluate('navigator.locks.query().then(({ held }) => held.length > 0)')
    // The request never gets a response, and the clock keeps it from timing out.
    await page.clock.install()
    await page.route('**/marcar', () => {}, { times: 1 })
    await Promise.all([page.waitForRequest('**/marcar'), locateItemCheckbox(page, 'Leite').click()])
    await page.clock.pauseAt(await page.evaluate<number>('Date.now() + 5000'))
    assert.equal(await isHeld(), true)
    await page.evaluate("dispatchEvent(new Event('pagehide'))")
    await eventually(async () => assert.equal(await isHeld(), false))
    await page.evaluate("dispatchEvent(new Event('pageshow'))")
    await page.clock.resume()
    await page.clock.fastForward(10_000)
    await expectItemsOnServer(client, listWithMilkTicked)
  })

  test("a hidden page starts no transaction, and shows another tab's change once it is visible", async t => {
    const { page, proxy } = await openListBehindTestProxy(t, site)
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    await other.locator('item-list:defined').waitFor()
    // With the timers stopped, the page cannot take over the other tab's change.
    await page.evaluate(`window.setTimeout = () => 0
      window.transactions = 0
      IDBDatabase.prototype.transaction = (transaction => function (...args) {
        if (document.hidden) transactions += 1
        return transaction.apply(this, args)
      })(IDBDatabase.prototype.transaction); 0`)
    await setHidden(page, true)
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 503, body: '' } : undefined))
    await locateItemCheckbox(other, 'Leite').click()
    await expectUnsentChangeCount(other, 1)
    assert.equal(await page.evaluate('transactions'), 0)
    await setHidden(page, false)
    await expectUnsentChangeCount(page, 1)
  })
})
