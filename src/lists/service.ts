import { MAX_LISTS_WITH_DELETED } from '../model/limits.ts'
import type { DbSession } from '../store/db-session.ts'
import { Rollback } from '../store/errors.ts'
import type { ListChangeKind } from '../store/tables.ts'
import { isFirstListId, type ListAccess, type ListRole } from './access.ts'
import {
  createChangeRequest,
  failsVersionPrecondition,
  type Precondition,
  toPreconditionDigestInput
} from './changes/change-log.ts'
import { invertItemChanges, type ListSettings } from './changes/diff.ts'
import { listWriter } from './changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from './changes/results.ts'
import { type LockedList, placeholderFirstList, toListSettings } from './changes/rows.ts'
import { dropConflictingUids } from './changes/uids.ts'
import { UNDO_WINDOW_MS } from './history/undo.ts'
import { type ListInfo, toListInfo } from './items/service.ts'
import { assertCanOwnMoreLists, type ListLimitExceeded } from './list-quota.ts'
import type { ListRowWithItemCounts } from './queries.ts'
import type { ListStore } from './store.ts'

export type ListService = ReturnType<typeof createListService>

export interface ListSummary extends ListInfo {
  /** The number of unticked items. */
  open: number
  /** The number of ticked items. */
  done: number
  /** How many of the unticked items are under *Later*. */
  later: number
  /** The caller's role on the list. */
  role: ListRole
}

/** A list in the overview of an account's lists. */
export interface ListOverviewEntry extends ListSummary {
  /** The names of the list's other users, starting with its owner. */
  people: string[]
}

type ChangeResult = ChangeApplied | ChangeRejected
/** The rejection of an attempt to archive or delete an account's first list. */
type FirstListRejection = { status: 'firstList' }
/** The rejection when a list is not at the version that the precondition requires. */
type StaleList = { status: 'stale' }

/**
 * Checks a precondition against a locked list. Locking has already incremented the version, so the previous one is
 * compared.
 */
function assertNotStale({ version }: LockedList, precondition: Precondition): void {
  if (failsVersionPrecondition(precondition, version - 1)) throw new Rollback({ status: 'stale' } satisfies StaleList)
}

