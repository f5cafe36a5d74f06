// Puts the rows of a fetched list on the page, for members and for guests.

import type { OutboxEntry } from '../../outbox/entry.ts'
import { copyAttributes } from '../../shared/dom.ts'
import { findSeenVersion } from './change-authors.ts'
import { findEnclosingRowElement, findNextOpenCheckbox, readListVersion, restoreRowFocus } from './item-rows.ts'
import type { RefreshingListElement } from './refreshing-list.ts'
import { announceRemoteChanges, findRemoteChanges, snapshotDisplayedItems } from './remote-changes.ts'
import { keepRowsInPlace } from './scroll-anchor.ts'

/** `rows-updated` follows every change to the rows, even an optimistic one; `items-changed` only their replacement. */
export const dispatchListEvent = (list: Element, type: 'rows-updated' | 'items-changed'): boolean =>
  list.dispatchEvent(new Event(type, { bubbles: true }))

/**
 * Keeps the focus and the scroll position while `replace` gives `list` the content of `fresh`. Then reports other users'
 * changes, and cancels a tap on a row that they have moved.
 * @param findAuthor undefined if all changes count as the user's own
 */
export function showFreshRows(
  list: RefreshingListElement & { ownEntries: OutboxEntry[] },
  fresh: Element,
  findAuthor: Parameters<typeof findRemoteChanges>[2] | undefined,
  replace: () => void
): void {
  const hasRemoteChanges = findSeenVersion(readListVersion(list), list.ownEntries) < readListVersion(fresh)
  const before = hasRemoteChanges && findAuthor && snapshotDisplayedItems(list)
  const focused = list.contains(document.activeElement) ? (document.activeElement as HTMLElement) : null
  const focusedRow = findEnclosingRowElement(focused)
  const nextOpen = focusedRow && !focusedRow.closest('.done') ? findNextOpenCheckbox(focusedRow) : null
  const wasAllDone = list.querySelector('.all-done') !== null
  if (list.querySelector('#later [open]')) fresh.querySelector('#later details')?.setAttribute('open', '')
  const movedIds = keepRowsInPlace(list, () => {
    copyAttributes(list, fresh)
    replace()
    restoreRowFocus(list, focused)
    // The focus does not follow a row into the basket.
    if (nextOpen && document.activeElement?.closest('.done')) restoreRowFocus(list, nextOpen)
  })
  // The end of the trip is announced at the top of the list.
  if (!wasAllDone && list.querySelector('.all-done')) scrollBy(0, -scrollY)
  if (before) {
    list.taps.recordMovement(movedIds)
    const changes = findRemoteChanges(before, snapshotDisplayedItems(list), findAuthor)
    announceRemoteChanges(changes)
    document.querySelector('unseen-changes')?.add(changes)
  }
  dispatchListEvent(list, 'rows-updated')
  dispatchListEvent(list, 'items-changed')
}
