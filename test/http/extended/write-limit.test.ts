import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { scrapeHtmlForms } from '../../../lab/workload/forms.ts'
import { readConfig } from '../../../src/config/config.ts'
import { getTranslatorForLanguage } from '../../../src/i18n/index.ts'
import {
  assertProblemResponse,
  createInvitationLinkViaForm,
  createSignedInClient,
  createTestApiToken,
  extractVisibleText,
  setUpSuiteSite,
  TestClient
} from '../../helper.ts'

const LIMIT = 4
const translate = getTranslatorForLanguage('pt')

describe('the write limit', () => {
  const site = setUpSuiteSite('sqlite', { server: 'in-process', env: { WRITE_LIMIT: String(LIMIT) } })

  const signInOnFakeClock = (t: TestContext) => {
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
    return createSignedInClient(t, site.server)
  }
  const exhaust = async (client: TestClient) => {
    for (let n = 0; n < LIMIT; n++) assert.equal((await client.addItem({ tipo: `Artigo ${n}` })).status, 303)
  }
  /** Submits the form of the 429 page. */
  const resend = (client: TestClient, action: string) => {
    const form = scrapeHtmlForms(client.page).find(candidate => candidate.action === action)
    assert.ok(form, 'the page has the form')
    return client.postRaw(action, form.buildSubmission().form as Record<string, string>)
  }

  test('rejects the writes of one account for the rest of the minute, in all of its sessions', async t => {
    const ana = await signInOnFakeClock(t)
    const phone = new TestClient(t, site.server)
    await phone.login(ana.account)
    await exhaust(ana)
    await phone.get('/listas/')
    const rejected = await phone.postJson('/listas/', { name: 'Festa' })
    assert.equal(rejected.status, 429)
    assert.equal(rejected.headers['retry-after'], '60')
    assert.equal((rejected.json() as { error: string }).error, 'rate_limited')
    assert.equal((await ana.items()).length, LIMIT, 'reads have their own limit')
    assert.equal(
      (await (await createSignedInClient(t, site.server)).addItem()).status,
      303,
      'another account has its own limit'
    )
    t.mock.timers.tick(60_000)
    assert.equal((await ana.addItem()).status, 303)
  })

  test('keeps the text, the ticks and the shop of a rejected form', async t => {
    const ana = await signInOnFakeClock(t)
    await exhaust(ana)
    const done = String((await ana.items())[0]?.id)
    const form = { entry: '2 kg maçãs\npão', loja: 'Lidl', operation: 'key', boxes: '1', was: '', done }
    const rejected = await ana.post('/carrinho/', form)
    assert.equal(rejected.status, 429)
    assert.ok(extractVisibleText(rejected.text).includes(translate('tooManyWrites.text')))
    t.mock.timers.tick(60_000)
    assert.equal((await resend(ana, '/carrinho/')).status, 303)
    const items = (await ana.items()) as unknown as { id: number; tipo: string; local: string; done: boolean }[]
    assert.deepEqual(items.flatMap(({ tipo, local }) => (local === 'Lidl' ? tipo : [])).sort(), ['maçãs', 'pão'])
    assert.equal(items.find(({ id }) => String(id) === done)?.done, true)
  })

  test('does not count requests that fail the CSRF check', async t => {
    const ana = await signInOnFakeClock(t)
    for (let n = 0; n <= LIMIT; n++) assert.equal((await ana.postRaw('/carrinho/', { entry: 'pão' })).status, 403)
    assert.equal((await ana.addItem()).status, 303)
  })

  test('lets the user end a session that has exhausted the limit', async t => {
    const ana = await signInOnFakeClock(t)
    const other = new TestClient(t, site.server)
    await other.login(ana.account)
    await exhaust(other)
    const statuses: number[] = []
    for (let n = 0; n <= LIMIT; n++) statuses.push((await other.post('/conta/tokens/revogar', { id: 'x' })).status)
    assert.deepEqual(statuses, [303, 303, 303, 303, 429])
    assert.equal((await ana.post('/conta/sessoes', { password: ana.account.password })).status, 303)
    assert.equal(await other.isSignedIn(), false)
  })

  test('is shared by the pages and all API tokens of an account', async t => {
    const ana = await signInOnFakeClock(t)
    const createClient = async () =>
      new TestClient(t, site.server, await createTestApiToken(site, ana.account.email, 'write')).api
    const [first, second] = [await createClient(), await createClient()]
    for (const client of [first, second, first, second]) {
      assert.equal((await client.post('/lists', { name: 'Festa' })).status, 201)
    }
    const rejected = await second.post('/lists', { name: 'Festa' })
    assert.match(assertProblemResponse(rejected, 429, 'rate_limited').detail, /account.* 4 changes a minute.* 60 s/)
    assert.equal(rejected.headers['retry-after'], '60')
    assert.equal((await second.get('/lists')).status, 200)
    assert.equal((await ana.addItem()).status, 429)
  })

  test('applies to all guests of an owner together, and leaves the owner’s allowance alone', async t => {
    const ana = await signInOnFakeClock(t)
    const add = async (guest: TestClient, link: string, entry: string) => {
      await guest.get(link)
      return (await guest.post(link, { entry, operation: guest.hidden('operation') ?? '' })).status
    }
    const terms = { guest: '1', role: 'writer' }
    const [first, second] = [
      await createInvitationLinkViaForm(ana, terms),
      await createInvitationLinkViaForm(ana, terms)
    ]
    for (let n = 0; n < LIMIT; n++) assert.equal(await add(new TestClient(t, site.server), first, 'sal'), 303)
    const guest = new TestClient(t, site.server)
    assert.equal(await add(guest, second, 'arroz'), 429)
    assert.equal((await ana.addItem({ tipo: 'pão' })).status, 303)
    t.mock.timers.tick(60_000)
    assert.equal((await resend(guest, second)).status, 303)
    assert.deepEqual((await ana.items()).map(({ tipo }) => tipo).sort(), ['arroz', 'pão', 'sal'])
  })
})

test('WRITE_LIMIT defaults to 1,200, or to API_LIMIT if that is higher', () => {
  assert.equal(readConfig({}).writeLimit, 1200)
  assert.equal(readConfig({ API_LIMIT: '5000' }).writeLimit, 5000)
  assert.equal(readConfig({ API_LIMIT: '5000', WRITE_LIMIT: '10' }).writeLimit, 10)
})
