import assert from 'node:assert/strict'
import { createHash, X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { appendFile, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { before, describe, type TestContext, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { logInInBrowser, signUpInBrowser } from '../browser/account-forms.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, openListAndAwaitEventStream } from '../browser/browser.ts'
import { locateItemCheckbox } from '../browser/list-page.ts'
import {
  expectListCached,
  expectOutboxDrained,
  expectUnsentChangeCount,
  openCachedPage,
  submitQuickEntry
} from '../browser/outbox.ts'
import { launchChromium } from '../helper/chromium.ts'
import {
  addPictureViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  createSuiteCleanupScope,
  createTempFolder,
  eventually,
  findPictureLinksInHtml,
  generateAccountDetails,
  generateTestJpeg,
  REPO_ROOT,
  registerTestCleanup,
  sendTestRequest,
  shareFirstListViaForms,
  signUpUserForPictureTest,
  TestClient
} from '../helper.ts'
import { type ComposeInstallation, createComposeInstallation, docker, skipWithoutDocker } from './installation.ts'

const readItemNames = async (client: TestClient) => (await client.items()).map(({ tipo }) => tipo).sort()

/** Linux checks a new IPv6 address for duplicates for up to two seconds, and meanwhile sends from another address. */
const waitUntilAddressIsUsable = (address: string) =>
  eventually(async () => {
    const listener = createServer().listen(0, address)
    await once(listener, 'listening')
    listener.close()
  })

const TENTATIVE_ADDRESS_FLAG = 0x40

/** Chromium aborts its requests when that check ends on an interface that Docker has just created. */
const waitUntilInterfacesSettle = () =>
  eventually(async () => {
    // A host without IPv6 has no such file.
    const addresses = await readFile('/proc/net/if_inet6', 'utf8').catch(() => '')
    for (const [line, flags = ''] of addresses.matchAll(/ (\w\w) +(?:veth|br-)\w+$/gm))
      assert.equal(Number.parseInt(flags, 16) & TENTATIVE_ADDRESS_FLAG, 0, line)
  })

describe('the installation in deploy/', { skip: skipWithoutDocker() || BROWSER_SUITE_OPTIONS.skip }, () => {
  const scope = createSuiteCleanupScope()
  let site: ComposeInstallation

  const waitUntilServing = () =>
    eventually(async () => assert.equal((await sendTestRequest(`${site.url}/health/ready`)).status, 200), {
      intervalMs: 200
    })

  async function startSite() {
    await site.compose('up', '--detach')
    await waitUntilServing()
  }

  /** Starts a browser that trusts only Caddy's authority beyond the usual ones, and returns a function that opens a window. */
  async function launchTrustingBrowser() {
    await waitUntilInterfacesSettle()
    const pem = await site.compose('exec', '-T', 'caddy', 'cat', '/data/caddy/pki/authorities/local/intermediate.crt')
    const key = new X509Certificate(pem).publicKey.export({ type: 'spki', format: 'der' })
    const browser = await launchChromium([
      `--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`
    ])
    registerTestCleanup(scope, () => browser.close())
    return (t: TestContext) =>
      openIsolatedPage(t, { browser, server: site }, { serviceWorkers: 'allow', allowsNetworkErrors: true })
  }

  before(async () => {
    site = await createComposeInstallation(scope, { SERVER_NAME: 'from-env-file', FILES_MS: '60000' })
    await startSite()
  })

  test('a family signs up, shares a list, sees live updates and shops offline while the containers are replaced', async t => {
    const openWindow = await launchTrustingBrowser()
    const [anaPage, ruiPage] = [await openWindow(t), await openWindow(t)]
    const account = generateAccountDetails()
    await signUpInBrowser(anaPage, account)
    await expectListCached(anaPage)

    const [ana, rui] = [new TestClient(t, site), await createSignedInClient(t, site)]
    await ana.login(account)
    const listPath = await shareFirstListViaForms(ana, rui)
    await logInInBrowser(ruiPage, rui.account)
    await openListAndAwaitEventStream(ruiPage, `${listPath}/`)
    await submitQuickEntry(anaPage, 'Peras')
    await locateItemCheckbox(ruiPage, 'Peras').waitFor()
    await expectOutboxDrained(anaPage)

    await site.compose('down')
    await openCachedPage(anaPage)
    await locateItemCheckbox(anaPage, 'Peras').waitFor()
    await submitQuickEntry(anaPage, 'Uvas')
    await expectUnsentChangeCount(anaPage, 1)

    await startSite()
    await locateItemCheckbox(ruiPage, 'Uvas').waitFor()
    assert.deepEqual(await readItemNames(ana), ['Peras', 'Uvas'])
  })

  test('redirects HTTP, trusts only the headers of Caddy, and reads other settings from .env', async t => {
    const redirect = await sendTestRequest(`${site.plainUrl}/login`)
    assert.equal(redirect.headers.location, `${site.url}/login`)
    const client = await createSignedInClient(t, site)
    assert.ok(client.cookies.has('__Host-carrinho_session'))
    const { headers, text } = await client.get('/conta', { 'x-request-id': 'forged', 'x-forwarded-proto': 'http' })
    assert.ok(headers['strict-transport-security'])
    assert.notEqual(headers['x-request-id'], 'forged')
    assert.ok(!text.includes(client.address), "the client's own X-Forwarded-For was used")
    assert.equal(headers['x-served-by'], 'from-env-file')
    const link = await site.compose('exec', '-T', 'carrinho', 'carrinho', 'user', 'reset-link', client.account.email)
    assert.ok(link.startsWith(`${site.url}/recuperar/`), link)
  })

  test('closes /metrics and /cluster, however they are spelled', async () => {
    for (const path of [
      '/metrics',
      '/metrics/',
      '/metrics?a',
      '/metrics;a',
      '//metrics',
      '/%6detrics',
      '/METRICS',
      '/cluster'
    ])
      assert.equal((await sendTestRequest(site.url + path)).status, 404, path)
  })

  test("keeps a guest link out of Caddy's log", async t => {
    const link = await createInvitationLinkViaForm(await createSignedInClient(t, site), { guest: '1' })
    await site.compose('stop', 'carrinho')
    t.after(() => startSite())
    const paths = [`${link}/eventos`, `/login?next=${encodeURIComponent(link)}`]
    await Promise.all(paths.map(path => sendTestRequest(site.url + path, { headers: { referer: site.url + link } })))
    await eventually(async () => {
      const log = await site.compose('logs', 'caddy')
      assert.ok(log.includes('/p/MASKED/eventos') && log.includes('/login?MASKED'), log)
      assert.ok(!log.includes(link.slice('/p/'.length)), log)
    })
  })

  test('a backup restores lists, pictures and sessions, over the running site and on a new machine', async t => {
    const file = join(await createTempFolder(t), 'the backup.tar.gz')
    const { client, id, page } = await signUpUserForPictureTest(t, site)
    await addPictureViaForm(client, id, await generateTestJpeg())
    await site.backUp(file)
    assert.equal((await stat(file)).mode & 0o777, 0o600)
    await client.addItem({ tipo: 'perdido' })
    const lostIds = (await client.items()).map(item => item.id)

    assert.match(await site.restore(file), /the replaced data is in \/data\/replaced-/)
    assert.deepEqual(await readItemNames(client), ['iogurte'])
    await client.addItem({ tipo: 'novo' })
    assert.equal((await client.items()).filter(item => !lostIds.includes(item.id)).length, 1, 'an id was issued again')

    await site.compose('down', '--volumes')
    await site.restore(file)
    await waitUntilServing()
    assert.deepEqual(await readItemNames(client), ['iogurte'])
    const [picture = assert.fail('no picture')] = findPictureLinksInHtml((await client.get(page)).text)
    assert.equal((await client.get(picture)).status, 200)
  })

  test('a truncated, empty or unrelated file is not restored, and the site keeps its data', async t => {
    const file = join(await createTempFolder(t), 'backup.tar.gz')
    await createSignedInClient(t, site)
    await site.backUp(file)
    const { client } = await signUpUserForPictureTest(t, site)
    const emptyArchive = gzipSync(Buffer.alloc(10_240))
    for (const content of [(await readFile(file)).subarray(0, -100), emptyArchive, 'leite']) {
      await writeFile(file, content)
      await assert.rejects(site.restore(file), { code: 1, stderr: /nothing was changed/ })
    }
    assert.deepEqual(await readItemNames(client), ['iogurte'])
  })

  test('a backup overwrites no file, and leaves none when it fails', async t => {
    const folder = await createTempFolder(t)
    await writeFile(join(folder, 'taken'), 'earlier')
    await assert.rejects(site.backUp(join(folder, 'taken')), { code: 1, stderr: /exists/ })
    await site.compose('stop', 'carrinho')
    t.after(() => startSite())
    await assert.rejects(site.backUp(join(folder, 'new')), { stderr: /not running/ })
    assert.deepEqual(await readdir(folder), ['taken'])
  })

  test('the documented upgrade loads a changed Caddyfile', async () => {
    const file = join(site.folder, 'Caddyfile')
    const changed = (await readFile(file, 'utf8')).replace('{$DOMAIN} {', '$&\n\theader X-Rules changed')
    // Like git, replace the file. The running container still sees the old one.
    await rm(file)
    await writeFile(file, changed)
    const manual = await readFile(join(REPO_ROOT, 'docs/service.md'), 'utf8')
    const steps = /`git pull && docker compose pull caddy && (.+?)`/.exec(manual)?.[1] ?? assert.fail('no upgrade')
    for (const step of steps.split(' && ')) await site.compose(...step.replace('docker compose ', '').split(' '))
    await waitUntilServing()
    assert.equal((await sendTestRequest(`${site.url}/login`)).headers['x-rules'], 'changed')
  })

  // Docker before 27 does not forward a published port over IPv6 by default, so this connects to Caddy's own address.
  test("CARRINHO_NETWORK=ipv6 moves a running site to a network on which it sees a visitor's IPv6 address", async t => {
    const inspectNetwork = async () => {
      const [caddy] = JSON.parse(await docker('inspect', await site.compose('ps', '--quiet', 'caddy')))
      return Object.values(caddy.NetworkSettings.Networks)[0] as { GlobalIPv6Address: string; IPv6Gateway: string }
    }
    const client = await createSignedInClient(t, site)
    assert.equal((await inspectNetwork()).GlobalIPv6Address, '')
    const defaultNetwork = JSON.parse(await site.compose('config', '--format', 'json')).networks.default.name

    await appendFile(join(site.folder, '.env'), 'CARRINHO_NETWORK=ipv6\n')
    await startSite()
    await docker('network', 'rm', defaultNetwork)
    const { GlobalIPv6Address, IPv6Gateway } = await inspectNetwork()
    await waitUntilAddressIsUsable(IPv6Gateway)
    const { host, port } = new URL(site.url)
    const visitor = new TestClient(t, { url: `https://[${GlobalIPv6Address}]:${port}` })
    await visitor.get('/login', { host })
    await visitor.post('/login', { ...client.account }, { host, origin: site.url })
    assert.match((await client.get('/conta')).text, new RegExp(IPv6Gateway))
  })
})
