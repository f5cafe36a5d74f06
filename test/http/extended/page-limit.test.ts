import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { readConfig } from '../../../src/config/config.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createTestApiToken,
  extractVisibleText,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

const LIMIT = 8
const translate = getTranslatorForLanguage('pt')

describe('the page limit', () => {
  const site = setUpSuiteSite('sqlite', { server: 'in-process', env: { PAGE_LIMIT: String(LIMIT) } })

  const signInOnFakeClock = (t: TestContext) => {
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
    return createSignedInClient(t, site.server)
  }
  /** Uses up the limit in a new minute. */
  const exhaust = async (t: TestContext, client: TestClient, path = '/carrinho/') => {
    t.mock.timers.tick(60_000)
    for (let n = 0; n < LIMIT; n++) assert.equal((await client.get(path)).status, 200)
  }

  test('rejects the reads of one account for the rest of the minute, in all of its sessions', async t => {
    const ana = await signInOnFakeClock(t)
    const phone = new TestClient(t, site.server)
    await phone.login(ana.account)
    await exhaust(t, ana)
    for (const path of ['/carrinho/', '/listas/', '/carrinho/historico', '/carrinho/ficheiro.csv']) {
      const rejected = await phone.get(path)
      assert.deepEqual([rejected.status, rejected.headers['retry-after']], [429, '60'], path)
      assert.ok(extractVisibleText(rejected.text).includes(translate('tooManyPages.text')))
    }
    assert.equal((await (await createSignedInClient(t, site.server)).get('/carrinho/')).status, 200)
    t.mock.timers.tick(60_000)
    assert.equal((await phone.get('/carrinho/')).status, 200)
  })

  test('gives a JSON client an error code and Retry-After', async t => {
    const ana = await signInOnFakeClock(t)
    await exhaust(t, ana)
    const rejected = await ana.send('GET', '/carrinho/', { headers: { accept: 'application/json' } })
    assert.deepEqual([rejected.status, rejected.headers['retry-after']], [429, '60'])
    assert.equal((rejected.json() as { error: string }).error, 'rate_limited')
  })

  test('saves a form, and confirms it on the rejected page that follows', async t => {
    const ana = await signInOnFakeClock(t)
    await exhaust(t, ana)
    assert.equal((await ana.post('/carrinho/', { entry: 'maracujá', operation: 'key' })).status, 303)
    const rejected = await ana.get('/carrinho/')
    assert.equal(rejected.status, 429)
    assert.match(extractVisibleText(rejected.text), /maracujá/)
  })

  test('leaves the API, live updates and another session’s account page available', async t => {
    const ana = await signInOnFakeClock(t)
    const other = new TestClient(t, site.server)
    await other.login(ana.account)
    await exhaust(t, other)
    for (let n = 0; n < LIMIT; n++) await other.get('/conta/')
    assert.equal((await other.get('/conta/')).status, 429)
    assert.equal((await ana.get('/conta/')).status, 200)
    assert.equal((await ana.send('GET', '/eventos', { headers: { accept: 'application/json' } })).status, 200)
    const { api } = new TestClient(t, site.server, await createTestApiToken(site, ana.account.email, 'write'))
    assert.equal((await api.get('/lists')).status, 200)
  })

  test('applies to all guests of an owner together, and leaves the owner’s allowance alone', async t => {
    const ana = await signInOnFakeClock(t)
    const first = await createInvitationLinkViaForm(ana, { guest: '1', role: 'reader' })
    const second = await createInvitationLinkViaForm(ana, { guest: '1', role: 'reader' })
    await exhaust(t, new TestClient(t, site.server), first)
    assert.equal((await new TestClient(t, site.server).get(second)).status, 429)
    assert.equal((await ana.get('/carrinho/')).status, 200)
  })
})

test('PAGE_LIMIT defaults to 6,000, or to WRITE_LIMIT if that is higher', () => {
  assert.equal(readConfig({}).pageLimit, 6000)
  assert.equal(readConfig({ WRITE_LIMIT: '50000' }).pageLimit, 50_000)
  assert.equal(readConfig({ WRITE_LIMIT: '50000', PAGE_LIMIT: '10' }).pageLimit, 10)
})
