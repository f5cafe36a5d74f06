import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { renderReport } from '../../lab/report/html.ts'
import { type FaultRecord, type Result, summarize } from '../../lab/report/result.ts'
import { type RunSettings, Stage } from '../../lab/runner/context.ts'
import { Lab } from '../../lab/runner/lab.ts'
import { claimSurvived, type Survival } from '../../lab/trials/common-checks.ts'
import type { Line } from '../../lab/workload/history.ts'

const CUSTOMERS = ['c01', 'c02', 'c03', 'c04', 'c05', 'c06']
const NODE = 'pg01'

/** Ten seconds of shopping with a fault from the third to the seventh; a probe each 20 ms and each customer's reads are answered, but for what `happens`. */
async function judgeSurvival(
  happens: (at: number, line: Line) => Partial<Line>,
  survival: Survival,
  settings: RunSettings = {}
): Promise<Result> {
  const stage = new Stage(new Lab('08'), '.', new AbortController().signal, settings)
  const add = (at: number, who: string, what: Line['what']) => {
    const line: Line = { at: stage.startedAt + at, ms: 5, who, what, outcome: 'ok', server: 'web01', node: NODE }
    stage.history.push({ ...line, ...happens(at, line) })
  }
  for (let at = 0; at < 10_000; at += 20) {
    add(at, 'probe', 'probe')
    const who = CUSTOMERS[(at / 20) % 40]
    if (who) add(at, who, 'read')
  }
  const fault: FaultRecord = {
    name: 'kill -9 of pgpool01',
    atMs: 3_000,
    struckMs: 3_050,
    healingMs: 5_500,
    healedMs: 6_500,
    untilMs: 7_000,
    servedAgainMs: 10,
    longestGapMs: 40,
    gapAtMs: 3_000,
    longestDatabaseGapMs: 40,
    databaseGapAtMs: 3_000,
    longestPauseMs: 5,
    pauseAtMs: 3_000,
    failedProbes: 0,
    failedRequests: 0,
    requests: 220
  }
  stage.faults.push(fault)
  const console_ = mock.method(console, 'log', () => undefined)
  try {
    claimSurvived(stage, fault, survival)
    assert.equal(stage.claims.length, 0, 'nothing is said while requests may be under way')
    await stage.stopWorkload()
  } finally {
    console_.mock.restore()
  }
  return summarize({
    ...stage,
    scenario: '08',
    title: 'A pgpool dies',
    source: 'This test',
    startedAtMs: stage.startedAt,
    endedAtMs: stage.startedAt + 10_000,
    asked: '',
    machine: '',
    enforceLatency: settings.enforceLatency ?? false
  })
}

const findMissed = ({ claims }: Result) =>
  claims.filter(({ holds }) => !holds).map(({ kind, claim, evidence }) => `${kind}: ${claim}. ${evidence}`)

const isRead = (line: Line) => line.what === 'read'

test('a fault that nobody notices is survived', async () => {
  const result = await judgeSurvival(() => ({}), { withinMs: 3_000 })
  assert.deepEqual(findMissed(result), [])
  assert.equal(result.passed, true)
})

test('a page that apologises is a failed request, however short the gap of the probe was', async () => {
  const apologies = (at: number, line: Line): Partial<Line> =>
    isRead(line) && at >= 3_000 && at < 4_000 ? { outcome: 'fail', status: 503 } : {}
  const result = await judgeSurvival(apologies, { withinMs: 3_000 })
  assert.equal(result.passed, false)
  assert.match(findMissed(result).join('\n'), /^functional: .*× read 503\)$/)
})

test('what was in flight on a dead host may fail where a scenario says so: once for each customer', async () => {
  const lost =
    (until: number) =>
    (at: number, line: Line): Partial<Line> =>
      isRead(line) && at >= 3_000 && at < until ? { outcome: 'fail', error: 'ECONNRESET' } : {}
  const survival = { withinMs: 3_000, mayFail: 'in flight' } as const
  assert.equal((await judgeSurvival(lost(3_300), survival)).passed, true)
  assert.equal((await judgeSurvival(lost(3_300), { withinMs: 3_000 })).passed, false)
  assert.equal((await judgeSurvival(lost(7_000), survival)).passed, false)
})

test('a double click and its retries are one interrupted action while the address moves', async () => {
  const refused = { outcome: 'fail', error: 'ECONNREFUSED' } as const
  const survival = { withinMs: 3_000, mayFail: 'in flight' } as const
  // Each of the six customers fails once from 3,200 ms on. `extra` is a seventh failure, of the first customer.
  const judge = (first: Partial<Line>, extra: Partial<Line>) =>
    judgeSurvival((at, line) => {
      if (at === 3_200 && isRead(line)) return { ...refused, ...first }
      if (at > 3_200 && at < 3_400 && isRead(line)) return refused
      return at === 3_220 ? { who: 'c01', what: 'read', ...refused, ...extra } : {}
    }, survival).then(({ passed }) => passed)
  const undo = { what: 'undo', operation: 'one key' } as const
  assert.equal(await judge(undo, undo), true, 'a double click')
  assert.equal(await judge({}, { attempt: 2 }), true, 'a retry')
  assert.equal(await judge(undo, { ...undo, operation: 'another key' }), false, 'a second action')
  assert.equal(await judge({}, { attempt: 2, error: undefined, status: 502 }), false, 'a retry that gets an error page')
})

const slowRead = (at: number, line: Line): Partial<Line> => (isRead(line) && at === 3_200 ? { ms: 13_900 } : {})

test('a missed latency target is reported and does not fail the run, also if the wait ends after the fault', async () => {
  const result = await judgeSurvival(slowRead, { withinMs: 3_000 })
  assert.match(findMissed(result).join('\n'), /^latency: .*a shopper waited 13900 ms at most$/)
  assert.equal(result.passed, true)
  assert.match(renderReport(result, ''), /passed, with missed latency targets[\s\S]*! slow/)
})

test('a missed latency target fails the run with --enforce-latency', async () => {
  const result = await judgeSurvival(slowRead, { withinMs: 3_000 }, { enforceLatency: true })
  assert.equal(result.passed, false)
  assert.match(renderReport(result, ''), /✗ fails/)
  assert.equal((await judgeSurvival(() => ({}), { withinMs: 3_000 }, { enforceLatency: true })).passed, true)
})

test('a cluster that does not fail over fails the run, although no request fails and latency is not enforced', async () => {
  const blockedUntilHealed = (at: number): Partial<Line> => (at >= 3_000 && at < 6_500 ? { ms: 6_500 - at } : {})
  const result = await judgeSurvival(blockedUntilHealed, { withinMs: 60_000 })
  assert.match(findMissed(result).join('\n'), /^functional: .*customers are served while the fault lasts/)
  assert.equal(result.passed, false)
})
