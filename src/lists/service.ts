import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'
import { CalledOff } from '../store/errors.ts'
import type { ChangeKind } from '../store/tables.ts'
import { isFirst, type ListAccess, type Role } from './access.ts'
import { askedBy, type Done, isStale, type Refused, resultOf, type Seen, versionsOf } from './changes/change-log.ts'
import { type ListContent, reversed } from './changes/diff.ts'
import { firstBefore, listContentOf, listRows, type OpenList } from './changes/list-writer.ts'
import { UNDO_MS } from './history/service.ts'
import { type ListInfo, listInfo } from './items/service.ts'
import { withUniqueUids } from './items/uids.ts'
import { checkRoomForLists, MAX_WITH_DELETED, type NoRoomForLists } from './limits.ts'
import type { CountedList } from './queries.ts'

export type Lists = ReturnType<typeof listRules>

export interface CountedListInfo extends ListInfo {
  /** Items that are still to buy. */
  open: number
  /** Items that were ticked off. */
  done: number
  /** What whoever asks may do with it. */
  role: Role
}

/** A list in the overview of an account's lists. */
interface ListWithPeople extends CountedListInfo {
  /** The names of the others who use it, its owner first. */
  people: string[]
}

type Change = Done | Refused
/** An account's first list cannot be archived or deleted. */
type NotFirst = { status: 'firstList' }
/** It is not at the version asked for. */
type Stale = { status: 'stale' }

/** An open list has the version of the change that is being made, one more than was seen. */
function refuseStale({ version }: OpenList, seen: Seen): void {
  if (isStale(seen, version - 1)) throw new CalledOff({ status: 'stale' } satisfies Stale)
}

