import { SIMULATED_NETWORK_FAULTS, type SimulatedNetworkMode } from './browser/network.ts'
import { SeededRandomGenerator } from './random.ts'

export const SIMULATED_USER_NAMES = ['Ana', 'Rui', 'Eva'] as const
export type SimulatedUserName = (typeof SIMULATED_USER_NAMES)[number]

/**
 * The shop of each item that a run can use. There are few names, so that actions collide, and none contains another.
 */
export const SIMULATED_SHOP_BY_ITEM_NAME = { milk: 'Lidl', eggs: 'Lidl', bread: 'Aldi', jam: '', tea: '', salt: '' }
export const SIMULATED_ITEM_NAMES = Object.keys(SIMULATED_SHOP_BY_ITEM_NAME) as [string, ...string[]]

const ROW_ACTIONS = ['tick', 'more', 'less', 'delete', 'edit', 'photograph'] as const
const USER_STEPS = { add: 6, tick: 7, more: 3, less: 1, delete: 3, edit: 3, photograph: 1, clear: 1, undo: 3 }
const BROWSING_STEPS = {
  decide: 3,
  open: 4,
  'go back': 2,
  'close tab': 1,
  'switch tab': 2,
  'sign in': 1,
  'network back': 5
}
/**
 * The kinds of fault step, each with its weight. A run enables only some of them, because one fault often hides another
 * (swarm testing).
 */
const FAULT_STEPS = {
  'network fault': 7,
  'storage closed': 2,
  'storage failing': 2,
  'storage full': 2,
  'storage hanging': 2,
  'freeze tab': 3,
  'kill tab': 2,
  'kill worker': 2,
  'background sync': 2,
  'hours pass': 2,
  'session ends': 1,
  'other account signs in': 1,
  'sign out': 1,
  'other adds': 4,
  'other ticks': 2,
  'other counts': 1,
  'other deletes': 2,
  'other moves': 1,
  'owner renames': 1,
  'owner changes role': 2,
  'owner removes member': 1,
  'owner hands over': 1,
  'owner deletes list': 1,
  'operator restores': 2
}
/** For each fault that needs one, the companion step that is enabled with it. */
const COMPANIONS = {
  'storage failing': 'storage back',
  'storage full': 'storage back',
  'storage hanging': 'storage back',
  'operator restores': 'operator backs up'
} as const

export type SimulatedItemActionKind = (typeof ROW_ACTIONS)[number]
export const isSimulatedItemAction = (kind: string): kind is SimulatedItemActionKind =>
  ROW_ACTIONS.includes(kind as SimulatedItemActionKind)

type StepKind =
  | keyof typeof USER_STEPS
  | keyof typeof BROWSING_STEPS
  | keyof typeof FAULT_STEPS
  | (typeof COMPANIONS)[keyof typeof COMPANIONS]

/**
 * One step of a plan. It draws its details from its own seed, so that removing a step changes the others as little as
 * possible.
 */
export interface SimulationStep {
  index: number
  kind: StepKind
  device: number
  name: string
  network: SimulatedNetworkMode
  /** The virtual time until the next step. A short pause puts the next step between a request and its response. */
  pauseMs: number
}

export interface SimulationPlan {
  seed: number
  /** For each device, whether it uses HTTPS. */
  hasHttps: boolean[]
  hasBackForwardCache: boolean
  steps: SimulationStep[]
}

const STEPS_PER_RUN = 60
const PAUSES_MS = [30, 60, 120, 400, 1_000, 1_000, 4_000, 4_000, 20_000] as const

export function generateSimulationPlan(seed: number): SimulationPlan {
  const random = new SeededRandomGenerator(seed)
  const faults = Object.entries(FAULT_STEPS).filter(([kind]) => random.chance(kind === 'network fault' ? 0.9 : 0.4))
  const companions = faults.flatMap(([kind]) =>
    kind in COMPANIONS ? [[COMPANIONS[kind as keyof typeof COMPANIONS], 3] as const] : []
  )
  const kinds = [...Object.entries({ ...USER_STEPS, ...BROWSING_STEPS }), ...faults, ...companions].flatMap(
    ([kind, weight]) => Array<StepKind>(weight).fill(kind as StepKind)
  )
  const networks: SimulatedNetworkMode[] = [
    'offline',
    'offline',
    ...SIMULATED_NETWORK_FAULTS.filter(() => random.chance(0.3))
  ]
  const names = SIMULATED_ITEM_NAMES.filter((_, index) => index < 2 || random.chance(0.6))
  const secondDeviceShare = random.pick([0.1, 0.5, 0.9])
  const steps = Array.from({ length: STEPS_PER_RUN }, (_, index) => ({
    index,
    kind: random.pick(kinds) as StepKind,
    device: Number(random.chance(secondDeviceShare)),
    name: random.pick(names) as string,
    network: random.pick(networks) as SimulatedNetworkMode,
    pauseMs: random.pick(PAUSES_MS)
  }))
  const hasHttps = [random.chance(0.85), random.chance(0.85)]
  return { seed, hasHttps, hasBackForwardCache: random.chance(0.5), steps }
}

/** Formats the quick-entry line that a user types for an item. */
export function formatSimulatedQuickEntry(name: string, quantity: number): string {
  const shop = SIMULATED_SHOP_BY_ITEM_NAME[name as keyof typeof SIMULATED_SHOP_BY_ITEM_NAME]
  return `${quantity > 1 ? `${quantity} ` : ''}${name}${shop && ` @${shop}`}`
}
