import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { eventually } from '../helper.ts'
import {
  browserSite,
  noteSaid,
  refreshList,
  say,
  seeList,
  seeSaved,
  seeSent,
  suiteOptions,
  tickBox
} from './browser.ts'
import { disconnect, notice, openBehindProxy, press, readEntries, seeWaiting, waitUntilTappable } from './outbox.ts'

/** Lets a test close the page's IndexedDB connections, as Safari does, and make transactions fail. */
const FAULTS = `{
  const connections = new Set()
  const { transaction } = IDBDatabase.prototype
  IDBDatabase.prototype.transaction = function (...args) {
    connections.add(this)
    if (sessionStorage.isFailing) throw new DOMException('Connection to Indexed Database server lost', 'UnknownError')
    return transaction.apply(this, args)
  }
  window.closeConnections = () => connections.forEach(connection => connection.close())
}`

describe('a browser whose storage fails', suiteOptions, () => {
  const site = browserSite()

  for (const [fault, script] of [
    ['closes its connections', 'closeConnections()'],
    ['cannot be read', 'sessionStorage.isFailing = 1']
  ] as const) {
    test(`when it ${fault}, waiting ticks stay, and are not counted as saved`, async t => {
      const { page, client, proxy } = await openBehindProxy(t, site)
      await page.addInitScript(FAULTS)
      await page.reload()
      disconnect(proxy)
      for (const name of ['Leite', 'Pão']) await tickBox(page, name).click()
      await seeWaiting(page, 2)
      const said = await noteSaid(page, 'outbox-state')
      await page.evaluate(script)
      const tries = () => proxy.requests.filter(line => line.endsWith('/marcar')).length
      const before = tries()
      await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
      await eventually(async () => assert.ok(tries() > before))
      await refreshList(page)
      await seeList(page, ['5 Ovos Mercado', '5 Sal Mercado', '✓ Leite 5', '✓ Pão 5'])
      assert.equal(await said(), '')
      proxy.intercept()
      await seeSent(page, 2)
      await seeSaved(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
    })
  }

  test('a page that cannot read it says so, and sends nothing ahead of what may wait there', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 503, body: '' } : undefined))
    await tickBox(page, 'Leite').click()
    await seeWaiting(page, 1)
    await page.addInitScript(FAULTS)
    await page.evaluate('sessionStorage.isFailing = 1')
    await page.reload()
    proxy.intercept()
    await notice(page, say('list.js.unreadable')).waitFor()
    await waitUntilTappable(page)
    await tickBox(page, 'Pão').click()
    await notice(page, say('list.js.notLasting')).waitFor()
    await seeWaiting(page, 1)
    await seeSaved(client, ['5 Sal', '5 Pão', '5 Leite', '5 Ovos'])
    await press(notice(page, say('list.js.unreadable')), say('list.js.sendAnyway'))
    await seeSaved(client, ['5 Sal', '✓ 5 Pão', '5 Leite', '5 Ovos'])
    await page.evaluate('delete sessionStorage.isFailing')
    await seeSaved(client, ['5 Sal', '✓ 5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when opening it hangs, the page asks to stay open, and opens it again', async t => {
    const { page, client, proxy } = await openBehindProxy(t, site)
    await page.addInitScript(`IDBFactory.prototype.open = (open => function (...args) {
      if (window.isResponsive) return open.apply(this, args)
      window.isResponsive = true
      return Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype)
    })(IDBFactory.prototype.open)`)
    await page.clock.install()
    await page.reload()
    disconnect(proxy)
    await tickBox(page, 'Leite').click()
    await page.getByText(say('list.js.waitingHere', { type: 'Leite' })).waitFor()
    await page.clock.fastForward(10_000)
    await eventually(async () => assert.equal((await readEntries(page)).length, 1))
    proxy.intercept()
    await page.reload()
    await seeSaved(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('when it is full, pages keep their styles and scripts', async t => {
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
    await tickBox(other, 'Leite').click()
    await seeSaved(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })
})
