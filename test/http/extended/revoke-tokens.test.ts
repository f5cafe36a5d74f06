import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHtmlFormByAction } from '../../../lab/workload/forms.ts'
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
    const client = await createSignedInClient(t, site.server)
    const { email } = client.account
    const tokens = [await createTestApiToken(site, email, 'read'), await createTestApiToken(site, email, 'write')]
    const statuses = () =>
      Promise.all(tokens.map(async token => (await new TestClient(t, site.server, token).api.get('/lists')).status))
    return { client, email, statuses }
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

  type Account = Awaited<ReturnType<typeof createAccountWithTokens>>
  /** Opens each page that sets a password, and returns its form's action and the passwords to enter. */
  const passwordPages = {
    reset: async (t: TestCleanupScope, { email }: Account) => {
      const { client, link } = await openResetPage(t, email)
      return { client, action: link, passwords: PASSWORD_FORM }
    },
    change: async (_t: TestCleanupScope, { client }: Account) => {
      await client.get('/conta')
      return { client, action: '/conta/password', passwords: { ...PASSWORD_FORM, password: client.account.password } }
    }
  }
  const readForm = ({ page }: TestClient, action: string) =>
    getHtmlFormByAction(page, action).buildSubmission().form as Record<string, string>

  for (const [kind, open] of Object.entries(passwordPages)) {
    test(`a password ${kind} names the tokens of its account and revokes them, and no others`, async t => {
      const [ana, rui] = [await createAccountWithTokens(t), await createAccountWithTokens(t)]
      const { client, action, passwords } = await open(t, ana)
      assert.match(
        extractVisibleText(client.page),
        /aplicações de tarefas e programas perdem o acesso[^:]*: test ?, test/
      )
      const { headers } = await client.post(action, { ...readForm(client, action), ...passwords })
      assert.deepEqual(await ana.statuses(), [401, 401])
      assert.deepEqual(await rui.statuses(), [200, 200])
      assert.match(extractVisibleText((await client.get(String(headers.location))).text), /revogados 2 tokens da API/)
      const id = await queryTestAccountIdByEmail(site.database, ana.email)
      assert.match(site.server.logs.join('\n'), new RegExp(`"event":"token.revoked","account":${id},.*"ended":2`))
    })

    test(`a password ${kind} revokes the tokens if its form says nothing about them`, async t => {
      const ana = await createAccountWithTokens(t)
      const { client, action, passwords } = await open(t, ana)
      assert.equal((await client.post(action, passwords)).status, 303)
      assert.deepEqual(await ana.statuses(), [401, 401])
    })

    test(`a password ${kind} keeps the tokens if the box is cleared, and a rejected form keeps that choice`, async t => {
      const ana = await createAccountWithTokens(t)
      const { client, action, passwords } = await open(t, ana)
      const mistyped = { ...passwords, new_password_again: 'outra' }
      assert.ok(isSelected((await client.post(action, { ...readForm(client, action), ...mistyped })).text))
      const { revoke_tokens: _, ...cleared } = readForm(client, action)
      assert.ok(!isSelected((await client.post(action, { ...cleared, ...mistyped })).text))

      const expired = await client.post(action, { ...readForm(client, action), ...passwords, csrf_token: 'expired' })
      assert.equal(expired.status, 403)
      assert.equal((await client.post(action, { ...readForm(client, action), ...passwords })).status, 303)
      assert.deepEqual(await ana.statuses(), [200, 200])
    })
  }

  test('each page that disconnects task apps says so, if the account has any', async t => {
    const ana = await createSignedInClient(t, site.server)
    const { client: visitor, link } = await openResetPage(t, ana.account.email)
    const notices: [TestClient, string, RegExp][] = [
      [ana, '/conta', /Um e-mail novo desliga as aplicações de tarefas[^:]*: test/],
      [ana, '/conta', /Desligar as aplicações e revogar os tokens/],
      [visitor, link, /Desligar as aplicações e revogar os tokens/],
      [ana, '/conta/tokens', /Revogar um token desliga a aplicação de tarefas/],
      [ana, '/conta/apagar', /aplicações de tarefas e programas são desligados: test/]
    ]
    for (const [client, path, notice] of notices)
      assert.doesNotMatch(extractVisibleText((await client.get(path)).text), notice)
    await createTestApiToken(site, ana.account.email)
    for (const [client, path, notice] of notices)
      assert.match(extractVisibleText((await client.get(path)).text), notice)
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

    for (const [kind, open] of Object.entries(passwordPages)) {
      test(`a password ${kind} revokes a token that is created just before its transaction commits`, async t => {
        const ana = await createAccountWithTokens(t)
        const id = await queryTestAccountIdByEmail(site.database, ana.email)
        const { client, action, passwords } = await open(t, ana)
        await withTrigger(
          t,
          `after insert on mails begin update tokens set revoked_at = null where account_id = ${id}; end`
        )
        assert.equal((await client.post(action, passwords)).status, 303)
        assert.deepEqual(await listValidTokens(id), [])
      })
    }

    test('the password stays if its tokens cannot be revoked', async t => {
      const ana = await createAccountWithTokens(t)
      const { client, action, passwords } = await passwordPages.change(t, ana)
      await withTrigger(t, `before update of revoked_at on tokens begin select raise(abort, 'failed'); end`)
      assert.equal((await client.post(action, passwords)).status, 500)
      await new TestClient(t, site.server).login(ana.client.account)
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

  test(
    'carrinho user passwd revokes the tokens and says so, unless it gets --keep-tokens',
    needsOwnProcess,
    async t => {
      const ana = await createAccountWithTokens(t)
      const setPassword = async (...flags: string[]) => {
        const args = ['user', 'passwd', ana.email, '--password-stdin', ...flags]
        const { code, stdout, stderr } = await runCliInChildProcess(args, site.database.env, NEW_PASSWORD)
        assert.equal(code, 0, stderr)
        return stdout
      }
      assert.doesNotMatch(await setPassword('--keep-tokens'), /revoked/)
      assert.deepEqual(await ana.statuses(), [200, 200])
      assert.match(await setPassword(), /revoked 2 API token\(s\)/)
      assert.deepEqual(await ana.statuses(), [401, 401])
    }
  )
})
