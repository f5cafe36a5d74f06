import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import { createServer } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { SMTPServer, type SMTPServerOptions } from 'smtp-server'
import { createSelfSignedCertificate } from '../helper/certificates.ts'
import { createTestSmtpServer, TestSmtpServer } from '../helper/mailbox.ts'
import type { TestEnvVariables } from '../helper/processes.ts'
import { createTempFolder, registerTestCleanup, reserveFreePort, runCliInChildProcess } from '../helper.ts'

const PASSWORD = 'hunter2-of-the-relay'
const ADDRESS = 'ana@example.org'

const runMailTest = (env: TestEnvVariables, address = ADDRESS) => runCliInChildProcess(['mail', 'test', address], env)

const buildEnv = (port: number, scheme = 'smtp'): TestEnvVariables => ({
  ...new TestSmtpServer(port).env,
  SMTP_URL: `${scheme}://ana:${PASSWORD}@localhost:${port}`
})

async function assertExplains(env: TestEnvVariables, expected: RegExp): Promise<void> {
  const { code, stdout, stderr } = await runMailTest(env)
  assert.deepEqual({ code, stdout }, { code: 1, stdout: '' }, stderr)
  assert.match(stderr, /^localhost:\d+: .*\n$/, 'one line')
  assert.match(stderr, expected)
  assert.ok(!stderr.includes(PASSWORD), stderr)
}

/** Starts a server that requires a login. The returned environment trusts its certificate. */
async function startRelay(t: TestContext, options: SMTPServerOptions = {}) {
  const { certificate, pem } = await createSelfSignedCertificate(await createTempFolder(t))
  const port = await reserveFreePort()
  const server = new SMTPServer({
    key: pem,
    cert: pem,
    closeTimeout: 100,
    onAuth: ({ username }, _session, done) => done(null, { user: username }),
    ...options
  })
  server.on('error', () => {})
  registerTestCleanup(t, () => new Promise<void>(resolve => server.close(resolve)))
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  return { port, env: { ...buildEnv(port, options.secure ? 'smtps' : 'smtp'), NODE_EXTRA_CA_CERTS: certificate } }
}

const rejectWith =
  (responseCode: number, text: string) => (_subject: unknown, _session: unknown, done: (error: Error) => void) =>
    done(Object.assign(new Error(text), { responseCode }))

describe('carrinho mail test', { concurrency: 2 }, () => {
  test('explains a server that never responds', async t => {
    const port = await reserveFreePort()
    const server = createServer(socket => socket.on('error', () => {})).listen(port, '127.0.0.1')
    registerTestCleanup(t, () => void server.close())
    await once(server, 'listening')
    await assertExplains(buildEnv(port), /no response within 20 s/)
  })

  test('sends one message, and needs no database', async t => {
    const smtp = await createTestSmtpServer()
    await smtp.open(t)
    const DATA_DIR = await createTempFolder(t)
    const { code, stdout, stderr } = await runMailTest({ ...smtp.env, DATA_DIR })
    assert.equal(code, 0, stderr)
    assert.match(stdout, /accepted a message from lista@example\.org to ana@example\.org/)
    const [mail] = await smtp.waitForMails(ADDRESS)
    assert.match(String(mail?.text), /carrinho mail test.*https:\/\/lista\.example/)
    assert.deepEqual(await readdir(DATA_DIR), [])
    const DB_HOST = `mysql://nobody:x@127.0.0.1:${await reserveFreePort()}/nothing`
    assert.equal((await runMailTest({ ...smtp.env, DB_HOST })).code, 0)
  })

  test('logs in over STARTTLS and over TLS', async t => {
    for (const secure of [false, true]) {
      const { code, stderr } = await runMailTest((await startRelay(t, { secure })).env)
      assert.equal(code, 0, stderr)
    }
  })

  test('exits with 2 without SMTP_URL, and for an invalid address', async () => {
    const unset = await runMailTest({})
    assert.equal(unset.code, 2)
    assert.match(unset.stderr, /^SMTP_URL: missing.*\n$/)
    for (const address of ['ana', '', 'ana@example.org,eva@example.org', 'ana@example.org\r\nBcc: eva']) {
      const { code, stderr } = await runMailTest(buildEnv(await reserveFreePort()), address)
      assert.equal(code, 2, address)
      assert.match(stderr, /^address: .*expects an e-mail address.*\n$/)
    }
  })

  test('explains a refused connection', async () => {
    await assertExplains(buildEnv(await reserveFreePort()), /the connection failed.*ECONNREFUSED/)
  })

  test('explains an untrusted certificate, a wrong scheme and a server without STARTTLS', async t => {
    const { port } = await startRelay(t)
    await assertExplains(buildEnv(port), /certificate was not accepted.*NODE_EXTRA_CA_CERTS/)
    await assertExplains(buildEnv(port, 'smtps'), /TLS failed/)
    await assertExplains((await startRelay(t, { disabledCommands: ['STARTTLS'] })).env, /TLS failed/)
  })

  test('explains a refused login, without the password that the server quotes', async t => {
    const encoded = Buffer.from(`\0ana\0${PASSWORD}`).toString('base64')
    const { env } = await startRelay(t, { onAuth: rejectWith(535, `wrong: ${PASSWORD} ${encoded}`) })
    await assertExplains(env, /the login was refused.*535 wrong: \*\*\* \*\*\*/)
  })

  test('explains a refused sender and a refused recipient', async t => {
    const forSender = await startRelay(t, { onMailFrom: rejectWith(553, 'not yours') })
    await assertExplains(forSender.env, /the sender was refused; check MAIL_FROM.*553 not yours/)
    const forRecipient = await startRelay(t, { onRcptTo: rejectWith(550, 'no such user') })
    await assertExplains(forRecipient.env, /the recipient was refused.*550 no such user/)
  })
})
