import assert from 'node:assert/strict'
import { once } from 'node:events'
import http2 from 'node:http2'
import { before, describe, type TestContext, test } from 'node:test'
import { buildDavXml, DAV_DATA_PROPERTIES, parseMultistatus, TestTaskApp } from '../helper/caldav.ts'
import { INSTALL_GUIDE_PROXY_NAMES, startInstallGuideProxy } from '../helper/documented-proxies.ts'
import { openEventStream } from '../helper/event-stream.ts'
import { createTestList } from '../helper/lists.ts'
import type { TestServer } from '../helper/test-server.ts'
import { createTestUser } from '../helper/users.ts'
import {
  createSignedInClient,
  createSuiteCleanupScope,
  createTempFolder,
  createTestApiToken,
  createTestDatabase,
  eventually,
  extractVisibleText,
  type FaultInjectingTcpProxy,
  forEachEngine,
  generateTestJpeg,
  parseItemResponse,
  parsePictureUploadResponse,
  sendTestRequest,
  signUpUserForPictureTest,
  skipUnlessInCi,
  skipWithoutProxyProgram,
  sleepMs,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  submitPictureForm,
  TestClient,
  type TestDatabase,
  uploadPictureViaApi,
  TestClient as Visitor
} from '../helper.ts'

/** Headers that only a proxy may set. */
const FORGED_HEADERS = {
  'x-forwarded-for': '203.0.113.7',
  'x-forwarded-host': 'evil.example',
  'x-forwarded-port': '8443',
  'x-forwarded-proto': 'http',
  forwarded: 'for=203.0.113.7;proto=http;host=evil.example',
  'x-request-id': 'forged',
  'x-carrinho-interim': '102'
}
const MAX_PICTURE_BYTES = 32 * 1024 * 1024

const cookieHeader = ({ cookies }: TestClient) => [...cookies].map(([name, value]) => `${name}=${value}`).join('; ')

/** Requests a page over HTTP/2, as a browser would. */
async function getByHttp2(url: string, path: string, headers: Record<string, string>) {
  const session = http2.connect(url, { rejectUnauthorized: false })
  try {
    const stream = session.request({ ':path': path, accept: 'text/html', ...headers })
    const responsePromise = once(stream, 'response') as Promise<[http2.IncomingHttpHeaders]>
    const chunks: Buffer[] = []
    stream.on('data', (chunk: Buffer) => chunks.push(chunk))
    const [responseHeaders] = await responsePromise
    await once(stream, 'end')
    return { status: responseHeaders[':status'], text: Buffer.concat(chunks).toString() }
  } finally {
    session.destroy()
  }
}

