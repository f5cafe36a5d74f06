import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import {
  expectItemsOnServer,
  expectListRows,
  expectSuggestionOnServer,
  locateQuickEntryButton,
  locateQuickEntryField
} from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectUnsentChangeCount,
  locateNoticeByText,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry
} from './outbox.ts'

const PHONE = { viewport: { width: 390, height: 844 } }
const MAKE_SHOP = translateToPortuguese('offer.shop', { count: 1 })
const TABLE = 'Artigo\tQuantidade\tLoja\nmel\t2\tSpar\nchá\t3\tSpar'

const locatePreview = (page: Page) => page.locator('entry-preview')
const locateBox = (page: Page, name: string) => locatePreview(page).getByRole('checkbox', { name })
const expectPreviewRows = (page: Page, rows: string[]) =>
  eventually(async () => {
    const texts = await locatePreview(page).locator('li').allTextContents()
    assert.deepEqual(
      texts.map(text => text.replace(/\s+/g, ' ').trim()),
      rows
    )
  })

describe('the preview of several lines', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('finds a listed product in a related unit, and tells pepper from peppers', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'pepper' }] })
    await client.postJson('/carrinho/', { entry: '1 kg arroz' })
    await page.goto(`/receber?${new URLSearchParams({ text: '500 g arroz\npeppers' })}`)
    await expectPreviewRows(page, ['500 g arroz Já está na lista', 'peppers'])
  })

  test('shows shared text, and adds the checked items with their aisle, note and price as one change', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'bananas' }], ...PHONE })
    const text = 'Lista de compras\nbanana\n[x] sal\nCongelados:\n2 pães 0,50€ @Lidl\n  > <b>finos</b>'
    await page.goto(`/receber?${new URLSearchParams({ text })}`)
    await expectPreviewRows(page, [
      'banana Já está na lista @Mercado',
      `sal ${translateToPortuguese('list.basket')}`,
      `Congelados ${translateToPortuguese('file.column.aisle')}`,
      '2 pães <b>finos</b> · @Lidl · 1,00 € · 0,50 € cada'
    ])
    await locatePreview(page).getByText('Fica de fora: Lista de compras').waitFor()
    await locateBox(page, 'sal').uncheck()
    await locateBox(page, 'sal').press('Enter')
    await expectListRows(page, ['2 pães <b>finos</b> Lidl', '5 bananas Mercado'])
    await page.locator('#items li[data-aisle="frozen"][data-price="50"]').waitFor()
    await expectPreviewRows(page, [])
    await clickButton(page.locator('toast-region'), translateToPortuguese('undo.button'))
    await expectItemsOnServer(client, ['5 bananas'])
  })

  test('makes an unknown heading a shop in one tap, and is accessible', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { ...PHONE, colorScheme: 'dark' })
    await locateQuickEntryField(page).fill('Tesco:\nmel\nchá')
    await locatePreview(page).locator('li', { hasText: MAKE_SHOP }).locator('.note').waitFor()
    for (const find of [findAxeViolations, findSmallTapTargets, findOverflowingElements])
      assert.deepEqual(await find(page), [])
    await clickButton(locatePreview(page), `${MAKE_SHOP}: Tesco`)
    await locateBox(page, 'mel @Tesco').waitFor()
    await locateQuickEntryButton(page).click()
    await expectListRows(page, ['1 mel Tesco', '1 chá Tesco'])
  })

  test('knows the shops and items that the page does not show', async t => {
    const items = [
      { tipo: 'mel', local: 'Spar' },
      { tipo: 'sal', local: 'Aldi' },
      { tipo: 'chá', local: 'Lidl' }
    ]
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    await client.post('/carrinho/', { entry: '[x] figos @Tesco' })
    await page.goto('/carrinho/?loja=Lidl')
    await locateQuickEntryField(page).fill('kiwis\nsal @Aldi\nTesco:\nmel')
    await expectPreviewRows(page, [
      'kiwis',
      'sal Já está na lista @Aldi',
      'Tesco Loja',
      'mel Também está na lista para comprar em Spar @Tesco'
    ])
  })

  test('names an invalid line, and keeps the selection while the text is corrected', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site)
    const field = locateQuickEntryField(page)
    await field.fill('mel\nchá')
    await locateBox(page, 'mel').uncheck()
    await field.fill(`mel\n${'x'.repeat(700)}\nchá`)
    await locatePreview(page).getByText('Linha 2:').waitFor()
    await field.press('Enter')
    await page.locator('#e-entry').getByText('Linha 2:').waitFor()
    await field.fill('sal\nmel\nchá')
    await field.press('Enter')
    await expectItemsOnServer(client, ['1 sal', '1 chá'])
  })

  test('adds all but one of 199 items with notes, and nothing if none is checked', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, PHONE)
    const lines = Array.from({ length: 199 }, (_, n) => `2 kg maçãs de Alcobaça n${n}a 1,99 €/kg @Pingo Doce`)
    await locateQuickEntryField(page).fill(['Festa da Inês:', ...lines].join('\n'))
    await clickButton(locatePreview(page), translateToPortuguese('preview.js.none'))
    await locateQuickEntryButton(page).click()
    await page.getByText(translateToPortuguese('preview.js.nothing')).waitFor()
    await clickButton(locatePreview(page), translateToPortuguese('preview.js.all'))
    await locateBox(page, 'n150a').uncheck()
    await clickButton(locatePreview(page), translateToPortuguese('preview.js.add', { count: 198 }))
    await eventually(async () => assert.equal((await client.items()).length, 198))
  })

  test('keeps Add on the screen, also above a keyboard', async t => {
    const { page } = await signUpAndOpenListPage(t, site, PHONE)
    await locateQuickEntryField(page).fill(Array.from({ length: 30 }, (_, n) => `mel n${n}a`).join('\n'))
    const button = locatePreview(page).getByRole('button', {
      name: translateToPortuguese('preview.js.add', { count: 30 })
    })
    for (const height of [PHONE.viewport.height, 500]) {
      await page.evaluate(`Object.defineProperty(visualViewport, 'height', { value: ${height}, configurable: true })
        visualViewport.dispatchEvent(new Event('resize'))`)
      const box = await button.boundingBox()
      assert.ok(box && box.y > 0 && box.y + box.height <= height, JSON.stringify(box))
    }
  })

  test('adds a table with the columns that the user chose', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await locateQuickEntryField(page).fill(TABLE)
    await locateBox(page, '2 mel @Spar').waitFor()
    await locatePreview(page).getByText(translateToPortuguese('preview.columns')).click()
    await locatePreview(page).locator('summary', { hasText: 'Quantidade →' }).click()
    await clickButton(locatePreview(page), translateToPortuguese('import.role.nothing'))
    await locateBox(page, '2 mel').waitFor({ state: 'detached' })
    await locateQuickEntryButton(page).click()
    await expectListRows(page, ['1 mel Spar', '1 chá Spar'])
  })

  test('works offline for lines, accepts a table unread, and reports the doubts of what had to wait', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, {
      serviceWorkers: 'allow',
      items: [{ tipo: 'sal' }]
    })
    dropAllRequests(proxy)
    await openCachedPage(page)
    await submitQuickEntry(page, 'Tesco:\nfigos')
    await locateQuickEntryField(page).fill('sal\nkiwis\nperas')
    for (const name of ['sal Já está na lista', 'peras']) await locateBox(page, name).uncheck()
    await locateQuickEntryButton(page).click()
    await locateQuickEntryField(page).fill(TABLE)
    await page.getByText(translateToPortuguese('preview.js.later')).waitFor()
    await locateQuickEntryButton(page).click()
    await expectUnsentChangeCount(page, 3)
    proxy.intercept(() => undefined)
    await page.reload()
    await expectItemsOnServer(client, ['5 sal', '1 figos', '1 kiwis', '2 mel', '3 chá'])
    await clickButton(locateNoticeByText(page, 'Tesco'), MAKE_SHOP)
    await page.locator('section[data-shop="Tesco"]').getByText('figos').waitFor()
  })

  test('is a hint for one line, with its note, which a suggestion keeps', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'cebola roxa' }] })
    await expectSuggestionOnServer(client, 'cebola')
    await locateQuickEntryField(page).fill('2 cebola, picada')
    await page.locator('quick-hints').getByText('Nota: picada').waitFor()
    await page.getByRole('button', { name: /^cebola roxa/ }).click()
    assert.equal(await locateQuickEntryField(page).inputValue(), '2 cebola roxa, picada @Mercado')
  })

  test('reads prices in the locale’s currency', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { locale: 'es-CL' })
    await page.locator('#f-entry').fill('pan $1.990\nsal')
    await locatePreview(page)
      .getByRole('checkbox', { name: /^pan .*1\.?990/ })
      .waitFor()
  })
})
