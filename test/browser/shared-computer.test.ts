import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { type Account, eventually } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  clearSession,
  expectSavedItems,
  expectSentSummary,
  itemCheckbox,
  sharedBrowserSite,
  submitLoginForm,
  translate
} from './browser.ts'
import { dropAllRequests, expectPendingCount, noticeWithText, openBehindProxy, readOutboxEntries } from './outbox.ts'

const MILK_TICKED = ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos']

async function logInShared(page: Page, account: Account): Promise<void> {
  await clearSession(page)
  await page.goto('/login')
  await page.getByLabel(translate('login.shared')).check()
  await Promise.all([page.waitForResponse('**/eventos'), submitLoginForm(page, account)])
}

const listPageCaches = async (page: Page): Promise<string[]> =>
  (await page.evaluate<string[]>('caches.keys()')).filter(name => name.startsWith('pages-'))

describe('a session marked as on a shared computer', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  async function openShared(t: TestContext, serviceWorkers: 'allow' | 'block' = 'block') {
    const opened = await openBehindProxy(t, site, { serviceWorkers })
    await logInShared(opened.page, opened.client.account)
    return opened
  }

  test('stores no page and no change, even where an earlier session installed the service worker', async t => {
    const { page, client, proxy } = await openShared(t, 'allow')
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('list.js.ticked', { type: 'Leite' })).waitFor()
    await expectSavedItems(client, MILK_TICKED)
    assert.deepEqual(await readOutboxEntries(page), [])
    assert.equal(await page.locator('#questions p').count(), 0)
    await eventually(async () => assert.deepEqual(await listPageCaches(page), []))
    dropAllRequests(proxy)
    await page.reload()
    await page.getByRole('heading', { name: translate('offline.title') }).waitFor()
  })

  test('holds a pending change in memory, asks before leaving the page, and sends it later', async t => {
    const { page, client, proxy } = await openShared(t)
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await expectPendingCount(page, 1)
    assert.deepEqual(await readOutboxEntries(page), [])
    await noticeWithText(page, translate('list.js.notLasting')).waitFor()
    const prompted = page.waitForEvent('dialog')
    await page.close({ runBeforeUnload: true })
    await (await prompted).dismiss()
    proxy.intercept()
    await expectSentSummary(page, 1)
    await expectSavedItems(client, MILK_TICKED)
    page.on('dialog', () => assert.fail('the page prompts although nothing is pending'))
    await page.reload()
  })

  test('reports a change that is lost because the session has ended', async t => {
    const { page } = await openShared(t)
    await page.context().clearCookies()
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('login.notKept')).waitFor()
    assert.deepEqual(await readOutboxEntries(page), [])
  })

  test('sends and then deletes the changes that an earlier session stored', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await expectPendingCount(page, 1)
    await clearSession(page)
    proxy.intercept()
    await logInShared(page, client.account)
    await expectSentSummary(page, 1)
    await expectSavedItems(client, MILK_TICKED)
    await eventually(async () => assert.deepEqual(await readOutboxEntries(page), []))
  })
})
