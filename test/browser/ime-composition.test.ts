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

describe('a word that is being composed', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test('is taken by the Enter key, and not sent by it, also where the browser says so by the code 229 alone', async t => {
    const { page } = await openList(t, site)
    const keyboard = await page.context().newCDPSession(page)
    /** As Safari has it: the composition has ended when the key is told of. */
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
