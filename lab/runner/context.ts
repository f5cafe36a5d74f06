import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  didRequestReachDatabase,
  doIntervalsOverlap,
  findGapsOutsideFaults,
  findLongestAvailabilityGap,
  findLongestCustomerWait,
  type SteadyStateStats,
  type TimeInterval
} from '../checker/availability-gaps.ts'
import { type LiveUpdateDelays, measureLiveUpdateDelays } from '../checker/live-updates.ts'
import { countSuccessesPerHost } from '../checker/statistics.ts'
import type { Fault } from '../faults/index.ts'
import { startPacketCapture } from '../probes/packet-capture.ts'
import {
  doesCheckFailScenario,
  type FaultImpactRecord,
  type LabMeasurementSeries,
  type ScenarioCheckKind,
  type ScenarioCheckResult,
  type ScenarioReportTable
} from '../report/result.ts'
import type { LiveUpdateRecord, RequestRecord, ShopperWorkloadOptions } from '../workload/history.ts'
import type { FileOperationRecord } from '../workload/storage.ts'
import { LAB_HOST_POLL_INTERVAL_MS, type LabCluster } from './lab.ts'
import type { LabHostName } from './network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS, HOST_RECOVERY_TIMEOUT_MS } from './timeouts.ts'
import { pollUntil } from './waiting.ts'
import { startWorkloadProcess } from './workload-process.ts'

/** The threshold for the number of requests that overlap a fault. A fault that overlaps fewer proves nothing. */
export const MIN_REQUESTS_PER_FAULT = 100

/** Thrown when a run is interrupted by Ctrl-C. */
export class LabInterruptedError extends Error {}

/**
 * Resolves to undefined if the promise rejects, so that a check can report a wait that timed out.
 * @throws LabInterruptedError, which is never swallowed
 */
export const orUndefined = <T>(promise: Promise<T>): Promise<T | undefined> =>
  promise.catch(error => {
    if (error instanceof LabInterruptedError) throw error
    return undefined
  })

export interface FaultInjectionOptions {
  /** The fault's duration, counted from the end of its injection. */
  holdMs?: number
  /** Extends the fault until the cluster has failed over and serves customers, so that a slow machine gives the same result. */
  holdUntilServed?: boolean
  /** The time after healing that is still measured, while balancers and pools return to normal. */
  settleMs?: number
  /**
   * Runs after healing, within the measured window. Use it to wait for an effect of healing, such as an address failing
   * back.
   */
  afterHeal?: (() => Promise<void>) | undefined
  /** A suffix for the fault's name that distinguishes it from the same fault under other conditions. */
  variant?: string
  /** Replaces the fault's name in the report, to group rounds that hit different hosts. */
  displayName?: string
  /** Runs while the fault is active, to inspect the cluster. */
  duringFault?: () => Promise<void>
  /** Only prints the fault's effect instead of checking it. Under a light load, a fault may affect no request. */
  mayHaveNoEffect?: boolean
  /** An explanation of the result for students, printed after the observations. */
  explanation?: string
}

/** The command-line options of a run. */
export interface ScenarioCliOptions {
  /** The number of rounds per fault, in scenarios that repeat faults. Defaults to the scenario's own number. */
  times?: number | undefined
  /** The duration of the soak scenario. */
  minutes?: number | undefined
  /** Runs only the faults that have a latency target, once each. Intended for CI. */
  short?: boolean
  /** Missed latency targets fail the run. Only meaningful on a machine that does nothing else. */
  enforceLatency?: boolean
  /** Runs only the faults whose name contains this text. Separate alternatives with `|`. */
  only?: string | undefined
}

/**
 * The API that a scenario uses to print its progress, run workloads and faults, and record checks. `cleanUp` stops
 * everything that it started.
 */
