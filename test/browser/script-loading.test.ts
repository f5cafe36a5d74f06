import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createInvitationLinkViaForm, eventually, setUpSuiteSite, sleepMs } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, signUpAndOpenListPage } from './browser.ts'
import { goOffline, locateRow } from './family.ts'
import { expectItemsOnServer, locateItemCheckbox } from './list-page.ts'
import { dropAllRequests, openCachedPage, openListBehindTestProxy, submitQuickEntry } from './outbox.ts'

const NEXT_SCRIPT = '/static/app.NEXTNEXT.js'

describe("a page's scripts", BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const script of ['app', 'guest']) {
    test(`${script}.js is requested again after it fails to load, and then saves ticks and shows live updates`, async t => {
      const { page, client } = await signUpAndOpenListPage(t, site, {
        items: [{ tipo: 'Leite' }],
        allowsNetworkErrors: true
      })
      await page.route(`**/static/${script}.*`, route => route.abort(), { times: 2 })
      await page.goto(script === 'app' ? '/carrinho/' : await createInvitationLinkViaForm(client, { guest: '1' }))
      await locateItemCheckbox(page, 'Leite').check()
      await expectItemsOnServer(client, ['✓ 5 Leite'])
      await client.addItem({ tipo: 'Chá' })
      await locateItemCheckbox(page, 'Chá').waitFor()
    })
  }

  test('work offline once a slow lazy script has arrived', async t => {
    const { page } = await signUpAndOpenListPage(t, site, { items: [{ tipo: 'Leite' }], allowsNetworkErrors: true })
    await page.route('**/static/morph.*', async route => {
      await sleepMs(2000)
      await route.continue()
    })
    await page.goto('/carrinho/')
    await goOffline(page)
    await submitQuickEntry(page, 'Chá')
    await locateRow(page, 'Chá').waitFor()
  })

  test('show an unsent addition as typed while the parser is loading, and the server reads its amount', async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { items: [] })
    await page.route('**/static/hints.*', () => {})
    await page.goto('/carrinho/')
    dropAllRequests(proxy)
    await submitQuickEntry(page, '3 peras')
    await locateRow(page, '3 peras').waitFor()
    proxy.intercept()
    await expectItemsOnServer(client, ['3 peras'])
    await locateRow(page, 'peras').waitFor()
    await locateRow(page, '3 peras').waitFor({ state: 'detached' })
  })

  for (const isAvailable of [true, false]) {
    test(`work offline after a refresh has fetched a new release's page, whose script is ${isAvailable ? 'available' : 'unavailable'}`, async t => {
      const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
      const { text: html } = await client.get('/carrinho/')
      const [currentScript = ''] = /\/static\/app\.pt\.\w+\.js/.exec(html) ?? []
      const headers = { 'x-served-by': 'web02', 'cache-control': 'immutable' }
      const nextPage = {
        status: 200,
        // The link makes the worker cache a further page, which shows that it has finished with this one.
        body: `${html.replace(currentScript, NEXT_SCRIPT)}<a href="/carrinho/?pagina=2" rel="next">`,
        headers: { ...headers, 'content-type': 'text/html', 'cache-control': 'no-store' }
      }
      const nextScript = {
        status: 200,
        body: (await client.get(currentScript)).text,
        headers: { ...headers, 'content-type': 'text/javascript' }
      }
      await page.goto('/conta')
      proxy.intercept(({ url }) => {
        if (url === NEXT_SCRIPT) return isAvailable ? nextScript : 'drop'
        return url === '/carrinho/' ? nextPage : undefined
      })
      await page.evaluate("fetch('/carrinho/', { headers: { accept: 'text/html' } }).then(response => response.text())")
      const lastRequest = isAvailable ? 'GET /carrinho/?pagina=2' : `GET ${NEXT_SCRIPT}`
      await eventually(() => assert.ok(proxy.requests.includes(lastRequest)))

      dropAllRequests(proxy)
      await openCachedPage(page)
      assert.equal(await page.locator('script').first().getAttribute('src'), isAvailable ? NEXT_SCRIPT : currentScript)
    })
  }

  test("load although the worker's cache hangs", async t => {
    const { page, client } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    const [worker] = page.context().serviceWorkers()
    assert.ok(worker)
    await worker.evaluate('caches.match = caches.open = caches.keys = () => new Promise(() => {}); 0')
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Network.clearBrowserCache')
    const other = await page.context().newPage()
    await other.goto('/carrinho/')
    await locateItemCheckbox(other, 'Leite').click()
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })
})
