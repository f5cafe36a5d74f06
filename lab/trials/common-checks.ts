import { checkNumbers } from '../checker/change-versions.ts'
import { type Allowance, describeFailures, mayFail } from '../checker/failures.ts'
import { checkLedger, provesMuch } from '../checker/ledger.ts'
import { checkReads, describeReads } from '../checker/reads.ts'
import { countSessions, describeWrites, median } from '../checker/statistics.ts'
import { findNodesWithAll, readNumbers } from '../probes/change-versions.ts'
import type { FaultRecord } from '../report/result.ts'
import { MIN_REQUESTS_PER_FAULT, type Stage } from '../runner/context.ts'
import { type Line, listOf } from '../workload/history.ts'

/** Of a run that did not come to its end: what a shopper was promised and did not get, if anything, is told all the same. */
export function claimNothingBroken(stage: Stage): void {
  const { verdict, evidence } = checkLedger(stage.history)
  const { wrong, examples } = checkReads(stage.history)
  if (verdict !== 'bad' && wrong === 0) return
  stage.promise(
    'until it ended nothing acknowledged was lost, twice, back or altered, and no list was read otherwise',
    false,
    [...evidence, ...examples].join('; ')
  )
}

/** What every scenario owes its customers, whatever was broken. Call it when the workload has ended. */
export async function claimNothingLost(stage: Stage): Promise<void> {
  const { ledger, verdict, evidence } = checkLedger(stage.history)
  stage.promise(
    'nothing acknowledged is lost, nothing appears twice, nothing comes back, nothing is ticked or counted otherwise',
    verdict === 'good',
    verdict === 'good'
      ? `${ledger.acknowledged} acknowledged, ${ledger.present} of them to be there at the end and there, 0 lost, 0 twice, 0 back, 0 altered, ${ledger.unknown} unknown; in all ${describeWrites(stage.history)}`
      : `${verdict}: ${evidence.join('; ')}`
  )
  claimMuchCompared(stage, stage.history)
  const reads = checkReads(stage.history)
  stage.promise(
    'each list that is read, whichever server answers, is as the writes until then make it',
    reads.wrong === 0 && reads.checked > 0 && reads.elsewhere > 0,
    `${describeReads(reads)}, ${reads.elsewhere} of them through another server or node than the last write. ${reads.examples.join('; ')}`.trim()
  )
  const sessions = countSessions(stage.history)
  stage.promise(
    'nobody has to log in again',
    sessions.repeatedLogins === 0 && sessions.logins > 0,
    `${sessions.logins} sessions, ${sessions.movedBetweenServers} of them served by more than one web server, ${sessions.repeatedLogins} logins repeated`
  )
  claimCalm(stage)
  await claimNumbered(stage)
}

/** Of every list in every database that has all of them, whatever was broken. Call it when the workload has ended. */
export async function claimNumbered(stage: Stage): Promise<void> {
  const nodes = await findNodesWithAll(stage)
  if (nodes.length === 0) stage.claim('a database node can be asked for the changes', false, 'none is in service')
  for (const node of nodes) {
    const { lists, changes, ofRun, wrong } = checkNumbers(await readNumbers(stage, node), stage.history, stage.run)
    stage.promise(
      `${node}: each list's changes are numbered 1, 2, 3 … up to its version, lead to the items that are there, and are one for each write`,
      wrong.length === 0 && ofRun > 0,
      `${changes} changes on ${lists} lists, ${ofRun} of them of this run. ${wrong.slice(0, 10).join('; ')}`.trim()
    )
  }
}