export class ScenarioContext {
  readonly lab: LabCluster
  readonly dir: string
  readonly startedAt = Date.now()
  /** Distinguishes this run's customers and items from those of earlier runs. */
  readonly runId = this.startedAt.toString(36)
  readonly history: RequestRecord[] = []
  /** The live updates that the members of shared lists received. */
  readonly liveUpdates: LiveUpdateRecord[] = []
  /** The file operations of a scenario with shared storage. */
  readonly files: FileOperationRecord[] = []
  readonly faults: FaultImpactRecord[] = []
  readonly claims: ScenarioCheckResult[] = []
  readonly figures: LabMeasurementSeries[] = []
  readonly tables: ScenarioReportTable[] = []
  readonly signal: AbortSignal
  readonly settings: ScenarioCliOptions
  #workloadCount = 0
  readonly #activeFaults = new Set<Fault>()
  readonly #reconfiguredHosts = new Set<LabHostName>()
  readonly #cleanups: { description: string; undo: () => Promise<void> | void }[] = []
  #endWorkload: (() => Promise<void>) | undefined
  /** The periods in which a workload ran. */
  readonly #workloadSpans: TimeInterval[] = []
  /** The checks to run after the last request has ended. */
  readonly #deferredChecks: (() => void)[] = []

  constructor(lab: LabCluster, dir: string, signal: AbortSignal, settings: ScenarioCliOptions) {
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

  #recordCheck(kind: ScenarioCheckKind, text: string, holds: boolean, evidence: string): void {
    const check: ScenarioCheckResult = { claim: text, holds, evidence, kind, isPromise: kind === 'guarantee' }
    this.claims.push(check)
    const failureLabel = doesCheckFailScenario(check, this.settings.enforceLatency) ? 'FAILS' : 'SLOW'
    this.#print(holds ? 'HOLDS' : failureLabel, `${text}. Seen: ${evidence}`)
  }

  /** Adds a measurement to the report. */
  addMeasurement(measurement: LabMeasurementSeries): void {
    this.figures.push(measurement)
  }

  async pause(ms: number): Promise<void> {
    try {
      await sleep(ms, undefined, { signal: this.signal })
    } catch {
      throw new LabInterruptedError()
    }
  }

  /**
   * Polls until `condition` holds, and returns the wait in milliseconds. Throws on timeout or interruption.
   * @param intervalMs use a longer interval if the condition runs several commands, which load the shared machine
   */
  async waitFor(
    description: string,
    timeoutMs: number,
    condition: () => Promise<boolean>,
    intervalMs?: number
  ): Promise<number> {
    const poll = async () => {
      if (this.signal.aborted) throw new LabInterruptedError()
      return condition()
    }
    return pollUntil(description, timeoutMs, poll, intervalMs)
  }

