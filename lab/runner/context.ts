import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Calm,
  findLongestGap,
  findLongestPause,
  findUnrest,
  namesDatabaseNode,
  type Span,
  touches
} from '../checker/gaps.ts'
import { type Delays, measureHeard } from '../checker/live-updates.ts'
import { countBy } from '../checker/statistics.ts'
import type { Fault } from '../faults/index.ts'
import { startCapture } from '../probes/capture.ts'
import { type Claim, type ClaimKind, type FaultRecord, type Figure, failsRun, type Table } from '../report/result.ts'
import type { Heard, Line, WorkloadOptions } from '../workload/history.ts'
import type { FileLine } from '../workload/storage.ts'
import { startCustomers } from './customers.ts'
import { type Lab, LOOK_EVERY_MS } from './lab.ts'
import type { Host } from './network.ts'
import { HEALED, STATE_REACHED } from './timeouts.ts'
import { waitFor } from './waiting.ts'

/** A fault that met fewer requests than this proves nothing. */
export const MIN_REQUESTS_PER_FAULT = 100

/** The run was ended from outside, by Ctrl-C. */
export class Interrupted extends Error {}

/** Undefined where it failed: what was waited for and did not come is for a claim to tell. @throws Interrupted */
export const ifReached = <T>(waiting: Promise<T>): Promise<T | undefined> =>
  waiting.catch(error => {
    if (error instanceof Interrupted) throw error
    return undefined
  })

export interface BreakOptions {
  /** How long the fault lasts, from the moment it has been injected. */
  holdMs?: number
  /** Extends the fault until the cluster has failed over and serves customers, so that a slow machine gives the same result. */
  holdUntilServed?: boolean
  /** Between the heal and the end of what is measured: balancers and pools return to normal. */
  settleMs?: number
  /** Awaited after the heal, and still measured: what the heal sets off, such as an address that goes back. */
  afterwards?: (() => Promise<void>) | undefined
  /** Distinguishes it from the same fault under other circumstances. */
  under?: string
  /** What it is called in the report, where the same fault strikes one host and then another. */
  as?: string
  /** Asked for while the fault lasts: the moment at which the cluster has to be looked at. */
  during?: () => Promise<void>
  /** With few requests it may meet nobody: whether it struck is then said, not claimed. */
  mayMiss?: boolean
  /** Why it went as it did, for the class: said after what was observed. */
  why?: string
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
export class Stage {
  readonly lab: Lab
  readonly dir: string
  readonly startedAt = Date.now()
  /** Distinguishes this run's customers and items from earlier ones'. */
  readonly run = this.startedAt.toString(36)
  readonly history: Line[] = []
  /** What open pages were told of changes, where several use a list. */
  readonly heard: Heard[] = []
  /** Of scenarios with shared storage: what was written and read there. */
  readonly files: FileLine[] = []
  readonly faults: FaultRecord[] = []
  readonly claims: Claim[] = []
  readonly figures: Figure[] = []
  readonly tables: Table[] = []
  readonly signal: AbortSignal
  readonly settings: RunSettings
  #workloads = 0
  readonly #active = new Set<Fault>()
  /** When what was broken had been started again. Unix time, milliseconds. */
  readonly #restoredAt = new Map<FaultRecord, number>()
  readonly #reconfigured = new Set<Host>()
  readonly #cleanups: { what: string; undo: () => Promise<void> | void }[] = []
  #endWorkload: (() => Promise<void>) | undefined
  /** When customers shopped. */
  readonly #watched: Span[] = []
  /** What is said when the last request has ended. */
  readonly #judgements: (() => void)[] = []

  constructor(lab: Lab, dir: string, signal: AbortSignal, settings: RunSettings) {
    this.lab = lab
    this.dir = dir
    this.signal = signal
    this.settings = settings
  }

  #say(label: string, text: string): void {
    const seconds = ((Date.now() - this.startedAt) / 1000).toFixed(1).padStart(6)
    console.log(`${seconds} s  ${label.padEnd(8)} ${text}`)
  }

  explain(text: string): void {
    this.#say('explain', text)
  }

  predict(text: string): void {
    this.#say('predict', text)
  }

  observe(text: string): void {
    this.#say('observe', text)
  }

  progress(text: string): void {
    this.#say('', text)
  }

