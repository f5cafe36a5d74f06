import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { createListViaForm } from '../helper/list-pages.ts'
import { setUpSuiteSite } from '../helper.ts'
import { expectFocus, findAxeViolations } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { expectText, goOffline, locateRow, openFamilyList, refreshListNow } from './family.ts'
import { clickRemoveItem, expectItemsOnServer, locateItemCheckbox, openLastChange, undoFromMenu } from './list-page.ts'
import { clickButton, expectUnsentChangeCount, locateNoticeByText, submitQuickEntry } from './outbox.ts'

const MINUTE_MS = 60_000

const locateToast = (page: Page) => page.locator('toast-region .note')

describe('a quiet list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('Undo disappears once it has neither pointer nor focus, and the menu then names the change', async t => {
    const { page, ana } = await openFamilyList(t, site, ['alho', 'pão'], { isMobile: false, hasTouch: false })
    await page.clock.install()
    await clickRemoveItem(page, 'pão')
    const undo = locateToast(page).getByRole('button')
    await undo.hover()
    await page.clock.fastForward(MINUTE_MS)
    await undo.focus()
    await page.mouse.move(0, 0)
    await page.clock.fastForward(MINUTE_MS)
    await undo.blur()
    await page.clock.fastForward(MINUTE_MS)
    assert.equal(await locateToast(page).count(), 0)

    const entry = await openLastChange(page)
    await entry.getByText(translateToPortuguese('list.js.removed', { type: 'pão' })).waitFor()
    assert.deepEqual(await findAxeViolations(page), [])
    await entry.click()
    await expectItemsOnServer(ana, ['1 alho', '1 pão'])
  })

  test('a message that appears under the last tap disappears too, but an error stays', async t => {
    const { page } = await openFamilyList(t, site, ['alho', 'pão'])
    await page.clock.install()
    await clickRemoveItem(page, 'pão')
    await locateToast(page).getByRole('button').tap()
    await locateToast(page).getByText(translateToPortuguese('undo.done')).waitFor()
    await page.clock.fastForward(MINUTE_MS)
    assert.equal(await locateToast(page).count(), 0)

    await page.evaluate(`document.querySelector('toast-region').show('Falhou', 'error')`)
    await locateItemCheckbox(page, 'alho').tap()
    await page.clock.fastForward(MINUTE_MS)
    await locateToast(page).tap()
    assert.equal(await locateToast(page).count(), 0)
  })

  test('after a reload, the menu undoes the user’s own last change and not the partner’s', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['alho'])
    await submitQuickEntry(page, 'mel')
    await locateRow(page, 'mel').waitFor()
    await rui.add('sal')
    await page.reload()
    await (await openLastChange(page)).getByText('mel').click()
    await expectItemsOnServer(ana, ['1 alho', '1 sal'])
  })

  for (const isOffline of [false, true]) {
    test(`${isOffline ? 'offline' : 'online'}, ticks show no message, and the trip ends with one Clear`, async t => {
      const { page, ana } = await openFamilyList(t, site, ['leite', 'pão @Lidl, Aldi'])
      if (isOffline) await goOffline(page)
      for (const [type, count] of [
        ['leite', 1],
        ['pão', 0]
      ] as const) {
        await locateItemCheckbox(page, type).first().tap()
        await page.getByRole('status').getByText(translateToPortuguese('list.js.ticked', { type })).waitFor()
        await page.getByText(translateToPortuguese('list.left', { count })).waitFor()
        assert.equal(await locateToast(page).count(), 0)
      }
      await page.getByRole('heading', { name: translateToPortuguese('list.js.allDone') }).waitFor()
      await page.getByRole('button', { name: /Limpar/ }).click()
      assert.equal(await page.locator('#list :is(li, h2, button):visible').count(), 0)
      await expectFocus(page.locator('#empty'))
      await page.context().setOffline(false)
      await expectItemsOnServer(ana, [])
    })
  }

  test('an offline Clear can be undone, and leaves the other rows', async t => {
    const { page, ana } = await openFamilyList(t, site, ['[x] leite', 'pão'])
    await goOffline(page)
    await clickButton(page.locator('#list'), translateToPortuguese('list.clear'))
    await expectUnsentChangeCount(page, 1)
    await refreshListNow(page)
    assert.deepEqual(await page.locator('#list .i:visible').allTextContents(), ['pão'])
    await undoFromMenu(page)
    await locateRow(page, 'leite').waitFor()
    await page.context().setOffline(false)
    await expectItemsOnServer(ana, ['✓ 1 leite', '1 pão'])
  })

  test('a row’s note and recipes share one line', async t => {
    const recipe = (title: string, line: string) => `${title}\nIngredientes para 4 pessoas\n${line}\n200 g arroz`
    const { page, ana, rui } = await openFamilyList(t, site, ['sal'], { viewport: { width: 360, height: 740 } })
    await rui.type(recipe('Bacalhau com natas da avó', '2 cebolas'))
    await rui.type(recipe('Frango estufado com ervilhas', '1 cebola'))
    await ana.addItem({ tipo: 'mel', local: '' }, { note: 'sem\nnozes' })
    await page.reload()
    const readHeight = async (name: string) => (await locateRow(page, name).boundingBox())?.height
    await locateRow(page, 'cebolas').getByText('para 2 receitas').waitFor()
    assert.deepEqual([await readHeight('cebolas'), await readHeight('mel')], [44, 44])
    await expectText(locateRow(page, 'mel').locator('.m'), 'sem\nnozes')
  })

  test('the notice of a double purchase is on its own list and in the overview, but not on another list', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['alho', 'pão'], { blocksEventStream: true })
    const other = await createListViaForm(ana, 'Obras')
    await rui.tick('alho')
    await locateItemCheckbox(page, 'alho').tap()
    await locateNoticeByText(page, 'alho').waitFor()
    await page.goto(`/listas/${other}/`)
    await submitQuickEntry(page, 'pregos')
    await locateRow(page, 'pregos').waitFor()
    assert.equal(await page.locator('#questions p').count(), 0)
    for (const path of ['/listas/', '/carrinho/']) {
      await page.goto(path)
      await locateNoticeByText(page, 'alho').waitFor()
    }
  })
})
