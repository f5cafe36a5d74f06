import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import {
  cloneDatabaseViaBackup,
  createSignedInClient,
  runCliInChildProcess,
  setFirstListRoleViaForm,
  setUpSuiteSite,
  shareFirstListViaForms,
  startTestServerProcess
} from '../helper.ts'
import { findAxeViolations, recordLiveRegionTexts } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage, translateToPortuguese } from './browser.ts'
import {
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  loadEntryParser,
  locateItemCheckbox,
  openRowEditor
} from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectAllSavedMessage,
  expectNeedLookMessage,
  expectOutboxDrained,
  expectUnsentChangeCount,
  getPageAccountId,
  locateNoticeByText,
  openListBehindTestProxy,
  readOutboxEntries,
  SAMPLE_ITEMS,
  submitQuickEntry,
  triggerBackgroundSync,
  waitUntilTappable,
  writeOutboxEntries
} from './outbox.ts'

const untouched = ['5 Sal', '5 Pão', '5 Leite', '5 Ovos']

describe('the outcome of a pending change', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const sender of ['the page', 'the service worker']) {
    test(`the prompt about a quantity that was not added survives a reload when ${sender} sent the change`, async t => {
      const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
      dropAllRequests(proxy)
      await submitQuickEntry(page, '12 peras')
      await expectUnsentChangeCount(page, 1)
      await submitQuickEntry(page, 'doce')
      await expectUnsentChangeCount(page, 2)
      await client.addItem({ tipo: 'peras', quantidade: 2 })
      if (sender !== 'the page') await page.goto('about:blank')
      proxy.intercept()
      if (sender === 'the page') await expectNeedLookMessage(page, 1)
      else await triggerBackgroundSync(page, proxy.url)
      await expectItemsOnServer(client, [...untouched, '2 peras', '1 doce'])

      await page.goto('/carrinho/')
      const question = locateNoticeByText(
        page,
        translateToPortuguese('flash.againAmount', { type: 'peras', amount: '2' })
      )
      await question.waitFor()
      assert.deepEqual(await findAxeViolations(page), [])
      await clickButton(question, translateToPortuguese('offer.quantity', { amount: '12' }))
      await expectItemsOnServer(client, [...untouched, '12 peras', '1 doce'])
      await question.waitFor({ state: 'detached' })
    })
  }

  test('"All saved" is shown only once a change that was made while sending is saved too', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    const getAnnouncements = await recordLiveRegionTexts(page, 'outbox-state')
    // The second tick happens during the first tick's successful attempt, so it never fails an attempt itself.
    const holdNextTick = () => new Promise<Route>(resolve => void page.route('**/marcar', resolve, { times: 1 }))
    const first = await holdNextTick()
    proxy.intercept()
    await locateItemCheckbox(page, 'Pão').click()
    const holdingSecond = holdNextTick()
    await first.continue()
    const second = await holdingSecond
    assert.ok(!(await getAnnouncements()).includes(translateToPortuguese('list.js.allSaved')))
    await second.continue()
    await expectAllSavedMessage(page)
    await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('logging out deletes receipts and preserves pending changes', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    await locateItemCheckbox(page, 'Leite').click()
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
    await expectOutboxDrained(page)
    proxy.intercept(({ url }) => (url?.endsWith('/marcar') ? 'drop' : undefined))
    await locateItemCheckbox(page, 'Pão').click()
    await expectUnsentChangeCount(page, 1)
    await page.goto('/logout')
    const signOut = page.locator('main').getByRole('button', { name: translateToPortuguese('nav.logout') })
    await signOut.click()
    await page.getByText(translateToPortuguese('logout.waiting')).waitFor()
    await signOut.click()
    await page.waitForURL(url => url.pathname !== '/logout')
    assert.deepEqual(
      (await readOutboxEntries(page)).map(({ name }) => name),
      ['Pão']
    )
  })

  test('a prompt and a rejection notice outlast the next toast, even online', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: SAMPLE_ITEMS, blocksEventStream: true })
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await locateItemCheckbox(page, 'Sal').click()
    await locateNoticeByText(page, 'Sal').waitFor()
    await submitQuickEntry(page, '12 Ovos')
    await locateNoticeByText(page, 'Ovos').waitFor()
    await submitQuickEntry(page, 'doce')
    await page.getByText(translateToPortuguese('flash.added', { type: 'doce' })).waitFor()
    assert.equal(await page.locator('#questions .wrong').count(), 2)
    await clickButton(locateNoticeByText(page, 'Ovos'), translateToPortuguese('pending.leave'))
    await locateNoticeByText(page, 'Ovos').waitFor({ state: 'detached' })
    await expectItemsOnServer(client, ['5 Pão', '5 Leite', '5 Ovos', '1 doce'])
  })

  test('a change that is held for its age blocks later changes of the same item, but not of other items', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: SAMPLE_ITEMS })
    const id = String((await client.items()).find(({ tipo }) => tipo === 'Leite')?.id)
    const held = {
      key: randomUUID(),
      account: await getPageAccountId(page),
      list: '/carrinho',
      action: 'marcar',
      fields: { done: id }
    }
    await writeOutboxEntries(page, [{ ...held, name: 'Leite', at: Date.now() - 13 * 3_600_000, hasWaited: true }])
    await page.reload()
    const question = locateNoticeByText(page, translateToPortuguese('list.js.old', { count: 1 }))
    await question.waitFor()
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'Leite').uncheck()
    await locateItemCheckbox(page, 'Pão').check()
    await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await clickButton(question, translateToPortuguese('list.js.send'))
    await expectOutboxDrained(page)
    await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
  })

  test('removing an unsent item does not remove the same item added by another user', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    dropAllRequests(proxy)
    await submitQuickEntry(page, 'chá')
    await clickRemoveItem(page, 'chá')
    await expectUnsentChangeCount(page, 2)
    await client.addItem({ tipo: 'chá', quantidade: 3 })
    proxy.intercept()
    await expectOutboxDrained(page)
    await expectItemsOnServer(client, [...untouched, '3 chá'])
    assert.equal(await page.locator('#questions p').count(), 0)
  })

  test('an edit of an item that another user removed is reported as not saved', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { items: SAMPLE_ITEMS, allowsNetworkErrors: true })
    await loadEntryParser(page)
    await page.context().setOffline(true)
    await (await openRowEditor(page, 'Sal')).locator('[name="product_type"]').fill('Sal grosso')
    await page.keyboard.press('Enter')
    await expectUnsentChangeCount(page, 1)
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await page.context().setOffline(false)
    await expectNeedLookMessage(page, 1)
    await locateNoticeByText(page, translateToPortuguese('flash.goneOne', { type: 'Sal' })).waitFor()
  })

  test('pending changes reach a first list whose ownership was transferred, and the page follows it', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    const partner = await createSignedInClient(t, site.server)
    const base = await shareFirstListViaForms(client, partner)
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await submitQuickEntry(page, 'doce')
    await expectUnsentChangeCount(page, 2)
    await setFirstListRoleViaForm(client, partner, 'owner')
    proxy.intercept()
    await page.waitForURL(`**${base}/`)
    await expectListRows(page, [
      '1 doce Em qualquer loja',
      '5 Pão Mercado',
      '5 Ovos Mercado',
      '5 Sal Mercado',
      '✓ Leite 5 · Mercado'
    ])
    await expectItemsOnServer(client, [])
  })

  test('after a restore, outbox entries of release 1.0 affect no other items, and the open page shows the restored list', async t => {
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const { page, client } = await signUpAndOpenListPage(t, site, {
      items: SAMPLE_ITEMS,
      baseURL: proxy.url,
      allowsNetworkErrors: true
    })
    const restored = await cloneDatabaseViaBackup(t, site.database)
    for (const tipo of ['A1', 'A2']) await client.addItem({ tipo })
    const [second, first] = (await client.items()).map(({ id }) => String(id))
    await locateItemCheckbox(page, 'A2').waitFor()
    dropAllRequests(proxy)
    const common = { account: await getPageAccountId(page), list: '/carrinho', at: Date.now(), hasWaited: true }
    await writeOutboxEntries(page, [
      { ...common, key: randomUUID(), action: 'apagar', fields: { id: first }, name: 'A1' },
      { ...common, key: randomUUID(), action: 'marcar', fields: { done: second }, name: 'A2' }
    ])
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    await expectUnsentChangeCount(page, 2)

    assert.equal((await runCliInChildProcess(['migrate', '--after-restore'], restored.env)).code, 0)
    const server = await startTestServerProcess(t, restored.env)
    client.moveTo(server)
    for (const tipo of ['B1', 'B2']) await client.addItem({ tipo })
    proxy.target = server.port
    proxy.intercept()
    await expectNeedLookMessage(page, 2)
    for (const name of ['A1', 'A2']) await locateNoticeByText(page, name).waitFor()
    await expectItemsOnServer(client, [...untouched, '5 B1', '5 B2'])
    await expectListRows(
      page,
      ['Pão', 'Ovos', 'Leite', 'Sal', 'B2', 'B1'].map(name => `5 ${name} Mercado`)
    )
  })
})
