// Merges rows that became the same product through an edit or a move. Those keep each item's id, so the user decides.

import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import { toProductKey } from '../aisles/product-key.ts'
import { createChangeRequest } from '../changes/change-log.ts'
import { diffItemContent, type ItemChange } from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import { createMergeCandidates } from '../merging/candidates.ts'
import type { ListStore } from '../store.ts'
import {
  type ButtonPress,
  type EarlierValues,
  type OutdatedButton,
  outdatedError,
  readEarlierValues,
  setsAny,
  toOfferedItem
} from './buttons/offer.ts'
import { type MergedRow, mergeRows } from './merge.ts'
import { readNamesakes } from './namesakes.ts'

/** The most rows that one tap merges. Their ids must fit into the flash message's cookie. */
export const MAX_MERGED_ROWS = 100

/** Returns, for each of these items that another row can take in, that row as it will be. */
async function planRowMerges(
  tx: Db,
  list: LockedList,
  ids: readonly number[]
): Promise<Map<Item, Required<MergedRow>>> {
  const sources = await listWriter.findByIds(tx, list, ids)
  const names = [...sources.values()].map(({ name }) => name)
  const others = (await readNamesakes(tx, list, names)).items.filter(({ id }) => !sources.has(id))
  const candidates = createMergeCandidates(
    others.map(item => ({ item, content: toItemContent(item) })),
    sources.size,
    toProductKey
  )
  const targets = new Map<Item, Required<MergedRow>>()
  for (const source of sources.values()) {
    for (const row of candidates.find(source)) {
      const merged = mergeRows(row.content, source)
      if (!merged) continue
      row.content = merged
      candidates.put(row)
      targets.set(source, row)
      break
    }
  }
  return targets
}

/** Returns the ids of those items that can be merged into another row; none if the items are too many. */
export const findMergeableIds = async (tx: Db, list: LockedList, ids: readonly number[]): Promise<number[]> =>
  ids.length > MAX_MERGED_ROWS ? [] : [...(await planRowMerges(tx, list, ids)).keys()].map(({ id }) => id)

/** The fields of which a merge keeps only one row's value. */
const UNCOMBINED_FIELDS = ['name', 'shop', 'aisle', 'shelfPrice'] as const

/** @throws `Rollback` if the source was renamed since the offer, or the merge would drop a value that was set since */
function assertKeepsEdits(source: Item, target: Required<MergedRow>, earlier: EarlierValues): void {
  if (source.name !== toOfferedItem(source, earlier).name) throw outdatedError('item', source.name)
  for (const item of [source, target.item]) {
    const offered = toOfferedItem(item, earlier)
    if (UNCOMBINED_FIELDS.some(field => item[field] !== offered[field] && item[field] !== target.content[field]))
      throw outdatedError('item', item.name)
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
    ): Promise<ChangeApplied<{ ids: number[] }> | ChangeRejected | NothingToDoResult | OutdatedButton> {
      const changeRequest = createChangeRequest(list.actorId, press.key, 'merge rows', list.id, ids.join())
      const outcome = await changes.applyToList<NothingToDoResult | OutdatedButton>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const targets = await planRowMerges(tx, list, ids)
          if (targets.size === 0) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
          const earlier = await readEarlierValues(tx, list, {
            ...press,
            actorId: changeRequest.actorId,
            ids,
            fields: UNCOMBINED_FIELDS,
            isOffer: ({ kind }, entries) =>
              (kind === 'edit' || kind === 'move') && entries.some(entry => setsAny(entry, ['name', 'unit', 'shop']))
          })
          for (const [source, target] of targets) assertKeepsEdits(source, target, earlier)
          const items: ItemChange[] = await listWriter.removeAll(tx, list, [...targets.keys()])
          for (const { item, content } of new Set(targets.values())) {
            const diff = diffItemContent(item, content)
            if (diff) await listWriter.update(tx, list, item.id, content)
            items.push({ id: item.id, before: {}, after: {}, ...diff })
          }
          return { kind: 'edit', detail: { items } }
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({
        ids: detail.items.flatMap(({ id, after }) => (after ? id : []))
      }))
    }
  }
}
