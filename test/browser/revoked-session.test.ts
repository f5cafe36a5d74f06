import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  addPictureViaForm,
  createSignedInClient,
  eventually,
  findPictureLinksInHtml,
  generateTestJpeg,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'
import { expectLoginWithPendingChanges, logInInBrowser, logOutInBrowser, submitLoginForm } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { expectItemsOnServer, expectListRows, locateItemCheckbox } from './list-page.ts'
import {
  dropAllRequests,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy,
  readOutboxEntries,
  submitQuickEntry,
  triggerBackgroundSync
} from './outbox.ts'

const ROWS = ['5 Ovos Mercado', '5 Leite Mercado', '5 Pão Mercado', '5 Sal Mercado']

/** Returns the paths of everything in Cache Storage that is not shared by all accounts. */
const listCachedPages = (page: Page): Promise<string[]> =>
  page.evaluate(`(async () => {
    const paths = []
    for (const name of await caches.keys())
      for (const { url } of await (await caches.open(name)).keys()) paths.push(new URL(url).pathname)
    return paths.filter(path => !path.startsWith('/static/') && path !== '/sem-ligacao').sort()
  })()`)

const expectLoginPage = (page: Page): Promise<void> => page.waitForURL('**/login?*')

describe('a device whose session ends', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true, pictures: true })

  /** Opens a list on a phone and waits for its offline copies. The same account is signed in on a laptop. */
  async function openOnPhone(t: TestContext, serviceWorkers: 'allow' | 'block' = 'allow') {
    const { page, client, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers })
    if (serviceWorkers === 'allow')
      await eventually(async () =>
        assert.deepEqual(await listCachedPages(page), ['/carrinho/', '/carrinho/habituais', '/listas/'])
      )
    const laptop = new TestClient(t, site.server)
    await laptop.login(client.account)
    const revoke = async () => {
      await laptop.get('/conta')
      assert.equal((await laptop.post('/conta/sessoes', { password: client.account.password })).status, 303)
    }
    const expire = () => site.database.query(`update sessions set expires_at = 1 where address = '${client.address}'`)
    const expectNoListOffline = async () => {
      dropAllRequests(proxy)
      for (const path of ['/carrinho/', '/listas/', '/']) {
        await page.goto(path)
        await page.getByRole('heading', { name: translateToPortuguese('offline.title') }).waitFor()
      }
      assert.deepEqual(await listCachedPages(page), [])
    }
    return { page, proxy, account: client.account, laptop, revoke, expire, expectNoListOffline }
  }

  test('learns of a revocation from a navigation, and shows no list offline', async t => {
    const { page, revoke, expectNoListOffline } = await openOnPhone(t)
    await page.goto('about:blank')
    await revoke()
    await page.goto('/carrinho/')
    await expectLoginPage(page)
    await eventually(async () => assert.deepEqual(await listCachedPages(page), []))
    await expectNoListOffline()
  })

  test('learns of a revocation from a navigation that bypasses the service worker', async t => {
    const { page, revoke } = await openOnPhone(t)
    await page.goto('/servidor')
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Network.enable')
    await devtools.send('Network.setBypassServiceWorker', { bypass: true })
    await revoke()
    await page.reload()
    await eventually(async () => assert.deepEqual(await listCachedPages(page), []))
  })

  test('learns of a revocation from the event stream of an untouched page, and its other tabs leave too', async t => {
    const { page, revoke, expectNoListOffline } = await openOnPhone(t)
    const history = await page.context().newPage()
    await history.goto('/carrinho/historico')
    await revoke()
    await expectLoginPage(page)
    await expectLoginPage(history)
    await expectNoListOffline()
  })

  test('leaves the open list after a revocation also without a service worker', async t => {
    const { page, revoke } = await openOnPhone(t, 'block')
    await revoke()
    await expectLoginPage(page)
  })

  test('hides the open list after a revocation even if the login page does not come', async t => {
    const { page, proxy, revoke } = await openOnPhone(t)
    // After a 204, a browser stays on its page.
    proxy.intercept(({ url }) => (url?.startsWith('/login') ? { status: 204, body: '' } : undefined))
    await revoke()
    await page.locator('item-list').waitFor({ state: 'hidden' })
  })

  test('learns of a revocation from the outbox while no page is open, and keeps the change', async t => {
    const { page, proxy, revoke } = await openOnPhone(t)
    dropAllRequests(proxy)
    await locateItemCheckbox(page, 'Leite').click()
    await expectUnsentChangeCount(page, 1)
    // A file has the site's origin, but runs no script.
    proxy.intercept(({ url }) => (url === '/blank' ? { status: 200, body: 'blank' } : 'drop'))
    await page.goto('/blank')
    await revoke()
    proxy.intercept(({ method }) => (method === 'GET' ? 'drop' : undefined))
    await triggerBackgroundSync(page, proxy.url)
    await eventually(async () => assert.deepEqual(await listCachedPages(page), []))
    assert.deepEqual(
      (await readOutboxEntries(page)).map(({ name }) => name),
      ['Leite']
    )
  })

  test('keeps no picture in the HTTP cache after a revocation', async t => {
    const { page, proxy, laptop, revoke } = await openOnPhone(t)
    const id = Number((await laptop.items())[0]?.id)
    await addPictureViaForm(laptop, id, await generateTestJpeg())
    const [picture] = findPictureLinksInHtml((await laptop.get(`/carrinho/artigo/${id}/fotografias`)).text)
    // Back and Forward use a cached response without revalidating it, as this does.
    const isShown = () =>
      page.evaluate(`fetch('${picture}', { cache: 'force-cache' }).then(r => r.blob()).then(() => true, () => false)`)
    await isShown()
    dropAllRequests(proxy)
    assert.equal(await isShown(), true)
    proxy.intercept()
    await revoke()
    await expectLoginPage(page)
    dropAllRequests(proxy)
    assert.equal(await isShown(), false)
  })

  test('keeps a picture that was sent with a revoked session, and saves it after the login', async t => {
    const { page, account, laptop, revoke } = await openOnPhone(t)
    const path = `/carrinho/artigo/${(await laptop.items())[0]?.id}/fotografias`
    await page.goto(path)
    await page.locator('picture-form:defined').waitFor()
    await revoke()
    const file = { name: 'sal.jpg', mimeType: 'image/jpeg', buffer: await generateTestJpeg() }
    await page.locator('picture-form input[type="file"]').setInputFiles(file)
    await page.locator('picture-form .send').click()
    await expectLoginWithPendingChanges(page)
    await submitLoginForm(page, account)
    await eventually(async () => assert.equal(findPictureLinksInHtml((await laptop.get(path)).text).length, 1))
  })

  test('keeps the lists offline if the session has only expired', async t => {
    const { page, proxy, expire } = await openOnPhone(t)
    await expire()
    proxy.intercept()
    await page.getByText(translateToPortuguese('list.js.signedOut')).waitFor()
    await page.reload()
    await expectLoginPage(page)
    dropAllRequests(proxy)
    await openCachedPage(page)
    await expectListRows(page, ROWS)
  })

  for (const ending of ['revoke', 'expire'] as const) {
    test(`keeps unsent changes for their own account, and from another one (${ending})`, async t => {
      const phone = await openOnPhone(t)
      const { page, proxy, account, laptop } = phone
      const other = await createSignedInClient(t, site.server)
      await other.addItem({ tipo: 'Chá' })
      dropAllRequests(proxy)
      await locateItemCheckbox(page, 'Leite').click()
      await submitQuickEntry(page, '2 prendas')
      await expectUnsentChangeCount(page, 2)
      await phone[ending]()
      proxy.intercept()
      await expectLoginWithPendingChanges(page)

      await submitLoginForm(page, other.account)
      await expectListRows(page, ['5 Chá Mercado'])
      assert.doesNotMatch(await page.locator('body').innerText(), /prendas|Leite/)
      await logOutInBrowser(page)
      await expectItemsOnServer(laptop, ['5 Sal', '5 Pão', '5 Leite', '5 Ovos'])

      await logInInBrowser(page, account)
      await expectItemsOnServer(laptop, ['5 Sal', '5 Pão', '✓ 5 Leite', '5 Ovos', '2 prendas'])
      await expectItemsOnServer(other, ['5 Chá'])
      await eventually(async () => assert.ok((await listCachedPages(page)).includes('/carrinho/')))
    })
  }
})
