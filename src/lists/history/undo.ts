import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ChangeKind } from '../../store/tables.ts'
import { type ListAccess, type Role, suffices } from '../access.ts'
import { askedBy, type Done, type Refused, resultOf } from '../changes/change-log.ts'
import {
  type Detail,
  differenceOf,
  type ItemChange,
  isTouched,
  type ListContent,
  reversed,
  wind
} from '../changes/diff.ts'
import { contentsById, listContentOf, listRows, type OpenList } from '../changes/list-writer.ts'
import type { Change, NamedChange } from './queries.ts'
import { applyChanges, moveBack } from './undo-items.ts'

/** How long a change can be taken back. */
export const UNDO_MS = 30 * 24 * 60 * 60_000

/**
 * Why a change was not undone. `notThere`: this person has no such change to undo. `undone`: it was undone before.
 * `tooOld`: it is older than 30 days. `overtaken`: the same items were changed since. `moved`: going back to a version would
 * undo half of a move between two lists. There being too many items is no reason: undoing may exceed MAX_ITEMS.
 */
type NotUndone = { status: 'notThere' | 'undone' | 'tooOld' | 'overtaken' | 'moved' }

/** `who`: the author of the undone change, if that is somebody else. */
type UndoOutcome = Done<{ kind: ChangeKind; items: ItemChange[]; who?: string | undefined }> | Refused | NotUndone

/** The name of a change's author, unless that is the person asking. */
export const otherThan = ({ actorId }: ListAccess, { accountId, who }: NamedChange): string | undefined =>
  accountId === actorId ? undefined : (who ?? undefined)

/** The most ticks undone together; no page of the history shows more. */
export const MAX_TICKS = 100

type Pair = NonNullable<Detail['pair']>

const no = (status: NotUndone['status']) => new CalledOff<NotUndone>({ status })

/** These changes of the list itself can be undone although they touch no item. */
const LIST_SETTINGS: readonly ChangeKind[] = ['rename', 'template', 'away', 'back']
/** Going back to a version concerns the items alone: these changes stay in force. */
const NOT_OF_ITEMS: ChangeKind[] = [...LIST_SETTINGS, 'make', 'drop', 'restore', 'member']

/** Only the owner may change the list itself, so only the owner may undo that. */
const isUndoable = ({ detail, kind }: Change, role: Role): boolean =>
  detail.list
    ? role === 'owner' && (LIST_SETTINGS.includes(kind) || detail.items.some(isTouched))
    : detail.items.some(isTouched)

/** Whether an undo may be tried. It still fails if the same items were changed since. */
export const canUndo = (change: Change, role: Role): boolean =>
  change.undoneBy === null && change.at >= Date.now() - UNDO_MS && isUndoable(change, role)

/** What an undo keeps of the change that it takes back. */
const asUndone = ({ version, detail }: Change) => ({
  undoes: version,
  ...(detail.undoes !== undefined && !detail.again && { again: true as const })
})

