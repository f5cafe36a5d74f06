import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page, Request } from 'playwright-core'
import { type Account, type Client, eventually, signedIn } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  clickLogOut,
  expectListRows,
  expectLoginWithPendingChanges,
  expectOutboxDrained,
  expectSentSummary,
  expectSuggestion,
  itemCheckbox,
  logIn,
  logOut,
  openList,
  sharedBrowserSite,
  submitLoginForm,
  translate
} from './browser.ts'

type SignedInClient = Client & { account: Account }

const expectTicked = (client: Client, expected: string[]) =>
  eventually(async () => {
    const rows = (await client.items()) as unknown as { tipo: string; done: boolean }[]
    assert.deepEqual(
      rows.filter(({ done }) => done).map(({ tipo }) => tipo),
      expected
    )
  })

describe('a browser that two people use', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  /** Ana's list in one tab, and Bea, whose own list has tea on it. What is written in that browser is noted, with whose page it was. */
  async function open(t: TestContext, { blocksEventStream = false } = {}) {
    const { page, client: ana } = await openList(t, site, {
      items: [{ tipo: 'Pão' }, { tipo: 'Leite' }],
      allowsNetworkErrors: true,
      blocksEventStream
    })
    const bea = await signedIn(t, site.server)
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

  /** Her tick waits for a server that is away, until the function that is returned is called. */
  async function tickWhileOffline(page: Page): Promise<() => void> {
    let isOffline = true
    // For all that her page asks, its looks at the list, too.
    await page.route('**/*', route => (isOffline ? route.abort() : route.continue()))
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('list.js.waiting', { type: 'Leite' })).waitFor()
    return () => {
      isOffline = false
    }
  }

  /** Bea was here: she ticks her own, and logs out. */
  async function runBeasSession(page: Page, bea: SignedInClient): Promise<void> {
    await logIn(page, bea.account)
    await expectListRows(page, ['5 Chá Mercado'])
    await itemCheckbox(page, 'Chá').click()
    await page.getByText(translate('list.js.ticked', { type: 'Chá' })).waitFor()
    await logOut(page)
    await page.getByText(translate('flash.signedOut')).waitFor()
  }

  /** Ana's ticks are done and said, and Bea's list is as she left it. */
  async function expectBothTicksSaved(page: Page, ana: SignedInClient, bea: SignedInClient): Promise<void> {
    await expectSentSummary(page, 1)
    await ana.login(ana.account)
    await expectTicked(ana, ['Leite'])
    await bea.login(bea.account)
    await expectTicked(bea, ['Chá'])
    await expectOutboxDrained(page)
  }

  test('keeps one’s taps through the log-out of the other in the same tab', async t => {
    const { page, ana, bea, writes } = await open(t)
    await ana.logout()
    await itemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    await runBeasSession(page, bea)
    await logIn(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
    assert.equal(new Set(writes.map(({ account }) => account)).size, 2)
    assert.ok(writes.every(({ account }) => account !== undefined))
  })

  test('keeps them through a log-out in another tab, where the first one waits at the login', async t => {
    const { page, ana, bea, otherTab } = await open(t)
    await ana.logout()
    await itemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    const tab = await otherTab()
    await runBeasSession(tab, bea)
    await submitLoginForm(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test('keeps them where the list itself stood open, and asked a server that was away', async t => {
    const { page, ana, bea, writes, otherTab } = await open(t)
    const reconnect = await tickWhileOffline(page)
    // Her cookie goes with Bea's.
    const tab = await otherTab()
    await tab.context().clearCookies()
    await runBeasSession(tab, bea)
    reconnect()
    await expectLoginWithPendingChanges(page)
    await submitLoginForm(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
    const unauthorised = writes.filter(({ status }) => status === 401)
    // None, where the page found out as it asked for the list.
    assert.ok(unauthorised.length <= 1, 'a write is not retried after a 401')
  })

  test('keeps them while the other is signed in, does nothing of them for that one, and says that they wait', async t => {
    const { page, ana, bea, otherTab } = await open(t)
    const reconnect = await tickWhileOffline(page)
    const tab = await otherTab()
    await tab.context().clearCookies()
    await logIn(tab, bea.account)
    await expectListRows(tab, ['5 Chá Mercado'])
    reconnect()
    // Ana's tab becomes Bea's.
    await page.locator('.note').getByText(translate('login.kept')).waitFor()
    await expectListRows(page, ['5 Chá Mercado'])
    await expectTicked(bea, [])
    await itemCheckbox(tab, 'Chá').click()
    // Otherwise that tab would look for it when its session has ended, and be at the login.
    await expectListRows(page, ['✓ Chá 5 · Mercado'])
    await logOut(tab)
    await logIn(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test('keeps them where one went to another page of the site meanwhile', async t => {
    const { page, ana, bea, otherTab } = await open(t)
    await page.route('**/marcar', route => route.abort())
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('list.js.waiting', { type: 'Leite' })).waitFor()
    await page.goto('/servidor')
    const tab = await otherTab()
    await tab.context().clearCookies()
    await runBeasSession(tab, bea)
    await page.unroute('**/marcar')
    await logIn(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test('keeps one’s own through one’s own log-out, where nothing answers them', async t => {
    const { page, ana, bea } = await open(t)
    await page.route('**/marcar', route => route.abort())
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('list.js.waiting', { type: 'Leite' })).waitFor()
    await clickLogOut(page)
    await page.getByText(translate('logout.waiting')).waitFor()
    await page.getByRole('button', { name: translate('account.logout') }).click()
    await page.waitForURL('**/')
    await page.unroute('**/marcar')
    await runBeasSession(page, bea)
    await logIn(page, ana.account)
    await expectBothTicksSaved(page, ana, bea)
  })

  test('has nothing left in it after a log-out, where nothing waits', async t => {
    const { page } = await open(t)
    await page.evaluate(`sessionStorage.setItem('carrinho-cluster', '{}')`)
    await itemCheckbox(page, 'Leite').click()
    await clickLogOut(page)
    await page.getByText(translate('flash.signedOut')).waitFor()
    await expectOutboxDrained(page)
  })

  test('does not go on saying that taps are kept where they are no longer', async t => {
    const { page, ana } = await open(t)
    await ana.logout()
    await itemCheckbox(page, 'Leite').click()
    await expectLoginWithPendingChanges(page)
    // As somebody does who empties the browser's storage.
    await page.evaluate(
      "new Promise(done => Object.assign(indexedDB.deleteDatabase('carrinho'), { onsuccess: done, onblocked: done }))"
    )
    await page.reload()
    await page.getByText(translate('login.keptGone')).waitFor()
    assert.equal(await page.getByText(translate('login.kept')).count(), 0)
  })

  test('shows nothing of what the other buys while one writes', async t => {
    // Where the page's stream opens after the other's login, the page becomes that one's.
    const { page, bea, otherTab } = await open(t, { blocksEventStream: true })
    await bea.get('/carrinho/')
    const [{ id } = { id: 0 }] = await bea.items()
    // What is ticked and taken off is what one buys.
    await bea.postJson('/carrinho/marcar', { done: [id], open: [] })
    await bea.postJson('/apagar_artigo', { id })
    await expectSuggestion(bea, 'ch')
    const tab = await otherTab()
    await tab.context().clearCookies()
    await logIn(tab, bea.account)
    await tab.waitForURL('**/carrinho/')
    const suggestionsResponse = page.waitForResponse('**/sugestoes?q=Ch')
    await page.getByLabel(translate('quick.label'), { exact: true }).pressSequentially('Ch')
    assert.equal((await suggestionsResponse).status(), 401)
    assert.equal(await page.locator('.chips').count(), 0)
  })
})
