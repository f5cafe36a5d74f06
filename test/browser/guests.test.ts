import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { waitForPageCondition } from '../helper/page-condition.ts'
import { createInvitationLinkViaForm, createSignedInClient, eventually, setUpSuiteSite } from '../helper.ts'
import { expectFocus, findCoveredElements, recordLiveRegionTexts } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import { expectItemsOnServer, locateItemCheckbox } from './list-page.ts'
import { expectAllSavedMessage, expectNeedLookMessage, expectUnsentChangeCount, locateNoticeByText } from './outbox.ts'

describe('the guest view of a list', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens a guest's page whose clock only the test advances. */
  async function openWithPausedClock(t: TestContext, options: Parameters<typeof openIsolatedPage>[2] = {}) {
    const ana = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const page = await openIsolatedPage(t, site, options)
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    await page.clock.install()
    await page.clock.pauseAt(Date.now() + 60_000)
    await page.goto(link)
    return { ana, page, link }
  }

  test("shows live updates, preserves the guest's input, and closes when the link is revoked", async t => {
    const ana = await createSignedInClient(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    const page = await openIsolatedPage(t, site, {
      viewport: { width: 360, height: 740 },
      isMobile: true,
      hasTouch: true
    })
    await page.goto(link)
    await page.getByLabel(translateToPortuguese('quick.label')).fill('ov')
    await locateItemCheckbox(page, 'Leite').check()

    const getAnnouncements = await recordLiveRegionTexts(page, '#others')
    const [salt] = await ana.items()
    await ana.postJson('/carrinho/marcar', { done: [salt?.id], open: [] })
    await ana.addItem({ tipo: 'Chá' })
    await page.locator('.unread', { hasText: 'Chá' }).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('news.js.added', { names: 'Chá' }) }).waitFor()
    await page.locator('.done').getByText('Sal', { exact: true }).waitFor()
    for (const type of [/Chá/, /Sal/]) await eventually(async () => assert.match(await getAnnouncements(), type))
    assert.ok(await locateItemCheckbox(page, 'Leite').isChecked(), 'the guest’s own tick stays')
    assert.equal(await page.getByLabel(translateToPortuguese('quick.label')).inputValue(), 'ov')

    await page.locator('.done').getByText('Leite', { exact: true }).waitFor()
    // The focus does not follow the ticked row into the basket.
    await expectFocus(locateItemCheckbox(page, 'Pão'))
    assert.deepEqual((await ana.items()).flatMap(item => ('done' in item && item.done ? [item.tipo] : [])).sort(), [
      'Leite',
      'Sal'
    ])

    await ana.get('/carrinho/partilhar')
    const [, id = ''] = /revogar">.*?name="id" value="([\w-]+)"/s.exec(ana.page) ?? []
    assert.equal((await ana.post('/carrinho/partilhar/revogar', { id })).status, 303)
    await page.getByText(translateToPortuguese('linkClosed.title')).waitFor()
  })

  for (const blocksEventStream of [false, true]) {
    test(`shows a change without ${blocksEventStream ? 'its event stream' : 'waiting for a timer'}`, async t => {
      const ana = await createSignedInClient(t, site.server)
      const page = await openIsolatedPage(t, site, { blocksEventStream })
      if (!blocksEventStream) await page.addInitScript('window.setTimeout = () => 0')
      await page.goto(await createInvitationLinkViaForm(ana, { guest: '1' }))
      await ana.addItem({ tipo: 'Chá' })
      await locateItemCheckbox(page, 'Chá').waitFor()
    })
  }

  test('ignores a tap on a row that has just moved', async t => {
    const { ana, page } = await openWithPausedClock(t)
    await ana.addItem({ tipo: 'Chá' })
    const box = locateItemCheckbox(page, 'Chá')
    await box.click()
    assert.equal(await box.isChecked(), false)
    await page.clock.runFor(500)
    await box.click()
    await expectItemsOnServer(ana, ['5 Leite', '✓ 5 Chá'])
  })

  test('holds the rows while a finger is down, however long', async t => {
    const { ana, page } = await openWithPausedClock(t)
    await page.locator('#list h2').first().dispatchEvent('pointerdown')
    await ana.addItem({ tipo: 'Chá' })
    await page.clock.runFor(6_000)
    await page.waitForTimeout(300)
    assert.equal(await locateItemCheckbox(page, 'Chá').count(), 0)
    await page.locator('#list h2').first().dispatchEvent('pointerup')
    await page.clock.runFor(6_000)
    await locateItemCheckbox(page, 'Chá').waitFor()
  })

  test('ends the pause after a tap when the guest types', async t => {
    const { ana, page } = await openWithPausedClock(t)
    await locateItemCheckbox(page, 'Leite').press('Shift')
    await page.getByLabel(translateToPortuguese('quick.label')).fill('ov')
    await ana.addItem({ tipo: 'Chá' })
    await locateItemCheckbox(page, 'Chá').waitFor()
  })

  test('waits 30 s after a failed poll', async t => {
    const { page, link } = await openWithPausedClock(t, { blocksEventStream: true, allowsNetworkErrors: true })
    let polls = 0
    await page.route(`**${link}`, route => {
      polls += 1
      return route.fulfill({ status: 429 })
    })
    await page.clock.runFor(5_000)
    await eventually(async () => assert.equal(polls, 1))
    await page.clock.runFor(29_000)
    await page.waitForTimeout(300)
    assert.equal(polls, 1)
    await eventually(async () => {
      await page.clock.runFor(1_000)
      assert.ok(polls > 1)
    })
  })

  test('dispatches `rows-updated` at once for a tick and again for the fresh list, like the member view', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Leite' }, { tipo: 'Pão' }] })
    const link = await createInvitationLinkViaForm(client, { guest: '1' })
    for (const path of ['/carrinho/', link]) {
      await page.goto(path)
      const isImmediate = await page.evaluate(`{
        let count = 0
        const box = document.querySelector('#list li input:not(:checked)')
        document.addEventListener('rows-updated', () => {
          count += 1
          window.hasSeenBasket = document.querySelector('.done input[value="' + box.value + '"]') !== null
        })
        box.click()
        count > 0
      }`)
      assert.ok(isImmediate, path)
      await waitForPageCondition(page, 'window.hasSeenBasket')
    }
  })

  test('saves each tick, retries failed ticks across a reload, and reports a tick of a removed item', async t => {
    const ana = await createSignedInClient(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const page = await openIsolatedPage(t, site, { baseURL: proxy.url, allowsNetworkErrors: true })
    await page.goto(await createInvitationLinkViaForm(ana, { guest: '1' }))
    assert.equal(await page.getByRole('button', { name: translateToPortuguese('list.save') }).count(), 0)
    await locateItemCheckbox(page, 'Leite').check()
    await expectItemsOnServer(ana, ['✓ 5 Leite', '5 Pão', '5 Sal'])

    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    for (const name of ['Pão', 'Sal']) await locateItemCheckbox(page, name).check()
    await expectUnsentChangeCount(page, 2)
    await page.reload()
    await expectUnsentChangeCount(page, 2)
    assert.ok(await locateItemCheckbox(page, 'Pão').isChecked())
    await ana.postJson('/apagar_artigo', { id: (await ana.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    proxy.intercept()
    await expectNeedLookMessage(page, 1)
    await locateNoticeByText(page, 'Sal').waitFor()
    await expectItemsOnServer(ana, ['✓ 5 Leite', '✓ 5 Pão'])
  })

  test('keeps the text of an addition that gets no response, and adds it once when it is sent again', async t => {
    const ana = await createSignedInClient(t, site.server)
    const page = await openIsolatedPage(t, site, { allowsNetworkErrors: true })
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    await page.goto(link)
    const field = page.getByLabel(translateToPortuguese('quick.label'))
    const error = page.getByText(translateToPortuguese('guest.js.needsConnection'))
    await page.context().setOffline(true)
    await field.fill('2 ovos')
    await field.press('Enter')
    await error.waitFor()
    assert.equal(await field.inputValue(), '2 ovos')

    await page.context().setOffline(false)
    await field.press('Enter')
    await locateItemCheckbox(page, 'ovos').waitFor()
    await page.locator('toast-region').getByText(/ovos/).waitFor()
    assert.deepEqual([await field.inputValue(), await error.count(), await page.locator('.unread').count()], ['', 0, 0])
    await expectItemsOnServer(ana, ['2 ovos'])

    // The same text is a new addition, not a replay.
    await ana.postJson('/apagar_artigo', { id: (await ana.items())[0]?.id })
    await field.fill('2 ovos')
    await field.press('Enter')
    await expectItemsOnServer(ana, ['2 ovos'])
  })

  test('shows why an addition was rejected, and keeps its text', async t => {
    const ana = await createSignedInClient(t, site.server)
    const page = await openIsolatedPage(t, site)
    await page.goto(await createInvitationLinkViaForm(ana, { guest: '1' }))
    const field = page.getByLabel(translateToPortuguese('quick.label'))
    await field.fill('x'.repeat(600))
    await field.press('Enter')
    await page.locator('#f-entry[aria-invalid="true"]').waitFor()
    assert.equal(await field.inputValue(), 'x'.repeat(600))
  })

  test('holds back an addition while a tick of the same item is pending', async t => {
    const ana = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const page = await openIsolatedPage(t, site, { baseURL: proxy.url, allowsNetworkErrors: true })
    await page.goto(await createInvitationLinkViaForm(ana, { guest: '1' }))
    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    await locateItemCheckbox(page, 'Leite').check()
    await expectUnsentChangeCount(page, 1)
    const field = page.getByLabel(translateToPortuguese('quick.label'))
    await field.fill('2 leite')
    await field.press('Enter')
    await page.getByText(translateToPortuguese('guest.js.tickFirst', { type: 'Leite' })).waitFor()
    assert.equal(await field.inputValue(), '2 leite')
    proxy.intercept()
    await expectAllSavedMessage(page)
    await field.press('Enter')
    await expectItemsOnServer(ana, ['2 Leite', '✓ 5 Leite'])
  })

  test('does not resend a tick with an addition after another user has unticked the item', async t => {
    const ana = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const page = await openIsolatedPage(t, site, { allowsNetworkErrors: true })
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    await page.goto(link)
    await page.route(`**${link}`, route => (route.request().method() === 'GET' ? route.abort() : route.continue()))
    await locateItemCheckbox(page, 'Leite').check()
    await expectItemsOnServer(ana, ['✓ 5 Leite'])
    await ana.postJson('/carrinho/marcar', { done: [], open: [(await ana.items())[0]?.id] })
    await page.getByLabel(translateToPortuguese('quick.label')).fill('ovos')
    await page.keyboard.press('Enter')
    await expectItemsOnServer(ana, ['5 Leite', '1 ovos'])
  })

  test('without JavaScript, has a full-width save button that does not cover the last row, like the member view', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const viewport = { width: 360, height: 740 }
    const { page, client } = await signUpAndOpenListPage(t, site, { items, viewport, javaScriptEnabled: false })
    const link = await createInvitationLinkViaForm(client, { guest: '1' })
    for (const path of ['/carrinho/', link]) {
      await page.goto(path)
      const button = page.getByRole('button', { name: translateToPortuguese('list.save') })
      assert.ok(Number((await button.boundingBox())?.width) >= viewport.width - 16, path)
      await page.locator('.foot').scrollIntoViewIfNeeded()
      assert.deepEqual(await findCoveredElements(page, '#list li:last-child input'), [], path)
    }
  })
})
