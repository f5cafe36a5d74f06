import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { readConfig } from '../../../src/config/config.ts'
import type { TestEnvVariables } from '../../helper.ts'
import { getConfigErrors } from './config-errors.ts'

describe('mail configuration', () => {
  const SMTP_URL = 'smtps://ana:hunter2-very-secret@mail.example'
  const MAIL_FROM = 'carrinho <lista@example.org>'
  const PUBLIC_URL = 'https://lista.example'
  const readMailConfig = (env: TestEnvVariables) => readConfig({ SMTP_URL, MAIL_FROM, PUBLIC_URL, ...env }).mail

  test('requires SMTP_URL, MAIL_FROM and PUBLIC_URL together, and reports each that is missing', () => {
    assert.equal(readConfig({ PUBLIC_URL }).mail, undefined)
    const getInvalidVariables = (env: TestEnvVariables) => getConfigErrors(env).map(line => line.split(':')[0])
    assert.deepEqual(getInvalidVariables({ SMTP_URL }), ['MAIL_FROM', 'PUBLIC_URL'])
    assert.deepEqual(getInvalidVariables({ MAIL_FROM, PUBLIC_URL }), ['SMTP_URL'])
    assert.deepEqual(getInvalidVariables({ MAIL_FROM, SMTP_URL, PUBLIC_URL: 'lista.example' }), ['PUBLIC_URL'])
  })

  test('parses the host, port and percent-encoded login from SMTP_URL', () => {
    const login = { user: 'ana', pass: 'hunter2-very-secret' }
    assert.deepEqual(readMailConfig({})?.server, { host: 'mail.example', port: 465, secure: true, login })
    const noTlsNoLogin = { secure: false, login: undefined }
    assert.deepEqual(readMailConfig({ SMTP_URL: 'smtp://mail:25/' })?.server, {
      host: 'mail',
      port: 25,
      ...noTlsNoLogin
    })
    assert.deepEqual(readMailConfig({ SMTP_URL: 'SMTP://[::1]' })?.server, { host: '::1', port: 587, ...noTlsNoLogin })
    const decoded = readMailConfig({ SMTP_URL: 'smtp://ana%40x.pt:p%2Fw%23%25@mail' })?.server.login
    assert.deepEqual(decoded, { user: 'ana@x.pt', pass: 'p/w#%' })
  })

  test('rejects an invalid SMTP_URL or MAIL_FROM without printing the password', () => {
    const password = 'hunter2-very-secret'
    for (const url of [
      `ana:${password}@mail`,
      `http://ana:${password}@mail`,
      `smtp://ana:${password}#1@mail`,
      `smtp://ana:${password}/1@mail`,
      `smtp://ana:${password}%zz@mail`,
      `smtp://ana:${password}@mail:99999`,
      `smtp://ana:${password}@`,
      `smtp://:${password}@mail`,
      'smtp://ana@mail',
      'smtp://mail:0'
    ]) {
      const errors = getConfigErrors({ SMTP_URL: url, MAIL_FROM, PUBLIC_URL })
      assert.equal(errors.length, 1, url)
      assert.match(errors[0] ?? '', /^SMTP_URL: /)
      assert.ok(!errors[0]?.includes('hunter2'), errors[0])
    }
    for (const from of ['carrinho', 'a@b, c@d', 'carrinho <a@b', 'a b@c', 'x\nBcc: a@b <c@d>']) {
      assert.match(getConfigErrors({ SMTP_URL, MAIL_FROM: from, PUBLIC_URL }).join('|'), /^MAIL_FROM: got [^|]*$/, from)
    }
    assert.deepEqual(readMailConfig({ MAIL_FROM: 'a@b.pt' })?.from, { name: '', address: 'a@b.pt' })
    assert.deepEqual(readMailConfig({ MAIL_FROM: '"Lista, lda" <a@b.pt>' })?.from, {
      name: 'Lista, lda',
      address: 'a@b.pt'
    })
  })
})
