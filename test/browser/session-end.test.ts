import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page, Route } from 'playwright-core'
import { createSignedInClient, eventually, setUpSuiteSite, type TestClient } from '../helper.ts'
import {
  clearBrowserCookies,
  expectLoginWithPendingChanges,
  logOutInBrowser,
  submitLoginForm
} from './account-forms.ts'
import {
  BROWSER_SUITE_OPTIONS,
  openListAndAwaitEventStream,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import {
  clickItemAction,
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  locateItemCheckbox,
  locateQuickEntryButton,
  locateQuickEntryField
} from './list-page.ts'
import { expectAllSavedMessage, expectNeedLookMessage, expectOutboxDrained } from './outbox.ts'

const items = ['Sal', 'Pão', 'Leite', 'Ovos'].map(tipo => ({ tipo }))
const untouched = ['5 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado']

/** Overwrites the browser's cookies with the client's. Clearing them first could send the page to the login. */
async function switchSession(page: Page, client: TestClient): Promise<void> {
  const url = new URL(page.url()).origin
  await page.context().addCookies([...client.cookies].map(([name, value]) => ({ name, value, url })))
}

describe('a session that ends while the list is open', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('pending changes are applied once after the login, and the page reports them', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    await client.logout()
    const logins: string[] = []
    page.on('request', request => {
      if (request.isNavigationRequest()) logins.push(request.url())
    })
    // Tap everything at once, so that some changes queue behind the rejected one.
    await page.evaluate(`{
      const row = name => [...document.querySelectorAll('#items li')].find(li => li.querySelector('.i').textContent === name)
      const press = (name, ...what) => what.forEach(selector => row(name).querySelector(selector).click())
      const [amount, more] = ['li > button', '.panel [value="1"]']
      press('Leite', 'input', 'input', 'input', amount, more, more)
      press('Sal', amount, more, more, more)
      press('Pão', amount, '.panel .bad')
    }`)
    await expectLoginWithPendingChanges(page)
    assert.equal(logins.length, 1, 'the page must navigate to the login only once')
    await client.login(client.account)
    await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
    await submitLoginForm(page, client.account)
    await expectAllSavedMessage(page)
    await expectItemsOnServer(client, ['8 Sal', '5 Ovos', '✓ 7 Leite'].sort())
    await expectListRows(page, ['5 Ovos Mercado', '8 Sal Mercado', '✓ Leite 7 · Mercado'])

    // Changes that were sent are not sent again.
    await client.get('/carrinho/')
    await client.postJson('/carrinho/marcar', { done: [], open: (await client.items()).map(({ id }) => id) })
    await page.reload()
    await expectListRows(page, ['5 Ovos Mercado', '7 Leite Mercado', '8 Sal Mercado'])
    await expectOutboxDrained(page)
  })

  test('a page that Back restores from the login leads there again', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    await client.logout()
    // Playwright turns the back/forward cache off. A 204 keeps the page alive as that cache would.
    const isLogin = ({ pathname, searchParams }: URL) => pathname === '/login' && searchParams.has('kept')
    await page.route(isLogin, route => route.fulfill({ status: 204 }), { times: 1 })
    const firstNavigation = page.waitForResponse(response => response.status() === 204)
    // Back comes at once, however slow this machine is.
    await page.evaluate('{ const now = performance.now(); performance.now = () => now }')
    await locateItemCheckbox(page, 'Leite').click({ noWaitAfter: true })
    await firstNavigation
    await page.evaluate("for (const type of ['pagehide', 'pageshow']) dispatchEvent(new Event(type))")
    await expectLoginWithPendingChanges(page)
  })

  test('changes queued behind a hanging request are also applied after the login', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    await client.logout()
    const held: Route[] = []
    let isHolding = true
    // Also hold the page's list refreshes, which would detect the ended session before all taps are done.
    await page.route(/\/(carrinho|listas)\//, route => (isHolding ? void held.push(route) : route.continue()))
    await locateItemCheckbox(page, 'Leite').click()
    await locateItemCheckbox(page, 'Pão').click()
    await clickItemAction(page, 'Sal', 'list.more')
    await eventually(async () => assert.ok(held.length > 0))
    // Queue an untick, another quantity step and a removal behind it.
    await page.keyboard.press('Escape')
    await locateItemCheckbox(page, 'Pão').click()
    await clickItemAction(page, 'Sal', 'list.more')
    await clickRemoveItem(page, 'Sal')
    await locateItemCheckbox(page, 'Ovos').click()
    isHolding = false
    // Requests that the page has aborted and retried in the meantime are not delivered.
    for (const route of held) await route.continue()
    await expectLoginWithPendingChanges(page)
    await submitLoginForm(page, client.account)
    await expectAllSavedMessage(page)
    await client.login(client.account)
    await expectItemsOnServer(client, ['5 Pão', '✓ 5 Leite', '✓ 5 Ovos'])
    await expectListRows(page, ['5 Pão Mercado', '✓ Ovos 5 · Mercado', '✓ Leite 5 · Mercado'])
  })

  test('pending changes stay with their account and are not sent for another user who logs in in that tab', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await client.logout()
    await locateItemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    const postedUrls: string[] = []
    page.on('request', request => {
      if (request.method() === 'POST' && !request.url().endsWith('/login')) postedUrls.push(request.url())
    })
    await submitLoginForm(page, other.account)
    await expectListRows(page, ['5 Chá Mercado'])
    await locateItemCheckbox(page, 'Chá').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Chá' })).waitFor()
    assert.deepEqual(
      postedUrls.map(url => new URL(url).pathname),
      [`/listas/${await page.locator('item-list').getAttribute('list')}/marcar`],
      "only the second account's own tick is sent"
    )
    await clearBrowserCookies(page)
    await page.goto('/login?next=/carrinho/')
    await submitLoginForm(page, client.account)
    await expectAllSavedMessage(page)
    await expectListRows(page, ['5 Ovos Mercado', '5 Pão Mercado', '5 Sal Mercado', '✓ Leite 5 · Mercado'])
  })

  test('after another account logs in in another tab, changes made on the old page are not applied to that account', async t => {
    // Block the event stream, which would switch the page to the other account before anything could be tapped.
    const { page, client } = await signUpAndOpenListPage(t, site, { items, blocksEventStream: true })
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await switchSession(page, other)
    await locateItemCheckbox(page, 'Leite').click()
    await page.locator('.note').getByText(translateToPortuguese('login.kept')).waitFor()
    await expectListRows(page, ['5 Chá Mercado'])
    await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
    await switchSession(page, client)
    await page.goto('/carrinho/')
    await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite'])
    await expectListRows(page, ['5 Ovos Mercado', '5 Pão Mercado', '5 Sal Mercado', '✓ Leite 5 · Mercado'])

    await switchSession(page, other)
    await locateQuickEntryField(page).fill('Prenda para a Ana')
    await locateQuickEntryButton(page).click()
    await expectListRows(page, ['5 Chá Mercado'])
    await expectItemsOnServer(other, ['5 Chá'])
  })

  test("after another account logs in in another tab, the page switches to that account's list", async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items })
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await switchSession(page, other)
    // Make the page reconnect, as it does after time in the background.
    await page.evaluate("dispatchEvent(new Event('online'))")
    await expectListRows(page, ['5 Chá Mercado'])
  })

  test('after another account logs in in another tab, the page reports pending changes even if the event stream notices first', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items })
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await page.route('**/marcar', () => {})
    // Tap first: once the stream reconnects after the other login, the page no longer has this item.
    await locateItemCheckbox(page, 'Leite').click()
    await switchSession(page, other)
    await page.evaluate("dispatchEvent(new Event('online'))")
    await page.locator('.note').getByText(translateToPortuguese('login.kept')).waitFor()
    await expectListRows(page, ['5 Chá Mercado'])
  })

  for (const [choice, expectedMilk] of [
    ['list.js.send', '✓ 5 Leite'],
    ['list.js.discard', '5 Leite']
  ] as const) {
    test(`a tick made 13 hours before the login is held until the user chooses "${translateToPortuguese(choice)}"`, async t => {
      const { page, client } = await signUpAndOpenListPage(t, site, { items })
      await client.logout()
      await locateItemCheckbox(page, 'Leite').click()
      await expectLoginWithPendingChanges(page)
      await page.addInitScript(`{
        const { now } = Date
        Date.now = () => now() + 13 * 3600000
      }`)
      await submitLoginForm(page, client.account)
      const questions = page.locator('#questions')
      await questions.getByText(translateToPortuguese('list.js.old', { count: 1 })).waitFor()
      await client.login(client.account)
      await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
      await questions.getByRole('button', { name: translateToPortuguese(choice) }).click()
      await expectOutboxDrained(page)
      await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', expectedMilk].sort())
      await questions.locator('button').waitFor({ state: 'detached' })
    })
  }

  for (const storage of ['full', 'off']) {
    test(`the login page says that changes were not kept when browser storage is ${storage}`, async t => {
      const { page, client } = await signUpAndOpenListPage(t, site, { items })
      const throwingStub = `() => { throw new DOMException('no', 'QuotaExceededError') }`
      await page.addInitScript(
        storage === 'full'
          ? `IDBObjectStore.prototype.add = IDBObjectStore.prototype.put = ${throwingStub}`
          : `Object.defineProperty(window, 'indexedDB', { get: ${throwingStub} })`
      )
      await openListAndAwaitEventStream(page, '/carrinho/')
      await client.logout()
      await locateItemCheckbox(page, 'Leite').click()
      await page.waitForURL('**/login?kept=0&next=*')
      await page.getByText(translateToPortuguese('login.notKept')).waitFor()
      assert.equal(await page.getByText(translateToPortuguese('login.kept')).count(), 0)
    })
  }

  test('ticks are sent despite invalid data that another release left in sessionStorage', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    for (const staleValue of ['{"taps":[]}', '[null,7,{"path":"/carrinho/marcar"}]', 'nothing']) {
      await page.evaluate(
        `sessionStorage.setItem('carrinho-kept-' + document.body.dataset.user, ${JSON.stringify(staleValue)})`
      )
      await page.reload()
      await locateItemCheckbox(page, 'Leite').click()
      const isTicked = await locateItemCheckbox(page, 'Leite').isChecked()
      await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', isTicked ? '✓ 5 Leite' : '5 Leite'].sort())
    }
  })

  test('a pending tick of an item that was removed before the login is reported as not saved', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    await client.logout()
    await locateItemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    await client.login(client.account)
    await client.get('/carrinho/')
    const milk = (await client.items()).find(({ tipo }) => tipo === 'Leite')
    await client.postJson('/apagar_artigo', { id: milk?.id })
    await submitLoginForm(page, client.account)
    await expectNeedLookMessage(page, 1)
    await page.locator('#questions .wrong').getByText('Leite').waitFor()
    await expectListRows(
      page,
      untouched.filter(row => !row.includes('Leite'))
    )
  })

  test('logging out sends pending changes first', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    const held: Route[] = []
    let isHolding = true
    await page.route('**/marcar', route => (isHolding ? void held.push(route) : route.continue()))
    await locateItemCheckbox(page, 'Leite').click()
    await locateItemCheckbox(page, 'Pão').click()
    await locateItemCheckbox(page, 'Pão').click()
    await eventually(async () => assert.ok(held.length > 0))
    isHolding = false
    const order: string[] = []
    page.on('request', request => void (request.url().endsWith('/logout') && order.push('log-out')))
    page.on('response', response => void (response.url().endsWith('/marcar') && order.push('tick')))
    // Pause the clock: on a slow machine, sending may take longer than the logout is willing to wait.
    await page.clock.install()
    await page.clock.pauseAt(Date.now() + 60_000)
    await logOutInBrowser(page)
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
    assert.deepEqual(order, ['tick', 'tick', 'tick', 'log-out'])
    await client.login(client.account)
    await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite'])
  })

  test('pending changes are also applied when the user navigates away before a response arrives', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    const held: Route[] = []
    await page.route('**/marcar', route => void held.push(route))
    await locateItemCheckbox(page, 'Leite').click()
    await eventually(async () => assert.ok(held.length > 0))
    await locateItemCheckbox(page, 'Leite').click()
    await locateItemCheckbox(page, 'Pão').click()
    await page.unroute('**/marcar')
    await page.goto('/servidor')
    await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Sal', '✓ 5 Pão'])
    await page.goto('/carrinho/')
    await expectListRows(page, ['5 Ovos Mercado', '5 Leite Mercado', '5 Sal Mercado', '✓ Pão 5 · Mercado'])
  })
})