forEachEngine(
  'behind the proxies configured as in docs/service.md',
  engine => {
    const scope = createSuiteCleanupScope()
    let database: TestDatabase
    let databaseProxy: FaultInjectingTcpProxy
    let server: TestServer
    const proxies = new Map<string, Awaited<ReturnType<typeof startInstallGuideProxy>>>()
    before(async () => {
      database = await createTestDatabase(scope, engine)
      databaseProxy = await startFaultInjectingTcpProxy(scope, Number(new URL(database.url as string).port))
      server = await startTestServerProcess(scope, {
        ...database.envWithPort(databaseProxy.port),
        FILES_DIR: await createTempFolder(scope),
        FILES_MS: '60000',
        // Long timeouts, so that a slow response still arrives.
        DB_CONNECT_MS: '60000',
        DB_STATEMENT_MS: '60000',
        DB_REQUEST_MS: '60000'
      })
    })

    for (const name of INSTALL_GUIDE_PROXY_NAMES) {
      describe(name, { skip: skipWithoutProxyProgram(name) ?? false }, () => {
        let proxy: Awaited<ReturnType<typeof startInstallGuideProxy>>
        before(async () => {
          proxy = await startInstallGuideProxy(scope, name, server)
          proxies.set(name, proxy)
        })

        test('forwards each event of a stream without waiting for more', async t => {
          const ana = await createSignedInClient(t, proxy)
          const stream = await openEventStream(t, ana)
          await ana.addItem()
          await eventually(() => assert.equal(stream.getUpdates().length, 1))
        })

        test('login works, and the site sees TLS and the real IP address despite forged headers', async t => {
          const client = await createSignedInClient(t, proxy)
          await client.logout()
          const visitor = new Visitor(t, proxy)
          await visitor.get('/login', FORGED_HEADERS)
          const reply = await visitor.post('/login', { ...client.account }, FORGED_HEADERS)
          assert.equal(reply.status, 303, extractVisibleText(reply.text))
          assert.equal(new URL(reply.headers.location ?? '', proxy.url).origin, proxy.url)
          assert.ok([...visitor.cookies.keys()].every(cookie => cookie.startsWith('__Host-')))
          const page = await visitor.get('/conta', FORGED_HEADERS)
          assert.ok(page.headers['strict-transport-security'])
          assert.match(String(page.headers['x-balancer'] ?? ''), /^[\w.-]+$/)
          assert.notEqual(page.headers['x-request-id'], 'forged')
          assert.match(extractVisibleText(page.text), / 127\.0\.0\.1 /)
          assert.equal((await visitor.addItem({ tipo: 'Peras' })).status, 303)
        })

        test('plain HTTP redirects to the same URL over HTTPS', async () => {
          const { status, headers } = await sendTestRequest(`${proxy.plainUrl}/carrinho/?a=1&b=%C3%A9`)
          // Traefik uses 308 only for the methods that a 301 would turn into GET.
          assert.equal(status, name === 'traefik' ? 301 : 308)
          assert.equal((await sendTestRequest(`${proxy.plainUrl}/login`, { method: 'POST' })).status, 308)
          assert.match(headers.location ?? '', /^https:\/\/localhost(:\d+)?\/carrinho\/\?a=1&b=%C3%A9$/)
        })

        test('the largest allowed picture is accepted, and a larger one is rejected by the site, not the proxy', async t => {
          const { api, path } = await createApiClientWithItem(proxy, t)
          const small = await generateTestJpeg()
          const largest = Buffer.concat([small, Buffer.alloc(MAX_PICTURE_BYTES - small.length)])
          parsePictureUploadResponse(await uploadPictureViaApi(api, `${path}/pictures`, largest))
          const { client, id } = await signUpUserForPictureTest(t, proxy)
          assert.equal((await submitPictureForm(client, id, largest)).status, 303)
          const rejected = await submitPictureForm(client, id, Buffer.alloc(100 * 1024 * 1024))
          assert.match(extractVisibleText(rejected.text), /32 MB/, 'the error page comes from the site')
        })

        test('conditional PATCH, PUT and DELETE work, with ETags from plain and gzip responses', async t => {
          const { api, path } = await createApiClientWithItem(proxy, t)
          for (const encoding of ['identity', 'gzip']) {
            const { headers } = await sendTestRequest(`${proxy.url}/api/v1${path}`, {
              headers: { authorization: `Bearer ${api.token}`, 'accept-encoding': encoding }
            })
            const precondition = { headers: { 'if-match': headers.etag } }
            assert.equal((await api.patch(path, { note: encoding }, precondition)).status, 200, headers.etag)
            assert.equal((await api.patch(path, { note: 'late' }, precondition)).status, 412)
          }
          const order = await api.put('/shops', { shops: ['Lidl'] }, { headers: { 'if-match': '*' } })
          assert.equal(order.status, 200, order.text)
          assert.equal((await api.delete(path)).status, 200)
        })

        test('a CalDAV client discovers its list, and gets a multiget of nearly 2 MiB', async t => {
          const app = await createTaskApp(proxy, t)
          const { status, headers } = await app.send('PROPFIND', '/.well-known/caldav')
          assert.deepEqual([status, headers.location], [307, '/dav/'])
          assert.match(String((await app.send('OPTIONS')).headers.dav), /calendar-access/)
          const propfind = async (path: string, depth: string) =>
            parseMultistatus(await app.send('PROPFIND', path, '', { depth })).responses
          assert.equal((await propfind('/', '0'))[0]?.['current-user-principal'], '/dav/')
          assert.ok((await propfind('/dav/', '1')).some(({ href }) => href === app.path))
          const update = buildDavXml('D:propertyupdate', '<D:set><D:prop><D:displayname/></D:prop></D:set>')
          assert.equal((await app.send('PROPPATCH', '', update)).status, 207)

          const todo = await app.create('a', 'SUMMARY:Peras')
          const missing = Array.from({ length: 9999 }, (_, index) => app.path + String(index).padStart(180, '0'))
          const hrefs = [...missing, todo.href].map(href => `<D:href>${href}</D:href>`).join('')
          const multiget = buildDavXml('C:calendar-multiget', DAV_DATA_PROPERTIES + hrefs)
          const { responses } = parseMultistatus(await app.send('REPORT', '', multiget))
          assert.equal(responses.length, 10_000)
          assert.equal(responses.find(({ href }) => href === todo.href)?.getetag, todo.etag)
        })

        test('conditional CalDAV requests work on an escaped name, with ETags from plain and gzip responses', async t => {
          const app = await createTaskApp(proxy, t)
          for (const encoding of ['identity', 'gzip']) {
            // Long enough for a proxy to compress.
            const todo = await app.create(`${encoding} 1@example.org`, 'SUMMARY:Peras', `X-NOTE:${'a'.repeat(1500)}`)
            const send = (method: string, headers = {}) =>
              app.send(method, todo.href, method === 'PUT' ? todo.data : '', {
                'accept-encoding': encoding,
                ...headers
              })
            assert.equal((await app.find('Peras')).href, todo.href)
            assert.equal((await send('PUT', { 'if-none-match': '*' })).status, 412)
            const { etag } = (await send('GET')).headers
            assert.equal((await send('GET', { 'if-none-match': etag })).status, 304, etag)
            const updated = await app.update(todo, { SUMMARY: 'Figos' }, { 'if-match': etag })
            for (const method of ['PUT', 'DELETE']) assert.equal((await send(method, { 'if-match': etag })).status, 412)
            assert.equal((await send('DELETE', { 'if-match': updated.etag })).status, 204)
            assert.deepEqual(await app.syncSummaries(), [])
          }
        })
      })
    }

    test('a slow response passes through every proxy, over HTTP/2 and HTTP/1.1', async t => {
      const [first] = proxies.values()
      if (!first) return t.skip(skipUnlessInCi('no documented proxy is installed'))
      const cookie = cookieHeader(await createSignedInClient(t, first))
      databaseProxy.freeze()
      const pages = [...proxies.values()].flatMap(({ url }) => [
        getByHttp2(url, '/carrinho/', { cookie }),
        sendTestRequest(`${url}/carrinho/`, { headers: { cookie, accept: 'text/html' } })
      ])
      // Some proxies tolerate only a few interim responses, which would be sent twice a second.
      await sleepMs(4_000)
      await databaseProxy.restore()
      for (const { status, text } of await Promise.all(pages)) {
        assert.equal(status, 200)
        assert.match(text, /<\/html>\s*$/)
      }
    })

    const createTaskApp = async ({ url }: { url: string }, t: TestContext) =>
      Object.assign(new TestTaskApp(await createTestList(await createTestUser(t, { database, server }))), { url })

    /** Creates an API client for a new user with one item. */
    const createApiClientWithItem = async (proxy: { url: string }, t: Parameters<typeof createSignedInClient>[0]) => {
      // Sign up without the proxy, since sign-up is not under test here.
      const { account } = await createSignedInClient(t, server)
      const api = new TestClient(t, proxy, await createTestApiToken({ database }, account.email, 'write')).api
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Iogurte', shop: 'Lidl' }))
      return { api, path: `/lists/first/items/${id}` }
    }
  },
  { only: ['mariadb'] }
)
