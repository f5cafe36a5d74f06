import type { WriteWithRetries } from './write-attempts.ts'

/** The state of an item on a list. Null means that the item is not on the list. */
export type ModelledItemState = Readonly<{ quantity: number; done: boolean }> | null

/** An item's state before and after a write. */
interface Effect {
  before: ModelledItemState
  after: ModelledItemState
}

const isSameState = (a: ModelledItemState, b: ModelledItemState): boolean =>
  a === b || (a !== null && b !== null && a.quantity === b.quantity && a.done === b.done)

/** Returns the state after undoing a write, or undefined if the fields that the write touched have changed since. */
function applyUndo(state: ModelledItemState, { before, after }: Effect): ModelledItemState | undefined {
  if (before === null || after === null) return isSameState(state, after) ? before : undefined
  if (state === null) return undefined
  let reverted = state
  if (before.done !== after.done) {
    if (state.done !== after.done) return undefined
    reverted = { ...reverted, done: before.done }
  }
  if (before.quantity !== after.quantity) {
    if (state.quantity !== after.quantity) return undefined
    reverted = { ...reverted, quantity: before.quantity }
  }
  return reverted
}

/**
 * Returns the states that a write may produce from `state`. The result is empty if the write's response rules `state`
 * out.
 */
function applyWrite(
  write: WriteWithRetries,
  item: string,
  state: ModelledItemState,
  effects: ReadonlyMap<string, Effect>
): ModelledItemState[] {
  const { what, request, outcome } = write
  if (what === 'add') {
    const { quantity = 1_000 } = request
    // Adding a listed item changes nothing, and the response reports that. The workload adds none that is ticked.
    if (outcome === 'ok' && (state !== null) !== (request.missing === true)) return []
    return [state ?? { quantity, done: false }]
  }
  if (request.missing) return state === null ? [null] : []
  if (what === 'remove') return [null]
  if (what === 'undo') {
    const effect = effects.get(request.undoes ?? '')
    if (!effect) return []
    const reverted = applyUndo(state, effect)
    return reverted === undefined ? [] : [reverted]
  }
  if (what === 'clear') {
    // Without a response, it is unknown which items still matched the precondition and were cleared.
    if (!request.cleared) return state?.done ? [null, state] : [state]
    if (!request.cleared.includes(item)) return [state]
    return state?.done ? [null] : []
  }
  if (state === null) return []
  if (what === 'tick') return [{ ...state, done: request.done ?? true }]
  if (what === 'edit') {
    const { quantity = state.quantity, seen } = request
    // An edit never overwrites a quantity that its author had not seen.
    return seen === undefined || state.quantity === seen || state.quantity === quantity ? [{ ...state, quantity }] : []
  }
  const quantity = state.quantity + (request.delta ?? 0)
  return request.left === undefined || request.left === quantity ? [{ ...state, quantity }] : []
}

/** The states that an item may have from `fromMs` until the next moment starts. */
export interface PossibleItemStatesAtTime {
  fromMs: number
  /** Each state results from some valid order of the writes. Empty if no order explains the responses so far. */
  states: readonly ModelledItemState[]
}

/** One possible order of the writes so far, reduced to what affects later writes. */
interface Linearisation {
  state: ModelledItemState
  /** The in-flight writes that have already taken effect in this order. */
  applied: ReadonlySet<WriteWithRetries>
  /** The effects of the writes that are undone later, by idempotency key. */
  effects: ReadonlyMap<string, Effect>
}

const EMPTY_LINEARISATION: Linearisation = { state: null, applied: new Set(), effects: new Map() }

/**
 * Computes the states that an item may have over time. A write takes effect at one instant between its first attempt
 * and its first acknowledgement, and must agree with its response. A write without a response takes effect at any later
 * time, or never.
 */
export function computePossibleItemStates(
  item: string,
  writes: readonly WriteWithRetries[]
): PossibleItemStatesAtTime[] {
  const possible = writes.filter(({ outcome }) => outcome !== 'fail')
  const undone = new Set(possible.map(({ request }) => request.undoes))
  // Starts sort before ends, so that writes that start and end at the same instant overlap.
  const events = possible
    .flatMap(write => [
      { write, at: write.startMs, isEnd: false },
      { write, at: write.endMs, isEnd: true }
    ])
    .filter(({ at }) => at !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd))
  const moments: PossibleItemStatesAtTime[] = [{ fromMs: Number.NEGATIVE_INFINITY, states: [null] }]
  const inFlight = new Set<WriteWithRetries>()
  let linearisations = [EMPTY_LINEARISATION]
  for (const { write, at, isEnd } of events) {
    if (isEnd) {
      inFlight.delete(write)
      linearisations = linearisations
        .filter(({ applied }) => applied.has(write))
        .map(linearisation => ({
          ...linearisation,
          applied: new Set([...linearisation.applied].filter(other => other !== write))
        }))
    } else {
      inFlight.add(write)
      linearisations = extendLinearisations(linearisations, item, inFlight, undone)
    }
    moments.push({ fromMs: at, states: uniqueStates(linearisations.map(({ state }) => state)) })
  }
  return moments
}

/** Returns the given linearisations plus all that result from applying any of the in-flight writes in any order. */
function extendLinearisations(
  linearisations: readonly Linearisation[],
  item: string,
  inFlight: ReadonlySet<WriteWithRetries>,
  undone: ReadonlySet<string | undefined>
): Linearisation[] {
  const found = new Map<string, Linearisation>()
  const visit = (linearisation: Linearisation): void => {
    const { state, applied, effects } = linearisation
    const key = JSON.stringify([state, [...applied].map(({ operation }) => operation).sort(), [...effects]])
    if (found.has(key)) return
    found.set(key, linearisation)
    for (const write of inFlight) {
      if (applied.has(write)) continue
      for (const after of applyWrite(write, item, state, effects)) {
        const { operation } = write
        const effect: [string, Effect][] = undone.has(operation) ? [[operation, { before: state, after }]] : []
        visit({ state: after, applied: new Set([...applied, write]), effects: new Map([...effects, ...effect]) })
      }
    }
  }
  for (const linearisation of linearisations) visit(linearisation)
  return [...found.values()]
}

const uniqueStates = (states: readonly ModelledItemState[]): ModelledItemState[] => [
  ...new Map(states.map(state => [JSON.stringify(state), state])).values()
]
