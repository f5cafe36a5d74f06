import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { describeRow } from '../helper/one-row-cases.ts'
import { cookNew } from '../helper/recipes.ts'
import { createShareTokenViaApi } from '../helper/sharing.ts'
import { createSharedTestList, eventually, setUpSuiteSite, type TestList } from '../helper.ts'
import { findAxeViolations } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'
import { goOffline, locateRow } from './family.ts'
import { clickButton, expectOutboxDrained, locateNoticeByText, waitUntilTappable } from './outbox.ts'

const readRows = (page: Page) =>
  page
    .locator('#list li:not(.going)')
    .evaluateAll(rows =>
      rows
        .map(
          row =>
            `${row.querySelector('input')?.checked ? '✓ ' : ''}${row.querySelector(':scope > .n')?.textContent ?? 1} ${row.querySelector('.i')?.textContent}`
        )
        .sort()
    )
const expectShown = (page: Page, rows: string[]) => eventually(async () => assert.deepEqual(await readRows(page), rows))
const expectStored = (list: TestList, rows: string[]) =>
  eventually(async () =>
    assert.deepEqual((await list.getItems()).map(item => `${item.done ? '✓ ' : ''}${describeRow(item)}`).sort(), rows)
  )

async function tap(page: Page, name: string, selector = 'input'): Promise<void> {
  await waitUntilTappable(page)
  await locateRow(page, name).locator(selector).first().click()
}

async function pressInPanel(page: Page, name: string, label: string): Promise<void> {
  await tap(page, name, 'button[name="artigo"]')
  await page
    .locator('.panel')
    .getByRole('button', { name: label })
    .or(page.locator('.panel').getByRole('link', { name: label }))
    .click()
}

async function type(page: Page, text: string): Promise<void> {
  await page.locator('#quick textarea').fill(text)
  await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
  await page.keyboard.press('Enter')
}

async function reconnect(page: Page): Promise<void> {
  await page.context().setOffline(false)
  await expectOutboxDrained(page)
}