/** The application believes its balancers: which request this is, and that it came by HTTPS. A client must not say so in their place. */
export async function claimForgeriesDropped(stage: Stage): Promise<void> {
  const forged = { 'X-Forwarded-Proto': 'https', 'X-Request-Id': 'forged', Forwarded: 'proto=https' }
  const { status, headers } = await stage.lab.get('/login', { accept: 'text/html', headers: forged })
  const { 'x-request-id': id, 'set-cookie': cookies } = headers
  const isHttps = /; Secure/i.test(String(cookies))
  stage.claim(
    'what a client says in the balancer’s name is not believed',
    status === 200 && Boolean(id) && id !== forged['X-Request-Id'] && cookies !== undefined && !isHttps,
    `sent ${Object.entries(forged)
      .map(([name, value]) => `${name}: ${value}`)
      .join(', ')}; the request was ${id}, ${isHttps ? '' : 'not '}taken for HTTPS`
  )
}

/** That nothing was lost says as much as what was looked for. */
export function claimMuchCompared(stage: Stage, history: readonly Line[], of = ''): void {
  const { ledger } = checkLedger(history)
  const lists = new Set(history.filter(line => line.what === 'final').map(listOf)).size
  stage.claim(
    `${of}at least half of what was acknowledged is in the final lists, or they are half full`,
    provesMuch(ledger, lists),
    `${ledger.present} items of ${ledger.acknowledged} acknowledged, in ${lists} lists`
  )
}

/** Of the customers' requests under way while a fault lasted: those sent and answered well in that time, and all the others. */
export function countDuring(stage: Stage, fault: FaultRecord): { ok: number; unanswered: number } {
  const from = stage.startedAt + fault.struckMs
  const to = stage.startedAt + fault.healingMs
  const touching = stage.history.filter(line => line.who !== 'probe' && line.at <= to && line.at + line.ms >= from)
  const ok = touching.filter(line => line.outcome === 'ok' && line.at >= from && line.at + line.ms <= to).length
  return { ok, unanswered: touching.length - ok }
}

/** A database server's start, its recovery and its return to the group. */
const SERVED_AGAIN_WITHIN_MS = 20_000

export function claimTotalOutage(stage: Stage, fault: FaultRecord): void {
  const { ok, unanswered } = countDuring(stage, fault)
  stage.claim(
    `${fault.name} is a total outage`,
    ok === 0 && unanswered > 0,
    `while it lasted ${ok} of the customers' requests were answered well and ${unanswered} were not`
  )
  stage.judgeAtEnd(() => {
    const evidence = `a database's answer ${fault.servedAgainMs ?? '?'} ms after the start, a shopper waited ${fault.longestPauseMs ?? '?'} ms at most, the outage's length included`
    stage.claim(`${fault.name}: service returns with what died`, fault.servedAgainMs !== null, evidence)
    stage.claimLatency(
      `${fault.name}: it is over within ${SERVED_AGAIN_WITHIN_MS / 1000} s of the start of what died`,
      fault.servedAgainMs !== null && fault.servedAgainMs < SERVED_AGAIN_WITHIN_MS,
      evidence
    )
  })
}

/** Checks that the cluster failed over: customers were served before the fault was healed. Break with `holdUntilServed`. */
export function claimServedDuring(stage: Stage, what: string, faults: readonly FaultRecord[]): void {
  const served = faults.map(fault => countDuring(stage, fault).ok)
  stage.claim(
    `${what}: customers are served while the fault lasts`,
    served.every(count => count > 0) && faults.every(({ requests }) => requests > MIN_REQUESTS_PER_FAULT),
    `${served.join(', ')} of their requests succeeded meanwhile; ${faults.map(({ requests }) => requests).join(', ')} requests of probe and shoppers in all`
  )
}

export interface Survival {
  /** The latency target for gaps and for a shopper's wait. */
  withinMs: number
  /** None where it is left out. */
  mayFail?: Allowance
  /** What is survived, where it is not the one fault. */
  what?: string
}

