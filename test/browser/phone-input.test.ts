// What Safari on iOS needs from the page, as far as Chromium can show it.

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page, Route } from 'playwright-core'
import { eventually, generateTestJpeg, setUpSuiteSite } from '../helper.ts'
import { expectFocus } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage } from './browser.ts'
import { expectItemsOnServer, loadEntryParser, locateQuickEntryField, openRowEditor } from './list-page.ts'

/** Types a line and presses Enter. Returns its request, which waits until the test continues it. */
async function submitAndHold(page: Page, text: string): Promise<Route> {
  const held = new Promise<Route>(resolve => {
    void page.route('**/*', route => (route.request().method() === 'POST' ? resolve(route) : route.continue()))
  })
  await locateQuickEntryField(page).fill(text)
  await page.keyboard.press('Enter')
  return held
}

describe('input on a phone', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('the field stays editable and focused during an addition, and keeps what is typed meanwhile', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site)
    const field = locateQuickEntryField(page)
    const request = await submitAndHold(page, 'leite')
    assert.ok(await field.isEditable())
    // A double tap.
    await page.keyboard.press('Enter')
    await page.keyboard.type('ovos')
    await request.continue()
    await page.locator('toast-region .success').waitFor()
    await expectFocus(field)
    assert.equal(await field.inputValue(), 'ovos')
    await expectItemsOnServer(client, ['1 leite'])
  })

  test('a rejected text returns to the field, above what was typed meanwhile', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    // Without timers the response is never late, which would put the text into a notice instead.
    await page.evaluate('window.setTimeout = () => 0; 0')
    const tooLong = 'x'.repeat(600)
    const request = await submitAndHold(page, tooLong)
    await page.keyboard.type('ovos')
    await request.continue()
    await page.locator('#f-entry[aria-invalid="true"]').waitFor()
    assert.equal(await locateQuickEntryField(page).inputValue(), `${tooLong}\novos`)
  })

  test("the menu's height leaves out the browser's bars", async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const heights = await page.evaluate<string[]>(`Array.from(document.styleSheets)
      .flatMap(sheet => Array.from(sheet.cssRules, rule => rule.style?.maxHeight ?? ''))
      .filter(height => height.includes('vh'))`)
    assert.notEqual(heights.length, 0)
    for (const height of heights) assert.match(height, /dvh/)
  })

  test('the offline picture field does not ask for HEIC, and converts one that the browser can read', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Leite' }], allowsNetworkErrors: true })
    await loadEntryParser(page)
    // Chromium reads no HEIC, so this is a JPEG with that type. The padding makes any conversion the larger file.
    await page.evaluate(`HTMLCanvasElement.prototype.toBlob = (toBlob => function (callback, type) {
      toBlob.call(this, blob => callback(new Blob([blob, new Uint8Array(100000)], { type })), type)
    })(HTMLCanvasElement.prototype.toBlob)`)
    await page.context().setOffline(true)
    const input = (await openRowEditor(page, 'Leite')).locator('[type="file"]')
    assert.equal(await input.getAttribute('accept'), 'image/jpeg,image/png,image/webp')
    await page.evaluate(`FormData.prototype.append = (append => function (name, value, ...rest) {
      if (value instanceof Blob) window.sentType = value.type
      append.call(this, name, value, ...rest)
    })(FormData.prototype.append); 0`)
    const buffer = await generateTestJpeg({ width: 64, height: 48 })
    await input.setInputFiles({ name: 'IMG_0001.HEIC', mimeType: 'image/heic', buffer })
    await eventually(async () => assert.equal(await page.evaluate('window.sentType'), 'image/jpeg'))
  })
})
