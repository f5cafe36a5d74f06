import { getListName, isWriteAction, type RequestRecord, type WriteAction } from '../workload/history.ts'

/** All attempts of one write. */
export interface LogicalWrite {
  list: string
  what: WriteAction
  operation: string
  /** The item written; of a clearing all that were asked for, of an undo those of what it takes back. */
  items: readonly string[]
  /** When it was first sent. */
  startMs: number
  /** When it was first acknowledged; infinite: never. */
  endMs: number
  outcome: RequestRecord['outcome']
  /** The line that acknowledged it, else its first. */
  request: RequestRecord
}

/**
 * The writes of a history, in the order in which they were begun. One that an attempt left unknown stays so whatever a later
 * attempt was refused for; one that is acknowledged as refused was not done.
 */
export function collectWrites(history: readonly RequestRecord[]): LogicalWrite[] {
  const writes = new Map<string, LogicalWrite>()
  const sorted = history.toSorted((a, b) => a.at - b.at)
  for (const attempt of sorted) if (!attempt.noted) addAttempt(writes, attempt)
  // What was noted on a phone counts as acknowledged: it is done before the lists are read for the last time, answered or not.
  const endMs = (sorted.find(({ what }) => what === 'final')?.at ?? Number.POSITIVE_INFINITY) - 1
  for (const attempt of sorted) {
    if (attempt.noted && !isSettled(writes, writes.get(getWriteKey(attempt))))
      addAttempt(writes, { ...attempt, at: endMs, ms: 0 })
  }
  return [...writes.values()]
}

const getWriteKey = (attempt: RequestRecord): string => `${getListName(attempt)} ${getOperationId(attempt)}`
const getOperationId = ({ operation, what, item }: RequestRecord): string => operation ?? `${what} ${item}`

function addAttempt(writes: Map<string, LogicalWrite>, attempt: RequestRecord): void {
  const { what, item, asked, at, ms } = attempt
  if (!isWriteAction(what)) return
  const list = getListName(attempt)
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
  } else if (outcome === 'ok' && (at + ms < existing.endMs || (existing.request.missing && !attempt.missing))) {
    // Of a double click the later one may be answered first; what an old form is told that is sent again comes later. Where one
    // changed nothing, the key was free for the other.
    Object.assign(existing, { endMs: at + ms, outcome, request: attempt })
  } else if (outcome === 'unknown' && existing.outcome === 'fail') existing.outcome = outcome
}

/** Done, or refused as somebody had taken the item away. */
function isSettled(writes: ReadonlyMap<string, LogicalWrite>, write: LogicalWrite | undefined): boolean {
  if (write?.outcome !== 'fail') return write?.outcome === 'ok'
  return [...writes.values()].some(
    ({ list, what, items, outcome }) =>
      list === write.list &&
      /remove|clear|undo/.test(what) &&
      outcome !== 'fail' &&
      items.some(item => write.items.includes(item))
  )
}
