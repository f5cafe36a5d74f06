import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { fetchListPageItemByName } from '../helper/row-forms.ts'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { goOffline, locateRow, openFamilyList } from './family.ts'
import { expectUnsentChangeCount, locateNoticeByText, submitQuickEntry } from './outbox.ts'

describe('a confirmation’s button after the partner’s edit', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('is refused with a notice if it has waited for a connection', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'])
    await submitQuickEntry(page, 'sal e pimenta')
    const button = page.getByRole('button', { name: 'São 2 artigos' })
    await button.waitFor()
    await goOffline(page)
    await button.click()
    await expectUnsentChangeCount(page, 1)
    await rui.raise('sal e pimenta', 2)
    await page.context().setOffline(false)
    await locateNoticeByText(page, 'Alguém alterou «sal e pimenta» entretanto').waitFor()
    assert.equal((await fetchListPageItemByName(ana, 'sal e pimenta'))?.quantidade, 3)
  })

  test('is refused in a message that the server rendered, although the page has shown the edit', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['2 café'])
    await page.goto('/carrinho/novo')
    await page.locator('[name="product_type"]').fill('café')
    await page.locator('[name="quantity"]').fill('5')
    await page.keyboard.press('Enter')
    const button = page.getByRole('button', { name: 'Passar a 5' })
    await button.waitFor()
    await rui.raise('café', 7)
    await locateRow(page, 'café').filter({ hasText: '9' }).waitFor()
    await button.click()
    await page.getByText('Alguém alterou a quantidade de «café» entretanto').waitFor()
    assert.equal((await fetchListPageItemByName(ana, 'café'))?.quantidade, 9)
  })
})
