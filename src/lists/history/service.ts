import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { ListAccess } from '../access.ts'
import { differenceOf, isTouched, wind } from '../changes/diff.ts'
import { contentsById, type Item } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { wholeOf } from '../items/quantity.ts'
import type { Change, NamedChange, SearchLimits } from './queries.ts'
import { canUndo, otherThan, undoRules } from './undo.ts'

export { UNDO_MS } from './undo.ts'

const PAGE_SIZE = 50
/** How far back the history is searched for what happened to an item. */
const SEARCHED: SearchLimits = { maxRows: 1000, maxSize: 8 * 1024 * 1024 }
/** For a program that missed more than this, the whole list is less to read. */
const MAX_SINCE = { maxRows: 2000, maxSize: 8 * 1024 * 1024 } satisfies SearchLimits

export interface HistoryEntry extends NamedChange {
  canUndo: boolean
}

/** How an item left a list. */
export interface Removal {
  version: number
  /** The name of the first item. */
  type: string
  /** The items were moved to another list. */
  isMove: boolean
  /** Who removed them, unless that is the person asking. */
  who: string | undefined
}

/** Who wrote what of an item, by name; undefined where nobody knows any more. */
interface Writers {
  /** Who put it on the list. */
  added: string | undefined
  /** Who edited it last, unless the same person added it. Ticks do not count. */
  edited: string | undefined
  /** For each field, who changed it last, unless that is the person asking. */
  others: Partial<Record<string, string>>
}

type Author = Pick<NamedChange, 'accountId' | 'who'>

export type History = ReturnType<typeof historyRules>

