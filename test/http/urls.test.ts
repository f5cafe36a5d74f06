import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestApiToken,
  findHtmlTagAttributes,
  forEachEngine,
  sendTestRequest,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

forEachEngine(
  'URLs',
  engine => {
    const site = setUpSuiteSite(engine)

    test('pages are served with and without a trailing slash', async t => {
      const client = await createSignedInClient(t, site.server)
      await client.addItem({ tipo: 'Pão' })
      for (const path of [
        '/carrinho',
        '/listas',
        '/conta',
        '/carrinho/corredores',
        '/carrinho/habituais',
        '/servidor',
        '/health',
        '/whoami'
      ]) {
        for (const url of [path, `${path}/`]) assert.equal((await client.get(url)).status, 200, url)
      }
      assert.match((await client.get('/carrinho')).text, /Pão/)
      const anonymous = new TestClient(t, site.server)
      assert.equal((await anonymous.get('/login/')).status, 200)
    })

    test('API routes accept a trailing slash, and return 405 with Allow for an unsupported method', async t => {
      const { account } = await createSignedInClient(t, site.server)
      const headers = { authorization: `Bearer ${await createTestApiToken(site, account.email, 'write')}` }
      const send = (path: string, method = 'GET') =>
        sendTestRequest(`${site.server.url}/api/v1${path}`, { method, headers })
      for (const path of ['/lists', '/lists/first', '/lists/first/items', '/account']) {
        const response = await send(`${path}/`)
        assert.equal(response.status, 200, path)
        assert.deepEqual(response.json(), (await send(path)).json())
      }
      const rejected = await send('/lists/', 'PUT')
      assert.equal(rejected.status, 405)
      assert.match(String(rejected.headers.allow), /GET.*POST/)
    })

    test('/.well-known/change-password redirects to the expanded password section', async t => {
      const wellKnownPath = '/.well-known/change-password'
      const client = await createSignedInClient(t, site.server)
      const { status, headers } = await client.get(wellKnownPath)
      assert.equal(status, 302)
      const [page = '', id = ''] = String(headers.location).split('#')
      const section = findHtmlTagAttributes((await client.get(page)).text, 'details').find(details => details.id === id)
      assert.equal(section?.open, '', 'its section is open')
      const anonymous = new TestClient(t, site.server)
      assert.equal(
        (await anonymous.get(wellKnownPath)).headers.location,
        `/login?next=${encodeURIComponent(wellKnownPath)}`
      )
    })
  },
  { only: ['sqlite'] }
)
