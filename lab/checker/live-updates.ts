import { getListName, isWriteAction, type LiveUpdateRecord, type RequestRecord } from '../workload/history.ts'
import type { TimeSpan } from './gaps.ts'
import { groupBy } from './group.ts'

export interface LiveUpdateDelays {
  /** Changes, each once for everybody else who uses its list. */
  checked: number
  /** From the acknowledgement until somebody else heard of it, the shortest first; infinite where they never did. */
  ms: number[]
}

/**
 * How soon each change was heard of by the others who use its list.
 * @param isCounted the time in which a change should have been heard of
 */
export function measureLiveUpdateDelays(
  history: readonly RequestRecord[],
  updates: readonly LiveUpdateRecord[],
  withinMs: number,
  isCounted: (span: TimeSpan) => boolean
): LiveUpdateDelays {
  const updatesByCustomer = groupBy(updates, ({ who }) => who)
  const customersByList = groupBy([...updatesByCustomer.keys()], customer => getListName({ who: customer }))
  const ms: number[] = []
  const countedChanges = new Set<string>()
  for (const request of history) {
    const { who, what, outcome, version, at } = request
    if (!isWriteAction(what) || outcome !== 'ok' || version === undefined) continue
    const list = getListName(request)
    const acknowledgedAt = at + request.ms
    // What is sent again is answered with the same change.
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
