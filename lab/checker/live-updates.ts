import {
  getWorkloadListOwner,
  isWorkloadWriteKind,
  type LiveUpdateRecord,
  type RequestRecord
} from '../workload/history.ts'
import type { TimeInterval } from './availability-gaps.ts'
import { groupBy } from './group.ts'

export interface LiveUpdateDelays {
  /** The number of expected updates: one per change and other member of its list. */
  checked: number
  /**
   * The delays from a change's acknowledgement to its live update, in ascending order. Infinity means that the update
   * never arrived.
   */
  ms: number[]
}

/**
 * Measures how long each change took to reach the other members of its list as a live update.
 * @param isCounted decides whether to count a change, given the interval in which its update is due
 */
export function measureLiveUpdateDelays(
  history: readonly RequestRecord[],
  updates: readonly LiveUpdateRecord[],
  withinMs: number,
  isCounted: (span: TimeInterval) => boolean
): LiveUpdateDelays {
  const updatesByCustomer = groupBy(updates, ({ who }) => who)
  const customersByList = groupBy([...updatesByCustomer.keys()], customer => getWorkloadListOwner({ who: customer }))
  const ms: number[] = []
  const countedChanges = new Set<string>()
  for (const request of history) {
    const { who, what, outcome, version, at } = request
    if (!isWorkloadWriteKind(what) || outcome !== 'ok' || version === undefined) continue
    const list = getWorkloadListOwner(request)
    const acknowledgedAt = at + request.ms
    // A retry returns the same change, which must count only once.
    if (countedChanges.has(`${list} ${version}`)) continue
    countedChanges.add(`${list} ${version}`)
    if (!isCounted({ fromMs: acknowledgedAt, toMs: acknowledgedAt + withinMs })) continue
    for (const other of customersByList.get(list) ?? []) {
      if (other === who) continue
      const first = updatesByCustomer.get(other)?.find(update => update.heard >= version)
      ms.push(first ? Math.max(0, Math.round(first.at - acknowledgedAt)) : Number.POSITIVE_INFINITY)
    }
  }
  return { checked: ms.length, ms: ms.sort((a, b) => a - b) }
}
