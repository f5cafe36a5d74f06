import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  doSpansOverlap,
  findGapsOutsideFaults,
  findLongestGap,
  findLongestPause,
  hasDatabaseNode,
  type SteadyStateStats,
  type TimeSpan
} from '../checker/gaps.ts'
import { type LiveUpdateDelays, measureLiveUpdateDelays } from '../checker/live-updates.ts'
import { countSuccessesBy } from '../checker/statistics.ts'
import type { Fault } from '../faults/index.ts'
import { startPacketCapture } from '../probes/capture.ts'
import {
  type CheckKind,
  type CheckResult,
  type FaultRecord,
  type Measurement,
  type ReportTable,
  shouldFailRun
} from '../report/result.ts'
import type { LiveUpdateRecord, RequestRecord, WorkloadOptions } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'
import { startWorkloadProcess } from './customers.ts'
import { HOST_POLL_INTERVAL_MS, type Lab } from './lab.ts'
import type { Host } from './network.ts'
import { HEAL_TIMEOUT_MS, STATE_TIMEOUT_MS } from './timeouts.ts'
import { pollUntil } from './waiting.ts'

/** A fault that met fewer requests than this proves nothing. */
export const MIN_REQUESTS_PER_FAULT = 100

/** The run was ended from outside, by Ctrl-C. */
export class InterruptedError extends Error {}

/** Undefined where it failed: what was waited for and did not come is for a claim to tell. @throws Interrupted */
export const orUndefined = <T>(promise: Promise<T>): Promise<T | undefined> =>
  promise.catch(error => {
    if (error instanceof InterruptedError) throw error
    return undefined
  })

export interface FaultOptions {
  /** How long the fault lasts, from the moment it has been injected. */
  holdMs?: number
  /** Extends the fault until the cluster has failed over and serves customers, so that a slow machine gives the same result. */
  holdUntilServed?: boolean
  /** Between the heal and the end of what is measured: balancers and pools return to normal. */
  settleMs?: number
  /** Awaited after the heal, and still measured: what the heal sets off, such as an address that goes back. */
  afterHeal?: (() => Promise<void>) | undefined
  /** Distinguishes it from the same fault under other circumstances. */
  variant?: string
  /** What it is called in the report, where the same fault strikes one host and then another. */
  displayName?: string
  /** Asked for while the fault lasts: the moment at which the cluster has to be looked at. */
  duringFault?: () => Promise<void>
  /** With few requests it may meet nobody: whether it struck is then said, not claimed. */
  mayHaveNoEffect?: boolean
  /** Why it went as it did, for the class: said after what was observed. */
  explanation?: string
}

/** What the command line says of a run. */
export interface RunSettings {
  /** How often each fault is repeated, where a scenario repeats; undefined: as often as its figures ask for. */
  times?: number | undefined
  /** How long a soak lasts. */
  minutes?: number | undefined
  /** Once each, and only the faults that have a figure: for CI. */
  short?: boolean
  /** Missed latency targets fail the run. Only meaningful on a machine that does nothing else. */
  enforceLatency?: boolean
  /** Only the faults whose row holds this text, or one of several with a | between. */
  only?: string | undefined
}

/** What a scenario acts on: says what happens, breaks, measures, claims. Everything it starts ends with it. */
export class ScenarioContext {
  readonly lab: Lab
  readonly dir: string
  readonly startedAt = Date.now()
  /** Distinguishes this run's customers and items from earlier ones'. */
  readonly runId = this.startedAt.toString(36)
  readonly history: RequestRecord[] = []
  /** What open pages were told of changes, where several use a list. */
  readonly liveUpdates: LiveUpdateRecord[] = []
  /** Of scenarios with shared storage: what was written and read there. */
  readonly files: FileOperationRecord[] = []
  readonly faults: FaultRecord[] = []
  readonly claims: CheckResult[] = []
  readonly figures: Measurement[] = []
  readonly tables: ReportTable[] = []
  readonly signal: AbortSignal
  readonly settings: RunSettings
  #workloadCount = 0
  readonly #activeFaults = new Set<Fault>()
  /** When what was broken had been started again. Unix time, milliseconds. */
  readonly #restoredAt = new Map<FaultRecord, number>()
  readonly #reconfiguredHosts = new Set<Host>()
  readonly #cleanups: { description: string; undo: () => Promise<void> | void }[] = []
  #endWorkload: (() => Promise<void>) | undefined
  /** When customers shopped. */
  readonly #workloadSpans: TimeSpan[] = []
  /** What is said when the last request has ended. */
  readonly #deferredChecks: (() => void)[] = []

  constructor(lab: Lab, dir: string, signal: AbortSignal, settings: RunSettings) {
    this.lab = lab
    this.dir = dir
    this.signal = signal
    this.settings = settings
  }

