// The states of an item of which an app may still have a copy.

import type { Db } from '../../store/db.ts'
import type { AppWrite, ItemContent } from '../changes/diff.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import { historyQueries } from '../history/queries.ts'
import { ITEM_SEARCH_LIMITS } from '../history/scans.ts'

export interface EarlierState {
  content: ItemContent
  /** The list's last version with this state. */
  version: number
  replacedAt: number
  /** Set if an app's write replaced the state. */
  app: AppWrite | undefined
}

export interface TodoHistory {
  /** Latest first. */
  states: EarlierState[]
  /** When the to-do got its UID; undefined if the history does not reach back that far. */
  createdAt?: number
}

export async function readTodoHistory(tx: Db, list: LockedList, item: Item): Promise<TodoHistory> {
  const states: EarlierState[] = []
  let content: ItemContent = item
  const search = { after: list.historyStart, before: list.version, itemId: item.id, ...ITEM_SEARCH_LIMITS }
  for await (const { version, kind, at, detail } of historyQueries.iterateBackwards(tx, list.id, search)) {
    await tx.expectRows(detail.items.length)
    const entry = detail.items.find(({ id }) => id === item.id)
    if (!entry) continue
    if (detail.retiredTodo) return { states, createdAt: at }
    content = { ...content, ...entry.before }
    if (entry.before) states.push({ content, version: version - 1, replacedAt: at, app: detail.app })
    if (detail.app?.asked) {
      // The app's own copy has the amounts that it has asked for, although the item never had them.
      const { version: seenVersion, ...asked } = detail.app.asked
      states.push({
        content: { ...content, ...asked, doneAt: null },
        version: seenVersion,
        replacedAt: at,
        app: detail.app
      })
    }
    if (!entry.before && kind === 'add') return { states, createdAt: at }
  }
  return { states }
}

/** Returns the states since the latest of these writes. An app that wrote the whole of a state has no older copy. */
export function listStatesSince<S extends EarlierState>(states: S[], matches: (write: AppWrite) => boolean): S[] {
  const index = states.findIndex(({ app }) => app && matches(app))
  return index < 0 ? states : states.slice(0, index)
}

/** Returns an item as it was cleared or deleted from the basket, unless it has left the list in another way. */
export async function findClearedItem(tx: Db, list: LockedList, id: number): Promise<ItemContent | undefined> {
  const search = { after: list.historyStart, before: list.version, itemId: id, ...ITEM_SEARCH_LIMITS }
  for await (const { kind, detail } of historyQueries.iterateBackwards(tx, list.id, search)) {
    await tx.expectRows(detail.items.length)
    const removal = detail.items.find(entry => entry.id === id && entry.after === null)
    if (removal)
      return removal.before?.doneAt && (kind === 'clear' || kind === 'remove')
        ? (removal.before as ItemContent)
        : undefined
  }
  return undefined
}
