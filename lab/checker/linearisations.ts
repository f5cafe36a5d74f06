import type { Write } from './writes.ts'

/** An item on a list; null: it is not there. */
export type State = Readonly<{ quantity: number; done: boolean }> | null

/** What a write did to an item. */
interface Effect {
  before: State
  after: State
}

const same = (one: State, other: State): boolean =>
  one === other || (one !== null && other !== null && one.quantity === other.quantity && one.done === other.done)

/** What an undo makes of an item that is as the write left it, in what that touched; undefined: it is not. */
function takeBack(state: State, { before, after }: Effect): State | undefined {
  if (before === null || after === null) return same(state, after) ? before : undefined
  if (state === null) return undefined
  let back = state
  if (before.done !== after.done) {
    if (state.done !== after.done) return undefined
    back = { ...back, done: before.done }
  }
  if (before.quantity !== after.quantity) {
    if (state.quantity !== after.quantity) return undefined
    back = { ...back, quantity: before.quantity }
  }
  return back
}

/** What a write may make of an item that is in `state`; nothing when its answer says otherwise. */
function follow(write: Write, item: string, state: State, effects: ReadonlyMap<string, Effect>): State[] {
  const { what, told, outcome } = write
  if (what === 'add') {
    const { quantity = 1_000 } = told
    const isToBuy = state !== null && !state.done
    // What is still to buy stays as it is, and that is said; what was ticked is to buy again, as much as was asked for.
    if (outcome === 'ok' && isToBuy !== (told.missing === true)) return []
    return [isToBuy ? state : { quantity, done: false }]
  }
  if (told.missing) return state === null ? [null] : []
  if (what === 'remove') return [null]
  if (what === 'undo') {
    const effect = effects.get(told.undoes ?? '')
    if (!effect) return []
    const back = takeBack(state, effect)
    return back === undefined ? [] : [back]
  }
  if (what === 'clear') {
    // Without an answer it is not known what was still as it was seen.
    if (!told.cleared) return state?.done ? [null, state] : [state]
    if (!told.cleared.includes(item)) return [state]
    return state?.done ? [null] : []
  }
  if (state === null) return []
  if (what === 'tick') return [{ ...state, done: told.done ?? true }]
  if (what === 'edit') {
    const { quantity = state.quantity, seen } = told
    // Nothing is overwritten that whoever typed it had not seen.
    return seen === undefined || state.quantity === seen || state.quantity === quantity ? [{ ...state, quantity }] : []
  }
  const quantity = state.quantity + (told.delta ?? 0)
  return told.left === undefined || told.left === quantity ? [{ ...state, quantity }] : []
}

/** What an item may be from one time to the next. */
export interface Moment {
  fromMs: number
  /** Each is that of some order of the writes. None: no order explains what was answered until then. */
  states: readonly State[]
}

/** One order of the writes so far, as far as it matters to what may come. */
interface Order {
  state: State
  /** Of the writes under way, those that are done. */
  done: ReadonlySet<Write>
  /** What those did that are taken back later. */
  effects: ReadonlyMap<string, Effect>
}

const FIRST: Order = { state: null, done: new Set(), effects: new Map() }

/**
 * What an item may be at any time. A write is done at one moment between its first sending and its first acknowledgement, and
 * agrees with its answer; one without an answer is done at any time since, or never.
 */
export function followItem(item: string, writes: readonly Write[]): Moment[] {
  const possible = writes.filter(({ outcome }) => outcome !== 'fail')
  const undone = new Set(possible.map(({ told }) => told.undoes))
  // What is sent and acknowledged in the same instant overlaps.
  const events = possible
    .flatMap(write => [
      { write, at: write.startMs, isEnd: false },
      { write, at: write.endMs, isEnd: true }
    ])
    .filter(({ at }) => at !== Number.POSITIVE_INFINITY)
    .sort((a, b) => a.at - b.at || Number(a.isEnd) - Number(b.isEnd))
  const moments: Moment[] = [{ fromMs: Number.NEGATIVE_INFINITY, states: [null] }]
  const underWay = new Set<Write>()
  let orders = [FIRST]
  for (const { write, at, isEnd } of events) {
    if (isEnd) {
      underWay.delete(write)
      orders = orders
        .filter(({ done }) => done.has(write))
        .map(order => ({ ...order, done: new Set([...order.done].filter(other => other !== write)) }))
    } else {
      underWay.add(write)
      orders = extend(orders, item, underWay, undone)
    }
    moments.push({ fromMs: at, states: unique(orders.map(({ state }) => state)) })
  }
  return moments
}

/** These orders, and all that come of them when any of the writes under way are done, in any order. */
function extend(
  orders: readonly Order[],
  item: string,
  underWay: ReadonlySet<Write>,
  undone: ReadonlySet<string | undefined>
): Order[] {
  const found = new Map<string, Order>()
  const visit = (order: Order): void => {
    const { state, done, effects } = order
    const place = JSON.stringify([state, [...done].map(({ operation }) => operation).sort(), [...effects]])
    if (found.has(place)) return
    found.set(place, order)
    for (const write of underWay) {
      if (done.has(write)) continue
      for (const after of follow(write, item, state, effects)) {
        const { operation } = write
        const effect: [string, Effect][] = undone.has(operation) ? [[operation, { before: state, after }]] : []
        visit({ state: after, done: new Set([...done, write]), effects: new Map([...effects, ...effect]) })
      }
    }
  }
  for (const order of orders) visit(order)
  return [...found.values()]
}

const unique = (states: readonly State[]): State[] => [
  ...new Map(states.map(state => [JSON.stringify(state), state])).values()
]
