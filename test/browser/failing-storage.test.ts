import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { recordLiveRegionTexts } from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { expectItemsOnServer, expectListRows, locateItemCheckbox, refreshListInPage } from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectAllSavedMessage,
  expectUnsentChangeCount,
  locateNoticeByText,
  openListBehindTestProxy,
  readOutboxEntries,
  waitUntilTappable
} from './outbox.ts'

/** Lets a test close the page's IndexedDB connections, as Safari does, and make transactions fail. */
const STORAGE_FAULTS_SCRIPT = `{
  const connections = new Set()
  const { transaction } = IDBDatabase.prototype
  IDBDatabase.prototype.transaction = function (...args) {
    connections.add(this)
    if (sessionStorage.isFailing) throw new DOMException('Connection to Indexed Database server lost', 'UnknownError')
    return transaction.apply(this, args)
  }
  window.closeConnections = () => connections.forEach(connection => connection.close())
}`

describe('browser storage failures', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const [fault, script] of [
    ['closes its connections', 'closeConnections()'],
    ['cannot be read', 'sessionStorage.isFailing = 1']
  ] as const) {
    test(`when IndexedDB ${fault}, pending ticks remain and are not reported as saved`, async t => {
      const { page, client, proxy } = await openListBehindTestProxy(t, site)
      await page.addInitScript(STORAGE_FAULTS_SCRIPT)
      await page.reload()
      dropAllRequests(proxy)
      for (const name of ['Leite', 'Pão']) await locateItemCheckbox(page, name).click()
      await expectUnsentChangeCount(page, 2)
      const getAnnouncements = await recordLiveRegionTexts(page, 'outbox-state')
      await page.evaluate(script)
      const countAttempts = () => proxy.requests.filter(line => line.endsWith('/marcar')).length
      const before = countAttempts()
      await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
      await eventually(async () => assert.ok(countAttempts() > before))
      await refreshListInPage(page)
      await expectListRows(page, ['5 Ovos Mercado', '5 Sal Mercado', '✓ Leite 5', '✓ Pão 5'])
      assert.equal(await getAnnouncements(), '')
      proxy.intercept()
      await expectAllSavedMessage(page)
      await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
    })
  }

  test('when IndexedDB cannot be read, the page shows a notice and holds new changes until the user sends them', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 503, body: '' } : undefined))
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    await page.addInitScript(STORAGE_FAULTS_SCRIPT)
    await page.evaluate('sessionStorage.isFailing = 1')
    await page.reload()
    proxy.intercept()
    await locateNoticeByText(page, translateToPortuguese('list.js.unreadable')).waitFor()
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'Pão').click()
    await locateNoticeByText(page, translateToPortuguese('list.js.notLasting')).waitFor()
    await expectUnsentChangeCount(page, 1)
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '5 Leite', '5 Ovos'])
    await clickButton(
      locateNoticeByText(page, translateToPortuguese('list.js.unreadable')),
      translateToPortuguese('list.js.sendAnyway')
    )
    await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await page.evaluate('delete sessionStorage.isFailing')
    await expectItemsOnServer(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when opening IndexedDB hangs, the page asks to stay open and retries', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    await page.addInitScript(`IDBFactory.prototype.open = (open => function (...args) {
      if (window.isResponsive) return open.apply(this, args)
      window.isResponsive = true
      return Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype)
    })(IDBFactory.prototype.open)`)
    await page.clock.install()
    await page.reload()
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await page.getByText(translateToPortuguese('list.js.waitingHere', { type: 'Leite' })).waitFor()
    await page.clock.fastForward(10_000)
    await eventually(async () => assert.equal((await readOutboxEntries(page)).length, 1))
    proxy.intercept()
    await page.reload()
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when the cache quota is exceeded, pages still load their styles and scripts', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    await page.evaluate("caches.delete('assets')")
    const [worker] = page.context().serviceWorkers()
    assert.ok(worker, `no worker for ${proxy.url}`)
    await worker.evaluate(
      "Cache.prototype.put = () => Promise.reject(new DOMException('full', 'QuotaExceededError')); 0"
    )
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Network.clearBrowserCache')
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    assert.equal(await other.evaluate("getComputedStyle(document.querySelector('.bar')).display"), 'flex')
    await locateItemCheckbox(other, 'Leite').click()
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })
})
