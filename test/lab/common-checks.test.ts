import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { renderScenarioReportHtml } from '../../lab/report/html.ts'
import { type FaultImpactRecord, type ScenarioRunSummary, summarizeScenarioRun } from '../../lab/report/result.ts'
import { type ScenarioCliOptions, ScenarioContext } from '../../lab/runner/context.ts'
import { LabCluster } from '../../lab/runner/lab.ts'
import { checkFaultSurvived, type FaultSurvivalCriteria } from '../../lab/trials/common-checks.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'

const CUSTOMERS = ['c01', 'c02', 'c03', 'c04', 'c05', 'c06']
const NODE = 'pg01'

/**
 * Runs `checkFaultSurvived` on a simulated 10 s history with a fault from 3 s to 7 s. A probe every 20 ms and all
 * customer reads succeed, unless `getOverrides` changes them.
 */
async function runSurvivalChecks(
  getOverrides: (at: number, request: RequestRecord) => Partial<RequestRecord>,
  criteria: FaultSurvivalCriteria,
  settings: ScenarioCliOptions = {}
): Promise<ScenarioRunSummary> {
  const context = new ScenarioContext(new LabCluster('08'), '.', new AbortController().signal, settings)
  const add = (at: number, who: string, what: RequestRecord['what']) => {
    const request: RequestRecord = {
      at: context.startedAt + at,
      ms: 5,
      who,
      what,
      outcome: 'ok',
      server: 'web01',
      node: NODE
    }
    context.history.push({ ...request, ...getOverrides(at, request) })
  }
  for (let at = 0; at < 10_000; at += 20) {
    add(at, 'probe', 'probe')
    const who = CUSTOMERS[(at / 20) % 40]
    if (who) add(at, who, 'read')
  }
  const fault: FaultImpactRecord = {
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
  context.faults.push(fault)
  const consoleLog = mock.method(console, 'log', () => undefined)
  try {
    checkFaultSurvived(context, fault, criteria)
    assert.equal(context.claims.length, 0, 'checks are deferred while requests may be in flight')
    await context.stopWorkload()
  } finally {
    consoleLog.mock.restore()
  }
  return summarizeScenarioRun({
    ...context,
    scenario: '08',
    title: 'A pgpool dies',
    source: 'This test',
    startedAtMs: context.startedAt,
    endedAtMs: context.startedAt + 10_000,
    asked: '',
    machine: '',
    enforceLatency: settings.enforceLatency ?? false
  })
}

const listFailedChecks = ({ claims }: ScenarioRunSummary) =>
  claims.filter(({ holds }) => !holds).map(({ kind, claim, evidence }) => `${kind}: ${claim}. ${evidence}`)

const isRead = (request: RequestRecord) => request.what === 'read'

test('checkFaultSurvived passes if no request fails or is slow', async () => {
  const result = await runSurvivalChecks(() => ({}), { withinMs: 3_000 })
  assert.deepEqual(listFailedChecks(result), [])
  assert.equal(result.passed, true)
})

test("checkFaultSurvived fails on 503 responses to customers, even if the probe's gap is short", async () => {
  const errorPages = (at: number, request: RequestRecord): Partial<RequestRecord> =>
    isRead(request) && at >= 3_000 && at < 4_000 ? { outcome: 'fail', status: 503 } : {}
  const result = await runSurvivalChecks(errorPages, { withinMs: 3_000 })
  assert.equal(result.passed, false)
  assert.match(listFailedChecks(result).join('\n'), /^functional: .*× read 503 from (web0\d|a balancer)\)$/)
})

test('checkFaultSurvived says whether a web server or a balancer returned an error', async () => {
  const errorPages = (at: number, request: RequestRecord): Partial<RequestRecord> =>
    isRead(request) && at >= 3_000 && at < 4_000
      ? { outcome: 'fail', status: 503, server: request.who === 'c01' ? 'web02' : undefined }
      : {}
  const evidence = listFailedChecks(await runSurvivalChecks(errorPages, { withinMs: 3_000 })).join('\n')
  assert.match(evidence, /\d+ × read 503 from web02/)
  assert.match(evidence, /\d+ × read 503 from a balancer/)
})

test('the "in flight" allowance permits one failed request per customer', async () => {
  const lost =
    (until: number) =>
    (at: number, request: RequestRecord): Partial<RequestRecord> =>
      isRead(request) && at >= 3_000 && at < until ? { outcome: 'fail', error: 'ECONNRESET' } : {}
  const criteria = { withinMs: 3_000, mayFail: 'in flight' } as const
  assert.equal((await runSurvivalChecks(lost(3_300), criteria)).passed, true)
  assert.equal((await runSurvivalChecks(lost(3_300), { withinMs: 3_000 })).passed, false)
  assert.equal((await runSurvivalChecks(lost(7_000), criteria)).passed, false)
})

test('the "in flight" allowance counts a double click and its retries as one interrupted action', async () => {
  const refused = { outcome: 'fail', error: 'ECONNREFUSED' } as const
  const criteria = { withinMs: 3_000, mayFail: 'in flight' } as const
  // Each of the six customers fails once from 3,200 ms on. `extra` is a seventh failure, of the first customer.
  const passesWith = (first: Partial<RequestRecord>, extra: Partial<RequestRecord>) =>
    runSurvivalChecks((at, request) => {
      if (at === 3_200 && isRead(request)) return { ...refused, ...first }
      if (at > 3_200 && at < 3_400 && isRead(request)) return refused
      return at === 3_220 ? { who: 'c01', what: 'read', ...refused, ...extra } : {}
    }, criteria).then(({ passed }) => passed)
  const undo = { what: 'undo', operation: 'one key' } as const
  assert.equal(await passesWith(undo, undo), true, 'a double click')
  assert.equal(await passesWith({}, { attempt: 2 }), true, 'a retry')
  assert.equal(await passesWith(undo, { ...undo, operation: 'another key' }), false, 'a second action')
  assert.equal(
    await passesWith({}, { attempt: 2, error: undefined, status: 502 }),
    false,
    'a retry that gets an error page'
  )
})

const slowRead = (at: number, request: RequestRecord): Partial<RequestRecord> =>
  isRead(request) && at === 3_200 ? { ms: 13_900 } : {}

test('a missed latency target is reported and does not fail the run, also if the wait ends after the fault', async () => {
  const result = await runSurvivalChecks(slowRead, { withinMs: 3_000 })
  assert.match(listFailedChecks(result).join('\n'), /^latency: .*a shopper waited 13900 ms at most$/)
  assert.equal(result.passed, true)
  assert.match(renderScenarioReportHtml(result, ''), /passed, with missed latency targets[\s\S]*! slow/)
})

test('a missed latency target fails the run with --enforce-latency', async () => {
  const result = await runSurvivalChecks(slowRead, { withinMs: 3_000 }, { enforceLatency: true })
  assert.equal(result.passed, false)
  assert.match(renderScenarioReportHtml(result, ''), /✗ fails/)
  assert.equal((await runSurvivalChecks(() => ({}), { withinMs: 3_000 }, { enforceLatency: true })).passed, true)
})

test('a cluster that does not fail over fails the run, although no request fails and latency is not enforced', async () => {
  const blockedUntilHealed = (at: number): Partial<RequestRecord> =>
    at >= 3_000 && at < 6_500 ? { ms: 6_500 - at } : {}
  const result = await runSurvivalChecks(blockedUntilHealed, { withinMs: 60_000 })
  assert.match(listFailedChecks(result).join('\n'), /^functional: .*customers are served while the fault lasts/)
  assert.equal(result.passed, false)
})
