import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { openFamilyList } from './family.ts'
import { locateQuickEntryField } from './list-page.ts'

describe('the doubt about a price for each', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('is in the preview and the confirmation, until the user has chosen', async t => {
    const { page } = await openFamilyList(t, site, ['sal'], { viewport: { width: 360, height: 640 } })
    const [field, hints] = [locateQuickEntryField(page), page.locator('quick-hints')]
    const doubt = translateToPortuguese('doubt.js.priceForEach')
    await field.fill('6 bagels 1,50€')
    await page.locator('entry-preview').getByText(doubt).waitFor()
    await field.press('Enter')
    await page.getByText(`Reveja «bagels». ${doubt}`).first().waitFor()
    await page.getByRole('button', { name: /no total/ }).click()
    await page.getByRole('button', { name: /€ cada/ }).waitFor()
    await field.fill('8 bagels 2€')
    await hints.getByText(/^2,00\s€$/).waitFor()
    assert.equal(await hints.getByText(doubt).count(), 0)
  })
})
