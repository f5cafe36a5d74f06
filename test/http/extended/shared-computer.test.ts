import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { createSessionCookieCodec } from '../../../src/http/auth/session-cookie.ts'
import {
  addPictureViaForm,
  createSignedInClient,
  createTempPictureFolder,
  eventually,
  findHtmlTagAttributes,
  findPictureLinksInHtml,
  forEachEngine,
  generateAccountDetails,
  generateTestJpeg,
  SESSION_COOKIE_NAME,
  setUpSuiteSite,
  TEST_SESSION_SECRET,
  TestClient,
  type TestResponse,
  type TestSite
} from '../../helper.ts'

const HOUR_MS = 60 * 60_000
const OLD_SECRET = 'a secret that is being rotated out'

/** Maps the name of each cookie that a response sets to whether it is persistent. */
function readCookies({ headers }: TestResponse): Record<string, boolean> {
  const lines = (headers['set-cookie'] ?? []).filter(line => !line.includes('Max-Age=0'))
  return Object.fromEntries(lines.map(line => [line.split('=', 1)[0], /Max-Age|Expires/i.test(line)]))
}

const isTicked = ({ text }: TestResponse): boolean => /name="shared"[^>]* checked/.test(text)

async function logInShared(t: TestContext, { server }: TestSite) {
  const { account } = await createSignedInClient(t, server)
  const client = new TestClient(t, server)
  await client.get('/login')
  const response = await client.post('/login', { ...account, shared: '1' })
  assert.equal(response.status, 303)
  return { client, account, response }
}

describe('a session on a shared computer', () => {
  const site = setUpSuiteSite('sqlite', {
    env: {
      SESSION_SECRET: `${TEST_SESSION_SECRET},${OLD_SECRET}`,
      FILES_DIR: createTempPictureFolder(),
      FILES_MS: '60000'
    }
  })

  test('starts with a session cookie, and without a known-browser cookie', async t => {
    const { client, response } = await logInShared(t, site)
    assert.deepEqual(readCookies(response), { [SESSION_COOKIE_NAME]: false })
    assert.ok(await client.isSignedIn())
  })

  test('can be chosen at sign-up', async t => {
    const client = new TestClient(t, site.server)
    await client.get('/signup')
    const response = await client.post('/signup', { ...generateAccountDetails(), shared: '1' })
    assert.deepEqual(readCookies(response), { [SESSION_COOKIE_NAME]: false, carrinho_flash: false })
  })

  test('stays chosen when the login or sign-up form is rejected', async t => {
    const client = new TestClient(t, site.server)
    for (const path of ['/login', '/signup']) {
      assert.equal(isTicked(await client.get(path)), false)
      assert.equal(isTicked(await client.post(path, { shared: '1' })), true, path)
    }
  })

  test('stays shared after a password change', async t => {
    const { client, account } = await logInShared(t, site)
    await client.get('/conta')
    const newPassword = 'uma frase nova e comprida'
    const form = { password: account.password, new_password: newPassword, new_password_again: newPassword }
    assert.deepEqual(readCookies(await client.post('/conta/password', form)), {
      [SESSION_COOKIE_NAME]: false,
      carrinho_flash: false
    })
  })

  test('stays shared when its cookie is signed again with a new secret', async t => {
    const { client } = await logInShared(t, site)
    const id = String(client.cookies.get(SESSION_COOKIE_NAME)).slice(0, 32)
    client.cookies.set(SESSION_COOKIE_NAME, createSessionCookieCodec([OLD_SECRET]).encode(id))
    assert.deepEqual(readCookies(await client.get('/carrinho/')), { [SESSION_COOKIE_NAME]: false })
  })

  test('stores the language only until the browser closes, and the last list not at all', async t => {
    const { client } = await logInShared(t, site)
    await client.get('/listas/')
    const created = await client.post('/listas/', { name: 'Festa' })
    assert.deepEqual(readCookies(await client.get(String(created.headers.location))), {})
    assert.deepEqual(readCookies(await client.post('/idioma', { lang: 'en' })), { carrinho_lang: false })
  })

  test('keeps pictures out of the HTTP cache', async t => {
    const { client } = await logInShared(t, site)
    await client.addItem()
    const [item] = await client.items()
    await addPictureViaForm(client, Number(item?.id), await generateTestJpeg())
    await client.get(`/carrinho/artigo/${item?.id}/fotografias`)
    const { status, headers } = await client.get(String(findPictureLinksInHtml(client.page)[0]))
    assert.deepEqual([status, headers['cache-control']], [200, 'no-store'])
  })

  test('keeps entered items out of the browser’s form history', async t => {
    const { client } = await logInShared(t, site)
    await client.get('/carrinho/novo')
    assert.equal(
      findHtmlTagAttributes(client.page, 'input').find(({ name }) => name === 'product_type')?.autocomplete,
      'off'
    )
  })

  test('is offered again after it has ended, and a login without the choice is persistent', async t => {
    const { client, account } = await logInShared(t, site)
    await site.database.query('delete from sessions')
    assert.equal(isTicked(await client.get('/login')), true)
    assert.deepEqual(readCookies(await client.tryLogin(account)), { [SESSION_COOKIE_NAME]: true, carrinho_known: true })
  })
})

forEachEngine('the lifetime of a session on a shared computer', engine => {
  const site = setUpSuiteSite(engine)

  test('is 12 hours, and use does not extend it', async t => {
    const { client } = await logInShared(t, site)
    const condition = `address = '${client.address}'`
    const readSession = async () => {
      const [row] = await site.database.query(`select * from sessions where ${condition}`)
      return { lifetimeMs: Number(row?.expires_at) - Number(row?.created_at), lastSeenAt: Number(row?.last_seen_at) }
    }
    assert.equal((await readSession()).lifetimeMs, 12 * HOUR_MS)
    await site.database.query(`update sessions set last_seen_at = 0 where ${condition}`)
    await client.get('/carrinho/')
    await eventually(async () => assert.ok((await readSession()).lastSeenAt > 0))
    assert.equal((await readSession()).lifetimeMs, 12 * HOUR_MS)
  })
})
