import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { diffItemContent, isEffectiveChange, revertChanges } from '../changes/diff.ts'
import { type Item, indexContentsById } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { toLegacyQuantity } from '../items/quantity.ts'
import type { ChangeWithAuthor, HistoryChange, HistorySearchLimits } from './queries.ts'
import { canUndo, findOtherAuthorName, undoOperations } from './undo.ts'

export { UNDO_WINDOW_MS } from './undo.ts'

const PAGE_SIZE = 50
/** How far back the history is searched for what happened to an item. */
const ITEM_SEARCH_LIMITS: HistorySearchLimits = { maxRows: 1000, maxSize: 8 * 1024 * 1024 }
/** For a program that missed more than this, the whole list is less to read. */
const SYNC_LIMITS = { maxRows: 2000, maxSize: 8 * 1024 * 1024 } satisfies HistorySearchLimits

export interface HistoryEntry extends ChangeWithAuthor {
  canUndo: boolean
}

/** How an item left a list. */
export interface ItemRemoval {
  version: number
  /** The name of the first item. */
  type: string
  /** The items were moved to another list. */
  isMove: boolean
  /** Who removed them, unless that is the person asking. */
  who: string | undefined
}

/** Who wrote what of an item, by name; undefined where nobody knows any more. */
interface ItemAuthors {
  /** Who put it on the list. */
  added: string | undefined
  /** Who edited it last, unless the same person added it. Ticks do not count. */
  edited: string | undefined
  /** For each field, who changed it last, unless that is the person asking. */
  others: Partial<Record<string, string>>
}

type Author = Pick<ChangeWithAuthor, 'accountId' | 'who'>

export type HistoryService = ReturnType<typeof createHistoryService>

