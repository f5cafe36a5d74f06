import { checkChangeLogConsistency } from '../checker/change-versions.ts'
import {
  areFailuresWithinAllowance,
  describeFailedRequests,
  type FailedRequestAllowance
} from '../checker/failed-request-allowance.ts'
import { measureLiveUpdateDelays } from '../checker/live-updates.ts'
import { checkReadConsistency, describeReadConsistency } from '../checker/reads.ts'
import { describeWriteCountsByKind, measureSessionContinuity, median } from '../checker/statistics.ts'
import { checkWriteDurability, hasEnoughItemsToVerify } from '../checker/write-durability.ts'
import { findUpToDateDatabaseNodes, readListChangeLogStats } from '../probes/change-versions.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import { MIN_REQUESTS_PER_FAULT, type ScenarioContext } from '../runner/context.ts'
import { getWorkloadListOwner, type RequestRecord } from '../workload/history.ts'

/**
 * Reports any lost write or incorrect read in the history of a run that ended early. Records nothing if there is none.
 */
export function checkGuaranteesAfterAbort(context: ScenarioContext): void {
  const { verdict, evidence } = checkWriteDurability(context.history)
  const { wrong, examples } = checkReadConsistency(context.history)
  if (verdict !== 'bad' && wrong === 0) return
  context.checkInvariant(
    'before the run aborted, no acknowledged write was lost, duplicated, resurrected or altered, and every read was correct',
    false,
    [...evidence, ...examples].join('; ')
  )
}

/**
 * Checks the guarantees common to all scenarios: no lost writes, correct reads, no repeated logins and consistent
 * change logs. Also checks the steady state. Call it after the workload has ended.
 */
export async function checkScenarioGuarantees(context: ScenarioContext): Promise<void> {
  const { ledger, verdict, evidence } = checkWriteDurability(context.history)
  context.checkInvariant(
    'no acknowledged write is lost, and no item is duplicated, resurrected or has a wrong tick or quantity',
    verdict === 'good',
    verdict === 'good'
      ? `${ledger.acknowledged} acknowledged, ${ledger.present} of them expected and present at the end, 0 lost, 0 twice, 0 back, 0 altered, ${ledger.unknown} unknown; in all ${describeWriteCountsByKind(context.history)}`
      : `${verdict}: ${evidence.join('; ')}`
  )
  checkEnoughItemsToVerify(context, context.history)
  const reads = checkReadConsistency(context.history)
  context.checkInvariant(
    'every read reflects all earlier writes, whichever server handles it',
    reads.wrong === 0 && reads.checked > 0 && reads.elsewhere > 0,
    `${describeReadConsistency(reads)}, ${reads.elsewhere} of them through another server or node than the last write. ${reads.examples.join('; ')}`.trim()
  )
  const sessions = measureSessionContinuity(context.history)
  context.checkInvariant(
    'nobody has to log in again',
    sessions.repeatedLogins === 0 && sessions.logins > 0,
    `${sessions.logins} sessions, ${sessions.movedBetweenServers} of them served by more than one web server, ${sessions.repeatedLogins} logins repeated`
  )
  checkSteadyState(context)
  await checkChangeLogsOnAllNodes(context)
}

/**
 * Checks every list's change versions on each database node that must have all changes. Call it after the workload has
 * ended.
 */
export async function checkChangeLogsOnAllNodes(context: ScenarioContext): Promise<void> {
  const nodes = await findUpToDateDatabaseNodes(context)
  if (nodes.length === 0)
    context.check('a database node is available to read the change log', false, 'none is in service')
  for (const node of nodes) {
    const { lists, changes, listsInRun, problems } = checkChangeLogConsistency(
      await readListChangeLogStats(context, node),
      context.history,
      context.runId
    )
    context.checkInvariant(
      `${node}: each list's changes are numbered 1, 2, 3 … up to its version, add up to its items, and match the writes one to one`,
      problems.length === 0 && listsInRun > 0,
      `${changes} changes on ${lists} lists, ${listsInRun} of them of this run. ${problems.slice(0, 10).join('; ')}`.trim()
    )
  }
}

/**
 * Checks that the balancers drop the request id and HTTPS headers that a client forges. The application trusts these
 * headers.
 */
export async function checkForgedHeadersDropped(context: ScenarioContext): Promise<void> {
  const forged = { 'X-Forwarded-Proto': 'https', 'X-Request-Id': 'forged', Forwarded: 'proto=https' }
  const { status, headers } = await context.lab.get('/login', { accept: 'text/html', headers: forged })
  const { 'x-request-id': id, 'set-cookie': cookies } = headers
  const isHttps = /; Secure/i.test(String(cookies))
  context.check(
    'proxy headers forged by a client are ignored',
    status === 200 && Boolean(id) && id !== forged['X-Request-Id'] && cookies !== undefined && !isHttps,
    `sent ${Object.entries(forged)
      .map(([name, value]) => `${name}: ${value}`)
      .join(', ')}; the request id was ${id}, ${isHttps ? '' : 'not '}treated as HTTPS`
  )
}

