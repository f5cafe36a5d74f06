import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  BROWSER_SUITE_OPTIONS,
  expectListRows,
  openAddItemForm,
  openList,
  quantityField,
  quickEntryField,
  sharedBrowserSite
} from './browser.ts'

describe('IME composition', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test("Enter and ArrowUp do not trigger the page's actions when only keyCode 229 marks the composition", async t => {
    const { page } = await openList(t, site)
    const keyboard = await page.context().newCDPSession(page)
    /** Presses a key as Safari reports it: the composition has already ended when keydown fires. */
    const pressComposing = (key: string) =>
      keyboard.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, code: key, windowsVirtualKeyCode: 229 })
    const sent: string[] = []
    page.on('request', request => void (request.method() === 'POST' && sent.push(request.url())))

    await quickEntryField(page).fill('牛乳')
    await pressComposing('Enter')
    assert.equal(await quickEntryField(page).inputValue(), '牛乳')
    assert.deepEqual(sent, [])
    await quickEntryField(page).press('Enter')
    await expectListRows(page, ['1 牛乳 Em qualquer loja'])

    await openAddItemForm(page)
    await quantityField(page).focus()
    await pressComposing('ArrowUp')
    assert.equal(await quantityField(page).inputValue(), '1')
    await quantityField(page).press('ArrowUp')
    assert.equal(await quantityField(page).inputValue(), '2')
  })
})
