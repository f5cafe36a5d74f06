import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import {
  createSignedInClient,
  eventually,
  generateTestJpeg,
  setUpSuiteSite,
  shareFirstListViaForms,
  startFaultInjectingTcpProxy
} from '../helper.ts'
import { findCoveredElements } from './accessibility.ts'
import { logInInBrowser, logOutInBrowser } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import {
  clickItemAction,
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  loadEntryParser,
  locateItemCheckbox,
  locateQuickEntryField,
  openRowEditor,
  undoFromMenu
} from './list-page.ts'
import {
  expectAllSavedMessage,
  expectListCached,
  expectNeedLookMessage,
  expectOutboxDrained,
  expectUnsentChangeCount,
  openCachedPage,
  SAMPLE_ITEMS,
  submitQuickEntry
} from './outbox.ts'

describe('the list page offline', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens a list behind a proxy that can be cut, and waits until the service worker has cached it. */
  async function openAndCache(t: TestContext) {
    const proxy = await startFaultInjectingTcpProxy(t, site.server.port)
    const options = {
      baseURL: `http://127.0.0.1:${proxy.port}`,
      allowsNetworkErrors: true,
      serviceWorkers: 'allow' as const
    }
    const opened = await signUpAndOpenListPage(t, site, { items: SAMPLE_ITEMS, ...options })
    await expectListCached(opened.page)
    return { ...opened, proxy }
  }

  test('opens from the cache, queues changes across a restart, and applies each once after reconnecting', async t => {
    const { page, client, proxy } = await openAndCache(t)
    await proxy.cut()
    const context = page.context()
    await page.close()
    const phone = await context.newPage()
    await openCachedPage(phone)
    await locateItemCheckbox(phone, 'Leite').click()
    await clickItemAction(phone, 'Ovos', 'list.more')
    await clickRemoveItem(phone, 'Sal')
    await loadEntryParser(phone)
    await submitQuickEntry(phone, '2 kg arroz\npilhas')
    await expectUnsentChangeCount(phone, 4)
    await locateItemCheckbox(phone, 'pilhas').click()
    await expectUnsentChangeCount(phone, 5)

    // Simulate a restart of the phone.
    await phone.close()
    const reopened = await context.newPage()
    await reopened.goto('/carrinho/')
    await expectUnsentChangeCount(reopened, 5)
    assert.equal(await locateItemCheckbox(reopened, 'Leite').isChecked(), true)
    assert.equal(await locateItemCheckbox(reopened, 'pilhas').isChecked(), true)
    assert.deepEqual(await reopened.locator('.waits[data-item*="_"] .i').allTextContents(), ['arroz', 'pilhas'])

    await proxy.restore()
    await expectAllSavedMessage(reopened)
    await expectItemsOnServer(client, ['5 Pão', '6 Ovos', '✓ 5 Leite', '2 arroz', '✓ 1 pilhas'])
    await expectOutboxDrained(reopened)
    await expectListRows(reopened, [
      '2 kg arroz Em qualquer loja',
      '5 Pão Mercado',
      '6 Ovos Mercado',
      '✓ pilhas 1',
      '✓ Leite 5 · Mercado'
    ])
  })

  test('a closed item panel stays closed, and rows can still be ticked', async t => {
    const { page, proxy } = await openAndCache(t)
    await proxy.cut()
    await clickItemAction(page, 'Sal', 'list.more')
    await page.keyboard.press('Escape')
    await locateItemCheckbox(page, 'Leite').check()
    await page.locator('.done li').waitFor()
    assert.equal(await page.locator('.panel').count(), 0)
    await locateItemCheckbox(page, 'Ovos').check()
  })

  test('the inline editor shows its values in full on a phone, and none of its controls is covered', async t => {
    const { page } = await signUpAndOpenListPage(t, site, {
      items: SAMPLE_ITEMS,
      allowsNetworkErrors: true,
      viewport: { width: 360, height: 740 }
    })
    await loadEntryParser(page)
    await page.context().setOffline(true)
    for (const input of await (await openRowEditor(page, 'Leite')).locator('input[name]').all())
      assert.ok(await input.evaluate(field => field.scrollWidth <= field.clientWidth))
    assert.deepEqual(await findCoveredElements(page, '.editor > *'), [])
  })

  test('rejects an empty entry immediately instead of queuing it', async t => {
    const { page, proxy } = await openAndCache(t)
    await proxy.cut()
    await submitQuickEntry(page, ' ')
    await page.locator('#e-entry').getByText(translateToPortuguese('field.required')).waitFor()
    await expectOutboxDrained(page)
  })

  test('the first item of an empty list can be incremented and ticked before it is sent', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { allowsNetworkErrors: true })
    await page.context().setOffline(true)
    await submitQuickEntry(page, 'pilhas')
    await clickItemAction(page, 'pilhas', 'list.more')
    await page.keyboard.press('Escape')
    await locateItemCheckbox(page, 'pilhas').check()
    await page.locator('.done li').waitFor()
    await page.context().setOffline(false)
    await expectItemsOnServer(client, ['✓ 2 pilhas'])
  })

  test('an open panel stays when the rows are rebuilt without the script that morphs them', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Sal' }], allowsNetworkErrors: true })
    await page.context().setOffline(true)
    await clickItemAction(page, 'Sal', 'list.more')
    await page.evaluate(`document.querySelector('item-list').redraw()`)
    assert.equal(await page.locator('li .panel').count(), 1)
  })

  /** Joins another user's list, opens it, and waits until the service worker has cached it. */
  async function openSharedList(t: TestContext) {
    const opened = await openAndCache(t)
    const owner = await createSignedInClient(t, site.server)
    await owner.addItem({ tipo: 'Chá' })
    const base = await shareFirstListViaForms(owner, opened.client)
    const isCached = () => opened.page.evaluate(`caches.match('${base}/').then(Boolean)`)
    await opened.page.goto(`${base}/`)
    await eventually(async () => assert.ok(await isCached()))
    return { ...opened, base, isCached }
  }

  test("the web app's start URL opens the most recently used list, both online and offline", async t => {
    const { page, client, proxy, base } = await openSharedList(t)
    const manifest = await client.get((await page.locator('link[rel="manifest"]').getAttribute('href')) ?? '')
    const start: string = JSON.parse(manifest.text).start_url
    await page.goto(start)
    assert.equal(new URL(page.url()).pathname, `${base}/`)
    await proxy.cut()
    await page.goto(start)
    await expectListRows(page, ['5 Chá Mercado'])
  })

  test('evicts a list from the cache once the user has lost access to it', async t => {
    const { page, client, base, isCached } = await openSharedList(t)
    await client.get(`${base}/partilhar`)
    await client.post(`${base}/partilhar/sair`, {})
    await page.getByRole('link', { name: translateToPortuguese('error.lists') }).waitFor()
    await eventually(async () => assert.equal(await isCached(), false))
  })

  test('clears the quick-entry field when another tab sends the entry', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: SAMPLE_ITEMS })
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    // The other tab is still sending its tick, so it also sends the next entry.
    await other.route('**/marcar', async route => {
      await submitQuickEntry(page, 'pilhas')
      await route.continue()
    })
    await locateItemCheckbox(other, 'Leite').click()
    await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite', '1 pilhas'])
    await eventually(async () => assert.equal(await locateQuickEntryField(page).inputValue(), ''))
  })

  test('a pending change can be undone', async t => {
    const { page, client, proxy } = await openAndCache(t)
    await proxy.cut()
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.ticked', { type: 'Leite' })).waitFor()
    await undoFromMenu(page)
    await eventually(async () => assert.equal(await locateItemCheckbox(page, 'Leite').isChecked(), false))
    await proxy.restore()
    await expectOutboxDrained(page)
    await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
  })

  test('preserves concurrent changes, and reports a tick of a removed item without blocking the outbox', async t => {
    const { page, client, proxy } = await openAndCache(t)
    await proxy.cut()
    await locateItemCheckbox(page, 'Leite').click()
    await locateItemCheckbox(page, 'Pão').click()
    await clickItemAction(page, 'Ovos', 'list.more')
    await expectUnsentChangeCount(page, 3)
    const existingItems = await client.items()
    const findId = (name: string) => existingItems.find(({ tipo }) => tipo === name)?.id
    await client.postJson('/apagar_artigo', { id: findId('Leite') })
    await client.postJson('/carrinho/quantidade', { step: `${findId('Ovos')}:2000` })
    await proxy.restore()
    await expectNeedLookMessage(page, 1)
    await expectItemsOnServer(client, ['5 Sal', '8 Ovos', '✓ 5 Pão'])
    const rejectionNotice = page.locator('#questions .wrong').filter({ hasText: 'Leite' })
    await rejectionNotice.getByRole('button', { name: translateToPortuguese('list.js.forget') }).click()
    await rejectionNotice.waitFor({ state: 'detached' })
    await expectOutboxDrained(page)
  })

  test('queues an edit, a picture and the clearing of ticked items, and applies them after reconnecting', async t => {
    const { page, client, proxy } = await openAndCache(t)
    await proxy.cut()
    await locateItemCheckbox(page, 'Sal').click()
    await expectUnsentChangeCount(page, 1)
    const editor = await openRowEditor(page, 'Leite')
    for (const [name, value] of Object.entries({ product_type: 'leite magro', quantity: '2', unit: 'l' }))
      await editor.locator(`[name="${name}"]`).fill(value)
    await editor.getByRole('button', { name: translateToPortuguese('item.save') }).click()
    await expectUnsentChangeCount(page, 2)
    await openRowEditor(page, 'Pão')
    await editor
      .locator('input[type="file"]')
      .setInputFiles({ name: 'IMG_1.jpg', mimeType: 'image/jpeg', buffer: await generateTestJpeg() })
    await expectUnsentChangeCount(page, 3)
    // Ticked items move to the basket automatically, and can be cleared from there.
    await expectListRows(page, ['5 Ovos Mercado', '2 l leite magro Mercado', '5 Pão Mercado', '✓ Sal 5 · Mercado'])
    await page.locator('button.clear').click()
    await expectUnsentChangeCount(page, 4)
    await page.locator('.basket').waitFor({ state: 'hidden' })

    await proxy.restore()
    await expectAllSavedMessage(page)
    await expectListRows(page, ['5 Ovos Mercado', '2 l leite magro Mercado', '5 Pão Mercado'])
    await expectItemsOnServer(client, ['5 Ovos', '2 leite magro', '5 Pão'])
    await page.locator('#items a.ph').waitFor()
  })

  test('a cached page of an earlier release runs with its own scripts, and updates after reconnecting', async t => {
    const { page, client, proxy } = await openAndCache(t)
    // Simulate an upgrade of the site since this page was cached.
    await page.evaluate(`(async () => {
      for (const name of await caches.keys()) {
        const cache = await caches.open(name)
        for (const request of await cache.keys()) {
          const answer = await cache.match(request)
          const earlier = text => text.replace(/app\\.pt\\.\\w{8}\\.js/g, 'app.EARLIER1.js')
          if (/app\\.pt\\.\\w{8}\\.js$/.test(request.url)) {
            await cache.put(earlier(request.url), answer)
            await cache.delete(request)
          } else if (request.url.endsWith('/carrinho/'))
            await cache.put(request, new Response(earlier(await answer.text()), { headers: answer.headers }))
        }
      }
    })()`)
    await proxy.cut()
    await openCachedPage(page)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    assert.equal(await page.locator('script[src*="EARLIER1"]').count(), 1)
    await proxy.restore()
    await page.locator('script[src*="EARLIER1"]').waitFor({ state: 'detached' })
    await expectItemsOnServer(client, ['5 Ovos', '5 Pão', '5 Sal', '✓ 5 Leite'])
    await expectOutboxDrained(page)
  })

  // A hard reload bypasses the worker, as does a page that loads while the worker is activated.
  test('caches a page that bypassed the service worker', async t => {
    const { page, proxy } = await openAndCache(t)
    await page.evaluate('caches.keys().then(names => Promise.all(names.map(name => caches.delete(name))))')
    const devTools = await page.context().newCDPSession(page)
    await Promise.all([page.waitForEvent('load'), devTools.send('Page.reload', { ignoreCache: true })])
    await expectListCached(page)
    await proxy.cut()
    await openCachedPage(page)
  })

  test('the later pages of a long list open from the cache', async t => {
    const proxy = await startFaultInjectingTcpProxy(t, site.server.port)
    const options = {
      baseURL: `http://127.0.0.1:${proxy.port}`,
      allowsNetworkErrors: true,
      serviceWorkers: 'allow' as const
    }
    const { page, client } = await signUpAndOpenListPage(t, site, options)
    await site.database.query(
      `with recursive number (n) as (select 1 union all select n + 1 from number where n < 1100)
       insert into compras (id_cliente, tipo, quantidade, local)
       select id_cliente, 'Artigo ' || n, 1, 'Mercado' from clientes, number where email = ?`,
      [client.account.email]
    )
    await page.reload()
    await eventually(async () => {
      const isLastPageCached = await page.evaluate(
        "caches.match('/carrinho/?pagina=3').then(kept => kept !== undefined)"
      )
      assert.ok(isLastPageCached, 'the last page is cached')
    })
    await proxy.cut()
    await page.locator('nav.pages a[rel="next"]').click()
    await locateItemCheckbox(page, 'Artigo 600').waitFor()
    await page.waitForTimeout(500)
    await page.locator('nav.pages a[rel="next"]').click()
    await locateItemCheckbox(page, 'Artigo 1').waitFor()
    await page.waitForTimeout(500)
    await locateItemCheckbox(page, 'Artigo 1').click()
    await expectUnsentChangeCount(page, 1)
  })

  test('two tabs share one outbox, and their changes are sent in order', async t => {
    const { page, client } = await openAndCache(t)
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    await page.context().setOffline(true)
    await locateItemCheckbox(page, 'Leite').click()
    await locateItemCheckbox(page, 'Pão').click()
    await expectUnsentChangeCount(page, 2)
    await expectUnsentChangeCount(other, 2)
    assert.equal(await locateItemCheckbox(other, 'Leite').isChecked(), true)
    await locateItemCheckbox(other, 'Pão').uncheck()
    await expectUnsentChangeCount(page, 3)
    await other.close()
    await page.context().setOffline(false)
    await expectOutboxDrained(page)
    await expectItemsOnServer(client, ['5 Ovos', '5 Sal', '✓ 5 Leite', '5 Pão'])
  })

  test('rejects a change with a message when the outbox has 1,000 entries', async t => {
    const { page, proxy } = await openAndCache(t)
    await proxy.cut()
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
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
    await expectUnsentChangeCount(page, 1000)
    await locateItemCheckbox(page, 'Pão').click()
    await page.getByText(translateToPortuguese('list.js.tooMany')).waitFor()
    await eventually(async () => assert.equal(await locateItemCheckbox(page, 'Pão').isChecked(), false))
  })

  test("a second account on the same device sees none of the first account's cached data", async t => {
    const { page, client, proxy } = await openAndCache(t)
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'Chá' })
    await logOutInBrowser(page)
    await logInInBrowser(page, other.account)
    await expectListRows(page, ['5 Chá Mercado'])
    await expectListCached(page)
    await proxy.cut()
    await page.goto('/carrinho/')
    await expectListRows(page, ['5 Chá Mercado'])
    await page.goto('/conta')
    await page.getByRole('heading', { name: translateToPortuguese('offline.title') }).waitFor()
    assert.equal(await page.getByRole('link', { name: translateToPortuguese('nav.login') }).count(), 0)
    assert.equal(await page.getByText('Leite').count(), 0)
    await proxy.restore()
    await client.login(client.account)
    await page.getByText(other.account.email).waitFor()
    await expectItemsOnServer(client, ['5 Leite', '5 Ovos', '5 Pão', '5 Sal'])
  })
})