/** Of one fault, or of one that was repeated: what a shopper noticed. Judged when the workload has ended. */
export function claimSurvived(
  stage: Stage,
  fault: FaultRecord | readonly FaultRecord[],
  { withinMs, mayFail: allowed = 0, what }: Survival
): void {
  const faults = [fault].flat() as FaultRecord[]
  const [first] = faults as [FaultRecord]
  const name = what ?? first.name
  stage.judgeAtEnd(() => {
    const failures = faults.map(each => stage.failuresOf(each))
    const customers = new Set(stage.history.filter(line => line.who !== 'probe').map(line => line.who)).size
    const longest = (field: 'longestGapMs' | 'longestDatabaseGapMs' | 'longestPauseMs') =>
      Math.max(...faults.map(each => each[field] ?? Number.POSITIVE_INFINITY))
    const [gap, databaseGap, pause] = [
      longest('longestGapMs'),
      longest('longestDatabaseGapMs'),
      longest('longestPauseMs')
    ]
    const counts = failures.map(({ length }) => length)
    claimServedDuring(stage, name, faults)
    stage.claim(
      `${name} is survived: ${describeAllowance(allowed)}`,
      mayFail(allowed, failures.flat(), failures, customers),
      `${counts.join(', ')} of the shoppers' requests failed (${describeFailures(failures.flat())})`
    )
    stage.claimLatency(
      `${name}: no shopper waits ${withinMs / 1000} s`,
      Math.max(gap, databaseGap, pause) < withinMs,
      `${faults.length > 1 ? `of ${faults.length}, ` : ''}longest gap ${gap} ms, ${databaseGap} ms without a database, a shopper waited ${pause} ms at most`
    )
  })
}

const describeAllowance = (allowed: Allowance): string =>
  allowed === 0
    ? 'no request fails'
    : allowed === 'in flight'
      ? 'no request fails but those in flight'
      : allowed === 'a page that retries'
        ? 'no request fails but to a page that retries'
        : `at most ${allowed} requests fail`

/** The site asks its database once a second. */
const HEARD_WITHIN_MS = 2_000
/** A change that is closer than this to a fault or to the end of the workload may never be delivered, and is not counted. */
const DELIVERY_TIMEOUT_MS = 3 * HEARD_WITHIN_MS

/** Whoever has a list open sees what others do there. */
export function claimHeard(stage: Stage): void {
  const { checked, ms } = stage.measureHeard(DELIVERY_TIMEOUT_MS)
  const missed = ms.filter(delay => !Number.isFinite(delay)).length
  const late = ms.filter(delay => delay > HEARD_WITHIN_MS).length
  stage.claim(
    'while nothing is broken everybody else on a list is notified of each change',
    // The shorter window leaves changes to check even in a run whose faults follow each other closely.
    missed === 0 && stage.measureHeard(HEARD_WITHIN_MS).checked > 0,
    `${stage.heard.length} live updates arrived; of ${checked} expected outside of faults, ${missed} did not`
  )
  stage.claimLatency(
    `while nothing is broken everybody else on a list hears of a change within ${HEARD_WITHIN_MS / 1000} s`,
    checked > 0 && late === 0,
    checked > 0
      ? `of ${checked} the half within ${median(ms)} ms, the last after ${ms.at(-1)} ms, ${late} later`
      : 'none'
  )
}

/** Nobody has to wait for it, nothing being broken: longer than a lost packet's second and a moment of a busy machine. */
const CALM_WITHIN_MS = 2_500

/** Outside of faults, changes of settings among it, shopping goes on. */
export function claimCalm(stage: Stage): void {
  const { longestGapMs, longestDatabaseGapMs, longestPauseMs, atMs, failed } = stage.measureCalm()
  const isShort = (ms: number | null) => ms !== null && ms < CALM_WITHIN_MS
  stage.claim(
    'while nothing is broken no request fails',
    failed.length === 0,
    `${failed.length} requests failed (${describeFailures(failed)})`
  )
  stage.claimLatency(
    `while nothing is broken no shopper waits ${CALM_WITHIN_MS / 1000} s`,
    [longestGapMs, longestDatabaseGapMs, longestPauseMs].every(isShort),
    `longest gap ${longestGapMs} ms, ${longestDatabaseGapMs} ms without a database, a shopper waited ${longestPauseMs} ms at most` +
      `${atMs === null ? '' : `, the longest of them ${((atMs - stage.startedAt) / 1000).toFixed(1)} s after the start`}`
  )
}
