import { toLegacyQuantity } from '../../model/amounts/quantity.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { diffItemContent, isEffectiveChange, revertChanges } from '../changes/diff.ts'
import { type Item, indexItemContentsById } from '../changes/rows.ts'
import type { ItemRef } from '../ids.ts'
import type { ListStore } from '../store.ts'
import { findItemEventAuthors, findOthersAdditions } from './authors.ts'
import type { ChangeWithAuthor, HistoryChange } from './queries.ts'
import { ITEM_SEARCH_LIMITS, visitChangesSince } from './scans.ts'
import { createUndoOperations, getAuthorNameUnlessSelf, isWithinUndoWindow, mayAttemptUndo } from './undo.ts'
import { findUndoableVersions } from './undo-forecast.ts'

const PAGE_SIZE = 50

export interface ChangeWithUndoFlag extends ChangeWithAuthor {
  canUndo: boolean
}

/** Describes the change that removed items from a list. */
export interface ItemRemovalSummary {
  version: number
  /** The name of the first removed item. */
  name: string
  /** Set if the items were moved to another list. */
  isMove: boolean
  /** The name of the user who removed the items, unless that is the caller. */
  who: string | undefined
}

/** The names of the users who added and edited an item. A name is undefined if it is no longer known. */
interface ItemAuthors {
  /** The user who added the item. */
  added: string | undefined
  /** The user who last edited the item, unless that user also added it. Ticks are not edits. */
  edited: string | undefined
  /** For each field, the user who last changed it, unless that is the caller. */
  others: Partial<Record<string, string>>
}

type Author = Pick<ChangeWithAuthor, 'accountId' | 'who'>

/** Ids rise, so no change before one that created this item or an older one can concern it. */
const createsItemUpTo = ({ kind, detail }: HistoryChange, id: number): boolean =>
  (kind === 'add' || kind === 'copy') && detail.items.some(entry => entry.before === null && entry.id <= id)

export type HistoryService = ReturnType<typeof createHistoryService>

