// Executes the steps of a plan.

import type { SimulatedDevice } from './browser/device.ts'
import { SIMULATED_LIST_IDS } from './desktop-users.ts'
import * as screen from './screen.ts'
import { SimulatedShopper } from './shopper.ts'
import {
  formatSimulatedQuickEntry,
  isSimulatedItemAction,
  SIMULATED_USER_NAMES,
  type SimulatedUserName,
  type SimulationStep
} from './steps.ts'
import type { SimulationWorld } from './world.ts'

const HOUR_MS = 3_600_000

const STORAGE_MODE_BY_STEP = {
  'storage failing': 'failing',
  'storage full': 'full',
  'storage hanging': 'hanging',
  'storage back': 'working'
} as const

/** The users who own the two devices. */
export const SIMULATED_DEVICE_OWNER_NAMES = ['Ana', 'Rui'] as const

/** Executes one step. Returns a description of what happened, or undefined if the step was not possible. */
export async function runSimulationStep(world: SimulationWorld, step: SimulationStep): Promise<string | undefined> {
  const device = world.devices[step.device] as SimulatedDevice
  const onDevice = (await runListStep(world, device, step)) ?? (await runDeviceStep(world, device, step))
  return onDevice === undefined ? runServerStep(world, step) : `${device.options.name}: ${onDevice}`
}

export function createSimulatedShopper(
  world: SimulationWorld,
  device: SimulatedDevice,
  label: string
): SimulatedShopper | undefined {
  const { page } = device.activeTab
  if (!page || screen.findDisplayedListId(page) === undefined) return undefined
  const { ledger, random, desktopUsers } = world
  return new SimulatedShopper({ device, page, user: desktopUsers.findUser(page), ledger, random, label })
}

async function runListStep(
  world: SimulationWorld,
  device: SimulatedDevice,
  { kind, name, index }: SimulationStep
): Promise<string | undefined> {
  if (!isSimulatedItemAction(kind) && !['add', 'clear', 'undo', 'decide'].includes(kind)) return undefined
  const { page, target } = device.activeTab
  const shopper = createSimulatedShopper(world, device, `#${index}`)
  if (!page || !shopper) return target === undefined ? returnToList(world, device) : undefined
  if (kind === 'decide') return shopper.decide(world.random.pick(screen.findNoticeButtons(page)))
  if (!screen.hasAddItemForm(page)) return undefined
  if (isSimulatedItemAction(kind)) return shopper.tap(kind, name)
  if (kind === 'add') return shopper.add(name)
  return kind === 'clear' ? shopper.clear() : shopper.undo()
}

async function returnToList(world: SimulationWorld, device: SimulatedDevice): Promise<string> {
  const user = world.users.get(device) as SimulatedUserName
  const needsLogin = device.activeTab.page?.url.pathname === '/login' && device.network.mode === 'online'
  if (needsLogin) await world.signIn(device, user)
  const listId = SIMULATED_LIST_IDS.find(id => world.desktopUsers.findRole(id, user) !== undefined)
  const path = listId === undefined ? '/carrinho/' : world.desktopUsers.getListPath(listId, user)
  world.open(device, path)
  return `${needsLogin ? `sign in as ${user}, ` : ''}open ${path}`
}

async function runDeviceStep(
  world: SimulationWorld,
  device: SimulatedDevice,
  step: SimulationStep
): Promise<string | undefined> {
  const { random, desktopUsers, site } = world
  const { activeTab, storage, worker, network } = device
  const user = world.users.get(device) as SimulatedUserName
  const { kind } = step
  switch (kind) {
    case 'open': {
      const first = desktopUsers.getListPath(1, user)
      const path = random.pick([first, first, first, first, `${first}?loja=Lidl`, '/listas/2/', '/listas/ultima', '/'])
      world.open(device, path)
      return `open ${path}`
    }
    case 'close tab':
      activeTab.close()
      return kind
    case 'switch tab':
      device.switchTab()
      return kind
    case 'go back':
      return activeTab.goBack() ? kind : undefined
    case 'sign in':
    case 'other account signs in': {
      if (network.mode !== 'online') return undefined
      const next = kind === 'sign in' ? (SIMULATED_DEVICE_OWNER_NAMES[step.device] as SimulatedUserName) : 'Eva'
      await world.signIn(device, next)
      world.open(device, desktopUsers.getListPath(1, next))
      return `sign in as ${next}`
    }
    case 'sign out':
      return network.mode === 'online' ? signOut(world, device) : undefined
    case 'session ends':
      await world.change(async () => site.query('delete from sessions where user_agent = ?', device.options.name))
      return kind
    case 'network fault':
    case 'network back': {
      const mode = kind === 'network back' ? 'online' : step.network
      if (mode === network.mode) return undefined
      device.setNetwork(mode)
      return `network: ${mode}`
    }
    case 'storage closed':
      storage.closeConnections()
      return kind
    case 'storage failing':
    case 'storage full':
    case 'storage hanging':
    case 'storage back':
      storage.setMode(STORAGE_MODE_BY_STEP[kind], random.below(12))
      return kind
    case 'freeze tab': {
      const { page } = activeTab
      const operations = random.below(12)
      // An event cannot interrupt a script, so the page is hidden in a later task.
      page?.realm.interruptAfter(operations, () => setImmediate(() => device.suspend(page)))
      return page && `${kind} after ${operations} operations`
    }
    case 'kill tab':
    case 'kill worker': {
      const realm = kind === 'kill tab' ? activeTab.page?.realm : worker?.realm
      const operations = random.below(12)
      realm?.interruptAfter(operations, () => realm.kill())
      return realm && `${kind} after ${operations} operations`
    }
    case 'background sync':
      worker?.sync()
      return worker && kind
    default:
      return undefined
  }
}

