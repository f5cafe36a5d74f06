import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { startHttpProxy } from '../helper/http-proxy.ts'
import { createInvitationLink } from '../helper/invitations.ts'
import { signedIn } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectFocus,
  expectSavedItems,
  expectSentSummary,
  findCoveredElements,
  itemCheckbox,
  openList,
  openPage,
  recordAnnouncements,
  sharedBrowserSite,
  translate
} from './browser.ts'
import { expectPendingCount, noticeWithText } from './outbox.ts'

describe('the guest view of a list', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test("shows live updates, preserves the guest's input, and closes when the link is revoked", async t => {
    const ana = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const link = await createInvitationLink(ana, { guest: '1' })
    const page = await openPage(t, site, { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true })
    await page.goto(link)
    await page.getByLabel(translate('quick.label')).fill('ov')
    await itemCheckbox(page, 'Leite').check()

    const getAnnouncements = await recordAnnouncements(page, '#others')
    const [salt] = await ana.items()
    await ana.postJson('/carrinho/marcar', { done: [salt?.id], open: [] })
    await ana.addItem({ tipo: 'Chá' })
    await itemCheckbox(page, 'Chá').waitFor()
    await page.locator('.done').getByText('Sal', { exact: true }).waitFor()
    for (const type of [/Chá/, /Sal/]) assert.match(await getAnnouncements(), type)
    assert.ok(await itemCheckbox(page, 'Leite').isChecked(), 'the guest’s own tick stays')
    await expectFocus(itemCheckbox(page, 'Leite'))
    assert.equal(await page.getByLabel(translate('quick.label')).inputValue(), 'ov')

    await page.locator('.done').getByText('Leite', { exact: true }).waitFor()
    assert.deepEqual((await ana.items()).flatMap(item => ('done' in item && item.done ? [item.tipo] : [])).sort(), [
      'Leite',
      'Sal'
    ])

    await ana.get('/carrinho/partilhar')
    const [, id = ''] = /revogar">.*?name="id" value="([\w-]+)"/s.exec(ana.page) ?? []
    assert.equal((await ana.post('/carrinho/partilhar/revogar', { id })).status, 303)
    await page.getByText(translate('linkClosed.title')).waitFor()
  })

  test('saves each tick, retries failed ticks across a reload, and reports a tick of a removed item', async t => {
    const ana = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const proxy = await startHttpProxy(t, site.server.port)
    const page = await openPage(t, site, { baseURL: proxy.url, allowsNetworkErrors: true })
    await page.goto(await createInvitationLink(ana, { guest: '1' }))
    assert.equal(await page.getByRole('button', { name: translate('list.save') }).count(), 0)
    await itemCheckbox(page, 'Leite').check()
    await expectSavedItems(ana, ['✓ 5 Leite', '5 Pão', '5 Sal'])

    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    for (const name of ['Pão', 'Sal']) await itemCheckbox(page, name).check()
    await expectPendingCount(page, 2)
    await page.reload()
    await expectPendingCount(page, 2)
    assert.ok(await itemCheckbox(page, 'Pão').isChecked())
    await ana.postJson('/apagar_artigo', { id: (await ana.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    proxy.intercept()
    await expectSentSummary(page, 2, 1)
    await noticeWithText(page, 'Sal').waitFor()
    await expectSavedItems(ana, ['✓ 5 Leite', '✓ 5 Pão'])
  })

  test('holds back an addition while a tick of the same item is pending', async t => {
    const ana = await signedIn(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const proxy = await startHttpProxy(t, site.server.port)
    const page = await openPage(t, site, { baseURL: proxy.url, allowsNetworkErrors: true })
    await page.goto(await createInvitationLink(ana, { guest: '1' }))
    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    await itemCheckbox(page, 'Leite').check()
    await expectPendingCount(page, 1)
    const field = page.getByLabel(translate('quick.label'))
    await field.fill('2 leite')
    await field.press('Enter')
    await page.getByText(translate('list.js.tickFirst', { type: 'Leite' })).waitFor()
    assert.equal(await field.inputValue(), '2 leite')
    proxy.intercept()
    await expectSentSummary(page, 1)
    await field.press('Enter')
    await expectSavedItems(ana, ['2 Leite'])
  })

  test('does not resend a tick with an addition after another user has unticked the item', async t => {
    const ana = await signedIn(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const page = await openPage(t, site, { allowsNetworkErrors: true })
    const link = await createInvitationLink(ana, { guest: '1' })
    await page.goto(link)
    await page.route(`**${link}`, route =>
      route.request().resourceType() === 'fetch' ? route.abort() : route.continue()
    )
    await itemCheckbox(page, 'Leite').check()
    await expectSavedItems(ana, ['✓ 5 Leite'])
    await ana.postJson('/carrinho/marcar', { done: [], open: [(await ana.items())[0]?.id] })
    await page.getByLabel(translate('quick.label')).fill('ovos')
    await page.keyboard.press('Enter')
    await expectSavedItems(ana, ['5 Leite', '1 ovos'])
  })

  test('without JavaScript, has a full-width save button that does not cover the last row, like the member view', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const viewport = { width: 360, height: 740 }
    const { page, client } = await openList(t, site, { items, viewport, javaScriptEnabled: false })
    const link = await createInvitationLink(client, { guest: '1' })
    for (const path of ['/carrinho/', link]) {
      await page.goto(path)
      const button = page.getByRole('button', { name: translate('list.save') })
      assert.ok(Number((await button.boundingBox())?.width) >= viewport.width - 16, path)
      await page.locator('.foot').scrollIntoViewIfNeeded()
      assert.deepEqual(await findCoveredElements(page, '#list li:last-child input'), [], path)
    }
  })
})
