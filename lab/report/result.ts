import { checkLedger, type WriteLedger } from '../checker/ledger.ts'
import { checkReads, type ReadReport } from '../checker/reads.ts'
import {
  countRequests,
  countSessions,
  countSuccessesBy,
  type RequestCounts,
  type SessionCounts
} from '../checker/statistics.ts'
import type { RequestRecord } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'

/**
 * A guarantee is what shoppers are promised: nothing is lost and nobody logs in again. A functional check is any other behaviour of
 * the cluster. A latency check compares a duration with its target, so its result depends on the machine.
 */
export type CheckKind = 'guarantee' | 'functional' | 'latency'

export interface CheckResult {
  claim: string
  holds: boolean
  evidence: string
  /** The kind of check. Results stored by release 1.0 lack it. */
  kind?: CheckKind
  /** Equals `kind === 'guarantee'`. Retained for backward compatibility of result.json. */
  isPromise: boolean
}

/** A missed latency target fails a run only with `--enforce-latency`. */
export const shouldFailRun = ({ holds, kind }: CheckResult, enforceLatency = false): boolean =>
  !holds && (kind !== 'latency' || enforceLatency)

/**
 * The timing and impact of one injected fault. Points in time are milliseconds since the start of the run. Null means
 * that nothing was measured.
 */
export interface FaultRecord {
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
  failedProbes: number
  failedRequests: number
  requests: number
}

export interface Measurement {
  name: string
  unit: string
  values: number[]
}

/** A scenario-specific table in the report. */
export interface ReportTable {
  title: string
  /** The note shown below the table. */
  note: string
  head: string[]
  rows: (string | number)[][]
}

export interface RunResult {
  scenario: string
  title: string
  source: string
  startedAt: string
  seconds: number
  requests: RequestCounts
  byServer: Record<string, number>
  byDatabaseNode: Record<string, number>
  byBalancer: Record<string, number>
  faults: FaultRecord[]
  ledger: WriteLedger & { verdict: string; evidence: string[] }
  sessions: SessionCounts
  reads: ReadReport
  figures: Measurement[]
  tables: ReportTable[]
  claims: CheckResult[]
  /** The command-line options that limited the run to a part of the scenario. Empty for a full run. */
  asked: string
  machine: string
  enforceLatency: boolean
  passed: boolean
}

export interface RunData {
  scenario: string
  title: string
  source: string
  startedAtMs: number
  endedAtMs: number
  history: readonly RequestRecord[]
  /** The operations on shared storage, if the scenario has any. */
  files: readonly FileOperationRecord[]
  faults: FaultRecord[]
  figures: Measurement[]
  tables: ReportTable[]
  claims: CheckResult[]
  asked: string
  machine: string
  enforceLatency: boolean
}

/** Builds the contents of result.json. A run passes if it has at least one check and no check fails it. */
export function summarizeRun(run: RunData): RunResult {
  const { ledger, verdict, evidence } = checkLedger(run.history)
  return {
    scenario: run.scenario,
    title: run.title,
    source: run.source,
    startedAt: new Date(run.startedAtMs).toISOString(),
    seconds: Math.round((run.endedAtMs - run.startedAtMs) / 1000),
    requests: countRequests(run.history),
    byServer: countSuccessesBy(run.history, 'server'),
    byDatabaseNode: countSuccessesBy(run.history, 'node'),
    byBalancer: countSuccessesBy(run.history, 'balancer'),
    faults: run.faults,
    ledger: { ...ledger, verdict, evidence },
    sessions: countSessions(run.history),
    reads: checkReads(run.history),
    figures: run.figures,
    tables: run.tables,
    claims: run.claims,
    asked: run.asked,
    machine: run.machine,
    enforceLatency: run.enforceLatency,
    passed: run.claims.length > 0 && !run.claims.some(check => shouldFailRun(check, run.enforceLatency))
  }
}
