import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { findCoveredElements } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import {
  expectText,
  locateRow,
  openFamilyList,
  readTop,
  refreshListNow,
  SHORT_LIST,
  scrollToCentre,
  WEEKLY_LIST
} from './family.ts'
import { chooseAisle, locateItemCheckbox, locateQuantityButton, locateQuickEntryField } from './list-page.ts'
import { expectUnsentChangeCount } from './outbox.ts'

const expectUnderHeading = (page: Page, aisle: string, name: string): Promise<void> =>
  page.locator(`h3[data-aisle="${aisle}"] + ul`).getByText(name, { exact: true }).waitFor()

const locateUndoButton = (page: Page) => page.getByRole('button', { name: translateToPortuguese('undo.button') })

describe('aisles on the list page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('a list gets headings with its fifth item, and loses one with the last item of its aisle', async t => {
    const { page, rui } = await openFamilyList(t, site, ['champô', 'leite', 'bananas', 'maçãs'])
    const headings = page.locator('#list').getByRole('heading', { level: 3 })
    const expectHeadings = (...aisles: ('produce' | 'bakery' | 'dairy' | 'personal-care')[]) =>
      eventually(async () =>
        assert.deepEqual(
          await headings.allTextContents(),
          aisles.map(aisle => translateToPortuguese(`aisle.${aisle}`))
        )
      )
    await expectHeadings()
    await rui.add('pão')
    await expectHeadings('produce', 'bakery', 'dairy', 'personal-care')
    await rui.tick('leite')
    await expectHeadings('produce', 'bakery', 'personal-care')
    await expectText(page.locator('#left'), translateToPortuguese('list.left', { count: 4 }))
  })

  test('at most 20 % of a phone, and 30 % of a small one, lies above the first heading', async t => {
    const { page } = await openFamilyList(t, site, WEEKLY_LIST)
    for (const [width, height, maxShare] of [
      [390, 844, 0.2],
      [320, 568, 0.3]
    ] as const) {
      await page.setViewportSize({ width, height })
      const share = (await readTop(page.locator('#list :is(h2:not(.unseen), h3)').first())) / height
      t.diagnostic(`${width} × ${height}: ${(100 * share).toFixed(1)} %`)
      assert.ok(share <= maxShare, `${width} × ${height}: ${share}`)
    }
  })

  test('the add field and the count stay in reach, and adding an item does not scroll the list', async t => {
    const { page } = await openFamilyList(t, site, WEEKLY_LIST)
    const row = locateRow(page, 'chocolate')
    await scrollToCentre(row)
    const top = await readTop(row)
    const field = await readTop(locateQuickEntryField(page))
    assert.ok(field > 0 && field < 100, `the field is at ${field}`)
    assert.deepEqual(await findCoveredElements(page, '#quick textarea, #quick .send, .bar h1 a'), [])
    await page.touchscreen.tap(100, field + 20)
    await page.keyboard.type('peras')
    await page.keyboard.press('Enter')
    await expectUnderHeading(page, 'produce', 'peras')
    await expectText(page.locator('#left'), translateToPortuguese('list.left', { count: 41 }))
    assert.ok(Math.abs((await readTop(row)) - top) <= 1, `the row moved from ${top} to ${await readTop(row)}`)
  })

  test('an addition that has to wait does not scroll the list', async t => {
    const { page } = await openFamilyList(t, site, WEEKLY_LIST, { allowsNetworkErrors: true })
    const row = locateRow(page, 'chocolate')
    await scrollToCentre(row)
    const top = await readTop(row)
    await page.route('**/*', route => (route.request().method() === 'POST' ? route.abort() : route.fallback()))
    await page.touchscreen.tap(100, (await readTop(locateQuickEntryField(page))) + 20)
    await page.keyboard.type('peras')
    await page.keyboard.press('Enter')
    await locateItemCheckbox(page, 'peras').waitFor()
    await expectUnsentChangeCount(page, 1)
    assert.ok(Math.abs((await readTop(row)) - top) <= 1, `the row moved from ${top} to ${await readTop(row)}`)
  })

  test('a row that gets the focus is not under the add field', async t => {
    const { page } = await openFamilyList(t, site, WEEKLY_LIST)
    const box = locateItemCheckbox(page, 'chocolate')
    await page.evaluate(`scrollBy(0, ${(await readTop(box)) - 60})`)
    await box.focus()
    assert.ok((await readTop(box)) > 100, `the row is at ${await readTop(box)}`)
  })

  test('the editor corrects an aisle, which can be undone', async t => {
    const { page } = await openFamilyList(t, site, SHORT_LIST)
    await chooseAisle(page, 'arroz', 'baby')
    await expectUnderHeading(page, 'baby', 'arroz')
    await locateUndoButton(page).tap()
    await expectUnderHeading(page, 'pantry', 'arroz')
  })

  test('the panel has at most two lines on a phone', async t => {
    const { page } = await openFamilyList(t, site, ['1,5 kg batatas'])
    await locateQuantityButton(page, 'batatas').tap()
    for (const width of [320, 360, 390, 412]) {
      await page.setViewportSize({ width, height: 740 })
      assert.ok(Number((await page.locator('.panel').boundingBox())?.height) < 110, `${width} pixels wide`)
    }
  })

  test('the toolbar of an unshared list shows its whole name beside the count on a narrow phone', async t => {
    const { page } = await signUpAndOpenListPage(t, site, {
      items: [{ tipo: 'pão' }],
      viewport: { width: 360, height: 740 }
    })
    assert.ok(await page.locator('.bar h1 bdi').evaluate(name => name.scrollWidth <= name.clientWidth))
    await page.locator('.menu summary').click()
    await page.getByRole('link', { name: translateToPortuguese('sharing.link') }).waitFor()
  })

  test('the basket’s heading and its button share a line on a phone', async t => {
    const { page, rui } = await openFamilyList(t, site, ['pão', 'sal'], { viewport: { width: 360, height: 740 } })
    await rui.tick('pão')
    assert.ok(Number((await page.locator('.basket .head').boundingBox())?.height) < 60)
  })

  test('without JavaScript a correction takes four taps, and can be undone', async t => {
    const { page } = await openFamilyList(t, site, SHORT_LIST, { javaScriptEnabled: false })
    await locateQuantityButton(page, 'arroz').tap()
    await page.locator('.item-details summary').tap()
    await page.getByRole('radio', { name: translateToPortuguese('aisle.baby') }).tap()
    await page.getByRole('button', { name: translateToPortuguese('item.save'), exact: true }).tap()
    await expectUnderHeading(page, 'baby', 'arroz')
    await locateUndoButton(page).tap()
    await expectUnderHeading(page, 'pantry', 'arroz')
  })

  test('rows stay in place under a finger, and while the aisle picker is open', async t => {
    const { page, rui } = await openFamilyList(t, site, SHORT_LIST, { blocksEventStream: true })
    const row = locateRow(page, 'arroz')
    await locateQuantityButton(page, 'arroz').hover()
    let top = await readTop(row)
    await page.mouse.down()
    await rui.add('bacalhau')
    await refreshListNow(page)
    assert.equal(await readTop(row), top)
    await page.mouse.up()
    await page.locator('.pick-shop').tap()
    await page.locator('.shop-picker').waitFor()
    top = await readTop(row)
    await refreshListNow(page)
    assert.equal(await locateRow(page, 'bacalhau').count(), 0)
    assert.equal(await readTop(row), top)
    await page.keyboard.press('Escape')
    await expectUnderHeading(page, 'fish', 'bacalhau')
  })

  test('a tap is ignored when a partner has just moved the rows by turning aisles off', async t => {
    const { page, ana } = await openFamilyList(t, site, SHORT_LIST)
    await page.evaluate(`document.addEventListener('items-changed', () => {
      const label = document.querySelector('#items li label')
      const options = { bubbles: true, cancelable: true, detail: 1 }
      for (const type of ['pointerdown', 'pointerup', 'click']) label.dispatchEvent(new PointerEvent(type, options))
    }, { once: true })`)
    await ana.get('/carrinho/opcoes')
    await ana.post('/carrinho/corredores', { aisles: '0' })
    await page.locator('#list h3').first().waitFor({ state: 'detached' })
    assert.equal(await page.locator('#list :checked').count(), 0)
  })
})
