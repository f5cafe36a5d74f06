import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import { MAX_QUEUED, queueRead } from '../../../src/lists/import-export/parsers/queue.ts'

const long = `Artigo;Quantidade\n${'arroz;1.500\n'.repeat(6000)}`

test('the event loop goes on while a long file is parsed, with the same result', async () => {
  const reading = queueRead(long, { decimal: 'point' })
  assert.equal(await Promise.race([reading, setImmediate('went on')]), 'went on')
  assert.deepEqual(await reading, readLists(long, { decimal: 'point' }))
})

test('a full queue refuses long files only, and files that fail give their places back', async () => {
  // A function cannot be sent to a thread.
  const failing = Array.from({ length: MAX_QUEUED }, () => assert.rejects(queueRead(long, { shops: String as never })))
  assert.deepEqual(await Promise.all([queueRead(long, {}), queueRead('sal', {})]), ['busy', readLists('sal')])
  await Promise.all(failing)
  assert.deepEqual(await queueRead(long, {}), readLists(long))
})
