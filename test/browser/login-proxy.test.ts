import assert from 'node:assert/strict'
import type { IncomingMessage } from 'node:http'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { type StubbedProxyResponse, startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { createSignedInClient, eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { expectListCached } from './outbox.ts'

const OFFLINE_PATH = '/sem-ligacao'
const HTML_HEADERS = { 'content-type': 'text/html', 'x-served-by': 'edge' }
const LOGIN_PAGE = { status: 200, headers: HTML_HEADERS, body: '<body><h1>Proxy login</h1>' }
const LOGIN_REDIRECT = { status: 302, headers: { location: '/proxy-login' }, body: '' }

const readCachedOfflinePage = (page: Page) =>
  page.evaluate<string>(`caches.match('${OFFLINE_PATH}').then(response => response?.text() ?? '')`)

describe('behind a proxy with a login of its own', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Signs in at the site and at a proxy, which responds with `rejection` to requests without its cookie. */
  async function setUp(t: TestContext, rejection: StubbedProxyResponse = LOGIN_REDIRECT) {
    const client = await createSignedInClient(t, site.server)
    const proxy = await startInterceptingHttpProxy(t, site.server.port)
    const rejected: unknown[] = []
    const requireLogin = ({ url, headers }: IncomingMessage) => {
      if (url === LOGIN_REDIRECT.headers.location) return LOGIN_PAGE
      if (headers.cookie?.includes('proxy_session=1')) return undefined
      rejected.push(url)
      return rejection
    }
    proxy.intercept(requireLogin)
    const page = await openIsolatedPage(t, site, {
      as: client,
      baseURL: proxy.url,
      serviceWorkers: 'allow',
      allowsNetworkErrors: true
    })
    await page.context().addCookies([{ name: 'proxy_session', value: '1', url: proxy.url }])
    return { proxy, page, rejected, requireLogin }
  }

  test('the manifest loads', async t => {
    const { page } = await setUp(t)
    await page.goto('/carrinho/')
    const devtools = await page.context().newCDPSession(page)
    assert.match((await devtools.send('Page.getAppManifest')).data ?? '', /"share_target"/)
  })

  test('the offline page is cached without the account, and no request lacks the cookie', async t => {
    const { proxy, page, rejected } = await setUp(t)
    await page.goto('/carrinho/')
    await expectListCached(page)
    assert.doesNotMatch(await readCachedOfflinePage(page), /data-user/)
    assert.deepEqual(rejected, [])
    proxy.intercept(() => 'drop')
    await page.goto('/conta')
    await page.getByRole('heading', { name: translateToPortuguese('offline.title') }).waitFor()
  })

  test('no login page or redirect is cached as the offline page, and a later visit caches it', async t => {
    for (const stub of [LOGIN_PAGE, LOGIN_REDIRECT, { ...LOGIN_REDIRECT, headers: { location: '/servidor' } }]) {
      const { proxy, page, requireLogin } = await setUp(t)
      proxy.intercept(request => (request.url === OFFLINE_PATH ? stub : undefined))
      await eventually(
        async () => {
          await page.goto('/carrinho/')
          assert.ok(proxy.requests.filter(request => request.endsWith(OFFLINE_PATH)).length > 2)
        },
        { intervalMs: 500 }
      )
      assert.equal(await readCachedOfflinePage(page), '')
      proxy.intercept(requireLogin)
      await page.goto('/carrinho/')
      await eventually(async () => assert.match(await readCachedOfflinePage(page), /<try-again/))
    }
  })

  test('the cluster page’s probes reach the server', async t => {
    for (const rejection of [LOGIN_REDIRECT, LOGIN_PAGE, { ...LOGIN_PAGE, status: 401 }]) {
      const { page } = await setUp(t, rejection)
      await page.goto('/cluster')
      await page.waitForResponse(response => response.url().endsWith('/whoami') && 'x-request-id' in response.headers())
      await page.close()
    }
  })
})
