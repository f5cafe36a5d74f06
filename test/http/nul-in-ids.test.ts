import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createSignedInClient, forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('an id that contains a NUL character', engine => {
  const site = setUpSuiteSite(engine)

  for (const path of ['/conta/tokens/revogar', '/carrinho/partilhar/revogar']) {
    test(`POST ${path} redirects instead of failing`, async t => {
      const ana = await createSignedInClient(t, site.server)
      await ana.addItem()
      assert.equal((await ana.post(path, { id: 'a\0b' })).status, 303)
    })
  }
})
