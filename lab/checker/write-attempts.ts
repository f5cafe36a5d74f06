import {
  getWorkloadListOwner,
  isWorkloadWriteKind,
  type RequestRecord,
  type WorkloadWriteKind
} from '../workload/history.ts'

/** One write, combined from all the attempts that share its idempotency key. */
export interface WriteWithRetries {
  list: string
  what: WorkloadWriteKind
  operation: string
  /**
   * The affected items: the item written, all items that a clear requested, or the items of the write that an undo
   * reverts.
   */
  items: readonly string[]
  /** The time at which the first attempt was sent. */
  startMs: number
  /** The time of the first acknowledgement, or Infinity if there was none. */
  endMs: number
  outcome: RequestRecord['outcome']
  /** The attempt that was acknowledged, or the first attempt if none was. */
  request: RequestRecord
}

/**
 * Combines a history's write attempts into writes, ordered by start time. A write with an unknown attempt stays unknown
 * if a later attempt merely fails. If the server explicitly refuses that attempt, the write counts as failed: had it
 * been applied, its idempotency key would have returned its result.
 */
export function groupAttemptsIntoWrites(history: readonly RequestRecord[]): WriteWithRetries[] {
  const writes = new Map<string, WriteWithRetries>()
  const sorted = history.toSorted((a, b) => a.at - b.at)
  for (const attempt of sorted) if (!attempt.noted) addAttempt(writes, attempt)
  // A write queued offline counts as acknowledged: it must take effect before the final reads, whether or not it got a
  // response.
  const endMs = (sorted.find(({ what }) => what === 'final')?.at ?? Number.POSITIVE_INFINITY) - 1
  for (const attempt of sorted) {
    if (attempt.noted && !isSettled(writes, writes.get(getWriteKey(attempt))))
      addAttempt(writes, { ...attempt, at: endMs, ms: 0 })
  }
  return [...writes.values()]
}

const getWriteKey = (attempt: RequestRecord): string => `${getWorkloadListOwner(attempt)} ${getOperationId(attempt)}`
const getOperationId = ({ operation, what, item }: RequestRecord): string => operation ?? `${what} ${item}`

function addAttempt(writes: Map<string, WriteWithRetries>, attempt: RequestRecord): void {
  const { what, item, asked, at, ms } = attempt
  if (!isWorkloadWriteKind(what)) return
  const list = getWorkloadListOwner(attempt)
  const outcome = attempt.refused === undefined ? attempt.outcome : 'fail'
  const existing = writes.get(getWriteKey(attempt))
  if (!existing) {
    const undone = what === 'undo' ? writes.get(`${list} ${attempt.undoes}`)?.items : undefined
    writes.set(getWriteKey(attempt), {
      list,
      what,
      operation: getOperationId(attempt),
      items: undone ?? asked ?? (item === undefined ? [] : [item]),
      startMs: at,
      endMs: outcome === 'ok' ? at + ms : Number.POSITIVE_INFINITY,
      outcome,
      request: attempt
    })
  } else if (outcome === 'ok' && isBetterAcknowledgement(attempt, existing)) {
    Object.assign(existing, { endMs: at + ms, outcome, request: attempt })
  } else if (existing.outcome !== 'ok' && (outcome === 'unknown' || attempt.refused !== undefined)) {
    existing.outcome = outcome
  }
}

/**
 * Prefers an attempt that changed something, because one that changed nothing left the idempotency key free. Otherwise
 * prefers the earliest acknowledgement: the second click of a double click may complete first, and a resubmitted old
 * form completes later.
 */
function isBetterAcknowledgement(attempt: RequestRecord, write: WriteWithRetries): boolean {
  if (write.outcome === 'ok' && attempt.missing !== write.request.missing) return !attempt.missing
  return attempt.at + attempt.ms < write.endMs
}

/** Returns whether a write succeeded, or was rejected because its item had been removed. */
function isSettled(writes: ReadonlyMap<string, WriteWithRetries>, write: WriteWithRetries | undefined): boolean {
  if (write?.outcome !== 'fail') return write?.outcome === 'ok'
  return [...writes.values()].some(
    ({ list, what, items, outcome }) =>
      list === write.list &&
      /remove|clear|undo/.test(what) &&
      outcome !== 'fail' &&
      items.some(item => write.items.includes(item))
  )
}
