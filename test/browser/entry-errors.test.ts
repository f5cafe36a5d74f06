import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../src/text/markup/text-lines.ts'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { expectFocus, readDescription } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { loadLazyScripts, openFamilyList } from './family.ts'
import { locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'

const OTHER_CURRENCY = translateToPortuguese('currency.otherThan', { currency: 'EUR' })
const INVALID_PRICE = translateToPortuguese('field.price', { max: 1_000_000 })
const ONLY_SHOP = translateToPortuguese('quick.onlyShop')

const expectShownOnce = (page: Page, message: string) =>
  eventually(async () => assert.equal((await page.locator('body').innerText()).split(message).length - 1, 1, message))

describe('an error in the quick-entry text', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('is shown once, in an alert, whatever the hints and the preview have said before', async t => {
    const { page } = await openFamilyList(t, site, ['azeite 6€'])
    await loadLazyScripts(page)
    // Without timers the response is never late, which would put the error into a notice instead.
    await page.evaluate('window.setTimeout = () => 0; 0')
    const tooLong = translateToPortuguese('field.tooLong', { max: MAX_QUICK_ENTRY_LINE_LENGTH })
    for (const [text, message] of [
      ['chá £2', OTHER_CURRENCY],
      ['sal 1,299€', INVALID_PRICE],
      ['@Lidl', ONLY_SHOP],
      ['x'.repeat(700), tooLong],
      ['sal 1,299€\nmel', INVALID_PRICE],
      [`mel\n${'x'.repeat(700)}\nchá`, tooLong]
    ] as const) {
      await locateQuickEntryField(page).fill(text)
      await page.keyboard.press('Enter')
      await page.getByRole('alert').getByText(message).waitFor()
      await expectShownOnce(page, message)
    }
  })

  test('goes away when the text is corrected', async t => {
    const { page } = await openFamilyList(t, site, ['azeite 6€'])
    await loadLazyScripts(page)
    await page.evaluate('window.setTimeout = () => 0; 0')
    await locateQuickEntryField(page).fill('chá £2')
    await page.keyboard.press('Enter')
    await page.getByRole('alert').getByText(OTHER_CURRENCY).waitFor()
    await locateQuickEntryField(page).fill('chá 2€')
    await page.getByText(OTHER_CURRENCY).waitFor({ state: 'detached' })
  })

  test('is shown once without scripts, and describes the summary that gets the focus', async t => {
    const { page } = await openFamilyList(t, site, ['azeite 6€'], { javaScriptEnabled: false })
    await locateQuickEntryField(page).fill('chá £2')
    await locateQuickEntryButton(page).click()
    await expectShownOnce(page, OTHER_CURRENCY)
    await expectFocus(page.getByRole('alert'))
    assert.equal(await readDescription(page.getByRole('alert')), OTHER_CURRENCY)
  })
})
