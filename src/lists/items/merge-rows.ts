// Merges stored rows of one product, as an edit, a move or an import may leave them. Only the user decides to do so.

import type { Language } from '../../i18n/index.ts'
import { findRelated } from '../../model/amounts/sums.ts'
import { createMergeCandidates } from '../../model/merging/candidates.ts'
import { decodeRow } from '../../model/row/columns.ts'
import { getOwnAmounts } from '../../model/row/row.ts'
import { groupBy } from '../../shared/group-by.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import type { ChangeDetail, ItemChange, ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import { type Item, type LockedList, toItemContent } from '../changes/rows.ts'
import { getProductKey } from '../product-key.ts'
import type { ListStore } from '../store.ts'
import { type ButtonConflict, type ButtonGuard, type ButtonPress, guardButton } from './buttons/guard.ts'
import { type MergedRow, mergeRows } from './merge.ts'
import { readNamesakes } from './namesakes.ts'
import { RowWriter } from './seen/row-writer.ts'
import { copyExtrasOnMerge } from './todo-extras.ts'

/** The most rows that one tap merges. Their ids must fit into the flash message's cookie. */
export const MAX_MERGED_ROWS = 100

/** For each item that another row can take in, that row as it will be. */
type RowMerges = Map<Item, Required<MergedRow>>

const toRowsOldestFirst = (items: readonly Item[]): Required<MergedRow>[] =>
  items.toSorted((a, b) => a.id - b.id).map(item => ({ item, content: toItemContent(item) }))

/** Merges each source into one of the other rows, or into an older source that has remained. */
function planMerges(
  sources: readonly Item[],
  others: readonly Item[],
  lookupCount: number,
  language?: Language
): RowMerges {
  // Of equally good rows, the first is chosen.
  const candidates = createMergeCandidates(toRowsOldestFirst(others), lookupCount, getProductKey(language))
  const targets: RowMerges = new Map()
  for (const source of toRowsOldestFirst(sources)) {
    for (const row of candidates.find(source.content)) {
      const merged = mergeRows(row.content, source.content, language)
      if (!merged) continue
      row.content = merged
      targets.set(source.item, row)
      break
    }
    candidates.put(targets.get(source.item) ?? source)
  }
  return targets
}

async function planRowMerges(
  tx: Db,
  list: LockedList,
  ids: readonly number[],
  language?: Language
): Promise<RowMerges> {
  const sources = await listWriter.findByIds(tx, list, ids)
  const names = [...sources.values()].map(({ name }) => name)
  const others = (await readNamesakes(tx, list, names, language)).filter(({ id }) => !sources.has(id))
  return planMerges([...sources.values()], others, sources.size, language)
}

/** Plans the merges among these items, as many as one tap may apply. */
export function planMergesAmong(items: readonly Item[], language?: Language): RowMerges {
  const products = [...groupBy(items, getProductKey(language)).values()]
  const repeated = products.filter(rows => rows.length > 1).flat()
  // This runs for every page view, so it gets a tenth of the candidates that a write may try.
  return new Map([...planMerges(repeated, [], 10 * repeated.length, language)].slice(0, MAX_MERGED_ROWS))
}

/** Returns the ids of those items that can be merged into a row that is not among them; none if they are too many. */
export async function findMergeableIds(
  tx: Db,
  list: LockedList,
  ids: readonly number[],
  language: Language | undefined
): Promise<number[]> {
  if (ids.length > MAX_MERGED_ROWS) return []
  return [...(await planRowMerges(tx, list, ids, language))].flatMap(([{ id }, { item }]) =>
    ids.includes(item.id) ? [] : id
  )
}

/** Typing would ask whether two such amounts add up, so the list only offers to merge their rows. */
function mayBeRepeated(a: ItemContent, b: ItemContent): boolean {
  const own = getOwnAmounts(decodeRow(a))
  return getOwnAmounts(decodeRow(b)).some(({ unit }) => findRelated(own, unit))
}

