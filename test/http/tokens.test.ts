import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { createTokenService } from '../../src/accounts/tokens/service.ts'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { computeSha256Digest } from '../../src/shared/crypto.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  extractVisibleText,
  findHtmlInputByName,
  forEachEngine,
  generateAccountDetails,
  migrateTestDatabase,
  needsOwnProcess,
  openTestStore,
  runCliInChildProcess,
  setUpSuiteSite,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

const TOKENS_PATH = '/conta/tokens'

forEachEngine('API tokens on the account page', engine => {
  const site = setUpSuiteSite(engine)
  type SignedInClient = Awaited<ReturnType<typeof createSignedInClient>>

  const buildForm = (client: SignedInClient, extra: Record<string, string> = {}) => ({
    name: 'Telefone',
    scope: 'write',
    days: '30',
    password: client.account.password,
    operation: randomUUID(),
    ...extra
  })
  const findToken = (html: string) => /carrinho_[\dA-Za-z]+/.exec(html)?.[0]
  const getTokenRows = (token: string) =>
    site.database.query(`select * from tokens where token_hash = '${computeSha256Digest(token)}'`)

  test('a new token is shown once, and only its hash is stored', async t => {
    const client = await createSignedInClient(t, site.server)
    const page = await client.get(TOKENS_PATH)
    assert.ok(extractVisibleText(page.text).includes(getTranslatorForLanguage('pt')('tokens.none')))
    const created = await client.post(TOKENS_PATH, buildForm(client))
    assert.equal(created.status, 200, extractVisibleText(created.text))
    assert.equal(created.headers['cache-control'], 'no-store')
    const token = findHtmlInputByName(created.text, 'token')?.value ?? findToken(created.text)
    assert.ok(token)
    const [row] = await getTokenRows(token)
    assert.equal(row?.name, 'Telefone')
    assert.equal(row?.scope, 'write')
    assert.equal(Number(row?.expires_at) - Number(row?.created_at), 30 * 86_400_000)
    assert.ok(!JSON.stringify(row).includes(token))
    const later = await client.get(TOKENS_PATH)
    assert.match(extractVisibleText(later.text), /Telefone/)
    assert.equal(findToken(later.text), undefined, 'the token is not shown again')
    const accountPage = extractVisibleText((await client.get('/conta')).text)
    assert.ok(
      accountPage.includes(getTranslatorForLanguage('pt')('account.tokens', { count: 1 })),
      'the account page shows the token count'
    )
    assert.deepEqual(
      site.server.logs.filter(line => line.includes(token)),
      []
    )
  })

  test('resubmitting the form shows the same token until it is used, and creates no second one', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(TOKENS_PATH)
    const submitted = buildForm(client)
    const first = findToken((await client.post(TOKENS_PATH, submitted)).text) ?? ''
    const second = findToken((await client.post(TOKENS_PATH, submitted)).text) ?? ''
    assert.notEqual(second, '')
    assert.equal(second, first)
    assert.equal((await getTokenRows(second)).length, 1)
    await site.database.query(`update tokens set last_used_at = 1 where token_hash = '${computeSha256Digest(second)}'`)
    const used = await client.post(TOKENS_PATH, submitted)
    assert.equal(used.status, 409)
    assert.equal((await getTokenRows(second)).length, 1, 'a token in use is kept')
    assert.notEqual(client.hidden('operation'), submitted.operation)
    const withNewKey = await client.post(TOKENS_PATH, { ...submitted, operation: randomUUID() })
    assert.equal(withNewKey.status, 200)
  })

  test('invalid input gets 400, preserves the name and creates no token', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(TOKENS_PATH)
    for (const [invalid, status] of [
      [{ name: '' }, 400],
      [{ name: 'x'.repeat(141) }, 400],
      [{ scope: 'admin' }, 400],
      [{ scope: '' }, 400],
      [{ days: '-1' }, 400],
      [{ days: '3651' }, 400],
      [{ days: 'um' }, 400],
      [{ days: '1.5' }, 400],
      [{ password: 'not it' }, 400],
      [{ password: '' }, 400]
    ] as const) {
      const rejected = await client.post(TOKENS_PATH, buildForm(client, { name: 'Relógio <b>', ...invalid }))
      assert.equal(rejected.status, status, JSON.stringify(invalid))
      assert.equal(findToken(rejected.text), undefined)
      if (!('name' in invalid)) assert.equal(findHtmlInputByName(rejected.text, 'name')?.value, 'Relógio <b>')
    }
    const { tokens } = (await client.getJson(TOKENS_PATH)).json() as { tokens: unknown[] }
    assert.deepEqual(tokens, [])
  })

  test('an account can have at most 50 tokens, also with concurrent requests', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(TOKENS_PATH)
    const first = findToken((await client.post(TOKENS_PATH, buildForm(client))).text) ?? ''
    const [row] = await getTokenRows(first)
    for (let i = 1; i < 50; i++) {
      await site.database.query(
        `insert into tokens (id, account_id, token_hash, name, scope, created_at, forget_at)
          values ('${i}-${row?.account_id}', ${row?.account_id}, '${i}-${row?.account_id}', 'x', 'read', 1, 1)`
      )
    }
    const rejected = await client.post(TOKENS_PATH, buildForm(client))
    assert.equal(rejected.status, 409)
    assert.match(extractVisibleText(rejected.text), /50/)

    await site.database.query(`delete from tokens where id = '1-${row?.account_id}'`)
    const store = await openTestStore(t, site.database.env)
    const create = () =>
      createTokenService(store).create(store.createSession(60_000), Number(row?.account_id), {
        name: 'x',
        scope: 'read',
        days: 0
      })
    const results = await Promise.all(Array.from({ length: 5 }, create))
    assert.equal(
      results.filter(({ status }) => status !== 'tooManyTokens').length,
      1,
      'simultaneous requests do not exceed the limit'
    )
  })

  test('only its owner can revoke a token', async t => {
    const owner = await createSignedInClient(t, site.server)
    await owner.get(TOKENS_PATH)
    const token = findToken((await owner.post(TOKENS_PATH, buildForm(owner))).text) ?? ''
    const [row] = await getTokenRows(token)
    const otherUser = await createSignedInClient(t, site.server)
    await otherUser.get(TOKENS_PATH)
    const rejected = await otherUser.postJson('/conta/tokens/revogar', { id: row?.id })
    assert.deepEqual(rejected.json(), { revoked: false })
    assert.equal((await getTokenRows(token))[0]?.revoked_at, null)
    await owner.get(TOKENS_PATH)
    const revoked = await owner.post('/conta/tokens/revogar', { id: String(row?.id) })
    assert.equal(revoked.status, 303)
    assert.ok(Number((await getTokenRows(token))[0]?.revoked_at) > 0)
    const page = await owner.get(revoked.headers.location ?? '')
    assert.ok(extractVisibleText(page.text).includes(getTranslatorForLanguage('pt')('tokens.none')))
    await eventually(() => {
      const events = site.server.logs
        .filter(line => line.includes('"event":"token.') && line.includes(String(row?.id)))
        .map(line => (JSON.parse(line) as { event: string }).event)
      assert.deepEqual(events, ['token.made', 'token.revoked'])
    })
  })

  test('the tokens page requires a login', async t => {
    const client = new TestClient(t, site.server)
    assert.equal((await client.get(TOKENS_PATH)).status, 302)
    assert.equal((await client.getJson(TOKENS_PATH)).status, 401)
  })
})

