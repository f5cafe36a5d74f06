import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Client, findTags, forEachEngine, request, sharedSite, signedIn, tokenFor } from '../helper.ts'

forEachEngine(
  'an address',
  engine => {
    const site = sharedSite(engine)

    test('of a page is the same with a slash at its end and without', async t => {
      const client = await signedIn(t, site.server)
      await client.addItem({ tipo: 'Pão' })
      for (const path of [
        '/carrinho',
        '/listas',
        '/conta',
        '/lojas',
        '/carrinho/habituais',
        '/servidor',
        '/health',
        '/whoami'
      ]) {
        for (const address of [path, `${path}/`]) assert.equal((await client.get(address)).status, 200, address)
      }
      assert.match((await client.get('/carrinho')).text, /Pão/)
      const visitor = new Client(t, site.server)
      assert.equal((await visitor.get('/login/')).status, 200)
    })

    test('of the API is, too, and says what may be done there', async t => {
      const { account } = await signedIn(t, site.server)
      const headers = { authorization: `Bearer ${await tokenFor(site, account.email, 'write')}` }
      const ask = (path: string, method = 'GET') => request(`${site.server.url}/api/v1${path}`, { method, headers })
      for (const path of ['/lists', '/lists/first', '/lists/first/items', '/account']) {
        const reply = await ask(`${path}/`)
        assert.equal(reply.status, 200, path)
        assert.deepEqual(reply.json(), (await ask(path)).json())
      }
      const refused = await ask('/lists/', 'PUT')
      assert.equal(refused.status, 405)
      assert.match(String(refused.headers.allow), /GET.*POST/)
    })

    test('that password managers know leads to where the password is changed', async t => {
      const known = '/.well-known/change-password'
      const client = await signedIn(t, site.server)
      const { status, headers } = await client.get(known)
      assert.equal(status, 302)
      const [page = '', id = ''] = String(headers.location).split('#')
      const section = findTags((await client.get(page)).text, 'details').find(it => it.id === id)
      assert.equal(section?.open, '', 'its section is open')
      const visitor = new Client(t, site.server)
      assert.equal((await visitor.get(known)).headers.location, `/login?next=${encodeURIComponent(known)}`)
    })
  },
  ['sqlite']
)
