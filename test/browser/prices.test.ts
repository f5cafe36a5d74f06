import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { waitForPageCondition } from '../helper/page-condition.ts'
import { createTestList, createTestUser, eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findOverflowingElements } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { goOffline, locateRow, openFamilyList } from './family.ts'
import {
  clickItemAction,
  clickRemoveItem,
  locateItemCheckbox,
  locateQuantityButton,
  locateQuickEntryButton,
  locateQuickEntryField,
  openRowEditor
} from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectAllSavedMessage,
  expectListCached,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

const PRICED_LIST = ['3 iogurtes 0,35€', '250 g fiambre 8,99 €/kg', 'azeite 6€', 'pão']

const expectText = (element: Locator, text: string) =>
  eventually(async () => assert.equal((await element.textContent())?.replace(/\s/g, ' '), text))
const expectSum = (page: Page, text: string) => expectText(page.locator('price-sum'), text)

async function openEditorDetails(page: Page, name: string): Promise<Locator> {
  const editor = await openRowEditor(page, name)
  await editor.locator('summary').click()
  return editor
}

/** Types a price over the old one, and presses Enter. */
async function typePrice(page: Page, name: string, price: string): Promise<void> {
  await locateQuantityButton(page, name).click()
  await clickButton(page.locator('.panel'), translateToPortuguese('file.column.price'))
  await page.locator('.editor').waitFor()
  await page.keyboard.type(price)
  await page.keyboard.press('Enter')
}