export function listRules({ lists, changes, history, members }: Store) {
  /** Changes the list itself, not its items. */
  const set = async (
    db: DbSession,
    list: ListAccess,
    kind: ChangeKind,
    wanted: (at: number) => Partial<ListContent>,
    key?: string,
    seen: Seen = {}
  ): Promise<Change | NotFirst | Stale> => {
    const at = Date.now()
    // The digest must not depend on the moment, or a repeated request would be another one.
    const asked = askedBy(list.actorId, key, kind, list.id, JSON.stringify(wanted(0)), ...versionsOf(seen))
    const outcome = await changes.decide<NotFirst | Stale>(db, asked, list, async (tx, list) => {
      refuseStale(list, seen)
      const isFirst = list.firstOf !== null
      if (isFirst && (kind === 'away' || kind === 'back')) throw new CalledOff({ status: 'firstList' })
      const was = listContentOf(list)
      const after = wanted(at)
      await listRows.setList(tx, list, after)
      const before = Object.fromEntries(Object.keys(after).map(field => [field, was[field as keyof ListContent]]))
      return { kind, detail: { items: [], list: { before, after } } }
    })
    return resultOf(outcome)
  }

  const countedInfo = (
    { open, done, ...list }: CountedList,
    as: Pick<ListAccess, 'actorId' | 'role' | 'owner'>
  ): CountedListInfo => ({ ...listInfo(list, as), open, done, role: as.role })
  /** The first list, before it was ever written to. */
  const firstOf = async (db: DbSession, accountId: number): Promise<CountedListInfo> => ({
    ...listInfo(firstBefore(accountId), { actorId: accountId }),
    ...{ open: await lists.countOfFirst(db, accountId), done: 0, role: 'owner' }
  })

  return {
    /** A list, put away or not, without what is on it. */
    async find(db: DbSession, list: ListAccess): Promise<CountedListInfo | undefined> {
      const found = await lists.find(db, list)
      if (found) return countedInfo(found, list)
      return isFirst(list.id) ? firstOf(db, list.ownerId) : undefined
    },

    /** A list as a change left it, whatever happened to it since; undefined where it is gone for good. */
    async after(
      db: DbSession,
      where: ListAccess,
      { listId, version }: { listId: number; version: number }
    ): Promise<CountedListInfo | undefined> {
      const found = await lists.findAny(db, where.ownerId, listId)
      if (!found) return undefined
      const then = { ...countedInfo(found, where), version }
      for await (const { detail } of history.back(db, listId, { after: version, before: found.version + 1 })) {
        Object.assign(then, detail.list?.before)
        for (const { before, after } of detail.items) {
          // A change keeps only the fields that changed, so it may not say whether the item was ticked off.
          const isKnown = before === null || after === null || 'doneAt' in after
          if (!isKnown) continue
          if (after !== null) then[after.doneAt ? 'done' : 'open'] -= 1
          if (before !== null) then[before.doneAt ? 'done' : 'open'] += 1
        }
      }
      return then
    },

    /** All lists that an account may use: its own, the first one first, also those that were put away, then those of others. */
    async all(db: DbSession, accountId: number): Promise<ListWithPeople[]> {
      const isOwner = { actorId: accountId, role: 'owner' } as const
      const own = (await lists.all(db, accountId)).map(list => countedInfo(list, isOwner))
      if (!own.some(({ isFirst }) => isFirst)) own.unshift(await firstOf(db, accountId))
      const others = await lists.shared(db, accountId)
      const names = await members.names(
        db,
        [...own, ...others].map(({ id }) => id)
      )
      const namesOn = (listId: number) =>
        names.filter(one => one.listId === listId && one.id !== accountId).map(({ name }) => name)
      return [
        ...own.map(list => ({ ...list, people: namesOn(list.id) })),
        ...others.map(({ owner, role, ...list }) => ({
          ...countedInfo(list, { actorId: accountId, role, owner }),
          people: [owner, ...namesOn(list.id)]
        }))
      ]
    },

    /** A new list, at the end. */
    async make(
      db: DbSession,
      accountId: number,
      { name, isTemplate = false }: { name: string; isTemplate?: boolean },
      key?: string
    ): Promise<Change | NoRoomForLists> {
      const asked = askedBy(accountId, key, 'make', name, String(isTemplate))
      const outcome = await changes.compose<NoRoomForLists>(db, asked, async (tx, write) => {
        await checkRoomForLists(tx, accountId, 1, asked.at)
        const list = await lists.add(tx, {
          ownerId: accountId,
          name,
          isTemplate,
          version: 1,
          createdAt: asked.at
        })
        return write(list, { kind: 'make', detail: { items: [], list: { before: {}, after: { name, isTemplate } } } })
      })
      return resultOf(outcome)
    },

    rename: (db: DbSession, list: ListAccess, name: string, key?: string, seen?: Seen) =>
      set(db, list, 'rename', () => ({ name }), key, seen),

    setTemplate: (db: DbSession, list: ListAccess, isTemplate: boolean, key?: string, seen?: Seen) =>
      set(db, list, 'template', () => ({ isTemplate }), key, seen),

    /** Archives a list with its items. */
    putAway: (db: DbSession, list: ListAccess, key?: string, seen?: Seen) =>
      set(db, list, 'away', at => ({ putAwayAt: at }), key, seen),

    takeBack: (db: DbSession, list: ListAccess, key?: string, seen?: Seen) =>
      set(db, list, 'back', () => ({ putAwayAt: null }), key, seen),

    /** Removes a list and all that is on it; for 30 days it can be restored. */
    async remove(db: DbSession, list: ListAccess, key?: string, seen: Seen = {}): Promise<Change | NotFirst | Stale> {
      const asked = askedBy(list.actorId, key, 'drop', list.id, ...versionsOf(seen))
      const outcome = await changes.decide<NotFirst | Stale>(db, asked, list, async (tx, list) => {
        refuseStale(list, seen)
        if (list.firstOf !== null) throw new CalledOff({ status: 'firstList' })
        const removed = await listRows.removeAll(tx, list, await listRows.all(tx, list))
        await listRows.setList(tx, list, { removedAt: asked.at })
        return {
          kind: 'drop',
          detail: { items: removed, list: { before: { removedAt: null }, after: { removedAt: asked.at } } }
        }
      })
      return resultOf(outcome)
    },

    /** Brings a removed list back, with all that was on it. This is an undo, so no limit refuses it. */
    async restore(
      db: DbSession,
      { ownerId: accountId, actorId, id }: ListAccess,
      key?: string
    ): Promise<Change | { status: 'tooOld' }> {
      const asked = askedBy(actorId, key, 'restore', id)
      const outcome = await changes.compose<{ status: 'tooOld' | 'noList' }>(db, asked, async (tx, write) => {
        const list = id === 'first' ? undefined : await lists.openRemoved(tx, accountId, id)
        if (!list?.removedAt) throw new CalledOff({ status: 'noList' })
        const { removedAt, version } = list
        if (removedAt < asked.at - UNDO_MS) throw new CalledOff({ status: 'tooOld' })
        // A removed list cannot be changed, so its latest change is its removal.
        const { value: drop } = await history.back(tx, list.id, { after: 0, before: version, maxRows: 1 }).next()
        if (drop?.detail.list?.after.removedAt !== removedAt) throw new CalledOff({ status: 'noList' })
        const back = await withUniqueUids(tx, list, reversed(drop.detail.items))
        await listRows.putBack(tx, list, back)
        await listRows.setList(tx, list, { removedAt: null })
        return write(list, {
          kind: 'restore',
          isExempt: true,
          detail: { items: back, list: { before: { removedAt }, after: { removedAt: null } } }
        })
      })
      return resultOf(outcome)
    },

    /** Lists that can be restored, the latest first. */
    recentlyRemoved: async (db: DbSession, accountId: number): Promise<ListInfo[]> =>
      (await lists.removedSince(db, accountId, Date.now() - UNDO_MS, MAX_WITH_DELETED)).map(list =>
        listInfo(list, { actorId: accountId })
      )
  }
}