/** Rules that undo changes of a list. */
export function undoRules({ accounts, changes, history, items, members }: Store) {
  /** The other list of a move, if it still exists and the account may write on it. An undo never reads or changes any other. */
  const findWritable = async (db: Db, accountId: number, listId: number): Promise<ListAccess | undefined> => {
    const access = await members.accessTo(db, accountId, listId)
    return suffices(access.role, 'writer') && (await items.list(db, access)) ? access : undefined
  }

  /** The other list of a move that is to be undone on both. Its half must not have been undone alone, by somebody else. */
  const findPartner = async (db: Db, accountId: number, pair: Pair): Promise<ListAccess | undefined> => {
    const access = await findWritable(db, accountId, pair.listId)
    const undoneBy = access && (await history.find(db, pair.listId, pair.version))?.undoneBy
    const undo = undoneBy ? await history.find(db, pair.listId, undoneBy) : undefined
    return undo?.detail.undoes === pair.version && !undo.detail.pair ? undefined : access
  }

  /** Undoes what a change did to the list itself, such as to its name. */
  const applyToList = async (
    tx: Db,
    list: OpenList,
    { before, after }: Record<'before' | 'after', Partial<ListContent>>
  ) => {
    const now = listContentOf(list)
    const isAsLeft = Object.entries(after).every(([field, value]) => now[field as keyof ListContent] === value)
    if (!isAsLeft) throw no('overtaken')
    await listRows.setList(tx, list, before)
  }

  /** Marks a change as undone. If it was an undo itself, what that had undone is in force again, and loses its mark. */
  const mark = async (tx: Db, list: OpenList, { version, detail }: Change) => {
    await history.markUndone(tx, list, { after: version - 1, before: version + 1 })
    if (detail.undoes !== undefined) {
      await history.markRedone(tx, list, version, { after: detail.undoes - 1, before: detail.undoes + 1 })
    }
    if (detail.since !== undefined)
      await history.markRedone(tx, list, version, { after: detail.since, before: version })
  }

  /** @throws CalledOff for one that cannot be undone any more */
  const check = ({ undoneBy, at }: Change, now: number): void => {
    if (undoneBy !== null) throw no('undone')
    if (at < now - UNDO_MS) throw no('tooOld')
  }

  const takeBack = async (tx: Db, list: OpenList, change: Change, at: number): Promise<void> => {
    check(change, at)
    await mark(tx, list, change)
  }

  /** What an undo needs to know of a change before its transaction, without the items, which may be many. */
  const summarize = async (db: Db, list: ListAccess, version: number) => {
    const [change] = (await history.page(db, list, { before: version + 1, limit: 1 })).rows
    if (change?.version !== version) return undefined
    return { kind: change.kind, pair: change.detail.pair, who: otherThan(list, change) }
  }

  return {
    /**
     * Undoes one change. That is a change, too, and can be undone. A move is undone on both lists if the actor may write on both.
     * Otherwise this list alone becomes as it was: the items that left it are created again from its own history.
     */
    async undo(db: DbSession, where: ListAccess, version: number, key?: string): Promise<UndoOutcome> {
      const asked = askedBy(where.actorId, key, 'undo', where.id, version)
      // Both lists of a move are locked together, and only the change knows the other one.
      const known = await summarize(db, where, version)
      const otherRef = known?.pair && (await findPartner(db, where.actorId, known.pair))
      const outcome = await changes.compose<NotUndone>(db, asked, async (tx, write) => {
        const refs = otherRef ? [where, otherRef] : [where]
        const [list, other] = (await listRows.open(tx, refs, asked.at)) as [OpenList, OpenList | undefined]
        const change = await history.find(tx, list.id, version)
        if (!change || version >= list.version || !isUndoable(change, where.role)) throw no('notThere')
        await takeBack(tx, list, change, asked.at)
        const { pair } = change.detail
        const undone = { kind: 'undo', isExempt: change.kind !== 'undo' } as const
        if (pair && other) {
          const half = await history.find(tx, other.id, pair.version)
          if (!half) throw no('notThere')
          await takeBack(tx, other, half, asked.at)
          const [here, there] = [
            { list, items: change.detail.items },
            { list: other, items: half.detail.items }
          ]
          const hasLeft = change.detail.items.some(({ after }) => after === null)
          const halves = hasLeft ? { source: here, target: there } : { source: there, target: here }
          const { source, target } = await moveBack(tx, halves, asked)
          const detailOf = (of: Change, items: ItemChange[], { id: listId, version }: OpenList) => ({
            ...{ items, ...asUndone(of) },
            pair: { listId, version }
          })
          await write(other, { ...undone, detail: detailOf(half, hasLeft ? target : source, list) }, 'pair')
          return write(list, { ...undone, detail: detailOf(change, hasLeft ? source : target, other) })
        }
        const back = await applyChanges(tx, list, reversed(change.detail.items), () => pair !== undefined)
        const listChange = change.detail.list && { before: change.detail.list.after, after: change.detail.list.before }
        if (change.detail.list) await applyToList(tx, list, change.detail.list)
        return write(list, {
          ...undone,
          detail: { items: back, ...asUndone(change), ...(listChange && { list: listChange }) }
        })
      })
      return resultOf(outcome, ({ detail }) => ({ kind: known?.kind ?? 'undo', items: detail.items, who: known?.who }))
    },

    /** Undoes the ticks from change `first` to change `last`, as one change. Refused where anything else is among them. */
    async undoTicks(
      db: DbSession,
      where: ListAccess,
      { first, last }: { first: number; last: number },
      key?: string
    ): Promise<UndoOutcome> {
      const asked = askedBy(where.actorId, key, 'undo ticks', where.id, first, last)
      let makerId = where.actorId
      const outcome = await changes.decide<NotUndone>(db, asked, where, async (tx, list) => {
        if (last >= list.version || last - first >= MAX_TICKS) throw no('notThere')
        const range = { after: first - 1, before: last + 1 }
        // By item, so that the memory needed does not grow with the number of changes.
        const byItem = new Map<number, ItemChange>()
        for await (const change of history.back(tx, list.id, range)) {
          if (!change.detail.list && !change.detail.items.some(isTouched)) continue
          if (change.kind !== 'tick') throw no('notThere')
          check(change, asked.at)
          if (byItem.size === 0) makerId = change.accountId
          for (const one of reversed(change.detail.items))
            byItem.set(one.id, { ...one, before: (byItem.get(one.id) ?? one).before })
        }
        if (byItem.size === 0) throw no('notThere')
        const back = await applyChanges(tx, list, [...byItem.values()])
        await history.markUndone(tx, list, range, NOT_OF_ITEMS)
        return { kind: 'undo', detail: { items: back, undoes: last, since: first - 1 }, isExempt: true }
      })
      const maker = makerId === where.actorId ? undefined : await accounts.findIdentity(db, makerId)
      return resultOf(outcome, ({ detail }) => ({ kind: 'tick' as const, items: detail.items, who: maker?.name }))
    },

    /**
     * Undoes all changes after `version`, as one change. Refused where an item was moved since, to or from another list that
     * the actor may write on: it would be on both lists afterwards, or on none, and that move can be undone first.
     */
    async undoSince(db: DbSession, where: ListAccess, version: number, key?: string): Promise<UndoOutcome> {
      const asked = askedBy(where.actorId, key, 'undo since', where.id, version)
      const outcome = await changes.decide<NotUndone>(db, asked, where, async (tx, list) => {
        if (version >= list.version - 1) throw no('notThere')
        const now = contentsById(await listRows.all(tx, list))
        const then = new Map(now)
        /** For each moved item, the other list of its latest move; undefined if that move was undone. */
        const moved = new Map<number, number | undefined>()
        let oldest: Pick<Change, 'version' | 'at'> | undefined
        let isExempt = true
        for await (const { kind, detail, undoneBy, ...change } of history.back(tx, list.id, {
          after: version,
          before: list.version
        })) {
          oldest = change
          isExempt &&= kind !== 'undo'
          wind(then, detail.items)
          if (!detail.pair) continue
          for (const { id } of detail.items)
            if (!moved.has(id)) moved.set(id, undoneBy === null ? detail.pair.listId : undefined)
        }
        // After a restore the next change has a much higher version.
        const isComplete = oldest?.version === version + 1 || (await history.exists(tx, list.id, version))
        if (!oldest) throw no(isComplete ? 'notThere' : 'tooOld')
        if (!isComplete || oldest.at < asked.at - UNDO_MS) throw no('tooOld')
        const others = [...moved].flatMap(([id, listId]) => (then.has(id) === now.has(id) ? [] : (listId ?? [])))
        for (const listId of new Set(others)) if (await findWritable(tx, where.actorId, listId)) throw no('moved')
        const wanted = [...new Set([...now.keys(), ...then.keys()])].flatMap((id): ItemChange[] => {
          const [before = null, after = null] = [now.get(id), then.get(id)]
          const change = before && after ? differenceOf(before, after) : { before, after }
          return change ? [{ id, ...change }] : []
        })
        const done = await applyChanges(tx, list, wanted, id => moved.has(id))
        await history.markUndone(tx, list, { after: version, before: list.version }, NOT_OF_ITEMS)
        return { kind: 'undo', detail: { items: done, since: version }, isExempt }
      })
      return resultOf(outcome, ({ detail }) => ({ kind: 'undo' as const, items: detail.items }))
    }
  }
}
