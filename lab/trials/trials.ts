import { areFailuresAllowed, describeFailures, type FailureAllowance } from '../checker/failures.ts'
import { checkLedger } from '../checker/ledger.ts'
import { checkReads, describeReads } from '../checker/reads.ts'
import {
  countAcknowledgedWrites,
  countListsWithSpreadWrites,
  countSessions,
  countUnconfirmedWrites,
  describeWrites,
  median
} from '../checker/statistics.ts'
import type { Fault } from '../faults/index.ts'
import { MachineStallMonitor } from '../probes/machine-watch.ts'
import { isPostgresHost } from '../probes/postgres.ts'
import type { FaultRecord } from '../report/result.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import { WRITES_SPREAD_TIMEOUT_MS } from '../runner/timeouts.ts'
import type { RequestRecord } from '../workload/history.ts'
import {
  checkChangeLogs,
  checkLedgerCoverage,
  checkLiveUpdates,
  checkServedDuringFault,
  checkSteadyState
} from './common-checks.ts'

/** One row of the table: a fault, repeated while customers shop, and the figures that it is held to. */
export interface FaultTrial {
  name: string
  /** Whom it strikes, asked before each repetition; `fault` knows it by itself otherwise. */
  selectHost?: (context: ScenarioContext, round: number) => Promise<Host>
  fault: (host: Host) => Fault
  /** Absent: shown, not judged. */
  allowedFailures?: FailureAllowance
  /** The longest that any action of a customer may take, repetitions included. Absent: shown, not judged. */
  pauseMs?: number
  /** From the last machine's start to the first answer that a database had part in. */
  servingWithinMs?: number
  holdMs?: number
  /** At most so often, although it has a figure: where each repetition takes minutes and the same is judged in another row. */
  times?: number
}

/** What one repetition showed; and meanwhile the longest wait of the machine's disk and processor, in milliseconds. */
type Round = FaultRecord & ReturnType<MachineStallMonitor['getLongestStalls']> & { standstillMs: number }

interface TrialResult {
  trial: FaultTrial
  rounds: Round[]
  /** The lines of this trial's customers. */
  history: RequestRecord[]
}

/** Repetitions that the figures ask for; a fault without a figure is shown, not judged, and needs fewer. */
const DEFAULT_ROUNDS = 5
const ROUNDS_WITHOUT_TARGET = 1
const CUSTOMERS = 20
/** People who shop for one household. */
const CUSTOMERS_PER_LIST = 2
const LISTS = CUSTOMERS / CUSTOMERS_PER_LIST
/** As in a supermarket with thick walls. */
const OFFLINE_PERIODS = { everyMs: 60_000, maxMs: 30_000 }
/** With the three requests of an action this makes about 50 requests/s of 20 customers; twice as many keep two processors busy. */
const THINK_MS = 1_000

/** @param betweenRounds awaited after each heal: what must be whole again before the next fault, besides the broken host */
export async function runFaultTrials(
  context: ScenarioContext,
  trials: readonly FaultTrial[],
  betweenRounds?: (context: ScenarioContext) => Promise<unknown>
): Promise<void> {
  const { short = false, only = '' } = context.settings
  const times = context.settings.times ?? (short ? 1 : DEFAULT_ROUNDS)
  const selected = trials.filter(
    trial => (hasLatencyTarget(trial) || !short) && only.split('|').some(part => trial.name.includes(part))
  )
  if (selected.length === 0) throw new Error(`no fault name contains "${only}"`)
  const results: TrialResult[] = []
  const stallMonitor = new MachineStallMonitor(context.lab)
  context.explain(
    `${selected.length} faults, those with a latency target ${times} times each, while ${CUSTOMERS} customers shop, ${CUSTOMERS_PER_LIST} on each list; every list that is read is compared with what was acknowledged`
  )
  try {
    for (const [index, trial] of selected.entries()) {
      context.predict(`${index + 1} of ${selected.length}: ${trial.name}. ${describeTargets(trial)}`)
      const result = await runTrial(context, trial, times, stallMonitor, betweenRounds)
      results.push(result)
      checkTrial(context, result)
    }
    checkSteadyState(context)
    checkLiveUpdates(context)
    await checkChangeLogs(context)
  } finally {
    stallMonitor.end()
    // What was measured before an interruption is worth showing.
    context.addTable(toTable(results))
  }
}

