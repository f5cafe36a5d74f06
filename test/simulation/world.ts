import { inspect } from 'node:util'
import { SimulatedDevice } from './browser/device.ts'
import { SIMULATION_START_EPOCH_MS, VirtualClock } from './clock.ts'
import type { SimulatedDesktopUsers } from './desktop-users.ts'
import { createSimulatedRequest, type SimulatedRequest } from './http.ts'
import { SimulationActionLedger } from './ledger.ts'
import { SimulatedPageChecker } from './observer.ts'
import { SeededRandomGenerator } from './random.ts'
import type { SimulatedSite, SimulationDatabaseBackup } from './site.ts'
import type { SimulatedUserName, SimulationPlan } from './steps.ts'

/** How often the pages are checked while time passes. */
const CHECK_INTERVAL_MS = 1_000

/** The state of one run: the clock, the devices, and the record of what happened. */
export class SimulationWorld {
  readonly clock = new VirtualClock()
  readonly site: SimulatedSite
  readonly desktopUsers: SimulatedDesktopUsers
  readonly ledger: SimulationActionLedger
  readonly observer: SimulatedPageChecker
  readonly devices: SimulatedDevice[]
  /** The user who last signed in on each device. */
  readonly users = new Map<SimulatedDevice, SimulatedUserName>()
  /** The random number generator of the current step. */
  random: SeededRandomGenerator
  backup: SimulationDatabaseBackup
  /** Receives a line for each request. */
  onRequest = (_line: string): void => {}
  private writeCount = 0

  constructor(
    site: SimulatedSite,
    desktopUsers: SimulatedDesktopUsers,
    backup: SimulationDatabaseBackup,
    plan: SimulationPlan
  ) {
    this.site = site
    this.desktopUsers = desktopUsers
    this.backup = backup
    this.random = new SeededRandomGenerator(`${plan.seed} start`)
    this.ledger = new SimulationActionLedger(site, this.clock)
    this.observer = new SimulatedPageChecker(this.ledger, site, this.clock, desktopUsers)
    this.devices = plan.hasHttps.map((hasHttps, index) => {
      const name = `phone ${index + 1}`
      return new SimulatedDevice({
        name,
        hasHttps,
        hasBackForwardCache: plan.hasBackForwardCache,
        clock: this.clock,
        server: { handle: (request, cookie) => this.serve(request, cookie, name) },
        random: () => this.random,
        writeCount: () => this.writeCount,
        reportError: error => this.reportError(error),
        onPageEnd: page => this.observer.recordPageEnd(page)
      })
    })
  }

  get elapsedMs(): number {
    return this.clock.now - SIMULATION_START_EPOCH_MS
  }

  reportError(error: unknown): void {
    this.ledger.report('no script error', inspect(error).slice(0, 400))
  }

  /** Lets time pass, and checks the pages meanwhile. */
  async wait(durationMs: number): Promise<void> {
    for (let remainingMs = durationMs; remainingMs > 0; remainingMs -= CHECK_INTERVAL_MS) {
      await this.clock.advance(Math.min(remainingMs, CHECK_INTERVAL_MS))
      for (const device of this.devices) this.observer.check(device)
    }
  }

  /** Changes the database from outside the simulated devices. */
  async change(work: () => Promise<unknown>): Promise<void> {
    this.ledger.observe(await this.site.recordChanges(async () => void (await work())), undefined)
    this.writeCount += 1
  }

  async signIn(device: SimulatedDevice, user: SimulatedUserName): Promise<void> {
    if (this.users.get(device) !== user) this.observer.recordAccountChange(device)
    this.users.set(device, user)
    await this.change(() => this.desktopUsers.signIn(device.network.cookies, user, device.options.name))
  }

  open(device: SimulatedDevice, path: string): void {
    void device.activeTab.navigate(createSimulatedRequest(path))
  }

  private async serve(request: SimulatedRequest, cookie: string, deviceName: string) {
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
    if (action && !isReplay && !mustRetry) ledger.evaluateOutcome(action)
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
