import { isWrite, type Line, listOf, type WriteAction } from '../workload/history.ts'

/** All attempts of one write. */
export interface Write {
  list: string
  what: WriteAction
  operation: string
  /** The item written; of a clearing all that were asked for, of an undo those of what it takes back. */
  items: readonly string[]
  /** When it was first sent. */
  startMs: number
  /** When it was first acknowledged; infinite: never. */
  endMs: number
  outcome: Line['outcome']
  /** The line that acknowledged it, else its first. */
  told: Line
}

/**
 * The writes of a history, in the order in which they were begun. One that an attempt left unknown stays so whatever a later
 * attempt was refused for; one that is acknowledged as refused was not done.
 */
export function gatherWrites(history: readonly Line[]): Write[] {
  const writes = new Map<string, Write>()
  const sorted = history.toSorted((a, b) => a.at - b.at)
  for (const line of sorted) if (!line.noted) take(writes, line)
  // What was noted on a phone counts as acknowledged: it is done before the lists are read for the last time, answered or not.
  const endMs = (sorted.find(({ what }) => what === 'final')?.at ?? Number.POSITIVE_INFINITY) - 1
  for (const line of sorted) {
    if (line.noted && !isSettled(writes, writes.get(keyOf(line)))) take(writes, { ...line, at: endMs, ms: 0 })
  }
  return [...writes.values()]
}

const keyOf = (line: Line): string => `${listOf(line)} ${operationOf(line)}`
const operationOf = ({ operation, what, item }: Line): string => operation ?? `${what} ${item}`

function take(writes: Map<string, Write>, line: Line): void {
  const { what, item, asked, at, ms } = line
  if (!isWrite(what)) return
  const list = listOf(line)
  const outcome = line.refused === undefined ? line.outcome : 'fail'
  const known = writes.get(keyOf(line))
  if (!known) {
    const undone = what === 'undo' ? writes.get(`${list} ${line.undoes}`)?.items : undefined
    writes.set(keyOf(line), {
      list,
      what,
      operation: operationOf(line),
      items: undone ?? asked ?? (item === undefined ? [] : [item]),
      startMs: at,
      endMs: outcome === 'ok' ? at + ms : Number.POSITIVE_INFINITY,
      outcome,
      told: line
    })
  } else if (outcome === 'ok' && (at + ms < known.endMs || (known.told.missing && !line.missing))) {
    // Of a double click the later one may be answered first; what an old form is told that is sent again comes later. Where one
    // changed nothing, the key was free for the other.
    Object.assign(known, { endMs: at + ms, outcome, told: line })
  } else if (outcome === 'unknown' && known.outcome === 'fail') known.outcome = outcome
}

/** Done, or refused as somebody had taken the item away. */
function isSettled(writes: ReadonlyMap<string, Write>, write: Write | undefined): boolean {
  if (write?.outcome !== 'fail') return write?.outcome === 'ok'
  return [...writes.values()].some(
    ({ list, what, items, outcome }) =>
      list === write.list &&
      /remove|clear|undo/.test(what) &&
      outcome !== 'fail' &&
      items.some(item => write.items.includes(item))
  )
}
