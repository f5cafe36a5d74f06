import type { LogicalWrite } from './writes.ts'

/** An item on a list; null: it is not there. */
export type ItemState = Readonly<{ quantity: number; done: boolean }> | null

/** What a write did to an item. */
interface Effect {
  before: ItemState
  after: ItemState
}

const isSameState = (a: ItemState, b: ItemState): boolean =>
  a === b || (a !== null && b !== null && a.quantity === b.quantity && a.done === b.done)

/** What an undo makes of an item that is as the write left it, in what that touched; undefined: it is not. */
function applyUndo(state: ItemState, { before, after }: Effect): ItemState | undefined {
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

/** What a write may make of an item that is in `state`; nothing when its answer says otherwise. */
function applyWrite(
  write: LogicalWrite,
  item: string,
  state: ItemState,
  effects: ReadonlyMap<string, Effect>
): ItemState[] {
  const { what, request, outcome } = write
  if (what === 'add') {
    const { quantity = 1_000 } = request
    const isUnticked = state !== null && !state.done
    // What is still to buy stays as it is, and that is said; what was ticked is to buy again, as much as was asked for.
    if (outcome === 'ok' && isUnticked !== (request.missing === true)) return []
    return [isUnticked ? state : { quantity, done: false }]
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
    // Without an answer it is not known what was still as it was seen.
    if (!request.cleared) return state?.done ? [null, state] : [state]
    if (!request.cleared.includes(item)) return [state]
    return state?.done ? [null] : []
  }
  if (state === null) return []
  if (what === 'tick') return [{ ...state, done: request.done ?? true }]
  if (what === 'edit') {
    const { quantity = state.quantity, seen } = request
    // Nothing is overwritten that whoever typed it had not seen.
    return seen === undefined || state.quantity === seen || state.quantity === quantity ? [{ ...state, quantity }] : []
  }
  const quantity = state.quantity + (request.delta ?? 0)
  return request.left === undefined || request.left === quantity ? [{ ...state, quantity }] : []
}

/** What an item may be from one time to the next. */
export interface ItemMoment {
  fromMs: number
  /** Each is that of some order of the writes. None: no order explains what was answered until then. */
  states: readonly ItemState[]
}

/** One order of the writes so far, as far as it matters to what may come. */
interface Linearisation {
  state: ItemState
  /** Of the writes under way, those that are done. */
  applied: ReadonlySet<LogicalWrite>
  /** What those did that are taken back later. */
  effects: ReadonlyMap<string, Effect>
}

const EMPTY_LINEARISATION: Linearisation = { state: null, applied: new Set(), effects: new Map() }

/**
 * What an item may be at any time. A write is done at one moment between its first sending and its first acknowledgement, and
 * agrees with its answer; one without an answer is done at any time since, or never.
 */
export function computeItemMoments(item: string, writes: readonly LogicalWrite[]): ItemMoment[] {
  const possible = writes.filter(({ outcome }) => outcome !== 'fail')
  const undone = new Set(possible.map(({ request }) => request.undoes))
  // What is sent and acknowledged in the same instant overlaps.
  const events = possible
    .flatMap(write => [
      { write, at: write.startMs, isEnd: false },
      { write, at: write.endMs, isEnd: true }
    ])
    .filter(({ at }) => at !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd))
  const moments: ItemMoment[] = [{ fromMs: Number.NEGATIVE_INFINITY, states: [null] }]
  const inFlight = new Set<LogicalWrite>()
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

/** These orders, and all that come of them when any of the writes under way are done, in any order. */
function extendLinearisations(
  linearisations: readonly Linearisation[],
  item: string,
  inFlight: ReadonlySet<LogicalWrite>,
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

const uniqueStates = (states: readonly ItemState[]): ItemState[] => [
  ...new Map(states.map(state => [JSON.stringify(state), state])).values()
]
