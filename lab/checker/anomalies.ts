import type { Line } from '../workload/history.ts'
import { groupBy } from './group.ts'
import { followItem, type Moment, type State } from './linearisations.ts'
import { gatherWrites, type Write } from './writes.ts'

/** All that was written of an item, and what it may be at any time. */
export interface Fate {
  writes: readonly Write[]
  moments: readonly Moment[]
}

/** The items of one list. */
export type Fates = ReadonlyMap<string, Fate>

/** Every list's items, by its name. */
export function followLists(history: readonly Line[]): Map<string, Fates> {
  const lists = new Map<string, Fates>()
  for (const [list, writes] of groupBy(gatherWrites(history), write => write.list)) {
    const byItem = groupBy(
      writes.flatMap(write => write.items.map(item => ({ item, write }))),
      ({ item }) => item
    )
    const fates = Array.from(byItem, ([item, all]): [string, Fate] => {
      const its = all.map(({ write }) => write)
      return [item, { writes: its, moments: followItem(item, its) }]
    })
    lists.set(list, new Map(fates))
  }
  return lists
}

export type WrongKind = 'lost' | 'twice' | 'back' | 'altered'

/** An item that is not as any order of its writes makes it. */
export interface Wrong {
  kind: WrongKind
  item: string
  /** What is wrong with it, in words. */
  text: string
}

type Row = Exclude<State, null>
/** What a read showed of an item: null where it did not show that. */
type Shown = { [Part in keyof Row]: Row[Part] | null }

/**
 * Compares a list as it was read with its writes: what was acknowledged before it was asked for is in it, what was begun after
 * its answer is not, and what was under way may be or not.
 * @param expected all items that may have to be there
 */
export function judgeRead(read: Line, fates: Fates, expected: Iterable<string> = fates.keys()): Wrong[] {
  const shown = readRows(read)
  const wrong: Wrong[] = []
  for (const item of new Set([...shown.keys(), ...expected])) {
    const fate = fates.get(item)
    if (!fate) {
      // As wrong as one that came back.
      wrong.push({ kind: 'back', item, text: `never written, yet there: ${item}` })
      continue
    }
    const { writes, moments } = fate
    const rows = shown.get(item) ?? []
    const states = statesBetween(moments, read.at, read.at + read.ms)
    if (rows.length > 1) wrong.push({ kind: 'twice', item, text: `${rows.length} times: ${item}` })
    // What the answers contradict each other about is told of the writes.
    if (states.length === 0 || isOneOf(states, rows[0])) continue
    wrong.push(describe(item, rows[0], states, writes))
  }
  return wrong
}

/**
 * How many milliseconds before it was asked for the list was as this read shows it, all of it at one time; undefined where it
 * never was.
 * @param wrong what `judgeRead` found
 */
export function findAge(read: Line, wrong: readonly Wrong[], fates: Fates): number | undefined {
  const shown = readRows(read)
  let wasAt = read.at
  for (const { item, kind } of wrong) {
    const moments = fates.get(item)?.moments ?? []
    const last = moments.findLastIndex(
      ({ fromMs, states }) => fromMs <= read.at && isOneOf(states, shown.get(item)?.[0])
    )
    const until = moments[last + 1]
    if (kind === 'twice' || last < 0 || !until) return undefined
    wasAt = Math.min(wasAt, until.fromMs)
  }
  const isAsThen = judgeRead({ ...read, at: wasAt, ms: 0 }, fates).length === 0
  return isAsThen ? read.at - wasAt : undefined
}

function readRows({ items = [], ticked, quantities }: Line): Map<string, Shown[]> {
  const rows = new Map<string, Shown[]>()
  const isTicked = ticked && new Set(ticked)
  for (const [index, item] of items.entries()) {
    const row = { quantity: quantities?.[index] ?? null, done: isTicked?.has(item) ?? null }
    const known = rows.get(item)
    if (known) known.push(row)
    else rows.set(item, [row])
  }
  return rows
}

/** What an item may have been at any moment from one time to another. */
function statesBetween(moments: readonly Moment[], fromMs: number, toMs: number): readonly State[] {
  let last = moments.length - 1
  while ((moments[last] as Moment).fromMs > toMs) last -= 1
  let first = last
  // A moment that ends as the read begins belongs to it, as clocks are coarse.
  while (first > 0 && (moments[first] as Moment).fromMs >= fromMs) first -= 1
  return first === last ? (moments[last] as Moment).states : moments.slice(first, last + 1).flatMap(each => each.states)
}

const isOneOf = (states: readonly State[], row: Shown | undefined): boolean =>
  states.some(state =>
    state === null || row === undefined
      ? state === null && row === undefined
      : (row.quantity ?? state.quantity) === state.quantity && (row.done ?? state.done) === state.done
  )

function describe(item: string, row: Shown | undefined, states: readonly State[], writes: readonly Write[]): Wrong {
  const there = states.filter(state => state !== null)
  if (!row) return { kind: 'lost', item, text: `lost: ${item}` }
  if (there.length === 0) {
    const wasTaken = writes.some(({ what, outcome }) => /remove|clear|undo/.test(what) && outcome === 'ok')
    return { kind: 'back', item, text: `${wasTaken ? 'removed' : 'refused'}, yet there: ${item}` }
  }
  return { kind: 'altered', item, text: `${describeAltered(row, there, writes)}: ${item}` }
}

/** How an item is otherwise than in any of the states in which it may be. */
function describeAltered(row: Shown, states: readonly Row[], writes: readonly Write[]): string {
  if (row.done !== null && states.every(({ done }) => done !== row.done)) {
    return row.done ? 'unticked, yet ticked' : 'ticked, yet to buy again'
  }
  const shown = row.quantity ?? 0
  const expected = new Set(states.map(({ quantity }) => quantity))
  const told = `${shown / 1_000} instead of ${[...expected].map(each => each / 1_000).join(' or ')}`
  const isOff = (by: number) => expected.has(shown - by)
  for (const { what, told: line, outcome } of writes) {
    if (outcome !== 'ok') continue
    const { delta = 0, quantity = 0 } = line
    if (what === 'add' && isOff(quantity)) return `${told}, as if ${quantity / 1_000} was added twice`
    if (what === 'adjust' && isOff(delta)) return `${told}, as if ${step(delta)} counted twice`
    if (what === 'adjust' && isOff(-delta)) return `${told}, as if ${step(delta)} was lost, or undone twice`
  }
  return writes.some(({ what, outcome }) => what === 'edit' && outcome === 'ok') ? `${told}, an edit lost` : told
}

const step = (delta: number) => `${delta > 0 ? '+' : '−'}${Math.abs(delta) / 1_000}`
