import { type Allowance, describeFailures, mayFail } from '../checker/failures.ts'
import { checkLedger } from '../checker/ledger.ts'
import { checkReads, describeReads } from '../checker/reads.ts'
import {
  countSessions,
  countSpreadLists,
  countUnanswered,
  countWrites,
  describeWrites,
  median
} from '../checker/statistics.ts'
import type { Fault } from '../faults/index.ts'
import { MachineWatch } from '../probes/machine-watch.ts'
import { isPostgres } from '../probes/postgres.ts'
import type { FaultRecord } from '../report/result.ts'
import type { Stage } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import { WRITES_SPREAD } from '../runner/timeouts.ts'
import type { Line } from '../workload/history.ts'
import { claimCalm, claimHeard, claimMuchCompared, claimNumbered, claimServedDuring } from './common-checks.ts'

/** One row of the table: a fault, repeated while customers shop, and the figures that it is held to. */
export interface Trial {
  row: string
  /** Whom it strikes, asked before each repetition; `fault` knows it by itself otherwise. */
  host?: (stage: Stage, round: number) => Promise<Host>
  fault: (host: Host) => Fault
  /** Absent: shown, not judged. */
  failed?: Allowance
  /** The longest that any action of a customer may take, repetitions included. Absent: shown, not judged. */
  pauseMs?: number
  /** From the last machine's start to the first answer that a database had part in. */
  servingWithinMs?: number
  holdMs?: number
  /** At most so often, although it has a figure: where each repetition takes minutes and the same is judged in another row. */
  times?: number
}

/** What one repetition showed; and meanwhile the longest wait of the machine's disk and processor, in milliseconds. */
type Round = FaultRecord & ReturnType<MachineWatch['longest']> & { standstillMs: number }

interface Outcome {
  trial: Trial
  rounds: Round[]
  /** The lines of this trial's customers. */
  history: Line[]
}

/** Repetitions that the figures ask for; a fault without a figure is shown, not judged, and needs fewer. */
const TIMES = 5
const TIMES_WITHOUT_FIGURE = 1
const CUSTOMERS = 20
/** People who shop for one household. */
const PER_LIST = 2
const LISTS = CUSTOMERS / PER_LIST
/** As in a supermarket with thick walls. */
const LOST_SIGNAL = { everyMs: 60_000, maxMs: 30_000 }
/** With the three requests of an action this makes about 50 requests/s of 20 customers; twice as many keep two processors busy. */
const THINK_MS = 1_000

/** @param betweenRounds awaited after each heal: what must be whole again before the next fault, besides the broken host */
export async function runTrials(
  stage: Stage,
  trials: readonly Trial[],
  betweenRounds?: (stage: Stage) => Promise<unknown>
): Promise<void> {
  const { short = false, only = '' } = stage.settings
  const times = stage.settings.times ?? (short ? 1 : TIMES)
  const chosen = trials.filter(
    trial => (hasFigure(trial) || !short) && only.split('|').some(part => trial.row.includes(part))
  )
  if (chosen.length === 0) throw new Error(`no fault's name holds "${only}"`)
  const outcomes: Outcome[] = []
  const watch = new MachineWatch(stage.lab)
  stage.explain(
    `${chosen.length} faults, those with a figure ${times} times each, while ${CUSTOMERS} customers shop, ${PER_LIST} on each list; every list that is read is compared with what was acknowledged`
  )
  try {
    for (const [index, trial] of chosen.entries()) {
      stage.predict(`${index + 1} of ${chosen.length}: ${trial.row}. ${describeFigures(trial)}`)
      const outcome = await runTrial(stage, trial, times, watch, betweenRounds)
      outcomes.push(outcome)
      judge(stage, outcome)
    }
    claimCalm(stage)
    claimHeard(stage)
    await claimNumbered(stage)
  } finally {
    watch.end()
    // What was measured before an interruption is worth showing.
    stage.table(toTable(outcomes))
  }
}

const hasFigure = ({ pauseMs, servingWithinMs }: Trial) => (pauseMs ?? servingWithinMs) !== undefined
/** A fault with a target for its pause must not stop the service. */
const isSurvivable = ({ pauseMs }: Trial) => pauseMs !== undefined

