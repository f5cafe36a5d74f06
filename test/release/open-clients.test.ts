// Follows docs/upgrading.md from release 1.4, while its tabs, offline devices, API clients and task apps stay in use.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, type TestContext, test } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import { RELEASE_VERSION } from '../../src/shared/release.ts'
import {
  BROWSER_SUITE_OPTIONS,
  hasNoReloadMarker,
  openIsolatedPage,
  openListAndAwaitEventStream,
  setNoReloadMarker
} from '../browser/browser.ts'
import {
  clickItemAction,
  clickRemoveItem,
  expectItemsOnServer,
  locateItemCheckbox,
  openRowEditor
} from '../browser/list-page.ts'
import {
  dropAllRequests,
  expectOutboxDrained,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy,
  submitQuickEntry,
  triggerBackgroundSync,
  waitUntilTappable
} from '../browser/outbox.ts'
import { TestTaskApp } from '../helper/caldav.ts'
import { launchChromium } from '../helper/chromium.ts'
import { openEventStream } from '../helper/event-stream.ts'
import type { InterceptingHttpProxy } from '../helper/http-proxy.ts'
import {
  cloneDatabaseViaBackup,
  createInvitationLinkViaForm,
  createListViaApi,
  createTestList,
  eventually,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  type ListChangesResponseBody,
  parseItemResponse,
  parseSuccessJson,
  shareFirstListViaForms,
  skipWithoutCommit,
  skipWithoutDumpProgram,
  skipWithoutHaproxy,
  type TestApi,
  TestClient,
  TestList,
  TIMEOUTS
} from '../helper.ts'
import { startEarlierCluster, startWriting } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_4 } from './releases.ts'
import { omitNewlyAddedProperties } from './sample-data.ts'

type Cluster = Awaited<ReturnType<typeof startEarlierCluster>>

/** Opens one list in the tabs of its owner, a partner and a guest. The test never reloads them. */
async function openFamilyTabs(t: TestContext, browser: Browser, { site, signUp }: Cluster) {
  const [{ client: ana }, { client: rui }] = [await signUp(), await signUp()]
  await ana.addItem({ tipo: 'Leite' })
  const base = await shareFirstListViaForms(ana, rui)
  const open = (options = {}) =>
    openIsolatedPage(t, { browser, server: site }, { allowsNetworkErrors: true, ...options })
  const [owner, partner, guest] = [await open({ as: ana }), await open({ as: rui }), await open()]
  await openListAndAwaitEventStream(owner, '/carrinho/')
  await openListAndAwaitEventStream(partner, `${base}/`)
  await guest.goto(await createInvitationLinkViaForm(ana, { guest: '1' }))
  await setNoReloadMarker(guest)
  const names: string[] = []

  const expectInAllTabs = async (name: string) => {
    names.push(name)
    for (const page of [owner, partner, guest]) await locateItemCheckbox(page, name).waitFor()
  }
  const expectOnServer = (milk: string) => expectItemsOnServer(ana, [milk, ...names.map(name => `2 ${name}`)])
  const add = async (page: Page, name: string) => {
    // A page reloads when it meets another release. Type again only if that kept it from submitting.
    await eventually(async () => {
      await page.waitForLoadState()
      await Promise.all([
        page.waitForRequest(request => request.method() === 'POST', { timeout: TIMEOUTS.recovery / 3 }),
        submitQuickEntry(page, `2 ${name}`)
      ])
    })
    await expectInAllTabs(name)
  }
  return {
    async expectLiveUpdate(name: string) {
      assert.equal((await ana.addItem({ tipo: name, quantidade: 2 })).status, 303)
      await expectInAllTabs(name)
    },
    async addAsMembers(ownersItem: string, partnersItem: string) {
      await add(owner, ownersItem)
      await add(partner, partnersItem)
      await expectOnServer('5 Leite')
    },
    async tickAndAddAsGuest(name: string) {
      assert.ok(await hasNoReloadMarker(guest), 'the guest still has the page of the old release')
      await waitUntilTappable(guest)
      await locateItemCheckbox(guest, 'Leite').check()
      await guest.locator('#f-entry').fill(`2 ${name}`)
      await guest.locator('.quick button').click()
      await expectInAllTabs(name)
      await expectOnServer('✓ 5 Leite')
    }
  }
}

