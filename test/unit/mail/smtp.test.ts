import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SMTPServer } from 'smtp-server'
import { classifySmtpError, createSmtpSender } from '../../../src/mail/smtp.ts'
import { reserveFreePort, type TestCleanupScope } from '../../helper.ts'

const mail = { subject: 'Olá', text: 'Olá', html: '<p>Olá</p>' }

/** Starts an SMTP server with an untrusted certificate that accepts the password `pass`. */
async function startSmtpServer(
  t: TestCleanupScope,
  pass: string,
  options: ConstructorParameters<typeof SMTPServer>[0] = {}
) {
  const port = await reserveFreePort()
  const receivedPasswords: string[] = []
  const server = new SMTPServer({
    logger: false,
    authOptional: true,
    closeTimeout: 100,
    onAuth(auth, _session, done) {
      receivedPasswords.push(auth.password ?? '')
      done(auth.password === pass ? null : new Error('no'), { user: 'ana' })
    },
    ...options
  })
  server.on('error', () => {})
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  t.after(() => new Promise<void>(resolve => server.close(resolve)))
  return { port, receivedPasswords }
}

const createSender = (
  host: string,
  port: number,
  login?: { user: string; pass: string },
  siteUrl = 'https://lista.example'
) => {
  const from = { name: '', address: 'lista@example.org' }
  const send = createSmtpSender({ server: { host, port, secure: false, login }, from, siteUrl })
  const to = { name: '', address: 'ana@example.org' }
  return () => send(mail, { id: 'a', to }, AbortSignal.timeout(20_000))
}

test('without a login, mail is sent to an SMTP server with an untrusted certificate', async t => {
  const { port } = await startSmtpServer(t, '-')
  await createSender('localhost', port)()
})

test('the SMTP password is not sent to a server with an untrusted certificate, and the failure is retryable', async t => {
  const { port, receivedPasswords } = await startSmtpServer(t, 'secret')
  await assert.rejects(createSender('127.0.0.1', port, { user: 'ana', pass: 'secret' }), error => {
    const { isUndeliverable, logFields } = classifySmtpError(error)
    assert.equal(isUndeliverable, false)
    assert.match(String(logFields.reason), /certificate/)
    return true
  })
  assert.deepEqual(receivedPasswords, [])
})

// The replies with a reason after a colon, and 5.1.3, come from Postfix 3.7.
for (const [reply, isDropped] of [
  ['550 5.1.1 <ana@example.org>: Recipient address rejected: User unknown in local recipient table', true],
  ['501 5.1.3 Bad recipient address syntax', true],
  ['556 5.1.10 Null MX', true],
  ['550 5.2.1 Mailbox disabled', true],
  ['550 5.1.0 <lista@example.org>: Sender address rejected: User unknown in local recipient table', false],
  ['504 5.5.2 <lista@web>: Sender address rejected: need fully-qualified address', false],
  ['554 5.7.1 <ana@example.org>: Recipient address rejected: Access denied', false],
  ['554 5.7.1 <ana@example.org>: Relay access denied', false],
  ['550 5.1.8 Bad sender domain', false],
  ['554 5.2.252 Not allowed to send as this sender', false],
  ['550 Relay not permitted', false],
  ['450 4.1.1 Unverified address', false]
] as const) {
  test(`a mail is ${isDropped ? 'dropped' : 'retried'} after "${reply}" at RCPT TO`, async t => {
    const rejection = Object.assign(new Error(reply.slice(4)), { responseCode: Number(reply.slice(0, 3)) })
    const { port } = await startSmtpServer(t, '-', {
      hideSTARTTLS: true,
      onRcptTo: (_to, _session, done) => done(rejection)
    })
    await assert.rejects(createSender('127.0.0.1', port)(), error => {
      const { isUndeliverable, logFields } = classifySmtpError(error)
      assert.equal(logFields.command, 'RCPT TO')
      assert.equal(isUndeliverable, isDropped)
      return true
    })
  })
}

test('EHLO names the host of PUBLIC_URL, and an IP address as an address literal', async t => {
  const names: string[] = []
  const { port } = await startSmtpServer(t, '-', {
    hideSTARTTLS: true,
    onMailFrom(_from, session, done) {
      names.push(session.hostNameAppearsAs)
      done()
    }
  })
  for (const site of ['https://lista.example:8443', 'http://192.0.2.1:5000', 'http://[2001:db8::1]', 'http://nas']) {
    await createSender('127.0.0.1', port, undefined, site)()
  }
  // The test server lowercases the name.
  assert.deepEqual(names.slice(0, 3), ['lista.example', '[192.0.2.1]', '[ipv6:2001:db8::1]'])
  assert.notEqual(names[3], 'nas', 'strict servers reject a name without a domain')
})
