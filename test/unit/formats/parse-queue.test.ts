import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { parseImportText } from '../../../src/lists/import-export/parsers/parse.ts'
import { MAX_QUEUED_IMPORTS, parseImportTextQueued } from '../../../src/lists/import-export/parsers/queue.ts'
import { MAX_IMPORTED_EXPORT_BYTES } from '../../../src/lists/limits.ts'

const largeFile = `Artigo;Quantidade\n${'arroz;1.500\n'.repeat(6000)}`

test('parsing a large file does not block the event loop, and gives the same result', async () => {
  const parsing = parseImportTextQueued(largeFile, { decimal: 'point' })
  assert.equal(await Promise.race([parsing, setImmediate('went on')]), 'went on')
  assert.deepEqual(await parsing, parseImportText(largeFile, { decimal: 'point' }))
})

test('a full queue rejects only large files, and failed jobs free their slots', async () => {
  // A function cannot be sent to a worker thread, so these jobs fail.
  const failing = Array.from({ length: MAX_QUEUED_IMPORTS }, () =>
    assert.rejects(parseImportTextQueued(largeFile, { shops: String as never }))
  )
  assert.deepEqual(await Promise.all([parseImportTextQueued(largeFile, {}), parseImportTextQueued('sal', {})]), [
    'busy',
    parseImportText('sal')
  ])
  await Promise.all(failing)
  assert.deepEqual(await parseImportTextQueued(largeFile, {}), parseImportText(largeFile))
})

test('the queue holds no more text than the largest export', async () => {
  const half = `# ${'a'.repeat(MAX_IMPORTED_EXPORT_BYTES / 2)}`
  const first = assert.rejects(parseImportTextQueued(half, { shops: String as never }))
  assert.equal(await parseImportTextQueued(half, {}), 'busy')
  await first
})
