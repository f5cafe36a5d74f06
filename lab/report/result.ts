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
  /** Missing in results that release 1.0 stored. */
  kind?: CheckKind
  /** Equals `kind === 'guarantee'`. Retained for backward compatibility of result.json. */
  isPromise: boolean
}

/** A missed latency target fails a run only with `--enforce-latency`. */
export const shouldFailRun = ({ holds, kind }: CheckResult, enforceLatency = false): boolean =>
  !holds && (kind !== 'latency' || enforceLatency)

/** Times are milliseconds since the start of the run; null where nothing was measured. */
export interface FaultRecord {
  name: string
  atMs: number
  /** It is complete from here on: on a busy machine the command that breaks something may take seconds. */
  struckMs: number
  healingMs: number
  healedMs: number
  /** Until when it was watched: the heal, and what a scenario gives the cluster to settle. */
  untilMs: number
  /** From the start of what had been broken to the first answer that a database node had part in. */
  servedAgainMs: number | null
  /** Longest time without a good answer to a probe, from the fault to the end of the heal. */
  longestGapMs: number | null
  gapAtMs: number | null
  /** The same for answers that name a database node: a web server may answer while its database does not. */
  longestDatabaseGapMs: number | null
  databaseGapAtMs: number | null
  /** Longest time that one action of a customer took, repetitions included. */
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

/** What a scenario shows in a table of its own. */
export interface ReportTable {
  title: string
  /** The sentence below it. */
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
  /** The options that made it a part of the experiment; empty for the whole. */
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
  /** What was written to shared storage and read from it, where a scenario has one. */
  files: readonly FileOperationRecord[]
  faults: FaultRecord[]
  figures: Measurement[]
  tables: ReportTable[]
  claims: CheckResult[]
  asked: string
  machine: string
  enforceLatency: boolean
}

/** A run passes when it has at least one claim and none fails it. */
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
