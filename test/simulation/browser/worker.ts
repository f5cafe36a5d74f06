import {
  createSimulatedRequest,
  SIMULATED_SITE_ORIGIN,
  type SimulatedRequest,
  type SimulatedResponse
} from '../http.ts'
import type { SimulatedNetwork } from './network.ts'
import { type SimulatedDeviceResources, SimulatedGlobalScope } from './realm.ts'

type Listener = (event: object) => void

/** A service worker's registration. As in a browser, each event starts the worker if it is not running. */
export class SimulatedServiceWorker {
  realm?: SimulatedGlobalScope
  onClaim = (): void => {}
  private source?: string
  private isSyncRegistered = false
  private listeners = new Map<string, Listener>()
  /** Rejects the requests that the worker has not responded to when it dies. */
  private readonly pending = new Set<() => void>()
  private readonly platform: SimulatedDeviceResources
  private readonly network: SimulatedNetwork

  constructor(platform: SimulatedDeviceResources, network: SimulatedNetwork) {
    this.platform = platform
    this.network = network
  }

  get isActive(): boolean {
    return this.source !== undefined
  }

  async register(url: string): Promise<void> {
    if (this.isActive) return
    const response = await this.network.fetch(createSimulatedRequest(url))
    if (!response.headers.get('content-type')?.includes('javascript')) throw new TypeError('Not a script')
    this.source = response.content
    for (const type of ['install', 'activate']) void this.dispatch(type)
  }

  registerSync(): void {
    this.isSyncRegistered = true
  }

  /** Fires Background Sync if a page has registered it. It stays registered until the worker succeeds. */
  sync(): void {
    if (!this.isSyncRegistered || !this.isActive) return
    void this.dispatch('sync').then(isDone => {
      if (isDone) this.isSyncRegistered = false
    })
  }

  postMessage(data: unknown): void {
    void this.dispatch('message', { data })
  }

  fetch(request: SimulatedRequest): Promise<SimulatedResponse> {
    return new Promise((resolve, reject) => {
      const fail = () => reject(new TypeError('Failed to fetch'))
      let response: Promise<SimulatedResponse> | undefined
      void this.dispatch('fetch', { request, respondWith: (promise: typeof response) => (response = promise) })
      if (!response) return resolve(this.network.fetch(request))
      if (!this.realm) return fail()
      this.pending.add(fail)
      response.then(result => (result.type === 'error' ? fail() : resolve(result)), fail)
    })
  }

  /** Resolves with whether the promises that the listener passed to `waitUntil` succeeded. */
  private async dispatch(type: string, properties: object = {}): Promise<boolean> {
    if (!this.realm) this.start()
    const results: Promise<boolean>[] = []
    const waitUntil = (promise: Promise<unknown>) =>
      results.push(
        promise.then(
          () => true,
          () => false
        )
      )
    this.listeners.get(type)?.({ ...properties, waitUntil })
    return (await Promise.all(results)).every(Boolean)
  }

  private start(): void {
    const onKilled = () => {
      this.realm = undefined
      for (const fail of this.pending) fail()
      this.pending.clear()
    }
    this.realm = new SimulatedGlobalScope(this.platform, request => this.network.fetch(request), onKilled)
    this.listeners = new Map()
    Object.assign(this.realm.globals, {
      location: new URL('/worker.js', SIMULATED_SITE_ORIGIN),
      addEventListener: (type: string, listener: Listener) => this.listeners.set(type, listener),
      skipWaiting: async () => {},
      clients: { claim: async () => this.onClaim() }
    })
    this.realm.run(this.source ?? '')
  }
}