describe('prices', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('keep the notation of the user’s region when a script sums them', async t => {
    const list = await createTestList(await createTestUser(t, site))
    await list.user.api.post(`${list.apiPath}/add`, { text: 'arroz R$ 1.318,90\nsal R$ 2,50' })
    for (const [locale, sum] of [
      ['pt-BR', /R\$\s2,50 .* R\$\s1\.321,40/],
      ['de-AT', /R\$\s2,50 .* R\$\s1\.321,40/],
      ['de-DE', /2,50\sR\$ .* 1\.321,40\sR\$/]
    ] as const) {
      const page = await openIsolatedPage(t, site, { as: list.user, locale, allowsNetworkErrors: true })
      await page.goto(`${list.base}/`)
      await page.locator('price-sum:defined').waitFor()
      await page.context().setOffline(true)
      await locateItemCheckbox(page, 'sal').check()
      await eventually(async () => assert.match((await page.locator('price-sum').textContent()) ?? '', sum))
    }
  })

  test('are summed offline after ticks, steps, edits, removals, additions and clearing, as the server then does', async t => {
    const { page } = await openFamilyList(t, site, PRICED_LIST, { viewport: { width: 320, height: 568 } })
    await expectSum(page, 'Cesto 0,00 € de 9,30 €, 1 sem preço')
    await goOffline(page)
    await locateItemCheckbox(page, 'azeite').check()
    await expectSum(page, 'Cesto 6,00 € de 9,30 €, 1 sem preço')
    await typePrice(page, 'azeite', '5,499')
    await expectText(page.locator('#e-editor'), translateToPortuguese('field.price', { max: 1_000_000 }))
    assert.deepEqual([...(await findAxeViolations(page)), ...(await findOverflowingElements(page))], [])
    await page.keyboard.press('Backspace')
    await page.keyboard.press('Enter')
    await expectSum(page, 'Cesto 5,49 € de 8,79 €, 1 sem preço')
    await clickItemAction(page, 'iogurtes', 'list.more')
    await expectText(locateRow(page, 'iogurtes').locator('.price'), '1,40 € · 0,35 € cada')
    assert.ok(Number((await page.locator('.panel').boundingBox())?.height) < 110, 'the panel has three lines')
    await page.keyboard.press('Escape')
    await clickRemoveItem(page, 'pão')
    await expectSum(page, 'Cesto 5,49 € de 9,14 €')
    await submitQuickEntry(page, '2 kg maçãs 1,50 €/kg')
    await expectSum(page, 'Cesto 5,49 € de 12,14 €')
    await clickButton(page.locator('#list'), translateToPortuguese('list.clear'))
    await expectSum(page, 'Cesto 0,00 € de 6,65 €')
    await page.context().setOffline(false)
    await expectAllSavedMessage(page)
    await page.reload()
    await expectSum(page, 'Cesto 0,00 € de 6,65 €')
  })

  test('are edited offline as each, for all or per kilogram, with the total that the server then gives', async t => {
    const { page } = await openFamilyList(t, site, ['3 iogurtes 2€'], { viewport: { width: 320, height: 568 } })
    await goOffline(page)
    const [total, rowPrice] = [page.locator('.edit-total'), locateRow(page, 'iogurtes').locator('.price')]
    const fill = (name: string, value: string) => page.locator(`.editor [name="${name}"]`).fill(value)
    await openEditorDetails(page, 'iogurtes')
    await expectText(total, 'Total 6,00 €')
    await page.getByRole('radio', { name: 'no total' }).check()
    await expectText(total, '')
    await page.getByRole('radio', { name: 'por kg' }).check()
    await fill('price', '£8')
    await page.keyboard.press('Enter')
    await expectText(page.locator('#e-editor'), translateToPortuguese('currency.otherThan', { currency: 'EUR' }))
    await fill('price', '8 €')
    await page.keyboard.press('Enter')
    await expectText(rowPrice, '8,00 €/kg')
    await openEditorDetails(page, 'iogurtes')
    await fill('quantity', '250')
    await fill('unit', 'lb')
    assert.notEqual(await page.locator('.editor [name="price"]').inputValue(), '8,00')
    await fill('unit', 'g')
    await expectText(total, 'Total 2,00 €')
    await page.keyboard.press('Enter')
    await expectText(rowPrice, '2,00 € · 8,00 €/kg')
    await page.context().setOffline(false)
    await expectAllSavedMessage(page)
    await page.reload()
    await expectText(rowPrice, '2,00 € · 8,00 €/kg')
  })

  test('have a switch in the editor only while its choices differ', async t => {
    const { page } = await openFamilyList(t, site, ['azeite 6€', 'pão'])
    const editor = await openEditorDetails(page, 'pão')
    for (const [name, value, choices] of [
      ['price', '', []],
      ['price', '2', ['no total', 'por kg']],
      ['unit', 'kg', []],
      ['quantity', '2', ['por kg', 'no total']]
    ] as const) {
      await editor.locator(`[name="${name}"]`).fill(value)
      assert.deepEqual(await editor.locator('.price-choices label:visible').allTextContents(), choices)
    }
  })

  test('follow the buttons of confirmations: for all, add up, merge and undo', async t => {
    const { page } = await openFamilyList(t, site, ['2 limas'])
    const toast = page.locator('toast-region')
    await submitQuickEntry(page, '3 iogurtes 3€')
    await toast.getByRole('button', { name: /no total/ }).click()
    await toast.getByRole('button', { name: /cada/ }).waitFor()
    await expectSum(page, 'Cesto 0,00 € de 3,00 €, 1 sem preço')
    await submitQuickEntry(page, '2 iogurtes')
    await clickButton(page.locator('#questions'), translateToPortuguese('offer.sum', { amount: '5' }))
    await expectSum(page, 'Cesto 0,00 € de 5,00 €, 1 sem preço')
    await waitUntilTappable(page)
    await (await openRowEditor(page, 'limas')).locator('[name="product_type"]').fill('iogurte')
    await page.keyboard.press('Enter')
    await clickButton(toast, translateToPortuguese('offer.merge'))
    await expectSum(page, 'Cesto 0,00 € de 7,00 €')
    await clickButton(toast, translateToPortuguese('undo.button'))
    await expectSum(page, 'Cesto 0,00 € de 5,00 €, 1 sem preço')
  })

  test('for all are preselected in the editor, and follow the editor’s quantity', async t => {
    const { page } = await openFamilyList(t, site, ['6 colas @Aldi'])
    await submitQuickEntry(page, '4 Cola 2€ @Lidl')
    await page
      .locator('toast-region')
      .getByRole('button', { name: /no total/ })
      .click()
    await expectSum(page, 'Cesto 0,00 € de 2,00 €, 1 sem preço')
    await waitUntilTappable(page)
    const editor = await openEditorDetails(page, 'colas')
    await editor.locator('[value="all"]:checked').waitFor({ state: 'attached' })
    await editor.locator('[name="price"]').fill('3')
    await page.keyboard.press('Enter')
    await expectSum(page, 'Cesto 0,00 € de 5,00 €')
    await waitUntilTappable(page)
    await (await openRowEditor(page, 'colas')).locator('[name="quantity"]').fill('12')
    assert.equal(await page.locator('.editor [name="price"]').inputValue(), '6,00')
  })

  test('appear with a partner’s first price, and a clash of two prices is settled on a card', async t => {
    const { page, rui } = await openFamilyList(t, site, ['pão', 'sal'])
    const editor = await openRowEditor(page, 'pão')
    assert.equal(await editor.locator('[name="price"]').count(), 1)
    await clickButton(editor, translateToPortuguese('list.js.cancel'))
    assert.doesNotMatch(await page.locator('main').innerText(), /preço|€/i)
    await rui.edit('pão', { price: '1' })
    await expectSum(page, 'Cesto 0,00 € de 1,00 €, 1 sem preço')
    await goOffline(page)
    await waitUntilTappable(page)
    await typePrice(page, 'sal', '0.3')
    await rui.edit('sal', { price: '0,45' })
    await page.context().setOffline(false)
    await expectSum(page, 'Cesto 0,00 € de 1,45 €')
    await clickButton(page.locator('#questions'), translateToPortuguese('list.js.keepYours'))
    await page.getByText(translateToPortuguese('flash.edited', { type: 'sal' })).waitFor()
    await expectSum(page, 'Cesto 0,00 € de 1,30 €')
  })

  test('are previewed under the field with their total or their error', async t => {
    const { page } = await openFamilyList(t, site, PRICED_LIST)
    const expectPreview = async (text: string, selector: string, preview: string) => {
      await locateQuickEntryField(page).fill(text)
      await expectText(page.locator(`quick-hints ${selector}`), preview)
    }
    await expectPreview('500 g queijo 2,01 €/kg', '.understood', 'queijo 500 g 1,01 € · 2,01 €/kg')
    assert.deepEqual(await findAxeViolations(page), [])
    await locateQuickEntryField(page).fill('2 leite 0,89€\nsal 0,30€\novos')
    await expectText(page.locator('entry-preview').getByRole('status'), '3 artigos · 2,08 €, 1 sem preço')
    await expectPreview('sal 1,299€', '.wrong', translateToPortuguese('field.price', { max: 1_000_000 }))
    await expectPreview('sal $1', '.wrong', translateToPortuguese('currency.otherThan', { currency: 'EUR' }))
  })

  test('cover only its items on a cached page of a shop, which also takes shared text once', async t => {
    const { page, proxy, client } = await openListBehindTestProxy(t, site, { items: [], serviceWorkers: 'allow' })
    await client.post('/carrinho/', { entry: 'azeite 6€ @Lidl\nsal 0,40€ @Aldi\npão 1€ @Lidl @Aldi' })
    await page.goto('/receber?text=ovos')
    await locateQuickEntryButton(page).click()
    await expectSum(page, 'Cesto 0,00 € de 7,40 €, 1 sem preço')
    assert.equal(await locateQuickEntryField(page).inputValue(), '')
    await expectListCached(page)
    await waitForPageCondition(
      page,
      "caches.match('/carrinho/', { ignoreVary: true }).then(r => r.text()).then(html => html.includes('ovos'))"
    )
    dropAllRequests(proxy)
    await openCachedPage(page, '/carrinho/?loja=Lidl')
    await locateItemCheckbox(page, 'azeite').check()
    await page.locator('outbox-state:not(:empty)').waitFor()
    await openCachedPage(page, '/carrinho/?loja=Aldi')
    await locateRow(page, 'azeite').waitFor({ state: 'detached' })
    await expectSum(page, 'Cesto 0,00 € de 1,40 €, 1 sem preço')
    await openCachedPage(page, '/receber?text=mel+3€')
    await page.locator('quick-hints .understood').waitFor()
    await locateQuickEntryButton(page).click()
    await expectSum(page, 'Cesto 6,00 € de 10,40 €, 1 sem preço')
    await page.reload()
    await expectSum(page, 'Cesto 6,00 € de 10,40 €, 1 sem preço')
    assert.equal(await locateQuickEntryField(page).inputValue(), '')
  })
})
