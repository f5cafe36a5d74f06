import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSignedInClient, setUpSuiteSite } from '../helper.ts'

const site = setUpSuiteSite('sqlite')

test('the confirmation doubts a heading that became a shop, until the shop is known', async t => {
  const ana = await createSignedInClient(t, site.server)
  await ana.post('/carrinho/', { entry: '# Festa\n- velas' })
  assert.match((await ana.get('/carrinho/')).text, /foi lido como loja/)
  await ana.post('/carrinho/', { entry: '# Festa\n- bolo' })
  assert.doesNotMatch((await ana.get('/carrinho/')).text, /foi lido como loja/)
})
