import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { openEventStream } from '../helper/event-stream.ts'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  needsOwnProcess,
  runCliInChildProcess,
  type SignedInClient,
  scaledTimeout,
  setUpSuiteSite,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

const NEW_PASSWORD = 'outra palavra-passe comprida'
const NEW_PASSWORD_FIELDS = { new_password: NEW_PASSWORD, new_password_again: NEW_PASSWORD }

const isToldRevoked = async (device: TestClient, path = '/carrinho/'): Promise<boolean> =>
  (await device.get(path)).headers['x-carrinho-session'] === 'revoked'

async function submitAccountForm(client: SignedInClient, path: string, fields = {}): Promise<void> {
  await client.get('/conta')
  assert.equal((await client.post(path, { password: client.account.password, ...fields })).status, 303)
}

forEachEngine('a revoked session', engine => {
  const site = setUpSuiteSite(engine)

  async function signInTwice(t: TestContext) {
    const laptop = await createSignedInClient(t, site.server)
    const phone = new TestClient(t, site.server)
    await phone.login(laptop.account)
    return { laptop, phone }
  }

  async function runCommand(args: string[], stdin?: string): Promise<string> {
    const { code, stdout, stderr } = await runCliInChildProcess(args, site.database.env, stdin)
    assert.equal(code, 0, stderr)
    return stdout
  }

  for (const [cause, path, fields] of [
    ['signing out the other devices', '/conta/sessoes', {}],
    ['a password change', '/conta/password', NEW_PASSWORD_FIELDS],
    ['deleting the account', '/conta/apagar', {}]
  ] as const) {
    test(`is reported to the other device after ${cause}`, async t => {
      const { laptop, phone } = await signInTwice(t)
      assert.equal(await isToldRevoked(phone), false)
      await submitAccountForm(laptop, path, fields)
      assert.equal(await isToldRevoked(phone), true)
      assert.equal(await isToldRevoked(laptop), false)
    })
  }

  for (const [name, option] of [
    ['passwd', '--password-stdin'],
    ['delete', '--yes']
  ] as const) {
    test(`is reported after the command user ${name}`, needsOwnProcess, async t => {
      const phone = await createSignedInClient(t, site.server)
      await runCommand(['user', name, phone.account.email, option], NEW_PASSWORD)
      assert.equal(await isToldRevoked(phone), true)
    })
  }

  test('is reported after a password reset', needsOwnProcess, async t => {
    const phone = await createSignedInClient(t, site.server)
    const [link = ''] = /\/recuperar\/[\w-]+/.exec(await runCommand(['user', 'reset-link', phone.account.email])) ?? []
    const laptop = new TestClient(t, site.server)
    await laptop.get(link)
    assert.equal((await laptop.post(link, NEW_PASSWORD_FIELDS)).status, 303)
    assert.equal(await isToldRevoked(phone), true)
  })

  test('is reported by pages, polls and writes alike, until the next login', async t => {
    const { laptop, phone } = await signInTwice(t)
    await submitAccountForm(laptop, '/conta/sessoes')
    for (const path of ['/', '/login', '/eventos', '/nowhere']) assert.ok(await isToldRevoked(phone, path), path)
    const { status, headers } = await phone.postJson('/carrinho/marcar', {})
    assert.deepEqual([status, headers['x-carrinho-session']], [401, 'revoked'])
    await phone.login(laptop.account)
    assert.equal(await isToldRevoked(phone), false)
  })

  test('loses its open event stream, while the session that stays keeps its own', async t => {
    const { laptop, phone } = await signInTwice(t)
    const [kept, ended] = [await openEventStream(t, laptop), await openEventStream(t, phone)]
    await submitAccountForm(laptop, '/conta/sessoes')
    await eventually(() => assert.ok(ended.response.readableEnded))
    await laptop.addItem()
    await eventually(() => assert.ok(kept.getUpdates().length > 0))
    assert.ok(!kept.response.readableEnded)
  })

  test('is not reported for a session that had expired, or that its own device has ended', async t => {
    const { laptop, phone } = await signInTwice(t)
    const copy = new TestClient(t, site.server)
    for (const [name, value] of laptop.cookies) copy.cookies.set(name, value)
    await site.database.query(`update sessions set expires_at = 1 where address = '${phone.address}'`)
    await submitAccountForm(laptop, '/conta/sessoes')
    await laptop.logout()
    for (const device of [phone, copy]) {
      assert.equal(await device.isSignedIn(), false)
      assert.equal(await isToldRevoked(device), false)
    }
  })
})

forEachEngine(
  'a database outage',
  engine => {
    test('is never reported as a revocation', needsOwnProcess, async t => {
      const database = await createTestDatabase(t, engine)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url as string).port))
      const env = { ...database.envWithPort(proxy.port), DB_REQUEST_MS: scaledTimeout(2500) }
      const phone = await createSignedInClient(t, await startTestServerProcess(t, env))
      await proxy.cut()
      const responses = await Promise.all(['/carrinho/', '/eventos', '/servidor'].map(path => phone.get(path)))
      assert.deepEqual(
        responses.map(({ status, headers }) => [status, headers['x-carrinho-session']]),
        [503, 503, 200].map(status => [status, undefined])
      )
    })
  },
  { only: ['mariadb'] }
)
