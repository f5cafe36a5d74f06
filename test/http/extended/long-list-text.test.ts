import assert from 'node:assert/strict'
import { test } from 'node:test'
import { queryTestAccountIdByEmail } from '../../helper/accounts.ts'
import { startInProcessServerWithNewDb } from '../../helper/in-process.ts'
import { createSignedInClient } from '../../helper.ts'

const ITEM_COUNT = 2000

test('the server does other work while it writes a long list as text', async t => {
  let turns = 0
  let nextTurn: NodeJS.Immediate | undefined
  const countTurn = () => {
    turns++
    nextTurn = setImmediate(countTurn)
  }
  const site = await startInProcessServerWithNewDb(t, app => {
    app.addHook('preHandler', async request => {
      if (request.url === '/carrinho/texto') nextTurn = setImmediate(countTurn)
    })
    app.addHook('onSend', async () => clearImmediate(nextTurn))
  })
  const client = await createSignedInClient(t, site)
  const accountId = await queryTestAccountIdByEmail(site.database, client.account.email)
  const rows = Array.from({ length: ITEM_COUNT }, (_, n) => `(${accountId}, 'Produto ${n}', 1, '')`)
  await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows.join()}`)

  const { text } = await client.get('/carrinho/texto', { accept: 'text/plain' })
  assert.equal(text.match(/^- /gm)?.length, ITEM_COUNT)
  assert.ok(turns >= 10, `${turns} turns of the event loop`)
})
