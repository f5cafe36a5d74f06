import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type StubbedProxyResponse, startInterceptingHttpProxy } from '../helper/http-proxy.ts'
import { eventually, generateTestJpeg, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, hasNoReloadMarker, setNoReloadMarker, translateToPortuguese } from './browser.ts'
import {
  clickItemAction,
  expectItemsOnServer,
  loadEntryParser,
  locateItemCheckbox,
  locateQuantityButton,
  refreshListInPage
} from './list-page.ts'
import {
  clickButton,
  expectAllSavedMessage,
  expectOutboxDrained,
  expectUnsentChangeCount,
  locateNoticeByText,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

const html = { 'content-type': 'text/html' }
const cdn = { 'x-served-by': 'cache-lis1490045-LIS' }
const notFound = { status: 404, body: '404 page not found' }
const loginPage = {
  status: 200,
  body: '<!doctype html><link rel="icon" href="data:,"><h1>Single sign-on</h1>',
  headers: html
}
const RESPONSES: Record<string, StubbedProxyResponse> = {
  'a proxy’s 404': notFound,
  'a proxy’s login page': loginPage,
  'a CDN’s 404 with X-Served-By': { ...notFound, headers: { ...html, ...cdn } },
  'a CDN’s JSON with X-Served-By': { status: 200, body: '{"status":"ok"}', headers: cdn }
}

describe('responses that come from a proxy instead of the application', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  for (const [name, response] of Object.entries(RESPONSES)) {
    test(`${name} neither confirms nor rejects a change, and does not replace the list`, async t => {
      const { page, client, proxy } = await openListBehindTestProxy(t, site)
      await setNoReloadMarker(page)
      proxy.intercept(({ url }) => (url?.startsWith('/static/') ? undefined : response))
      // A tap would be ignored if a notice moved the rows just before it.
      await locateItemCheckbox(page, 'Leite').press('Space')
      await expectUnsentChangeCount(page, 1)
      await submitQuickEntry(page, 'pilhas')
      await expectUnsentChangeCount(page, 2)
      await refreshListInPage(page)
      assert.ok(await hasNoReloadMarker(page))
      assert.ok(await locateItemCheckbox(page, 'Leite').isChecked())
      proxy.intercept()
      await expectAllSavedMessage(page)
      await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '1 pilhas'])
    })
  }

  test("a reload shows the cached list instead of a CDN's 404, but shows a proxy's login page", async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    proxy.intercept(() => RESPONSES['a CDN’s 404 with X-Served-By'])
    await openCachedPage(page)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    proxy.intercept(() => loginPage)
    await clickButton(
      locateNoticeByText(page, translateToPortuguese('list.js.intercepted')),
      translateToPortuguese('list.js.reload')
    )
    await page.getByRole('heading', { name: 'Single sign-on' }).waitFor()
    proxy.intercept()
    await page.reload()
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('a redirect to a login on another host is reported, with or without a pending change', async t => {
    const login = await startInterceptingHttpProxy(t, site.server.port)
    login.intercept(() => loginPage)
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { externalOrigin: login.url })
    proxy.intercept(() => ({ status: 302, body: '', headers: { location: `${login.url}/sign-in` } }))
    const intercepted = locateNoticeByText(page, translateToPortuguese('list.js.intercepted'))
    await intercepted.waitFor()
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    await waitUntilTappable(page)
    await clickButton(intercepted, translateToPortuguese('list.js.reload'))
    await page.getByRole('heading', { name: 'Single sign-on' }).waitFor()
    proxy.intercept()
    await page.goto('/carrinho/')
    await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])
  })

  test('Background Sync is retried while a proxy rejects an outbox entry', async t => {
    const { page, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    proxy.intercept(({ method }) => (method === 'POST' ? { status: 403, body: 'Forbidden' } : undefined))
    await locateItemCheckbox(page, 'Leite').click()
    await locateNoticeByText(
      page,
      translateToPortuguese('list.js.stuck', { type: 'Leite', reason: translateToPortuguese('list.js.blocked') })
    ).waitFor()
    const [worker] = page.context().serviceWorkers()
    // The browser repeats a sync event whose promise is rejected.
    const result = await worker?.evaluate(
      "new Promise(waitUntil => dispatchEvent(Object.assign(new Event('sync'), { waitUntil }))).catch(String)"
    )
    assert.equal(result, 'Error: the outbox was not sent')
  })

  test('a proxy’s login page is not cached as a script', async t => {
    const { page, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    const load = () => page.evaluate("fetch('/static/guest.AAAAAAAA.js').then(response => response.text())")
    proxy.intercept(() => loginPage)
    assert.equal(await load(), loginPage.body)
    proxy.intercept()
    assert.match(String(await load()), /guest-list/)
  })

  for (const choice of ['list.js.retry', 'list.js.discard'] as const) {
    test(`a picture over the proxy’s size limit blocks no other item, and offers "${translateToPortuguese(choice)}"`, async t => {
      const { page, client, proxy } = await openListBehindTestProxy(t, site)
      await loadEntryParser(page)
      await page.context().setOffline(true)
      await locateQuantityButton(page, 'Pão').click()
      await page.locator('.panel a').click()
      await page
        .locator('.editor [type="file"]')
        .setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: await generateTestJpeg() })
      await expectUnsentChangeCount(page, 1)
      await clickItemAction(page, 'Pão', 'list.more')
      await page.keyboard.press('Escape')
      await locateItemCheckbox(page, 'Leite').click()
      await expectUnsentChangeCount(page, 3)
      const tooLarge = { status: 413, body: '<h1>413 Request Entity Too Large</h1>', headers: html }
      proxy.intercept(({ url }) => (url?.endsWith('/fotografias') ? tooLarge : undefined))
      await page.context().setOffline(false)
      await expectItemsOnServer(client, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos'])

      const stuck = locateNoticeByText(
        page,
        translateToPortuguese('list.js.stuck', { type: 'Pão', reason: translateToPortuguese('list.js.blocked') })
      )
      await page.reload()
      await stuck.waitFor()
      await waitUntilTappable(page)
      if (choice === 'list.js.retry') {
        // Lift the limit only at the click, so that an automatic retry cannot succeed first and remove the button.
        await page.exposeFunction('raiseLimit', () => proxy.intercept())
        await page.evaluate("addEventListener('click', () => raiseLimit(), true)")
      }
      await clickButton(stuck, translateToPortuguese(choice))
      await expectItemsOnServer(client, ['5 Sal', '6 Pão', '✓ 5 Leite', '5 Ovos'])
      await expectOutboxDrained(page)
      await eventually(async () =>
        assert.equal(await page.locator('#items a.ph').count(), Number(choice === 'list.js.retry'))
      )
    })
  }

  test("a picture uploaded from an item's page stays in the outbox when a proxy returns its login page", async t => {
    const { page, client, proxy } = await openListBehindTestProxy(t, site)
    const [item] = await client.items()
    await page.goto(`/carrinho/artigo/${item?.id}/fotografias`)
    await page
      .locator('[type="file"]')
      .setInputFiles({ name: 'a.jpg', mimeType: 'image/jpeg', buffer: await generateTestJpeg() })
    proxy.intercept(() => loginPage)
    await page.locator('picture-form .send').click()
    await page.getByText(translateToPortuguese('picture.js.kept')).waitFor()
    proxy.intercept()
    await page.goto('/carrinho/')
    await page.locator('#items a.ph').waitFor()
  })
})
