// The property "offline equals online": one device acts without a connection, and its page is then compared with the
// one that the server gives once the changes have arrived.

import { setTimeout as sleep } from 'node:timers/promises'
import { inspect } from 'node:util'
import { UNDO_WINDOW_MS } from '../../../src/lists/history/undo.ts'
import { DAY_MS, HOUR_MS } from '../../../src/shared/time.ts'
import { SimulatedDevice } from '../browser/device.ts'
import type { SimulatedPage } from '../browser/page.ts'
import { drainEventLoop, VirtualClock } from '../clock.ts'
import { SimulatedDesktopUsers } from '../desktop-users.ts'
import { createSimulatedRequest } from '../http.ts'
import { SeededRandomGenerator } from '../random.ts'
import type { Simulation, SimulationResult } from '../simulation.ts'
import { type SimulatedSite, startSimulatedSite } from '../site.ts'
import { ACTIONS, type Action, type ActionContext, openMenu, PRODUCTS, SHOPS } from './actions.ts'
import { readListState } from './list-state.ts'

const STEP_COUNT = 40
const LIST_PATH = '/carrinho/'
/** Longer than rows stay in place after a tap. */
const SETTLE_MS = 4_000
/** Longer than the delay between retries, and than the pause before the sheet of tiles is fetched again. */
const SYNC_MS = 40_000
const WEIGHTED_ACTIONS = ACTIONS.flatMap(([weight, action]) => Array.from({ length: weight }, () => action))

export interface OfflinePlan {
  seed: number
  /** A step with a `script` does that, instead of what the seed decides. */
  steps: { index: number; script?: (run: OfflineRun) => Promise<string | undefined> }[]
}

export const generateOfflinePlan = (seed: number): OfflinePlan => ({
  seed,
  steps: Array.from({ length: STEP_COUNT }, (_, index) => ({ index }))
})

/** The server learns usual shops after its response, with real timers, which the virtual clock would overtake. */
async function waitForBackgroundWrites(): Promise<void> {
  do await sleep(1)
  while (process.getActiveResourcesInfo().filter(type => type === 'Timeout').length > 1)
}

/** Gives Ana's list a past trip, a purchase of yesterday in its basket, and items for several shops. */
async function fillList(site: SimulatedSite, users: SimulatedDesktopUsers, clock: VirtualClock): Promise<void> {
  const post = (action: string, fields: Record<string, string | number>) =>
    users.post('Ana', LIST_PATH + action, fields)
  await users.signUp('Ana')
  await post('', { entry: '2 l milk @Lidl\n6 eggs\n500 g rice @Aldi\ntea @Market\n  > green\n3 lemons' })
  for (const { id } of site.items()) await post('marcar', { done: id })
  const ticked = site.query('select id_compras, version from compras')
  await post('limpar', { was: ticked.map(row => `${row.id_compras}:${row.version}`).join() })
  clock.suspend(8 * HOUR_MS)
  await post('', { entry: '[x] 250 g butter @Aldi' })
  clock.suspend(DAY_MS)
  await post('', { entry: '1 l milk @Lidl\n2 onions @Aldi\nlemons\nsoap @Aldi, Lidl' })
  await waitForBackgroundWrites()
  // The phone cannot know of these changes, so they must be too old to undo.
  clock.suspend(UNDO_WINDOW_MS + DAY_MS)
}

export class OfflineRun {
  readonly result: SimulationResult = { violations: [], trace: [], actionCount: 0 }
  readonly device: SimulatedDevice
  private readonly clock: VirtualClock
  private readonly seed: number
  private random: SeededRandomGenerator
  /** Separate from the steps' generator, so that a change to the scripts' requests leaves the steps as they are. */
  private readonly browserRandom: SeededRandomGenerator
  private writeCount = 0

  constructor(site: SimulatedSite, clock: VirtualClock, seed: number, isVerbose: boolean) {
    this.clock = clock
    this.seed = seed
    this.random = new SeededRandomGenerator(seed)
    this.browserRandom = new SeededRandomGenerator(`${seed} browser`)
    this.device = new SimulatedDevice({
      name: 'phone',
      hasHttps: true,
      hasBackForwardCache: false,
      clock,
      server: {
        handle: async (request, cookie) => {
          const response = await site.handle(request, cookie, 'phone')
          if (request.method === 'POST') {
            this.writeCount += 1
            await waitForBackgroundWrites()
            if (isVerbose) this.result.trace.push(`      ${request.url} ${request.body} → ${response.content}`)
          }
          return { response, onDelivery() {} }
        }
      },
      random: () => this.browserRandom,
      writeCount: () => this.writeCount,
      reportError: this.reportError,
      onPageEnd() {}
    })
  }

