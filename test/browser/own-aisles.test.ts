import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { FIVE_PRODUCTS } from '../helper/aisles.ts'
import { setUpSuiteSite } from '../helper.ts'
import { expectFocus } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { expectText, goOffline, openFamilyList, scrollToCentre } from './family.ts'
import { chooseAisle } from './list-page.ts'

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const expectPlace = (page: Page, index: number, name: string) =>
  expectText(page.locator('.aisle-name').nth(index), name)

describe('arranging aisles', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test("without scripts, from the list's menu", async t => {
    const { page } = await openFamilyList(t, site, FIVE_PRODUCTS, { javaScriptEnabled: false })
    await page.locator('.menu summary').click()
    await page.getByRole('link', { name: 'Lojas e corredores' }).click()
    await page.getByText('Outra loja').click()
    await page.locator('#f-loja').fill('Lidl')
    await press(page, 'Ordenar esta loja')
    await page.locator('#new-aisle summary').click()
    await page.locator('#f-name').fill('Farmácia')
    await press(page, 'Adicionar corredor')
    await page
      .getByRole('button', { name: /: Farmácia$/ })
      .first()
      .click()
    await expectPlace(page, 13, 'Farmácia')

    await page.locator('summary', { hasText: 'Farmácia' }).click()
    const nameInput = page.locator('details[open] [name="name"]')
    await nameInput.fill('talho')
    await press(page, 'Mudar o nome')
    await page.getByText('A lista já tem um corredor com esse nome.').waitFor()
    assert.equal(await nameInput.inputValue(), 'talho')
    await nameInput.fill('Remédios')
    await nameInput.press('Enter')
    await page.locator('summary', { hasText: 'Remédios' }).click()
    await page.locator('details[open] .bad').click()
    await expectPlace(page, 13, 'Animais')
    await page.locator('.undo').click()
    await expectPlace(page, 13, 'Remédios')
    await expectText(page.locator('.order-shops [aria-current]'), 'Lidl')
  })

  test('by dragging, and with a key that keeps its focus', async t => {
    const { page } = await openFamilyList(t, site, FIVE_PRODUCTS)
    await page.goto('/carrinho/corredores')
    await page.locator('#dairy .grip').dragTo(page.locator('#produce'), { targetPosition: { x: 20, y: 2 } })
    await page.getByText('1.º lugar').waitFor()
    await expectPlace(page, 0, 'Laticínios e ovos')
    await page.locator('#fish-up').focus()
    for (const index of [4, 3]) {
      await page.keyboard.press('Enter')
      await expectPlace(page, index, 'Peixaria')
      await expectFocus(page.locator('#fish-up'))
    }
  })

  test('a tap shows the arrows of that row only, without moving anything, and a second one renames', async t => {
    const { page } = await openFamilyList(t, site, FIVE_PRODUCTS)
    await page.goto('/carrinho/corredores')
    await page.locator('#dairy .grip').waitFor()
    const findRowsWithArrows = () =>
      page.evaluate(`[...document.querySelectorAll('.aisle-order li > form')]
        .filter(form => getComputedStyle(form).opacity !== '0').map(form => form.parentElement.id)`)
    assert.deepEqual(await findRowsWithArrows(), [])
    const name = page.locator('#dairy bdi')
    const box = await name.boundingBox()
    assert.ok(box)
    await page.touchscreen.tap(box.x + 10, box.y + 10)
    assert.deepEqual(await findRowsWithArrows(), ['dairy'])
    assert.deepEqual(await name.boundingBox(), box)
    assert.equal(await page.locator('details[open]').count(), 0)
    await name.tap()
    await page.locator('#dairy [name="name"][type="text"]').waitFor()
  })

  test('with quick taps on one spot, and a move without a connection is taken back', async t => {
    const { page } = await openFamilyList(t, site, FIVE_PRODUCTS)
    await page.goto('/carrinho/corredores')
    await scrollToCentre(page.locator('#drinks'))
    const { x = 0, y = 0 } = (await page.locator('#drinks-up').boundingBox()) ?? {}
    // The first tap selects the row.
    for (let tap = 0; tap < 4; tap++) await page.touchscreen.tap(x + 20, y + 20)
    await page.getByText('«Bebidas» está agora em 7.º lugar').waitFor()
    await page.context().setOffline(true)
    await page.locator('#drinks-up').click()
    await page.getByText('não foi possível guardar a mudança').waitFor()
    await expectPlace(page, 6, 'Bebidas')
  })

  test("a partner's aisles and order arrive live, and the editor has them offline", async t => {
    const { page, rui } = await openFamilyList(t, site, FIVE_PRODUCTS)
    const headings = page.locator('#list h3')
    await rui.post('corredores/nome', { name: 'Farmácia' })
    await rui.post('corredores/mover', { name: 'bakery', before: 'produce' })
    await expectText(headings.first(), 'Padaria')
    await goOffline(page)
    await chooseAisle(page, 'champô', 'Farmácia')
    await expectText(headings.last(), 'Farmácia')
    await page.context().setOffline(false)
    await page.getByText('Fica assim para a próxima').waitFor()
  })
})