  #print(label: string, text: string): void {
    const seconds = ((Date.now() - this.startedAt) / 1000).toFixed(1).padStart(6)
    console.log(`${seconds} s  ${label.padEnd(8)} ${text}`)
  }

  explain(text: string): void {
    this.#print('explain', text)
  }

  predict(text: string): void {
    this.#print('predict', text)
  }

  observe(text: string): void {
    this.#print('observe', text)
  }

  progress(text: string): void {
    this.#print('', text)
  }

  /** Records a functional check. `evidence` is what was observed, never what was expected. */
  check(description: string, holds: boolean, evidence: string): void {
    this.#recordCheck('functional', description, holds, evidence)
  }

  /** Records a guarantee to shoppers, such as that nothing is lost. A broken one has its own exit code. */
  checkInvariant(description: string, holds: boolean, evidence: string): void {
    this.#recordCheck('guarantee', description, holds, evidence)
  }

  /** Records a latency target. A miss is reported, and fails the run only with `--enforce-latency`. */
  checkLatency(description: string, holds: boolean, evidence: string): void {
    this.#recordCheck('latency', description, holds, evidence)
  }

  #recordCheck(kind: CheckKind, text: string, holds: boolean, evidence: string): void {
    const check: CheckResult = { claim: text, holds, evidence, kind, isPromise: kind === 'guarantee' }
    this.claims.push(check)
    const failureLabel = shouldFailRun(check, this.settings.enforceLatency) ? 'FAILS' : 'SLOW'
    this.#print(holds ? 'HOLDS' : failureLabel, `${text}. Seen: ${evidence}`)
  }

  /** A measured number for the report's table. */
  addMeasurement(measurement: Measurement): void {
    this.figures.push(measurement)
  }

  async pause(ms: number): Promise<void> {
    try {
      await sleep(ms, undefined, { signal: this.signal })
    } catch {
      throw new InterruptedError()
    }
  }

  /** @param everyMs longer where the answer costs several commands, which take much of the one machine's time */
  async waitFor(
    description: string,
    timeoutMs: number,
    condition: () => Promise<boolean>,
    intervalMs?: number
  ): Promise<number> {
    const poll = async () => {
      if (this.signal.aborted) throw new InterruptedError()
      return condition()
    }
    return pollUntil(description, timeoutMs, poll, intervalMs)
  }

  /** Whoever holds the address: waits until one does, and only one. @throws when it does not come to that in time */
  async waitForAddressHolder(address: string, hosts: readonly Host[]): Promise<Host> {
    let holders: Host[] = []
    await this.waitFor(`one of ${hosts.join(', ')} holds ${address}`, STATE_TIMEOUT_MS, async () => {
      holders = await this.lab.findAddressHolders(address, hosts)
      return holders.length === 1
    })
    return holders[0] as Host
  }

  /** Creates hosts anew with other settings, one after the other; at the end, if the lab stays up, they are as configured again. */
  async reconfigure(overrides: Record<string, string>, hosts: Host[]): Promise<void> {
    for (const host of hosts) this.#reconfiguredHosts.add(host)
    await this.lab.reconfigure(overrides, hosts)
  }

  /** Undone at the end, whatever happens until then, the latest first: what is changed without `break`. */
  addCleanup(description: string, undo: () => Promise<void> | void): void {
    this.#cleanups.unshift({ description, undo })
  }

  /** A table of the scenario's own for the report. */
  addTable(table: ReportTable): void {
    this.tables.push(table)
  }

  /**
   * Starts customers and probe inside the lab's network; returns when every customer has signed in.
   * @returns the prefix of these customers' names, which no other workload of the run has
   */
  async startWorkload(options: Partial<WorkloadOptions> = {}): Promise<string> {
    // c01, c02, … of the first workload, 2c01 of the second: names and items are the run's own.
    this.#workloadCount += 1
    const prefix = this.#workloadCount === 1 ? 'c' : `${this.#workloadCount}c`
    const workloadOptions: WorkloadOptions = {
      site: this.lab.site,
      run: this.runId,
      prefix,
      perList: 1,
      customers: 6,
      probeEveryMs: 20,
      thinkMs: 250,
      ...options
    }
    this.progress(
      `workload: ${workloadOptions.customers} customers${workloadOptions.perList > 1 ? `, ${workloadOptions.perList} on each list` : ''}, and a probe every ${workloadOptions.probeEveryMs} ms, through ${workloadOptions.site}`
    )
    const end = await startWorkloadProcess(this.lab, workloadOptions, join(this.dir, 'history.jsonl'), record => {
      if ('heard' in record) this.liveUpdates.push(record)
      else this.history.push(record)
    })
    const progressTimer = setInterval(() => this.#showProgress(), 5_000)
    this.#endWorkload = () => {
      this.#endWorkload = undefined
      clearInterval(progressTimer)
      return end()
    }
    this.#workloadSpans.push({ fromMs: Date.now(), toMs: Number.POSITIVE_INFINITY })
    return prefix
  }

  #showProgress(): void {
    const recent = this.history.filter(request => request.at > Date.now() - 5_000)
    const failedCount = recent.filter(request => request.outcome !== 'ok').length
    const formatCounts = (field: 'server' | 'node') =>
      Object.entries(countSuccessesBy(recent, field))
        .map(([name, count]) => `${name} ${count}`)
        .join(', ')
    this.#print(
      '',
      `… last 5 s: ${recent.length} requests, ${failedCount} failed · ${formatCounts('server') || 'nobody'} · ${formatCounts('node') || 'no database'}`
    )
  }

  /** Customers finish what they are doing and read their lists for the last time. */
  async stopWorkload(): Promise<void> {
    this.progress('workload ends: customers finish, final lists are read')
    const span = this.#workloadSpans.at(-1)
    if (span) span.toMs = Date.now()
    await this.#endWorkload?.()
    // Requests that were still under way when their fault's time was up have ended now, and may have taken longest; and what did
    // not serve again by then may have done so since.
    for (const record of this.faults) {
      Object.assign(record, this.#measureCustomers(this.startedAt + record.atMs, this.startedAt + record.untilMs))
      record.servedAgainMs ??= this.#measureRecoveryMs(this.#restoredAt.get(record) as number)
    }
    for (const runChecks of this.#deferredChecks.splice(0)) runChecks()
  }

  /** Waits with a verdict until the workload has ended: a request that a fault delayed may still be under way when it is healed. */
  deferChecks(runChecks: () => void): void {
    this.#deferredChecks.push(runChecks)
  }

  /** What the customers and the probe noticed while nothing was broken, settings that were changed meanwhile included. */
  measureSteadyState(): SteadyStateStats {
    return findGapsOutsideFaults(this.history, this.#workloadSpans, this.#getFaultSpans())
  }

  /** How soon others heard of a change while customers shopped, outside of a fault and as long after it. */
  measureLiveUpdates(withinMs: number): LiveUpdateDelays {
    const faults = this.#getFaultSpans().map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + withinMs }))
    const isCounted = (span: TimeSpan) =>
      this.#workloadSpans.some(({ fromMs, toMs }) => fromMs <= span.fromMs && span.toMs <= toMs) &&
      !faults.some(fault => doSpansOverlap(span, fault))
    return measureLiveUpdateDelays(this.history, this.liveUpdates, withinMs, isCounted)
  }

  #getFaultSpans(): TimeSpan[] {
    return this.faults.map(({ atMs, untilMs }) => ({ fromMs: this.startedAt + atMs, toMs: this.startedAt + untilMs }))
  }

  /** The customers' failed requests that touch a fault. */
  getFailedRequests({ atMs, untilMs }: FaultRecord): RequestRecord[] {
    const [from, to] = [this.startedAt + atMs, this.startedAt + untilMs]
    return this.history.filter(
      request =>
        request.who !== 'probe' && request.outcome !== 'ok' && request.at + request.ms >= from && request.at <= to
    )
  }

  /** Breaks, waits, heals, waits until all is well, and measures what the probe and the customers noticed. */
  async runFault(fault: Fault, options: FaultOptions = {}): Promise<FaultRecord> {
    const { holdMs = 5_000, settleMs = 2_000 } = options
    this.#print('BREAK', fault.name)
    this.#activeFaults.add(fault)
    const startedAt = Date.now()
    await fault.inject(this.lab)
    const injectedAt = Date.now()
    await options.duringFault?.()
    await this.pause(Math.max(0, holdMs - (Date.now() - injectedAt)))
    if (options.holdUntilServed) await this.#waitUntilServed(injectedAt)
    this.#print('heal', fault.name)
    const healingAt = Date.now()
    const restoredAt = await this.heal(fault)
    const healedAt = Date.now()
    await options.afterHeal?.()
    await this.pause(settleMs)
    const observedUntil = Date.now()
    if (fault.describeEffect) {
      const effect = await fault.describeEffect(this.lab)
      if (options.mayHaveNoEffect) this.observe(`${fault.name}: ${effect ?? 'no observable effect'}`)
      else this.check(`${fault.name}: the fault took effect`, effect !== undefined, effect ?? 'no observable effect')
    }
    const gap = findLongestGap(this.history, startedAt, observedUntil)
    const databaseGap = findLongestGap(this.history, startedAt, observedUntil, hasDatabaseNode)
    const record: FaultRecord = {
      name: options.displayName ?? (options.variant ? `${fault.name}, ${options.variant}` : fault.name),
      atMs: startedAt - this.startedAt,
      struckMs: injectedAt - this.startedAt,
      healingMs: healingAt - this.startedAt,
      healedMs: healedAt - this.startedAt,
      untilMs: observedUntil - this.startedAt,
      servedAgainMs: this.#measureRecoveryMs(restoredAt),
      longestGapMs: gap?.ms ?? null,
      gapAtMs: gap ? Math.round(gap.fromMs - this.startedAt) : null,
      longestDatabaseGapMs: databaseGap?.ms ?? null,
      databaseGapAtMs: databaseGap ? Math.round(databaseGap.fromMs - this.startedAt) : null,
      ...this.#measureCustomers(startedAt, observedUntil)
    }
    this.faults.push(record)
    this.#restoredAt.set(record, restoredAt)
    this.observe(
      `longest gap ${record.longestGapMs ?? '?'} ms, ${record.longestDatabaseGapMs ?? '?'} ms without a database, a customer waited ${record.longestPauseMs ?? '?'} ms at most; ` +
        `${record.failedProbes} probes and ${record.failedRequests} of the customers' requests failed, of ${record.requests}`
    )
    if (options.explanation) this.explain(options.explanation)
    return record
  }

  /** Returns without an error on timeout: `claimServedDuring` reports the failure. */
  async #waitUntilServed(sinceMs: number): Promise<void> {
    const isServed = async () => {
      const requests = this.history.filter(request => request.at > sinceMs)
      return (
        requests.length > MIN_REQUESTS_PER_FAULT &&
        requests.some(request => request.who !== 'probe' && request.outcome === 'ok')
      )
    }
    await orUndefined(this.waitFor('a customer is served', STATE_TIMEOUT_MS, isServed))
  }

  /** What was noticed by those whose requests touch the time between. Known for good only when the last of them has ended. */
  #measureCustomers(fromMs: number, untilMs: number) {
    const requests = this.history.filter(request => request.at + request.ms >= fromMs && request.at <= untilMs)
    const failed = requests.filter(request => request.outcome !== 'ok')
    const pause = findLongestPause(this.history, fromMs, untilMs)
    return {
      longestPauseMs: pause?.ms ?? null,
      pauseAtMs: pause ? Math.round(pause.fromMs - this.startedAt) : null,
      failedProbes: failed.filter(request => request.what === 'probe').length,
      failedRequests: failed.filter(request => request.what !== 'probe').length,
      requests: requests.length
    }
  }

  /** @returns when what was broken had been started again, and went on by itself */
  async heal(fault: Fault): Promise<number> {
    await fault.heal(this.lab)
    const restoredAt = Date.now()
    await sleep(HOST_POLL_INTERVAL_MS)
    await pollUntil(`${fault.name}: healed`, HEAL_TIMEOUT_MS, () => fault.isHealed(this.lab), HOST_POLL_INTERVAL_MS)
    this.#activeFaults.delete(fault)
    return restoredAt
  }

  /** Milliseconds from `fromMs` to the first answer to a probe that a database node had part in; null when none came. */
  #measureRecoveryMs(fromMs: number): number | null {
    const responseTimes = this.history
      .filter(request => request.what === 'probe' && request.outcome === 'ok' && request.node)
      .map(request => request.at + request.ms)
      .filter(at => at >= fromMs)
    return responseTimes.length > 0 ? Math.round(Math.min(...responseTimes) - fromMs) : null
  }

  /** Captures packets as `host` sees them until the returned function is called, which gives them as text. */
  async capture(host: Host, name: string, filter: string): Promise<() => Promise<string[]>> {
    const capture = await startPacketCapture(this.lab, host, join(this.dir, `${name}.pcap`), filter)
    this.addCleanup(`capture ${name}`, capture.end)
    return capture.read
  }

  /**
   * Ends the workload and heals everything, whatever happened before. Errors are told, not thrown.
   * @param staysUp the lab goes on after the run, so that its settings matter
   */
  async cleanUp(staysUp: boolean): Promise<void> {
    const tryStep = async (description: string, action: () => Promise<void> | void) => {
      try {
        await action()
      } catch (error) {
        console.error(`while cleaning up (${description}): ${error instanceof Error ? error.message : error}`)
      }
    }
    for (const fault of this.#activeFaults) {
      this.#print('heal', fault.name)
      await tryStep(fault.name, async () => void (await this.heal(fault)))
    }
    if (this.#endWorkload) await tryStep('workload', this.#endWorkload)
    for (const { description, undo } of this.#cleanups) await tryStep(description, undo)
    const hosts = [...this.#reconfiguredHosts]
    if (staysUp && hosts.length > 0) await tryStep('settings', () => this.lab.reconfigure({}, hosts))
  }
}
