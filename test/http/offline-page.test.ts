import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSignedInClient, setUpSuiteSite } from '../helper.ts'

describe('the offline page', () => {
  const site = setUpSuiteSite('sqlite')

  test('has neither the session’s account, message nor CSRF token, and changes no cookie', async t => {
    const ana = await createSignedInClient(t, site.server)
    await ana.get('/carrinho/')
    await ana.post('/carrinho/', { entry: 'Segredo' })
    const { status, text, headers } = await ana.get('/sem-ligacao')
    assert.deepEqual([status, headers['set-cookie']], [200, undefined])
    assert.doesNotMatch(text, /data-user|Segredo/)
    assert.match((await ana.postJson('/carrinho/', { entry: 'Sal' })).text, /"error":"csrf"/)
  })
})
