import { revertLayoutChange } from '../../model/layout/layout.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { groupBy } from '../../shared/group-by.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListChangeKind } from '../../store/tables.ts'
import { hasRole, type ListAccess, type ListRole } from '../access.ts'
import { type AisleCorrectionChange, aisleCorrectionQueries } from '../aisles/corrections.ts'
import { type ChangeDraft, createChangeRequest } from '../changes/change-log.ts'
import {
  type ChangeDetail,
  changesList,
  diffItemContent,
  type ItemChange,
  invertItemChanges,
  isEffectiveChange,
  type ListSettings,
  type RecipeChange,
  revertChanges
} from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, toChangeResult } from '../changes/results.ts'
import { indexItemContentsById, type ListRow, type LockedList, toListSettings } from '../changes/rows.ts'
import { type LayoutRejection, readLayout, updateLayout } from '../layout/queries.ts'
import {
  getChangedRecipeId,
  type RecipeRejection,
  revertRecipeChange,
  revertRecipeChanges
} from '../recipes/keeping.ts'
import type { ListStore } from '../store.ts'
import type { ChangeWithAuthor, HistoryChange } from './queries.ts'
import { applyItemChanges, assertUndoKeepsNeeds, revertItemMove } from './undo-items.ts'
import { isLayoutOnly, revertItemAisles, revertLayout } from './undo-layout.ts'
import { revertSideEffects } from './undo-side-effects.ts'

/** How long a change can be undone. */
export const UNDO_WINDOW_MS = 30 * DAY_MS

export const isWithinUndoWindow = ({ at }: { at: number }, now: number): boolean => at >= now - UNDO_WINDOW_MS

/**
 * The reasons why an undo is rejected. `notFound`: there is no such change that the caller may undo. `undone`: it was
 * already undone. `tooOld`: it is older than 30 days. `overtaken`: the same items were changed since. `moved`:
 * reverting to a version would undo only one side of a move between two lists. `undoFull`: a list would exceed
 * MAX_ITEMS_AFTER_UNDO. `beforeJoining`: the version to revert to precedes the caller's history.
 */
type UndoRejection =
  | { status: 'notFound' | 'undone' | 'tooOld' | 'overtaken' | 'moved' | 'undoFull' | 'beforeJoining' }
  | LayoutRejection
  | RecipeRejection

/** The result of an undo. `who` names the author of the undone change, unless that is the caller. */
type UndoOutcome =
  | ChangeApplied<{ kind: ListChangeKind; items: ItemChange[]; who?: string | undefined }>
  | ChangeRejected
  | UndoRejection

/** Returns the name of a change's author, or undefined if that is the caller or is unknown. */
export const getAuthorNameUnlessSelf = (
  { actorId }: ListAccess,
  { accountId, who }: ChangeWithAuthor
): string | undefined => (accountId === actorId ? undefined : (who ?? undefined))

/** The maximum number of tick changes that can be undone together. No history page shows more. */
export const MAX_TICK_CHANGES_PER_UNDO = 100

/** Merges the rows that the undo of a version has returned to the list, and returns the detail to record instead. */
type RestoredRowMerger = (tx: Db, list: LockedList, items: ItemChange[], version: number) => Promise<ChangeDetail>

type MovePair = NonNullable<ChangeDetail['pair']>

const undoError = (status: UndoRejection['status']) => new Rollback<UndoRejection>({ status })

/** The kinds of change to a list's settings, which can be undone although they affect no item. */
const LIST_SETTING_KINDS: readonly ListChangeKind[] = ['rename', 'template', 'aisles', 'currency', 'away', 'back']
/** The kinds of change that stay in effect when a list is reverted to a version, which affects its items, aisles and recipes. */
const NON_ITEM_KINDS: ListChangeKind[] = [...LIST_SETTING_KINDS, 'make', 'drop', 'restore', 'member']

/**
 * Returns whether a change has an effect that this role may undo. Only the owner may change the list itself, so only
 * the owner may undo that.
 */
