import { inspect } from 'node:util'
import { Device } from './browser/device.ts'
import { Clock, START_TIME } from './clock.ts'
import type { Others } from './desktop-users.ts'
import { createRequest, type HttpRequest } from './http.ts'
import { Ledger } from './ledger.ts'
import { Observer } from './observer.ts'
import { Random } from './random.ts'
import type { Backup, Site } from './site.ts'
import type { Plan, User } from './steps.ts'

/** How often the pages are checked while time passes. */
const CHECK_EVERY_MS = 1_000

/** The state of one run: the clock, the devices, and the record of what happened. */
export class World {
  readonly clock = new Clock()
  readonly site: Site
  readonly others: Others
  readonly ledger: Ledger
  readonly observer: Observer
  readonly devices: Device[]
  /** Who signed in last on each device. */
  readonly users = new Map<Device, User>()
  /** The current step's generator. */
  random: Random
  backup: Backup
  /** Receives a line for each request. */
  onRequest = (_line: string): void => {}
  private writeCount = 0

  constructor(site: Site, others: Others, backup: Backup, plan: Plan) {
    this.site = site
    this.others = others
    this.backup = backup
    this.random = new Random(`${plan.seed} start`)
    this.ledger = new Ledger(site, this.clock)
    this.observer = new Observer(this.ledger, site, this.clock, others)
    this.devices = plan.hasHttps.map((hasHttps, index) => {
      const name = `phone ${index + 1}`
      return new Device({
        name,
        hasHttps,
        clock: this.clock,
        server: { handle: (request, cookie) => this.serve(request, cookie, name) },
        random: () => this.random,
        writeCount: () => this.writeCount,
        reportError: error => this.reportError(error),
        onPageEnd: page => this.observer.notePageEnd(page)
      })
    })
  }

  get elapsedMs(): number {
    return this.clock.now - START_TIME
  }

  reportError(error: unknown): void {
    this.ledger.report('no script error', inspect(error).slice(0, 400))
  }

  /** Lets time pass, and checks the pages meanwhile. */
  async wait(durationMs: number): Promise<void> {
    for (let left = durationMs; left > 0; left -= CHECK_EVERY_MS) {
      await this.clock.advance(Math.min(left, CHECK_EVERY_MS))
      for (const device of this.devices) this.observer.check(device)
    }
  }

  /** Changes the database from outside the simulated devices. */
  async change(work: () => Promise<unknown>): Promise<void> {
    this.ledger.observe(await this.site.recordChanges(async () => void (await work())), undefined)
    this.writeCount += 1
  }

  async signIn(device: Device, user: User): Promise<void> {
    if (this.users.get(device) !== user) this.observer.noteAccountChange(device)
    this.users.set(device, user)
    await this.change(() => this.others.signIn(device.network.cookies, user, device.options.name))
  }

  open(device: Device, path: string): void {
    void device.activeTab.navigate(createRequest(path))
  }

  private async serve(request: HttpRequest, cookie: string, deviceName: string) {
    const { ledger, site, clock } = this
    const key = request.body?.get('operation')
    const action = typeof key === 'string' ? ledger.find(key) : undefined
    const isReplay = action?.change !== undefined
    const responding = Promise.resolve().then(() => site.handle(request, cookie, deviceName))
    if (request.method === 'POST') {
      ledger.observe(await site.recordChanges(async () => void (await responding)), action)
      this.writeCount += 1
    }
    const response = await responding
    const mustRetry = response.status === 401 || response.content.includes('"error":"csrf"')
    if (action && !isReplay && !mustRetry) ledger.judge(action)
    const isConfirmation = action?.isFulfilled && !mustRetry
    const detail = request.method === 'POST' ? ` ${request.body} → ${response.content.slice(0, 300)}` : ''
    this.onRequest(`${deviceName}: ${response.status} ${request.method} ${new URL(request.url).pathname}${detail}`)
    return {
      response,
      onDelivery() {
        if (isConfirmation) action.confirmedAt = clock.now
        else if (action && !mustRetry) action.wasRejectionDelivered = true
      }
    }
  }
}
