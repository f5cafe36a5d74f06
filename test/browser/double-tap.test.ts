import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { locateItemCheckbox, locateQuantityButton, openLastChange, openRowEditor } from './list-page.ts'
import { expectOutboxDrained } from './outbox.ts'

const PAUSE_SECONDS = 0.2

/**
 * Taps twice on one spot. The taps carry their own times, so a slow machine does not part them. Those are in the future,
 * because no event of a page can be older than the page.
 */
async function doubleTap(page: Page, control: Locator, between: () => Promise<unknown>): Promise<void> {
  await control.tap({ trial: true })
  const { x, y, width, height } = (await control.boundingBox()) ?? assert.fail()
  const point = { x: x + width / 2, y: y + height / 2 }
  const devtools = await page.context().newCDPSession(page)
  const start = Date.now() / 1000 + 600
  const tap = async (timestamp: number) => {
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point], timestamp })
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp })
  }
  await tap(start)
  await between()
  await page.evaluate("window.tapped = []; addEventListener('click', e => tapped.push(e.target), true)")
  await tap(start + PAUSE_SECONDS)
  await eventually(async () => assert.ok(await page.evaluate("tapped.some(target => target.closest('li'))")))
}

describe('a double tap', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  async function openLongList(t: TestContext) {
    const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true }
    const { page, client } = await signUpAndOpenListPage(t, site, phone)
    const names = Array.from('abcdefghijklmnopqrst', letter => `Coisa ${letter}x`)
    await client.post('/carrinho/', { entry: names.map(name => `${name} @Lidl`).join('\n') })
    await page.reload()
    return page
  }

  async function expectNoRowReached(page: Page): Promise<void> {
    await expectOutboxDrained(page)
    assert.equal(await page.locator('#items li:not(.going) input:checked, .panel').count(), 0)
  }

  test('on Save, a shop, Delete or the menu’s Undo does not reach the row underneath', async t => {
    const page = await openLongList(t)
    const waitForPanelToClose = () => page.locator('.panel').waitFor({ state: 'detached' })
    const editor = await openRowEditor(page, 'Coisa ax')
    await editor.locator('[name="quantity"]').fill('3')
    await doubleTap(page, editor.locator('.primary'), waitForPanelToClose)
    await expectNoRowReached(page)
    await page.locator('toast-region .undo').waitFor()

    await doubleTap(page, await openLastChange(page), () => page.locator('.menu:not([open])').waitFor())
    await expectNoRowReached(page)

    await locateQuantityButton(page, 'Coisa bx').click()
    await page.locator('.pick-shop').click()
    await doubleTap(page, page.locator('.shop-picker [aria-pressed]'), waitForPanelToClose)
    await expectNoRowReached(page)

    await locateQuantityButton(page, 'Coisa cx').click()
    await doubleTap(page, page.locator('.panel .bad'), waitForPanelToClose)
    await expectNoRowReached(page)
  })

  test('on Save on an item’s page does not reach the list that then opens', async t => {
    const page = await openLongList(t)
    const id = await page.locator('#items li').first().getAttribute('data-item')
    await page.goto(`/carrinho/artigo/${id}`)
    const save = page.getByRole('button', { name: translateToPortuguese('item.save'), exact: true })
    await save.evaluate(button => button.scrollIntoView({ block: 'center' }))
    await doubleTap(page, save, () => page.waitForURL(/\/carrinho\/(?:$|[?#])/))
    await expectNoRowReached(page)
  })

  test('on Clear does not reach the row that takes its place, and on a row ticks and unticks it', async t => {
    const page = await openLongList(t)
    const box = locateItemCheckbox(page, 'Coisa ax')
    await doubleTap(page, box, () => page.locator('#items input:checked').waitFor())
    await expectNoRowReached(page)

    await box.press('Space')
    await expectOutboxDrained(page)
    await page.reload()
    await doubleTap(page, page.locator('.basket .clear'), () => page.locator('.basket').waitFor({ state: 'detached' }))
    await expectNoRowReached(page)
  })
})
