import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SMTPServer } from 'smtp-server'
import { explain, mailServer } from '../../src/mail/smtp.ts'
import { freePort, type Scope } from '../helper.ts'

const letter = { subject: 'Olá', text: 'Olá', html: '<p>Olá</p>' }

/** A mail server that takes what is sent with this password; the certificate is of nobody that is known. */
async function listen(t: Scope, pass: string) {
  const port = await freePort()
  const seen: string[] = []
  const server = new SMTPServer({
    logger: false,
    authOptional: true,
    closeTimeout: 100,
    onAuth(auth, _session, done) {
      seen.push(auth.password ?? '')
      done(auth.password === pass ? null : new Error('no'), { user: 'ana' })
    }
  })
  server.on('error', () => {})
  await new Promise<void>(resolve => server.listen(port, '127.0.0.1', resolve))
  t.after(() => new Promise<void>(resolve => server.close(resolve)))
  return { port, seen }
}

const sender = (host: string, port: number, login?: { user: string; pass: string }) => {
  const from = { name: '', address: 'lista@example.org' }
  const send = mailServer({ server: { host, port, secure: false, login }, from, site: 'https://lista.example' })
  const to = { name: '', address: 'ana@example.org' }
  return () => send(letter, { id: 'a', to }, AbortSignal.timeout(20_000))
}

test('a mail goes to a server on this machine, whose certificate nobody vouches for', async t => {
  const { port } = await listen(t, '-')
  await sender('localhost', port)()
})

test('a password does not, and the mail is tried again once that is mended', async t => {
  const { port, seen } = await listen(t, 'secret')
  await assert.rejects(sender('127.0.0.1', port, { user: 'ana', pass: 'secret' }), error => {
    const { refused, why } = explain(error)
    assert.equal(refused, false)
    assert.match(String(why.reason), /certificate/)
    return true
  })
  assert.deepEqual(seen, [])
})