export function createHistoryService(store: ListStore) {
  const { history, items, members } = store

  /** Yields a list's changes before a version, latest first, within ITEM_SEARCH_LIMITS. */
  async function* search(
    db: DbSession,
    list: ListAccess,
    from: { before: number; itemId?: number }
  ): AsyncGenerator<ChangeWithAuthor, void> {
    const listId = await members.findListId(db, list)
    if (listId !== undefined)
      yield* history.iterateBackwards(db, listId, { after: list.historyStart, ...from, ...ITEM_SEARCH_LIMITS })
  }

  return {
    ...createUndoOperations(store),

    findOthersAdditions: (
      db: DbSession,
      access: ListAccess,
      listId: number,
      range: Parameters<typeof findOthersAdditions>[4]
    ) => findOthersAdditions(store, db, access, listId, range),

    findItemEventAuthors: (db: DbSession, access: ListAccess, list: { id: number; version: number }, since: number) =>
      findItemEventAuthors(store, db, list, Math.max(since, access.historyStart)),

    /**
     * Returns a page of a list's history, latest first, and in `older` the cursor for the next page. A page of large
     * changes has fewer than `limit` entries.
     */
    async getPage(
      db: DbSession,
      list: ListAccess,
      { before = Number.MAX_SAFE_INTEGER, limit = PAGE_SIZE }: { before?: number; limit?: number } = {}
    ): Promise<{ entries: ChangeWithUndoFlag[]; older: number | undefined }> {
      const { rows, hasMore } = await history.findPage(db, list, { before, limit })
      await history.fillMemberNames(
        db,
        rows.map(({ detail }) => detail)
      )
      return {
        entries: rows.map(change => ({ ...change, canUndo: mayAttemptUndo(change, list.role) })),
        older: hasMore ? rows.at(-1)?.version : undefined
      }
    },

    /** Leaves `canUndo` set only where an undo would succeed now, given the entries of a page. */
    async forecastUndos(db: DbSession, list: ListAccess, page: ChangeWithUndoFlag[]): Promise<ChangeWithUndoFlag[]> {
      const undoable = await findUndoableVersions(store, db, list, page)
      return page.map(entry => ({ ...entry, canUndo: undoable.has(entry.version) }))
    },

    /** Finds the latest change up to a version. */
    findLatestChange: async (db: DbSession, list: ListAccess, version: number): Promise<HistoryChange | undefined> =>
      (await history.findPage(db, list, { before: version + 1, limit: 1 })).rows[0],

    /** Finds the change that removed all of these items, if it can be undone. */
    async findRemoval(
      db: DbSession,
      list: ListAccess,
      ids: readonly number[]
    ): Promise<ItemRemovalSummary | undefined> {
      const wanted = new Set(ids)
      for await (const change of search(db, list, { before: Number.MAX_SAFE_INTEGER })) {
        const touched = change.detail.items.filter(item => wanted.has(item.id) && isEffectiveChange(item))
        if (touched.length === 0) continue
        const removed = touched.filter(({ after }) => after === null)
        if (!mayAttemptUndo(change, list.role) || removed.length < wanted.size) return undefined
        const { version, detail } = change
        const who = getAuthorNameUnlessSelf(list, change)
        return { version, name: removed[0]?.before?.name ?? '', isMove: detail.pair !== undefined, who }
      }
      return undefined
    },

    /** Finds the users who added and edited an item, within ITEM_SEARCH_LIMITS. */
    async findItemAuthors(db: DbSession, list: ListAccess, { id, version }: Item): Promise<ItemAuthors> {
      const others: ItemAuthors['others'] = {}
      const attributedFields = new Set<string>()
      let added: Author | undefined
      let edited: Author | undefined
      for await (const change of search(db, list, { before: version + 1, itemId: id })) {
        const item = change.detail.items.find(entry => entry.id === id && entry.after !== null)
        const author = { accountId: change.accountId, who: change.who }
        // The earliest addition wins: restoring a deleted item does not change its author.
        if (item?.before === null) added = author
        else if (item?.after) {
          const fields = Object.keys(diffItemContent(item.before, item.after)?.after ?? {})
          for (const field of fields.filter(name => !attributedFields.has(name))) {
            attributedFields.add(field)
            const who = getAuthorNameUnlessSelf(list, change)
            if (who !== undefined) others[field] = who
          }
          if (fields.some(name => name !== 'doneAt')) edited ??= author
        }
        if (createsItemUpTo(change, id)) break
      }
      const isOtherEditor = edited?.accountId !== added?.accountId
      return { added: added?.who ?? undefined, edited: (isOtherEditor && edited?.who) || undefined, others }
    },

    /**
     * Reconstructs a list's items at a version, from its current items and the later changes. Returns undefined if the
     * list or version does not exist for the actor, or some of the later changes have been pruned.
     */
    async findSnapshot(
      db: DbSession,
      list: ListAccess,
      version: number
    ): Promise<{ version: number; items: Item[]; canRestore: boolean } | undefined> {
      const current = await items.findListWithItems(db, list)
      if (!current || version > current.list.version || version < list.historyStart) return undefined
      const snapshot = indexItemContentsById(current.items)
      let reached = current.list.version
      let canRestore = false
      for await (const change of history.iterateBackwards(db, current.list.id, {
        after: version,
        before: current.list.version + 1
      })) {
        revertChanges(snapshot, change.detail.items)
        reached = change.version - 1
        canRestore = isWithinUndoWindow(change, Date.now())
      }
      // After a backup is restored, the next change has a much higher version.
      if (reached !== version && !(await history.exists(db, current.list.id, version))) return undefined
      return {
        version,
        canRestore,
        items: [...snapshot]
          .map(([id, content]) => ({ id, version, quantity: toLegacyQuantity(content.thousandths), ...content }))
          .sort((a, b) => b.id - a.id)
      }
    },

    /**
     * Reconstructs these items at a version, whatever happened to them later. Items that were not on the list then are
     * omitted.
     * @param currentItems the items in their current state, if the caller has already read them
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
      const contents = indexItemContentsById(found)
      const wanted = new Set(ids)
      const relevantChanges = ({ detail }: HistoryChange) =>
        detail.items.filter(item => wanted.has(item.id) && isEffectiveChange(item))
      for await (const change of history.iterateBackwards(db, listId, {
        after: version,
        before: Number.MAX_SAFE_INTEGER
      })) {
        revertChanges(contents, relevantChanges(change))
      }
      // An item's version is that of the latest change that modified it, which may be earlier than the requested
      // version.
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
     * Returns what changed after version `since`, for an API client that is synchronising. If that version is too old,
     * precedes the actor's history or never existed, `full` is set and `items` is the whole list.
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
      const { version } = changed.list
      if (version === since) return { version, full: false, items: [], removed: [] }
      /** The API ids that items had before or between these changes. An id may have passed to another item. */
      const formerRefs = new Map<ItemRef, { id: number; uid: string | null }>()
      const isComplete = await visitChangesSince(db, changed.list, list, since, ({ id, before, after }) => {
        if (before && (after === null || 'uid' in before))
          formerRefs.set(before.uid ?? id, { id, uid: before.uid ?? null })
      })
      if (!isComplete) {
        const all = await items.findListWithItems(db, list)
        return all && { version: all.list.version, full: true, items: all.items, removed: [] }
      }
      for (const item of changed.items) formerRefs.delete(item.uid ?? item.id)
      return { version, full: false, items: changed.items, removed: [...formerRefs.values()] }
    }
  }
}
