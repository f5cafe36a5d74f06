import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'

const items = [
  { tipo: 'Leite', quantidade: 6, local: 'Mercado' },
  { tipo: 'Pão', quantidade: 1, local: 'Padaria' }
]

/**
 * Returns the page's calls to the stubbed share and print functions. A test browser has no share target and no printer.
 */
const getDeviceCalls = (page: Page) => page.evaluate(() => Reflect.get(globalThis, 'asked') as unknown[])

describe('sharing, copying and printing a list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test("the share button passes the list's title and text to the Web Share API", async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items })
    await page.addInitScript(
      'globalThis.asked = []; Object.defineProperty(navigator, "share", { value: async what => asked.push(what) })'
    )
    await page.goto('/carrinho/texto')
    const text = await page.getByRole('textbox').inputValue()
    for (const { tipo, local } of items) assert.ok(text.includes(tipo) && text.includes(local), text)
    await page.getByRole('button', { name: translateToPortuguese('text.js.share') }).click()
    await eventually(async () =>
      assert.deepEqual(await getDeviceCalls(page), [{ title: translateToPortuguese('list.title'), text }])
    )
  })

  // Both cases run in one test: Chromium clears the clipboard when the window that wrote to it closes, even during
  // another test.
  test('the copy button uses the Clipboard API, or the selection where that is unavailable (no TLS)', async t => {
    for (const hasClipboard of [true, false]) {
      const { page } = await signUpAndOpenListPage(t, site, {
        items,
        permissions: ['clipboard-read', 'clipboard-write']
      })
      if (!hasClipboard) await page.addInitScript('Object.defineProperty(navigator, "clipboard", { value: undefined })')
      await page.goto('/carrinho/texto')
      assert.equal(
        await page.getByRole('button', { name: translateToPortuguese('text.js.share') }).count(),
        0,
        'no share button without the Web Share API'
      )
      const text = await page.getByRole('textbox').inputValue()
      await page.getByRole('button', { name: translateToPortuguese('text.js.copy') }).click()
      await page.getByText(translateToPortuguese('text.js.copied')).waitFor()
      // Paste as a shopper would, into a list's quick-entry field.
      await page.goto('/carrinho/')
      const field = page.getByLabel(translateToPortuguese('quick.label'), { exact: true })
      await field.press('ControlOrMeta+v')
      await eventually(async () => assert.equal(await field.inputValue(), text))
    }
  })

  test('the print button prints, and the printed page hides the button, header and footer', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items })
    await page.addInitScript('globalThis.asked = []; globalThis.print = () => asked.push("print")')
    await page.goto('/carrinho/imprimir')
    const button = page.getByRole('button', { name: translateToPortuguese('print.js.print') })
    await button.click()
    assert.deepEqual(await getDeviceCalls(page), ['print'])
    await page.emulateMedia({ media: 'print' })
    await button.waitFor({ state: 'hidden' })
    for (const chrome of ['header.top', 'footer.foot']) await page.locator(chrome).waitFor({ state: 'hidden' })
    for (const { tipo } of items) await page.getByText(tipo).waitFor()
  })
})
