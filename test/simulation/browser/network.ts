import type { VirtualClock } from '../clock.ts'
import { createSimulatedRequest, SimulatedCookieJar, type SimulatedRequest, SimulatedResponse } from '../http.ts'
import type { SeededRandomGenerator } from '../random.ts'

const html = { 'content-type': 'text/html' }
const json = { 'content-type': 'application/json' }
const cdn = { 'x-served-by': 'cache-lis1490045-LIS' }
const LOGIN_PAGE = '<!doctype html><title>Single sign-on</title><body><form><input name="user"></form>'

/** The responses that a proxy returns in place of the application. */
const PROXY_RESPONSES = {
  'proxy 404': () => new SimulatedResponse('404 page not found', { status: 404 }),
  'proxy 502': () => new SimulatedResponse('<h1>Bad Gateway</h1>', { status: 502, headers: html }),
  'proxy login page': () => new SimulatedResponse(LOGIN_PAGE, { headers: html }),
  'proxy 401': () => new SimulatedResponse('{"error":"Unauthorized"}', { status: 401, headers: json }),
  'CDN 404': () => new SimulatedResponse('<h1>Unknown domain</h1>', { status: 404, headers: { ...html, ...cdn } }),
  'CDN 200': () => new SimulatedResponse('{"status":"ok"}', { headers: { ...json, ...cdn } })
}

export const SIMULATED_NETWORK_FAULTS = [
  'offline',
  'responses lost',
  'slow',
  'uploads refused',
  ...(Object.keys(PROXY_RESPONSES) as (keyof typeof PROXY_RESPONSES)[])
] as const
export type SimulatedNetworkMode = 'online' | (typeof SIMULATED_NETWORK_FAULTS)[number]

export interface SimulatedServer {
  /** Handles a request. The returned `onDelivery` is called if the response reaches the device. */
  handle(request: SimulatedRequest, cookie: string): Promise<{ response: SimulatedResponse; onDelivery(): void }>
}

/**
 * A device's network connection. The mode applies to a request and to its response separately, at the time that each
 * travels.
 */
export class SimulatedNetwork {
  mode: SimulatedNetworkMode = 'online'
  readonly cookies = new SimulatedCookieJar()
  onClearSiteData = (): void => {}
  private readonly clock: VirtualClock
  private readonly random: () => SeededRandomGenerator
  private readonly server: SimulatedServer

  constructor(clock: VirtualClock, random: () => SeededRandomGenerator, server: SimulatedServer) {
    this.clock = clock
    this.random = random
    this.server = server
  }

  /** Sends a request. It follows redirects, except for a navigation. */
  async fetch(request: SimulatedRequest): Promise<SimulatedResponse> {
    const response = await this.exchange(request)
    const { location } = response
    if (location === undefined) return Object.assign(response, { url: request.url })
    if (request.mode === 'navigate') {
      return Object.assign(new SimulatedResponse('', { status: 0 }), { type: 'opaqueredirect', location })
    }
    return Object.assign(await this.fetch(createSimulatedRequest(location, { headers: request.headers })), {
      redirected: true
    })
  }

  private latencyMs(): number {
    return 5 + this.random().below(this.mode === 'slow' ? 12_000 : 80)
  }

  private exchange(request: SimulatedRequest): Promise<SimulatedResponse> {
    const hasCookies = request.credentials !== 'omit'
    const cookie = hasCookies ? this.cookies.header : ''
    return new Promise((resolve, reject) => {
      const fail = () => reject(new TypeError('Failed to fetch'))
      this.clock.schedule(this.latencyMs(), async () => {
        if (this.mode === 'offline') return fail()
        const intercepted = this.intercept(request)
        if (intercepted) return resolve(intercepted)
        const { response, onDelivery } = await this.server.handle(request, cookie)
        this.clock.schedule(this.latencyMs(), () => {
          if (this.mode === 'offline' || (this.mode === 'responses lost' && request.method === 'POST')) return fail()
          if (this.mode === 'proxy 502') return resolve(PROXY_RESPONSES['proxy 502']())
          if (hasCookies) this.cookies.store(response)
          if (response.headers.has('clear-site-data')) this.onClearSiteData()
          onDelivery()
          resolve(response)
        })
      })
    })
  }

  private intercept({ body }: SimulatedRequest): SimulatedResponse | undefined {
    if (this.mode === 'uploads refused' && body instanceof FormData) {
      return new SimulatedResponse('<h1>413 Request Entity Too Large</h1>', { status: 413, headers: html })
    }
    return PROXY_RESPONSES[this.mode as keyof typeof PROXY_RESPONSES]?.()
  }
}
