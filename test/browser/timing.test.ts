import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page, Route } from 'playwright-core'
import { createSharedTestList, eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from './browser.ts'
import { expectText, goOffline, locateRow } from './family.ts'
import { expectOutboxDrained, waitUntilTappable } from './outbox.ts'

const expectGroup = (page: Page, selector: string, names: string[]) =>
  eventually(async () => assert.deepEqual((await page.locator(`${selector} .i`).allTextContents()).sort(), names))

async function openBar(page: Page, name: string): Promise<void> {
  await waitUntilTappable(page)
  await locateRow(page, name).locator('button[name="artigo"]').first().click()
}

async function press(page: Page, name: string, label: string): Promise<void> {
  await openBar(page, name)
  await page.locator('.panel').getByText(label, { exact: true }).click()
}

async function reconnect(page: Page): Promise<void> {
  await page.context().setOffline(false)
  await expectOutboxDrained(page)
}

describe('urgent rows and those for later, in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true, household: true })

  async function open(t: TestContext, entry: string, { path = '/', locale = 'en-GB', hasClock = false } = {}) {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.type(entry)
    const options = { viewport: { width: 320, height: 700 }, locale, allowsNetworkErrors: true, as: ana.user }
    const page = await openIsolatedPage(t, site, options)
    if (hasClock) await page.clock.install()
    await openListAndAwaitEventStream(page, ana.base + path)
    return { ana, rui, page }
  }

  test('offline, rows move to both groups, the trip ends, and the server agrees', async t => {
    const { ana, page } = await open(t, 'milk £1\ncandles £7\nplasters @Boots')
    await goOffline(page)
    await press(page, 'plasters', 'Urgent')
    await page.locator('#quick textarea').fill('Calpol !')
    await page.keyboard.press('Enter')
    await expectGroup(page, '#urgent', ['Calpol', 'plasters'])
    await press(page, 'candles', 'Not today')
    await expectText(page.locator('#left'), '3 left')
    await expectText(page.locator('#later summary'), 'Later (1)')
    assert.doesNotMatch(await page.locator('price-sum').innerText(), /£8/)
    assert.deepEqual(await findAxeViolations(page), [])
    await press(page, 'Calpol', 'Not today')
    for (const name of ['milk', 'plasters']) {
      await waitUntilTappable(page)
      await locateRow(page, name).locator('input').click()
    }
    await page.getByRole('heading', { name: 'All done' }).waitFor()
    await reconnect(page)
    await page.reload()
    await expectGroup(page, '#later', ['Calpol', 'candles'])
    assert.equal((await ana.getItem('Calpol')).urgent, true)
  })

  test('a row comes back after twelve hours on an offline page, and can be ticked before', async t => {
    const { ana, page } = await open(t, 'milk\ncandles\nbread @Lidl', { hasClock: true })
    await press(page, 'candles', 'Not today')
    await expectGroup(page, '#later', ['candles'])
    await press(page, 'bread', 'Not today')
    await expectGroup(page, '#later', ['bread', 'candles'])
    await expectOutboxDrained(page)
    await page.reload()
    await page.locator('#later summary').click()
    await locateRow(page, 'candles').locator('input').click()
    await eventually(async () => assert.equal((await ana.getItem('candles')).done, true))
    await expectGroup(page, '.done', ['candles'])
    assert.equal(await locateRow(page, 'bread').isVisible(), true, 'the group stays open')
    await page.context().setOffline(true)
    await page.clock.fastForward('12:01:00')
    await expectGroup(page, 'section[data-shop="Lidl"]', ['bread'])
    await expectText(page.locator('#left'), '2 left')
  })

  for (const [label, group] of [
    ['Urgent', '#urgent'],
    ['Not today', '#later']
  ] as const) {
    test(`“${label}” counts although the user starts typing before its script has loaded`, async t => {
      const { page } = await open(t, 'milk\ncandles')
      const loading = new Promise<Route>(resolve => void page.route('**/hints.*.js', resolve))
      await press(page, 'candles', label)
      await page.locator('#quick textarea').fill('tea')
      await (await loading).continue()
      await expectGroup(page, group, ['candles'])
      assert.equal(await page.locator('#quick textarea:focus').count(), 1)
    })
  }

  for (const isOffline of [false, true]) {
    test(`“Not here, try Aldi” takes two taps ${isOffline ? 'offline' : 'online'}`, async t => {
      const { ana, page } = await open(t, 'tahini @Lidl\nmilk @Lidl\nbread @Aldi', { path: '/?loja=Lidl' })
      if (isOffline) await goOffline(page)
      await press(page, 'tahini', 'Not today')
      await page.getByRole('button', { name: 'Try Aldi' }).click()
      await eventually(async () => assert.equal(await page.locator('#later:not([hidden])').count(), 0))
      await expectText(page.locator('#left'), '1 left')
      await reconnect(page)
      await eventually(async () => assert.equal((await ana.getItem('tahini')).shop, 'Aldi'))
    })
  }

  test('Undo brings a row back, the editor takes a date, and Shop saves with one tap', async t => {
    const { ana, page } = await open(t, 'candles\nbread @Aldi')
    await press(page, 'candles', 'Not today')
    await page.getByRole('button', { name: 'Undo' }).first().click()
    await expectText(page.locator('#left'), '2 left')
    await press(page, 'candles', 'Shop')
    await page.locator('.panel').getByRole('button', { name: 'Aldi' }).click()
    await expectGroup(page, 'section[data-shop="Aldi"]', ['bread', 'candles'])
    await press(page, 'candles', 'Edit')
    await page.locator('.item-details summary').click()
    await page.getByLabel('Not before').fill('2099-03-04')
    await page.keyboard.press('Enter')
    await eventually(async () => assert.match(String((await ana.getItem('candles')).snoozedUntil), /^2099-03-0[34]/))
    await expectText(page.locator('#later .returns'), 'from Wed 4 Mar')
  })

  for (const locale of ['en-GB', 'de', 'es', 'pt-PT', 'pt-BR']) {
    test(`the bar names who added a new row, and has two lines at 320 px in ${locale}`, async t => {
      const { rui, page } = await open(t, 'bread', { locale })
      const url = page.url()
      await page.goto('about:blank')
      await rui.type('1.5 kg potatoes')
      await page.goto(url)
      await locateRow(page, 'potatoes').locator('.fresh').waitFor()
      await openBar(page, 'potatoes')
      assert.match(await page.locator('.when small').innerText(), /Rui/)
      const { x, width, height } = (await page.locator('.panel').boundingBox()) ?? assert.fail()
      assert.ok(height < 110 && x >= 0 && x + width <= 320, `${width} × ${height} at ${x}`)
    })
  }
})