  readonly reportError = (error: unknown): void =>
    void this.result.violations.push({ invariant: 'no script error', message: inspect(error).slice(0, 400) })

  private get context(): ActionContext {
    const page = this.device.activeTab.page as SimulatedPage
    const products = PRODUCTS.slice(0, 2 + (this.seed % (PRODUCTS.length - 1)))
    return { page, products, random: this.random, pause: () => this.clock.advance(400) }
  }

  async run(steps: OfflinePlan['steps']): Promise<void> {
    await this.open(this.pickView())
    this.device.setNetwork('offline')
    for (const { index, script } of steps) {
      this.random = new SeededRandomGenerator(`${this.seed} ${index}`)
      const description = await (script ? script(this) : this.runStep())
      if (description) this.result.trace.push(`#${index} ${description}`)
      if (this.result.violations.length > 0) return
    }
    await this.compare()
  }

  private async runStep(): Promise<string | undefined> {
    const { random } = this
    if (random.chance(0.15)) return this.compare()
    if (random.chance(0.15)) return this.open(random.chance(0.3) ? this.context.page.url.href : this.pickView())
    return random.chance(0.08) ? this.actOnline() : this.act()
  }

  async act(action = this.random.pick(WEIGHTED_ACTIONS)): Promise<string | undefined> {
    const description = await action?.(this.context)
    if (description) this.result.actionCount += 1
    if (this.random.chance(0.7)) await this.clock.advance(SETTLE_MS)
    return description
  }

  /** The connection returns for a moment, and the page is not reloaded. */
  async actOnline(action?: Action): Promise<string> {
    this.device.setNetwork('online')
    await this.clock.advance(SYNC_MS)
    const description = await this.act(action)
    this.device.setNetwork('offline')
    return `online: ${description ?? 'nothing'}`
  }

  private pickView(): string {
    return this.random.chance(0.4) ? LIST_PATH : `${LIST_PATH}?loja=${this.random.pick(SHOPS)}`
  }

  async open(url: string): Promise<string> {
    void this.device.activeTab.navigate(createSimulatedRequest(url))
    await this.clock.advance(SETTLE_MS)
    return `open ${url}`
  }

  private async readState(): Promise<string[]> {
    await openMenu(this.context)
    return readListState(this.context.page)
  }

  async compare(): Promise<string> {
    await this.clock.advance(SETTLE_MS)
    const offline = await this.readState()
    this.device.setNetwork('online')
    await this.clock.advance(SYNC_MS)
    await this.open(this.context.page.url.href)
    const online = await this.readState()
    this.device.setNetwork('offline')
    const differences = [
      // A shop keeps its link until the server has said that nothing needs it.
      ...subtract(offline, online)
        .filter(line => !line.startsWith('shop:'))
        .map(line => `  only offline  ${line}`),
      ...subtract(online, offline).map(line => `  only online   ${line}`)
    ]
    if (differences.length > 0)
      this.result.violations.push({ invariant: 'offline equals online', message: `\n${differences.join('\n')}` })
    return 'send the changes, and reload'
  }
}

/** Returns the lines that `others` lacks, or has fewer times. */
function subtract(lines: readonly string[], others: readonly string[]): string[] {
  const remaining = [...others]
  return lines.filter(line => !remaining.includes(line) || !remaining.splice(remaining.indexOf(line), 1))
}

/** From here on `Date.now` is the virtual time. */
export function startOfflineComparison(): Simulation<OfflinePlan> {
  let clock = new VirtualClock()
  let current: OfflineRun | undefined
  const realNow = Date.now
  Date.now = () => clock.now
  const onRejection = (error: unknown) => current?.reportError(error)
  process.on('unhandledRejection', onRejection)

  return {
    async run({ seed, steps }, isVerbose = false) {
      clock = new VirtualClock()
      // A server caches purchases by the list's version, so it cannot serve a second run from a restored database.
      const site = await startSimulatedSite()
      try {
        const users = new SimulatedDesktopUsers(site)
        await fillList(site, users, clock)
        current = new OfflineRun(site, clock, seed, isVerbose)
        await users.signIn(current.device.network.cookies, 'Ana', 'phone')
        await current.run(steps)
        current.device.shutDown()
        await drainEventLoop()
        return current.result
      } finally {
        await site.close()
      }
    },

    async close() {
      process.off('unhandledRejection', onRejection)
      Date.now = realNow
    }
  }
}
