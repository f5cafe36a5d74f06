import { type ItemChange, isTouched } from '../../lists/changes/diff.ts'
import type { HistoryEntry } from '../../lists/history/service.ts'
import { MAX_TICKS } from '../../lists/history/undo.ts'

/** Ticks that are less than this apart belong to one shopping trip. */
const PAUSE_MS = 60 * 60_000

/** What a page tells in one line: a change, or several ticks in a row. */
export interface HistoryLine extends HistoryEntry {
  /** The number of the earliest of them; `version` is that of the latest. */
  first: number
}

const touchedIn = ({ detail }: HistoryEntry): ItemChange[] => detail.items.filter(isTouched)

/** A change that set only what was already so gets no line. */
function didAnything(entry: HistoryEntry): boolean {
  const { list, member } = entry.detail
  return list !== undefined || member?.before !== member?.after || touchedIn(entry).length > 0
}

/** Whether a change did nothing but put items into the basket, or nothing but take them out again. */
const isOneWay = (entry: HistoryEntry, isTicked: boolean): boolean =>
  entry.kind === 'tick' && touchedIn(entry).every(({ after }) => Boolean(after?.doneAt) === isTicked)

const belongTogether = (later: HistoryEntry, earlier: HistoryEntry): boolean =>
  [true, false].some(isTicked => isOneWay(later, isTicked) && isOneWay(earlier, isTicked)) &&
  later.accountId === earlier.accountId &&
  later.undoneBy === earlier.undoneBy &&
  later.canUndo === earlier.canUndo &&
  later.at - earlier.at < PAUSE_MS &&
  // Versions jump at a restore, and ticks on both sides of it cannot be undone together.
  later.version - earlier.version < MAX_TICKS

/** Groups changes into the lines of the history's page. Both are ordered latest first. */
export function linesOf(entries: readonly HistoryEntry[]): HistoryLine[] {
  const lines: HistoryLine[] = []
  /** The previous entry of the loop, which is the earliest of its line so far. */
  let later: HistoryEntry | undefined
  for (const entry of entries.filter(didAnything)) {
    const line = lines.at(-1)
    if (line && later && belongTogether(later, entry)) {
      line.first = entry.version
      line.detail = { items: [...line.detail.items, ...touchedIn(entry)] }
    } else lines.push({ ...entry, first: entry.version })
    later = entry
  }
  return lines
}
