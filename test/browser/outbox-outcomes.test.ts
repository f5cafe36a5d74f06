import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, type TestContext, test } from 'node:test'
import type { Page, Route } from 'playwright-core'
import { httpProxy } from '../helper/http-proxy.ts'
import { join } from '../helper/invitations.ts'
import { type Client, cli, eventually, restoredBackup, signedIn, startServer } from '../helper.ts'
import {
  axeFindings,
  browserSite,
  noteSaid,
  openList,
  openPage,
  openStreaming,
  pressInPanel,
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
  add,
  disconnect,
  items,
  notice,
  openBehindProxy,
  openCached,
  press,
  readEntries,
  seeWaiting,
  storeEntries,
  syncInBackground,
  waitUntilTappable
} from './outbox.ts'

const untouched = ['5 Sal', '5 Pão', '5 Leite', '5 Ovos']
const accountOf = async (page: Page) => String(await page.locator('body').getAttribute('data-user'))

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

  async function setRole(owner: Client, member: Client, role: string): Promise<void> {
    await member.get('/carrinho/')
    const [, id = ''] = /data-user="(\d+)"/.exec(member.page) ?? []
    await owner.get('/carrinho/partilhar')
    assert.equal((await owner.post('/carrinho/partilhar/papel', { id, role })).status, 303)
  }

  describe('an open list', () => {
    async function openAsMember(t: TestContext) {
      const [owner, member] = [await signedIn(t, site.server), await signedIn(t, site.server)]
      await owner.addItem({ tipo: 'Chá' })
      const base = await join(owner, member)
      const page = await openPage(t, site, { as: member })
      await openStreaming(page, `${base}/`)
      return { page, owner, member }
    }

    test('says that its session has ended, and leads to the login', async t => {
      const { page, client, proxy } = await openBehindProxy(t, site)
      await client.logout()
      proxy.intercept()
      await notice(page, say('list.js.signedOut')).getByRole('link').click()
      await page.waitForURL('**/login?next=%2Fcarrinho%2F')
    })

    test('stays live although no script but the first could be loaded', async t => {
      const client = await signedIn(t, site.server)
      const page = await openPage(t, site, { as: client, losesConnections: true })
      await page.route(/\/static\/(?!app\.).*\.js$/, route => route.abort())
      await page.goto('/carrinho/')
      await client.addItem({ tipo: 'Chá' })
      await tickBox(page, 'Chá').waitFor()
    })

    test('returns to the server’s rows after a receipt of an addition that changed nothing', async t => {
      const { page, client } = await openList(t, site, { items: [{ tipo: 'Sal', local: 'Lidl' }, { tipo: 'Chá' }] })
      await openStreaming(page, '/carrinho/?loja=Lidl')
      const tea = (await client.items()).find(({ tipo }) => tipo === 'Chá')
      const rows = [{ name: 'Chá', thousandths: 5000, unit: '', outcome: 'present' }]
      const outcome = { isAccepted: true, at: Date.now(), json: { status: 'again', ids: [tea?.id], rows } }
      const account = `receipt:${await accountOf(page)}`
      const addition = { key: randomUUID(), list: '/carrinho', action: '', fields: {}, name: 'Chá', hasWaited: true }
      await storeEntries(page, [{ ...addition, account, outcome, refusal: '' }])
      const refreshed = page.waitForResponse('**/carrinho/?loja=Lidl')
      await page.evaluate("dispatchEvent(new Event('pageshow'))")
      await refreshed
      await seeList(page, ['5 Sal Lidl'])
    })

    test('follows a new name and a new role', async t => {
      const { page, owner, member } = await openAsMember(t)
      await owner.get('/carrinho/opcoes')
      await owner.post('/carrinho/nome', { name: 'Casa' })
      await page.getByRole('heading', { level: 1, name: 'Casa' }).waitFor()
      await setRole(owner, member, 'reader')
      await page.getByText(say('sharing.readOnly')).waitFor()
      await setRole(owner, member, 'writer')
      await quickField(page).waitFor()
    })

    test('keeps what a removed member has just written, as a notice on their own list', async t => {
      const [owner, member] = [await signedIn(t, site.server), await signedIn(t, site.server)]
      const base = await join(owner, member)
      const page = await openPage(t, site, { as: member, isDeaf: true })
      await page.goto(`${base}/`)
      await setRole(owner, member, 'none')
      await add(page, '12 peras')
      await page.getByText(say('listClosed.text')).first().waitFor()
      await page.getByRole('link', { name: say('error.lists') }).waitFor()
      await page.goto('/carrinho/')
      await press(notice(page, '12 peras'), say('list.js.rewrite'))
      assert.equal(await quickField(page).inputValue(), '12 peras')
    })

    test('does not tell a removed member that they can restore it', async t => {
      const { page, owner, member } = await openAsMember(t)
      await setRole(owner, member, 'none')
      await page.getByText(say('listClosed.text')).waitFor()
    })
  })

  describe('the offline copy', () => {
    test('has a change that was confirmed just before the page closed', async t => {
      const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
      proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
      await pressInPanel(page, 'Ovos', 'list.more')
      await page.getByText(say('list.js.counted', { type: 'Ovos', amount: '6' })).waitFor()
      await page.close()
      const reopened = await page.context().newPage()
      await openCached(reopened)
      await seeList(reopened, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
      await seeSaved(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
    })

    test('has the changes that the service worker sent', async t => {
      const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
      disconnect(proxy)
      await tickBox(page, 'Leite').click()
      await add(page, '2 peras')
      await seeWaiting(page, 2)
      await page.goto('about:blank')
      proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
      await syncInBackground(page, proxy.url)
      await seeSaved(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '2 peras'])
      await openCached(page)
      await seeList(page, [
        `2 peras ${say('list.js.latest')}`,
        '5 Ovos Mercado',
        '5 Pão Mercado',
        '5 Sal Mercado',
        '✓ Leite 5'
      ])
    })

    test('counts a step once whose response was lost, and shows an undo that waits', async t => {
      const { page, client, proxy } = await openBehindProxy(t, site)
      const loseResponse = async (route: Route) => {
        await route.fetch()
        proxy.intercept(({ url }) => (url?.endsWith('/quantidade') ? 'drop' : undefined))
        await route.abort()
      }
      await page.route('**/quantidade', loseResponse, { times: 1 })
      await removeItem(page, 'Sal')
      await page.getByText(say('list.js.removed', { type: 'Sal' })).waitFor()
      await page.locator('#items li', { hasText: 'Sal' }).waitFor({ state: 'detached' })
      proxy.intercept(({ url }) => (url?.endsWith('/anular') ? 'drop' : undefined))
      await press(page.locator('toast-region'), say('undo.button'))
      await tickBox(page, 'Sal').waitFor()
      proxy.intercept()
      await seeNothingWaits(page)

      await waitUntilTappable(page)
      await pressInPanel(page, 'Ovos', 'list.more')
      await seeSaved(client, ['5 Sal', '5 Pão', '5 Leite', '6 Ovos'])
      await seeWaiting(page, 1)
      await page.reload()
      await seeWaiting(page, 1)
      await seeList(page, ['6 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado'])
    })

    test('opens from the home page, and is filtered by shop', async t => {
      const shops = [{ tipo: 'Pão', local: 'Padaria' }, { tipo: 'Sal', local: '' }, { tipo: 'Leite' }]
      const { page, client, proxy } = await openBehindProxy(t, site, { items: shops, serviceWorkers: 'allow' })
      const all = ['5 Sal Em qualquer loja', '5 Leite Mercado', '5 Pão Padaria']
      disconnect(proxy)
      await openCached(page, '/')
      await seeList(page, all)
      await page.locator('#ways').getByRole('link', { name: 'Padaria' }).click()
      await seeList(page, ['5 Pão Padaria', '5 Sal Em qualquer loja'])
      await page.locator('#ways [aria-current]').getByText('Padaria').waitFor()
      await add(page, 'broa')
      await seeWaiting(page, 1)
      await page.getByRole('link', { name: say('list.allShops') }).click()
      await seeList(page, [`1 broa ${say('list.js.unsent')}`, ...all])
      proxy.intercept()
      await eventually(async () =>
        assert.equal((await client.items()).find(({ tipo }) => tipo === 'broa')?.local, 'Padaria')
      )
    })
  })
})