/** Checks that enough items remain in the final lists for "nothing was lost" to be meaningful. */
export function checkEnoughItemsToVerify(
  context: ScenarioContext,
  history: readonly RequestRecord[],
  labelPrefix = ''
): void {
  const { ledger } = checkWriteDurability(history)
  const lists = new Set(history.filter(request => request.what === 'final').map(getWorkloadListOwner)).size
  context.check(
    `${labelPrefix}at least half of the acknowledged items are in the final lists, or they are half full`,
    hasEnoughItemsToVerify(ledger, lists),
    `${ledger.present} items of ${ledger.acknowledged} acknowledged, in ${lists} lists`
  )
}

/**
 * Counts the customer requests that overlap a fault: those that started and succeeded within it (`ok`), and all others.
 */
function countRequestsDuring(context: ScenarioContext, fault: FaultImpactRecord): { ok: number; unsuccessful: number } {
  const from = context.startedAt + fault.struckMs
  const to = context.startedAt + fault.healingMs
  const overlapping = context.history.filter(
    request => request.who !== 'probe' && request.at <= to && request.at + request.ms >= from
  )
  const ok = overlapping.filter(
    request => request.outcome === 'ok' && request.at >= from && request.at + request.ms <= to
  ).length
  return { ok, unsuccessful: overlapping.length - ok }
}

/** The time allowed for a database server to start, recover and rejoin its cluster. */
const RECOVERY_TARGET_MS = 20_000

export function checkFaultCausedTotalOutage(context: ScenarioContext, fault: FaultImpactRecord): void {
  const { ok, unsuccessful } = countRequestsDuring(context, fault)
  context.check(
    `${fault.name} is a total outage`,
    ok === 0 && unsuccessful > 0,
    `while it lasted ${ok} of the customers' requests succeeded and ${unsuccessful} did not`
  )
  context.deferChecks(() => {
    const evidence = `first database response ${fault.servedAgainMs ?? '?'} ms after the restart, a shopper waited ${fault.longestPauseMs ?? '?'} ms at most, the outage's length included`
    context.check(`${fault.name}: service resumes when the failed host returns`, fault.servedAgainMs !== null, evidence)
    context.checkLatency(
      `${fault.name}: the outage ends within ${RECOVERY_TARGET_MS / 1000} s of the restart`,
      fault.servedAgainMs !== null && fault.servedAgainMs < RECOVERY_TARGET_MS,
      evidence
    )
  })
}

/**
 * Checks that the cluster failed over: customers were served before the fault was healed. Run the fault with
 * `holdUntilServed`.
 */
export function checkServedDuringFault(
  context: ScenarioContext,
  label: string,
  faults: readonly FaultImpactRecord[]
): void {
  const served = faults.map(fault => countRequestsDuring(context, fault).ok)
  context.check(
    `${label}: customers are served while the fault lasts`,
    served.every(count => count > 0) && faults.every(({ requests }) => requests > MIN_REQUESTS_PER_FAULT),
    `${served.join(', ')} of their requests succeeded meanwhile; ${faults.map(({ requests }) => requests).join(', ')} requests of probe and shoppers in all`
  )
}

export interface FaultSurvivalCriteria {
  /** The latency target for gaps and for a shopper's wait. */
  withinMs: number
  /** The requests that may fail. Defaults to none. */
  mayFail?: FailedRequestAllowance
  /** The name used in the checks' texts. Defaults to the name of the first fault. */
  label?: string
}

/**
 * Checks failed requests and latency during a fault, or during all rounds of a repeated fault. The checks are recorded
 * when the workload ends.
 */
export function checkFaultSurvived(
  context: ScenarioContext,
  fault: FaultImpactRecord | readonly FaultImpactRecord[],
  { withinMs, mayFail: allowance = 0, label }: FaultSurvivalCriteria
): void {
  const faults = [fault].flat() as FaultImpactRecord[]
  const [first] = faults as [FaultImpactRecord]
  const name = label ?? first.name
  context.deferChecks(() => {
    const failures = faults.map(record => context.getFailedRequests(record))
    const customers = new Set(context.history.filter(request => request.who !== 'probe').map(request => request.who))
      .size
    const longest = (field: 'longestGapMs' | 'longestDatabaseGapMs' | 'longestPauseMs') =>
      Math.max(...faults.map(record => record[field] ?? Number.POSITIVE_INFINITY))
    const [gap, databaseGap, pause] = [
      longest('longestGapMs'),
      longest('longestDatabaseGapMs'),
      longest('longestPauseMs')
    ]
    const counts = failures.map(({ length }) => length)
    checkServedDuringFault(context, name, faults)
    context.check(
      `${name} is survived: ${describeAllowance(allowance)}`,
      areFailuresWithinAllowance(allowance, failures.flat(), failures, customers),
      `${counts.join(', ')} of the shoppers' requests failed (${describeFailedRequests(failures.flat())})`
    )
    context.checkLatency(
      `${name}: no shopper waits ${withinMs / 1000} s`,
      Math.max(gap, databaseGap, pause) < withinMs,
      `${faults.length > 1 ? `of ${faults.length}, ` : ''}longest gap ${gap} ms, ${databaseGap} ms without a database, a shopper waited ${pause} ms at most`
    )
  })
}

