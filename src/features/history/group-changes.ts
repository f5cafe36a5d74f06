import { changesList, type ItemChange, isEffectiveChange } from '../../lists/changes/diff.ts'
import type { ChangeWithUndoFlag } from '../../lists/history/service.ts'
import { MAX_TICK_CHANGES_PER_UNDO } from '../../lists/history/undo.ts'

/** The pause between two ticks that ends a shopping trip. Ticks that are closer together belong to the same trip. */
const MAX_TICK_GAP_MS = 60 * 60_000

/** A line of the history page: a single change, or several consecutive ticks. */
export interface HistoryEntryGroup extends ChangeWithUndoFlag {
  /** The version of the group's earliest change; `version` is that of its latest. */
  firstVersion: number
}

const getChangedItems = ({ detail }: ChangeWithUndoFlag): ItemChange[] => detail.items.filter(isEffectiveChange)

/** Returns false for a change that only set values to what they already were. Such a change is not shown. */
const hasEffect = ({ detail }: ChangeWithUndoFlag): boolean =>
  changesList(detail) || detail.sharesHistory || detail.member?.before !== detail.member?.after

/** Whether a change only ticked items (`isTicked`), or only unticked them. */
const isUniformTick = (entry: ChangeWithUndoFlag, isTicked: boolean): boolean =>
  entry.kind === 'tick' && getChangedItems(entry).every(({ after }) => Boolean(after?.doneAt) === isTicked)

const isSameGroup = (later: ChangeWithUndoFlag, earlier: ChangeWithUndoFlag): boolean =>
  [true, false].some(isTicked => isUniformTick(later, isTicked) && isUniformTick(earlier, isTicked)) &&
  later.accountId === earlier.accountId &&
  later.undoneBy === earlier.undoneBy &&
  later.canUndo === earlier.canUndo &&
  later.at - earlier.at < MAX_TICK_GAP_MS &&
  // Versions jump when a backup is restored, and ticks on both sides of the gap cannot be undone together.
  later.version - earlier.version < MAX_TICK_CHANGES_PER_UNDO

/** Groups consecutive ticks into single lines of the history page. Input and output are ordered latest first. */
export function groupConsecutiveTicks(entries: readonly ChangeWithUndoFlag[]): HistoryEntryGroup[] {
  const groups: HistoryEntryGroup[] = []
  /** The previous entry of the loop, which is the earliest of its group so far. */
  let later: ChangeWithUndoFlag | undefined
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
