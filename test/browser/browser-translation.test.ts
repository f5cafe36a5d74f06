import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectListRows,
  expectSuggestion,
  openList,
  quickEntryButton,
  sharedBrowserSite,
  translate
} from './browser.ts'

/** As browsers do it: the page says that it is in another language, and each text that may be translated is in elements of theirs. */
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
  const site = sharedBrowserSite()

  test('understands, suggests and counts as before, and leaves names as they were written', async t => {
    const items = [{ tipo: 'Arroz', quantidade: 2 }]
    const { page, client } = await openList(t, site, { items })
    const [{ id } = { id: 0 }] = await client.items()
    await client.postJson('/carrinho/quantidade', { step: `${id}:500` })
    await client.post('/carrinho/', { entry: '1,5 kg laranjas' })
    const [orange] = await client.items()
    // What is ticked and taken off is what one buys.
    await client.postJson('/carrinho/marcar', { done: [orange?.id], open: [] })
    await client.postJson('/apagar_artigo', { id: orange?.id })
    await expectSuggestion(client, 'laran')
    await page.reload()
    await simulateTranslation(page)
    // Its label is in the other language now.
    const entry = page.locator('#f-entry')
    assert.equal(await page.locator('.quick button').textContent(), `fr:${translate('quick.add')}`)
    await expectListRows(page, ['2,5 Arroz Mercado'])

    await page.locator('#items li > button').click()
    await page.locator('.panel button').nth(1).click()
    await expectListRows(page, ['3,5 Arroz Mercado'])
    await entry.fill('2,5 kg peras')
    await page.locator('.understood').getByText('2,5 kg').waitFor()
    await entry.fill('laran')
    await page.locator('.chip', { hasText: '1,5 kg' }).click()
    assert.equal(await entry.inputValue(), '1,5 kg laranjas')
    await quickEntryButton(page).click()
    await eventually(async () =>
      assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Arroz', 'laranjas'])
    )
  })
})