const describeAllowance = (allowance: FailedRequestAllowance): string =>
  allowance === 0
    ? 'no request fails'
    : allowance === 'in flight'
      ? 'only requests in flight fail'
      : allowance === 'a page that retries'
        ? 'requests fail only with a 503 page that retries'
        : `at most ${allowance} requests fail`

/** The latency target for live updates. Without a hint, the application's poll finds a change within a second. */
const LIVE_UPDATE_TARGET_MS = 2_000
/**
 * The time allowed for a live update to arrive. A change that is closer than this to a fault or to the end of the
 * workload may never be delivered, and is not counted.
 */
const DELIVERY_TIMEOUT_MS = 3 * LIVE_UPDATE_TARGET_MS

/** Checks that, outside of faults, every change reaches the list's other members as a live update. */
export function checkLiveUpdateDelivery(context: ScenarioContext): void {
  const expected = context.measureLiveUpdates(DELIVERY_TIMEOUT_MS)
  const missed = expected.ms.filter(delay => !Number.isFinite(delay)).length
  // The shorter window leaves changes to check even in a run whose faults follow each other closely.
  const { checked, ms } = context.measureLiveUpdates(LIVE_UPDATE_TARGET_MS)
  const late = ms.filter(delay => delay > LIVE_UPDATE_TARGET_MS).length
  context.check(
    'while nothing is broken everybody else on a list is notified of each change',
    missed === 0 && checked > 0,
    `${context.liveUpdates.length} live updates arrived; of ${expected.checked} expected outside of faults, ${missed} did not`
  )
  context.checkLatency(
    `while nothing is broken everybody else on a list is notified of a change within ${LIVE_UPDATE_TARGET_MS / 1000} s`,
    checked > 0 && late === 0,
    checked > 0 ? `of ${checked} half within ${median(ms)} ms, the last after ${ms.at(-1)} ms, ${late} later` : 'none'
  )
}

/** Checks that live updates arrive while a fault lasts. Hold it for longer than `DELIVERY_TIMEOUT_MS`. */
export function checkLiveUpdatesDuringFault(context: ScenarioContext, fault: FaultImpactRecord): void {
  const [startMs, endMs] = [context.startedAt + fault.struckMs, context.startedAt + fault.healingMs]
  const measure = (withinMs: number): [holds: boolean, evidence: string] => {
    const { checked, ms } = measureLiveUpdateDelays(
      context.history,
      context.liveUpdates,
      withinMs,
      ({ fromMs, toMs }) => startMs <= fromMs && toMs <= endMs
    )
    if (checked === 0) return [false, 'no change was made']
    return [
      ms.every(delay => delay <= withinMs),
      `of ${checked} half within ${median(ms)} ms, the last after ${ms.at(-1)} ms`
    ]
  }
  context.check(`${fault.name}: live updates arrive while the fault lasts`, ...measure(DELIVERY_TIMEOUT_MS))
  context.checkLatency(
    `${fault.name}: live updates arrive within ${LIVE_UPDATE_TARGET_MS / 1000} s`,
    ...measure(LIVE_UPDATE_TARGET_MS)
  )
}

/**
 * The latency target outside of faults: more than the one-second retransmission of a lost packet plus a short stall of
 * a busy machine.
 */
const STEADY_STATE_TARGET_MS = 2_500

/** Checks that no request fails or is slow outside of faults, including while hosts are reconfigured. */
export function checkSteadyState(context: ScenarioContext): void {
  const { longestGapMs, longestDatabaseGapMs, longestPauseMs, pauseDescription, atMs, failed } =
    context.measureSteadyState()
  const isShort = (ms: number | null) => ms !== null && ms < STEADY_STATE_TARGET_MS
  context.check(
    'while nothing is broken no request fails',
    failed.length === 0,
    `${failed.length} requests failed (${describeFailedRequests(failed)})`
  )
  context.checkLatency(
    `while nothing is broken no shopper waits ${STEADY_STATE_TARGET_MS / 1000} s`,
    [longestGapMs, longestDatabaseGapMs, longestPauseMs].every(isShort),
    `longest gap ${longestGapMs} ms, ${longestDatabaseGapMs} ms without a database, a shopper waited ${longestPauseMs} ms at most` +
      `${pauseDescription === undefined ? '' : ` (${pauseDescription})`}` +
      `${atMs === null ? '' : `, the longest of them ${((atMs - context.startedAt) / 1000).toFixed(1)} s after the start`}`
  )
}
