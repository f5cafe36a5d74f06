import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage } from './browser.ts'
import { expectItemsOnServer, locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'
import { dropAllRequests, expectUnsentChangeCount, openCachedPage, openListBehindTestProxy } from './outbox.ts'

const locateButton = (page: Page, name: string) => page.locator('entry-preview').getByRole('button', { name })
const readPreviewItems = async (page: Page) =>
  (await page.locator('entry-preview label').allTextContents()).map(text => text.trim())

describe('the choices of the preview', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('make one heading a note and drop another, and keep the focus and the other lines', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { viewport: { width: 360, height: 1100 } })
    await locateQuickEntryField(page).fill('# Spar\n- mel\n\n# Terça\n- chá\n\n# Festa\n- velas\n- bolo @Zé')
    await locateButton(page, 'Deixar de fora: Terça').click()
    await locateButton(page, 'É uma nota: Festa').press('Enter')
    assert.equal(await page.locator('[aria-pressed="true"]:focus').textContent(), 'É uma nota')
    assert.deepEqual(await readPreviewItems(page), ['mel @Spar', 'chá', 'velas Festa', 'bolo Festa · @Zé'])
    assert.equal(await page.locator('entry-preview .note').count(), 1)
    for (const find of [findAxeViolations, findSmallTapTargets, findOverflowingElements])
      assert.deepEqual(await find(page), [])
    await locateQuickEntryButton(page).click()
    await expectItemsOnServer(client, ['1 mel', '1 chá', '1 velas', '1 bolo'])
    assert.deepEqual((await client.items()).map(({ local }) => local).sort(), ['', '', 'Spar', 'Zé'])
  })

  test('drop a greeting, and send the plain text once that is reverted', async t => {
    const { page } = await signUpAndOpenListPage(t, site)
    const text = 'Podes trazer isto:\n- mel\n  > puro\n- chá'
    await locateQuickEntryField(page).fill(text)
    await locateButton(page, 'Deixar de fora').click()
    assert.deepEqual(await readPreviewItems(page), ['mel puro', 'chá'])
    await locateButton(page, 'Deixar de fora').click()
    // Until the server has responded, Add sends the previewed items too.
    await eventually(async () => assert.ok(await page.evaluate(`!document.querySelector('entry-preview').isWaiting`)))
    const [request] = await Promise.all([
      page.waitForRequest(/\/listas\/\d+\/$|\/carrinho\/$/),
      locateQuickEntryButton(page).click()
    ])
    assert.deepEqual([request.postDataJSON().entry, request.postDataJSON().chosen], [text, undefined])
  })

  test('store the previewed total of one typed line, also offline, and are remembered', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow', items: [] })
    dropAllRequests(proxy)
    await openCachedPage(page)
    await locateQuickEntryField(page).pressSequentially('80 guardanapos 2,40€')
    const status = page.locator('entry-preview').getByRole('status')
    await locateButton(page, 'cada').waitFor()
    await locateButton(page, 'cada').click()
    assert.match(await status.innerText(), /192,00/)
    assert.equal(await page.locator('entry-preview .note').count(), 0)
    await page.locator('entry-preview [value="all"]').click()
    assert.doesNotMatch(await status.innerText(), /192,00/)
    await locateQuickEntryField(page).press('Enter')
    await expectUnsentChangeCount(page, 1)
    proxy.intercept(() => undefined)
    await page.reload()
    await expectItemsOnServer(client, ['80 guardanapos'])
    const { text } = await client.get('/carrinho/')
    assert.match(text, /2,40/)
    assert.doesNotMatch(text, /192,00/)
    await locateQuickEntryField(page).fill('40 guardanapos 1,50€')
    await page
      .locator('quick-hints')
      .getByText(/^1,50\s€$/)
      .waitFor()
  })
})
