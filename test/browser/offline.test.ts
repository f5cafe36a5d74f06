import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { join } from '../helper/invitations.ts'
import { eventually, photo, signedIn, tcpProxy } from '../helper.ts'
import {
  amountButton,
  browserSite,
  coveredElements,
  logIn,
  logOut,
  openList,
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
import { add, items, openCached, seeCached, seeWaiting } from './outbox.ts'

describe('without a signal', suiteOptions, () => {
  const site = browserSite()

  /** A list that was opened once, behind a way to the site that can be cut. */
  async function openOnce(t: TestContext) {
    const way = await tcpProxy(t, site.server.port)
    const options = {
      baseURL: `http://127.0.0.1:${way.port}`,
      losesConnections: true,
      serviceWorkers: 'allow' as const
    }
    const opened = await openList(t, site, { items, ...options })
    await seeCached(opened.page)
    return { ...opened, way }
  }

  test('the list opens, everything on it works, and all of it arrives once', async t => {
    const { page, client, way } = await openOnce(t)
    await way.cut()
    const context = page.context()
    await page.close()
    const phone = await context.newPage()
    await openCached(phone)
    await tickBox(phone, 'Leite').click()
    await pressInPanel(phone, 'Ovos', 'list.more')
    await removeItem(phone, 'Sal')
    await add(phone, '2 kg arroz\npilhas')
    await seeWaiting(phone, 4)
    await tickBox(phone, 'pilhas').click()
    await seeWaiting(phone, 5)

    // As after the phone was restarted.
    await phone.close()
    const again = await context.newPage()
    await again.goto('/carrinho/')
    await seeWaiting(again, 5)
    assert.equal(await tickBox(again, 'Leite').isChecked(), true)
    assert.equal(await tickBox(again, 'pilhas').isChecked(), true)
    assert.deepEqual(await again.locator('.waits[data-item*="_"] .i').allTextContents(), ['arroz', 'pilhas'])

    await way.restore()
    await seeSent(again, 5)
    await seeSaved(client, ['5 Pão', '6 Ovos', '✓ 5 Leite', '2 arroz', '✓ 1 pilhas'])
    await seeNothingWaits(again)
    await seeList(again, [
      '2 kg arroz Em qualquer loja',
      '6 Ovos Mercado',
      '5 Pão Mercado',
      '✓ pilhas 1',
      '✓ Leite 5 · Mercado'
    ])
  })

  test('a panel that was closed stays closed, and the rows can still be ticked', async t => {
    const { page, way } = await openOnce(t)
    await way.cut()
    await pressInPanel(page, 'Sal', 'list.more')
    await page.keyboard.press('Escape')
    await tickBox(page, 'Leite').check()
    await page.locator('.done li').waitFor()
    assert.equal(await page.locator('.panel').count(), 0)
    await tickBox(page, 'Ovos').check()
  })

  test('the editor shows its whole line on a phone, and covers none of its buttons', async t => {
    const { page } = await openList(t, site, { items, losesConnections: true, viewport: { width: 360, height: 740 } })
    await quickField(page).focus()
    await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
    await page.context().setOffline(true)
    await amountButton(page, 'Leite').click()
    await page.locator('.panel a').click()
    assert.ok(await page.locator('.editor > input').evaluate(field => field.scrollWidth <= field.clientWidth))
    assert.deepEqual(await coveredElements(page, '.editor > *'), [])
  })

  test('an empty field is refused at once, and does not wait to be sent', async t => {
    const { page, way } = await openOnce(t)
    await way.cut()
    await add(page, ' ')
    await page.locator('#e-entry').getByText(say('field.required')).waitFor()
    await seeNothingWaits(page)
  })

  test('the first item of an empty list can be counted up, and goes to the basket', async t => {
    const { page, client } = await openList(t, site, { losesConnections: true })
    await page.context().setOffline(true)
    await add(page, 'pilhas')
    await pressInPanel(page, 'pilhas', 'list.more')
    await page.keyboard.press('Escape')
    await tickBox(page, 'pilhas').check()
    await page.locator('.done li').waitFor()
    await page.context().setOffline(false)
    await seeSaved(client, ['✓ 2 pilhas'])
  })

  /** Joins somebody else's list, and opens it until the worker has kept it. */
  async function openJoined(t: TestContext) {
    const opened = await openOnce(t)
    const owner = await signedIn(t, site.server)
    await owner.addItem({ tipo: 'Chá' })
    const base = await join(owner, opened.client)
    const isKept = () => opened.page.evaluate(`caches.match('${base}/').then(Boolean)`)
    await opened.page.goto(`${base}/`)
    await eventually(async () => assert.ok(await isKept()))
    return { ...opened, base, isKept }
  }

  test('the icon on the home screen opens the list that was open last, as it does with a signal', async t => {
    const { page, client, way, base } = await openJoined(t)
    const manifest = await client.get((await page.locator('link[rel="manifest"]').getAttribute('href')) ?? '')
    const start: string = JSON.parse(manifest.text).start_url
    await page.goto(start)
    assert.equal(new URL(page.url()).pathname, `${base}/`)
    await way.cut()
    await page.goto(start)
    await seeList(page, ['5 Chá Mercado'])
  })

  test('a list that was found to be gone is no longer kept', async t => {
    const { page, client, base, isKept } = await openJoined(t)
    await client.get(`${base}/partilhar`)
    await client.post(`${base}/partilhar/sair`, {})
    await page.getByRole('link', { name: say('error.lists') }).waitFor()
    await eventually(async () => assert.equal(await isKept(), false))
  })

  test('the field is emptied also when another tab sends what was written', async t => {
    const { page, client } = await openList(t, site, { items })
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    // The other tab is still sending its tick, and so sends the next entry, too.
    await other.route('**/marcar', async route => {
      await add(page, 'pilhas')
      await route.continue()
    })
    await tickBox(other, 'Leite').click()
    await seeSaved(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite', '1 pilhas'])
    await eventually(async () => assert.equal(await quickField(page).inputValue(), ''))
  })

  test('what still waits can be taken back', async t => {
    const { page, client, way } = await openOnce(t)
    await way.cut()
    await tickBox(page, 'Leite').click()
    await page.getByText(say('list.js.waiting', { type: 'Leite' })).waitFor()
    await page.getByRole('button', { name: say('undo.button') }).click()
    await eventually(async () => assert.equal(await tickBox(page, 'Leite').isChecked(), false))
    await way.restore()
    await seeNothingWaits(page)
    await seeSaved(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
  })

  test('what others did meanwhile holds: a tick of what is gone is told, and holds up nothing', async t => {
    const { page, client, way } = await openOnce(t)
    await way.cut()
    await tickBox(page, 'Leite').click()
    await tickBox(page, 'Pão').click()
    await pressInPanel(page, 'Ovos', 'list.more')
    await seeWaiting(page, 3)
    const there = await client.items()
    const idOf = (name: string) => there.find(({ tipo }) => tipo === name)?.id
    await client.postJson('/apagar_artigo', { id: idOf('Leite') })
    await client.postJson('/carrinho/quantidade', { step: `${idOf('Ovos')}:2000` })
    await way.restore()
    await seeSent(page, 3, 2)
    await seeSaved(client, ['5 Sal', '8 Ovos', '✓ 5 Pão'])
    const told = page.locator('#questions .wrong').filter({ hasText: 'Leite' })
    await told.getByRole('button', { name: say('list.js.forget') }).click()
    await told.waitFor({ state: 'detached' })
    await seeNothingWaits(page)
  })

  test('an item is changed, gets a picture, and the basket is cleared', async t => {
    const { page, client, way } = await openOnce(t)
    await way.cut()
    await tickBox(page, 'Sal').click()
    await seeWaiting(page, 1)
    await amountButton(page, 'Leite').click()
    await page.locator('.panel a').click()
    const editor = page.locator('.editor')
    assert.equal(await editor.getByLabel(say('list.edit')).inputValue(), '5 Leite @Mercado')
    await editor.getByLabel(say('list.edit')).fill('2 l leite magro @Mercado')
    await editor.getByRole('button', { name: say('item.save') }).click()
    await seeWaiting(page, 2)
    await amountButton(page, 'Pão').click()
    await page.locator('.panel a').click()
    await editor
      .locator('input[type="file"]')
      .setInputFiles({ name: 'IMG_1.jpg', mimeType: 'image/jpeg', buffer: await photo() })
    await seeWaiting(page, 3)
    // What was ticked goes to the basket by itself, from where it can be cleared.
    await seeList(page, ['5 Ovos Mercado', '2 l leite magro Mercado', '5 Pão Mercado', '✓ Sal 5'])
    await page.locator('button.clear').click()
    await seeWaiting(page, 4)
    await page.locator('.done .going').waitFor()

    await way.restore()
    await seeSent(page, 4)
    await seeList(page, ['5 Ovos Mercado', '2 l leite magro Mercado', '5 Pão Mercado'])
    await seeSaved(client, ['5 Ovos', '2 leite magro', '5 Pão'])
    await page.locator('#items a.ph').waitFor()
  })

  test('a page of an earlier release opens with its own scripts, and becomes one of today', async t => {
    const { page, client, way } = await openOnce(t)
    // As if the site had been updated since this page was kept.
    await page.evaluate(`(async () => {
      for (const name of await caches.keys()) {
        const cache = await caches.open(name)
        for (const request of await cache.keys()) {
          const answer = await cache.match(request)
          const earlier = text => text.replace(/app\\.\\w{8}\\.js/g, 'app.EARLIER1.js')
          if (/app\\.\\w{8}\\.js$/.test(request.url)) {
            await cache.put(earlier(request.url), answer)
            await cache.delete(request)
          } else if (request.url.endsWith('/carrinho/'))
            await cache.put(request, new Response(earlier(await answer.text()), { headers: answer.headers }))
        }
      }
    })()`)
    await way.cut()
    await openCached(page)
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    assert.equal(await page.locator('script[src*="EARLIER1"]').count(), 1)
    await way.restore()
    await page.locator('script[src*="EARLIER1"]').waitFor({ state: 'detached' })
    await seeSaved(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite'])
    await seeNothingWaits(page)
  })

  // A hard reload bypasses the worker, as does a page that loads while the worker is activated.
  test('a page that bypassed the worker is kept, too', async t => {
    const { page, way } = await openOnce(t)
    await page.evaluate('caches.keys().then(names => Promise.all(names.map(name => caches.delete(name))))')
    const devTools = await page.context().newCDPSession(page)
    await Promise.all([page.waitForEvent('load'), devTools.send('Page.reload', { ignoreCache: true })])
    await seeCached(page)
    await way.cut()
    await openCached(page)
  })

  test('of a long list the further pages open, too', async t => {
    const way = await tcpProxy(t, site.server.port)
    const options = {
      baseURL: `http://127.0.0.1:${way.port}`,
      losesConnections: true,
      serviceWorkers: 'allow' as const
    }
    const { page, client } = await openList(t, site, options)
    await site.database.query(
      `with recursive number (n) as (select 1 union all select n + 1 from number where n < 1100)
       insert into compras (id_cliente, tipo, quantidade, local)
       select id_cliente, 'Artigo ' || n, 1, 'Mercado' from clientes, number where email = ?`,
      [client.account.email]
    )
    await page.reload()
    await eventually(async () => {
      const last = await page.evaluate("caches.match('/carrinho/?pagina=3').then(kept => kept !== undefined)")
      assert.ok(last, 'the last page is kept')
    })
    await way.cut()
    await page.locator('nav.pages a[rel="next"]').click()
    await tickBox(page, 'Artigo 600').waitFor()
    await page.waitForTimeout(500)
    await page.locator('nav.pages a[rel="next"]').click()
    await tickBox(page, 'Artigo 1').waitFor()
    await page.waitForTimeout(500)
    await tickBox(page, 'Artigo 1').click()
    await seeWaiting(page, 1)
  })

  test('two tabs show and send the same, in the order in which it was done', async t => {
    const { page, client } = await openOnce(t)
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    await page.context().setOffline(true)
    await tickBox(page, 'Leite').click()
    await tickBox(page, 'Pão').click()
    await seeWaiting(page, 2)
    await seeWaiting(other, 2)
    assert.equal(await tickBox(other, 'Leite').isChecked(), true)
    await tickBox(other, 'Pão').uncheck()
    await seeWaiting(page, 3)
    await other.close()
    await page.context().setOffline(false)
    await seeNothingWaits(page)
    await seeSaved(client, ['5 Ovos', '5 Sal', '✓ 5 Leite', '5 Pão'])
  })

  test('takes no more than it can keep, and says so', async t => {
    const { page, way } = await openOnce(t)
    await way.cut()
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    await page.evaluate(`new Promise(done => {
      const opening = indexedDB.open('carrinho')
      opening.onsuccess = () => {
        const change = opening.result.transaction('entries', 'readwrite')
        const entries = change.objectStore('entries')
        entries.getAll().onsuccess = ({ target: { result: [{ id, ...one }] } }) => {
          for (let n = 1; n < 1000; n += 1) entries.add({ ...one, key: one.key + n })
        }
        change.oncomplete = done
      }
    })`)
    await seeWaiting(page, 1000)
    await tickBox(page, 'Pão').click()
    await page.getByText(say('list.js.tooMany')).waitFor()
    await eventually(async () => assert.equal(await tickBox(page, 'Pão').isChecked(), false))
  })

  test('another account on the same phone sees and sends nothing of it', async t => {
    const { page, client, way } = await openOnce(t)
    const other = await signedIn(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await logOut(page)
    await logIn(page, other.account)
    await seeList(page, ['5 Chá Mercado'])
    await seeCached(page)
    await way.cut()
    await page.goto('/carrinho/')
    await seeList(page, ['5 Chá Mercado'])
    await page.goto('/conta')
    await page.getByRole('heading', { name: say('offline.title') }).waitFor()
    assert.equal(await page.getByRole('link', { name: say('nav.login') }).count(), 0)
    assert.equal(await page.getByText('Leite').count(), 0)
    await way.restore()
    await client.login(client.account)
    await page.getByText(other.account.email).waitFor()
    await seeSaved(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
  })
})
