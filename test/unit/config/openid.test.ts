import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readConfig } from '../../../src/config/config.ts'
import { mistakesOf, secret } from './config-errors.ts'

test('a provider to sign in with has all of its variables, or none, and its secret is told nobody', () => {
  const whole = {
    PUBLIC_URL: 'https://lista.example',
    OIDC_ISSUER: 'https://id.example/realms/familia',
    OIDC_CLIENT_ID: 'carrinho',
    OIDC_CLIENT_SECRET: secret
  }
  const { openId } = readConfig(whole)
  assert.deepEqual(openId, {
    issuer: whole.OIDC_ISSUER,
    clientId: 'carrinho',
    clientSecret: secret,
    name: 'id.example',
    siteUrl: whole.PUBLIC_URL
  })
  assert.equal(readConfig({ ...whole, OIDC_NAME: 'Família' }).openId?.name, 'Família')
  assert.equal(readConfig({}).openId, undefined)
  assert.deepEqual(mistakesOf({ ...whole, OIDC_ISSUER: 'http://127.0.0.1:8080' }), [])
  for (const name of Object.keys(whole)) {
    const mistakes = mistakesOf({ ...whole, [name]: '' })
    assert.deepEqual([mistakes.length, mistakes[0]?.startsWith(`${name}: missing`)], [1, true], mistakes.join())
  }
  for (const [name, wrong] of [
    ['OIDC_ISSUER', 'http://id.example'],
    ['OIDC_ISSUER', 'id.example'],
    ['OIDC_ISSUER', `https://ana:${secret}@id.example`],
    ['OIDC_NAME', 'x'.repeat(41)]
  ] as const) {
    const mistakes = mistakesOf({ ...whole, [name]: wrong })
    assert.deepEqual([mistakes.length, mistakes[0]?.startsWith(`${name}: got`)], [1, true], mistakes.join())
    assert.ok(!mistakes.join().includes(secret))
  }
})