async function runTrial(
  stage: Stage,
  trial: Trial,
  times: number,
  watch: MachineWatch,
  betweenRounds?: (stage: Stage) => Promise<unknown>
): Promise<Outcome> {
  const prefix = await stage.startWorkload({
    customers: CUSTOMERS,
    perList: PER_LIST,
    thinkMs: THINK_MS,
    lostSignal: LOST_SIGNAL
  })
  await stage.pause(2_000)
  // A fault strikes lists that really are in use everywhere, however slow the machine.
  const since = Date.now()
  const spreadBy = since + WRITES_SPREAD
  while (countSpread(stage, linesOf(stage, prefix)) < LISTS && Date.now() < spreadBy) await stage.pause(250)
  stage.observe(`waited ${Date.now() - since} ms for each list to be written everywhere`)
  const rounds: Round[] = []
  const count = Math.min(times, trial.times ?? (hasFigure(trial) ? times : TIMES_WITHOUT_FIGURE))
  for (let round = 0; round < count; round += 1) {
    const fault = trial.fault((await trial.host?.(stage, round)) as Host)
    const record = await stage.break(fault, {
      as: trial.row,
      holdMs: trial.holdMs ?? 4_000,
      holdUntilServed: isSurvivable(trial),
      settleMs: 1_500
    })
    const machine = watch.longest(stage.startedAt + record.atMs, Date.now())
    stage.observe(`the machine itself: a write waited ${machine.disk} ms for the disk, a timer ${machine.processor} ms`)
    // The same object: what its customers noticed is known for good when the workload has ended.
    rounds.push(Object.assign(record, machine, { standstillMs: 0 }))
    await betweenRounds?.(stage)
  }
  await stage.stopWorkload()
  for (const round of rounds) {
    const from = stage.startedAt + (round.pauseAtMs ?? round.atMs)
    const { disk, processor } = watch.longest(from, from + (round.longestPauseMs ?? 0))
    round.standstillMs = disk + processor
  }
  return { trial, rounds, history: linesOf(stage, prefix) }
}

const linesOf = (stage: Stage, prefix: string) => stage.history.filter(line => line.who.startsWith(prefix))

/** Of PostgreSQL one node takes all writes. */
const writtenNodes = ({ lab }: Stage) => (lab.hosts.some(isPostgres) ? 1 : 2)
const countSpread = (stage: Stage, history: readonly Line[]) => countSpreadLists(history, writtenNodes(stage)).spread

function describeFigures({ failed, pauseMs, servingWithinMs }: Trial): string {
  const figures = [
    failed === undefined ? '' : `failed requests: ${failed === 'in flight' ? 'only those in flight' : failed}`,
    pauseMs === undefined ? '' : `longest pause ${pauseMs} ms`,
    servingWithinMs === undefined ? '' : `serving within ${servingWithinMs / 1000} s`
  ].filter(Boolean)
  return figures.length > 0 ? `Figures: ${figures.join(', ')}` : 'No figure is set'
}

const servingMs = (round: FaultRecord) => round.servedAgainMs ?? Number.POSITIVE_INFINITY

