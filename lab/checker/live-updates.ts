import { type Heard, isWrite, type Line, listOf } from '../workload/history.ts'
import type { Span } from './gaps.ts'
import { groupBy } from './group.ts'

export interface Delays {
  /** Changes, each once for everybody else who uses its list. */
  checked: number
  /** From the acknowledgement until somebody else heard of it, the shortest first; infinite where they never did. */
  ms: number[]
}

/**
 * How soon each change was heard of by the others who use its list.
 * @param isCounted the time in which a change should have been heard of
 */
export function measureHeard(
  history: readonly Line[],
  heard: readonly Heard[],
  withinMs: number,
  isCounted: (span: Span) => boolean
): Delays {
  const listeners = groupBy(heard, ({ who }) => who)
  const users = groupBy([...listeners.keys()], who => listOf({ who }))
  const ms: number[] = []
  const known = new Set<string>()
  for (const line of history) {
    const { who, what, outcome, version, at } = line
    if (!isWrite(what) || outcome !== 'ok' || version === undefined) continue
    const list = listOf(line)
    const toldAt = at + line.ms
    // What is sent again is answered with the same change.
    if (known.has(`${list} ${version}`)) continue
    known.add(`${list} ${version}`)
    if (!isCounted({ fromMs: toldAt, toMs: toldAt + withinMs })) continue
    for (const other of users.get(list) ?? []) {
      if (other === who) continue
      const first = listeners.get(other)?.find(news => news.heard >= version)
      ms.push(first ? Math.max(0, Math.round(first.at - toldAt)) : Number.POSITIVE_INFINITY)
    }
  }
  return { checked: ms.length, ms: ms.sort((a, b) => a - b) }
}
