import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestApiToken,
  extractVisibleText,
  findHtmlInputByName,
  forEachEngine,
  generateAccountDetails,
  needsOwnProcess,
  queryTestAccountIdByEmail,
  runCliInChildProcess,
  setUpSuiteSite,
  type TestCleanupScope,
  TestClient
} from '../../helper.ts'

const NEW_PASSWORD = 'uma frase nova e comprida'
const PASSWORD_FORM = { new_password: NEW_PASSWORD, new_password_again: NEW_PASSWORD }

forEachEngine('revoking all API tokens', engine => {
  const site = setUpSuiteSite(engine, { mail: true })

  /** Creates an account with a read and a write token. `statuses` returns the status of an API request with each. */
  const createAccountWithTokens = async (t: TestCleanupScope) => {
    const { email } = (await createSignedInClient(t, site.server)).account
    const tokens = [await createTestApiToken(site, email, 'read'), await createTestApiToken(site, email, 'write')]
    const statuses = () =>
      Promise.all(tokens.map(async token => (await new TestClient(t, site.server, token).api.get('/lists')).status))
    return { email, statuses }
  }
  const openResetPage = async (t: TestCleanupScope, email: string) => {
    const client = new TestClient(t, site.server)
    await client.get('/recuperar')
    await client.post('/recuperar', { email })
    const link = await site.mailbox.waitForResetLink(email)
    await client.get(link)
    return { client, link }
  }
  const isSelected = (page: string) => findHtmlInputByName(page, 'revoke_tokens')?.checked !== undefined

  test('a password reset revokes the tokens of its account by default, and no others', async t => {
    const [ana, rui] = [await createAccountWithTokens(t), await createAccountWithTokens(t)]
    const { client, link } = await openResetPage(t, ana.email)
    assert.ok(isSelected(client.page))
    const revoke_tokens = findHtmlInputByName(client.page, 'revoke_tokens')?.value ?? ''
    assert.equal((await client.post(link, { ...PASSWORD_FORM, revoke_tokens })).status, 303)
    assert.deepEqual(await ana.statuses(), [401, 401])
    assert.deepEqual(await rui.statuses(), [200, 200])
    assert.match(extractVisibleText((await client.get('/login')).text), /2 tokens da API foram revogados/)
    assert.match(site.server.logs.join('\n'), /"event":"token.revoked".*"ended":2/)
  })

  test('a reset without the field keeps the tokens, and a rejected form keeps the choice and revokes nothing', async t => {
    const ana = await createAccountWithTokens(t)
    const { client, link } = await openResetPage(t, ana.email)
    const mistyped = { ...PASSWORD_FORM, new_password_again: 'outra' }
    assert.ok(isSelected((await client.post(link, { ...mistyped, revoke_tokens: '1' })).text))
    assert.ok(!isSelected((await client.post(link, mistyped)).text))

    const expired = await client.post(link, { ...PASSWORD_FORM, revoke_tokens: '1', csrf_token: 'expired' })
    assert.equal(expired.status, 403)
    assert.equal(findHtmlInputByName(expired.text, 'revoke_tokens')?.value, '1')

    await client.get(link)
    assert.equal((await client.post(link, PASSWORD_FORM)).status, 303)
    assert.equal((await client.post(link, { ...PASSWORD_FORM, revoke_tokens: '1' })).status, 410)
    assert.deepEqual(await ana.statuses(), [200, 200])
  })

  test('the password change form notes that tokens stay valid, if there are any', async t => {
    const ana = await createSignedInClient(t, site.server)
    assert.doesNotMatch((await ana.get('/conta')).text, /não revoga os tokens/)
    await createTestApiToken(site, ana.account.email)
    assert.match((await ana.get('/conta')).text, /não revoga os tokens/)
  })

  // SQLite triggers make the other request's write happen at the worst moment.
  if (engine === 'sqlite') {
    const withTrigger = async (t: TestCleanupScope, trigger: string) => {
      await site.database.query(`create trigger concurrent ${trigger}`)
      t.after(() => site.database.query('drop trigger concurrent'))
    }
    const listValidTokens = (id: number) =>
      site.database.query(`select id from tokens where account_id = ${id} and revoked_at is null`)

    test('a token is not issued if the password is replaced while the token is being created', async t => {
      const ana = await createSignedInClient(t, site.server)
      const id = await queryTestAccountIdByEmail(site.database, ana.account.email)
      await withTrigger(
        t,
        `before insert on tokens begin update clientes set password = '!' where id_cliente = ${id}; end`
      )
      await ana.get('/conta/tokens')
      const form = { name: 'Telefone', scope: 'write', days: '0', password: ana.account.password }
      const { text } = await ana.post('/conta/tokens', form)
      assert.doesNotMatch(text, /carrinho_[\dA-Za-z]{38}/)
      assert.deepEqual(await listValidTokens(id), [])
    })

    test('a reset revokes a token that is created just before its transaction commits', async t => {
      const { email } = await createAccountWithTokens(t)
      const id = await queryTestAccountIdByEmail(site.database, email)
      const { client, link } = await openResetPage(t, email)
      await withTrigger(
        t,
        `after delete on sessions begin update tokens set revoked_at = null where account_id = ${id}; end`
      )
      assert.equal((await client.post(link, { ...PASSWORD_FORM, revoke_tokens: '1' })).status, 303)
      assert.deepEqual(await listValidTokens(id), [])
    })
  }

  test('carrinho token revoke revokes the tokens of one account, and counts them', needsOwnProcess, async t => {
    const [ana, rui] = [await createAccountWithTokens(t), await createAccountWithTokens(t)]
    const revoke = (email: string) => runCliInChildProcess(['token', 'revoke', email], site.database.env)
    for (const count of [2, 0]) {
      const { code, stdout, stderr } = await revoke(ana.email.toUpperCase())
      assert.deepEqual([code, stdout], [0, `revoked ${count} token(s)\n`], stderr)
    }
    assert.deepEqual(await ana.statuses(), [401, 401])
    assert.deepEqual(await rui.statuses(), [200, 200])
    const unknown = await revoke(generateAccountDetails().email)
    assert.deepEqual([unknown.code, unknown.stdout], [1, ''])
    assert.match(unknown.stderr, /there is no account/)
  })

  test('carrinho user passwd keeps the tokens, and explains how to revoke them', needsOwnProcess, async t => {
    const ana = await createAccountWithTokens(t)
    const { code, stderr } = await runCliInChildProcess(
      ['user', 'passwd', ana.email, '--password-stdin'],
      site.database.env,
      NEW_PASSWORD
    )
    assert.equal(code, 0, stderr)
    assert.match(stderr, /2 API token\(s\).*carrinho token revoke/)
    assert.deepEqual(await ana.statuses(), [200, 200])
  })
})
