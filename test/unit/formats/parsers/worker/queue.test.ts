import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { parseImportText } from '../../../../../src/formats/parsers/parse.ts'
import { MAX_QUEUED_PER_ACCOUNT, readImportQueued } from '../../../../../src/formats/parsers/worker/queue.ts'
import { MAX_IMPORTED_EXPORT_BYTES } from '../../../../../src/model/limits.ts'
import { buildSparseWorkbook } from '../../../../helper/workbooks.ts'
import { needsOwnProcess } from '../../../../helper.ts'

const largeFile = `Artigo;Quantidade\n${'arroz;1.500\n'.repeat(1500)}`
const BUSY = { status: 'busy' }
const TOO_SLOW = { status: 'done', parsed: { status: 'rejected', why: { key: 'import.tooSlow' } } }

/** Gives a worker no time, so that only what is read on the main thread succeeds. */
const readWithoutTime = (accountId: number, source: string | Buffer) =>
  readImportQueued(accountId, { source, options: {} }, { maxHeapMb: 256, timeoutMs: 0 })

test('parsing a large file does not block the event loop, and gives the same result', async () => {
  const parsing = readImportQueued(1, { source: Buffer.from(largeFile), options: { decimal: 'point' } })
  assert.equal(await Promise.race([parsing, setImmediate('went on')]), 'went on')
  assert.deepEqual(await parsing, { status: 'done', parsed: parseImportText(largeFile, { decimal: 'point' }) })
})

test('a small workbook and a short text of many lines are read under the deadline', async () => {
  for (const source of [buildSparseWorkbook(1), 'a\n'.repeat(2000)])
    assert.deepEqual(await readWithoutTime(1, source), TOO_SLOW)
})

test('a file that exhausts the worker’s memory is rejected', needsOwnProcess, async () => {
  const job = { source: `Item;Quantity\n${`a${';'.repeat(49)}\n`.repeat(99_000)}`, options: {} }
  assert.deepEqual(await readImportQueued(1, job, { maxHeapMb: 32, timeoutMs: 600_000 }), {
    status: 'done',
    parsed: { status: 'rejected', why: { key: 'import.tooComplex' } }
  })
})

test('an account’s full queue rejects only its own large files, and failed jobs free their slots', async () => {
  // A function cannot be sent to a worker, so these jobs fail.
  const failing = Array.from({ length: MAX_QUEUED_PER_ACCOUNT }, () =>
    assert.rejects(readImportQueued(1, { source: largeFile, options: { shops: String as never } }))
  )
  const readings = [readWithoutTime(1, largeFile), readWithoutTime(1, 'sal'), readWithoutTime(2, largeFile)]
  assert.deepEqual(await Promise.all(readings), [BUSY, { status: 'done', parsed: parseImportText('sal') }, TOO_SLOW])
  await Promise.all(failing)
  assert.deepEqual(await readWithoutTime(1, largeFile), TOO_SLOW)
})

test('the queue holds only one of the largest exports, beside the files of other accounts', async () => {
  const largest = Buffer.alloc(MAX_IMPORTED_EXPORT_BYTES, '# a')
  const readings = [1, 2].flatMap(id => [readWithoutTime(id, largest), readWithoutTime(id, largeFile)])
  assert.deepEqual(await Promise.all(readings), [TOO_SLOW, BUSY, BUSY, TOO_SLOW])
})
