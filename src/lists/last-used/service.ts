import type { DbSession } from '../../store/db-session.ts'
import type { ListId } from '../access.ts'
import type { ViewerState } from '../items/queries.ts'
import type { ListInfo } from '../items/service.ts'
import type { ListStore } from '../store.ts'
import { isListUnused } from '../unused-first-list.ts'

export type LastListService = ReturnType<typeof createLastListService>

interface ViewedList {
  list: ListInfo
  isShared: boolean
  viewer: ViewerState
}

/**
 * Creates the service for the list that each account used last.
 * @param onError receives the errors of background writes
 */
export function createLastListService(store: ListStore, onError: (error: unknown) => void) {
  const { lastLists, lists, members } = store

  const isFirstListUnused = async (db: DbSession, accountId: number): Promise<boolean> => {
    const first = await lists.find(db, { ownerId: accountId, id: 'first' })
    if (!first) return (await lists.countFirstListItems(db, accountId)) === 0
    const people = (await members.findNames(db, [first.id])).map(({ name }) => name)
    return isListUnused({ ...first, people })
  }

  return {
    /**
     * Returns the list to open for an account: the one it used last, or else its first list. A shared list takes the
     * place of an unused first list, even if that was opened last. Returns undefined if it has only templates and
     * archived lists.
     */
    async getListToOpen(db: DbSession, accountId: number): Promise<ListId | undefined> {
      const last = await lastLists.find(db, accountId)
      if (last !== undefined && last !== 'first') return last
      const joined = await lastLists.findFirstJoined(db, accountId)
      if (joined !== undefined && (await isFirstListUnused(db, accountId))) return joined
      return (await lastLists.findOldestOwned(db, accountId)) ?? joined
    },

    /** Stores a viewed list as the last one, in the background. After a failure, the next view tries again. */
    recordView(accountId: number, { list, isShared, viewer: { lastListId } }: ViewedList): void {
      // The first list is the default. A shared one is stored nonetheless, because it may be handed over.
      const isDefault = lastListId === null && list.isFirst && !isShared
      if (list.id === lastListId || isDefault || list.isTemplate || list.putAwayAt !== null) return
      // No retry: it could overwrite a later view, and would pile up while the database is read-only.
      lastLists.set(store.createJobSession('last list'), accountId, list.id).catch(onError)
    }
  }
}
