import type { Store } from '../open-store.ts'
import type { Db, DbSession } from '../store/db-session.ts'
import { CalledOff } from '../store/failures.ts'
import type { ChangeKind } from '../store/tables.ts'
import type { ListAccess, Role } from './access.ts'
import {
  differenceOf,
  type ItemChange,
  type ItemContent,
  isTouched,
  type ListContent,
  reversed
} from './change-detail.ts'
import { askedBy, type Done, type Refused, resultOf } from './changes.ts'
import type { Change, NamedChange } from './history-queries.ts'
import { contentOf, contentsById, listContentOf, listRows, type OpenList } from './rows.ts'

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

/** Whether the fields that a change set still have its values. Of a tick the moment does not count, as clocks differ. */
const isStill = (item: ItemContent, after: Partial<ItemContent>): boolean =>
  Object.entries(after).every(([name, value]) =>
    name === 'doneAt' ? (item.doneAt === null) === (value === null) : item[name as keyof ItemContent] === value
  )

/** What an undo keeps of the change that it takes back. */
const asUndone = ({ version, detail }: Change) => ({
  undoes: version,
  ...(detail.undoes !== undefined && !detail.again && { again: true as const })
})

/** Rules that undo changes of a list. */
export function undoRules({ accounts, changes, history, members }: Store) {
  /** Makes these changes to a list. @throws CalledOff when an item is no longer as its change says it was */
  const apply = async (tx: Db, list: OpenList, wanted: readonly ItemChange[]): Promise<void> => {
    const expected = wanted.flatMap(({ id, before }) => (before ? id : []))
    const found = await listRows.some(tx, list, expected)
    const removed: number[] = []
    for (const { id, before, after } of wanted) {
      const item = found.get(id)
      if (before && !(item && isStill(item, before))) throw no('overtaken')
      if (item !== undefined && after === null) removed.push(id)
    }
    await listRows.remove(tx, list, removed)
    for (const { id, after } of wanted) {
      const item = found.get(id)
      if (item && after) await listRows.set(tx, list, id, { ...contentOf(item), ...after })
    }
    const missing = wanted.filter(({ before }) => before === null)
    if (!(await listRows.putBack(tx, list, missing))) throw no('overtaken')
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

  const takeBack = async (tx: Db, list: OpenList, version: number, role: Role, at: number): Promise<Change> => {
    const [change] = await history.between(tx, list.id, { after: version - 1, before: version + 1, limit: 1 })
    if (!change || change.version >= list.version || !isUndoable(change, role)) throw no('notThere')
    check(change, at)
    await mark(tx, list, change)
    return change
  }

  return {
    /** Undoes one change. That is a change, too, and can be undone. */
    async undo(db: DbSession, list: ListAccess, version: number, key?: string): Promise<UndoOutcome> {
      const asked = askedBy(list.actorId, key, 'undo', list.id, version)
      const { role } = list
      // Undoing a move needs both lists, and only the change knows the other one.
      const [before] = await history.page(db, list, { before: version + 1, limit: 1 })
      const asWas = before?.version === version ? before : undefined
      const pair = asWas?.detail.pair
      const refs = [list, ...(pair ? [await members.accessTo(db, list.actorId, pair.listId)] : [])]
      const outcome = await changes.compose<NotUndone>(db, asked, async (tx, write) => {
        const [list, other] = (await listRows.open(tx, refs, asked.at)) as [OpenList, OpenList | undefined]
        const change = await takeBack(tx, list, version, role, asked.at)
        const back = reversed(change.detail.items)
        if (pair && other) {
          const half = await takeBack(tx, other, pair.version, role, asked.at)
          await moveBack(tx, list, other, back)
          await write(
            other,
            {
              kind: 'undo',
              detail: {
                items: reversed(half.detail.items),
                ...asUndone(half),
                pair: { listId: list.id, version: list.version }
              }
            },
            'pair'
          )
          return write(list, {
            kind: 'undo',
            detail: { items: back, ...asUndone(change), pair: { listId: other.id, version: other.version } }
          })
        }
        await apply(tx, list, back)
        const listChange = change.detail.list && { before: change.detail.list.after, after: change.detail.list.before }
        if (change.detail.list) await applyToList(tx, list, change.detail.list)
        return write(list, {
          kind: 'undo',
          detail: { items: back, ...asUndone(change), ...(listChange && { list: listChange }) }
        })
      })
      const who = asWas && otherThan(list, asWas)
      return resultOf(outcome, ({ detail }) => ({ kind: asWas?.kind ?? 'undo', items: detail.items, who }))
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
        const all = await history.between(tx, list.id, { ...range, limit: MAX_TICKS })
        const ticks = all.filter(({ detail }) => detail.list || detail.items.some(isTouched))
        if (ticks.length === 0 || ticks.some(({ kind }) => kind !== 'tick')) throw no('notThere')
        for (const change of ticks) check(change, asked.at)
        makerId = ticks[0]?.accountId ?? makerId
        const back = ticks.flatMap(({ detail }) => reversed(detail.items))
        await apply(tx, list, back)
        await history.markUndone(tx, list, range, NOT_OF_ITEMS)
        return { kind: 'undo', detail: { items: back, undoes: last, since: first - 1 } }
      })
      const maker = makerId === where.actorId ? undefined : await accounts.findIdentity(db, makerId)
      return resultOf(outcome, ({ detail }) => ({ kind: 'tick' as const, items: detail.items, who: maker?.name }))
    },

    /**
     * Undoes all changes after `version`, as one change. Refused where an item was moved to or from another list since: it
     * would be on both lists afterwards, or on none.
     */
    async undoSince(db: DbSession, list: ListAccess, version: number, key?: string): Promise<UndoOutcome> {
      const asked = askedBy(list.actorId, key, 'undo since', list.id, version)
      const outcome = await changes.decide<NotUndone>(db, asked, list, async (tx, list) => {
        if (version >= list.version - 1) throw no('notThere')
        const now = contentsById(await listRows.all(tx, list))
        const then = new Map(now)
        const moved = new Set<number>()
        let oldest: Change | undefined
        for await (const change of history.back(tx, list.id, { after: version, before: list.version })) {
          oldest = change
          wind(then, change.detail.items)
          if (change.detail.pair) for (const { id } of change.detail.items) moved.add(id)
        }
        // After a restore the next change has a much higher version.
        const isComplete = oldest?.version === version + 1 || (await history.exists(tx, list.id, version))
        if (!oldest) throw no(isComplete ? 'notThere' : 'tooOld')
        if (!isComplete || oldest.at < asked.at - UNDO_MS) throw no('tooOld')
        if ([...moved].some(id => then.has(id) !== now.has(id))) throw no('moved')
        const done = [...new Set([...now.keys(), ...then.keys()])].flatMap((id): ItemChange[] => {
          const [before = null, after = null] = [now.get(id), then.get(id)]
          const change = before && after ? differenceOf(before, after) : { before, after }
          return change ? [{ id, ...change }] : []
        })
        await apply(tx, list, done)
        await history.markUndone(tx, list, { after: version, before: list.version }, NOT_OF_ITEMS)
        return { kind: 'undo', detail: { items: done, since: version } }
      })
      return resultOf(outcome, ({ detail }) => ({ kind: 'undo' as const, items: detail.items }))
    }
  }

  /** Moves items back to the list that they came from. */
  async function moveBack(tx: Db, list: OpenList, other: OpenList, back: readonly ItemChange[]): Promise<void> {
    const comes = back.filter(({ before }) => before === null)
    const goes = back.filter(({ after }) => after === null)
    for (const [from, to, moved] of [
      [other, list, comes],
      [list, other, goes]
    ] as const) {
      if (moved.length === 0) continue
      const ids = moved.map(({ id }) => id)
      const found = await listRows.some(tx, from, ids)
      for (const { id, before, after } of moved) {
        const item = found.get(id)
        if (!item || !isStill(item, (before ?? after) as ItemContent)) throw no('overtaken')
      }
      await listRows.move(tx, from, to, ids)
    }
  }
}

/** Sets `items` back to what they were before a change. */
export function wind(items: Map<number, ItemContent>, changed: readonly ItemChange[]): void {
  for (const { id, before, after } of changed) {
    const now = items.get(id)
    if (before === null) items.delete(id)
    else if (after === null) items.set(id, before as ItemContent)
    else if (now) items.set(id, { ...now, ...before })
  }
}
