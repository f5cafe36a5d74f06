import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { formatDateTime } from '../../src/i18n/index.ts'
import { createTestSmtpServer, type TestSmtpServer } from '../helper/mailbox.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  forEachEngine,
  generateAccountDetails,
  queryTestAccountIdByEmail,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  type TestDatabase
} from '../helper.ts'

const HOUR_MS = 60 * 60_000

forEachEngine('the mail limit, on two web servers', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let mailbox: TestSmtpServer
  let servers: [TestServer, TestServer]

  before(async () => {
    database = await createTestDatabase(scope, engine)
    mailbox = await createTestSmtpServer()
    await mailbox.open(scope)
    const start = () => startTestServerProcess(scope, { ...database.env, ...mailbox.env })
    servers = [await start(), await start()]
  })

  const signUp = async (t: TestCleanupScope, email: string) => {
    const client = new TestClient(t, servers[0])
    let { password } = await client.signup({ ...generateAccountDetails(), email })
    let changes = 0
    const submit = async (page: string, action: string, form: Record<string, string>) => {
      await client.get(page)
      assert.equal((await client.post(action, { password, ...form })).status, 303)
    }
    return {
      async changePassword() {
        const next = `uma frase nova e comprida ${++changes}`
        await submit('/conta', '/conta/password', { new_password: next, new_password_again: next })
        password = next
      },
      changeEmail: (to: string) => submit('/conta', '/conta/identidade', { name: 'Ana', email: to, sure: to }),
      requestReset: () => submit('/recuperar', '/recuperar', { email }),
      remove: () => submit('/conta/apagar', '/conta/apagar', {})
    }
  }

  /** Waits until every mail is sent or postponed, and returns the postponed ones. */
  const waitForQueue = () =>
    eventually(async () => {
      const rows = await database.query('select account_id, kind, queued_at, due_at from mails')
      assert.ok(rows.every(({ due_at }) => Number(due_at) > Date.now() + HOUR_MS / 2))
      return rows
    })
  const skipHour = async () => {
    await database.query(`update login_failures set failed_at = failed_at - ${HOUR_MS}`)
    await database.query(`update mails set due_at = due_at - ${HOUR_MS}`)
  }
  const clearQueue = () => database.query('delete from mails')
  const countMails = (name: string) => mailbox.mails.filter(({ to }) => to.toLowerCase().startsWith(name)).length

  test('40 password changes send three notices at once and the latest one an hour later', async t => {
    t.after(clearQueue)
    const email = 'ana@example.org'
    const ana = await signUp(t, email)
    for (let n = 1; n < 40; n++) await ana.changePassword()
    await waitForQueue()
    const lastChangeAt = Date.now()
    await ana.changePassword()
    const [merged, ...others] = await waitForQueue()
    assert.equal(countMails(email), 3)
    assert.deepEqual(others, [])
    assert.ok(Number(merged?.queued_at) >= lastChangeAt)

    await skipHour()
    const latest = (await mailbox.waitForMails(email, 4)).at(-1)
    assert.ok(latest?.text.includes(formatDateTime('pt', new Date(Number(merged?.queued_at)))))
    assert.deepEqual(await waitForQueue(), [])
  })

  test('password notices delay neither a reset link nor the notice of a changed e-mail', async t => {
    t.after(clearQueue)
    const email = 'bia@example.org'
    const bia = await signUp(t, email)
    for (let n = 0; n < 5; n++) await bia.changePassword()
    await waitForQueue()
    await bia.requestReset()
    await mailbox.waitForResetLink(email, 4)
    await bia.changeEmail('other-bia@example.org')
    assert.equal(
      (await mailbox.waitForMails(email, 5)).at(-1)?.headers.get('subject'),
      'O e-mail da sua conta foi mudado'
    )
  })

  test('changing the e-mail back and forth sends three notices of each kind to each address', async t => {
    t.after(clearQueue)
    const account = await signUp(t, 'cid@example.org')
    for (let n = 0; n < 5; n++) {
      await account.changeEmail('dan@example.org')
      await account.changeEmail('cid@example.org')
    }
    await waitForQueue()
    assert.deepEqual([countMails('cid'), countMails('dan')], [6, 6])
  })

  test('deleting the account and signing up again, in any letter case, does not reset the limit', async t => {
    for (const email of ['eva@example.org', 'Eva@example.org', 'EVA@example.org', 'eva@EXAMPLE.org']) {
      const eva = await signUp(t, email)
      await eva.changePassword()
      await waitForQueue()
      await eva.remove()
    }
    assert.equal(countMails('eva'), 3)
  })

  test('plus addresses share one limit, which leaves that of the plain address unused', async t => {
    t.after(clearQueue)
    for (let n = 0; n < 5; n++) await (await signUp(t, `gil+${n}@example.org`)).changePassword()
    assert.equal((await waitForQueue()).length, 2, 'notices to different addresses are not merged')
    assert.equal(countMails('gil+'), 3)
    await (await signUp(t, 'gil@example.org')).changePassword()
    await mailbox.waitForMails('gil@example.org')
  })

  test('the oldest account of a mailbox is notified before the accounts that used up its limit', async t => {
    t.after(clearQueue)
    const email = 'ivo+shopping@example.org'
    const owner = await signUp(t, email)
    for (let n = 0; n < 12; n++) await (await signUp(t, `ivo+${n}@example.org`)).changePassword()
    await waitForQueue()
    await owner.changePassword()
    const id = await queryTestAccountIdByEmail(database, email)
    assert.ok((await waitForQueue()).some(({ account_id }) => Number(account_id) === id))
    // With two servers, the first few mails of the queue compete for the free slots.
    await servers[1].stop()
    await skipHour()
    await mailbox.waitForMails(email)
    await waitForQueue()
    assert.equal(countMails('ivo+'), 6)
  })

  test('a mail that the limit has delayed for a day is dropped with a warning', async t => {
    const rui = await signUp(t, 'rui@example.org')
    for (let n = 0; n < 4; n++) await rui.changePassword()
    await waitForQueue()
    await database.query(`update mails set due_at = 0, queued_at = queued_at - ${24 * HOUR_MS}`)
    assert.deepEqual(await waitForQueue(), [])
    assert.equal(countMails('rui'), 3)
    await eventually(() =>
      assert.match(servers.flatMap(({ logs }) => logs).join('\n'), /"level":40.*"reason":"rate limit".*mail dropped/)
    )
  })
})
