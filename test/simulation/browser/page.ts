import { type DOMWindow, JSDOM, VirtualConsole } from 'jsdom'
import {
  createSimulatedRequest,
  SIMULATED_SITE_ORIGIN,
  type SimulatedRequest,
  type SimulatedResponse
} from '../http.ts'
import { EVENT_SOURCE_CLOSED, FakeEventSource } from './event-source.ts'
import type { SimulatedNetwork } from './network.ts'
import { type SimulatedDeviceResources, SimulatedGlobalScope } from './realm.ts'
import type { SimulatedServiceWorker } from './worker.ts'

export interface SimulatedPageHost extends SimulatedDeviceResources {
  readonly network: SimulatedNetwork
  /** The device's service worker; undefined on plain HTTP. */
  readonly worker: SimulatedServiceWorker | undefined
  writeCount(): number
  reportError(error: unknown): void
}

interface PageOptions {
  url: string
  html: string
  requestedAt: number
  /** True if the service worker handled the navigation. */
  isControlled: boolean
  isHidden(): boolean
  navigate(request: SimulatedRequest): void
  onKilled(): void
}

/** A document loaded in jsdom, with its scripts. */
export class SimulatedPage {
  readonly window: DOMWindow
  readonly document: Document
  readonly realm: SimulatedGlobalScope
  readonly url: URL
  /** The virtual time at which the page's script ran; undefined if it has not loaded. */
  startedAt?: number
  /** The virtual time at which the page last resumed after being frozen. */
  resumedAt = 0
  private isLeft = false
  private isControlled: boolean
  private readonly host: SimulatedPageHost
  private readonly modules = new Map<string, Promise<object>>()
  private readonly workerContainer = new EventTarget()

  constructor(host: SimulatedPageHost, options: PageOptions) {
    this.host = host
    this.url = new URL(options.url)
    this.isControlled = options.isControlled
    const virtualConsole = new VirtualConsole()
    virtualConsole.on('jsdomError', error => this.realm.isAlive && host.reportError(error))
    this.window = new JSDOM(options.html, { url: options.url, virtualConsole }).window
    this.document = this.window.document
    this.realm = new SimulatedGlobalScope(host, request => this.fetch(request), options.onKilled, options.requestedAt)
    this.addBrowserApis(options)
    if (host.worker) this.addServiceWorkerApi(host.worker)
    void this.runScript()
  }

  dispatch(type: string): void {
    const target = type === 'visibilitychange' ? this.document : this.window
    this.realm.whenRunning(() => target.dispatchEvent(new this.window.Event(type)))
  }

  /** Puts the page into the back/forward cache. */
  leave(): void {
    this.isLeft = true
    // A suspended page runs again to finish a navigation.
    this.resume()
    for (const type of ['pagehide', 'visibilitychange']) this.dispatch(type)
    this.realm.freeze()
  }

  /** Brings the page back from the back/forward cache. */
  restore(): void {
    this.isLeft = false
    this.resume()
    for (const type of ['visibilitychange', 'pageshow']) this.dispatch(type)
  }

  resume(): void {
    if (this.realm.isFrozen) this.resumedAt = this.host.clock.now
    this.realm.resume()
  }

  claim(): void {
    if (this.isControlled) return
    this.isControlled = true
    this.workerContainer.dispatchEvent(new Event('controllerchange'))
  }

  private fetch(request: SimulatedRequest): Promise<SimulatedResponse> {
    const { worker, network } = this.host
    return this.isControlled && worker ? worker.fetch(request) : network.fetch(request)
  }

  private async runScript(): Promise<void> {
    const path = this.document.querySelector('script[type="module"]')?.getAttribute('src')
    if (!path || !(await this.importScript(path).catch(() => undefined))) return
    this.startedAt = this.host.clock.now
    for (const type of ['load', 'pageshow']) this.dispatch(type)
  }