const isUndoable = ({ detail, kind }: HistoryChange, role: ListRole): boolean =>
  detail.list || kind === 'drop' || kind === 'restore'
    ? role === 'owner' && (LIST_SETTING_KINDS.includes(kind) || detail.items.some(isEffectiveChange))
    : (detail.layout ??
        detail.recipe ??
        detail.recipes ??
        detail.deletedPurchase ??
        detail.cooked ??
        detail.payment) !== undefined || detail.items.some(isEffectiveChange)

/** Returns whether an undo may be attempted. ./undo-forecast.ts says whether it would succeed. */
export const mayAttemptUndo = (change: HistoryChange, role: ListRole): boolean =>
  change.undoneBy === null && isWithinUndoWindow(change, Date.now()) && isUndoable(change, role)

/** Whether the settings that a change set still have those values. */
export function areSettingsUnchangedSince(list: ListRow, after: Partial<ListSettings>): boolean {
  const current = toListSettings(list)
  return Object.entries(after).every(([field, value]) => current[field as keyof ListSettings] === value)
}

/** Reverts a change's side effects after its items, and returns the undo to record. */
async function finishUndo(
  tx: Db,
  list: LockedList,
  { version, kind, detail }: HistoryChange,
  items: ItemChange[],
  otherDetail: Partial<ChangeDetail>
): Promise<ChangeDraft> {
  const isRedo = detail.undoes !== undefined && !detail.again
  return {
    kind: 'undo',
    detail: { items, undoes: version, ...(isRedo && { again: true }), ...otherDetail },
    sideEffects: await revertSideEffects(tx, list, { first: version, last: version }, items),
    isExempt: kind !== 'undo'
  }
}

/** Returns the range of versions that a change takes: its own, or those of all its parts. */
const toVersionRange = ({ version, detail: { parts } }: HistoryChange) => ({
  after: (parts?.first ?? version) - 1,
  before: (parts?.last ?? version) + 1
})

const toPair = ({ id, version }: LockedList): { pair: MovePair } => ({ pair: { listId: id, version } })

/** Reverts aisle corrections, given latest first, and returns the fields of the undo's detail that record this. */
async function revertAisleCorrections(tx: Db, list: LockedList, corrections: readonly AisleCorrectionChange[]) {
  const aisles = await aisleCorrectionQueries.revert(tx, list, corrections)
  return aisles.length > 0 ? { aisles } : {}
}

/**
 * Returns the other list of a move, if it still exists and the account may undo the move there. An undo never reads
 * or changes any other list.
 */
const findWritable = async (
  { items, members }: ListStore,
  db: Db,
  accountId: number,
  pair: MovePair
): Promise<ListAccess | undefined> => {
  const access = await members.resolveAccess(db, accountId, pair.listId)
  const mayUndo = hasRole(access.role, 'writer') && pair.version > access.historyStart
  return mayUndo && (await items.findList(db, access)) ? access : undefined
}

/**
 * Returns the other list if a move is to be undone on both. Returns undefined if the account cannot write to that
 * list, or if that side has already been undone alone.
 */
export const findPairedList = async (
  store: ListStore,
  db: Db,
  accountId: number,
  pair: MovePair
): Promise<ListAccess | undefined> => {
  const access = await findWritable(store, db, accountId, pair)
  const undoneBy = access && (await store.history.find(db, pair.listId, pair.version))?.undoneBy
  const undo = undoneBy ? await store.history.find(db, pair.listId, undoneBy) : undefined
  return undo?.detail.undoes === pair.version && !undo.detail.pair ? undefined : access
}