export function createListService({ lists, changes, history, members }: ListStore) {
  /** Changes a list's own settings, not its items. */
  const updateSettings = async (
    db: DbSession,
    list: ListAccess,
    kind: ListChangeKind,
    getSettings: (at: number) => Partial<ListSettings>,
    key?: string,
    precondition: Precondition = {}
  ): Promise<ChangeResult | FirstListRejection | StaleList> => {
    const at = Date.now()
    // The digest must not depend on the time, or a retry would look like a different request.
    const changeRequest = createChangeRequest(
      list.actorId,
      key,
      kind,
      list.id,
      JSON.stringify(getSettings(0)),
      ...toPreconditionDigestInput(precondition)
    )
    const outcome = await changes.applyToList<FirstListRejection | StaleList>(
      db,
      changeRequest,
      list,
      async (tx, list) => {
        assertNotStale(list, precondition)
        const isFirst = list.firstOf !== null
        if (isFirst && (kind === 'away' || kind === 'back')) throw new Rollback({ status: 'firstList' })
        const current = toListSettings(list)
        const after = getSettings(at)
        await listWriter.updateList(tx, list, after)
        const before = Object.fromEntries(
          Object.keys(after).map(field => [field, current[field as keyof ListSettings]])
        )
        return { kind, detail: { items: [], list: { before, after } } }
      }
    )
    return toChangeResult(outcome)
  }

  const toSummary = (
    { open, done, later, ...list }: ListRowWithItemCounts,
    access: Pick<ListAccess, 'actorId' | 'role' | 'owner'>
  ): ListSummary => ({ ...toListInfo(list, access), open, done, later, role: access.role })
  /**
   * Builds the summary of an account's default list ("My list") while it has no row in `lists`. The row is created by
   * the list's first change, but items that were adopted from the Flask application exist before that.
   */
  const getPlaceholderSummary = async (db: DbSession, accountId: number): Promise<ListSummary> => ({
    ...toListInfo(placeholderFirstList(accountId), { actorId: accountId }),
    open: await lists.countFirstListItems(db, accountId),
    done: 0,
    later: 0,
    role: 'owner'
  })

  return {
    /** Finds a list, even if it is archived, without its items. */
    async find(db: DbSession, list: ListAccess): Promise<ListSummary | undefined> {
      const found = await lists.find(db, list)
      if (found) return toSummary(found, list)
      return isFirstListId(list.id) ? getPlaceholderSummary(db, list.ownerId) : undefined
    },

    /**
     * Reconstructs a list's summary at a version, whatever happened later. Returns undefined if the list was
     * permanently deleted.
     */
    async findAtVersion(
      db: DbSession,
      access: ListAccess,
      { listId, version }: { listId: number; version: number }
    ): Promise<ListSummary | undefined> {
      const found = await lists.findIncludingRemoved(db, access.ownerId, listId)
      if (!found) return undefined
      const snapshot = { ...toSummary(found, access), version }
      for await (const { detail } of history.iterateBackwards(db, listId, {
        after: version,
        before: found.version + 1
      })) {
        Object.assign(snapshot, detail.list?.before)
        for (const { before, after } of detail.items) {
          // A change stores only the fields that changed, so it may not show whether the item was ticked.
          const affectsCounts = before === null || after === null || 'doneAt' in after
          if (!affectsCounts) continue
          if (after !== null) snapshot[after.doneAt ? 'done' : 'open'] -= 1
          if (before !== null) snapshot[before.doneAt ? 'done' : 'open'] += 1
        }
      }
      return snapshot
    },

    /**
     * Returns all lists that an account can access: its first list, its other lists including archived ones, then lists
     * shared with it.
     */
    async findAll(db: DbSession, accountId: number): Promise<ListOverviewEntry[]> {
      const ownerAccess = { actorId: accountId, role: 'owner' } as const
      const owned = (await lists.findOwned(db, accountId)).map(list => toSummary(list, ownerAccess))
      if (!owned.some(({ isFirst }) => isFirst)) owned.unshift(await getPlaceholderSummary(db, accountId))
      const shared = await lists.findShared(db, accountId)
      const names = await members.findNames(
        db,
        [...owned, ...shared].map(({ id }) => id)
      )
      const getMemberNames = (listId: number) =>
        names.filter(member => member.listId === listId && member.id !== accountId).map(({ name }) => name)
      return [
        ...owned.map(list => ({ ...list, people: getMemberNames(list.id) })),
        ...shared.map(({ owner, role, ...list }) => ({
          ...toSummary(list, { actorId: accountId, role, owner }),
          people: [owner, ...getMemberNames(list.id)]
        }))
      ]
    },

    findVisibleToOthers: members.findVisibleToOthers,

    /** Creates an empty list, which sorts after the account's existing ones. */
    async create(
      db: DbSession,
      accountId: number,
      { name, isTemplate = false }: { name: string; isTemplate?: boolean },
      key?: string
    ): Promise<ChangeResult | ListLimitExceeded> {
      const changeRequest = createChangeRequest(accountId, key, 'make', name, String(isTemplate))
      const outcome = await changes.applyToLists<ListLimitExceeded>(db, changeRequest, async (tx, recordChange) => {
        await assertCanOwnMoreLists(tx, accountId, 1, changeRequest.at)
        const list = await lists.add(tx, {
          ownerId: accountId,
          name,
          isTemplate,
          version: 1,
          createdAt: changeRequest.at
        })
        return recordChange(list, {
          kind: 'make',
          detail: { items: [], list: { before: {}, after: { name, isTemplate } } }
        })
      })
      return toChangeResult(outcome)
    },

    rename: (db: DbSession, list: ListAccess, name: string, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'rename', () => ({ name }), key, precondition),

    setTemplate: (db: DbSession, list: ListAccess, isTemplate: boolean, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'template', () => ({ isTemplate }), key, precondition),

    /** Turns the grouping by aisle on or off. The items keep their aisles. */
    setAisles: (db: DbSession, list: ListAccess, hasAisles: boolean, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'aisles', () => ({ hasAisles }), key, precondition),

    /** Sets the currency in which the list's prices are shown. No price is converted. */
    setCurrency: (db: DbSession, list: ListAccess, currency: string, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'currency', () => ({ currency }), key, precondition),

    /** Archives a list with its items. */
    archive: (db: DbSession, list: ListAccess, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'away', at => ({ putAwayAt: at }), key, precondition),

    unarchive: (db: DbSession, list: ListAccess, key?: string, precondition?: Precondition) =>
      updateSettings(db, list, 'back', () => ({ putAwayAt: null }), key, precondition),

    /** Deletes a list with its items. It can be restored for 30 days. */
    async remove(
      db: DbSession,
      list: ListAccess,
      key?: string,
      precondition: Precondition = {}
    ): Promise<ChangeResult | FirstListRejection | StaleList> {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'drop',
        list.id,
        ...toPreconditionDigestInput(precondition)
      )
      const outcome = await changes.applyToList<FirstListRejection | StaleList>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          assertNotStale(list, precondition)
          if (list.firstOf !== null) throw new Rollback({ status: 'firstList' })
          const removed = await listWriter.removeAll(tx, list, await listWriter.findAll(tx, list))
          await listWriter.updateList(tx, list, { removedAt: changeRequest.at })
          return {
            kind: 'drop',
            detail: { items: removed, list: { before: { removedAt: null }, after: { removedAt: changeRequest.at } } }
          }
        }
      )
      return toChangeResult(outcome)
    },

    /** Restores a deleted list with its items. No limits apply: it is no longer than it was, and was still counted. */
    async restore(
      db: DbSession,
      { ownerId: accountId, actorId, id }: ListAccess,
      key?: string
    ): Promise<ChangeResult | { status: 'tooOld' }> {
      const changeRequest = createChangeRequest(actorId, key, 'restore', id)
      const outcome = await changes.applyToLists<{ status: 'tooOld' | 'listNotFound' }>(
        db,
        changeRequest,
        async (tx, recordChange) => {
          const list = id === 'first' ? undefined : await lists.lockRemoved(tx, accountId, id)
          if (!list?.removedAt) throw new Rollback({ status: 'listNotFound' })
          const { removedAt, version } = list
          if (removedAt < changeRequest.at - UNDO_WINDOW_MS) throw new Rollback({ status: 'tooOld' })
          // A deleted list cannot be changed, so its latest change is the deletion.
          const latest = await history.findEarlierVersion(tx, list.id, version, 0)
          const removal = await history.findWhole(tx, list.id, latest)
          if (removal?.detail.list?.after.removedAt !== removedAt) throw new Rollback({ status: 'listNotFound' })
          await tx.expectRows(removal.detail.items.length)
          const restored = await dropConflictingUids(tx, list, invertItemChanges(removal.detail.items))
          await listWriter.restore(tx, list, restored)
          await listWriter.updateList(tx, list, { removedAt: null })
          return recordChange(list, {
            kind: 'restore',
            isExempt: true,
            detail: { items: restored, list: { before: { removedAt }, after: { removedAt: null } } }
          })
        }
      )
      return toChangeResult(outcome)
    },

    /** Returns the deleted lists that can still be restored, latest first. */
    findRecentlyRemoved: async (db: DbSession, accountId: number): Promise<ListInfo[]> =>
      (await lists.findRemovedSince(db, accountId, Date.now() - UNDO_WINDOW_MS, MAX_LISTS_WITH_DELETED)).map(list =>
        toListInfo(list, { actorId: accountId })
      )
  }
}
