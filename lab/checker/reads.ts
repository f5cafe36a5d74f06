import { type Line, listOf } from '../workload/history.ts'
import { type Fate, type Fates, findAge, followLists, judgeRead, type WrongKind } from './anomalies.ts'
import { groupBy } from './group.ts'
import type { Moment } from './linearisations.ts'
import { gatherWrites } from './writes.ts'

/** `stale`: all of it was so at one time, but not any more. */
export type WrongRead = WrongKind | 'stale'

export interface Reads {
  /** Those that followed a write on the same list. */
  checked: number
  /** Reads that showed what no order of the writes leads to, and how many of them each is. */
  wrong: number
  kinds: Partial<Record<WrongRead, number>>
  /** Of the checked reads, those that another web server or another database node answered than the last write. */
  elsewhere: number
  /** Of the checked reads, those that another web server answered. */
  otherServer: number
  examples: string[]
}

/** Judges every list that was read, as JSON or as a page, whoever wrote on it meanwhile. */
export function checkReads(history: readonly Line[]): Reads {
  const result: Reads = { checked: 0, wrong: 0, kinds: {}, elsewhere: 0, otherServer: 0, examples: [] }
  const reads = history.filter(line => line.items && line.outcome === 'ok').sort((a, b) => a.at - b.at)
  const lists = followLists(history)
  const acknowledged = groupBy(
    gatherWrites(history)
      .filter(({ outcome }) => outcome === 'ok')
      .sort((a, b) => a.endMs - b.endMs),
    ({ list }) => list
  )
  for (const [list, its] of groupBy(reads, listOf)) {
    const fates: Fates = lists.get(list) ?? new Map()
    const expect = expectItems(fates)
    const writes = acknowledged.get(list) ?? []
    let before = 0
    for (const read of its) {
      while ((writes[before]?.endMs ?? Number.POSITIVE_INFINITY) <= read.at) before += 1
      const lastWrite = writes[before - 1]?.told
      if (lastWrite) {
        result.checked += 1
        if (read.server !== lastWrite.server) result.otherServer += 1
        if (read.server !== lastWrite.server || read.node !== lastWrite.node) result.elsewhere += 1
      }
      const wrong = judgeRead(read, fates, expect(read.at))
      const [first] = wrong
      if (!first) continue
      const ageMs = findAge(read, wrong, fates)
      const kind = ageMs === undefined ? first.kind : 'stale'
      result.wrong += 1
      result.kinds[kind] = (result.kinds[kind] ?? 0) + 1
      if (result.examples.length >= 5) continue
      const seen = wrong.slice(0, 5).map(({ text }) => text)
      const told = ageMs === undefined ? seen.join(', ') : `stale by ${Math.round(ageMs)} ms (${seen.join(', ')})`
      result.examples.push(`${read.who} through ${read.server} and ${read.node}: ${told}`)
    }
  }
  return result
}

/**
 * The items that may have to be on a list at a time; to be asked for later and later ones. A list that was shopped on for an hour had
 * thousands, of which few are left.
 */
function expectItems(fates: Fates): (atMs: number) => Iterable<string> {
  const begunAt = ({ moments }: Fate) => moments[1]?.fromMs ?? Number.POSITIVE_INFINITY
  const coming = [...fates].sort(([, a], [, b]) => begunAt(b) - begunAt(a))
  const there = new Map<string, Fate>()
  return atMs => {
    for (let next = coming.at(-1); next && begunAt(next[1]) <= atMs; next = coming.at(-1)) {
      there.set(...next)
      coming.pop()
    }
    for (const [item, { moments }] of there) {
      const last = moments.at(-1) as Moment
      if (last.fromMs < atMs && last.states.every(state => state === null)) there.delete(item)
    }
    return there.keys()
  }
}

/** `3 wrong of 120 reads (2 altered, 1 stale)`. */
export function describeReads({ checked, wrong, kinds }: Reads): string {
  const counts = Object.entries(kinds).map(([kind, count]) => `${count} ${kind}`)
  return `${wrong} wrong of ${checked} reads${wrong > 0 ? ` (${counts.join(', ')})` : ''}`
}
