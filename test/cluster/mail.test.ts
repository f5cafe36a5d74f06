import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { type Mailbox, newMailbox, skipRetryWait } from '../helper/mailbox.ts'
import {
  Client,
  eventually,
  forEachEngine,
  freshDatabase,
  idOf,
  newAccount,
  type Scope,
  signedIn,
  startServer,
  suiteScope,
  type TestDatabase,
  type TestServer
} from '../helper.ts'

const MAILS = 40

forEachEngine('mail', engine => {
  const scope = suiteScope()
  let database: TestDatabase
  let mailbox: Mailbox
  const start = (t: Scope) => startServer(t, { ...database.env, ...mailbox.env })

  const waiting = () => database.query('select due_at, tries from mails')
  const isSent = () => eventually(async () => assert.deepEqual(await waiting(), []))

  const askFor = async (server: TestServer, email: string) => {
    const client = new Client(scope, server)
    await client.get('/recuperar')
    const reply = await client.post('/recuperar', { email })
    assert.equal(reply.status, 303)
  }

  /** Holds whoever hands over a mail, until `release`. */
  const hold = () => {
    let release = () => {}
    const released = new Promise<undefined>(resolve => {
      release = () => resolve(undefined)
    })
    mailbox.answers = () => released
    return () => {
      mailbox.answers = async () => undefined
      release()
    }
  }

  /** A web server that is handing over a mail, until `release`. */
  const sending = async (t: Parameters<typeof signedIn>[0]) => {
    const a = await start(t)
    const { email } = (await signedIn(t, a)).account
    const offered = mailbox.offered
    const release = hold()
    await askFor(a, email)
    await eventually(() => assert.equal(mailbox.offered, offered + 1))
    return { a, email, release }
  }

  before(async () => {
    database = await freshDatabase(scope, engine)
    mailbox = await newMailbox()
  })

  test('waits for a mail server that is away, delays no page, and is sent once by two web servers', async t => {
    const [a, b] = await Promise.all([start(t), start(t)])
    const { email } = (await signedIn(t, a)).account
    await askFor(a, email)
    await eventually(() => assert.match([...a.logs, ...b.logs].join('\n'), /ECONNREFUSED.*a mail was not sent yet/))
    const id = await idOf(database, email)
    const now = Date.now()
    for (let n = 1; n < MAILS; n++) {
      await database.query(
        `insert into mails (id, account_id, kind, language, address, queued_at, due_at, tries)
         values ('m${n}', ${id}, 'password', 'pt', 'a${n}@example.org', ${now}, ${now}, 0)`
      )
    }
    const release = hold()
    await mailbox.open(scope)
    await eventually(() => assert.ok(mailbox.offered > 0))
    await skipRetryWait(database)
    release()
    await isSent()
    assert.deepEqual(
      mailbox.mails.map(({ to }) => to).sort(),
      [email, ...Array.from({ length: MAILS - 1 }, (_, n) => `a${n + 1}@example.org`)].sort()
    )
  })

  test('that a killed server was sending is sent by another, under the same Message-ID', async t => {
    const { a, email, release } = await sending(t)
    await a.kill()
    await start(t)
    const [row] = await waiting()
    assert.ok(Number(row?.due_at) > Date.now(), 'nobody else has it until then')
    release()
    // The dead server's claim runs out.
    await database.query('update mails set due_at = 0')
    const ids = (await mailbox.to(email, 2)).map(({ headers }) => headers.get('message-id'))
    assert.equal(ids[0], ids[1])
    await isSent()
  })

  test('that is on its way when a server ends goes back to the others at once', async t => {
    const { a, email, release } = await sending(t)
    assert.equal(await a.stop(), 0)
    const [row] = await waiting()
    assert.ok(Number(row?.due_at) <= Date.now())
    assert.equal(Number(row?.tries), 0)
    release()
    await start(t)
    await mailbox.to(email, 2)
    await isSent()
  })

  test('that is refused for good is not sent again, any other is, and the log names nobody', async t => {
    const a = await start(t)
    const [gone, full] = [(await signedIn(t, a)).account.email, (await signedIn(t, a)).account.email]
    mailbox.answers = async to =>
      to === gone ? { code: 550, text: `5.1.1 <${to}>: no such user` } : { code: 452, text: `4.2.2 <${to}>: full` }
    await askFor(a, gone)
    await askFor(a, full)
    await eventually(() => {
      const log = a.logs.join('\n')
      assert.match(log, /"answer":"550 5\.1\.1".*a mail was refused/)
      assert.match(log, /"answer":"452 4\.2\.2".*a mail was not sent yet/)
    })
    await eventually(async () => {
      const isSoon = (await waiting()).map(({ due_at }) => Number(due_at) <= Date.now() + 10_000)
      assert.deepEqual(isSoon, [true], 'one mail waits, for ten seconds at most')
    })
    mailbox.answers = async () => undefined
    await skipRetryWait(database)
    await mailbox.to(full)
    await isSent()
    assert.ok(!mailbox.mails.some(({ to }) => to === gone))
    for (const email of [gone, full]) assert.ok(!a.logs.join('\n').includes(email))
  })

  test('to nobody is forgotten without being sent', async t => {
    const a = await start(t)
    const offered = mailbox.offered
    await askFor(a, newAccount().email)
    await isSent()
    assert.equal(mailbox.offered, offered)
  })
})
