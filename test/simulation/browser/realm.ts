import { transformSync } from 'esbuild'
import * as fake from 'fake-indexeddb'
import type { VirtualClock } from '../clock.ts'
import { createSimulatedRequest, type SimulatedRequest, SimulatedResponse } from '../http.ts'
import type { SeededRandomGenerator } from '../random.ts'
import type { FakeWebLockManager } from './locks.ts'
import type { SimulatedBrowserStorage } from './storage.ts'

/** The resources that the tabs and the service worker of one device share. */
export interface SimulatedDeviceResources {
  readonly clock: VirtualClock
  readonly storage: SimulatedBrowserStorage
  /** The device's Web Locks; undefined on plain HTTP. */
  readonly locks: FakeWebLockManager | undefined
  readonly realms: Set<SimulatedGlobalScope>
  random(): SeededRandomGenerator
  isOnline(): boolean
}

type Script = (scope: object, module: { exports: object }) => void
const compiledScripts = new Map<string, Script>()

function compile(source: string): Script {
  let script = compiledScripts.get(source)
  if (!script) {
    const { code } = transformSync(source.replace(/\bimport\(/g, 'importScript('), { format: 'cjs' })
    script = new Function('scope', 'module', `with (scope) { (() => { 'use strict'; ${code} })() }`) as Script
    compiledScripts.set(source, script)
  }
  return script
}

const indexedDbClasses = Object.fromEntries(Object.entries(fake).filter(([name]) => name.startsWith('IDB')))

/**
 * The global scope of one page or worker. The scripts that the server delivers run in it unchanged, and get the simulation's
 * clock, network, storage and locks as their globals. A dead realm has no effect on anything. A frozen one runs
 * no callback, and keeps its locks and transactions.
 */
export class SimulatedGlobalScope {
  isAlive = true
  isFrozen = false
  /** The random bytes that scripts have generated, in hexadecimal. Each value is an idempotency key. */
  readonly generatedKeys: string[] = []
  readonly globals: Record<string, unknown>
  private readonly platform: SimulatedDeviceResources
  private readonly onKilled: () => void
  private readonly channels = new Set<EventTarget & { onmessage?: (event: Event) => void }>()
  private readonly deferredCallbacks: (() => void)[] = []
  private readonly cancelledTimers = new Set<number | undefined>()
  private interruption?: { operationsLeft: number; run(): void }

  constructor(
    platform: SimulatedDeviceResources,
    fetch: (request: SimulatedRequest) => Promise<SimulatedResponse>,
    onKilled: () => void,
    startedAt = platform.clock.now
  ) {
    this.platform = platform
    this.onKilled = onKilled
    platform.realms.add(this)
    const { clock, storage, locks } = platform
    this.globals = {
      ...indexedDbClasses,
      URL,
      URLSearchParams,
      Blob,
      FormData,
      Headers,
      AbortController,
      DOMException,
      Response: SimulatedResponse,
      Request: new Proxy(Object, { construct: (_target, [url, options]) => createSimulatedRequest(url, options) }),
      BroadcastChannel: new Proxy(Object, { construct: () => this.openChannel() }),
      Math: Object.create(Math, { random: { value: () => platform.random().next() } }),
      crypto: { getRandomValues: (array: Uint8Array) => this.generateKey(array) },
      performance: { now: () => clock.now - startedAt },
      setTimeout: (callback: () => void, delayMs = 0) => this.setTimeout(callback, delayMs),
      clearTimeout: (id?: number) => this.clearTimeout(id),
      fetch: (input: SimulatedRequest | string, options: Partial<SimulatedRequest> & { signal?: AbortSignal } = {}) =>
        this.guard(
          () => fetch(typeof input === 'string' ? createSimulatedRequest(input, options) : input),
          options.signal
        ),
      indexedDB: storage.createIndexedDb(this),
      navigator: {
        get onLine() {
          return platform.isOnline()
        },
        ...(locks && {
          locks: {
            request: (_name: string, options: LockOptions, work: () => Promise<unknown>) =>
              this.guard(() => locks.request(this, options, () => this.untilRunning().then(work)))
          }
        })
      },
      ...(locks && { caches: storage.createCacheStorage(this) })
    }
  }

  /** Runs a script and returns its exports. Names that `globals` lacks are looked up in `fallback`. */
  run(source: string, fallback: object = {}): object {
    const scope: object = new Proxy(this.globals, {
      has: (globals, name) => name in globals || name in fallback || name === 'globalThis',
      get: (globals, name: string) => {
        if (name === 'window' || name === 'globalThis') return scope
        return name in globals ? globals[name] : Reflect.get(fallback, name)
      }
    })
    const module = { exports: {} }
    if (this.isAlive) compile(source)(scope, module)
    return module.exports
  }

  setTimeout(callback: () => void, delayMs: number): number {
    const run = () => !this.cancelledTimers.has(id) && callback()
    const id = this.platform.clock.schedule(delayMs, () => this.whenRunning(run))
    return id
  }

  /** Runs a callback now or, if this realm is frozen, when it resumes. */
  whenRunning(callback: () => void): void {
    if (this.isFrozen) this.deferredCallbacks.push(callback)
    else if (this.isAlive) callback()
  }

  /** Starts an asynchronous operation, whose promise never settles if this realm dies first. */
  guard<T>(operation: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    return new Promise((resolve, reject) => {
      if (!this.checkpoint()) return
      signal?.addEventListener('abort', () => reject(signal.reason))
      operation().then(
        result => this.whenRunning(() => resolve(result)),
        error => this.whenRunning(() => reject(error))
      )
    })
  }

  /** Calls `run` when this realm has started this many more network and storage operations, and starts the next. */
  interruptAfter(operations: number, run: () => void): void {
    this.interruption = { operationsLeft: operations, run }
    if (operations === 0) this.checkpoint()
  }

  cancelInterruption(): void {
    this.interruption = undefined
  }

  freeze(): void {
    this.isFrozen = true
  }

  /** Runs the overdue callbacks, each as a task of its own. */
  resume(): void {
    this.isFrozen = false
    for (const callback of this.deferredCallbacks.splice(0)) setImmediate(() => this.whenRunning(callback))
    this.platform.storage.transactions.continueStalled()
  }

  kill(): void {
    if (!this.isAlive) return
    this.isAlive = false
    this.platform.realms.delete(this)
    this.platform.locks?.releaseAll(this)
    this.platform.storage.transactions.abortUncommitted(this)
    this.onKilled()
  }

  checkpoint(): boolean {
    const { interruption } = this
    if (interruption && --interruption.operationsLeft < 0) {
      this.cancelInterruption()
      interruption.run()
    }
    return this.isAlive
  }

  private untilRunning(): Promise<void> {
    return new Promise(resolve => this.whenRunning(resolve))
  }

  private clearTimeout(id: number | undefined): void {
    this.platform.clock.cancel(id)
    this.cancelledTimers.add(id)
  }

  private generateKey(array: Uint8Array): Uint8Array {
    const bytes = this.platform.random().bytes(array.length)
    this.generatedKeys.push(bytes.toString('hex'))
    array.set(bytes)
    return array
  }

  private openChannel(): EventTarget {
    const channel = Object.assign(new EventTarget(), {
      close: () => this.channels.delete(channel),
      postMessage: (data: unknown) => {
        if (!this.isAlive) return
        for (const realm of this.platform.realms) {
          // A frozen page misses the message.
          for (const other of realm.isFrozen ? [] : realm.channels) {
            if (other !== channel) realm.setTimeout(() => other.dispatchEvent(new MessageEvent('message', { data })), 1)
          }
        }
      }
    })
    this.channels.add(channel)
    return channel
  }
}