/** Opens a list on a device that then loses its connection, and leaves several changes in its outbox. */
async function openOfflineDevice(t: TestContext, browser: Browser, { database, site, servers }: Cluster) {
  const { page, client, proxy } = await openListBehindTestProxy(
    t,
    { scope: t, database, server: { ...servers[0], ...site }, browser },
    { serviceWorkers: 'allow' }
  )
  dropAllRequests(proxy)
  await locateItemCheckbox(page, 'Leite').click()
  await clickItemAction(page, 'Ovos', 'list.more')
  await clickRemoveItem(page, 'Sal')
  await submitQuickEntry(page, '2 peras 0,50 €\npilhas')
  await expectUnsentChangeCount(page, 4)
  await clickItemAction(page, 'peras', 'list.more')
  await page.keyboard.press('Escape')
  await locateItemCheckbox(page, 'pilhas').click()
  await expectUnsentChangeCount(page, 6)
  const editor = await openRowEditor(page, 'Pão')
  await editor.locator('summary').click()
  await editor.locator('[name="price"]').fill('1,60')
  await editor.locator('label', { has: page.locator('[name="price_basis"][value="each"]') }).click()
  await editor.getByRole('button', { name: 'Guardar' }).click()
  await expectUnsentChangeCount(page, 7)
  const expectSaved = async () => {
    await expectItemsOnServer(client, ['5 Pão', '✓ 5 Leite', '6 Ovos', '3 peras', '✓ 1 pilhas'])
    await eventually(async () => assert.match((await client.get('/carrinho/')).text, /8,00\s€/))
  }
  const oldWorker = {
    status: 200,
    body: (await client.get('/worker.js')).text,
    headers: { 'content-type': 'text/javascript' }
  }
  const reconnectWithOldWorker = () => proxy.intercept(({ url }) => (url === '/worker.js' ? oldWorker : undefined))
  return { page, proxy, expectSaved, reconnectWithOldWorker }
}

/**
 * Lets the new service worker take over, on an idle page. Chromium stops the old worker first. A request at that moment
 * restarts it, and the new one waits until the old one is idle again, which is harmless. But with a debugger attached,
 * as Playwright's is, Chromium stops the old worker even if a navigation was just sent to it, and that navigation hangs.
 */
async function updateServiceWorker(page: Page, proxy: InterceptingHttpProxy): Promise<void> {
  await page.goto('/conta', { waitUntil: 'networkidle' })
  proxy.intercept()
  await page.evaluate('navigator.serviceWorker.ready.then(registration => registration.update()).then(() => {})')
  const newestState =
    'navigator.serviceWorker.ready.then(({ installing, waiting, active }) => (installing ?? waiting ?? active).state)'
  await eventually(async () => assert.equal(await page.evaluate(newestState), 'activated'))
}

/**
 * Returns one round of an API client that mirrors a list. It validates the responses from behind HAProxy against the
 * OpenAPI document of the old release.
 */
async function startSyncClient(t: TestContext, { site, servers, signUp }: Cluster) {
  const { token } = await signUp()
  const api = new TestClient(t, site, token).api
  const { id } = parseSuccessJson<{ id: string }>(await api.post('/lists', { name: 'Casa' }))
  const list = `/lists/${id}`
  const sent: { send: (client: TestApi) => ReturnType<TestApi['call']>; body: unknown }[] = []
  const write = async (method: string, path: string, body?: object, headers = {}, via = api) => {
    const options = { body, headers: { 'idempotency-key': randomUUID(), ...headers } }
    const send = (client: TestApi) => client.call(method, path, options)
    const response = await send(via)
    sent.push({ send, body: parseSuccessJson(response) })
    return response
  }
  const added = await write('POST', `${list}/items`, { name: 'Ovos' })
  const eggs = `${list}/items/${parseItemResponse(added).id}`
  const connect = () => openEventStream(t, new TestClient(t, site), '/eventos', { authorization: `Bearer ${token}` })
  const mirror = new Map<string, ItemResponseBody>()
  const readChanges = async (since: number) => {
    const changes = parseSuccessJson<ListChangesResponseBody>(await api.get(`${list}/changes?since=${since}`))
    for (const item of changes.items) {
      if (item.removed) mirror.delete(item.id)
      else mirror.set(item.id, item)
    }
    return changes
  }
  let { version } = await readChanges(0)
  let { etag } = added.headers
  let stream = await connect()
  let round = 0

  return async () => {
    round += 1
    if (stream.response.destroyed) stream = await connect()
    const staleTag = { 'if-match': etag }
    await write('PATCH', eggs, { note: `round ${round}` }, staleTag)
    etag = (await write('POST', `${eggs}/adjust`, { by: 1 })).headers.etag
    const bread = [...mirror.values()].find(({ name }) => name === 'Pão')
    if (bread) await write('DELETE', `${list}/items/${bread.id}`)
    await write('POST', `${list}/add`, { items: [{ name: 'Pão' }, { name: 'Sal' }], merge: true })

    const directApis = servers.map(server => new TestClient(t, server, token).api)
    // Each server gets the first delivery of a text that the releases may read differently.
    const text = 'nappies size 4 £10\n12 eggs £2.80\nfiambre £8.99/kg\n2 dz limões'
    for (const direct of directApis) {
      await write('POST', '/lists/first/add', { text, merge: true }, {}, direct)
      await write('POST', '/lists/first/add', { text: 'milk\n2 l milk\n2 onions (300 g)' }, {}, direct)
    }
    for (const direct of directApis) {
      for (const { send, body } of sent) {
        const replay = await send(direct)
        assert.equal(replay.headers['idempotency-replayed'], 'true', replay.text)
        // Compare the members that both releases have.
        const shared = JSON.parse(JSON.stringify(omitNewlyAddedProperties(body, replay.json())))
        assert.deepEqual(shared, omitNewlyAddedProperties(shared, body))
      }
      assert.equal((await direct.get(eggs, { headers: { 'if-none-match': etag } })).status, 304)
      assert.equal((await direct.patch(eggs, { note: '' }, { headers: staleTag })).status, 412)
    }

    const changes = await readChanges(version)
    assert.equal(changes.full, false)
    version = changes.version
    assert.deepEqual(
      [...mirror.values()].map(({ name, quantity, note }) => `${name} ${quantity} ${note}`.trim()).sort(),
      [`Ovos ${round + 1} round ${round}`, 'Pão 1', `Sal ${round}`]
    )
    await stream.expectVersion(Number(id), version)
  }
}

