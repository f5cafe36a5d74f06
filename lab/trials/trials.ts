import {
  areFailuresWithinAllowance,
  describeFailedRequests,
  type FailedRequestAllowance
} from '../checker/failed-request-allowance.ts'
import { checkReadConsistency, describeReadConsistency } from '../checker/reads.ts'
import {
  countAcknowledgedWrites,
  countListsWrittenViaManyHosts,
  countUnconfirmedWrites,
  describeWriteCountsByKind,
  measureSessionContinuity,
  median
} from '../checker/statistics.ts'
import { checkWriteDurability } from '../checker/write-durability.ts'
import type { Fault } from '../faults/index.ts'
import { MachineStallMonitor } from '../probes/machine-watch.ts'
import { isPostgresHost } from '../probes/postgres-query.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { WRITES_VIA_ALL_HOSTS_TIMEOUT_MS } from '../runner/timeouts.ts'
import type { RequestRecord } from '../workload/history.ts'
import {
  checkChangeLogsOnAllNodes,
  checkEnoughItemsToVerify,
  checkLiveUpdateDelivery,
  checkServedDuringFault,
  checkSteadyState
} from './common-checks.ts'

/** A fault that is repeated while customers shop, with its targets. Each trial is one row of the report's table. */
export interface FaultTrial {
  name: string
  /** Chooses the host to break before each round. Omit it if `fault` names its own hosts. */
  selectHost?: (context: ScenarioContext, round: number) => Promise<LabHostName>
  fault: (host: LabHostName) => Fault
  /** The requests that may fail. If omitted, failures are reported but not checked. */
  allowedFailures?: FailedRequestAllowance
  /**
   * The latency target for any customer action, including retries. If omitted, the wait is reported but not checked.
   */
  pauseMs?: number
  /** The target for the time from the last host's restart to the first response that involves a database. */
  servingWithinMs?: number
  holdMs?: number
  /**
   * Limits the number of rounds, for a trial whose rounds take minutes and whose behaviour another trial also checks.
   */
  times?: number
  /** Records the trial's own checks after each round, once the fault has been healed. */
  checkRound?: (context: ScenarioContext, round: FaultImpactRecord, host: LabHostName) => Promise<void> | void
}

/** One round's fault record, plus the machine's longest disk and CPU stalls during it, in milliseconds. */
type Round = FaultImpactRecord & ReturnType<MachineStallMonitor['getLongestStalls']> & { standstillMs: number }

interface TrialResult {
  trial: FaultTrial
  rounds: Round[]
  /** The requests of this trial's customers. */
  history: RequestRecord[]
}

/** The default number of rounds for a fault with a latency target. A fault without one is only reported, and needs fewer. */
const DEFAULT_ROUNDS = 5
const ROUNDS_WITHOUT_TARGET = 1
const CUSTOMERS = 20
/** The number of customers who share a list, like a household. */
const CUSTOMERS_PER_LIST = 2
const LISTS = CUSTOMERS / CUSTOMERS_PER_LIST
/**
 * The mean interval between a customer's offline periods, and their maximum length. They simulate the poor reception in
 * a supermarket with thick walls.
 */
const OFFLINE_PERIODS = { everyMs: 60_000, maxMs: 30_000 }
/**
 * A customer's think time between actions. With three requests per action, 20 customers send about 50 requests/s. Twice
 * that would saturate two CPUs.
 */
const THINK_MS = 1_000

