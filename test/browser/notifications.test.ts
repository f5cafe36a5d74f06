// Chromium can subscribe only at Google's push service. So the pages get the mock's subscription instead, and what the
// mock has decrypted is handed to the service worker through the DevTools protocol.

import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import { launchChromium } from '../helper/chromium.ts'
import type { TestPushDevice } from '../helper/push-service.ts'
import { setUpPushSite } from '../helper/push-site.ts'
import {
  createSharedTestList,
  createTestHousehold,
  eventually,
  registerTestCleanup,
  skipUnlessInCi,
  type TestUser
} from '../helper.ts'
import { expectFocus, findAxeViolations, findOverflowingElements, findSmallTapTargets } from './accessibility.ts'
import { hasNoReloadMarker, openIsolatedPage, setNoReloadMarker } from './browser.ts'

const FULL_CHROMIUM = process.env.CARRINHO_TEST_FULL_CHROMIUM
const skip = skipUnlessInCi(FULL_CHROMIUM ? undefined : 'the full Chromium is not installed') ?? false
const INSECURE_HOST = 'carrinho.test'

/**
 * Builds a script for a page or the worker. Each new subscription is the next of `devices`, and fails if none is left.
 * The state is in cookies, so that it outlasts a navigation.
 */
const replacePushService = (devices: object[]) => `{
  const devices = ${JSON.stringify(devices)}
  const unsubscribe = () => cookieStore.delete('subscribed')
  const getSubscription = async () => {
    const json = devices[(await cookieStore.get('subscribed'))?.value]
    return json ? { endpoint: json.endpoint, options: {}, toJSON: () => json, unsubscribe } : null
  }
  Object.assign(self.PushManager?.prototype ?? {}, {
    getSubscription,
    async subscribe({ userVisibleOnly, applicationServerKey }) {
      if (!userVisibleOnly || applicationServerKey.length !== 65) throw new Error('invalid options')
      if (await getSubscription()) return getSubscription()
      const next = Number((await cookieStore.get('next'))?.value ?? 0)
      if (!devices[next]) throw new DOMException('push service error', 'AbortError')
      await cookieStore.set('subscribed', next)
      await cookieStore.set('next', next + 1)
      return getSubscription()
    }
  })
  undefined
}`

/** Ends the browser's subscription, and waits until the worker has handled the event. */
async function expireSubscription(page: Page, devices: TestPushDevice[]): Promise<void> {
  const [worker = assert.fail('no worker')] = page.context().serviceWorkers()
  await worker.evaluate(replacePushService(devices))
  await worker.evaluate(`cookieStore.delete('subscribed').then(() => {
    let handled
    dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil: done => (handled = done) }))
    return handled
  })`)
}

async function pushToServiceWorker(page: Page, data: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page)
  const registered = new Promise<string>(resolve =>
    devtools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations: [found] }) => {
      if (found) resolve(found.registrationId)
    })
  )
  await devtools.send('ServiceWorker.enable')
  const [worker = assert.fail('no worker')] = page.context().serviceWorkers()
  await worker.evaluate(`void (self.shown = new Promise(resolve => {
    registration.showNotification = (...args) =>
      ServiceWorkerRegistration.prototype.showNotification.apply(registration, args).then(resolve)
  }))`)
  const { origin } = new URL(page.url())
  await devtools.send('ServiceWorker.deliverPushMessage', { origin, registrationId: await registered, data })
  // `getNotifications` makes Chromium forget a notification that is stored but not displayed yet.
  await worker.evaluate('shown')
}

const expectNotifications = (page: Page, expected: object[]) =>
  eventually(async () => {
    const shown = await page.evaluate(`navigator.serviceWorker.ready
      .then(registration => registration.getNotifications())
      .then(all => all.map(({ title, body, data }) => ({ title, body, data })))`)
    assert.deepEqual(shown, expected)
  })

