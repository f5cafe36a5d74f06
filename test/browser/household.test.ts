import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { expectFocus, recordLiveRegionTexts } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import {
  expectText,
  goOffline,
  locateRow,
  openFamilyList,
  readTop,
  refreshListNow,
  SHORT_LIST,
  scrollToCentre,
  WEEKLY_LIST
} from './family.ts'
import { clickItemAction, expectItemsOnServer, locateItemCheckbox } from './list-page.ts'
import {
  clickButton,
  expectAllSavedMessage,
  expectNeedLookMessage,
  expectOutboxDrained,
  expectUnsentChangeCount,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

const BOUGHT_ALL = translateToPortuguese('offer.boughtAll', { amount: '3' })

const locateNewsButton = (page: Page) => page.locator('unseen-changes .show')
const expectArrow = (page: Page, arrow: string) => page.locator(`unseen-changes .show[data-arrow="${arrow}"]`).waitFor()
const describeByRui = (kind: 'added' | 'ticked', names: string) =>
  translateToPortuguese(`news.js.${kind}By`, { who: 'Rui', names })

describe('shopping while a partner changes the list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('an addition off the screen shows a button that outlasts a raise, and leads to the row', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST)
    const row = locateRow(page, 'champô')
    await scrollToCentre(row)
    const top = await readTop(row)
    await rui.add('natas')
    const text = describeByRui('added', 'natas')
    await expectText(locateNewsButton(page), text)
    await expectArrow(page, '↑')
    assert.ok(Math.abs((await readTop(row)) - top) <= 1, 'the list stays where it was')
    await rui.raise('natas', 1)
    await expectText(locateRow(page, 'natas').locator('.n'), '2')
    await expectText(locateNewsButton(page), text)
    await locateNewsButton(page).tap()
    await expectFocus(locateItemCheckbox(page, 'natas'))
    const newTop = await readTop(locateRow(page, 'natas'))
    assert.ok(newTop > 100 && newTop < 800, `the row is at ${newTop}`)
    await locateNewsButton(page).waitFor({ state: 'detached' })
  })

  test('a reload removes the button, and keeps the row’s mark', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST)
    await rui.add('sabonete')
    await locateNewsButton(page).waitFor()
    await page.reload()
    await page.locator('.unread').waitFor()
    assert.equal(await locateNewsButton(page).count(), 0)
  })

  test('signing out deletes the stored marks, also where the browser’s storage is kept', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST)
    await rui.add('sabonete')
    await locateNewsButton(page).waitFor()
    await page.goto(new URL('/logout', page.url()).href)
    const countStored = () => page.evaluate(`Object.keys(sessionStorage).filter(key => key !== 'carrinho-tap').length`)
    assert.equal(await countStored(), 1)
    await page.route('**/logout', route => route.fulfill({ status: 204 }))
    await page.locator('form[action="/logout"] button').first().tap()
    assert.equal(await countStored(), 0)
  })

  test('a row keeps its mark until it has been on the screen for a while', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST)
    await page.clock.install()
    await rui.add('sabonete')
    await expectText(locateNewsButton(page), describeByRui('added', 'sabonete'))
    await expectArrow(page, '↓')
    await page.clock.runFor(5_000)
    await scrollToCentre(page.locator('.unread'))
    await expectArrow(page, '')
    await page.clock.runFor(5_000)
    assert.equal(await page.locator('.unread, unseen-changes button').count(), 0)
  })

  async function tickOfflineDuringRaise(t: TestContext) {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'])
    await goOffline(page)
    await locateItemCheckbox(page, 'arroz').tap()
    await expectUnsentChangeCount(page, 1)
    await rui.raise('arroz', 2)
    await page.context().setOffline(false)
    await expectNeedLookMessage(page, 1)
    await page.reload()
    return { page, ana }
  }

  test('an offline tick of an item whose quantity went up leaves the rest to buy', async t => {
    const { page, ana } = await tickOfflineDuringRaise(t)
    const card = page.locator('#questions p')
    await card.getByText(translateToPortuguese('seen.raised', { type: 'arroz' })).waitFor()
    await expectItemsOnServer(ana, ['2 arroz', '✓ 1 arroz'])
    await clickButton(card, BOUGHT_ALL)
    await expectItemsOnServer(ana, ['✓ 3 arroz'])
  })

  test('the notice about the rest goes once that is bought', async t => {
    const { page, ana } = await tickOfflineDuringRaise(t)
    await page.locator('#questions p').waitFor()
    await page.locator('#list li input:not(:checked)').press('Space')
    await page.locator('#questions p').waitFor({ state: 'detached' })
    await expectItemsOnServer(ana, ['✓ 1 arroz', '✓ 2 arroz'])
  })

  for (const [place, name, minutes, expected] of [
    ['off', 'champô', 0, ['2', '✓ 1']],
    ['off', 'champô', 3, ['✓ 3']],
    ['on', 'arroz', 3, ['2', '✓ 1']]
  ] as const)
    test(`a tick ${minutes} minutes after a raise ${place} the screen gives ${expected.join(', ')}`, async t => {
      const { page, ana, rui } = await openFamilyList(t, site, WEEKLY_LIST)
      await scrollToCentre(locateRow(page, place === 'on' ? name : 'bananas'))
      await rui.raise(name, 2)
      await expectArrow(page, place === 'on' ? '' : '↓')
      // No timer fires, as on a locked phone.
      await page.clock.setFixedTime(Date.now() + minutes * 60_000)
      await locateItemCheckbox(page, name).press('Space')
      await eventually(async () => {
        const rows = (await ana.items()) as unknown as { tipo: string; quantidade: number; done: boolean }[]
        const amounts = rows.filter(row => row.tipo === name).map(row => `${row.done ? '✓ ' : ''}${row.quantidade}`)
        assert.deepEqual(amounts.sort(), expected)
      })
    })

  test('a tick just after the quantity went up offers the rest, once however often it is pressed', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'])
    await page.evaluate(
      `document.addEventListener('items-changed', () => document.querySelector('#list li input').click(), { once: true })`
    )
    await rui.raise('arroz', 2)
    await page
      .locator('toast-region')
      .getByRole('button', { name: BOUGHT_ALL })
      .evaluate(button => [button.click(), button.click()])
    await expectItemsOnServer(ana, ['✓ 3 arroz'])
    await expectOutboxDrained(page)
    await expectItemsOnServer(ana, ['✓ 3 arroz'])
    assert.equal(await page.locator('#questions p').count(), 0)
  })

  test('a tick offers nothing once the shopper has changed the raised quantity', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'])
    await rui.raise('arroz', 2)
    await page.locator('.unread').waitFor()
    await waitUntilTappable(page)
    await clickItemAction(page, 'arroz', 'list.more')
    await page.getByText(translateToPortuguese('list.js.counted', { type: 'arroz', amount: '4' })).waitFor()
    await locateItemCheckbox(page, 'arroz').press('Space')
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'arroz' })).waitFor()
    await expectItemsOnServer(ana, ['✓ 4 arroz'])
  })

  test('after a tick by keyboard the focus is on the next open item, and the arrow keys move it', async t => {
    const { page, rui } = await openFamilyList(t, site, WEEKLY_LIST, { isMobile: false, hasTouch: false })
    const names = await page.locator('#list .i').allTextContents()
    const locateBox = (index: number) => locateItemCheckbox(page, String(names.at(index)))
    await locateBox(0).press('ArrowDown')
    await page.keyboard.press('Space')
    await expectFocus(locateBox(2))
    await expectOutboxDrained(page)
    await refreshListNow(page)
    await expectText(page.locator('.done .i'), String(names[1]))
    await expectFocus(locateBox(2))
    assert.equal(await page.evaluate('scrollY'), 0)
    // Nor does the focus follow the last item, when the partner ticks it.
    await locateBox(-1).focus()
    await rui.tick(String(names.at(-1)))
    await expectFocus(locateBox(-2))
  })

  test('a reconnect announces the partner’s changes once, and none of the user’s own', async t => {
    const { page, rui } = await openFamilyList(t, site, SHORT_LIST)
    const getAnnouncements = await recordLiveRegionTexts(page, '#others')
    await goOffline(page)
    await submitQuickEntry(page, 'gelado')
    await expectUnsentChangeCount(page, 1)
    for (const name of ['leite', 'pão']) await locateItemCheckbox(page, name).tap()
    await expectUnsentChangeCount(page, 3)
    for (const name of ['peras', 'natas']) await rui.add(name)
    await rui.tick('café')
    const getToasts = await recordLiveRegionTexts(page, 'toast-region')
    await page.context().setOffline(false)
    await expectAllSavedMessage(page)
    await refreshListNow(page)
    const expected = `${describeByRui('added', 'peras, natas')}. ${describeByRui('ticked', 'café')}.`
    await expectText(page.locator('#others'), expected)
    assert.equal(await getAnnouncements(), expected)
    assert.equal((await getToasts()).split('\n').filter(Boolean).length, 1, 'only the last change gets a toast')
  })

  test('a partner’s tick just before the user’s own is announced', async t => {
    const { page, rui } = await openFamilyList(t, site, SHORT_LIST, { blocksEventStream: true })
    await rui.tick('café')
    await locateItemCheckbox(page, 'leite').tap()
    await expectText(page.locator('#others'), `${describeByRui('ticked', 'café')}.`)
  })
})
