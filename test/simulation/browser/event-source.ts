import { createSimulatedRequest, type SimulatedResponse } from '../http.ts'
import type { SimulatedNetwork } from './network.ts'
import type { SimulatedGlobalScope } from './realm.ts'

/** The interval between heartbeats, as in the real stream. */
const HEARTBEAT_INTERVAL_MS = 3_000
export const EVENT_SOURCE_CLOSED = 2

/**
 * Replaces the `/eventos` stream, whose server side runs on real timers. It emits the same events from the JSON form of
 * that route, which it requests whenever `writeCount` has changed.
 */
export class FakeEventSource extends EventTarget {
  readyState = 0
  private versions?: Map<number, number>
  private lastWriteCount = -1
  private readonly realm: SimulatedGlobalScope
  private readonly network: SimulatedNetwork
  private readonly writeCount: () => number

  constructor(realm: SimulatedGlobalScope, network: SimulatedNetwork, writeCount: () => number) {
    super()
    this.realm = realm
    this.network = network
    this.writeCount = writeCount
    void this.poll()
  }

  close(): void {
    this.readyState = EVENT_SOURCE_CLOSED
  }

  private async poll(): Promise<void> {
    if (this.readyState === EVENT_SOURCE_CLOSED) return
    if (this.versions && this.network.mode === 'online' && this.lastWriteCount === this.writeCount())
      return this.keepAlive()
    this.lastWriteCount = this.writeCount()
    const request = createSimulatedRequest('/eventos', { headers: new Headers({ accept: 'application/json' }) })
    const response = await this.network.fetch(request).catch(() => undefined)
    await new Promise<void>(resolve => this.realm.whenRunning(resolve))
    if (this.readyState === EVENT_SOURCE_CLOSED) return
    if (response?.ok && response.content.startsWith('{"lists"')) return this.emitChanges(response)
    // A browser reconnects after a network error, but not after a response that is not an event stream.
    if (response) this.close()
    this.versions = undefined
    this.dispatchEvent(new Event('error'))
    this.realm.setTimeout(() => void this.poll(), HEARTBEAT_INTERVAL_MS)
  }

  private emitChanges({ content }: SimulatedResponse): void {
    const lists: { list: number; version: number }[] = JSON.parse(content).lists
    const before = this.versions
    this.versions = new Map(lists.map(({ list, version }) => [list, version]))
    for (const { list, version } of lists) if (before?.get(list) !== version) this.emit('list', { list, version })
    for (const list of before?.keys() ?? []) if (!this.versions.has(list)) this.emit('list', { list, version: null })
    if (!before) this.emit('ready', 1)
    this.keepAlive()
  }

  private keepAlive(): void {
    this.emit('alive', 1)
    this.realm.setTimeout(() => void this.poll(), HEARTBEAT_INTERVAL_MS)
  }

  private emit(type: string, data: unknown): void {
    if (this.readyState !== EVENT_SOURCE_CLOSED)
      this.dispatchEvent(new MessageEvent(type, { data: JSON.stringify(data) }))
  }
}