const hasLatencyTarget = ({ pauseMs, servingWithinMs }: FaultTrial) => (pauseMs ?? servingWithinMs) !== undefined
/** A fault with a target for its pause must not stop the service. */
const isSurvivable = ({ pauseMs }: FaultTrial) => pauseMs !== undefined

async function runTrial(
  context: ScenarioContext,
  trial: FaultTrial,
  times: number,
  stallMonitor: MachineStallMonitor,
  betweenRounds?: (context: ScenarioContext) => Promise<unknown>
): Promise<TrialResult> {
  const prefix = await context.startWorkload({
    customers: CUSTOMERS,
    perList: CUSTOMERS_PER_LIST,
    thinkMs: THINK_MS,
    lostSignal: OFFLINE_PERIODS
  })
  await context.pause(2_000)
  // A fault strikes lists that really are in use everywhere, however slow the machine.
  const since = Date.now()
  const deadline = since + WRITES_SPREAD_TIMEOUT_MS
  while (countSpread(context, getCustomerRequests(context, prefix)) < LISTS && Date.now() < deadline)
    await context.pause(250)
  context.observe(`waited ${Date.now() - since} ms for each list to be written everywhere`)
  const rounds: Round[] = []
  const count = Math.min(times, trial.times ?? (hasLatencyTarget(trial) ? times : ROUNDS_WITHOUT_TARGET))
  for (let round = 0; round < count; round += 1) {
    const fault = trial.fault((await trial.selectHost?.(context, round)) as Host)
    const record = await context.runFault(fault, {
      displayName: trial.name,
      holdMs: trial.holdMs ?? 4_000,
      holdUntilServed: isSurvivable(trial),
      settleMs: 1_500
    })
    const stalls = stallMonitor.getLongestStalls(context.startedAt + record.atMs, Date.now())
    context.observe(`the machine itself: a write waited ${stalls.disk} ms for the disk, a timer ${stalls.processor} ms`)
    // The same object: what its customers noticed is known for good when the workload has ended.
    rounds.push(Object.assign(record, stalls, { standstillMs: 0 }))
    await betweenRounds?.(context)
  }
  await context.stopWorkload()
  for (const round of rounds) {
    const from = context.startedAt + (round.pauseAtMs ?? round.atMs)
    const { disk, processor } = stallMonitor.getLongestStalls(from, from + (round.longestPauseMs ?? 0))
    round.standstillMs = disk + processor
  }
  return { trial, rounds, history: getCustomerRequests(context, prefix) }
}

const getCustomerRequests = (context: ScenarioContext, prefix: string) =>
  context.history.filter(request => request.who.startsWith(prefix))

/** Of PostgreSQL one node takes all writes. */
const countWritableNodes = ({ lab }: ScenarioContext) => (lab.hosts.some(isPostgresHost) ? 1 : 2)
const countSpread = (context: ScenarioContext, history: readonly RequestRecord[]) =>
  countListsWithSpreadWrites(history, countWritableNodes(context)).spread

function describeTargets({ allowedFailures, pauseMs, servingWithinMs }: FaultTrial): string {
  const targets = [
    allowedFailures === undefined
      ? ''
      : `failed requests: ${allowedFailures === 'in flight' ? 'only those in flight' : allowedFailures}`,
    pauseMs === undefined ? '' : `longest pause ${pauseMs} ms`,
    servingWithinMs === undefined ? '' : `serving within ${servingWithinMs / 1000} s`
  ].filter(Boolean)
  return targets.length > 0 ? `Targets: ${targets.join(', ')}` : 'No target is set'
}

const getRecoveryMs = (round: FaultRecord) => round.servedAgainMs ?? Number.POSITIVE_INFINITY

