// The states of an item of which an app may still have a copy.

import type { Db } from '../../store/db.ts'
import type { AppWrite, ItemContent } from '../changes/diff.ts'
import type { Item, LockedList } from '../changes/list-writer.ts'
import { historyQueries } from '../history/queries.ts'
import { ITEM_SEARCH_LIMITS } from '../history/scans.ts'

export interface EarlierState {
  content: ItemContent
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
  const search = { after: list.historyStart, before: list.version, itemId: item.id, ...ITEM_SEARCH_LIMITS }
  for await (const { kind, at, detail } of historyQueries.iterateBackwards(tx, list.id, search)) {
    await tx.expectRows(detail.items.length)
    const entry = detail.items.find(({ id }) => id === item.id)
    if (!entry) continue
    if (detail.retiredTodo || (!entry.before && kind === 'add')) return { states, createdAt: at }
    const content = { ...(states.at(-1)?.content ?? item), ...entry.before }
    if (entry.before) states.push({ content, replacedAt: at, app: detail.app })
  }
  return { states }
}

/** Returns the states since the latest of these writes. An app that wrote the whole of a state has no older copy. */
export function listStatesSince<S extends EarlierState>(states: S[], matches: (write: AppWrite) => boolean): S[] {
  const index = states.findIndex(({ app }) => app && matches(app))
  return index < 0 ? states : states.slice(0, index)
}
