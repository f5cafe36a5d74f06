import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { generateAccountDetails, setUpSuiteSite, TestClient } from '../helper.ts'

describe('the form for creating an API token', () => {
  const site = setUpSuiteSite('sqlite')

  test('accepts the password like the login does: with surrounding spaces, and up to 256 characters', async t => {
    const ana = new TestClient(t, site.server)
    const { password } = await ana.signup({ ...generateAccountDetails(), password: ' uma frase com espaços ' })
    await ana.get('/conta/tokens')
    const createToken = (password: string) =>
      ana.post(
        '/conta/tokens',
        { name: 'Frigorífico', scope: 'read', days: '30', password },
        { accept: 'application/json' }
      )
    assert.equal((await createToken(password)).status, 200)
    assert.match((await createToken('a'.repeat(257))).text, /"password":"[^"]*256/)
  })
})