function checkTrial(context: ScenarioContext, { trial, rounds, history }: TrialResult): void {
  const { ledger, verdict, evidence } = checkLedger(history)
  const reads = checkReads(history)
  const { repeatedLogins } = countSessions(history)
  context.checkInvariant(
    `${trial.name}: no write lost, duplicated, resurrected, altered or left undecided, no incorrect read, no login repeated`,
    verdict === 'good' && reads.wrong === 0 && reads.checked > 0 && repeatedLogins === 0 && ledger.unknown === 0,
    `${describeWrites(history)} acknowledged; ${ledger.lost} lost, ${ledger.twice} twice, ${ledger.back} back, ${ledger.altered} altered; ` +
      `${countUnconfirmedWrites(history)} writes had an attempt with an unknown outcome, of which ${ledger.unknown} stayed unknown; ${describeReads(reads)}; ${repeatedLogins} logins repeated. ${[...evidence, ...reads.examples].join('; ')}`
  )
  checkLedgerCoverage(context, history, `${trial.name}: `)
  if (trial.allowedFailures !== undefined) {
    const failures = rounds.map(round => context.getFailedRequests(round))
    // Of the whole trial, so that what failed after a repetition's time was up counts too.
    const failed = history.filter(request => request.outcome !== 'ok')
    context.check(
      `${trial.name}: failed requests`,
      areFailuresAllowed(trial.allowedFailures, failed, failures, CUSTOMERS),
      `${failures.map(({ length }) => length).join(', ')} (${describeFailures(failed)})`
    )
  }
  // On connections of their own, through whichever web server has its turn: a customer's kept one may spare a sick server.
  if (trial.allowedFailures === 0) {
    const probes = rounds.map(round => round.failedProbes)
    context.check(
      `${trial.name}: every probe succeeds`,
      probes.every(count => count === 0),
      `${probes.join(', ')} failed`
    )
  }
  const spread = countSpread(context, history)
  context.check(
    `${trial.name}: each list was written by ${CUSTOMERS_PER_LIST} customers through both web servers${countWritableNodes(context) > 1 ? ' and both database nodes' : ''}`,
    spread === LISTS,
    `${spread} of ${LISTS} lists`
  )
  if (isSurvivable(trial)) checkServedDuringFault(context, trial.name, rounds)
  const { pauseMs, servingWithinMs } = trial
  if (pauseMs !== undefined) {
    const pauses = rounds.map(round => round.longestPauseMs ?? Number.POSITIVE_INFINITY)
    context.checkLatency(
      `${trial.name}: no shopper waits longer than ${pauseMs} ms`,
      pauses.every(ms => ms <= pauseMs),
      `${pauses.join(', ')} ms; in that time the machine's disk and CPU stalled for ${rounds.map(round => round.standstillMs).join(', ')} ms`
    )
  }
  if (servingWithinMs !== undefined) {
    const delays = rounds.map(getRecoveryMs)
    const evidence = `${delays.join(', ')} ms after the last machine's start`
    context.check(`${trial.name}: service returns without manual steps`, delays.every(Number.isFinite), evidence)
    context.checkLatency(
      `${trial.name}: serving again within ${servingWithinMs / 1000} s of the last machine's start`,
      delays.every(ms => ms <= servingWithinMs),
      evidence
    )
  }
}

function toTable(results: readonly TrialResult[]) {
  const formatSpread = (values: number[]) => {
    const measured = values.filter(Number.isFinite)
    return measured.length > 0 ? `${Math.round(median(measured))} / ${Math.max(...measured)}` : '–'
  }
  return {
    title: 'What a shopper noticed',
    note:
      `Median / worst. ${CUSTOMERS} customers, ${CUSTOMERS_PER_LIST} on each list, about 50 requests/s, and a probe every 20 ms, on one machine that runs all the hosts. ` +
      'The last two columns are the longest waits of the machine itself meanwhile: a 4 KB write for the disk, a timer for a processor. ' +
      'It says what was tried and what was seen. It does not say what can never happen: see the notes on Galera.',
    head: [
      'fault',
      'times',
      'failed requests',
      'allowed',
      'longest pause of a shopper, ms',
      'target',
      'writes acknowledged',
      'lost / twice / back / altered',
      'wrong reads',
      'logins repeated',
      'disk stall, ms',
      'CPU stall, ms'
    ],
    rows: results.map(({ trial, rounds, history }) => {
      const { ledger } = checkLedger(history)
      const reads = checkReads(history)
      const isTotalOutage = trial.servingWithinMs !== undefined
      return [
        trial.name,
        rounds.length,
        isTotalOutage ? '–' : formatSpread(rounds.map(round => round.failedRequests)),
        trial.allowedFailures ?? '–',
        isTotalOutage
          ? `serving again after ${formatSpread(rounds.map(getRecoveryMs))}`
          : formatSpread(rounds.map(round => round.longestPauseMs ?? Number.NaN)),
        trial.pauseMs ?? trial.servingWithinMs ?? '–',
        countAcknowledgedWrites(history),
        `${ledger.lost} / ${ledger.twice} / ${ledger.back} / ${ledger.altered}`,
        `${reads.wrong} of ${reads.checked}`,
        countSessions(history).repeatedLogins,
        formatSpread(rounds.map(round => round.disk)),
        formatSpread(rounds.map(round => round.processor))
      ]
    })
  }
}
