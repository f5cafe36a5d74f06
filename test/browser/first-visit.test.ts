import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { createSignedInClient, eventually, setUpSuiteSite } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  hasNoReloadMarker,
  openIsolatedPage,
  setNoReloadMarker,
  translateToPortuguese
} from './browser.ts'
import { locateItemCheckbox, locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'

const STYLES = /\/static\/main\.\w+\.css$/
const MORPH = /\/static\/morph\.\w+\.js$/
const HINTS = /\/static\/hints\.\w+\.js$/
const MAX_TRANSFER_BYTES = 45 * 1024

/** Loads a page, and returns the bytes and files that were transferred. Cached files are not included. */
async function measureVisit(page: Page, path = '/carrinho/'): Promise<{ bytes: number; files: string[] }> {
  const devtools = await page.context().newCDPSession(page)
  const urls = new Map<string, string>()
  const files: string[] = []
  let bytes = 0
  devtools.on('Network.requestWillBeSent', ({ requestId, request }) => urls.set(requestId, request.url))
  devtools.on('Network.requestServedFromCache', ({ requestId }) => urls.delete(requestId))
  devtools.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    bytes += encodedDataLength
    const url = urls.get(requestId)
    if (url !== undefined && encodedDataLength > 0) files.push(url)
  })
  await devtools.send('Network.enable')
  await page.goto(path, { waitUntil: 'networkidle' })
  await devtools.detach()
  return { bytes, files }
}

/** Returns the tag name of each stylesheet that has loaded. */
const findAppliedStyles = (page: Page) =>
  page.evaluate(
    '[...document.styleSheets].filter(sheet => sheet.cssRules.length > 0).map(sheet => sheet.ownerNode.tagName)'
  )

describe('the first visit to the list page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens a list with one item through a proxy, and waits until the service worker has filled its cache. */
  async function cacheListPage(t: TestContext) {
    const client = await createSignedInClient(t, site.server)
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const page = await openIsolatedPage(t, site, {
      as: client,
      baseURL: proxy.url,
      serviceWorkers: 'allow',
      allowsNetworkErrors: true
    })
    await client.addItem({ tipo: 'Leite' })
    await page.goto('/carrinho/')
    await eventually(async () => assert.ok(await page.evaluate(`caches.match('/sem-ligacao').then(Boolean)`)))
    return { page, proxy }
  }

  test('transfers less than 45 KB, and a second visit downloads no static file', async t => {
    const client = await createSignedInClient(t, site.server)
    for (let n = 0; n < 30; n++) await client.addItem({ tipo: `Produto número ${n}`, local: `Loja ${n % 4}` })
    const page = await openIsolatedPage(t, site, { as: client })
    const visits = [await measureVisit(page), await measureVisit(page)]
    for (const [n, { bytes }] of visits.entries())
      assert.ok(bytes > 2_000 && bytes < MAX_TRANSFER_BYTES, `${n}: ${bytes} bytes`)
    const [first = [], second] = visits.map(({ files }) => files.filter(file => file.includes('/static/')))
    assert.ok(!first.some(file => STYLES.test(file)), 'the embedded stylesheet was also fetched')
    assert.ok(!first.some(file => MORPH.test(file)), 'the morph script was fetched before any interaction')
    assert.deepEqual(second, [])
  })

  test('lets the browser cache assets for a year and never the page, also from the home page', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const path of ['/', '/carrinho/']) {
      const page = await openIsolatedPage(t, site, { as: client })
      const responses: [string, string][] = []
      page.on('response', response => {
        responses.push([response.request().resourceType(), response.headers()['cache-control'] ?? ''])
      })
      const { bytes } = await measureVisit(page, path)
      assert.ok(bytes > 5_000 && bytes < MAX_TRANSFER_BYTES, `${path}: ${bytes} bytes`)
      assert.ok(
        responses.some(([type]) => type === 'script'),
        'the script is a separate file'
      )
      for (const [type, caching] of responses) {
        if (['document', 'eventsource'].includes(type)) assert.equal(caching, 'no-store')
        else assert.match(caching, /max-age=31536000, immutable/)
      }
    }
  })

  test('is styled without a second request and without scripts, and the next page links the stylesheet', async t => {
    const client = await createSignedInClient(t, site.server)
    const page = await openIsolatedPage(t, site, { as: client, javaScriptEnabled: false })
    await page.goto('/carrinho/')
    assert.deepEqual(await findAppliedStyles(page), ['STYLE'])
    await page
      .getByRole('link', { name: translateToPortuguese('nav.account') })
      .first()
      .click()
    await page.waitForURL('**/conta')
    assert.deepEqual(await findAppliedStyles(page), ['LINK'])
  })

  test('leaves a styled copy for offline use, and later visits get no embedded stylesheet', async t => {
    const { page, proxy } = await cacheListPage(t)
    for (const isOffline of [true, false]) {
      proxy.intercept(() => (isOffline ? 'drop' : undefined))
      await page.goto('/carrinho/')
      assert.deepEqual(await findAppliedStyles(page), ['LINK'])
    }
  })

  test('caches the hints without running them, and runs them offline once the field has the focus', async t => {
    const { page, proxy } = await cacheListPage(t)
    const hints = page.locator('quick-hints:defined')
    assert.equal(await hints.count(), 0)
    proxy.intercept(() => 'drop')
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Network.clearBrowserCache')
    await locateQuickEntryField(page).focus()
    await hints.waitFor({ state: 'attached' })
  })

  test('ticking, adding and live updates work when the deferred scripts fail to load', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite' })
    const page = await openIsolatedPage(t, site, { as: client, allowsNetworkErrors: true })
    for (const file of [MORPH, HINTS]) await page.route(file, route => route.abort())
    await page.goto('/carrinho/')
    await setNoReloadMarker(page)
    // Tick first, because a tap on a row that has just moved is ignored.
    await locateItemCheckbox(page, 'Leite').check()
    await client.addItem({ tipo: 'Sal' })
    await page.locator('item-list .done').getByText('Leite').waitFor()
    await locateItemCheckbox(page, 'Sal').waitFor()
    await locateQuickEntryField(page).fill('2 kg laranjas')
    await locateQuickEntryButton(page).click()
    await locateItemCheckbox(page, 'laranjas').waitFor()
    assert.ok(await hasNoReloadMarker(page), 'the page was reloaded')
    await eventually(async () =>
      assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Leite', 'Sal', 'laranjas'])
    )
  })
})