export function createHistoryService(store: Store) {
  const { history, items, members } = store

  /** Yields the changes of a list before a version, the latest first, as far back as changes are searched. */
  async function* search(
    db: DbSession,
    list: ListAccess,
    from: { before: number; itemId?: number }
  ): AsyncGenerator<ChangeWithAuthor, void> {
    const listId = await members.findListId(db, list)
    if (listId !== undefined) yield* history.iterateBackwards(db, listId, { after: 0, ...from, ...ITEM_SEARCH_LIMITS })
  }

  return {
    ...undoOperations(store),

    /** What happened to a list, the latest first, a page at a time. A page of large changes has fewer than `limit`. */
    async getPage(
      db: DbSession,
      list: ListAccess,
      { before = Number.MAX_SAFE_INTEGER, limit = PAGE_SIZE }: { before?: number; limit?: number } = {}
    ): Promise<{ entries: HistoryEntry[]; older: number | undefined }> {
      const { rows, hasMore } = await history.findPage(db, list, { before, limit })
      await history.fillMemberNames(
        db,
        rows.map(({ detail }) => detail)
      )
      return {
        entries: rows.map(change => ({ ...change, canUndo: canUndo(change, list.role) })),
        older: hasMore ? rows.at(-1)?.version : undefined
      }
    },

    /** Finds the change that removed all of these items, if it can be undone. */
    async findRemoval(db: DbSession, list: ListAccess, ids: readonly number[]): Promise<ItemRemoval | undefined> {
      const wanted = new Set(ids)
      for await (const change of search(db, list, { before: Number.MAX_SAFE_INTEGER })) {
        const touched = change.detail.items.filter(item => wanted.has(item.id) && isEffectiveChange(item))
        if (touched.length === 0) continue
        const removed = touched.filter(({ after }) => after === null)
        if (!canUndo(change, list.role) || removed.length < wanted.size) return undefined
        const { version, detail } = change
        const who = findOtherAuthorName(list, change)
        return { version, type: removed[0]?.before?.type ?? '', isMove: detail.pair !== undefined, who }
      }
      return undefined
    },

    /** Finds who wrote an item, as far back as changes are searched. */
    async findItemAuthors(db: DbSession, list: ListAccess, { id, version }: Item): Promise<ItemAuthors> {
      const others: ItemAuthors['others'] = {}
      const attributedFields = new Set<string>()
      let added: Author | undefined
      let edited: Author | undefined
      for await (const change of search(db, list, { before: version + 1, itemId: id })) {
        const item = change.detail.items.find(entry => entry.id === id)
        if (!item || item.after === null) continue
        const author = { accountId: change.accountId, who: change.who }
        // The earliest addition counts: restoring a deleted item does not make somebody its author.
        if (item.before === null) added = author
        else {
          const fields = Object.keys(diffItemContent(item.before, item.after)?.after ?? {})
          for (const field of fields.filter(name => !attributedFields.has(name))) {
            attributedFields.add(field)
            const who = findOtherAuthorName(list, change)
            if (who !== undefined) others[field] = who
          }
          if (fields.some(name => name !== 'doneAt')) edited ??= author
        }
      }
      const isOtherEditor = edited?.accountId !== added?.accountId
      return { added: added?.who ?? undefined, edited: (isOtherEditor && edited?.who) || undefined, others }
    },

    /**
     * Works out what was on the list after a change, from what is on it now and the changes since. Undefined where there is no
     * such list or change, or some of the changes since were deleted for their age.
     */
    async findSnapshot(
      db: DbSession,
      list: ListAccess,
      version: number
    ): Promise<{ version: number; items: Item[] } | undefined> {
      const current = await items.findListWithItems(db, list)
      if (!current || version > current.list.version || version < 0) return undefined
      const snapshot = indexContentsById(current.items)
      let reached = current.list.version
      for await (const change of history.iterateBackwards(db, current.list.id, {
        after: version,
        before: current.list.version + 1
      })) {
        revertChanges(snapshot, change.detail.items)
        reached = change.version - 1
      }
      // After a restore the next change has a much higher version.
      if (reached !== version && !(await history.exists(db, current.list.id, version))) return undefined
      return {
        version,
        items: [...snapshot]
          .map(([id, content]) => ({ id, version, quantity: toLegacyQuantity(content.thousandths), ...content }))
          .sort((a, b) => b.id - a.id)
      }
    },

    /**
     * Works out what these items were after a change, whatever happened to them since. Items that were not on the list then are
     * left out. `now` has the items as they are, if they were read already.
     */
    async getItemsAtVersion(
      db: DbSession,
      { accountId, listId, version }: { accountId: number; listId: number; version: number },
      ids: readonly number[],
      currentItems?: readonly (Item | undefined)[]
    ): Promise<Map<number, Item>> {
      const preloaded = currentItems?.every(item => item !== undefined) ? (currentItems as readonly Item[]) : undefined
      const found = preloaded ?? (await items.findByIds(db, { ownerId: accountId, id: listId }, ids))
      const itemsById = new Map(found.map(item => [item.id, item]))
      if (ids.every(id => (itemsById.get(id)?.version ?? Number.POSITIVE_INFINITY) <= version)) return itemsById
      const contents = indexContentsById(found)
      const wanted = new Set(ids)
      const relevantChanges = ({ detail }: HistoryChange) =>
        detail.items.filter(item => wanted.has(item.id) && isEffectiveChange(item))
      for await (const change of history.iterateBackwards(db, listId, {
        after: version,
        before: Number.MAX_SAFE_INTEGER
      })) {
        revertChanges(contents, relevantChanges(change))
      }
      // An item's version is the number of the latest change that touched it. This change may have left it as it was.
      const versions = new Map(found.filter(item => item.version <= version).map(item => [item.id, item.version]))
      for await (const change of history.iterateBackwards(db, listId, { after: 0, before: version + 1 })) {
        for (const { id } of relevantChanges(change)) if (!versions.has(id)) versions.set(id, change.version)
        if (ids.every(id => versions.has(id))) break
      }
      return new Map(
        [...contents].map(([id, content]) => {
          const quantity = toLegacyQuantity(content.thousandths)
          return [id, { ...content, id, quantity, version: versions.get(id) ?? 0 }]
        })
      )
    },

    /**
     * Tells a program that has the list as of version `since` what changed since. With `full` these are all items of the list, as
     * that version is too old or never existed.
     */
    async findChangesSince(
      db: DbSession,
      list: ListAccess,
      since: number
    ): Promise<
      { version: number; full: boolean; items: Item[]; removed: { id: number; uid: string | null }[] } | undefined
    > {
      const changed = await items.findListWithItems(db, list, since)
      if (!changed) return undefined
      const { version, id } = changed.list
      const count = version - since
      if (count === 0) return { version, full: false, items: [], removed: [] }
      /** The ids that items had in the API before these changes, or between them. An id may have passed to another item. */
      const formerRefs = new Map<ItemRef, { id: number; uid: string | null }>()
      let readCount = 0
      if (count > 0 && count <= SYNC_LIMITS.maxRows) {
        for await (const { detail } of history.iterateBackwards(db, id, {
          after: since,
          before: version + 1,
          ...SYNC_LIMITS
        })) {
          readCount += 1
          for (const { id, before, after } of detail.items) {
            if (before && (after === null || 'uid' in before))
              formerRefs.set(before.uid ?? id, { id, uid: before.uid ?? null })
          }
        }
      }
      // A missing change was pruned, lost in a restore, or too far back.
      if (readCount < count || count < 0) {
        const all = await items.findListWithItems(db, list)
        return all && { version: all.list.version, full: true, items: all.items, removed: [] }
      }
      for (const item of changed.items) formerRefs.delete(item.uid ?? item.id)
      return { version, full: false, items: changed.items, removed: [...formerRefs.values()] }
    }
  }
}