export function historyRules(store: Store) {
  const { history, items, members } = store

  /** Yields the changes of a list before a version, the latest first, as far back as changes are searched. */
  async function* search(
    db: DbSession,
    list: ListAccess,
    from: { before: number; itemId?: number }
  ): AsyncGenerator<NamedChange, void> {
    const listId = await members.numberOf(db, list)
    if (listId !== undefined) yield* history.back(db, listId, { after: 0, ...from, ...SEARCHED })
  }

  return {
    ...undoRules(store),

    /** What happened to a list, the latest first, a page at a time. A page of large changes has fewer than `limit`. */
    async page(
      db: DbSession,
      list: ListAccess,
      { before = Number.MAX_SAFE_INTEGER, limit = PAGE_SIZE }: { before?: number; limit?: number } = {}
    ): Promise<{ entries: HistoryEntry[]; older: number | undefined }> {
      const { rows, hasMore } = await history.page(db, list, { before, limit })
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
    async removalOf(db: DbSession, list: ListAccess, ids: readonly number[]): Promise<Removal | undefined> {
      const wanted = new Set(ids)
      for await (const change of search(db, list, { before: Number.MAX_SAFE_INTEGER })) {
        const touched = change.detail.items.filter(item => wanted.has(item.id) && isTouched(item))
        if (touched.length === 0) continue
        const gone = touched.filter(({ after }) => after === null)
        if (!canUndo(change, list.role) || gone.length < wanted.size) return undefined
        const { version, detail } = change
        const who = otherThan(list, change)
        return { version, type: gone[0]?.before?.type ?? '', isMove: detail.pair !== undefined, who }
      }
      return undefined
    },

    /** Finds who wrote an item, as far back as changes are searched. */
    async writersOf(db: DbSession, list: ListAccess, { id, version }: Item): Promise<Writers> {
      const others: Writers['others'] = {}
      const known = new Set<string>()
      let added: Author | undefined
      let edited: Author | undefined
      for await (const change of search(db, list, { before: version + 1, itemId: id })) {
        const item = change.detail.items.find(one => one.id === id)
        if (!item || item.after === null) continue
        const author = { accountId: change.accountId, who: change.who }
        // The earliest addition counts: restoring a deleted item does not make somebody its author.
        if (item.before === null) added = author
        else {
          const fields = Object.keys(differenceOf(item.before, item.after)?.after ?? {})
          for (const field of fields.filter(name => !known.has(name))) {
            known.add(field)
            const who = otherThan(list, change)
            if (who !== undefined) others[field] = who
          }
          if (fields.some(name => name !== 'doneAt')) edited ??= author
        }
      }
      const isOther = edited?.accountId !== added?.accountId
      return { added: added?.who ?? undefined, edited: (isOther && edited?.who) || undefined, others }
    },

    /**
     * Works out what was on the list after a change, from what is on it now and the changes since. Undefined where there is no
     * such list or change, or some of the changes since were deleted for their age.
     */
    async asItWas(
      db: DbSession,
      list: ListAccess,
      version: number
    ): Promise<{ version: number; items: Item[] } | undefined> {
      const now = await items.onList(db, list)
      if (!now || version > now.list.version || version < 0) return undefined
      const then = contentsById(now.items)
      let reached = now.list.version
      for await (const change of history.back(db, now.list.id, { after: version, before: now.list.version + 1 })) {
        wind(then, change.detail.items)
        reached = change.version - 1
      }
      // After a restore the next change has a much higher version.
      if (reached !== version && !(await history.exists(db, now.list.id, version))) return undefined
      return {
        version,
        items: [...then]
          .map(([id, content]) => ({ id, version, quantity: wholeOf(content.thousandths), ...content }))
          .sort((a, b) => b.id - a.id)
      }
    },

    /**
     * Works out what these items were after a change, whatever happened to them since. Items that were not on the list then are
     * left out. `now` has the items as they are, if they were read already.
     */
    async itemsAfter(
      db: DbSession,
      { accountId, listId, version }: { accountId: number; listId: number; version: number },
      ids: readonly number[],
      now?: readonly (Item | undefined)[]
    ): Promise<Map<number, Item>> {
      const known = now?.every(item => item !== undefined) ? (now as readonly Item[]) : undefined
      const found = known ?? (await items.some(db, { ownerId: accountId, id: listId }, ids))
      const then = new Map(found.map(item => [item.id, item]))
      if (ids.every(id => (then.get(id)?.version ?? Number.POSITIVE_INFINITY) <= version)) return then
      const contents = contentsById(found)
      const wanted = new Set(ids)
      const concerning = ({ detail }: Change) => detail.items.filter(it => wanted.has(it.id) && isTouched(it))
      for await (const change of history.back(db, listId, { after: version, before: Number.MAX_SAFE_INTEGER })) {
        wind(contents, concerning(change))
      }
      // An item's version is the number of the latest change that touched it. This change may have left it as it was.
      const touched = new Map(found.filter(item => item.version <= version).map(item => [item.id, item.version]))
      for await (const change of history.back(db, listId, { after: 0, before: version + 1 })) {
        for (const { id } of concerning(change)) if (!touched.has(id)) touched.set(id, change.version)
        if (ids.every(id => touched.has(id))) break
      }
      return new Map(
        [...contents].map(([id, content]) => {
          const quantity = wholeOf(content.thousandths)
          return [id, { ...content, id, quantity, version: touched.get(id) ?? 0 }]
        })
      )
    },

    /**
     * Tells a program that has the list as of version `since` what changed since. With `full` these are all items of the list, as
     * that version is too old or never existed.
     */
    async since(
      db: DbSession,
      list: ListAccess,
      since: number
    ): Promise<
      { version: number; full: boolean; items: Item[]; removed: { id: number; uid: string | null }[] } | undefined
    > {
      const changed = await items.onList(db, list, since)
      if (!changed) return undefined
      const { version, id } = changed.list
      const count = version - since
      if (count === 0) return { version, full: false, items: [], removed: [] }
      /** The ids that items had in the API before these changes, or between them. An id may have passed to another item. */
      const former = new Map<ItemRef, { id: number; uid: string | null }>()
      let read = 0
      if (count > 0 && count <= MAX_SINCE.maxRows) {
        for await (const { detail } of history.back(db, id, { after: since, before: version + 1, ...MAX_SINCE })) {
          read += 1
          for (const { id, before, after } of detail.items) {
            if (before && (after === null || 'uid' in before))
              former.set(before.uid ?? id, { id, uid: before.uid ?? null })
          }
        }
      }
      // A missing change was pruned, lost in a restore, or too far back.
      if (read < count || count < 0) {
        const all = await items.onList(db, list)
        return all && { version: all.list.version, full: true, items: all.items, removed: [] }
      }
      for (const item of changed.items) former.delete(item.uid ?? item.id)
      return { version, full: false, items: changed.items, removed: [...former.values()] }
    }
  }
}
