// The list does not show an addition during its first attempt. What the user does meanwhile must still build on it.

import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { loadLazyScripts, openFamilyList, withOldTicks } from './family.ts'
import { locateItemCheckbox, locateQuantityButton } from './list-page.ts'
import { clickButton, expectOutboxDrained, submitQuickEntry, waitUntilTappable } from './outbox.ts'

/** Leaves the page's requests with this method unanswered until the returned function is called. */
async function stall(page: Page, method: 'GET' | 'POST'): Promise<() => void> {
  let resume = () => {}
  const resumed = new Promise<void>(resolve => {
    resume = resolve
  })
  await page.route('**/*', async route => {
    const request = route.request()
    if (request.method() === method && request.resourceType() === 'fetch') await resumed
    await route.fallback()
  })
  return resume
}

/** Leaves out the sections, because a new row has one of its own while it waits. */
const readRows = (page: Page) =>
  page
    .locator('#list li')
    .evaluateAll(rows => rows.map(row => row.querySelector('input')?.getAttribute('aria-label') ?? '').sort())
const expectRows = (page: Page, rows: string[]) => eventually(async () => assert.deepEqual(await readRows(page), rows))

/** Expects the same rows while the changes wait, and on the server's page afterwards. */
async function expectAgreement(page: Page, resume: () => void, rows: string[]): Promise<void> {
  await page.locator('#list .waits').first().waitFor()
  await expectRows(page, rows)
  resume()
  await expectOutboxDrained(page)
  await page.reload()
  await expectRows(page, rows)
}

describe('changes that follow a slow addition', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  async function open(t: TestContext, lines: string[]) {
    const opened = await openFamilyList(t, site, lines)
    await loadLazyScripts(opened.page)
    return opened
  }

  test('a second addition finds the first in a listed row', async t => {
    const { page } = await open(t, ['ovos'])
    const resume = await stall(page, 'POST')
    for (const text of ['6 ovos', '4 ovos']) await submitQuickEntry(page, text)
    await expectAgreement(page, resume, ['ovos, 6'])
  })

  test('a second addition finds the first on an empty list', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { allowsNetworkErrors: true })
    await loadLazyScripts(page)
    const resume = await stall(page, 'POST')
    for (const text of ['3 peras', '2 peras']) await submitQuickEntry(page, text)
    await expectAgreement(page, resume, ['peras, 3'])
  })

  test('a second addition finds one that is saved, while the refreshed list has not arrived', async t => {
    const { page } = await open(t, ['ovos'])
    const resumeReads = await stall(page, 'GET')
    await submitQuickEntry(page, '6 ovos')
    await page
      .locator('toast-region')
      .getByRole('button', { name: translateToPortuguese('undo.button') })
      .waitFor()
    await expectOutboxDrained(page)
    const resumeWrites = await stall(page, 'POST')
    await submitQuickEntry(page, '4 ovos')
    const resume = () => {
      resumeReads()
      resumeWrites()
    }
    await expectAgreement(page, resume, ['ovos, 6'])
  })

  test('a row’s panel starts from the amount that the addition gives it', async t => {
    const { page } = await open(t, ['ovos'])
    const resume = await stall(page, 'POST')
    await submitQuickEntry(page, '6 ovos')
    await locateQuantityButton(page, 'ovos').click()
    assert.equal(await page.locator('.panel .n').textContent(), '6')
    await clickButton(page.locator('.panel'), translateToPortuguese('list.more'))
    await expectAgreement(page, resume, ['ovos, 7'])
  })

  test('a row in the basket offers no panel once an addition has brought it back', async t => {
    const { page, rui } = await open(t, ['ovos', 'sal'])
    await rui.tick('ovos')
    await withOldTicks(site).afterTyping()
    await page.reload()
    await loadLazyScripts(page)
    await waitUntilTappable(page)
    await stall(page, 'POST')
    await submitQuickEntry(page, '6 ovos')
    await locateQuantityButton(page, 'ovos').click()
    assert.equal(await page.locator('.done .panel').count(), 0)
    await expectRows(page, ['ovos, 6', 'sal'])
  })

  test('a tick stays when the addition before it is shown', async t => {
    const { page } = await open(t, ['ovos', 'sal'])
    await stall(page, 'POST')
    await submitQuickEntry(page, '6 ovos')
    const box = locateItemCheckbox(page, 'ovos')
    await box.click()
    await expectRows(page, ['ovos, 6', 'sal'])
    assert.ok(await box.isChecked())
  })
})
