import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { fetchListPageItemByName } from '../helper/row-forms.ts'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findOverflowingElements } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS } from './browser.ts'
import { goOffline, locateRow, openFamilyList } from './family.ts'
import { locateItemCheckbox, openRowEditor } from './list-page.ts'
import { clickButton, expectUnsentChangeCount, locateNoticeByText, waitUntilTappable } from './outbox.ts'

describe('the offer to merge rows', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens a list on which the partner then renames three items to its milk. */
  async function openFourMilks(t: TestContext, javaScriptEnabled = true) {
    const options = { javaScriptEnabled, viewport: { width: 360, height: 700 } }
    const family = await openFamilyList(t, site, ['leite', 'arroz', 'sal', 'chá', 'mel'], options)
    const { page, rui } = family
    for (const name of ['leite', 'sal', 'chá', 'mel']) await rui.edit(name, { product_type: 'leite', quantity: '2' })
    if (!javaScriptEnabled) await page.reload()
    const expectMilks = (count: number) =>
      eventually(async () => assert.equal(await locateRow(page, 'leite').count(), count))
    await expectMilks(4)
    await waitUntilTappable(page)
    return { ...family, expectMilks, offer: page.locator('#merge-offer') }
  }

  for (const hasScripts of [true, false]) {
    test(`${hasScripts ? 'with' : 'without'} scripts, ignores Enter on a checkbox, merges and is undone`, async t => {
      const { page, ana, offer, expectMilks } = await openFourMilks(t, hasScripts)
      if (hasScripts) assert.deepEqual([await findAxeViolations(page), await findOverflowingElements(page)], [[], []])
      await locateItemCheckbox(page, 'arroz').check()
      await locateItemCheckbox(page, 'arroz').press('Enter')
      await page.locator('.basket').waitFor()
      assert.equal((await ana.items()).length, 5)
      await clickButton(offer, 'Unir')
      await page.getByText('«leite» ficou numa só linha: 8.').waitFor()
      await offer.waitFor({ state: 'detached' })
      await page.locator('.note .undo').click()
      await expectMilks(4)
    })
  }

  test('waits for a connection, once for two taps, and keeps the partner’s tick', async t => {
    const { page, rui, offer, expectMilks } = await openFourMilks(t)
    await goOffline(page)
    await clickButton(offer, 'Unir')
    await expectUnsentChangeCount(page, 1)
    await clickButton(offer, 'Unir')
    await rui.tick('leite')
    await page.context().setOffline(false)
    await page.getByText('«leite» ficou numa só linha: 6.').waitFor()
    await expectMilks(2)
    assert.equal(await page.locator('#questions p').count(), 0)
  })

  test('in an edit’s toast, does not take the user’s later edit for the offer', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['leite', 'sal'])
    const id = (await fetchListPageItemByName(ana, 'sal'))?.id
    await (await openRowEditor(page, 'sal')).locator('[name="product_type"]').fill('leite')
    await page.keyboard.press('Enter')
    const button = page.locator('toast-region').getByRole('button', { name: 'Unir' })
    await button.waitFor()
    const edit = { product_type: 'leite', quantity: '1', aisle: 'pets' }
    await rui.post(`artigo/${id}`, edit)
    assert.equal((await ana.postJson(`/carrinho/artigo/${id}`, { ...edit, local: 'Lidl' })).status, 200)
    await button.click()
    await locateNoticeByText(page, 'Alguém alterou «leite» entretanto').waitFor()
  })
})
