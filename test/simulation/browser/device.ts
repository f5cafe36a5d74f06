import type { VirtualClock } from '../clock.ts'
import { createRequest, type HttpRequest } from '../http.ts'
import type { Random } from '../random.ts'
import { FakeLockManager } from './locks.ts'
import { Network, type NetworkMode, type SimulatedServer } from './network.ts'
import { Page, type PageHost } from './page.ts'
import type { Realm } from './realm.ts'
import { DeviceStorage } from './storage.ts'
import { ServiceWorkerHost } from './worker.ts'

export interface DeviceOptions {
  name: string
  /** Without HTTPS there is no service worker, cache or lock. */
  hasHttps: boolean
  clock: VirtualClock
  server: SimulatedServer
  random(): Random
  writeCount(): number
  reportError(error: unknown): void
  /** Called with a page that was closed, killed or replaced by the URL `next`. */
  onPageEnd(page: Page, next: string | undefined): void
}

export class Tab {
  /** The current page; undefined while the tab is empty or shows the browser's own error page. */
  page?: Page
  /** The URL that the tab is loading. */
  target?: string
  private navigation?: object
  private readonly device: Device

  constructor(device: Device) {
    this.device = device
  }

  /** Loads a URL. The current page keeps running until the response arrives. */
  async navigate(request: HttpRequest): Promise<void> {
    const { device } = this
    const { worker, network } = device
    const navigation = { requestedAt: device.clock.now }
    this.navigation = navigation
    this.target = request.url
    const headers = new Headers({ accept: 'text/html,application/xhtml+xml' })
    const isControlled = worker?.isActive === true
    const response = await (isControlled ? worker : network)
      .fetch({ ...request, headers, mode: 'navigate' })
      .catch(() => undefined)
    if (this.navigation !== navigation) return
    if (response?.location) return this.navigate(createRequest(response.location))
    this.page?.realm.kill()
    this.target = undefined
    if (!response) return
    const page: Page = new Page(device, {
      url: request.url,
      html: response.content,
      requestedAt: navigation.requestedAt,
      isControlled,
      isHidden: () => device.activeTab !== this,
      navigate: next => void this.navigate(next),
      onKilled: () => {
        this.page = undefined
        device.options.onPageEnd(page, this.target)
      }
    })
    this.page = page
  }

  close(): void {
    this.navigation = this.target = undefined
    this.page?.realm.kill()
  }
}

/** A simulated phone with a browser that has two tabs, one of which is visible. */
export class Device implements PageHost {
  readonly options: DeviceOptions
  readonly clock: VirtualClock
  readonly network: Network
  readonly storage = new DeviceStorage()
  readonly locks: FakeLockManager | undefined
  readonly worker: ServiceWorkerHost | undefined
  readonly realms = new Set<Realm>()
  readonly tabs: [Tab, Tab] = [new Tab(this), new Tab(this)]
  activeTab: Tab = this.tabs[0]
  readonly random: () => Random
  readonly writeCount: () => number
  readonly reportError: (error: unknown) => void

  constructor(options: DeviceOptions) {
    this.options = options
    this.clock = options.clock
    this.random = options.random
    this.writeCount = options.writeCount
    this.reportError = options.reportError
    this.network = new Network(options.clock, options.random, options.server)
    this.network.onClearSiteData = () => this.storage.clear()
    if (!options.hasHttps) return
    this.locks = new FakeLockManager()
    this.worker = new ServiceWorkerHost(this, this.network)
    this.worker.onClaim = () => {
      for (const page of this.pages) page.claim()
    }
  }

  get pages(): Page[] {
    return this.tabs.flatMap(({ page }) => page ?? [])
  }

  isOnline(): boolean {
    return this.network.mode !== 'offline'
  }

  setNetwork(mode: NetworkMode): void {
    const wasOnline = this.isOnline()
    this.network.mode = mode
    if (wasOnline === this.isOnline()) return
    for (const page of this.pages) page.dispatch(wasOnline ? 'offline' : 'online')
    if (!wasOnline) this.worker?.sync()
  }

  activate(tab: Tab): void {
    if (tab === this.activeTab) return
    this.activeTab = tab
    for (const page of this.pages) page.dispatch('visibilitychange')
  }

  shutDown(): void {
    for (const tab of this.tabs) tab.close()
    this.worker?.realm?.kill()
  }
}
