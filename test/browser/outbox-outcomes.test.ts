import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { httpProxy } from '../helper/http-proxy.ts'
import { join, setRole } from '../helper/invitations.ts'
import { cli, restoredBackup, signedIn, startServer } from '../helper.ts'
import {
  axeFindings,
  browserSite,
  noteSaid,
  openList,
  quickField,
  removeItem,
  say,
  seeList,
  seeNothingWaits,
  seeSaved,
  seeSent,
  suiteOptions,
  tickBox
} from './browser.ts'
import {
  accountOf,
  add,
  disconnect,
  items,
  notice,
  openBehindProxy,
  press,
  readEntries,
  seeWaiting,
  storeEntries,
  syncInBackground,
  waitUntilTappable
} from './outbox.ts'

const untouched = ['5 Sal', '5 Pão', '5 Leite', '5 Ovos']

describe('the outcome of a waiting change', suiteOptions, () => {
  const site = browserSite()

  for (const sender of ['the page', 'the service worker']) {
    test(`a quantity that was not added stays a question across reloads, when ${sender} sent it`, async t => {
      const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
      disconnect(proxy)
      await add(page, '12 peras')
      await seeWaiting(page, 1)
      await add(page, 'doce')
      await seeWaiting(page, 2)
      await client.addItem({ tipo: 'peras', quantidade: 2 })
      if (sender !== 'the page') await page.goto('about:blank')
      proxy.intercept()
      if (sender === 'the page') await seeSent(page, 2, 1)
      else await syncInBackground(page, proxy.url)
      await seeSaved(client, [...untouched, '2 peras', '1 doce'])

      await page.goto('/carrinho/')
      const question = notice(page, say('flash.againAmount', { type: 'peras', amount: '2' }))
      await question.waitFor()
      assert.deepEqual(await axeFindings(page), [])
      await press(question, say('offer.quantity', { amount: '12' }))
      await seeSaved(client, [...untouched, '12 peras', '1 doce'])
      await question.waitFor({ state: 'detached' })
    })
  }

  test('every change that was counted as waiting is counted as sent', async t => {
    const { page, proxy } = await openBehindProxy(t, site)
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    const said = await noteSaid(page, 'outbox-state')
    // The second tick is made while the first one's successful try is under way, so no try of its own fails.
    const isTicked = new Promise<void>(resolve => {
      const tickBread = async (route: Route) => {
        proxy.intercept()
        await tickBox(page, 'Pão').click()
        await route.continue().then(resolve)
      }
      void page.route('**/marcar', tickBread, { times: 1 })
    })
    await isTicked
    await seeNothingWaits(page)
    const texts = (await said()).split('\n')
    const [one, two] = [1, 2].map(count => say('list.js.sent', { sent: count, saved: count }))
    const expected = texts.includes(say('list.js.unsentCount', { count: 2 })) ? [two] : [one, two]
    assert.ok(expected.includes(texts.findLast(Boolean)), texts.join(' → '))
  })

  test('signing out deletes the receipts, and keeps what waits', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    await tickBox(page, 'Leite').click()
    await seeSaved(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
    await seeNothingWaits(page)
    proxy.intercept(({ url }) => (url?.endsWith('/marcar') ? 'drop' : undefined))
    await tickBox(page, 'Pão').click()
    await seeWaiting(page, 1)
    await page.goto('/logout')
    const signOut = page.locator('main').getByRole('button', { name: say('nav.logout') })
    await signOut.click()
    await page.getByText(say('logout.waiting')).waitFor()
    await signOut.click()
    await page.waitForURL(url => url.pathname !== '/logout')
    assert.deepEqual(
      (await readEntries(page)).map(({ name }) => name),
      ['Pão']
    )
  })

  test('a question and a rejection outlast the next toast, also online', async t => {
    const { page, client } = await openList(t, site, { items, isDeaf: true })
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await tickBox(page, 'Sal').click()
    await notice(page, 'Sal').waitFor()
    await add(page, '12 Ovos')
    await notice(page, 'Ovos').waitFor()
    await add(page, 'doce')
    await page.getByText(say('flash.added', { type: 'doce' })).waitFor()
    assert.equal(await page.locator('#questions .wrong').count(), 2)
    await press(notice(page, 'Ovos'), say('pending.leave'))
    await notice(page, 'Ovos').waitFor({ state: 'detached' })
    await seeSaved(client, ['5 Pão', '5 Leite', '5 Ovos', '1 doce'])
  })

  test('a new change of an item waits behind one that is held for its age, and other items go on', async t => {
    const { page, client } = await openList(t, site, { items })
    const id = String((await client.items()).find(({ tipo }) => tipo === 'Leite')?.id)
    const held = {
      key: randomUUID(),
      account: await accountOf(page),
      list: '/carrinho',
      action: 'marcar',
      fields: { done: id }
    }
    await storeEntries(page, [{ ...held, name: 'Leite', at: Date.now() - 13 * 3_600_000, hasWaited: true }])
    await page.reload()
    const question = notice(page, say('list.js.old', { count: 1 }))
    await question.waitFor()
    await waitUntilTappable(page)
    await tickBox(page, 'Leite').uncheck()
    await tickBox(page, 'Pão').check()
    await seeSaved(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await press(question, say('list.js.send'))
    await seeNothingWaits(page)
    await seeSaved(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
  })

  test('deleting an unsent item leaves the one that somebody else added meanwhile', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    disconnect(proxy)
    await add(page, 'chá')
    await removeItem(page, 'chá')
    await seeWaiting(page, 2)
    await client.addItem({ tipo: 'chá', quantidade: 3 })
    proxy.intercept()
    await seeNothingWaits(page)
    await seeSaved(client, [...untouched, '3 chá'])
    assert.equal(await page.locator('#questions p').count(), 0)
  })

  test('an edit of an item that somebody deleted is shown as not done', async t => {
    const { page, client } = await openList(t, site, { items, losesConnections: true })
    await quickField(page).focus()
    await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
    await page.context().setOffline(true)
    await page.locator('#items li', { hasText: 'Sal' }).getByRole('button').click()
    await page.locator('.panel a').click()
    await page.locator('.editor > input').fill('2 Sal grosso')
    await page.keyboard.press('Enter')
    await seeWaiting(page, 1)
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await page.context().setOffline(false)
    await seeSent(page, 1, 0)
    await notice(page, say('flash.goneOne', { type: 'Sal' })).waitFor()
  })

  test('changes reach a first list that was handed over meanwhile, and the page follows it', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    const partner = await signedIn(t, site.server)
    const base = await join(client, partner)
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await add(page, 'doce')
    await seeWaiting(page, 2)
    await setRole(client, partner, 'owner')
    proxy.intercept()
    await page.waitForURL(`**${base}/`)
    await seeList(page, [
      '1 doce Em qualquer loja',
      '5 Ovos Mercado',
      '5 Pão Mercado',
      '5 Sal Mercado',
      '✓ Leite 5 · Mercado'
    ])
    await seeSaved(client, [])
  })

  test('after a restore, entries of release 1.0 hit no other items, and the open page follows the list', async t => {
    const proxy = await httpProxy(t, site.server.port)
    const { page, client } = await openList(t, site, { items, baseURL: proxy.url, losesConnections: true })
    const restored = await restoredBackup(t, site.database)
    for (const tipo of ['A1', 'A2']) await client.addItem({ tipo })
    const [second, first] = (await client.items()).map(({ id }) => String(id))
    await tickBox(page, 'A2').waitFor()
    disconnect(proxy)
    const common = { account: await accountOf(page), list: '/carrinho', at: Date.now(), hasWaited: true }
    await storeEntries(page, [
      { ...common, key: randomUUID(), action: 'apagar', fields: { id: first }, name: 'A1' },
      { ...common, key: randomUUID(), action: 'marcar', fields: { done: second }, name: 'A2' }
    ])
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    await seeWaiting(page, 2)

    assert.equal((await cli(['migrate', '--after-restore'], restored.env)).code, 0)
    const server = await startServer(t, restored.env)
    client.moveTo(server)
    for (const tipo of ['B1', 'B2']) await client.addItem({ tipo })
    proxy.target = server.port
    proxy.intercept()
    await seeSent(page, 2, 0)
    for (const name of ['A1', 'A2']) await notice(page, name).waitFor()
    await seeSaved(client, [...untouched, '5 B1', '5 B2'])
    await seeList(
      page,
      ['B2', 'B1', 'Ovos', 'Leite', 'Pão', 'Sal'].map(name => `5 ${name} Mercado`)
    )
  })
})
