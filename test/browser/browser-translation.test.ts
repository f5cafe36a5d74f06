import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { expectListRows, expectSuggestionOnServer, locateQuickEntryButton } from './list-page.ts'

/**
 * Imitates a browser's page translation: changes `lang`, and wraps each translatable text node in `<font>` elements.
 */
const simulateTranslation = (page: Page) =>
  page.evaluate(`{
    document.documentElement.lang = 'fr'
    const isText = node => !node.parentElement.closest('script, style, textarea, [translate="no"]') && node.data.trim()
    const texts = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) if (isText(walker.currentNode)) texts.push(walker.currentNode)
    for (const text of texts) {
      const [outer, inner] = [document.createElement('font'), document.createElement('font')]
      text.replaceWith(outer)
      outer.append(inner)
      inner.append('fr:' + text.data)
    }
  }`)

describe('a page that the browser translates', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('still parses entries, shows suggestions and changes quantities, and leaves item names untranslated', async t => {
    const items = [{ tipo: 'Arroz', quantidade: 2 }]
    const { page, client } = await signUpAndOpenListPage(t, site, { items })
    const [{ id } = { id: 0 }] = await client.items()
    await client.postJson('/carrinho/quantidade', { step: `${id}:500` })
    await client.post('/carrinho/', { entry: '1,5 kg laranjas' })
    const [orange] = await client.items()
    // An item counts as bought once it is ticked and removed.
    await client.postJson('/carrinho/marcar', { done: [orange?.id], open: [] })
    await client.postJson('/apagar_artigo', { id: orange?.id })
    await expectSuggestionOnServer(client, 'laran')
    await page.reload()
    await simulateTranslation(page)
    // Locate the field by id, because its label is now translated.
    const entry = page.locator('#f-entry')
    assert.equal(await page.locator('.quick button').textContent(), `fr:${translateToPortuguese('quick.add')}`)
    await expectListRows(page, ['2½ Arroz Mercado'])

    await page.locator('#items li > button').click()
    await page.locator('.panel button').nth(1).click()
    await expectListRows(page, ['3½ Arroz Mercado'])
    await entry.fill('2,5 kg peras')
    await page.locator('.understood').getByText('2,5 kg').waitFor()
    await entry.fill('laran')
    await page.locator('.chip', { hasText: '1,5 kg' }).click()
    assert.equal(await entry.inputValue(), '1,5 kg laranjas')
    await locateQuickEntryButton(page).click()
    await eventually(async () =>
      assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Arroz', 'laranjas'])
    )
  })
})