  /** Waits until exactly one of `hosts` holds the IP address, and returns that host. Throws on timeout. */
  async waitForAddressHolder(address: string, hosts: readonly LabHostName[]): Promise<LabHostName> {
    let holders: LabHostName[] = []
    await this.waitFor(`one of ${hosts.join(', ')} holds ${address}`, CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
      holders = await this.lab.findAddressHolders(address, hosts)
      return holders.length === 1
    })
    return holders[0] as LabHostName
  }

  /**
   * Waits until `master` has taken the web virtual IP from `backup`, which holds it for a moment if it starts first.
   * That move resets the connections in flight, so customers must not start before it.
   */
  async waitForPreemption(master: LabHostName, backup: LabHostName): Promise<void> {
    await this.waitFor(`${master} alone holds the virtual IP`, CLUSTER_STATE_WAIT_TIMEOUT_MS, async () => {
      const holders = await this.lab.findAddressHolders(this.lab.webVirtualAddress, [master, backup])
      return holders.length === 1 && holders[0] === master
    })
  }

  /**
   * Recreates hosts with other settings, one at a time. If the lab stays up after the run, their original settings are
   * restored.
   */
  async reconfigure(overrides: Record<string, string>, hosts: LabHostName[]): Promise<void> {
    for (const host of hosts) this.#reconfiguredHosts.add(host)
    await this.lab.reconfigure(overrides, hosts)
  }

  /** Registers a cleanup for a change made outside `runFault`. Cleanups always run at the end, in reverse order. */
  addCleanup(description: string, undo: () => Promise<void> | void): void {
    this.#cleanups.unshift({ description, undo })
  }

  /** Adds a scenario-specific table to the report. */
  addTable(table: ScenarioReportTable): void {
    this.tables.push(table)
  }

  /**
   * Starts the customers and the probe inside the lab's network, and resolves when every customer has signed in.
   * @returns the prefix of these customers' names, which is unique within the run
   */
  async startWorkload(options: Partial<ShopperWorkloadOptions> = {}): Promise<string> {
    // The first workload's customers are c01, c02, …, the second's 2c01, …, so that names and items are unique within
    // the run.
    this.#workloadCount += 1
    const prefix = this.#workloadCount === 1 ? 'c' : `${this.#workloadCount}c`
    const workloadOptions: ShopperWorkloadOptions = {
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
      Object.entries(countSuccessesPerHost(recent, field))
        .map(([name, count]) => `${name} ${count}`)
        .join(', ')
    this.#print(
      '',
      `… last 5 s: ${recent.length} requests, ${failedCount} failed · ${formatCounts('server') || 'nobody'} · ${formatCounts('node') || 'no database'}`
    )
  }

  /**
   * Stops the workload and runs the deferred checks. Customers first finish their current action and read their final
   * lists.
   */
  async stopWorkload(): Promise<void> {
    this.progress('workload ends: customers finish, final lists are read')
    const span = this.#workloadSpans.at(-1)
    if (span) span.toMs = Date.now()
    await this.#endWorkload?.()
    // Measure again: requests that outlasted their fault's window have ended now, and may have been the slowest.
    for (const record of this.faults) {
      Object.assign(record, this.#measureCustomers(this.startedAt + record.atMs, this.startedAt + record.untilMs))
    }
    for (const runChecks of this.#deferredChecks.splice(0)) runChecks()
  }

  /**
   * Defers checks until the workload has ended, because a request delayed by a fault may still be in flight after
   * healing.
   */
  deferChecks(runChecks: () => void): void {
    this.#deferredChecks.push(runChecks)
  }

  /** Returns the gaps, waits and failures outside of faults, while a workload ran. */
  measureSteadyState(): SteadyStateStats {
    return findGapsOutsideFaults(this.history, this.#workloadSpans, this.#getFaultSpans())
  }

  /** Measures live update delays while the workload ran, excluding each fault and the `withinMs` after it. */
  measureLiveUpdates(withinMs: number): LiveUpdateDelays {
    const faults = this.#getFaultSpans().map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + withinMs }))
    const isCounted = (span: TimeInterval) =>
      this.#workloadSpans.some(({ fromMs, toMs }) => fromMs <= span.fromMs && span.toMs <= toMs) &&
      !faults.some(fault => doIntervalsOverlap(span, fault))
    return measureLiveUpdateDelays(this.history, this.liveUpdates, withinMs, isCounted)
  }

  #getFaultSpans(): TimeInterval[] {
    return this.faults.map(({ atMs, untilMs }) => ({ fromMs: this.startedAt + atMs, toMs: this.startedAt + untilMs }))
  }

  /** Returns the customers' failed requests that overlap a fault. */
  getFailedRequests({ atMs, untilMs }: FaultImpactRecord): RequestRecord[] {
    const [from, to] = [this.startedAt + atMs, this.startedAt + untilMs]
    return this.history.filter(
      request =>
        request.who !== 'probe' && request.outcome !== 'ok' && request.at + request.ms >= from && request.at <= to
    )
  }

  /**
   * Injects a fault, holds it, heals it, waits until the site serves again, and records the fault's effect on the probe
   * and the customers.
   */
  async runFault(fault: Fault, options: FaultInjectionOptions = {}): Promise<FaultImpactRecord> {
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
    await this.#waitUntilRecovered(restoredAt)
    await this.pause(settleMs)
    const observedUntil = Date.now()
    if (fault.describeEffect) {
      const effect = await fault.describeEffect(this.lab)
      if (options.mayHaveNoEffect) this.observe(`${fault.name}: ${effect ?? 'no observable effect'}`)
      else this.check(`${fault.name}: the fault took effect`, effect !== undefined, effect ?? 'no observable effect')
    }
    const gap = findLongestAvailabilityGap(this.history, startedAt, observedUntil)
    const databaseGap = findLongestAvailabilityGap(this.history, startedAt, observedUntil, didRequestReachDatabase)
    const record: FaultImpactRecord = {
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
    this.observe(
      `longest gap ${record.longestGapMs ?? '?'} ms, ${record.longestDatabaseGapMs ?? '?'} ms without a database, a customer waited ${record.longestPauseMs ?? '?'} ms at most; ` +
        `${record.failedProbes} probes and ${record.failedRequests} of the customers' requests failed, of ${record.requests}`
    )
    if (options.explanation) this.explain(options.explanation)
    return record
  }

  /** Waits until a customer has been served. A timeout does not throw, because `checkServedDuringFault` reports it. */
  async #waitUntilServed(sinceMs: number): Promise<void> {
    const isServed = async () => {
      const requests = this.history.filter(request => request.at > sinceMs)
      return (
        requests.length > MIN_REQUESTS_PER_FAULT &&
        requests.some(request => request.who !== 'probe' && request.outcome === 'ok')
      )
    }
    await orUndefined(this.waitFor('a customer is served', CLUSTER_STATE_WAIT_TIMEOUT_MS, isServed))
  }

  /**
   * Waits until a probe has reached a database node. Healthy hosts are not enough: pgpool reattaches a restarted primary
   * seconds later. A timeout does not throw, because the checks report a missing `servedAgainMs`.
   */
  async #waitUntilRecovered(sinceMs: number): Promise<void> {
    const hasRecovered = async () => this.#measureRecoveryMs(sinceMs) !== null
    await orUndefined(this.waitFor('a probe reaches a database', HOST_RECOVERY_TIMEOUT_MS, hasRecovered))
  }

  /** Measures the requests that overlap the interval. The result is final only after the last of them has ended. */
  #measureCustomers(fromMs: number, untilMs: number) {
    const requests = this.history.filter(request => request.at + request.ms >= fromMs && request.at <= untilMs)
    const failed = requests.filter(request => request.outcome !== 'ok')
    const pause = findLongestCustomerWait(this.history, fromMs, untilMs)
    return {
      longestPauseMs: pause?.ms ?? null,
      pauseAtMs: pause ? Math.round(pause.fromMs - this.startedAt) : null,
      pauseDescription: pause?.description,
      failedProbes: failed.filter(request => request.what === 'probe').length,
      failedRequests: failed.filter(request => request.what !== 'probe').length,
      requests: requests.length
    }
  }

  /**
   * Heals a fault and waits until its hosts are healthy.
   * @returns the Unix time at which the hosts had been restarted and began to recover on their own
   */
  async heal(fault: Fault): Promise<number> {
    await fault.heal(this.lab)
    const restoredAt = Date.now()
    await sleep(LAB_HOST_POLL_INTERVAL_MS)
    await pollUntil(
      `${fault.name}: healed`,
      HOST_RECOVERY_TIMEOUT_MS,
      () => fault.isHealed(this.lab),
      LAB_HOST_POLL_INTERVAL_MS
    )
    this.#activeFaults.delete(fault)
    return restoredAt
  }

  /**
   * Returns the milliseconds from `fromMs` to the first successful probe that reached a database node, or null if there
   * was none.
   */
  #measureRecoveryMs(fromMs: number): number | null {
    const responseTimes = this.history
      .filter(request => request.what === 'probe' && request.outcome === 'ok' && request.node)
      .map(request => request.at + request.ms)
      .filter(at => at >= fromMs)
    return responseTimes.length > 0 ? Math.round(Math.min(...responseTimes) - fromMs) : null
  }

  /** Starts a packet capture on `host`. The returned function stops it and returns the packets as text. */
  async capture(host: LabHostName, name: string, filter: string): Promise<() => Promise<string[]>> {
    const capture = await startPacketCapture(this.lab, host, join(this.dir, `${name}.pcap`), filter)
    this.addCleanup(`capture ${name}`, capture.end)
    return capture.read
  }

  /**
   * Heals all faults, stops the workload and runs the cleanups. Errors are logged, not thrown.
   * @param staysUp whether the lab keeps running after the run, in which case its settings are restored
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
