import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { test } from 'node:test'
import {
  didRequestReachDatabase,
  findGapsOutsideFaults,
  findLongestAvailabilityGap,
  findLongestCustomerWait
} from '../../lab/checker/availability-gaps.ts'
import { areFailuresWithinAllowance } from '../../lab/checker/failed-request-allowance.ts'
import { checkLoadDistribution } from '../../lab/checker/load-distribution.ts'
import { computeRegressionSlope } from '../../lab/checker/slope.ts'
import {
  countListsWrittenViaManyHosts,
  countUnconfirmedWrites,
  measureSessionContinuity,
  median,
  quantile
} from '../../lab/checker/statistics.ts'
import { parseVrrpAdverts } from '../../lab/checker/vrrp.ts'
import { NoHttpResponseError, SimulatedBrowser } from '../../lab/workload/browser.ts'
import type { RequestRecord } from '../../lab/workload/history.ts'
import { classifyRequestOutcome } from '../../lab/workload/recorder.ts'

const probe = (at: number, outcome: RequestRecord['outcome'] = 'ok', ms = 5): RequestRecord => ({
  at,
  ms,
  who: 'probe',
  what: 'probe',
  outcome
})
const customerRequest = (
  at: number,
  what: RequestRecord['what'],
  overrides: Partial<RequestRecord> = {}
): RequestRecord => ({
  at,
  ms: 5,
  who: 'c01',
  what,
  outcome: 'ok',
  ...overrides
})

test('findLongestAvailabilityGap measures between successful probes and ignores failed ones', () => {
  const history = [probe(0), probe(20), probe(40, 'fail'), probe(60, 'fail'), probe(740), probe(760)]
  assert.deepEqual(findLongestAvailabilityGap(history, 30, 800), { fromMs: 25, toMs: 745, ms: 720 })
})

test('findLongestAvailabilityGap counts a slow response at its arrival time', () => {
  assert.equal(findLongestAvailabilityGap([probe(0), probe(20, 'ok', 900), probe(40, 'ok', 890)], 0, 1000)?.ms, 915)
})

test('findLongestAvailabilityGap ignores gaps outside the window', () => {
  const history = [probe(0), probe(500), probe(520), probe(540), probe(560)]
  assert.equal(findLongestAvailabilityGap(history, 530, 600)?.ms, 20)
})

test('findLongestAvailabilityGap measures an outage that never ends up to the last probe sent', () => {
  assert.equal(findLongestAvailabilityGap([probe(0), probe(20, 'fail'), probe(2005, 'fail')], 0, 3000)?.ms, 2000)
})

test('findLongestAvailabilityGap returns undefined if no probe succeeded', () => {
  assert.equal(findLongestAvailabilityGap([probe(0, 'fail')], 0, 100), undefined)
})

test("findLongestCustomerWait measures from an action's first attempt to its last response", () => {
  const history = [
    customerRequest(0, 'add', { attempt: 1, outcome: 'unknown' }),
    customerRequest(600, 'add', { attempt: 2, outcome: 'unknown' }),
    customerRequest(1500, 'add', { attempt: 3, server: 'web01', node: 'pg01', databaseMs: 3.2, roundTrips: 9 }),
    customerRequest(1700, 'read', { attempt: 1 })
  ]
  assert.deepEqual(findLongestCustomerWait(history, 0, 2000), {
    fromMs: 0,
    ms: 1505,
    who: 'c01',
    what: 'add',
    description: 'add, attempt 3: 5 ms on web01, 3 ms of them in 9 round trips to pg01'
  })
})

test('measureSessionContinuity counts logins, repeated logins and sessions that moved between servers', () => {
  const history = [
    customerRequest(0, 'signup', { server: 'web01' }),
    customerRequest(10, 'read', { server: 'web02' }),
    customerRequest(20, 'read', { outcome: 'fail', loggedOut: true }),
    customerRequest(30, 'login', { server: 'web01' })
  ]
  assert.deepEqual(measureSessionContinuity(history), { logins: 2, repeatedLogins: 1, movedBetweenServers: 1 })
})

test('measureSessionContinuity counts a repeated login only if the customer was signed in before', () => {
  const history = [
    customerRequest(0, 'signup', { outcome: 'fail', status: 500 }),
    customerRequest(10, 'read', { outcome: 'fail', loggedOut: true }),
    customerRequest(20, 'login'),
    customerRequest(30, 'read')
  ]
  assert.equal(measureSessionContinuity(history).repeatedLogins, 0)
  assert.equal(
    measureSessionContinuity([...history, customerRequest(40, 'read', { outcome: 'fail', loggedOut: true })])
      .repeatedLogins,
    1
  )
})