  /** Records a functional check. `evidence` is what was observed, never what was expected. */
  claim(claim: string, holds: boolean, evidence: string): void {
    this.#record('functional', claim, holds, evidence)
  }

  /** Records a guarantee to shoppers, such as that nothing is lost. A broken one has its own exit code. */
  promise(claim: string, holds: boolean, evidence: string): void {
    this.#record('guarantee', claim, holds, evidence)
  }

  /** Records a latency target. A miss is reported, and fails the run only with `--enforce-latency`. */
  claimLatency(claim: string, holds: boolean, evidence: string): void {
    this.#record('latency', claim, holds, evidence)
  }

  #record(kind: ClaimKind, text: string, holds: boolean, evidence: string): void {
    const claim: Claim = { claim: text, holds, evidence, kind, isPromise: kind === 'guarantee' }
    this.claims.push(claim)
    const missed = failsRun(claim, this.settings.enforceLatency) ? 'FAILS' : 'SLOW'
    this.#say(holds ? 'HOLDS' : missed, `${text}. Seen: ${evidence}`)
  }

  /** A measured number for the report's table. */
  figure(figure: Figure): void {
    this.figures.push(figure)
  }

  async pause(ms: number): Promise<void> {
    try {
      await sleep(ms, undefined, { signal: this.signal })
    } catch {
      throw new Interrupted()
    }
  }

  /** @param everyMs longer where the answer costs several commands, which take much of the one machine's time */
  async waitFor(what: string, budgetMs: number, isSo: () => Promise<boolean>, everyMs?: number): Promise<number> {
    const ask = async () => {
      if (this.signal.aborted) throw new Interrupted()
      return isSo()
    }
    return waitFor(what, budgetMs, ask, everyMs)
  }

  /** Whoever holds the address: waits until one does, and only one. @throws when it does not come to that in time */
  async findHolder(address: string, hosts: readonly Host[]): Promise<Host> {
    let holders: Host[] = []
    await this.waitFor(`one of ${hosts.join(', ')} holds ${address}`, STATE_REACHED, async () => {
      holders = await this.lab.holders(address, hosts)
      return holders.length === 1
    })
    return holders[0] as Host
  }

  /** Creates hosts anew with other settings, one after the other; at the end, if the lab stays up, they are as configured again. */
  async reconfigure(overrides: Record<string, string>, hosts: Host[]): Promise<void> {
    for (const host of hosts) this.#reconfigured.add(host)
    await this.lab.reconfigure(overrides, hosts)
  }

  /** Undone at the end, whatever happens until then, the latest first: what is changed without `break`. */
  undoAtEnd(what: string, undo: () => Promise<void> | void): void {
    this.#cleanups.unshift({ what, undo })
  }

  /** A table of the scenario's own for the report. */
  table(table: Table): void {
    this.tables.push(table)
  }

  /**
   * Starts customers and probe inside the lab's network; returns when every customer has signed in.
   * @returns the prefix of these customers' names, which no other workload of the run has
   */
  async startWorkload(options: Partial<WorkloadOptions> = {}): Promise<string> {
    // c01, c02, … of the first workload, 2c01 of the second: names and items are the run's own.
    this.#workloads += 1
    const prefix = this.#workloads === 1 ? 'c' : `${this.#workloads}c`
    const full: WorkloadOptions = {
      site: this.lab.site,
      run: this.run,
      prefix,
      perList: 1,
      customers: 6,
      probeEveryMs: 20,
      thinkMs: 250,
      ...options
    }
    this.progress(
      `workload: ${full.customers} customers${full.perList > 1 ? `, ${full.perList} on each list` : ''}, and a look at a list each ${full.probeEveryMs} ms, through ${full.site}`
    )
    const end = await startCustomers(this.lab, full, join(this.dir, 'history.jsonl'), line => {
      if ('heard' in line) this.heard.push(line)
      else this.history.push(line)
    })
    const showing = setInterval(() => this.#showProgress(), 5_000)
    this.#endWorkload = () => {
      this.#endWorkload = undefined
      clearInterval(showing)
      return end()
    }
    this.#watched.push({ fromMs: Date.now(), toMs: Number.POSITIVE_INFINITY })
    return prefix
  }

  #showProgress(): void {
    const recent = this.history.filter(line => line.at > Date.now() - 5_000)
    const bad = recent.filter(line => line.outcome !== 'ok').length
    const share = (field: 'server' | 'node') =>
      Object.entries(countBy(recent, field))
        .map(([name, count]) => `${name} ${count}`)
        .join(', ')
    this.#say(
      '',
      `… last 5 s: ${recent.length} requests, ${bad} failed · ${share('server') || 'nobody'} · ${share('node') || 'no database'}`
    )
  }

  /** Customers finish what they are doing and read their lists for the last time. */
  async stopWorkload(): Promise<void> {
    this.progress('workload ends: customers finish, final lists are read')
    const watched = this.#watched.at(-1)
    if (watched) watched.toMs = Date.now()
    await this.#endWorkload?.()
    // Requests that were still under way when their fault's time was up have ended now, and may have taken longest; and what did
    // not serve again by then may have done so since.
    for (const record of this.faults) {
      Object.assign(record, this.#measureCustomers(this.startedAt + record.atMs, this.startedAt + record.untilMs))
      record.servedAgainMs ??= this.#firstServed(this.#restoredAt.get(record) as number)
    }
    for (const judge of this.#judgements.splice(0)) judge()
  }

  /** Waits with a verdict until the workload has ended: a request that a fault delayed may still be under way when it is healed. */
  judgeAtEnd(judge: () => void): void {
    this.#judgements.push(judge)
  }

  /** What the customers and the probe noticed while nothing was broken, settings that were changed meanwhile included. */
  measureCalm(): Calm {
    return findUnrest(this.history, this.#watched, this.#faultSpans())
  }

  /** How soon others heard of a change while customers shopped, outside of a fault and as long after it. */
  measureHeard(withinMs: number): Delays {
    const faults = this.#faultSpans().map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + withinMs }))
    const isCounted = (span: Span) =>
      this.#watched.some(({ fromMs, toMs }) => fromMs <= span.fromMs && span.toMs <= toMs) &&
      !faults.some(fault => touches(span, fault))
    return measureHeard(this.history, this.heard, withinMs, isCounted)
  }

  #faultSpans(): Span[] {
    return this.faults.map(({ atMs, untilMs }) => ({ fromMs: this.startedAt + atMs, toMs: this.startedAt + untilMs }))
  }

  /** The customers' failed requests that touch a fault. */
  failuresOf({ atMs, untilMs }: FaultRecord): Line[] {
    const [from, to] = [this.startedAt + atMs, this.startedAt + untilMs]
    return this.history.filter(
      line => line.who !== 'probe' && line.outcome !== 'ok' && line.at + line.ms >= from && line.at <= to
    )
  }

  /** Breaks, waits, heals, waits until all is well, and measures what the probe and the customers noticed. */
  async break(fault: Fault, options: BreakOptions = {}): Promise<FaultRecord> {
    const { holdMs = 5_000, settleMs = 2_000 } = options
    this.#say('BREAK', fault.name)
    this.#active.add(fault)
    const at = Date.now()
    await fault.inject(this.lab)
    const injectedAt = Date.now()
    await options.during?.()
    await this.pause(Math.max(0, holdMs - (Date.now() - injectedAt)))
    if (options.holdUntilServed) await this.#waitUntilServed(injectedAt)
    this.#say('heal', fault.name)
    const healingAt = Date.now()
    const restoredAt = await this.heal(fault)
    const healedAt = Date.now()
    await options.afterwards?.()
    await this.pause(settleMs)
    const until = Date.now()
    if (fault.effect) {
      const effect = await fault.effect(this.lab)
      if (options.mayMiss) this.observe(`${fault.name}: ${effect ?? 'it met nobody'}`)
      else this.claim(`${fault.name}: it struck`, effect !== undefined, effect ?? 'nothing that shows it')
    }
    const gap = findLongestGap(this.history, at, until)
    const databaseGap = findLongestGap(this.history, at, until, namesDatabaseNode)
    const record: FaultRecord = {
      name: options.as ?? (options.under ? `${fault.name}, ${options.under}` : fault.name),
      atMs: at - this.startedAt,
      struckMs: injectedAt - this.startedAt,
      healingMs: healingAt - this.startedAt,
      healedMs: healedAt - this.startedAt,
      untilMs: until - this.startedAt,
      servedAgainMs: this.#firstServed(restoredAt),
      longestGapMs: gap?.ms ?? null,
      gapAtMs: gap ? Math.round(gap.fromMs - this.startedAt) : null,
      longestDatabaseGapMs: databaseGap?.ms ?? null,
      databaseGapAtMs: databaseGap ? Math.round(databaseGap.fromMs - this.startedAt) : null,
      ...this.#measureCustomers(at, until)
    }
    this.faults.push(record)
    this.#restoredAt.set(record, restoredAt)
    this.observe(
      `longest gap ${record.longestGapMs ?? '?'} ms, ${record.longestDatabaseGapMs ?? '?'} ms without a database, a customer waited ${record.longestPauseMs ?? '?'} ms at most; ` +
        `${record.failedProbes} probes and ${record.failedRequests} of the customers' requests failed, of ${record.requests}`
    )
    if (options.why) this.explain(options.why)
    return record
  }

  /** Returns without an error on timeout: `claimServedDuring` reports the failure. */
  async #waitUntilServed(sinceMs: number): Promise<void> {
    const isServed = async () => {
      const requests = this.history.filter(line => line.at > sinceMs)
      return (
        requests.length > MIN_REQUESTS_PER_FAULT && requests.some(line => line.who !== 'probe' && line.outcome === 'ok')
      )
    }
    await ifReached(this.waitFor('a customer is served', STATE_REACHED, isServed))
  }

  /** What was noticed by those whose requests touch the time between. Known for good only when the last of them has ended. */
  #measureCustomers(fromMs: number, untilMs: number) {
    const lines = this.history.filter(line => line.at + line.ms >= fromMs && line.at <= untilMs)
    const failed = lines.filter(line => line.outcome !== 'ok')
    const pause = findLongestPause(this.history, fromMs, untilMs)
    return {
      longestPauseMs: pause?.ms ?? null,
      pauseAtMs: pause ? Math.round(pause.fromMs - this.startedAt) : null,
      failedProbes: failed.filter(line => line.what === 'probe').length,
      failedRequests: failed.filter(line => line.what !== 'probe').length,
      requests: lines.length
    }
  }

  /** @returns when what was broken had been started again, and went on by itself */
  async heal(fault: Fault): Promise<number> {
    await fault.heal(this.lab)
    const restoredAt = Date.now()
    await sleep(LOOK_EVERY_MS)
    await waitFor(`${fault.name}: healed`, HEALED, () => fault.isHealed(this.lab), LOOK_EVERY_MS)
    this.#active.delete(fault)
    return restoredAt
  }

  /** Milliseconds from `fromMs` to the first answer to a probe that a database node had part in; null when none came. */
  #firstServed(fromMs: number): number | null {
    const answers = this.history
      .filter(line => line.what === 'probe' && line.outcome === 'ok' && line.node)
      .map(line => line.at + line.ms)
      .filter(at => at >= fromMs)
    return answers.length > 0 ? Math.round(Math.min(...answers) - fromMs) : null
  }

  /** Captures packets as `host` sees them until the returned function is called, which gives them as text. */
  async capture(host: Host, name: string, filter: string): Promise<() => Promise<string[]>> {
    const capture = await startCapture(this.lab, host, join(this.dir, `${name}.pcap`), filter)
    this.undoAtEnd(`capture ${name}`, capture.end)
    return capture.read
  }

  /**
   * Ends the workload and heals everything, whatever happened before. Errors are told, not thrown.
   * @param staysUp the lab goes on after the run, so that its settings matter
   */
  async cleanUp(staysUp: boolean): Promise<void> {
    const attempt = async (what: string, act: () => Promise<void> | void) => {
      try {
        await act()
      } catch (error) {
        console.error(`while cleaning up (${what}): ${error instanceof Error ? error.message : error}`)
      }
    }
    for (const fault of this.#active) {
      this.#say('heal', fault.name)
      await attempt(fault.name, async () => void (await this.heal(fault)))
    }
    if (this.#endWorkload) await attempt('workload', this.#endWorkload)
    for (const { what, undo } of this.#cleanups) await attempt(what, undo)
    const hosts = [...this.#reconfigured]
    if (staysUp && hosts.length > 0) await attempt('settings', () => this.lab.reconfigure({}, hosts))
  }
}
