import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { goOffline, openFamilyList } from './family.ts'
import { locateQuickEntryField } from './list-page.ts'
import { clickButton, expectUnsentChangeCount } from './outbox.ts'

const UNDO = translateToPortuguese('undo.button')
const PASTE = '1 cebola\n2 ovos\n200 g farinha'

describe('a paste that needs attention', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  async function paste(t: TestContext, text: string, isOffline = false) {
    const { page, ana } = await openFamilyList(t, site, ['12 ovos', 'sal'], { viewport: { width: 360, height: 700 } })
    if (isOffline) await goOffline(page)
    await locateQuickEntryField(page).fill(text)
    await page.keyboard.press('Enter')
    if (isOffline) {
      await expectUnsentChangeCount(page, 1)
      await page.context().setOffline(false)
    }
    const [toast, notice] = [page.locator('toast-region'), page.locator('#questions p.wrong')]
    await notice.waitFor()
    const expectAlert = (type: string) =>
      toast.getByText(translateToPortuguese('list.js.seeNotice', { type })).waitFor()
    async function expectUndone(): Promise<void> {
      await notice.waitFor({ state: 'detached' })
      await eventually(async () =>
        assert.deepEqual((await ana.items()).map(({ tipo }) => tipo).sort(), ['ovos', 'sal'])
      )
    }
    return { page, toast, notice, expectAlert, expectUndone }
  }

  for (const isOffline of [false, true]) {
    test(`names the listed item, and is undone from the toast${isOffline ? ' after a reconnect' : ''}`, async t => {
      const { toast, expectAlert, expectUndone } = await paste(t, PASTE, isOffline)
      await expectAlert('ovos')
      await clickButton(toast, UNDO)
      await expectUndone()
    })
  }

  test('is undone from its notice after a reload', async t => {
    const { page, notice, expectAlert, expectUndone } = await paste(t, PASTE)
    await expectAlert('ovos')
    await page.reload()
    await clickButton(notice, UNDO)
    await expectUndone()
  })

  test('names the item whose amount was not added, and has no Undo if nothing changed', async t => {
    const { page, expectAlert } = await paste(t, 'sal\n2 ovos')
    await expectAlert('ovos')
    assert.equal(await page.getByRole('button', { name: UNDO }).count(), 0)
  })

  test('names the doubtful line after a reconnect', async t => {
    const { expectAlert } = await paste(t, 'arroz\nqueijo 3,50', true)
    await expectAlert('queijo 3,50')
  })
})