/** Creates the operations that undo changes of a list. */
export function createUndoOperations(store: ListStore) {
  const { accounts, changes, history } = store

  /** Reverts a change to the list's own settings, such as its name. */
  const revertListSettings = async (
    tx: Db,
    list: LockedList,
    { before, after }: Record<'before' | 'after', Partial<ListSettings>>
  ) => {
    if (!areSettingsUnchangedSince(list, after)) throw undoError('overtaken')
    // A list that had no currency may have got prices since, which need one.
    if (before.currency === '' && (await listWriter.findAll(tx, list)).some(hasAnyPrice)) throw undoError('overtaken')
    await listWriter.updateList(tx, list, before)
  }

  /**
   * Marks a change as undone. If it was itself an undo, the changes that it undid are in effect again and lose their
   * mark.
   */
  const markUndone = async (tx: Db, list: LockedList, change: HistoryChange) => {
    const { version, detail } = change
    await history.markUndone(tx, list, toVersionRange(change))
    const undone = detail.undoes !== undefined && (await history.find(tx, list.id, detail.undoes))
    if (undone) await history.markRedone(tx, list, version, toVersionRange(undone))
    if (detail.since !== undefined)
      await history.markRedone(tx, list, version, { after: detail.since, before: version })
  }

  /**
   * Checks that a change can still be undone.
   * @throws `Rollback` if it is already undone or too old
   */
  const assertUndoable = (change: HistoryChange, now: number): void => {
    if (change.undoneBy !== null) throw undoError('undone')
    if (!isWithinUndoWindow(change, now)) throw undoError('tooOld')
  }

  const checkAndMarkUndone = async (tx: Db, list: LockedList, change: HistoryChange, at: number): Promise<void> => {
    assertUndoable(change, at)
    await markUndone(tx, list, change)
  }

  /** Reads what an undo needs before its transaction. The change's items, which may be many, are not returned. */
  const summarize = async (db: Db, list: ListAccess, version: number) => {
    const [change] = (await history.findPage(db, list, { before: version + 1, limit: 1 })).rows
    if (change?.version !== version) return undefined
    return { kind: change.kind, pair: change.detail.pair, who: getAuthorNameUnlessSelf(list, change) }
  }

  return {
    /**
     * Undoes one change. The undo is itself a change and can be undone. A move is undone on both lists if the actor may
     * write to both. Otherwise only this list is reverted, and the items that left it are recreated from its own
     * history.
     */
    async undo(
      db: DbSession,
      listAccess: ListAccess,
      version: number,
      key?: string,
      mergeRestored?: RestoredRowMerger
    ): Promise<UndoOutcome> {
      const changeRequest = createChangeRequest(listAccess.actorId, key, 'undo', listAccess.id, version)
      // Both lists of a move are locked together, and only the change identifies the other list.
      const summary = await summarize(db, listAccess, version)
      const otherRef = summary?.pair && (await findPairedList(store, db, listAccess.actorId, summary.pair))
      const outcome = await changes.applyToLists<UndoRejection>(db, changeRequest, async (tx, recordChange) => {
        const refs = otherRef ? [listAccess, otherRef] : [listAccess]
        const [list, otherList] = (await listWriter.lock(tx, refs, changeRequest.at)) as [
          LockedList,
          LockedList | undefined
        ]
        const change = version > list.historyStart && (await history.findWhole(tx, list.id, version))
        if (!change || version >= list.version || !isUndoable(change, listAccess.role)) throw undoError('notFound')
        await checkAndMarkUndone(tx, list, change, changeRequest.at)
        const { pair } = change.detail
        if (pair && otherList) {
          const pairedChange = await history.findWhole(tx, otherList.id, pair.version)
          if (!pairedChange) throw undoError('notFound')
          await checkAndMarkUndone(tx, otherList, pairedChange, changeRequest.at)
          const [thisSide, otherSide] = [
            { list, items: change.detail.items },
            { list: otherList, items: pairedChange.detail.items }
          ]
          const isSource = change.detail.items.some(({ after }) => after === null)
          const sides = isSource ? { source: thisSide, target: otherSide } : { source: otherSide, target: thisSide }
          const { source, target } = await revertItemMove(tx, sides, changeRequest)
          const [here, there] = isSource ? [source, target] : [target, source]
          await recordChange(otherList, await finishUndo(tx, otherList, pairedChange, there, toPair(list)), 'pair')
          return recordChange(list, await finishUndo(tx, list, change, here, toPair(otherList)))
        }
        if (change.detail.recipe) {
          const { items, recipe } = await revertRecipeChange(tx, list, change.detail.recipe)
          return recordChange(list, await finishUndo(tx, list, change, items, { recipe }))
        }
        await assertUndoKeepsNeeds(tx, list, change.detail.items, toVersionRange(change).before - 1)
        const reverted = isLayoutOnly(change.detail)
          ? await revertItemAisles(tx, list, change.detail.items)
          : await applyItemChanges(tx, list, invertItemChanges(change.detail.items), () => pair !== undefined)
        const { items: merged, ...moves } = (await mergeRestored?.(tx, list, reverted, version)) ?? { items: reverted }
        const layout = change.detail.layout && (await revertLayout(tx, list, change.detail.layout))
        const listChange = change.detail.list && { before: change.detail.list.after, after: change.detail.list.before }
        if (change.detail.list) await revertListSettings(tx, list, change.detail.list)
        const aisles = await revertAisleCorrections(tx, list, change.detail.aisles ?? [])
        const recipes = await revertRecipeChanges(tx, list, change.detail.recipes ?? [])
        const settings = { ...(listChange && { list: listChange }), ...aisles, ...layout, ...recipes }
        const { deletedPurchase, cooked, payment } = change.detail
        const otherDetail = {
          ...settings,
          ...moves,
          ...(deletedPurchase && { deletedPurchase }),
          ...(cooked && { cooked }),
          ...(payment && { payment })
        }
        return recordChange(list, await finishUndo(tx, list, change, merged, otherDetail))
      })
      return toChangeResult(outcome, ({ detail }) => ({
        kind: summary?.kind ?? 'undo',
        items: detail.items,
        who: summary?.who
      }))
    },

    /**
     * Undoes the ticks from version `first` to version `last` as one change. Rejected if the range contains any other
     * kind of change that affects an item or the list's settings.
     */
    async undoTicks(
      db: DbSession,
      listAccess: ListAccess,
      { first, last }: { first: number; last: number },
      key?: string
    ): Promise<UndoOutcome> {
      const changeRequest = createChangeRequest(listAccess.actorId, key, 'undo ticks', listAccess.id, first, last)
      let authorId = listAccess.actorId
      const outcome = await changes.applyToList<UndoRejection>(db, changeRequest, listAccess, async (tx, list) => {
        if (first <= list.historyStart || last >= list.version || last - first >= MAX_TICK_CHANGES_PER_UNDO)
          throw undoError('notFound')
        const range = { after: first - 1, before: last + 1 }
        // Keyed by item, so that memory use does not grow with the number of changes.
        const byItem = new Map<number, ItemChange>()
        for await (const change of history.iterateBackwards(tx, list.id, range)) {
          if (!changesList(change.detail)) continue
          if (change.kind !== 'tick') throw undoError('notFound')
          assertUndoable(change, changeRequest.at)
          if (byItem.size === 0) authorId = change.accountId
          for (const inverse of invertItemChanges(change.detail.items))
            byItem.set(inverse.id, { ...inverse, before: (byItem.get(inverse.id) ?? inverse).before })
        }
        if (byItem.size === 0) throw undoError('notFound')
        await assertUndoKeepsNeeds(tx, list, invertItemChanges([...byItem.values()]), last)
        const reverted = await applyItemChanges(tx, list, [...byItem.values()])
        await history.markUndone(tx, list, range, NON_ITEM_KINDS)
        return { kind: 'undo', detail: { items: reverted, undoes: last, since: first - 1 }, isExempt: true }
      })
      const author = authorId === listAccess.actorId ? undefined : await accounts.findIdentity(db, authorId)
      return toChangeResult(outcome, ({ detail }) => ({
        kind: 'tick' as const,
        items: detail.items,
        who: author?.name
      }))
    },

    /**
     * Undoes all changes after version `since` as one change. Rejected if an item has since been moved to or from another
     * list that the actor may write to: it would end up on both lists or on neither, and that move can be undone first.
     * @param shownVersion what the user has seen. A later change, which they would undo unawares, rejects this too.
     */
    async undoSince(
      db: DbSession,
      listAccess: ListAccess,
      since: number,
      key?: string,
      shownVersion = Infinity
    ): Promise<UndoOutcome> {
      const changeRequest = createChangeRequest(listAccess.actorId, key, 'undo since', listAccess.id, since)
      const outcome = await changes.applyToList<UndoRejection>(db, changeRequest, listAccess, async (tx, list) => {
        if (since >= list.version - 1) throw undoError('notFound')
        if (since < list.historyStart) throw undoError('beforeJoining')
        const current = indexItemContentsById(await listWriter.findAll(tx, list))
        // The list never had the state between two parts of a change, so all parts are undone.
        const parts = (await history.find(tx, list.id, since))?.detail.parts
        const version = parts && since < parts.last ? parts.first - 1 : since
        const snapshot = new Map(current)
        /** For each moved item, the other side of its latest move; undefined if that move was undone. */
        const moved = new Map<number, MovePair | undefined>()
        let oldest: Pick<HistoryChange, 'version' | 'at'> | undefined
        let isExempt = true
        const corrections: AisleCorrectionChange[] = []
        const recipeChanges = new Map<string, RecipeChange>()
        const layoutThen = await readLayout(tx, list)
        for await (const { kind, detail, undoneBy, ...change } of history.iterateBackwards(tx, list.id, {
          after: version,
          before: list.version
        })) {
          await tx.expectRows(detail.items.length)
          if (change.version > shownVersion && detail.items.some(isEffectiveChange)) throw undoError('overtaken')
          oldest = change
          isExempt &&= kind !== 'undo'
          revertChanges(snapshot, detail.items)
          if (detail.layout) revertLayoutChange(layoutThen, detail.layout)
          corrections.push(...(detail.aisles ?? []))
          for (const recipe of [detail.recipe ?? detail.recipes ?? []].flat()) {
            const id = getChangedRecipeId(recipe)
            recipeChanges.set(id, { ...(recipeChanges.get(id) ?? recipe), before: recipe.before })
          }
          if (!detail.pair) continue
          for (const { id } of detail.items)
            if (!moved.has(id)) moved.set(id, undoneBy === null ? detail.pair : undefined)
        }
        // After a backup is restored, the next change has a much higher version.
        const isComplete = oldest?.version === version + 1 || (await history.exists(tx, list.id, version))
        if (!oldest) throw undoError(isComplete ? 'notFound' : 'tooOld')
        if (!isComplete || !isWithinUndoWindow(oldest, changeRequest.at)) throw undoError('tooOld')
        const pairs = [...moved].flatMap(([id, pair]) => (snapshot.has(id) === current.has(id) ? [] : (pair ?? [])))
        // The latest move to or from a list comes first, and decides for the earlier ones.
        for (const [latest] of groupBy(pairs, ({ listId }) => listId).values())
          if (await findWritable(store, tx, listAccess.actorId, latest as MovePair)) throw undoError('moved')
        const itemChanges = [...new Set([...current.keys(), ...snapshot.keys()])].flatMap((id): ItemChange[] => {
          const [before = null, after = null] = [current.get(id), snapshot.get(id)]
          const change = before && after ? diffItemContent(before, after) : { before, after }
          return change ? [{ id, ...change }] : []
        })
        const applied = await applyItemChanges(tx, list, itemChanges, id => moved.has(id))
        await history.markUndone(tx, list, { after: version, before: list.version }, NON_ITEM_KINDS)
        const aisles = await revertAisleCorrections(tx, list, corrections)
        const layout = await updateLayout(tx, list, present => Object.assign(present, layoutThen))
        const recipes = await revertRecipeChanges(tx, list, [...recipeChanges.values()])
        const sideEffects = await revertSideEffects(tx, list, { first: version + 1, last: list.version - 1 }, applied)
        const detail = { items: applied, since: version, ...aisles, ...layout, ...recipes }
        return { kind: 'undo', detail, sideEffects, isExempt }
      })
      return toChangeResult(outcome, ({ detail }) => ({ kind: 'undo' as const, items: detail.items }))
    }
  }
}
