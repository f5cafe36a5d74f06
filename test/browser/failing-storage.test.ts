import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { eventually } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  expectListRows,
  expectSavedItems,
  expectSentSummary,
  itemCheckbox,
  recordAnnouncements,
  refreshList,
  sharedBrowserSite,
  translate
} from './browser.ts'
import {
  clickButton,
  dropAllRequests,
  expectPendingCount,
  noticeWithText,
  openBehindProxy,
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
  const site = sharedBrowserSite()

  for (const [fault, script] of [
    ['closes its connections', 'closeConnections()'],
    ['cannot be read', 'sessionStorage.isFailing = 1']
  ] as const) {
    test(`when IndexedDB ${fault}, pending ticks remain and are not reported as saved`, async t => {
      const { page, client, proxy } = await openBehindProxy(t, site)
      await page.addInitScript(STORAGE_FAULTS_SCRIPT)
      await page.reload()
      dropAllRequests(proxy)
      for (const name of ['Leite', 'Pão']) await itemCheckbox(page, name).click()
      await expectPendingCount(page, 2)
      const getAnnouncements = await recordAnnouncements(page, 'outbox-state')
      await page.evaluate(script)
      const countAttempts = () => proxy.requests.filter(line => line.endsWith('/marcar')).length
      const before = countAttempts()
      await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
      await eventually(async () => assert.ok(countAttempts() > before))
      await refreshList(page)
      await expectListRows(page, ['5 Ovos Mercado', '5 Sal Mercado', '✓ Leite 5', '✓ Pão 5'])
      assert.equal(await getAnnouncements(), '')
      proxy.intercept()
      await expectSentSummary(page, 2)
      await expectSavedItems(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
    })
  }

  test('when IndexedDB cannot be read, the page shows a notice and holds new changes until the user sends them', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 503, body: '' } : undefined))
    await itemCheckbox(page, 'Leite').click()
    await expectPendingCount(page, 1)
    await page.addInitScript(STORAGE_FAULTS_SCRIPT)
    await page.evaluate('sessionStorage.isFailing = 1')
    await page.reload()
    proxy.intercept()
    await noticeWithText(page, translate('list.js.unreadable')).waitFor()
    await waitUntilTappable(page)
    await itemCheckbox(page, 'Pão').click()
    await noticeWithText(page, translate('list.js.notLasting')).waitFor()
    await expectPendingCount(page, 1)
    await expectSavedItems(client, ['5 Sal', '5 Pão', '5 Leite', '5 Ovos'])
    await clickButton(noticeWithText(page, translate('list.js.unreadable')), translate('list.js.sendAnyway'))
    await expectSavedItems(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await page.evaluate('delete sessionStorage.isFailing')
    await expectSavedItems(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when opening IndexedDB hangs, the page asks to stay open and retries', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    await page.addInitScript(`IDBFactory.prototype.open = (open => function (...args) {
      if (window.isResponsive) return open.apply(this, args)
      window.isResponsive = true
      return Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype)
    })(IDBFactory.prototype.open)`)
    await page.clock.install()
    await page.reload()
    dropAllRequests(proxy)
    await itemCheckbox(page, 'Leite').click()
    await page.getByText(translate('list.js.waitingHere', { type: 'Leite' })).waitFor()
    await page.clock.fastForward(10_000)
    await eventually(async () => assert.equal((await readOutboxEntries(page)).length, 1))
    proxy.intercept()
    await page.reload()
    await expectSavedItems(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when the cache quota is exceeded, pages still load their styles and scripts', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site, { serviceWorkers: 'allow' })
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
    await itemCheckbox(other, 'Leite').click()
    await expectSavedItems(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })
})