/** Merges each item that an undo has restored into a row that its product has got meanwhile. */
async function mergeRestoredRows(
  tx: Db,
  list: LockedList,
  entries: ItemChange[],
  undoneVersion: number
): Promise<ItemChange[]> {
  const { language } = list
  const ids = entries.flatMap(({ id, before, after }) => (before === null && after?.doneAt === null ? id : []))
  if (ids.length === 0 || ids.length > MAX_MERGED_ROWS) return entries
  const restored = [...(await listWriter.findByIds(tx, list, ids)).values()]
  const names = restored.map(({ name }) => name)
  const items = await readNamesakes(tx, list, names, language)
  const later = items.filter(({ id, version }) => version > undoneVersion && !entries.some(entry => entry.id === id))
  const toKey = getProductKey(language)
  const sources = restored.filter(item => {
    const rows = later.filter(row => row.doneAt === null && toKey(row) === toKey(item))
    return rows.length > 0 && !rows.some(row => mayBeRepeated(row, item))
  })
  const planned = [...planMerges(sources, later, sources.length, language)]
  const targets = new Map(planned.filter(([, { item }]) => later.includes(item)))
  const mergedIds = [...targets.keys()].map(({ id }) => id)
  await listWriter.remove(tx, list, mergedIds)
  return [...entries.filter(({ id }) => !mergedIds.includes(id)), ...(await writeTargets(tx, list, targets))]
}

/** The last step of a page's undo, which leaves each product that it has returned to the list with one row. */
export async function mergeReturnedRows(
  tx: Db,
  list: LockedList,
  entries: ItemChange[],
  undoneVersion: number
): Promise<ChangeDetail> {
  const writer = new RowWriter(tx, list, Date.now())
  for (const entry of await mergeRestoredRows(tx, list, entries, undoneVersion)) writer.entries.push(entry)
  const ticks = new Map(
    entries.flatMap(({ id, before, after }) => (before?.doneAt && after?.doneAt === null ? [[id, before.doneAt]] : []))
  )
  const unticked = await listWriter.findByIds(tx, list, [...ticks.keys()])
  await writer.joinCancelled(Array.from(unticked.values(), item => ({ ...item, doneAt: ticks.get(item.id) ?? null })))
  return writer.detail
}

async function writeTargets(tx: Db, list: LockedList, targets: RowMerges): Promise<ItemChange[]> {
  const entries: ItemChange[] = []
  for (const { item, content } of new Set(targets.values()))
    entries.push(await listWriter.replace(tx, list, item, content))
  return entries
}

/** The fields of which a merge keeps only one row's value. */
const UNCOMBINED_FIELDS = ['name', 'shop', 'aisle', 'shelfPrice'] as const

/** @throws `Rollback` if the source was renamed since the offer, or the merge would drop a value that was set since */
function assertKeepsEdits(source: Item, target: Required<MergedRow>, guard: ButtonGuard): void {
  guard.assertUnchanged(source, ['name'], 'item')
  for (const item of [source, target.item]) {
    const dropped = UNCOMBINED_FIELDS.filter(field => item[field] !== target.content[field])
    guard.assertUnchanged(item, dropped, 'item')
  }
}

export function createRowMergeOperations({ changes }: ListStore) {
  return {
    /** Merges each of these items into another row of its product, as one change. `ids` are the rows that remain. */
    async mergeRows(
      db: DbSession,
      list: ListAccess,
      ids: readonly number[],
      press: ButtonPress = {}
    ): Promise<ChangeApplied<{ ids: number[] }> | ChangeRejected | NothingToDoResult | ButtonConflict> {
      const { language } = list
      const changeRequest = createChangeRequest(list.actorId, press.key, 'merge rows', list.id, ids.join())
      const outcome = await changes.applyToList<NothingToDoResult | ButtonConflict>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const targets = await planRowMerges(tx, list, ids, language)
          if (targets.size === 0) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
          const guard = await guardButton(tx, list, press)
          for (const [source, target] of targets) assertKeepsEdits(source, target, guard)
          const removed = await listWriter.removeAll(tx, list, [...targets.keys()])
          const items = [...removed, ...(await writeTargets(tx, list, targets))]
          const targetIds = new Map([...targets].map(([source, { item }]) => [source.id, item.id]))
          return {
            kind: 'edit',
            detail: { items, needMoves: [...targetIds] },
            otherBytes: await copyExtrasOnMerge(tx, list.id, targetIds)
          }
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({
        ids: detail.items.flatMap(({ id, after }) => (after ? id : []))
      }))
    }
  }
}