/**
 * Runs and checks the trials selected by the run's settings, and adds their table to the report.
 * @param betweenRounds runs after each heal, to wait for anything besides the broken host that must recover before the
 * next fault
 */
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
    checkLiveUpdateDelivery(context)
    await checkChangeLogsOnAllNodes(context)
  } finally {
    stallMonitor.end()
    // Report the completed trials even if the run was interrupted.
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
  // Wait until every list is written through all servers and nodes, so that the fault affects them even on a slow
  // machine.
  const since = Date.now()
  const deadline = since + WRITES_VIA_ALL_HOSTS_TIMEOUT_MS
  while (countSpread(context, getCustomerRequests(context, prefix)) < LISTS && Date.now() < deadline)
    await context.pause(250)
  context.observe(`waited ${Date.now() - since} ms for each list to be written through all servers`)
  const rounds: Round[] = []
  const isRepeated = hasLatencyTarget(trial) || context.settings.times !== undefined
  const count = Math.min(isRepeated ? times : ROUNDS_WITHOUT_TARGET, trial.times ?? times)
  for (let round = 0; round < count; round += 1) {
    const host = (await trial.selectHost?.(context, round)) as LabHostName
    const record = await context.runFault(trial.fault(host), {
      displayName: trial.name,
      holdMs: trial.holdMs ?? 4_000,
      holdUntilServed: isSurvivable(trial),
      settleMs: 1_500
    })
    const stalls = stallMonitor.getLongestStalls(context.startedAt + record.atMs, Date.now())
    context.observe(`machine stalls: disk ${stalls.disk} ms, CPU ${stalls.processor} ms`)
    // Extend the record instead of copying it, because its customer measurements are updated when the workload ends.
    rounds.push(Object.assign(record, stalls, { standstillMs: 0 }))
    await trial.checkRound?.(context, record, host)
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

/** Returns 1 for PostgreSQL, where the primary takes all writes, and 2 for Galera. */
const countWritableNodes = ({ lab }: ScenarioContext) => (lab.hosts.some(isPostgresHost) ? 1 : 2)
const countSpread = (context: ScenarioContext, history: readonly RequestRecord[]) =>
  countListsWrittenViaManyHosts(history, countWritableNodes(context)).spread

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

const getRecoveryMs = (round: FaultImpactRecord) => round.servedAgainMs ?? Number.POSITIVE_INFINITY

function checkTrial(context: ScenarioContext, { trial, rounds, history }: TrialResult): void {
  const { ledger, verdict, evidence } = checkWriteDurability(history)
  const reads = checkReadConsistency(history)
  const { repeatedLogins } = measureSessionContinuity(history)
  context.checkInvariant(
    `${trial.name}: no write lost, duplicated, resurrected, altered or left undecided, no incorrect read, no login repeated`,
    verdict === 'good' && reads.wrong === 0 && reads.checked > 0 && repeatedLogins === 0 && ledger.unknown === 0,
    `${describeWriteCountsByKind(history)} acknowledged; ${ledger.lost} lost, ${ledger.twice} twice, ${ledger.back} back, ${ledger.altered} altered; ` +
      `${countUnconfirmedWrites(history)} writes had an attempt with an unknown outcome, of which ${ledger.unknown} stayed unknown; ${describeReadConsistency(reads)}; ${repeatedLogins} logins repeated. ${[...evidence, ...reads.examples].join('; ')}`
  )
  checkEnoughItemsToVerify(context, history, `${trial.name}: `)
  if (trial.allowedFailures !== undefined) {
    const failures = rounds.map(round => context.getFailedRequests(round))
    // Use the whole trial, so that failures after a round's window also count.
    const failed = history.filter(request => request.outcome !== 'ok')
    context.check(
      `${trial.name}: failed requests`,
      areFailuresWithinAllowance(trial.allowedFailures, failed, failures, CUSTOMERS),
      `${failures.map(({ length }) => length).join(', ')} (${describeFailedRequests(failed)})`
    )
  }
  // Check the probes too. Each opens a new connection and reaches any web server, whereas a customer's keep-alive
  // connection may avoid the broken one.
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
      `${pauses.join(', ')} ms; in that time the machine's disk and CPU stalled for ${rounds.map(round => round.standstillMs).join(', ')} ms; ` +
        `the longest was ${rounds[pauses.indexOf(Math.max(...pauses))]?.pauseDescription ?? 'not measured'}`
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
      'The last two columns are the longest stalls of the machine itself during the fault: of a 4 KB write (disk) and of a timer (CPU). ' +
      'These are observations, not proof that a failure is impossible.',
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
      const { ledger } = checkWriteDurability(history)
      const reads = checkReadConsistency(history)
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
        measureSessionContinuity(history).repeatedLogins,
        formatSpread(rounds.map(round => round.disk)),
        formatSpread(rounds.map(round => round.processor))
      ]
    })
  }
}
