import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readConfig } from '../../../src/config/config.ts'
import { CONFIG_TEST_SESSION_SECRET, getConfigErrors } from './config-errors.ts'

test('OpenID configuration requires all of its variables or none, and errors never show the secret', () => {
  const completeEnv = {
    PUBLIC_URL: 'https://lista.example',
    OIDC_ISSUER: 'https://id.example/realms/familia',
    OIDC_CLIENT_ID: 'carrinho',
    OIDC_CLIENT_SECRET: CONFIG_TEST_SESSION_SECRET
  }
  const { openId } = readConfig(completeEnv)
  assert.deepEqual(openId, {
    issuer: completeEnv.OIDC_ISSUER,
    clientId: 'carrinho',
    clientSecret: CONFIG_TEST_SESSION_SECRET,
    name: 'id.example',
    siteUrl: completeEnv.PUBLIC_URL
  })
  assert.equal(readConfig({ ...completeEnv, OIDC_NAME: 'Família' }).openId?.name, 'Família')
  assert.equal(readConfig({}).openId, undefined)
  assert.deepEqual(getConfigErrors({ ...completeEnv, OIDC_ISSUER: 'http://127.0.0.1:8080' }), [])
  for (const name of Object.keys(completeEnv)) {
    const errors = getConfigErrors({ ...completeEnv, [name]: '' })
    assert.deepEqual([errors.length, errors[0]?.startsWith(`${name}: missing`)], [1, true], errors.join())
  }
  for (const [name, invalidValue] of [
    ['OIDC_ISSUER', 'http://id.example'],
    ['OIDC_ISSUER', 'id.example'],
    ['OIDC_ISSUER', `https://ana:${CONFIG_TEST_SESSION_SECRET}@id.example`],
    ['OIDC_NAME', 'x'.repeat(41)]
  ] as const) {
    const errors = getConfigErrors({ ...completeEnv, [name]: invalidValue })
    assert.deepEqual([errors.length, errors[0]?.startsWith(`${name}: got`)], [1, true], errors.join())
    assert.ok(!errors.join().includes(CONFIG_TEST_SESSION_SECRET))
  }
})