/** Presses the logout button twice, because the first press may only warn about pending changes. */
async function signOut(world: SimulationWorld, device: SimulatedDevice): Promise<string> {
  world.open(device, '/logout')
  for (let presses = 0; presses < 2; presses++) {
    await world.wait(1_000)
    const { page } = device.activeTab
    if (page?.startedAt) page.document.querySelector<HTMLElement>('form[action="/logout"] button')?.click()
    await world.wait(6_000)
  }
  world.observer.recordAccountChange(device)
  return 'sign out'
}

async function runServerStep(world: SimulationWorld, { kind, name }: SimulationStep): Promise<string | undefined> {
  const { random, desktopUsers, site, ledger, clock } = world
  const listId = random.pick([1, 1, 1, 2])
  const owner = desktopUsers.getOwner(listId)
  const member = random.pick(SIMULATED_USER_NAMES.filter(user => user !== owner)) as SimulatedUserName
  const item = site.items().find(candidate => candidate.listId === listId && candidate.name === name)
  const post = async (action: string, fields: Record<string, string | number>, description: string) => {
    await world.change(() => desktopUsers.post(owner, `/listas/${listId}/${action}`, fields))
    return `computer: ${description} (list ${listId})`
  }
  const setRole = async (role: string) => {
    const isRemoved = desktopUsers.findRole(listId, member) === undefined
    await world.change(() =>
      isRemoved ? desktopUsers.invite(listId, member) : desktopUsers.setRole(listId, member, role)
    )
    return `computer: ${isRemoved ? `invite ${member}` : `give ${member} the role ${role}`} (list ${listId})`
  }
  switch (kind) {
    case 'other adds': {
      const entry = formatSimulatedQuickEntry(name, random.pick([1, 2, 3]))
      return post('', { entry }, `add "${entry}"`)
    }
    case 'other ticks':
      return item && post('marcar', { [item.isTicked ? 'open' : 'done']: item.id }, `toggle ${name}`)
    case 'other counts':
      return item && post('quantidade', { step: `${item.id}:2000` }, `two more ${name}`)
    case 'other deletes':
      return item && post('apagar', { id: item.id }, `delete ${name}`)
    case 'other moves':
      return item && post('mover', { id: item.id, to: 3 - listId, do: 'mover' }, `move ${name} away`)
    case 'owner renames':
      return post('nome', { name: `List ${random.below(100)}` }, 'rename')
    case 'owner changes role':
      return setRole(desktopUsers.findRole(listId, member) === 'reader' ? 'writer' : 'reader')
    case 'owner removes member':
      return setRole('none')
    case 'owner hands over':
      return setRole('owner')
    case 'owner deletes list': {
      const isDeleted = desktopUsers.isListDeleted(listId)
      return isDeleted ? post('recuperar', {}, 'restore the list') : post('apagar-lista', {}, 'delete the list')
    }
    case 'hours pass':
      clock.suspend(13 * HOUR_MS)
      return '13 hours pass'
    case 'operator backs up':
      world.backup = site.backUp()
      ledger.recordBackup()
      return kind
    case 'operator restores':
      site.restore(world.backup)
      await world.change(() => site.migrateAfterRestore())
      ledger.recordRestore()
      return kind
    default:
      return undefined
  }
}
