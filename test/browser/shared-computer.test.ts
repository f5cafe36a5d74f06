import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite, type TestAccountDetails } from '../helper.ts'
import { clearBrowserCookies, submitLoginForm } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { expectItemsOnServer, locateItemCheckbox } from './list-page.ts'
import {
  dropAllRequests,
  expectAllSavedMessage,
  expectUnsentChangeCount,
  locateNoticeByText,
  openListBehindTestProxy,
  readOutboxEntries
} from './outbox.ts'

const MILK_TICKED = ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos']

async function logInShared(page: Page, account: TestAccountDetails): Promise<void> {
  await clearBrowserCookies(page)
  await page.goto('/login')
  await page.getByLabel(translateToPortuguese('login.shared')).check()
  await Promise.all([page.waitForResponse('**/eventos'), submitLoginForm(page, account)])
}

const listPageCaches = async (page: Page): Promise<string[]> =>
  (await page.evaluate<string[]>('caches.keys()')).filter(name => name.startsWith('pages-'))

describe('a session marked as on a shared computer', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  async function openShared(t: TestContext, serviceWorkers: 'allow' | 'block' = 'block') {
    const opened = await openListBehindTestProxy(t, site, { serviceWorkers })
    await logInShared(opened.page, opened.client.account)
    return opened
  }

  test('stores no page and no change, even where an earlier session installed the service worker', async t => {
    const { page, client, proxy } = await openShared(t, 'allow')
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    await expectItemsOnServer(client, MILK_TICKED)
    assert.deepEqual(await readOutboxEntries(page), [])
    assert.equal(await page.locator('#questions p').count(), 0)
    await eventually(async () => assert.deepEqual(await listPageCaches(page), []))
    dropAllRequests(proxy)
    await page.reload()
    await page.getByRole('heading', { name: translateToPortuguese('offline.title') }).waitFor()
  })

  test('holds a pending change in memory, asks before leaving the page, and sends it later', async t => {
    const { page, client, proxy } = await openShared(t)
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    assert.deepEqual(await readOutboxEntries(page), [])
    await locateNoticeByText(page, translateToPortuguese('list.js.notLasting')).waitFor()
    const prompted = page.waitForEvent('dialog')
    await page.close({ runBeforeUnload: true })
    await (await prompted).dismiss()
    proxy.intercept()
    await expectAllSavedMessage(page)
    await expectItemsOnServer(client, MILK_TICKED)
    page.on('dialog', () => assert.fail('the page prompts although nothing is pending'))
    await page.reload()
  })

  test('reports a change that is lost because the session has ended', async t => {
    const { page } = await openShared(t)
    await page.context().clearCookies()
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('login.notKept')).waitFor()
    assert.deepEqual(await readOutboxEntries(page), [])
  })

  test('sends and then deletes the changes that an earlier session stored', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    await clearBrowserCookies(page)
    proxy.intercept()
    await logInShared(page, client.account)
    await expectAllSavedMessage(page)
    await expectItemsOnServer(client, MILK_TICKED)
    await eventually(async () => assert.deepEqual(await readOutboxEntries(page), []))
  })
})