describe('two people and one row, in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true, household: true })
  const options = { viewport: { width: 360, height: 740 }, locale: 'en-GB', allowsNetworkErrors: true }

  async function openOffline(t: TestContext, prepare: (list: TestList) => Promise<unknown>) {
    const { ana, rui } = await createSharedTestList(site.users)
    await prepare(ana)
    const page = await openIsolatedPage(t, site, { ...options, as: ana.user })
    await openListAndAwaitEventStream(page, `${ana.base}/`)
    await goOffline(page)
    return { ana, rui, page }
  }

  test('the offline page predicts the rows beside a recent purchase and an old one, and the join of an untick', async t => {
    const { ana, page } = await openOffline(t, async list => {
      await list.type('[x] 2 rice')
      await site.database.query(`update compras set done_at = done_at - 50000000 where list_id = ${list.id}`)
      await list.type('[x] 6 eggs\n2 milk')
    })
    await tap(page, 'milk')
    for (const text of ['3 milk', '4 eggs', '5 rice']) await type(page, text)
    await expectShown(page, ['3 milk', '4 eggs', '5 rice', '✓ 2 milk', '✓ 6 eggs'])
    await tap(page, 'eggs', 'input:checked')
    const rows = ['10 eggs', '3 milk', '5 rice', '✓ 2 milk']
    await expectShown(page, rows)
    await reconnect(page)
    await expectStored(ana, rows)
    await page.reload()
    await expectShown(page, rows)
  })

  test('unsent steps and additions count as seen, and a partner’s do not', async t => {
    const { ana, rui, page } = await openOffline(t, list => list.type('2 milk\n2 eggs\n2 limes'))
    const bodies: string[] = []
    page.on('request', request => bodies.push(request.postData() ?? ''))
    await pressInPanel(page, 'milk', 'More')
    await page.keyboard.press('Escape')
    await tap(page, 'milk')
    await type(page, '100 g eggs')
    await pressInPanel(page, 'eggs', 'Delete')
    await pressInPanel(page, 'limes', 'More')
    await page.keyboard.press('Escape')
    await rui.edit('milk', { quantity: 5 })
    await cookNew(rui, 'Cake', '6 eggs')
    await rui.buy('limes')
    await reconnect(page)
    const rows = ['1 limes', '3 milk', '6 eggs', '✓ 3 milk']
    await expectStored(ana, rows)
    await expectShown(page, rows)
    await locateNoticeByText(page, 'Still to buy: 6').waitFor()
    assert.doesNotMatch(bodies.join(), /saw|note/)
  })

  test('a tick and a deletion follow an unsent amount to the row that it gets beside a partner’s purchase', async t => {
    const { ana, rui, page } = await openOffline(t, list => list.type('eggs\nlimes'))
    await type(page, '12 eggs')
    await tap(page, 'eggs')
    await type(page, '4 limes')
    await pressInPanel(page, 'limes', 'Delete')
    await rui.buy('eggs')
    await rui.edit('limes', { done: true })
    await reconnect(page)
    const rows = ['✓ 1 limes', '✓ 12 eggs']
    await expectStored(ana, rows)
    await expectShown(page, rows)
  })

  test('an offline edit to another product leaves what a partner has added, and says so', async t => {
    const { ana, rui, page } = await openOffline(t, list => list.type('2 milk'))
    await pressInPanel(page, 'milk', 'Edit')
    await page.locator('.editor [name="product_type"]').fill('oat milk')
    await clickButton(page.locator('.editor'), 'Save')
    await rui.edit('milk', { quantity: 5 })
    await reconnect(page)
    await locateNoticeByText(page, 'Still to buy: 3').waitFor()
    const rows = ['2 oat milk', '3 milk']
    await expectStored(ana, rows)
    await expectShown(page, rows)
  })

  test('an edit of a deleted item waits in a notice, which brings the item back', async t => {
    const { ana, rui, page } = await openOffline(t, list => list.type('2 milk'))
    await pressInPanel(page, 'milk', 'Edit')
    await page.locator('.editor [name="note"]').fill('oat')
    await clickButton(page.locator('.editor'), 'Save')
    await rui.user.post(`${rui.base}/apagar`, { id: (await rui.getItem('milk')).id })
    await reconnect(page)
    await clickButton(locateNoticeByText(page, 'removed'), 'Bring it back with my change')
    await expectStored(ana, ['2 milk (oat)'])
  })

  test('a guest’s tick leaves the rest, and one that is not saved does not look ticked', async t => {
    const { ana } = await createSharedTestList(site.users)
    await ana.type('2 milk\nlemons\nsalt')
    const page = await openIsolatedPage(t, site, options)
    await page.goto(`/p/${await createShareTokenViaApi(ana.user, ana.id, { may: 'write', days: 7 }, 'guest-links')}`)
    await page.locator('guest-list:defined').waitFor()
    await page.context().setOffline(true)
    for (const name of ['milk', 'lemons', 'salt']) await tap(page, name)
    await ana.edit('milk', { quantity: 5 })
    await ana.edit('lemons', { name: 'limes' })
    await ana.user.post(`${ana.base}/apagar`, { id: (await ana.getItem('salt')).id })
    await reconnect(page)
    await expectShown(page, ['1 limes', '3 milk', '✓ 2 milk'])
    await locateNoticeByText(page, 'Your tick of “salt” was not saved').waitFor()
    for (const label of ['I bought all 5', 'Tick it anyway']) await clickButton(page.locator('#questions'), label)
    await expectStored(ana, ['✓ 1 limes', '✓ 5 milk'])

    for (const text of ['2 tea', '3 tea']) {
      await page.locator('#f-entry').fill(text)
      await page.keyboard.press('Enter')
      await eventually(async () => assert.equal(await page.locator('#f-entry').inputValue(), ''))
    }
    await clickButton(page.locator('toast-region'), 'Add up: 5')
    await expectShown(page, ['5 tea', '✓ 1 limes', '✓ 5 milk'])
  })

  test('the page of purchases is accessible', async t => {
    const { ana } = await createSharedTestList(site.users)
    await ana.type('2 milk £1 each @Lidl')
    await ana.buy('milk')
    const page = await openIsolatedPage(t, site, { ...options, as: ana.user })
    await page.goto(`${ana.base}/compras`)
    assert.deepEqual(await findAxeViolations(page), [])
  })
})
