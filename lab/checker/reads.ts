import { getWorkloadListOwner, type RequestRecord } from '../workload/history.ts'
import {
  buildItemTimelinesByList,
  findReadAnomalies,
  findReadStalenessMs,
  type ItemAnomalyKind,
  type ItemStateTimeline,
  type TimelinesByItemName
} from './anomalies.ts'
import { groupBy } from './group.ts'
import type { PossibleItemStatesAtTime } from './linearisations.ts'
import { groupAttemptsIntoWrites } from './write-attempts.ts'

/** The kind of an incorrect read. `stale` means that the whole list had the observed state at an earlier time. */
type ReadAnomalyKind = ItemAnomalyKind | 'stale'

export interface ReadConsistencyReport {
  /** The number of reads that followed a write to the same list. */
  checked: number
  /** The number of reads that no order of the writes explains. `kinds` breaks it down by anomaly. */
  wrong: number
  kinds: Partial<Record<ReadAnomalyKind, number>>
  /** The number of checked reads served by a different web server or database node than the last write. */
  elsewhere: number
  /** The number of checked reads served by a different web server than the last write. */
  otherServer: number
  examples: string[]
}

/** Checks every successful read of a list, as JSON or HTML, against the writes of all its members. */
export function checkReadConsistency(history: readonly RequestRecord[]): ReadConsistencyReport {
  const result: ReadConsistencyReport = { checked: 0, wrong: 0, kinds: {}, elsewhere: 0, otherServer: 0, examples: [] }
  const reads = history.filter(request => request.items && request.outcome === 'ok').sort((a, b) => a.at - b.at)
  const lists = buildItemTimelinesByList(history)
  const acknowledged = groupBy(
    groupAttemptsIntoWrites(history)
      .filter(({ outcome }) => outcome === 'ok')
      .sort((a, b) => a.endMs - b.endMs),
    ({ list }) => list
  )
  for (const [list, listReads] of groupBy(reads, getWorkloadListOwner)) {
    const timelines: TimelinesByItemName = lists.get(list) ?? new Map()
    const getExpectedItems = createExpectedItemsTracker(timelines)
    const writes = acknowledged.get(list) ?? []
    let writeCount = 0
    for (const read of listReads) {
      while ((writes[writeCount]?.endMs ?? Number.POSITIVE_INFINITY) <= read.at) writeCount += 1
      const lastWrite = writes[writeCount - 1]?.request
      if (lastWrite) {
        result.checked += 1
        if (read.server !== lastWrite.server) result.otherServer += 1
        if (read.server !== lastWrite.server || read.node !== lastWrite.node) result.elsewhere += 1
      }
      const anomalies = findReadAnomalies(read, timelines, getExpectedItems(read.at))
      const [first] = anomalies
      if (!first) continue
      const ageMs = findReadStalenessMs(read, anomalies, timelines)
      const kind = ageMs === undefined ? first.kind : 'stale'
      result.wrong += 1
      result.kinds[kind] = (result.kinds[kind] ?? 0) + 1
      if (result.examples.length >= 5) continue
      const descriptions = anomalies.slice(0, 5).map(({ text }) => text)
      const summary =
        ageMs === undefined ? descriptions.join(', ') : `stale by ${Math.round(ageMs)} ms (${descriptions.join(', ')})`
      result.examples.push(`${read.who} through ${read.server} and ${read.node}: ${summary}`)
    }
  }
  return result
}

/**
 * Returns a function that lists the items that might have to be on a list at a given time. Call it with increasing
 * times. This avoids checking every item: after an hour a list has had thousands, of which few remain.
 */
function createExpectedItemsTracker(timelines: TimelinesByItemName): (atMs: number) => Iterable<string> {
  const getFirstWriteTime = ({ moments }: ItemStateTimeline) => moments[1]?.fromMs ?? Number.POSITIVE_INFINITY
  const upcoming = [...timelines].sort(([, a], [, b]) => getFirstWriteTime(b) - getFirstWriteTime(a))
  const candidates = new Map<string, ItemStateTimeline>()
  return atMs => {
    for (let next = upcoming.at(-1); next && getFirstWriteTime(next[1]) <= atMs; next = upcoming.at(-1)) {
      candidates.set(...next)
      upcoming.pop()
    }
    for (const [item, { moments }] of candidates) {
      const last = moments.at(-1) as PossibleItemStatesAtTime
      if (last.fromMs < atMs && last.states.every(state => state === null)) candidates.delete(item)
    }
    return candidates.keys()
  }
}

/** Formats a read report, for example `3 wrong of 120 reads (2 altered, 1 stale)`. */
export function describeReadConsistency({ checked, wrong, kinds }: ReadConsistencyReport): string {
  const counts = Object.entries(kinds).map(([kind, count]) => `${count} ${kind}`)
  return `${wrong} wrong of ${checked} reads${wrong > 0 ? ` (${counts.join(', ')})` : ''}`
}
