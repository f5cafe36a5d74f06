import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { type Account, eventually } from '../helper.ts'
import { browserSite, forgetSession, say, seeSaved, seeSent, sendLogin, suiteOptions, tickBox } from './browser.ts'
import { disconnect, notice, openBehindProxy, readEntries, seeWaiting } from './outbox.ts'

const MILK_TICKED = ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos']

async function logInShared(page: Page, account: Account): Promise<void> {
  await forgetSession(page)
  await page.goto('/login')
  await page.getByLabel(say('login.shared')).check()
  await Promise.all([page.waitForResponse('**/eventos'), sendLogin(page, account)])
}

const listPageCaches = async (page: Page): Promise<string[]> =>
  (await page.evaluate<string[]>('caches.keys()')).filter(name => name.startsWith('pages-'))

describe('a shared computer', suiteOptions, () => {
  const site = browserSite()

  async function openShared(t: TestContext, serviceWorkers: 'allow' | 'block' = 'block') {
    const opened = await openBehindProxy(t, site, { serviceWorkers })
    await logInShared(opened.page, opened.client.account)
    return opened
  }

  test('stores no page and no change, even where an earlier session installed the service worker', async t => {
    const { page, client, proxy } = await openShared(t, 'allow')
    await tickBox(page, 'Leite').click()
    await page.getByText(say('list.js.ticked', { type: 'Leite' })).waitFor()
    await seeSaved(client, MILK_TICKED)
    assert.deepEqual(await readEntries(page), [])
    assert.equal(await page.locator('#questions p').count(), 0)
    await eventually(async () => assert.deepEqual(await listPageCaches(page), []))
    disconnect(proxy)
    await page.reload()
    await page.getByRole('heading', { name: say('offline.title') }).waitFor()
  })

  test('holds a waiting change in memory, asks before leaving the page, and sends it later', async t => {
    const { page, client, proxy } = await openShared(t)
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    assert.deepEqual(await readEntries(page), [])
    await notice(page, say('list.js.notLasting')).waitFor()
    const prompted = page.waitForEvent('dialog')
    await page.close({ runBeforeUnload: true })
    await (await prompted).dismiss()
    proxy.intercept()
    await seeSent(page, 1)
    await seeSaved(client, MILK_TICKED)
    page.on('dialog', () => assert.fail('nothing waits, but the page asks'))
    await page.reload()
  })

  test('reports a change that is lost because the session has ended', async t => {
    const { page } = await openShared(t)
    await page.context().clearCookies()
    await tickBox(page, 'Leite').click()
    await page.getByText(say('login.notKept')).waitFor()
    assert.deepEqual(await readEntries(page), [])
  })

  test('sends and then deletes the changes that an earlier session stored', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    await forgetSession(page)
    proxy.intercept()
    await logInShared(page, client.account)
    await seeSent(page, 1)
    await seeSaved(client, MILK_TICKED)
    await eventually(async () => assert.deepEqual(await readEntries(page), []))
  })
})
