import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import type { Route } from 'playwright-core'
import { startHttpProxy } from '../helper/http-proxy.ts'
import { joinList, setRole } from '../helper/invitations.ts'
import { backUpAndRestore, runCli, signedIn, startServer } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectListRows,
  expectOutboxDrained,
  expectSavedItems,
  expectSentSummary,
  findAxeViolations,
  itemCheckbox,
  openList,
  quickEntryField,
  recordAnnouncements,
  removeItem,
  sharedBrowserSite,
  translate
} from './browser.ts'
import {
  clickButton,
  dropAllRequests,
  expectPendingCount,
  getPageAccountId,
  noticeWithText,
  openBehindProxy,
  readOutboxEntries,
  SAMPLE_ITEMS,
  submitQuickEntry,
  triggerBackgroundSync,
  waitUntilTappable,
  writeOutboxEntries
} from './outbox.ts'

const untouched = ['5 Sal', '5 Pão', '5 Leite', '5 Ovos']

describe('the outcome of a pending change', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  for (const sender of ['the page', 'the service worker']) {
    test(`the prompt about a quantity that was not added survives a reload when ${sender} sent the change`, async t => {
      const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
      dropAllRequests(proxy)
      await submitQuickEntry(page, '12 peras')
      await expectPendingCount(page, 1)
      await submitQuickEntry(page, 'doce')
      await expectPendingCount(page, 2)
      await client.addItem({ tipo: 'peras', quantidade: 2 })
      if (sender !== 'the page') await page.goto('about:blank')
      proxy.intercept()
      if (sender === 'the page') await expectSentSummary(page, 2, 1)
      else await triggerBackgroundSync(page, proxy.url)
      await expectSavedItems(client, [...untouched, '2 peras', '1 doce'])

      await page.goto('/carrinho/')
      const question = noticeWithText(page, translate('flash.againAmount', { type: 'peras', amount: '2' }))
      await question.waitFor()
      assert.deepEqual(await findAxeViolations(page), [])
      await clickButton(question, translate('offer.quantity', { amount: '12' }))
      await expectSavedItems(client, [...untouched, '12 peras', '1 doce'])
      await question.waitFor({ state: 'detached' })
    })
  }

  test('every change that was counted as pending is counted as sent', async t => {
    const { page, proxy } = await openBehindProxy(t, site)
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await expectPendingCount(page, 1)
    const getAnnouncements = await recordAnnouncements(page, 'outbox-state')
    // The second tick happens during the first tick's successful attempt, so it never fails an attempt itself.
    const isTicked = new Promise<void>(resolve => {
      const tickBread = async (route: Route) => {
        proxy.intercept()
        await itemCheckbox(page, 'Pão').click()
        await route.continue().then(resolve)
      }
      void page.route('**/marcar', tickBread, { times: 1 })
    })
    await isTicked
    await expectOutboxDrained(page)
    const texts = (await getAnnouncements()).split('\n')
    const [oneSent, twoSent] = [1, 2].map(count => translate('list.js.sent', { sent: count, saved: count }))
    const expected = texts.includes(translate('list.js.unsentCount', { count: 2 })) ? [twoSent] : [oneSent, twoSent]
    assert.ok(expected.includes(texts.findLast(Boolean)), texts.join(' → '))
  })

  test('logging out deletes receipts and preserves pending changes', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    await itemCheckbox(page, 'Leite').click()
    await expectSavedItems(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
    await expectOutboxDrained(page)
    proxy.intercept(({ url }) => (url?.endsWith('/marcar') ? 'drop' : undefined))
    await itemCheckbox(page, 'Pão').click()
    await expectPendingCount(page, 1)
    await page.goto('/logout')
    const signOut = page.locator('main').getByRole('button', { name: translate('nav.logout') })
    await signOut.click()
    await page.getByText(translate('logout.waiting')).waitFor()
    await signOut.click()
    await page.waitForURL(url => url.pathname !== '/logout')
    assert.deepEqual(
      (await readOutboxEntries(page)).map(({ name }) => name),
      ['Pão']
    )
  })

  test('a prompt and a rejection notice outlast the next toast, even online', async t => {
    const { page, client } = await openList(t, site, { items: SAMPLE_ITEMS, blocksEventStream: true })
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await itemCheckbox(page, 'Sal').click()
    await noticeWithText(page, 'Sal').waitFor()
    await submitQuickEntry(page, '12 Ovos')
    await noticeWithText(page, 'Ovos').waitFor()
    await submitQuickEntry(page, 'doce')
    await page.getByText(translate('flash.added', { type: 'doce' })).waitFor()
    assert.equal(await page.locator('#questions .wrong').count(), 2)
    await clickButton(noticeWithText(page, 'Ovos'), translate('pending.leave'))
    await noticeWithText(page, 'Ovos').waitFor({ state: 'detached' })
    await expectSavedItems(client, ['5 Pão', '5 Leite', '5 Ovos', '1 doce'])
  })

  test('a change that is held for its age blocks later changes of the same item, but not of other items', async t => {
    const { page, client } = await openList(t, site, { items: SAMPLE_ITEMS })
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
    const question = noticeWithText(page, translate('list.js.old', { count: 1 }))
    await question.waitFor()
    await waitUntilTappable(page)
    await itemCheckbox(page, 'Leite').uncheck()
    await itemCheckbox(page, 'Pão').check()
    await expectSavedItems(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await clickButton(question, translate('list.js.send'))
    await expectOutboxDrained(page)
    await expectSavedItems(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
  })

  test('removing an unsent item does not remove the same item added by another user', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    dropAllRequests(proxy)
    await submitQuickEntry(page, 'chá')
    await removeItem(page, 'chá')
    await expectPendingCount(page, 2)
    await client.addItem({ tipo: 'chá', quantidade: 3 })
    proxy.intercept()
    await expectOutboxDrained(page)
    await expectSavedItems(client, [...untouched, '3 chá'])
    assert.equal(await page.locator('#questions p').count(), 0)
  })

  test('an edit of an item that another user removed is reported as not saved', async t => {
    const { page, client } = await openList(t, site, { items: SAMPLE_ITEMS, allowsNetworkErrors: true })
    await quickEntryField(page).focus()
    await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
    await page.context().setOffline(true)
    await page.locator('#items li', { hasText: 'Sal' }).getByRole('button').click()
    await page.locator('.panel a').click()
    await page.locator('.editor > input').fill('2 Sal grosso')
    await page.keyboard.press('Enter')
    await expectPendingCount(page, 1)
    await client.postJson('/apagar_artigo', { id: (await client.items()).find(({ tipo }) => tipo === 'Sal')?.id })
    await page.context().setOffline(false)
    await expectSentSummary(page, 1, 0)
    await noticeWithText(page, translate('flash.goneOne', { type: 'Sal' })).waitFor()
  })

  test('pending changes reach a first list whose ownership was transferred, and the page follows it', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    const partner = await signedIn(t, site.server)
    const base = await joinList(client, partner)
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await submitQuickEntry(page, 'doce')
    await expectPendingCount(page, 2)
    await setRole(client, partner, 'owner')
    proxy.intercept()
    await page.waitForURL(`**${base}/`)
    await expectListRows(page, [
      '1 doce Em qualquer loja',
      '5 Ovos Mercado',
      '5 Pão Mercado',
      '5 Sal Mercado',
      '✓ Leite 5 · Mercado'
    ])
    await expectSavedItems(client, [])
  })

  test('after a restore, outbox entries of release 1.0 affect no other items, and the open page shows the restored list', async t => {
    const proxy = await startHttpProxy(t, site.server.port)
    const { page, client } = await openList(t, site, {
      items: SAMPLE_ITEMS,
      baseURL: proxy.url,
      allowsNetworkErrors: true
    })
    const restored = await backUpAndRestore(t, site.database)
    for (const tipo of ['A1', 'A2']) await client.addItem({ tipo })
    const [second, first] = (await client.items()).map(({ id }) => String(id))
    await itemCheckbox(page, 'A2').waitFor()
    dropAllRequests(proxy)
    const common = { account: await getPageAccountId(page), list: '/carrinho', at: Date.now(), hasWaited: true }
    await writeOutboxEntries(page, [
      { ...common, key: randomUUID(), action: 'apagar', fields: { id: first }, name: 'A1' },
      { ...common, key: randomUUID(), action: 'marcar', fields: { done: second }, name: 'A2' }
    ])
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    await expectPendingCount(page, 2)

    assert.equal((await runCli(['migrate', '--after-restore'], restored.env)).code, 0)
    const server = await startServer(t, restored.env)
    client.moveTo(server)
    for (const tipo of ['B1', 'B2']) await client.addItem({ tipo })
    proxy.target = server.port
    proxy.intercept()
    await expectSentSummary(page, 2, 0)
    for (const name of ['A1', 'A2']) await noticeWithText(page, name).waitFor()
    await expectSavedItems(client, [...untouched, '5 B1', '5 B2'])
    await expectListRows(
      page,
      ['B2', 'B1', 'Ovos', 'Leite', 'Pão', 'Sal'].map(name => `5 ${name} Mercado`)
    )
  })
})
