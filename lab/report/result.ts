import { checkReadConsistency, type ReadConsistencyReport } from '../checker/reads.ts'
import {
  countRequestsByOutcome,
  countSuccessesPerHost,
  measureSessionContinuity,
  type RequestOutcomeCounts,
  type SessionContinuityStats
} from '../checker/statistics.ts'
import { checkWriteDurability, type WriteDurabilityCounts } from '../checker/write-durability.ts'
import type { RequestRecord } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'

/**
 * A guarantee is what shoppers are promised: nothing is lost and nobody logs in again. A functional check is any other behaviour of
 * the cluster. A latency check compares a duration with its target, so its result depends on the machine.
 */
export type ScenarioCheckKind = 'guarantee' | 'functional' | 'latency'

export interface ScenarioCheckResult {
  claim: string
  holds: boolean
  evidence: string
  /** The kind of check. Results stored by release 1.0 lack it. */
  kind?: ScenarioCheckKind
  /** Equals `kind === 'guarantee'`. Retained for backward compatibility of result.json. */
  isPromise: boolean
}

/** A missed latency target fails a run only with `--enforce-latency`. */
export const doesCheckFailScenario = ({ holds, kind }: ScenarioCheckResult, enforceLatency = false): boolean =>
  !holds && (kind !== 'latency' || enforceLatency)

/**
 * The timing and impact of one injected fault. Points in time are milliseconds since the start of the run. Null means
 * that nothing was measured.
 */
export interface FaultImpactRecord {
  name: string
  atMs: number
  /** The time at which injection completed. On a busy machine, the command that injects a fault may take seconds. */
  struckMs: number
  healingMs: number
  healedMs: number
  /** The end of the observation window: after healing and the settling time that the scenario allows. */
  untilMs: number
  /** The time from restarting the broken hosts to the first response that involved a database node. */
  servedAgainMs: number | null
  /** The longest time without a successful probe, from the fault to the end of the observation window. */
  longestGapMs: number | null
  gapAtMs: number | null
  /**
   * The longest time without a probe that reached a database node. A web server may respond while its database does
   * not.
   */
  longestDatabaseGapMs: number | null
  databaseGapAtMs: number | null
  /** The longest time that one customer action took, including retries. */
  longestPauseMs: number | null
  pauseAtMs: number | null
  /** Describes the request that ended that pause. Results stored by release 1.2 lack it. */
  pauseDescription?: string | undefined
  failedProbes: number
  failedRequests: number
  requests: number
}

export interface LabMeasurementSeries {
  name: string
  unit: string
  values: number[]
}

/** A scenario-specific table in the report. */
export interface ScenarioReportTable {
  title: string
  /** The note shown below the table. */
  note: string
  head: string[]
  rows: (string | number)[][]
}

export interface ScenarioRunSummary {
  scenario: string
  title: string
  source: string
  startedAt: string
  seconds: number
  requests: RequestOutcomeCounts
  byServer: Record<string, number>
  byDatabaseNode: Record<string, number>
  byBalancer: Record<string, number>
  faults: FaultImpactRecord[]
  ledger: WriteDurabilityCounts & { verdict: string; evidence: string[] }
  sessions: SessionContinuityStats
  reads: ReadConsistencyReport
  figures: LabMeasurementSeries[]
  tables: ScenarioReportTable[]
  claims: ScenarioCheckResult[]
  /** The command-line options that limited the run to a part of the scenario. Empty for a full run. */
  asked: string
  /** The version in package.json at the time of the run. Results stored before 1.2.0 lack it. */
  release?: string
  machine: string
  enforceLatency: boolean
  passed: boolean
}

export interface RawScenarioRunData {
  scenario: string
  title: string
  source: string
  startedAtMs: number
  endedAtMs: number
  history: readonly RequestRecord[]
  /** The operations on shared storage, if the scenario has any. */
  files: readonly FileOperationRecord[]
  faults: FaultImpactRecord[]
  figures: LabMeasurementSeries[]
  tables: ScenarioReportTable[]
  claims: ScenarioCheckResult[]
  asked: string
  release?: string
  machine: string
  enforceLatency: boolean
}

/**
 * Sums a column over the control rows of the table that `compareCausalReadsOnAndOff` adds: those with causal reads off. Returns
 * 0 for a run without that table.
 */
export function countInControlRun({ tables = [] }: ScenarioRunSummary, column: string): number {
  const table = tables.find(({ head }) => head.includes('stale'))
  if (!table) return 0
  const index = table.head.indexOf(column)
  return table.rows.filter(([, setting]) => setting === 'off').reduce((sum, row) => sum + Number(row[index]), 0)
}

/** Builds the contents of result.json. A run passes if it has at least one check and no check fails it. */
export function summarizeScenarioRun(run: RawScenarioRunData): ScenarioRunSummary {
  const { ledger, verdict, evidence } = checkWriteDurability(run.history)
  return {
    scenario: run.scenario,
    title: run.title,
    source: run.source,
    startedAt: new Date(run.startedAtMs).toISOString(),
    seconds: Math.round((run.endedAtMs - run.startedAtMs) / 1000),
    requests: countRequestsByOutcome(run.history),
    byServer: countSuccessesPerHost(run.history, 'server'),
    byDatabaseNode: countSuccessesPerHost(run.history, 'node'),
    byBalancer: countSuccessesPerHost(run.history, 'balancer'),
    faults: run.faults,
    ledger: { ...ledger, verdict, evidence },
    sessions: measureSessionContinuity(run.history),
    reads: checkReadConsistency(run.history),
    figures: run.figures,
    tables: run.tables,
    claims: run.claims,
    asked: run.asked,
    release: run.release,
    machine: run.machine,
    enforceLatency: run.enforceLatency,
    passed: run.claims.length > 0 && !run.claims.some(check => doesCheckFailScenario(check, run.enforceLatency))
  }
}
