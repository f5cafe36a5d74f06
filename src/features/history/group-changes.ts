import { type ItemChange, isEffectiveChange } from '../../lists/changes/diff.ts'
import type { HistoryEntry } from '../../lists/history/service.ts'
import { MAX_UNDO_TICKS } from '../../lists/history/undo.ts'

/** Ticks that are less than this apart belong to one shopping trip. */
const MAX_TICK_GAP_MS = 60 * 60_000

/** A line of the history page: a single change, or several consecutive ticks. */
export interface HistoryGroup extends HistoryEntry {
  /** The version of the group's earliest change; `version` is that of its latest. */
  firstVersion: number
}

const getChangedItems = ({ detail }: HistoryEntry): ItemChange[] => detail.items.filter(isEffectiveChange)

/** Returns false for a change that only set values to what they already were. Such a change is not shown. */
function hasEffect(entry: HistoryEntry): boolean {
  const { list, member } = entry.detail
  return list !== undefined || member?.before !== member?.after || getChangedItems(entry).length > 0
}

/** Whether a change only ticked items (`isTicked`), or only unticked them. */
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

/** Groups consecutive ticks into single lines of the history page. Input and output are ordered latest first. */
export function groupHistoryEntries(entries: readonly HistoryEntry[]): HistoryGroup[] {
  const groups: HistoryGroup[] = []
  /** The previous entry of the loop, which is the earliest of its group so far. */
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
