import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readConfig } from '../../../src/config/config.ts'
import type { Env } from '../../helper.ts'
import { mistakesOf } from './config-errors.ts'

describe('mail', () => {
  const SMTP_URL = 'smtps://ana:hunter2-very-secret@mail.example'
  const MAIL_FROM = 'carrinho <lista@example.org>'
  const PUBLIC_URL = 'https://lista.example'
  const mailOf = (env: Env) => readConfig({ SMTP_URL, MAIL_FROM, PUBLIC_URL, ...env }).mail

  test('needs a server, a sender and the site’s address: each that is missing is a mistake', () => {
    assert.equal(readConfig({ PUBLIC_URL }).mail, undefined)
    const namesOf = (env: Env) => mistakesOf(env).map(line => line.split(':')[0])
    assert.deepEqual(namesOf({ SMTP_URL }), ['MAIL_FROM', 'PUBLIC_URL'])
    assert.deepEqual(namesOf({ MAIL_FROM, PUBLIC_URL }), ['SMTP_URL'])
    assert.deepEqual(namesOf({ MAIL_FROM, SMTP_URL, PUBLIC_URL: 'lista.example' }), ['PUBLIC_URL'])
  })

  test('is sent by the server that the URL names, with its password as it was meant', () => {
    const login = { user: 'ana', pass: 'hunter2-very-secret' }
    assert.deepEqual(mailOf({})?.server, { host: 'mail.example', port: 465, secure: true, login })
    const open = { secure: false, login: undefined }
    assert.deepEqual(mailOf({ SMTP_URL: 'smtp://mail:25/' })?.server, { host: 'mail', port: 25, ...open })
    assert.deepEqual(mailOf({ SMTP_URL: 'SMTP://[::1]' })?.server, { host: '::1', port: 587, ...open })
    const coded = mailOf({ SMTP_URL: 'smtp://ana%40x.pt:p%2Fw%23%25@mail' })?.server.login
    assert.deepEqual(coded, { user: 'ana@x.pt', pass: 'p/w#%' })
  })

  test('is refused where the URL or the sender are none, and never shows the password', () => {
    const hidden = 'hunter2-very-secret'
    for (const url of [
      `ana:${hidden}@mail`,
      `http://ana:${hidden}@mail`,
      `smtp://ana:${hidden}#1@mail`,
      `smtp://ana:${hidden}/1@mail`,
      `smtp://ana:${hidden}%zz@mail`,
      `smtp://ana:${hidden}@mail:99999`,
      `smtp://ana:${hidden}@`,
      `smtp://:${hidden}@mail`,
      'smtp://ana@mail',
      'smtp://mail:0'
    ]) {
      const mistakes = mistakesOf({ SMTP_URL: url, MAIL_FROM, PUBLIC_URL })
      assert.equal(mistakes.length, 1, url)
      assert.match(mistakes[0] ?? '', /^SMTP_URL: /)
      assert.ok(!mistakes[0]?.includes('hunter2'), mistakes[0])
    }
    for (const from of ['carrinho', 'a@b, c@d', 'carrinho <a@b', 'a b@c', 'x\nBcc: a@b <c@d>']) {
      assert.match(mistakesOf({ SMTP_URL, MAIL_FROM: from, PUBLIC_URL }).join('|'), /^MAIL_FROM: got [^|]*$/, from)
    }
    assert.deepEqual(mailOf({ MAIL_FROM: 'a@b.pt' })?.from, { name: '', address: 'a@b.pt' })
    assert.deepEqual(mailOf({ MAIL_FROM: '"Lista, lda" <a@b.pt>' })?.from, { name: 'Lista, lda', address: 'a@b.pt' })
  })
})
