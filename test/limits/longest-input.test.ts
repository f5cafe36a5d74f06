import assert from 'node:assert/strict'
import { test } from 'node:test'
import { GCProfiler, getHeapStatistics } from 'node:v8'
import { forEachWorstCaseInput } from '../helper/longest-inputs.ts'
import { MAX_NORMALIZED_MARKS, watchNormalizedMarks } from '../helper/normalization.ts'

const MAX_MB = 50
/** The text of an import is a file: 62 KB of short lines are up to 10,000 items, each of which is parsed and validated. */
const MAX_IMPORT_MB = 200
/** Background work in the same process can inflate a measurement, so the smallest of several is used. */
const MAX_MEASUREMENTS = 10

/** Returns the heap that this process, both client and server, allocates for a request, including what is freed again. */
async function measureAllocatedMb(send: () => Promise<void>): Promise<number> {
  const collections = new GCProfiler()
  collections.start()
  const usedBefore = getHeapStatistics().used_heap_size
  await send()
  let bytes = getHeapStatistics().used_heap_size - usedBefore
  for (const { beforeGC, afterGC } of collections.stop().statistics) {
    bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize
  }
  return bytes / 1e6
}

// `npm run bench -- inputs` measures the CPU time of the same requests.
test('the longest worst-case input causes no server error, is not normalised, and allocates at most 50 MB in any field, parameter or header, and 200 MB as an import', async t => {
  const costly: string[] = []
  let largest = { mb: 0, label: '' }
  const takeMarkCount = watchNormalizedMarks(t)
  const inputCount = await forEachWorstCaseInput(t, async (label, prepare) => {
    const maxMb = label.startsWith('POST /listas/importar text:') ? MAX_IMPORT_MB : MAX_MB
    let mb = Number.POSITIVE_INFINITY
    for (let count = 0; count < MAX_MEASUREMENTS && mb > maxMb; count++) {
      mb = Math.min(mb, await measureAllocatedMb(await prepare()))
    }
    if (mb > maxMb) costly.push(`${Math.round(mb)} MB for ${label}`)
    const markCount = takeMarkCount()
    if (markCount > MAX_NORMALIZED_MARKS) costly.push(`${markCount} marks normalised for ${label}`)
    if (mb > largest.mb) largest = { mb, label }
  })
  t.diagnostic(`${inputCount} inputs; largest allocation: ${Math.round(largest.mb)} MB for ${largest.label}`)
  assert.deepEqual(costly, [])
})