test("a list's writes count as spread only with several customers, web servers and database nodes", () => {
  const first = customerRequest(0, 'add', { who: 'c01', server: 'web01', node: 'a' })
  const second = customerRequest(10, 'remove', { who: 'c01/2', server: 'web02', node: 'b' })
  assert.deepEqual(countListsWrittenViaManyHosts([first, second]), { lists: 1, spread: 1 })
  assert.deepEqual(countListsWrittenViaManyHosts([first, { ...second, who: 'c01' }]), { lists: 1, spread: 0 })
  assert.deepEqual(countListsWrittenViaManyHosts([first, { ...second, server: 'web01' }]), { lists: 1, spread: 0 })
  assert.deepEqual(countListsWrittenViaManyHosts([first, { ...second, node: 'a' }]), { lists: 1, spread: 0 })
  assert.deepEqual(countListsWrittenViaManyHosts([first, { ...second, node: 'a' }], 1), { lists: 1, spread: 1 })
  assert.deepEqual(countListsWrittenViaManyHosts([first, { ...second, outcome: 'fail' }]), { lists: 1, spread: 0 })
})

test('countUnconfirmedWrites counts a write with unknown attempts once, however often it was retried', () => {
  const add = (at: number, outcome: RequestRecord['outcome']) =>
    customerRequest(at, 'add', { outcome, item: 'x', operation: 'k' })
  assert.equal(countUnconfirmedWrites([add(0, 'unknown'), add(10, 'unknown'), add(20, 'ok')]), 1)
  assert.equal(countUnconfirmedWrites([add(0, 'fail'), add(20, 'ok')]), 0)
})

test('areFailuresWithinAllowance accepts only the failures that each kind of allowance permits', () => {
  const failure = (at: number, ms: number, status = 503, server = 'web01') => ({ at, ms, status, server })
  const failures = (count: number) => Array.from({ length: count }, () => failure(0, 1))
  assert.equal(areFailuresWithinAllowance(0, [], [[]], 20), true)
  assert.equal(areFailuresWithinAllowance(0, failures(1), [failures(1)], 20), false)
  assert.equal(areFailuresWithinAllowance('in flight', failures(20), [failures(20)], 20), true)
  assert.equal(areFailuresWithinAllowance('in flight', failures(21), [failures(21)], 20), false)
  assert.equal(
    areFailuresWithinAllowance('in flight', failures(21), [failures(21), []], 20),
    false,
    'the limit applies per round'
  )
  const areAllowed = (...failed: ReturnType<typeof failure>[]) =>
    areFailuresWithinAllowance('a page that retries', failed, [failed], 20)
  assert.equal(areAllowed(failure(0, 8_010)), true)
  assert.equal(areAllowed(failure(0, 1_000)), false, 'failed before its deadline')
  assert.equal(
    areAllowed(failure(0, 8_010), failure(8_500, 1_000)),
    true,
    'the database was known to be unavailable by then'
  )
  assert.equal(
    areAllowed(failure(0, 8_010), failure(8_500, 1_000, 503, 'web02')),
    false,
    'the other server still had a database'
  )
  assert.equal(areAllowed(failure(0, 8_010), failure(60_000, 1_000)), false)
  assert.equal(areAllowed(failure(0, 8_010, 500)), false)
})

test('checkLoadDistribution passes only if the request counts match the weights', () => {
  assert.equal(checkLoadDistribution({ a: 120, b: 80, c: 40 }, { a: 3, b: 2, c: 1 }).holds, true)
  assert.equal(checkLoadDistribution({ a: 80, b: 80, c: 80 }, { a: 3, b: 2, c: 1 }).holds, false)
  assert.equal(checkLoadDistribution({ a: 120, b: 120 }, { a: 1, b: 1, c: 1 }).holds, false)
  assert.equal(checkLoadDistribution({ a: 100, stranger: 1 }, { a: 1 }).holds, false)
  assert.equal(checkLoadDistribution({}, { a: 1 }).holds, false)
})

test('median returns the middle value, or the mean of the two middle values', () => {
  assert.equal(median([4, 1, 3, 2]), 2.5)
  assert.equal(median([9, 1, 3]), 3)
})

test('parseVrrpAdverts parses VRRP version 2 and 3 adverts and skips other packets', () => {
  const lines = [
    '1700000000.500000 IP (tos 0xc0, ttl 255, proto VRRP (112), length 40) 172.30.1.183 > 224.0.0.18: vrrp 172.30.1.183 > 224.0.0.18: VRRPv2, Advertisement, vrid 11, prio 101, authtype simple, intvl 1s, length 20',
    '1700000000.700000 IP (tos 0xc0) 172.30.1.184 > 224.0.0.18: vrrp 172.30.1.184 > 224.0.0.18: VRRPv3, Advertisement, vrid 11, prio 0, intvl 20cs, length 12',
    '1700000001.000000 ARP, Request who-has 172.30.1.200 tell 172.30.1.200, length 28'
  ]
  assert.deepEqual(parseVrrpAdverts(lines), [
    { at: 1700000000500, from: '172.30.1.183', version: 2, priority: 101, routerId: 11 },
    { at: 1700000000700, from: '172.30.1.184', version: 3, priority: 0, routerId: 11 }
  ])
})