/** Returns one round of a task app behind HAProxy, which keeps its sync token and its cached to-dos throughout. */
async function startTaskApp({ database, signUp }: Cluster) {
  const { client, token } = await signUp()
  const list = await createTestList(await toTestUser(database, client, token))
  const app = new TestTaskApp(list, token)
  await app.create('eggs', 'SUMMARY:2 eggs', 'DUE:20270105T100000Z')
  let eggs = await app.find('2 eggs')
  const bought: string[] = []

  return async () => {
    const round = bought.length + 1
    const summary = `${round + 2} eggs`
    await app.update(eggs, { SUMMARY: summary }, { 'if-match': eggs.etag })
    const name = `tea no. ${round}`
    await list.add(name)
    await app.update(await app.find(name), { STATUS: 'COMPLETED' })
    bought.push(name)

    assert.deepEqual(await app.syncSummaries(), [summary, ...bought])
    const items = (await list.getItems()).map(({ quantity, name, done }) => `${done ? '✓' : quantity} ${name}`)
    assert.deepEqual(items.sort(), [summary, ...bought.map(name => `✓ ${name}`)])
    eggs = await app.find(summary)
    assert.match(eggs.data, /DUE:20270105T100000Z/)
  }
}

/** Creates a list, as each server serves it. Needs the first server to be replaced, and the second one not. */
async function createListOnBothReleases(
  t: TestContext,
  { database, servers: [newServer, oldServer], signUp }: Cluster
) {
  const { client, token } = await signUp()
  client.moveTo(oldServer)
  const user = await toTestUser(database, client, token)
  const onOld = new TestList(user, await createListViaApi(user))
  const userOnNew = Object.assign(new TestClient(t, newServer, token), { account: user.account, id: user.id })
  return { onOld, onNew: new TestList(userOnNew, onOld.id) }
}

async function assertAislesAndPricesSurviveOldServer(t: TestContext, cluster: Cluster) {
  const { onOld, onNew } = await createListOnBothReleases(t, cluster)
  const { user } = onOld
  await onNew.post('/add', { text: '3 iogurtes £0.35' })
  await onNew.edit('iogurtes', { aisle: 'snacks' })
  const { id } = await onNew.getItem('iogurtes')

  await onOld.post(`/changes/${await onOld.edit('iogurtes', { done: true })}/undo`)
  await onOld.post(`/items/${id}/adjust`, { by: 1 })
  await onOld.post('/add', { items: [{ name: 'iogurtes', quantity: 2 }], merge: true })
  await onOld.edit('iogurtes', { name: 'gregos', shop: 'Lidl' })
  const { items } = parseSuccessJson<{ items: { id: number }[] }>(await user.getJson(`${onOld.base}/`))
  const itemPage = `/artigo/${items[0]?.id}`
  assert.equal((await onOld.submit(itemPage, itemPage, { note: 'naturais' })).status, 303)
  parseSuccessJson(await user.api.patch(onOld.apiPath, { name: 'Londres' }, IF_MATCH_ANY_OPTIONS))

  const { quantity, note, aisle, price, total } = await onNew.getItem('gregos')
  const { currency } = parseSuccessJson<{ currency: string }>(await onNew.user.api.get(onNew.apiPath))
  assert.deepEqual(
    { quantity, note, aisle, price, total, currency },
    { quantity: 6, note: 'naturais', aisle: 'snacks', price: 0.35, total: 2.1, currency: 'GBP' }
  )
}

