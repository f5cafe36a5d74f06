import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { createTestSmtpServer, makeMailRetriesDue, type TestSmtpServer } from '../helper/mailbox.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  createSignedInClient,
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

const MAIL_COUNT = 40

forEachEngine('mail delivery', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let mailbox: TestSmtpServer
  const start = (t: TestCleanupScope) => startTestServerProcess(t, { ...database.env, ...mailbox.env })

  const readQueue = () => database.query('select due_at, tries from mails')
  const waitForEmptyQueue = () => eventually(async () => assert.deepEqual(await readQueue(), []))

  const requestReset = async (server: TestServer, email: string) => {
    const client = new TestClient(scope, server)
    await client.get('/recuperar')
    const reply = await client.post('/recuperar', { email })
    assert.equal(reply.status, 303)
  }

  /** Stalls every SMTP delivery until the returned function is called. */
  const holdDeliveries = () => {
    let release = () => {}
    const released = new Promise<undefined>(resolve => {
      release = () => resolve(undefined)
    })
    mailbox.onMail = () => released
    return () => {
      mailbox.onMail = async () => undefined
      release()
    }
  }

  /** Starts a web server whose delivery of a mail stalls until `release` is called. */
  const startServerMidDelivery = async (t: Parameters<typeof createSignedInClient>[0]) => {
    const server = await start(t)
    const { email } = (await createSignedInClient(t, server)).account
    const offered = mailbox.attemptCount
    const release = holdDeliveries()
    await requestReset(server, email)
    await eventually(() => assert.equal(mailbox.attemptCount, offered + 1))
    return { server, email, release }
  }

  before(async () => {
    database = await createTestDatabase(scope, engine)
    mailbox = await createTestSmtpServer()
  })

  test('mail is queued while the SMTP server is down, then sent exactly once by two web servers', async t => {
    const [server, otherServer] = await Promise.all([start(t), start(t)])
    const { email } = (await createSignedInClient(t, server)).account
    await requestReset(server, email)
    await eventually(() =>
      assert.match([...server.logs, ...otherServer.logs].join('\n'), /ECONNREFUSED.*mail delivery failed, will retry/)
    )
    const id = await queryTestAccountIdByEmail(database, email)
    const now = Date.now()
    for (let n = 1; n < MAIL_COUNT; n++) {
      await database.query(
        `insert into mails (id, account_id, kind, language, address, queued_at, due_at, tries)
         values ('m${n}', ${id}, 'password', 'pt', 'a${n}@example.org', ${now}, ${now}, 0)`
      )
    }
    const release = holdDeliveries()
    await mailbox.open(scope)
    await eventually(() => assert.ok(mailbox.attemptCount > 0))
    await makeMailRetriesDue(database)
    release()
    await waitForEmptyQueue()
    assert.deepEqual(
      mailbox.mails.map(({ to }) => to).sort(),
      [email, ...Array.from({ length: MAIL_COUNT - 1 }, (_, n) => `a${n + 1}@example.org`)].sort()
    )
  })

  test('a mail that a killed server was sending is resent by another, with the same Message-ID', async t => {
    const { server, email, release } = await startServerMidDelivery(t)
    await server.kill()
    await start(t)
    const [row] = await readQueue()
    assert.ok(Number(row?.due_at) > Date.now(), 'the mail stays claimed until it is due')
    release()
    // Expire the dead server's claim.
    await database.query('update mails set due_at = 0')
    const ids = (await mailbox.waitForMails(email, 2)).map(({ headers }) => headers.get('message-id'))
    assert.equal(ids[0], ids[1])
    await waitForEmptyQueue()
  })

  test('a mail in flight at shutdown is released to other servers immediately', async t => {
    const { server, email, release } = await startServerMidDelivery(t)
    assert.equal(await server.stop(), 0)
    const [row] = await readQueue()
    assert.ok(Number(row?.due_at) <= Date.now())
    assert.equal(Number(row?.tries), 0)
    release()
    await start(t)
    await mailbox.waitForMails(email, 2)
    await waitForEmptyQueue()
  })

  test('a permanent rejection is not retried, a temporary one is, and the log has no e-mail address', async t => {
    const server = await start(t)
    const [unknownEmail, fullEmail] = [
      (await createSignedInClient(t, server)).account.email,
      (await createSignedInClient(t, server)).account.email
    ]
    mailbox.onMail = async to =>
      to === unknownEmail
        ? { code: 550, text: `5.1.1 <${to}>: no such user` }
        : { code: 452, text: `4.2.2 <${to}>: full` }
    await requestReset(server, unknownEmail)
    await requestReset(server, fullEmail)
    await eventually(() => {
      const log = server.logs.join('\n')
      assert.match(log, /"answer":"550 5\.1\.1".*mail rejected/)
      assert.match(log, /"answer":"452 4\.2\.2".*mail delivery failed, will retry/)
    })
    await eventually(async () => {
      const dueSoon = (await readQueue()).map(({ due_at }) => Number(due_at) <= Date.now() + 10_000)
      assert.deepEqual(dueSoon, [true], 'one mail waits, for ten seconds at most')
    })
    mailbox.onMail = async () => undefined
    await makeMailRetriesDue(database)
    await mailbox.waitForMails(fullEmail)
    await waitForEmptyQueue()
    assert.ok(!mailbox.mails.some(({ to }) => to === unknownEmail))
    for (const email of [unknownEmail, fullEmail]) assert.ok(!server.logs.join('\n').includes(email))
  })

  test('a reset request for an unknown e-mail address is dropped without sending', async t => {
    const server = await start(t)
    const offered = mailbox.attemptCount
    await requestReset(server, generateAccountDetails().email)
    await waitForEmptyQueue()
    assert.equal(mailbox.attemptCount, offered)
  })
})
