import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { expectListRows, expectSuggestionOnServer, locateQuickEntryField } from './list-page.ts'

describe('quick-entry hints', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('do not parse the leading number of a suggested name as a quantity', async t => {
    const wine = { tipo: '19 Crimes', quantidade: 2, local: 'Lidl' }
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [wine] })
    await expectSuggestionOnServer(client, '19')
    await locateQuickEntryField(page).fill('19 Cri')
    await page.getByRole('button', { name: /^19 Crimes/ }).click()
    await locateQuickEntryField(page).press('Enter')
    await page.getByText(translateToPortuguese('flash.againAmount', { type: '19 Crimes', amount: '2' })).waitFor()
    await expectListRows(page, ['2 19 Crimes Lidl'])
    await page.getByRole('button', { name: translateToPortuguese('offer.amount', { amount: '2' }) }).click()
    await expectListRows(page, ['4 19 Crimes Lidl'])
    await locateQuickEntryField(page).fill('19 Crimes')
    await eventually(async () => assert.deepEqual(await page.locator('quick-hints .understood').allTextContents(), []))
    await locateQuickEntryField(page).press('Enter')
    await page.getByRole('button', { name: translateToPortuguese('offer.one') }).click()
    await expectListRows(page, ['5 19 Crimes Lidl'])
  })

  test('and the preview show the total by the price basis that the list remembers', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await locateQuickEntryField(page).fill('4 iogurtes 2€')
    await locateQuickEntryField(page).press('Enter')
    await page.getByRole('button', { name: /no total/ }).click()
    await page.getByRole('button', { name: /€ cada/ }).waitFor()
    await locateQuickEntryField(page).fill('6 iogurtes 2,50€')
    await page
      .locator('quick-hints')
      .getByText(/^2,50\s€$/)
      .waitFor()
    await locateQuickEntryField(page).fill('8 Iogurtes 3€\nsal 0,10€')
    await page
      .locator('entry-preview')
      .getByText(/3,10\s€/)
      .waitFor()
  })

  test('apply a suggestion that is pressed while the response to a later keystroke arrives', async t => {
    const wine = { tipo: '19 Crimes', quantidade: 2, local: 'Lidl' }
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [wine] })
    await expectSuggestionOnServer(client, '19')
    const suggestion = page.getByRole('button', { name: /^19 Crimes/ })
    await locateQuickEntryField(page).fill('19 Crim')
    await suggestion.waitFor()
    let heldRequest: Route | undefined
    await page.route('**/sugestoes?*', route => {
      heldRequest = route
    })
    // The held request must not time out on a slow machine.
    await page.clock.install()
    await page.clock.pauseAt(Date.now() + 60_000)
    await locateQuickEntryField(page).press('e')
    await page.clock.runFor(1_000)
    await suggestion.hover()
    await page.mouse.down()
    // A response renders the preview again.
    const preview = await page.locator('quick-hints .understood').elementHandle()
    await eventually(() => assert.ok(heldRequest))
    await heldRequest?.continue()
    await preview?.waitForElementState('hidden')
    await page.mouse.up()
    assert.match(await locateQuickEntryField(page).inputValue(), /19 Crimes.* @Lidl$/)
  })

  test('list the items of a line that has several, and the toast offers to join them into one', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const three = ['leite', 'pão', 'ovos'].map(name => `1 ${name} ${translateToPortuguese('list.anywhere')}`)
    await locateQuickEntryField(page).fill('leite, pão e ovos')
    await page.getByText('leite · pão · ovos').waitFor()
    await locateQuickEntryField(page).press('Enter')
    await expectListRows(page, three)
    const joinButton = page.getByRole('button', { name: translateToPortuguese('offer.isOne') })
    await joinButton.click()
    // A live update can show the row first, but the change can be undone only once its response has replaced the toast.
    await joinButton.waitFor({ state: 'detached' })
    await expectListRows(page, [`1 leite, pão e ovos ${translateToPortuguese('list.anywhere')}`])
    await page.keyboard.press('Control+z')
    await expectListRows(page, three)
  })

  test("show each item's quantity and shop, and the toast offers to set an existing item to the typed quantity", async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'ovos', quantidade: 2, local: '' }] })
    await locateQuickEntryField(page).fill('2 leites, 3 pães @Padaria, sal')
    await page.getByText('2 leites · 3 pães @Padaria · sal').waitFor()
    await locateQuickEntryField(page).fill('12 ovos')
    await locateQuickEntryField(page).press('Enter')
    await page.getByText(translateToPortuguese('flash.againAmount', { type: 'ovos', amount: '2' })).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('offer.quantity', { amount: '12' }) }).click()
    await page.getByText(translateToPortuguese('list.js.counted', { type: 'ovos', amount: '12' })).waitFor()
    await expectListRows(page, [`12 ovos ${translateToPortuguese('list.anywhere')}`])
  })

  test('show text that belongs to no item', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    await locateQuickEntryField(page).fill('@Aldi:\nleite @Lidl')
    await page.getByText(`${translateToPortuguese('preview.js.aside')}: Aldi`).waitFor()
  })
})