  private importScript(path: string): Promise<object> {
    const load = async () => {
      const response = await this.realm.guard(() => this.fetch(createSimulatedRequest(path)))
      if (!response.headers.get('content-type')?.includes('javascript')) throw new TypeError('Not a script')
      try {
        return this.realm.run(response.content, this.window)
      } catch (error) {
        this.host.reportError(error)
        throw error
      }
    }
    const module = this.modules.get(path) ?? load()
    this.modules.set(path, module)
    return module
  }

  /** Adds what jsdom lacks: navigation, visibility, scrolling and event streams. */
  private addBrowserApis({ isControlled, isHidden, navigate }: PageOptions): void {
    const { window, realm, host, url } = this
    const navigateTo = (target: string, options: Partial<SimulatedRequest> = {}) => {
      if (realm.isAlive && !this.isLeft) navigate(createSimulatedRequest(new URL(target, url).href, options))
    }
    const readForm = (form: HTMLFormElement) => [...new window.FormData(form)] as [string, string][]
    Object.defineProperty(window.document, 'hidden', { get: () => this.isLeft || isHidden() })
    window.Element.prototype.scrollIntoView = () => {}
    Object.defineProperty(window.HTMLButtonElement.prototype, 'formAction', {
      get(this: HTMLButtonElement) {
        return new URL(this.getAttribute('formaction') ?? '', url).href
      }
    })
    // jsdom lacks `CSS`. idiomorph escapes an id only between the quotes of an attribute selector.
    Object.assign(window, { CSS: { escape: (id: string) => id.replace(/["\\]/g, '\\$&') } })
    // jsdom fetches no stylesheets, and scripts wait for those that they add.
    new window.MutationObserver(records => {
      for (const node of records.flatMap(({ addedNodes }) => Array.from(addedNodes)))
        if (node.nodeName === 'LINK') realm.setTimeout(() => node.dispatchEvent(new window.Event('load')), 0)
    }).observe(window.document.head, { childList: true })
    window.HTMLFormElement.prototype.submit = function (this: HTMLFormElement) {
      navigateTo(this.getAttribute('action') ?? '', { method: 'POST', body: new URLSearchParams(readForm(this)) })
    }
    Object.assign(realm.globals.performance as object, {
      getEntriesByType: (type: string) =>
        type === 'navigation'
          ? [{ workerStart: Number(isControlled) }]
          : Array.from(this.modules.keys(), path => ({ name: SIMULATED_SITE_ORIGIN + path }))
    })
    Object.assign(realm.globals, {
      importScript: (path: string) => this.importScript(path),
      addEventListener: window.addEventListener.bind(window),
      removeEventListener: window.removeEventListener.bind(window),
      scrollBy() {},
      localStorage: host.storage.localStorage,
      location: Object.assign(url, { assign: navigateTo, replace: navigateTo, reload: () => navigateTo(url.href) }),
      history: {
        replaceState(_state: unknown, _title: string, target?: string) {
          if (target !== undefined) url.href = new URL(target, url).href
        }
      },
      FormData: new Proxy(FormData, {
        construct: (_target, [form]) => (form ? new window.FormData(form) : new FormData())
      }),
      EventSource: new Proxy(Object, {
        construct: () => new FakeEventSource(realm, host.network, () => host.writeCount()),
        get: (_target, name) => (name === 'CLOSED' ? EVENT_SOURCE_CLOSED : undefined)
      })
    })
  }

  private addServiceWorkerApi(worker: SimulatedServiceWorker): void {
    const active = { postMessage: (data: unknown) => this.realm.isAlive && worker.postMessage(data) }
    const registration = { active, sync: { register: async () => worker.registerSync() } }
    const serviceWorker = Object.defineProperties(this.workerContainer, {
      register: { value: (url: string) => this.realm.guard(() => worker.register(url).then(() => registration)) },
      ready: { get: () => (worker.isActive ? Promise.resolve(registration) : new Promise(() => {})) },
      controller: { get: () => (this.isControlled ? active : null) }
    })
    Object.assign(this.realm.globals.navigator as object, { serviceWorker })
  }
}
