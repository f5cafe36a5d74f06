import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { parseLists } from '../../../src/lists/import-export/parsers/parse.ts'
import { MAX_QUEUED_IMPORTS, parseListsQueued } from '../../../src/lists/import-export/parsers/queue.ts'

const largeFile = `Artigo;Quantidade\n${'arroz;1.500\n'.repeat(6000)}`

test('parsing a large file does not block the event loop, and gives the same result', async () => {
  const parsing = parseListsQueued(largeFile, { decimal: 'point' })
  assert.equal(await Promise.race([parsing, setImmediate('went on')]), 'went on')
  assert.deepEqual(await parsing, parseLists(largeFile, { decimal: 'point' }))
})

test('a full queue rejects only large files, and failed jobs free their slots', async () => {
  // A function cannot be sent to a worker thread, so these jobs fail.
  const failing = Array.from({ length: MAX_QUEUED_IMPORTS }, () =>
    assert.rejects(parseListsQueued(largeFile, { shops: String as never }))
  )
  assert.deepEqual(await Promise.all([parseListsQueued(largeFile, {}), parseListsQueued('sal', {})]), [
    'busy',
    parseLists('sal')
  ])
  await Promise.all(failing)
  assert.deepEqual(await parseListsQueued(largeFile, {}), parseLists(largeFile))
})
