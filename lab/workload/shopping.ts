import type { WriteAction } from './history.ts'

/** More than what a family buys in a week. A soak reaches it, and nothing else does. */
export const MAX_WORKLOAD_LIST_ITEMS = 90

/** What is known of a list when the dice fall. */
export interface ShoppingState {
  open: number
  ticked: number
  /** The account's items: those that were added, and those that were taken away, some perhaps. */
  added: number
  removed: number
  /** The last write that can be taken back, and how many items that would take away, or bring back. */
  undoable: { wouldRemove: number; wouldRestore: number } | undefined
  /** The phone has no signal: only what the open page can do by itself. */
  isOffline?: boolean
}

/**
 * What a customer does next. What was added and stays is what the ledger compares at the end: at least half of it does, unless the
 * list is full; and of what stays, much is ticked off.
 * @param chance a number from 0 to 1, as the dice fall
 */
export function chooseNextAction(
  { open, ticked, added, removed, undoable, isOffline = false }: ShoppingState,
  random: number
): WriteAction | 'untick' {
  const itemCount = open + ticked
  if (itemCount >= MAX_WORKLOAD_LIST_ITEMS) return 'remove'
  if (itemCount <= 2) return 'add'
  const canRemove = (count: number) => 2 * (removed + count) <= added
  const weights: [WriteAction | 'untick', number][] = [
    ['remove', canRemove(1) ? 0.12 : 0],
    ['clear', !isOffline && ticked > 0 && canRemove(ticked) ? 0.06 : 0],
    ['undo', undoable && (undoable.wouldRemove === 0 || canRemove(undoable.wouldRemove)) ? getUndoWeight(undoable) : 0],
    ['tick', open > 0 ? 0.16 : 0],
    ['untick', ticked > 0 ? 0.05 : 0],
    ['adjust', open > 0 ? 0.14 : 0],
    ['edit', isOffline ? 0 : 0.06]
  ]
  let remaining = random
  for (const [action, weight] of weights) {
    if (remaining < weight) return action
    remaining -= weight
  }
  return 'add'
}

/** What went is what people want back. */
const getUndoWeight = ({ wouldRestore }: { wouldRestore: number }): number => (wouldRestore > 0 ? 0.35 : 0.08)
