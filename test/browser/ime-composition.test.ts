import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage } from './browser.ts'
import { expectListRows, locateQuantityField, locateQuickEntryField, openAddItemForm } from './list-page.ts'

describe('IME composition', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test("Enter and ArrowUp do not trigger the page's actions when only keyCode 229 marks the composition", async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const keyboard = await page.context().newCDPSession(page)
    /** Presses a key as Safari reports it: the composition has already ended when keydown fires. */
    const pressComposing = (key: string) =>
      keyboard.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, code: key, windowsVirtualKeyCode: 229 })
    const sent: string[] = []
    page.on('request', request => void (request.method() === 'POST' && sent.push(request.url())))

    await locateQuickEntryField(page).fill('牛乳')
    await pressComposing('Enter')
    assert.equal(await locateQuickEntryField(page).inputValue(), '牛乳')
    assert.deepEqual(sent, [])
    await locateQuickEntryField(page).press('Enter')
    await expectListRows(page, ['1 牛乳 Em qualquer loja'])

    await openAddItemForm(page)
    await locateQuantityField(page).focus()
    await pressComposing('ArrowUp')
    assert.equal(await locateQuantityField(page).inputValue(), '1')
    await locateQuantityField(page).press('ArrowUp')
    assert.equal(await locateQuantityField(page).inputValue(), '2')
  })
})
