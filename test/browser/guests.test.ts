import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { httpProxy } from '../helper/http-proxy.ts'
import { invite } from '../helper/invitations.ts'
import { signedIn } from '../helper.ts'
import {
  browserSite,
  coveredElements,
  noteSaid,
  openList,
  openPage,
  say,
  seeFocus,
  seeSaved,
  seeSent,
  suiteOptions,
  tickBox
} from './browser.ts'
import { notice, seeWaiting } from './outbox.ts'

describe('a list that a guest has open', suiteOptions, () => {
  const site = browserSite()

  test('shows what others do, keeps what the guest has typed, and ends with its link', async t => {
    const ana = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const link = await invite(ana, { guest: '1' })
    const page = await openPage(t, site, { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true })
    await page.goto(link)
    await page.getByLabel(say('quick.label')).fill('ov')
    await tickBox(page, 'Leite').check()

    const said = await noteSaid(page, '#others')
    const [salt] = await ana.items()
    await ana.postJson('/carrinho/marcar', { done: [salt?.id], open: [] })
    await ana.addItem({ tipo: 'Chá' })
    await tickBox(page, 'Chá').waitFor()
    await page.locator('.done').getByText('Sal', { exact: true }).waitFor()
    for (const type of [/Chá/, /Sal/]) assert.match(await said(), type)
    assert.ok(await tickBox(page, 'Leite').isChecked(), 'the guest’s own tick stays')
    await seeFocus(tickBox(page, 'Leite'))
    assert.equal(await page.getByLabel(say('quick.label')).inputValue(), 'ov')

    await page.locator('.done').getByText('Leite', { exact: true }).waitFor()
    assert.deepEqual((await ana.items()).flatMap(item => ('done' in item && item.done ? [item.tipo] : [])).sort(), [
      'Leite',
      'Sal'
    ])

    await ana.get('/carrinho/partilhar')
    const [, id = ''] = /revogar">.*?name="id" value="([\w-]+)"/s.exec(ana.page) ?? []
    assert.equal((await ana.post('/carrinho/partilhar/revogar', { id })).status, 303)
    await page.getByText(say('linkClosed.title')).waitFor()
  })

  test('saves each tick, retries one that fails across a reload, and reports one that cannot be done', async t => {
    const ana = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await ana.addItem({ tipo })
    const proxy = await httpProxy(t, site.server.port)
    const page = await openPage(t, site, { baseURL: proxy.url, losesConnections: true })
    await page.goto(await invite(ana, { guest: '1' }))
    assert.equal(await page.getByRole('button', { name: say('list.save') }).count(), 0)
    await tickBox(page, 'Leite').check()
    await seeSaved(ana, ['✓ 5 Leite', '5 Pão', '5 Sal'])

    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    for (const name of ['Pão', 'Sal']) await tickBox(page, name).check()
    await seeWaiting(page, 2)
    await page.reload()
    await seeWaiting(page, 2)
    assert.ok(await tickBox(page, 'Pão').isChecked())
    await ana.postJson('/apagar_artigo', { id: (await ana.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    proxy.intercept()
    await seeSent(page, 2, 1)
    await notice(page, 'Sal').waitFor()
    await seeSaved(ana, ['✓ 5 Leite', '✓ 5 Pão'])
  })

  test('keeps an addition back while a tick of the same item waits', async t => {
    const ana = await signedIn(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const proxy = await httpProxy(t, site.server.port)
    const page = await openPage(t, site, { baseURL: proxy.url, losesConnections: true })
    await page.goto(await invite(ana, { guest: '1' }))
    proxy.intercept(({ url }) => (/\/(marcar|eventos)$/.test(String(url)) ? 'drop' : undefined))
    await tickBox(page, 'Leite').check()
    await seeWaiting(page, 1)
    const field = page.getByLabel(say('quick.label'))
    await field.fill('2 leite')
    await field.press('Enter')
    await page.getByText(say('list.js.tickFirst', { type: 'Leite' })).waitFor()
    assert.equal(await field.inputValue(), '2 leite')
    proxy.intercept()
    await seeSent(page, 1)
    await field.press('Enter')
    await seeSaved(ana, ['2 Leite'])
  })

  test('adds without repeating a tick that somebody has taken back', async t => {
    const ana = await signedIn(t, site.server)
    await ana.addItem({ tipo: 'Leite' })
    const page = await openPage(t, site, { losesConnections: true })
    const link = await invite(ana, { guest: '1' })
    await page.goto(link)
    await page.route(`**${link}`, route =>
      route.request().resourceType() === 'fetch' ? route.abort() : route.continue()
    )
    await tickBox(page, 'Leite').check()
    await seeSaved(ana, ['✓ 5 Leite'])
    await ana.postJson('/carrinho/marcar', { done: [], open: [(await ana.items())[0]?.id] })
    await page.getByLabel(say('quick.label')).fill('ovos')
    await page.keyboard.press('Enter')
    await seeSaved(ana, ['5 Leite', '1 ovos'])
  })

  test('has its button that saves below the last row, and no half of a row beside it, as the list of a member', async t => {
    const items = Array.from({ length: 20 }, (_, n) => ({ tipo: `Artigo ${n}` }))
    const viewport = { width: 360, height: 740 }
    const { page, client } = await openList(t, site, { items, viewport, javaScriptEnabled: false })
    const link = await invite(client, { guest: '1' })
    for (const path of ['/carrinho/', link]) {
      await page.goto(path)
      const button = page.getByRole('button', { name: say('list.save') })
      assert.ok(Number((await button.boundingBox())?.width) >= viewport.width - 16, path)
      await page.locator('.foot').scrollIntoViewIfNeeded()
      assert.deepEqual(await coveredElements(page, '#list li:last-child input'), [], path)
    }
  })
})
