import { describe, test } from 'node:test'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { openFamilyList } from './family.ts'
import { expectItemsOnServer, locateItemCheckbox } from './list-page.ts'

describe('clearing the basket', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('includes a tick whose row has not moved yet', async t => {
    const { page, ana } = await openFamilyList(t, site, ['[x] pão', 'leite', 'sal'])
    await locateItemCheckbox(page, 'leite').click()
    await page.locator('.basket .clear').click()
    await expectItemsOnServer(ana, ['1 sal'])
  })

  for (const javaScriptEnabled of [true, false]) {
    test(`in a shop can leave the partner's ticks, ${javaScriptEnabled ? 'with' : 'without'} scripts`, async t => {
      const { page, ana, rui } = await openFamilyList(t, site, ['[x] pão', 'leite'], { javaScriptEnabled })
      await rui.tick('leite')
      await page.goto('/carrinho/?loja=Lidl')
      await page.getByRole('button', { name: 'Limpar só os meus' }).click()
      await expectItemsOnServer(ana, ['✓ 1 leite'])
    })
  }
})
