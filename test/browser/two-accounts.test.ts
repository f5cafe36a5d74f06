import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page, Request } from 'playwright-core'
import {
  createSignedInClient,
  eventually,
  setUpSuiteSite,
  type TestAccountDetails,
  type TestClient
} from '../helper.ts'
import {
  clickLogOut,
  expectLoginWithPendingChanges,
  logInInBrowser,
  logOutInBrowser,
  submitLoginForm
} from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { expectListRows, expectSuggestionOnServer, locateItemCheckbox } from './list-page.ts'
import { expectAllSavedMessage, expectOutboxDrained } from './outbox.ts'

type SignedInClient = TestClient & { account: TestAccountDetails }

const expectTicked = (client: TestClient, expected: string[]) =>
  eventually(async () => {
    const rows = (await client.items()) as unknown as { tipo: string; done: boolean }[]
    assert.deepEqual(
      rows.filter(({ done }) => done).map(({ tipo }) => tipo),
      expected
    )
  })

describe('a browser that two accounts share', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /**
   * Opens Ana's list, and creates Bea with tea on her list. Records each write from the browser with the account of its
   * page.
   */
  async function open(t: TestContext, { blocksEventStream = false } = {}) {
    const { page, client: ana } = await signUpAndOpenListPage(t, site, {
      items: [{ tipo: 'Pão' }, { tipo: 'Leite' }],
      allowsNetworkErrors: true,
      blocksEventStream
    })
    const bea = await createSignedInClient(t, site.server)
    await bea.addItem({ tipo: 'Chá' })
    const writes: { account: string | undefined; path: string; status: number }[] = []
    const recordWrite = async (request: Request) => {
      const response = await request.response().catch(() => null)
      const path = new URL(request.url()).pathname
      if (request.method() === 'POST' && path.startsWith('/listas/') && response)
        writes.push({ account: request.headers()['x-account'], path, status: response.status() })
    }
    page.context().on('requestfinished', request => void recordWrite(request))
    return { page, ana, bea, writes, otherTab: () => page.context().newPage() }
  }

  /** Ticks an item while the server is unreachable, until the returned function is called. */
  async function tickWhileOffline(page: Page): Promise<() => void> {
    let isOffline = true
    // Abort all requests of her page, including list refreshes.
    await page.route('**/*', route => (isOffline ? route.abort() : route.continue()))
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    return () => {
      isOffline = false
    }
  }

  /** Logs Bea in, ticks her item, and logs her out. */
  async function runBeasSession(page: Page, bea: SignedInClient): Promise<void> {
    await logInInBrowser(page, bea.account)
    await expectListRows(page, ['5 Chá Mercado'])
    await locateItemCheckbox(page, 'Chá').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Chá' })).waitFor()
    await logOutInBrowser(page)
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
  }

  /** Asserts that Ana's tick is saved and reported, and that Bea's list is as Bea left it. */
  async function expectBothTicksSaved(page: Page, ana: SignedInClient, bea: SignedInClient): Promise<void> {
    await expectAllSavedMessage(page)
    await ana.login(ana.account)
    await expectTicked(ana, ['Leite'])
    await bea.login(bea.account)
    await expectTicked(bea, ['Chá'])
    await expectOutboxDrained(page)
  }

  test("one account's pending changes survive the other's logout in the same tab", async t => {
    const { page, ana, bea, writes } = await open(t)
    await ana.logout()
    await locateItemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    await runBeasSession(page, bea)
    await logInInBrowser(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
    assert.equal(new Set(writes.map(({ account }) => account)).size, 2)
    assert.ok(writes.every(({ account }) => account !== undefined))
  })

  test("pending changes survive the other account's logout in another tab, while the first tab is on the login page", async t => {
    const { page, ana, bea, otherTab } = await open(t)
    await ana.logout()
    await locateItemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    const tab = await otherTab()
    await runBeasSession(tab, bea)
    await submitLoginForm(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test("pending changes survive the other account's session while the list stays open and the server is unreachable", async t => {
    const { page, ana, bea, writes, otherTab } = await open(t)
    const reconnect = await tickWhileOffline(page)
    // Bea's session replaces Ana's cookie.
    const tab = await otherTab()
    await tab.context().clearCookies()
    await runBeasSession(tab, bea)
    reconnect()
    await expectLoginWithPendingChanges(page)
    await submitLoginForm(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
    const unauthorised = writes.filter(({ status }) => status === 401)
    // There is no 401 if a list refresh detected the ended session first.
    assert.ok(unauthorised.length <= 1, 'a write is not retried after a 401')
  })

  test('pending changes are reported but not applied while the other account is logged in', async t => {
    const { page, ana, bea, otherTab } = await open(t)
    const reconnect = await tickWhileOffline(page)
    const tab = await otherTab()
    await tab.context().clearCookies()
    await logInInBrowser(tab, bea.account)
    await expectListRows(tab, ['5 Chá Mercado'])
    reconnect()
    // Ana's tab switches to Bea's list.
    await page.locator('.note').getByText(translateToPortuguese('login.kept')).waitFor()
    await expectListRows(page, ['5 Chá Mercado'])
    await expectTicked(bea, [])
    await locateItemCheckbox(tab, 'Chá').click()
    // Wait for the refresh, or this tab would refresh after the logout and go to the login page.
    await expectListRows(page, ['✓ Chá 5 · Mercado'])
    await logOutInBrowser(tab)
    await logInInBrowser(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test("pending changes survive the other account's session after navigating to another page", async t => {
    const { page, ana, bea, otherTab } = await open(t)
    await page.route('**/marcar', route => route.abort())
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    await page.goto('/servidor')
    const tab = await otherTab()
    await tab.context().clearCookies()
    await runBeasSession(tab, bea)
    await page.unroute('**/marcar')
    await logInInBrowser(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test("pending changes survive their own account's logout when they cannot be sent", async t => {
    const { page, ana, bea } = await open(t)
    await page.route('**/marcar', route => route.abort())
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    await clickLogOut(page)
    await page.getByText(translateToPortuguese('logout.waiting')).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('account.logout') }).click()
    await page.waitForURL('**/')
    await page.unroute('**/marcar')
    await runBeasSession(page, bea)
    await logInInBrowser(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test('no change is left pending after a logout when the server is reachable', async t => {
    const { page } = await open(t)
    await page.evaluate(`sessionStorage.setItem('carrinho-cluster', '{}')`)
    await locateItemCheckbox(page, 'Leite').click()
    await clickLogOut(page)
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
    await expectOutboxDrained(page)
  })

  test('the login page stops claiming that changes are kept once the storage was cleared', async t => {
    const { page, ana } = await open(t)
    await ana.logout()
    await locateItemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    // Simulate a user who clears the browser's storage.
    await page.evaluate(
      "new Promise(done => Object.assign(indexedDB.deleteDatabase('carrinho'), { onsuccess: done, onblocked: done }))"
    )
    await page.reload()
    await page.getByText(translateToPortuguese('login.keptGone')).waitFor()
    assert.equal(await page.getByText(translateToPortuguese('login.kept')).count(), 0)
  })

  test("an old page does not show the other account's suggestions", async t => {
    // Block the event stream, which would switch the page to the other account after her login.
    const { page, bea, otherTab } = await open(t, { blocksEventStream: true })
    await bea.get('/carrinho/')
    const [{ id } = { id: 0 }] = await bea.items()
    // An item counts as bought once it is ticked and removed.
    await bea.postJson('/carrinho/marcar', { done: [id], open: [] })
    await bea.postJson('/apagar_artigo', { id })
    await expectSuggestionOnServer(bea, 'ch')
    const tab = await otherTab()
    await tab.context().clearCookies()
    await logInInBrowser(tab, bea.account)
    await tab.waitForURL('**/carrinho/')
    const suggestionsResponse = page.waitForResponse('**/sugestoes?q=Ch')
    await page.getByLabel(translateToPortuguese('quick.label'), { exact: true }).pressSequentially('Ch')
    assert.equal((await suggestionsResponse).status(), 401)
    assert.equal(await page.locator('.chips').count(), 0)
  })
})
