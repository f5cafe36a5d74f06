import { type ItemChange, isEffectiveChange } from '../../lists/changes/diff.ts'
import type { HistoryEntry } from '../../lists/history/service.ts'
import { MAX_UNDO_TICKS } from '../../lists/history/undo.ts'

/** Ticks that are less than this apart belong to one shopping trip. */
const MAX_TICK_GAP_MS = 60 * 60_000

/** What a page tells in one line: a change, or several ticks in a row. */
export interface HistoryGroup extends HistoryEntry {
  /** The number of the earliest of them; `version` is that of the latest. */
  firstVersion: number
}

const getChangedItems = ({ detail }: HistoryEntry): ItemChange[] => detail.items.filter(isEffectiveChange)

/** A change that set only what was already so gets no line. */
function hasEffect(entry: HistoryEntry): boolean {
  const { list, member } = entry.detail
  return list !== undefined || member?.before !== member?.after || getChangedItems(entry).length > 0
}

/** Whether a change did nothing but put items into the basket, or nothing but take them out again. */
const isUniformTick = (entry: HistoryEntry, isTicked: boolean): boolean =>
  entry.kind === 'tick' && getChangedItems(entry).every(({ after }) => Boolean(after?.doneAt) === isTicked)

const isSameGroup = (later: HistoryEntry, earlier: HistoryEntry): boolean =>
  [true, false].some(isTicked => isUniformTick(later, isTicked) && isUniformTick(earlier, isTicked)) &&
  later.accountId === earlier.accountId &&
  later.undoneBy === earlier.undoneBy &&
  later.canUndo === earlier.canUndo &&
  later.at - earlier.at < MAX_TICK_GAP_MS &&
  // Versions jump at a restore, and ticks on both sides of it cannot be undone together.
  later.version - earlier.version < MAX_UNDO_TICKS

/** Groups changes into the lines of the history's page. Both are ordered latest first. */
export function groupHistoryEntries(entries: readonly HistoryEntry[]): HistoryGroup[] {
  const groups: HistoryGroup[] = []
  /** The previous entry of the loop, which is the earliest of its line so far. */
  let later: HistoryEntry | undefined
  for (const entry of entries.filter(hasEffect)) {
    const group = groups.at(-1)
    if (group && later && isSameGroup(later, entry)) {
      group.firstVersion = entry.version
      group.detail = { items: [...group.detail.items, ...getChangedItems(entry)] }
    } else groups.push({ ...entry, firstVersion: entry.version })
    later = entry
  }
  return groups
}
