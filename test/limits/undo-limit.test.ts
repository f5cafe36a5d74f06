import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { MAX_ITEMS_AFTER_UNDO } from '../../src/model/limits.ts'
import {
  assertProblemResponse,
  createTestUser,
  extractVisibleText,
  getChangeVersionFromResponse,
  setUpSuiteSite
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')

test('an undo beyond twice the item limit is rejected with a message, in forms, for scripts and in the API', async t => {
  const ana = await createTestUser(t, site)
  await ana.addItem()
  const [item] = await ana.items()
  const version = String(getChangeVersionFromResponse(await ana.api.delete(`/lists/first/items/${item?.id}`)))
  const rows = Array(MAX_ITEMS_AFTER_UNDO).fill(`(${ana.id}, 'x', 1, '')`).join()
  await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows}`)
  const message = getTranslatorForLanguage('pt')('history.refused.undoFull', { max: MAX_ITEMS_AFTER_UNDO })

  for (const path of ['/carrinho/anular', `/carrinho/historico/${version}/anular`]) {
    assert.equal((await ana.post(path, { version })).status, 303)
    const page = extractVisibleText((await ana.get('/listas/')).text)
    assert.ok(page.includes(message.replace(/\s/g, ' ')), page)
  }

  // The outbox treats a 409 with an error code as final, and shows its message.
  const rejected = await ana.postJson('/carrinho/anular', { version })
  const json = rejected.json() as { error: string; message: string }
  assert.deepEqual([rejected.status, json.error, json.message], [409, 'undo_limit', message])

  const response = await ana.api.post(`/lists/first/changes/${version}/undo`)
  assert.match(assertProblemResponse(response, 409, 'undo_limit').detail, /20000 items/)
})