describe('notifications in Chromium', { skip }, () => {
  const { site, parts, sendAll } = setUpPushSite('sqlite')
  let browser: Browser
  before(async () => {
    browser = await launchChromium([`--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1`], FULL_CHROMIUM)
    registerTestCleanup(site.scope, () => browser.close())
  })

  async function openAsAna(t: TestContext, options: Parameters<typeof openIsolatedPage>[2] = {}) {
    const { ana, rui } = await createSharedTestList(await createTestHousehold(t, site))
    const page = await openIsolatedPage(
      t,
      { browser, server: site.server },
      { as: ana.user, locale: 'en-GB', viewport: { width: 320, height: 568 }, ...options }
    )
    const device = parts.service.createDevice()
    await page.addInitScript(replacePushService([device]))
    return { ana, rui, page, device }
  }

  async function turnOn(t: TestContext) {
    const opened = await openAsAna(t, { serviceWorkers: 'allow', permissions: ['notifications'] })
    const { page, ana } = opened
    await page.goto(`${ana.base}/`)
    await page.locator('.menu summary').click()
    await page.getByRole('link', { name: 'Options' }).click()
    await page.getByRole('link', { name: 'Notifications' }).click()
    await page.getByRole('button', { name: 'Turn on notifications' }).click()
    await expectFocus(page.getByRole('button', { name: 'Turn off notifications' }))
    return opened
  }

  const useSessionOf = (page: Page, { cookies }: TestUser) =>
    page.context().addCookies([...cookies].map(([name, value]) => ({ name, value, url: site.server.url })))

  /** Turns notifications on, and has the push service report that the subscription is gone. */
  async function loseSubscription(t: TestContext) {
    const opened = await turnOn(t)
    opened.device.respond = response => response.writeHead(410).end()
    await opened.rui.add('milk')
    await sendAll()
    return opened
  }

  /** Opens a further tab, in which the push service hands out these subscriptions. */
  async function openTab(page: Page, path: string, devices: object[]): Promise<Page> {
    const tab = await page.context().newPage()
    await tab.addInitScript(replacePushService(devices))
    await tab.goto(path)
    return tab
  }

  const countStored = async ({ endpoint }: TestPushDevice) =>
    (await site.database.query(`select id from push_subscriptions where endpoint = '${endpoint}'`)).length

  test('one tap turns them on, the worker shows a repeated message once, and it opens the list', async t => {
    const { ana, rui, page, device } = await turnOn(t)
    for (const find of [findAxeViolations, findOverflowingElements, findSmallTapTargets])
      assert.deepEqual(await find(page), [], find.name)
    await rui.add('milk', '<b>eggs')
    await sendAll()
    const [{ text } = assert.fail('no message')] = device.messages
    const listUrl = `${site.server.url}${ana.base}/`
    const notification = { title: 'Casa', body: 'Rui added milk and <b>eggs', data: listUrl }
    await pushToServiceWorker(page, text)
    await expectNotifications(page, [notification])
    await pushToServiceWorker(page, text.replace('milk', 'rice'))
    await expectNotifications(page, [{ ...notification, body: 'Rui added rice and <b>eggs' }])

    // Only a real click may open a window, so the call is recorded instead.
    const [worker = assert.fail('no worker')] = page.context().serviceWorkers()
    const opened = worker.evaluate(`new Promise(async resolve => {
      clients.openWindow = async url => resolve(url)
      const [notification] = await registration.getNotifications()
      dispatchEvent(Object.assign(new Event('notificationclick'), { notification, waitUntil() {} }))
    })`)
    assert.equal(await opened, listUrl)
    await expectNotifications(page, [])

    await pushToServiceWorker(page, 'not JSON')
    await expectNotifications(page, [{ title: 'carrinho', body: '', data: '/listas/ultima' }])
  })

  test('they resume in a new session, until they are turned off on the account’s page', async t => {
    const { ana, rui, page, device } = await turnOn(t)
    await ana.user.logout()
    await ana.user.login(ana.user.account)
    await useSessionOf(page, ana.user)
    await Promise.all([page.waitForResponse('**/notificacoes/ligar'), page.goto(`${ana.base}/`)])
    await rui.add('milk')
    await sendAll()

    await page.goto('/conta')
    await page.getByRole('heading', { name: 'Notifications' }).click()
    await page.getByRole('button', { name: 'Turn off notifications' }).click()
    await page.getByText('Notifications are off').waitFor()
    assert.equal(await page.evaluate(`cookieStore.get('subscribed')`), null)
    await rui.add('eggs')
    await sendAll()
    assert.deepEqual(device.bodies, ['Rui added milk'])
  })

  test('signing out keeps them from resuming, even if the browser’s storage stays', async t => {
    const { page } = await turnOn(t)
    await page.goto('/logout')
    await page.route('**/logout', route => route.fulfill({ status: 204 }))
    await Promise.all([
      page.waitForResponse('**/logout'),
      page.locator('form[action="/logout"] button').click({ noWaitAfter: true })
    ])
    assert.equal(await page.evaluate(`localStorage.getItem('carrinho-push')`), null)
    await eventually(async () => assert.equal(await page.evaluate(`caches.has('push')`), false))
  })

  test('a dead subscription is replaced at the next visit to a shared list', async t => {
    const { ana, rui, page, device } = await loseSubscription(t)
    const fresh = parts.service.createDevice()
    await openTab(page, `${ana.base}/`, [device, fresh])
    await eventually(async () => assert.equal(await countStored(fresh), 1))
    await rui.add('eggs')
    await sendAll()
    assert.deepEqual(fresh.bodies, ['Rui added eggs'])
  })

  test('a dead subscription shows as off if the browser offers the same one, a placeholder or none', async t => {
    for (const changes of [[{}], [{ endpoint: 'https://removed.invalid/a' }], []]) {
      const { ana, page, device } = await loseSubscription(t)
      const offered = changes.map(change => ({ ...device.toJSON(), ...change }))
      const tab = await openTab(page, `${ana.base}/notificacoes`, [device, ...offered])
      await tab.getByText('Notifications are off').waitFor()
      assert.match(await tab.locator('#push-device .wrong').innerText(), /notification service/)
    }
  })

  test('they stay on if the site is unavailable during a renewal', async t => {
    const { page } = await turnOn(t)
    await page.context().route('**/notificacoes/ligar', route => route.fulfill({ status: 503 }))
    await page.reload()
    await page.getByText('The site didn’t respond').waitFor()
    assert.ok(await page.getByText('Notifications are on').isVisible())
  })

  test('the worker replaces a subscription that the browser has ended, without a page', async t => {
    const { rui, page, device } = await loseSubscription(t)
    const fresh = parts.service.createDevice()
    await page.goto('about:blank')
    await expireSubscription(page, [device, fresh])
    await rui.add('eggs')
    await sendAll()
    assert.match(fresh.bodies.join(), /^Rui .* eggs$/)
  })

  test('the worker does not subscribe for another account, or after they were turned off', async t => {
    const { ana, rui, page, device } = await turnOn(t)
    const fresh = parts.service.createDevice()
    await useSessionOf(page, rui.user)
    await expireSubscription(page, [device, fresh])
    await useSessionOf(page, ana.user)
    await page.getByRole('button', { name: 'Turn off notifications' }).click()
    await page.getByText('Notifications are off').waitFor()
    await expireSubscription(page, [device, fresh])
    assert.equal(await countStored(fresh), 0)
  })

  test('another account’s visit ends the browser’s subscription, although the first session is valid', async t => {
    const { rui, page } = await turnOn(t)
    await useSessionOf(page, rui.user)
    await page.goto(`${rui.base}/`)
    await eventually(async () => assert.equal(await page.evaluate(`cookieStore.get('subscribed')`), null))
  })

  test('the page says why they cannot work', async t => {
    const cases = [
      [/secure connection/, { baseURL: `http://${INSECURE_HOST}:${site.server.port}` }, ''],
      [/Add to Home Screen/, { hasTouch: true }, 'delete window.PushManager; navigator.standalone = false'],
      [/can’t receive notifications/, {}, 'delete window.PushManager'],
      [/are blocked/, {}, `Object.defineProperty(Notification, 'permission', { value: 'denied' })`],
      [/need JavaScript/, { javaScriptEnabled: false }, '']
    ] as const
    for (const [reason, options, script] of cases) {
      const { ana, page } = await openAsAna(t, options)
      if (script) await page.addInitScript(script)
      await page.goto(`${ana.base}/notificacoes`)
      await eventually(async () => assert.match(await page.locator('#push-device').innerText(), reason))
      assert.equal(await page.locator('#push-device button:visible').count(), 0)
    }
  })

  test('“I’m going shopping” stays on the list, and says so if there is no connection', async t => {
    const { ana, rui, page } = await openAsAna(t, { allowsNetworkErrors: true })
    const device = await parts.service.subscribe(rui.user)
    await page.goto(`${ana.base}/`)
    await setNoReloadMarker(page)
    const press = async (expected: RegExp) => {
      await page.locator('.menu summary').click()
      await page.getByRole('button', { name: 'going shopping' }).click()
      await page.locator('toast-region').getByText(expected).waitFor()
    }
    await page.context().setOffline(true)
    await press(/didn’t respond/)
    await page.context().setOffline(false)
    await press(/Telling 1 person/)
    await press(/again in \d+ minutes/)
    await sendAll()
    assert.deepEqual(device.bodies, ['Ana is going shopping. Need anything?'])
    assert.ok(await hasNoReloadMarker(page))
  })
})