test('classifyRequestOutcome marks a write as unknown after a 5xx or a lost response, and as failed if it was never sent or rejected', () => {
  assert.equal(classifyRequestOutcome(true, new NoHttpResponseError('ECONNRESET', true)), 'unknown')
  assert.equal(classifyRequestOutcome(true, new NoHttpResponseError('ECONNREFUSED', false)), 'fail')
  assert.equal(classifyRequestOutcome(false, new NoHttpResponseError('ECONNRESET', true)), 'fail')
  assert.equal(classifyRequestOutcome(true, { status: 503, headers: {}, body: '', bytes: Buffer.alloc(0) }), 'unknown')
  assert.equal(classifyRequestOutcome(true, { status: 422, headers: {}, body: '', bytes: Buffer.alloc(0) }), 'fail')
  assert.equal(classifyRequestOutcome(true, { status: 303, headers: {}, body: '', bytes: Buffer.alloc(0) }), 'ok')
})

test('findLongestAvailabilityGap counts responses without a database node only as a database gap', () => {
  const history = [0, 20, 40, 60, 80].map(at => ({
    ...probe(at),
    ...(at === 0 || at === 80 ? { node: 'mariadb01' } : {})
  }))
  assert.equal(findLongestAvailabilityGap(history, 0, 100)?.ms, 20)
  assert.equal(findLongestAvailabilityGap(history, 0, 100, didRequestReachDatabase)?.ms, 80)
})

test('computeRegressionSlope returns the least-squares slope, and throws without two distinct x values', () => {
  assert.equal(
    computeRegressionSlope([
      { x: 0, y: 1 },
      { x: 1, y: 3 },
      { x: 2, y: 5 }
    ]),
    2
  )
  assert.throws(() =>
    computeRegressionSlope([
      { x: 1, y: 1 },
      { x: 1, y: 2 }
    ])
  )
})

test('quantile returns one of the values, and throws for an empty array', () => {
  assert.equal(quantile([3, 1, 2, 4], 0.5), 2)
  assert.equal(quantile([3, 1, 2, 4], 0.99), 4)
  assert.throws(() => quantile([], 0.5))
})

test('findGapsOutsideFaults excludes gaps that overlap a fault', () => {
  const workloadSpan = { fromMs: 0, toMs: 1_000 }
  const fault = { fromMs: 300, toMs: 500 }
  const probes = [0, 20, 250, 270, 290, 310, 490, 510, 600].map(at => ({ ...probe(at), node: 'pg01' }))
  assert.equal(findGapsOutsideFaults(probes, [workloadSpan], []).longestGapMs, 230)
  assert.equal(findGapsOutsideFaults(probes, [workloadSpan], [{ fromMs: 100, toMs: 120 }]).longestGapMs, 180)
  const steadyState = findGapsOutsideFaults(probes, [workloadSpan], [{ fromMs: 100, toMs: 120 }, fault])
  assert.equal(steadyState.longestGapMs, 90, 'a gap that overlaps a fault belongs to the fault')
  assert.equal(steadyState.atMs, 515)
  assert.equal(findGapsOutsideFaults([probe(0), probe(20)], [workloadSpan], []).longestDatabaseGapMs, null)
})

test('findGapsOutsideFaults does not count the time between two workloads as a gap', () => {
  const probes = [0, 20, 9_000, 9_020].map(at => probe(at))
  const spans = [
    { fromMs: 0, toMs: 100 },
    { fromMs: 8_990, toMs: 9_100 }
  ]
  assert.equal(findGapsOutsideFaults(probes, spans, []).longestGapMs, 20)
})

test('findGapsOutsideFaults counts a wait or failure only if its action has not overlapped a fault', () => {
  const fault = { fromMs: 1_000, toMs: 2_000 }
  const history = [
    probe(0),
    customerRequest(900, 'add', { attempt: 1, outcome: 'unknown', ms: 50 }),
    customerRequest(2_500, 'add', { attempt: 2, outcome: 'unknown' }),
    customerRequest(6_000, 'add', { attempt: 3 }),
    customerRequest(6_000, 'read', { outcome: 'fail', ms: 700, who: 'c02' })
  ]
  const { longestPauseMs, failed } = findGapsOutsideFaults(history, [{ fromMs: 0, toMs: 9_000 }], [fault])
  assert.equal(longestPauseMs, 700)
  assert.deepEqual(
    failed.map(request => request.at),
    [900, 6_000]
  )
})

test('SimulatedBrowser rejects a truncated response with NoHttpResponseError', async () => {
  const server = createServer((_request, response) => {
    response.writeHead(200, { 'content-length': 100 })
    response.write('half', () => response.destroy())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    const { port } = server.address() as AddressInfo
    const browser = new SimulatedBrowser(`http://127.0.0.1:${port}`, false)
    await assert.rejects(browser.get('/'), error => error instanceof NoHttpResponseError && error.sent)
  } finally {
    server.close()
  }
})
