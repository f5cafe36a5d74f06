// Applies the checks of an undo to a page of changes, without locking the list. It leaves out the list's limits, such as
// its length: an undo that exceeds one says what to delete first.

import { hasAnyPrice } from '../../model/prices/price.ts'
import type { Db } from '../../store/db.ts'
import type { ListAccess } from '../access.ts'
import { invertItemChanges } from '../changes/diff.ts'
import { rewindChange } from '../changes/rewind.ts'
import { toLockedList } from '../changes/rows.ts'
import { isPaymentUnchangedSince, paymentQueries } from '../purchases/payments.ts'
import { getChangedRecipeId, isSameRecipe } from '../recipes/keeping.ts'
import { recipeQueries } from '../recipes/queries.ts'
import type { ListStore } from '../store.ts'
import type { HistoryChange } from './queries.ts'
import { areSettingsUnchangedSince, findPairedList, mayAttemptUndo } from './undo.ts'
import { areUnchangedSinceArrival, fitsItem, hidesLaterNeed, readLaterChanges } from './undo-items.ts'
import { canRevertLayout, isLayoutOnly } from './undo-layout.ts'
import { iterateSideEffects } from './undo-side-effects.ts'

/**
 * Returns the versions of the changes whose undo would succeed. Only moves, recipes and payments need queries of their own.
 * @param page consecutive changes, latest first
 */
export async function findUndoableVersions(
  store: ListStore,
  db: Db,
  access: ListAccess,
  page: readonly HistoryChange[]
): Promise<Set<number>> {
  const undoable = new Set<number>()
  const candidates = new Set(page.filter(change => mayAttemptUndo(change, access.role)))
  const current = candidates.size > 0 && (await store.items.findListWithItems(db, access))
  if (!current) return undoable
  // As the undo would lock it.
  const list = toLockedList({ ...current.list, version: current.list.version + 1 }, access)
  const items = new Map(current.items.map(item => [item.id, item]))
  // Only an edit depends on the changes after the page, which may be large.
  const hasEdits = [...candidates].some(({ detail }) => detail.items.some(({ before, after }) => before && after))
  const later = await readLaterChanges(db, list, (hasEdits && page[0]?.version) || current.list.version)

  /** Returns undefined unless the change is a move that would be undone on both lists. */
  async function canRevertMove({ detail: { pair, items: entries } }: HistoryChange): Promise<boolean | undefined> {
    const other = pair && (await findPairedList(store, db, access.actorId, pair))
    if (!other) return undefined
    const paired = await store.history.findWhole(db, pair.listId, pair.version)
    if (!paired || !mayAttemptUndo(paired, other.role)) return false
    if (entries.every(({ after }) => after !== null)) return areUnchangedSinceArrival(entries, [...items.values()])
    return areUnchangedSinceArrival(paired.detail.items, (await store.items.findListWithItems(db, other))?.items ?? [])
  }

  async function canRevertRecipes({ detail }: HistoryChange): Promise<boolean> {
    for (const change of [detail.recipe ?? detail.recipes ?? []].flat())
      if (!isSameRecipe((await recipeQueries.find(db, list, getChangedRecipeId(change))) ?? null, change.after))
        return false
    return true
  }

  async function canRevertPayment({ version, detail }: HistoryChange): Promise<boolean> {
    if (!detail.payment) return true
    for await (const { payments = [] } of iterateSideEffects(db, list, { first: version, last: version }))
      for (const change of payments)
        if (!isPaymentUnchangedSince(await paymentQueries.find(db, list.id, change.id), change)) return false
    return true
  }

  const canRevertItems = ({ detail }: HistoryChange): boolean =>
    detail.recipe !== undefined ||
    isLayoutOnly(detail) ||
    (invertItemChanges(detail.items).every(entry => fitsItem(entry, items.get(entry.id))) &&
      !detail.items.some(entry => hidesLaterNeed(entry, items.get(entry.id), later)))

  const canRevertSettings = ({ detail }: HistoryChange): boolean => {
    if (!detail.list && !detail.layout) return true
    const changedIds = new Set(detail.items.map(({ id }) => id))
    const others = current.items.filter(({ id }) => !changedIds.has(id))
    if (detail.layout && !canRevertLayout(current.layout, detail.layout, others)) return false
    const { before = {}, after = {} } = detail.list ?? {}
    return areSettingsUnchangedSince(list, after) && !(before.currency === '' && others.some(hasAnyPrice))
  }

  const canRevert = async (change: HistoryChange): Promise<boolean> =>
    (await canRevertMove(change)) ??
    (canRevertItems(change) &&
      canRevertSettings(change) &&
      (await canRevertRecipes(change)) &&
      (await canRevertPayment(change)))

  for (const change of page) {
    if (candidates.has(change) && (await canRevert(change))) undoable.add(change.version)
    const purchases = rewindChange(later.earlier, change)
    if (change.undoneBy === null) for (const { id } of purchases) later.purchasedIds.add(id)
  }
  return undoable
}