function judge(stage: Stage, { trial, rounds, history }: Outcome): void {
  const { ledger, verdict, evidence } = checkLedger(history)
  const reads = checkReads(history)
  const { repeatedLogins } = countSessions(history)
  stage.promise(
    `${trial.row}: nothing lost, nothing twice, nothing back, nothing altered, no list read otherwise, no login repeated, no write left undecided`,
    verdict === 'good' && reads.wrong === 0 && reads.checked > 0 && repeatedLogins === 0 && ledger.unknown === 0,
    `${describeWrites(history)} acknowledged; ${ledger.lost} lost, ${ledger.twice} twice, ${ledger.back} back, ${ledger.altered} altered; ` +
      `${countUnanswered(history)} writes without an answer, of which ${ledger.unknown} stayed so; ${describeReads(reads)}; ${repeatedLogins} logins repeated. ${[...evidence, ...reads.examples].join('; ')}`
  )
  claimMuchCompared(stage, history, `${trial.row}: `)
  if (trial.failed !== undefined) {
    const failures = rounds.map(round => stage.failuresOf(round))
    // Of the whole trial, so that what failed after a repetition's time was up counts too.
    const bad = history.filter(line => line.outcome !== 'ok')
    stage.claim(
      `${trial.row}: failed requests`,
      mayFail(trial.failed, bad, failures, CUSTOMERS),
      `${failures.map(({ length }) => length).join(', ')} (${describeFailures(bad)})`
    )
  }
  // On connections of their own, through whichever web server has its turn: a customer's kept one may spare a sick server.
  if (trial.failed === 0) {
    const probes = rounds.map(round => round.failedProbes)
    stage.claim(
      `${trial.row}: every look at the probe's list is answered with it`,
      probes.every(count => count === 0),
      `${probes.join(', ')} failed`
    )
  }
  const spread = countSpread(stage, history)
  stage.claim(
    `${trial.row}: each list was written by ${PER_LIST} customers through both web servers${writtenNodes(stage) > 1 ? ' and both database nodes' : ''}`,
    spread === LISTS,
    `${spread} of ${LISTS} lists`
  )
  if (isSurvivable(trial)) claimServedDuring(stage, trial.row, rounds)
  const { pauseMs, servingWithinMs } = trial
  if (pauseMs !== undefined) {
    const pauses = rounds.map(round => round.longestPauseMs ?? Number.POSITIVE_INFINITY)
    stage.claimLatency(
      `${trial.row}: no shopper waits longer than ${pauseMs} ms`,
      pauses.every(ms => ms <= pauseMs),
      `${pauses.join(', ')} ms; in that time disk and processor of the one machine stood still for ${rounds.map(round => round.standstillMs).join(', ')} ms`
    )
  }
  if (servingWithinMs !== undefined) {
    const delays = rounds.map(servingMs)
    const evidence = `${delays.join(', ')} ms after the last machine's start`
    stage.claim(`${trial.row}: service returns without manual steps`, delays.every(Number.isFinite), evidence)
    stage.claimLatency(
      `${trial.row}: serving again within ${servingWithinMs / 1000} s of the last machine's start`,
      delays.every(ms => ms <= servingWithinMs),
      evidence
    )
  }
}

function toTable(outcomes: readonly Outcome[]) {
  const spread = (values: number[]) => {
    const known = values.filter(Number.isFinite)
    return known.length > 0 ? `${Math.round(median(known))} / ${Math.max(...known)}` : '–'
  }
  return {
    title: 'What a shopper noticed',
    note:
      `Median / worst. ${CUSTOMERS} customers, ${PER_LIST} on each list, about 50 requests/s, and a look at a list every 20 ms, on one machine that runs all the hosts. ` +
      'The last two columns are the longest waits of the machine itself meanwhile: a 4 KB write for the disk, a timer for a processor. ' +
      'It says what was tried and what was seen. It does not say what can never happen: see the notes on Galera.',
    head: [
      'fault',
      'times',
      'failed requests',
      'figure',
      'longest pause of a shopper, ms',
      'figure',
      'writes acknowledged',
      'lost / twice / back / altered',
      'wrong reads',
      'logins repeated',
      'the disk stood still, ms',
      'the processor, ms'
    ],
    rows: outcomes.map(({ trial, rounds, history }) => {
      const { ledger } = checkLedger(history)
      const reads = checkReads(history)
      const isPowerCut = trial.servingWithinMs !== undefined
      return [
        trial.row,
        rounds.length,
        isPowerCut ? '–' : spread(rounds.map(round => round.failedRequests)),
        trial.failed ?? '–',
        isPowerCut
          ? `serving again after ${spread(rounds.map(servingMs))}`
          : spread(rounds.map(round => round.longestPauseMs ?? Number.NaN)),
        trial.pauseMs ?? trial.servingWithinMs ?? '–',
        countWrites(history),
        `${ledger.lost} / ${ledger.twice} / ${ledger.back} / ${ledger.altered}`,
        `${reads.wrong} of ${reads.checked}`,
        countSessions(history).repeatedLogins,
        spread(rounds.map(round => round.disk)),
        spread(rounds.map(round => round.processor))
      ]
    })
  }
}
