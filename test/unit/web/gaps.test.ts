import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createProbeOutageDetector, createServerAbsenceDetector } from '../../../web/cluster/outage-detection.ts'

interface Probe {
  sentAt: number
  isSettled: boolean
  arrivedAt: number | undefined
  server: string | undefined
}

const INTERVAL_MS = 250
const TIMEOUT_MS = 1250
const NEVER = Number.POSITIVE_INFINITY

/** Returns the gaps found for probes that are sent every 250 ms and have these response times. */
function findGaps(...latenciesMs: number[]): { ms: number; failures: number }[] {
  const finder = createProbeOutageDetector<Probe>(probe => probe.server !== undefined, 600)
  const probes = latenciesMs.map((latencyMs, index): Probe & { settledAt: number } => {
    const sentAt = index * INTERVAL_MS
    const arrivedAt = latencyMs < TIMEOUT_MS ? sentAt + latencyMs : undefined
    const settledAt = arrivedAt ?? sentAt + TIMEOUT_MS
    return { sentAt, isSettled: false, arrivedAt, server: arrivedAt === undefined ? undefined : 'web01', settledAt }
  })
  for (const probe of probes) finder.add(probe)
  const gaps: { ms: number; failures: number }[] = []
  for (const probe of [...probes].sort((a, b) => a.settledAt - b.settledAt)) {
    probe.isSettled = true
    gaps.push(...finder.takeEnded().map(({ ms, failures }) => ({ ms, failures })))
  }
  return gaps
}

describe('gap detection on the cluster page', () => {
  test('finds no gap while responses keep arriving', () => {
    assert.deepEqual(findGaps(10, 12, 300, 9, 590, 10, 10), [])
  })

  test('a gap lasts from the last successful response before a failure to the first after it', () => {
    assert.deepEqual(findGaps(10, NEVER, 10), [{ ms: 500, failures: 1 }])
    assert.deepEqual(findGaps(10, 10, NEVER, NEVER, NEVER, NEVER, 40, 10), [{ ms: 1280, failures: 4 }])
  })

  test('a stall without a failed request counts as exactly one gap', () => {
    // The server hangs from 250 to 1400 ms.
    assert.deepEqual(findGaps(10, 1150, 900, 650, 400, 150, 10), [{ ms: 1390, failures: 0 }])
  })

  test('when responses arrive out of order, the first to arrive ends the gap', () => {
    assert.deepEqual(findGaps(10, NEVER, 700, 20, 10), [{ ms: 760, failures: 1 }])
  })

  test('failures before the first response are not a gap', () => {
    assert.deepEqual(findGaps(NEVER, NEVER, 10, 10), [])
  })

  test('the time of a pause is not a gap after the finder is reset', () => {
    const finder = createProbeOutageDetector<Probe>(probe => probe.server !== undefined, 600)
    const good = (sentAt: number) => ({ sentAt, isSettled: true, arrivedAt: sentAt + 5, server: 'web01' })
    finder.add(good(0))
    assert.deepEqual(finder.takeEnded(), [])
    finder.reset()
    finder.add({ sentAt: 9_750, isSettled: true, arrivedAt: undefined, server: undefined })
    finder.add(good(10_000))
    assert.deepEqual(finder.takeEnded(), [])
  })
})

describe('detection of a server that stops responding', () => {
  const recordResponses = (...names: string[]) => {
    const finder = createServerAbsenceDetector()
    return names.flatMap(name => finder.recordResponse(name)).map(({ change, name }) => `${change} ${name}`)
  }
  const repeat = (names: string[], times: number) => Array.from({ length: times }, () => names).flat()

  test('reports its absence once, and then its return', () => {
    const rotation = ['web01', 'web02']
    assert.deepEqual(recordResponses(...repeat(rotation, 20), ...repeat(['web01'], 30), ...repeat(rotation, 10)), [
      'gone web02',
      'back web02'
    ])
  })

  test('does not report a server that keeps responding in turn, or one that rarely responded', () => {
    assert.deepEqual(recordResponses(...repeat(['web01', 'web02', 'web03'], 30)), [])
    assert.deepEqual(recordResponses(...repeat(['web01'], 20), 'web02', ...repeat(['web01'], 40)), [])
  })
})
