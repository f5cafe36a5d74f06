import type { SimulatedDevice } from './browser/device.ts'
import { drainEventLoop, SIMULATION_START_EPOCH_MS } from './clock.ts'
import { SIMULATED_LIST_IDS, SimulatedDesktopUsers } from './desktop-users.ts'
import type { SimulationInvariantViolation } from './ledger.ts'
import { SeededRandomGenerator } from './random.ts'
import * as screen from './screen.ts'
import { startSimulatedSite } from './site.ts'
import { createSimulatedShopper, runSimulationStep, SIMULATED_DEVICE_OWNER_NAMES } from './step-runner.ts'
import type { SimulatedUserName, SimulationPlan } from './steps.ts'
import { SimulationWorld } from './world.ts'

/**
 * The virtual time that devices get to send their pending changes at the end of a run. It is longer than the client's
 * longest delay between retries.
 */
const RECOVERY_MS = 80_000

export interface SimulationResult {
  violations: SimulationInvariantViolation[]
  /** A line for each step that had an effect. */
  trace: string[]
  actionCount: number
}

export interface Simulation<Plan> {
  /** Runs a plan. The result is deterministic. With `isVerbose`, the trace includes requests. */
  run(plan: Plan, isVerbose?: boolean): Promise<SimulationResult>
  close(): Promise<void>
}

/** Starts the server. From here on `Date.now` is the virtual time, for the server and the client alike. */
export async function startSimulation(): Promise<Simulation<SimulationPlan>> {
  let current: SimulationWorld | undefined
  const realNow = Date.now
  Date.now = () => current?.clock.now ?? SIMULATION_START_EPOCH_MS
  const site = await startSimulatedSite()
  const desktopUsers = new SimulatedDesktopUsers(site)
  await desktopUsers.createAccountsAndLists()
  const initial = site.backUp()
  const onRejection = (error: unknown) => current?.reportError(error)
  process.on('unhandledRejection', onRejection)

  return {
    async run(plan, isVerbose = false) {
      site.restore(initial)
      const world = new SimulationWorld(site, desktopUsers, initial, plan)
      current = world
      const trace: string[] = []
      const log = (line: string) => trace.push(`${(world.elapsedMs / 1000).toFixed(2).padStart(9)} s  ${line}`)
      const devices = plan.hasHttps.map(
        (hasHttps, index) => `phone ${index + 1} ${hasHttps ? 'with' : 'without'} HTTPS`
      )
      log([...devices, ...(plan.hasBackForwardCache ? ['with a back/forward cache'] : [])].join(', '))
      if (isVerbose) world.onRequest = line => log(`      ${line}`)

      for (const [index, device] of world.devices.entries())
        await openList(world, device, SIMULATED_DEVICE_OWNER_NAMES[index] as SimulatedUserName)
      await world.wait(3_000)
      for (const step of plan.steps) {
        world.random = new SeededRandomGenerator(`${plan.seed} ${step.index}`)
        const description = await runSimulationStep(world, step)
        if (description !== undefined) log(`#${step.index} ${description}`)
        await world.wait(step.pauseMs)
      }
      world.random = new SeededRandomGenerator(`${plan.seed} end`)
      log('all faults end')
      await recover(world)
      for (const device of world.devices) device.shutDown()
      await drainEventLoop()
      return { violations: world.ledger.violations, trace, actionCount: world.ledger.actions.length }
    },

    async close(): Promise<void> {
      process.off('unhandledRejection', onRejection)
      await site.close()
      Date.now = realNow
    }
  }
}

async function openList(
  world: SimulationWorld,
  device: SimulatedDevice,
  user: SimulatedUserName,
  path = world.desktopUsers.getListPath(1, user)
): Promise<void> {
  await world.signIn(device, user)
  world.open(device, path)
}

/** Empties the back/forward cache, so that the observer records the end of its pages. */
function evictCachedPages(device: SimulatedDevice): void {
  for (const { cachedPage } of device.tabs) cachedPage?.realm.kill()
}

/** Ends all faults, lets each user send their pending changes, and checks the final state. */
async function recover(world: SimulationWorld): Promise<void> {
  const { desktopUsers, devices, ledger, observer } = world
  const notDone: string[] = []
  const sendEverything = async () => {
    await world.wait(RECOVERY_MS)
    let hasSent = false
    for (const device of devices) {
      const { page } = device.activeTab
      const buttons = page
        ? (['list.js.send', 'list.js.retry'] as const).flatMap(key =>
            screen.findNoticeButtons(page, screen.translateToEnglish(key))
          )
        : []
      for (const button of buttons) await createSimulatedShopper(world, device, 'at the end')?.decide(button)
      hasSent ||= buttons.length > 0
    }
    if (hasSent) await world.wait(RECOVERY_MS)
    for (const { activeTab } of devices) {
      if (!activeTab.page) continue
      observer.checkConvergence(activeTab.page)
      notDone.push(...screen.readFailedActionKeys(activeTab.page))
    }
  }

  for (const device of devices) {
    for (const realm of device.realms) realm.cancelInterruption()
    evictCachedPages(device)
    for (const page of device.pages) page.resume()
    device.storage.setMode('working')
    device.setNetwork('online')
  }
  for (const index of [0, 1] as const) {
    for (const device of devices) device.activate(device.tabs[index])
    await sendEverything()
  }
  for (const user of new Set(ledger.actions.map(action => action.user))) {
    // Each list shows only its own notices. The overview has those of a list that the user has lost.
    const getPath = (id: number) =>
      desktopUsers.findRole(id, user) === undefined || desktopUsers.isListDeleted(id)
        ? '/listas/'
        : desktopUsers.getListPath(id, user)
    for (const path of new Set(['/carrinho/', ...SIMULATED_LIST_IDS.map(getPath)])) {
      for (const device of devices) {
        const hasOpenActions = ledger.actions.some(action => action.device === device && action.user === user)
        if (hasOpenActions) await openList(world, device, user, path)
      }
      await sendEverything()
    }
  }
  // A redirect to the login during the recovery also leaves a page in the cache.
  for (const device of devices) evictCachedPages(device)
  ledger.checkFinalStates(notDone)
}