forEachEngine('a rolling upgrade with clients of release 1.4', engine => {
  const skip =
    BROWSER_SUITE_OPTIONS.skip ||
    (skipWithoutCommit(RELEASE_1_4.commit) ?? skipWithoutDumpProgram(engine) ?? skipWithoutHaproxy() ?? false)
  let browser: Browser | undefined
  after(() => browser?.close())

  test('keeps open tabs and API clients up to date, and applies every change once', { skip }, async t => {
    browser = await launchChromium()
    const cluster = await startEarlierCluster(t, engine)
    const { database, oldCli, site, servers, run, signUp, replaceServer } = cluster
    const tabs = await openFamilyTabs(t, browser, cluster)
    const leftOpen = await openOfflineDevice(t, browser, cluster)
    const reopened = await openOfflineDevice(t, browser, cluster)
    const closed = await openOfflineDevice(t, browser, cluster)
    const early = await openOfflineDevice(t, browser, cluster)
    for (const { page } of [reopened, closed]) await page.goto('about:blank')
    const synchronise = await startSyncClient(t, cluster)
    const synchroniseTaskApp = await startTaskApp(cluster)
    const writer = await signUp()
    const writing = startWriting(t, site, writer.client, writer.token)
    const expectService = async (itemName: string) => {
      await Promise.all([
        writing.waitForProgress(),
        synchronise(),
        synchroniseTaskApp(),
        tabs.expectLiveUpdate(itemName)
      ])
    }

    await cloneDatabaseViaBackup(t, database, oldCli)
    // The first new server migrates an embedded database.
    if (engine !== 'sqlite') await run(['migrate'])
    await expectService('arroz')
    await tabs.addAsMembers('café', 'chá')

    await replaceServer(servers[0])
    // A server can be ready before it has written its first heartbeat.
    await eventually(async () => {
      const status = await run(['status'])
      assert.ok(status.includes(`${servers[0].name}, release ${RELEASE_VERSION},`), status)
      assert.ok(status.includes(`${servers[1].name}, release 1.4.0,`), status)
    })
    await expectService('bananas')
    await tabs.addAsMembers('mel', 'atum')
    await assertAislesAndPricesSurviveOldServer(t, cluster)
    // The balancer divides this outbox between the two releases.
    early.reconnectWithOldWorker()
    await early.expectSaved()
    // The page's own reload into the new release can interrupt this navigation.
    await eventually(() => early.page.goto('about:blank'))

    await replaceServer(servers[1])
    assert.doesNotMatch(await run(['migrate']), /held back/)
    await expectService('champô')
    await writing.stop()
    t.diagnostic(`${writing.written.length} written`)
    assert.deepEqual(writing.failures, [])
    const written = await writer.client.items()
    assert.deepEqual(written.map(({ tipo }) => tipo).sort(), writing.written.sort())
    await tabs.addAsMembers('fiambre', 'azeite')
    await tabs.tickAndAddAsGuest('gelado')

    // The outboxes are sent by the old page, the new page and the old service worker.
    const devices = [leftOpen, reopened, closed]
    for (const device of devices) device.reconnectWithOldWorker()
    await reopened.page.goto('/carrinho/')
    await triggerBackgroundSync(closed.page, closed.proxy.url)
    for (const { expectSaved } of devices) await expectSaved()
    await closed.page.goto('/carrinho/')
    const newScript = /\/static\/app\.pt\.\w+\.js/.exec((await writer.client.get('/carrinho/')).text)?.[0]
    for (const { page, proxy, expectSaved } of devices) {
      await page.locator(`html:has(script[src="${newScript}"]) item-list:defined`).waitFor({ state: 'attached' })
      await expectOutboxDrained(page)
      assert.equal(await page.locator('#questions p').count(), 0)
      await expectSaved()
      await updateServiceWorker(page, proxy)
      dropAllRequests(proxy)
      await openCachedPage(page)
      await locateItemCheckbox(page, 'peras').waitFor()
    }
  })
})
