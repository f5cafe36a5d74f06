import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type MemorySample, measureMemoryGrowth, parseMallocMb } from '../../lab/checker/memory.ts'

/** Returns a sample every 15 s, of a process with the given additions in MB. */
function createSamples(
  minutes: number,
  getAdditions: (hours: number) => { live?: number; garbage?: number; native?: number }
): MemorySample[] {
  return Array.from({ length: minutes * 4 }, (_, index) => {
    const { live = 0, garbage = 15, native = 0 } = getAdditions(index / 240)
    // A collection frees the garbage once a minute.
    const objectsMb = 55 + live + ((index % 4) / 3) * garbage
    return { at: index * 15_000, processStartSeconds: 0, objectsMb, mallocMb: 27 + native }
  })
}

const measureMbPerHour = (samples: MemorySample[]) => Math.round(measureMemoryGrowth(samples)?.mbPerHour ?? Number.NaN)

describe('measureMemoryGrowth', () => {
  test('finds a leak of JavaScript objects', () => {
    assert.equal(measureMbPerHour(createSamples(60, hours => ({ live: 30 * hours }))), 30)
  })

  test('finds a leak in native code', () => {
    assert.equal(measureMbPerHour(createSamples(60, hours => ({ native: 30 * hours }))), 30)
  })

  test('ignores garbage that is collected later', () => {
    assert.equal(measureMbPerHour(createSamples(60, hours => ({ garbage: hours > 0.5 ? 60 : 15 }))), 0)
  })

  test('ignores growth in the first five minutes', () => {
    assert.equal(measureMbPerHour(createSamples(60, hours => ({ live: Math.min(hours * 600, 50) }))), 0)
  })

  test('returns nothing for a process that ran too briefly', () => {
    assert.equal(measureMemoryGrowth(createSamples(14, () => ({}))), undefined)
  })
})

test('parseMallocMb adds up the [heap] segments of a memory map, and throws without one', () => {
  const segment = (name: string, kilobytes: number) =>
    `1eb51000-1ed51000 rw-p 00000000 00:00 0    ${name}\nSize:   65536 kB\nAnonymous:   ${kilobytes} kB\nVmFlags: rd wr\n`
  assert.equal(parseMallocMb(segment('[heap]', 2048) + segment('', 8192) + segment('[heap]', 1024)), 3)
  assert.throws(() => parseMallocMb(segment('[stack]', 128)), /no \[heap\]/)
})
