// Decides which items become one row, and what that row holds.

import { groupBy } from '../../shared/group-by.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { toProductKey } from '../aisles/product-key.ts'
import { type Amount, toCanonicalUnit, toUnitGroupKey } from '../amounts/units.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type Item, toItemContent } from '../changes/list-writer.ts'
import { MAX_PICTURES_PER_ITEM } from '../limits.ts'
import { joinPictureHashes, parsePictureHashes } from '../pictures/hashes.ts'
import { SHELF_UNITS } from '../prices/price.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import { buildRecordFromItemFields } from './fields.ts'
import { awaitsAmount, canMergeAmounts, mergeAmounts, mergePrices, mergeShops } from './merge-rules.ts'

/** A row of the list as it will be. */
export interface MergedRow {
  /** The row as it is; undefined for a new one. */
  item?: Item
  content: ItemContent
}

/** Where an addition goes. `isDuplicate` is set if its amount is left out, because the item is already to buy. */
export interface MergeTarget {
  row: MergedRow
  isDuplicate: boolean
}

/** Between these groups of units, a shelf price may allow a merge. */
const SHELF_UNIT_GROUPS = new Set(['', ...SHELF_UNITS].map(toUnitGroupKey))

/** Returns a key that is equal for all items that may be merged. */
export function toMergeKey({ name, unit }: Pick<ItemContent, 'name' | 'unit'>): string {
  const group = toUnitGroupKey(unit)
  return `${toProductKey(name)}\n${SHELF_UNIT_GROUPS.has(group) ? '' : group}`
}

/** Joins the pictures of two items. Returns undefined if they are too many for one item. */
function mergePictures(existing: string | null, added: string | null): string | null | undefined {
  if (added === null) return existing
  const merged = [...new Set([...parsePictureHashes(existing), ...parsePictureHashes(added)])]
  return merged.length > MAX_PICTURES_PER_ITEM ? undefined : joinPictureHashes(merged)
}

/**
 * Merges `added` into an item of the same product. Returns undefined if they must stay separate: their units are
 * unrelated, a field's rule finds a conflict, their pictures are too many, or a ticked addition meets an unticked item.
 * @param keptAmount the amount of the result, if that is not the merged one
 */
export function mergeContents(existing: ItemContent, added: ItemContent, keptAmount?: Amount): ItemContent | undefined {
  if ((added.doneAt !== null && existing.doneAt === null) || !canMergeAmounts(existing, added)) return undefined
  const fields = buildRecordFromItemFields((key, { merge }) =>
    merge ? [key, merge(existing[key], added[key])] : undefined
  )
  const pictures = mergePictures(existing.pictures, added.pictures)
  if (pictures === undefined || Object.values(fields).includes(undefined)) return undefined
  const amount = keptAmount ?? mergeAmounts(existing, added)
  if (!amount) return undefined
  return {
    ...existing,
    ...fields,
    ...mergePrices(existing, added, amount),
    thousandths: amount.thousandths,
    unit: amount.unit,
    doneAt: added.doneAt === null ? null : existing.doneAt,
    pictures
  }
}

/** What the best row for an addition shares with it, the most important first. */
const MATCH_CRITERIA: readonly ((item: ItemContent) => unknown)[] = [
  ({ shop }) => toShopsComparisonKey(shop),
  ({ doneAt }) => doneAt === null,
  ({ unit }) => toCanonicalUnit(unit),
  ({ name }) => foldCaseAndAccents(name)
]

/** Returns the rows whose shops allow a merge with an item, best first. Equal matches keep their order. */
export function rankMergeCandidates<R extends MergedRow>(rows: readonly R[], added: ItemContent): R[] {
  const getScore = ({ content }: R) =>
    MATCH_CRITERIA.reduce((score, getValue) => 2 * score + Number(getValue(content) === getValue(added)), 0)
  return rows
    .filter(({ content }) => mergeShops(content.shop, added.shop) !== undefined)
    .map(row => ({ row, score: getScore(row) }))
    .sort((a, b) => b.score - a.score)
    .map(({ row }) => row)
}

/**
 * Returns the row of each addition: the best match among the listed items and the earlier additions, or a new one. A
 * row's sum may exceed the maximum quantity.
 * @param sumsDuplicates whether an unticked item's amount is increased; otherwise only its other fields are merged
 */
export function mergeAdditions(
  listed: readonly Item[],
  added: readonly ItemContent[],
  sumsDuplicates: boolean
): MergeTarget[] {
  const listedRows = listed.map((item): MergedRow => ({ item, content: toItemContent(item) }))
  const rowsByKey = groupBy(listedRows, ({ content }) => toMergeKey(content))
  // Pasted text may contain an item twice, ticked and unticked. The second line must not untick the first.
  const tickedRows = new Set<MergedRow>()

  function place(content: ItemContent): MergeTarget {
    const key = toMergeKey(content)
    const rows = rowsByKey.get(key) ?? []
    for (const row of rankMergeCandidates(rows, content)) {
      if (content.doneAt === null && tickedRows.has(row)) continue
      const isDuplicate = !sumsDuplicates && row.item?.doneAt === null && !awaitsAmount(row.item, content)
      const merged = mergeContents(row.content, content, isDuplicate ? row.content : undefined)
      if (!merged) continue
      row.content = merged
      return { row, isDuplicate }
    }
    const row = { content }
    rowsByKey.set(key, [row, ...rows])
    return { row, isDuplicate: false }
  }

  return added.map(content => {
    const target = place(content)
    if (content.doneAt !== null) tickedRows.add(target.row)
    return target
  })
}