forEachEngine('carrinho token add', engine => {
  test('prints only the new token, and applies the options or their defaults', needsOwnProcess, async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    const { account } = await createSignedInClient(t, server)
    const { code, stdout, stderr } = await runCliInChildProcess(
      ['token', 'add', account.email, '--scope', 'write', '--name', 'CI', '--days', '7'],
      database.env
    )
    assert.equal(code, 0, stderr)
    assert.match(stdout, /^carrinho_[\dA-Za-z]{38}\n$/)
    const [row] = await database.query(
      `select * from tokens where token_hash = '${computeSha256Digest(stdout.trim())}'`
    )
    assert.deepEqual([row?.name, row?.scope], ['CI', 'write'])
    assert.equal(Number(row?.expires_at) - Number(row?.created_at), 7 * 86_400_000)

    const withDefaults = await runCliInChildProcess(['token', 'add', account.email], database.env)
    const [other] = await database.query(
      `select * from tokens where token_hash = '${computeSha256Digest(withDefaults.stdout.trim())}'`
    )
    assert.deepEqual([other?.scope, other?.expires_at], ['read', null])
  })

  test('rejects invalid options and an unknown account, with one line per error', needsOwnProcess, async t => {
    const { env } = await createTestDatabase(t, engine)
    await migrateTestDatabase(env)
    const email = generateAccountDetails().email
    for (const [args, expected, lines] of [
      [[email], 1, 1],
      [[email, '--scope', 'admin'], 2, 1],
      [[email, '--scope', 'admin', '--days', '-4', '--name', ' '], 2, 3],
      [[email, '--days', 'never'], 2, 1]
    ] as const) {
      const { code, stdout, stderr } = await runCliInChildProcess(['token', 'add', ...args], env)
      assert.equal(code, expected, stderr)
      assert.equal(stdout, '')
      assert.equal(stderr.trim().split('\n').length, lines, stderr)
    }
  })
})
