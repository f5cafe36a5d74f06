// Decides which items become one row, and what that row holds.

import { isValidQuantity } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type Item, toItemContent } from '../changes/list-writer.ts'
import { MAX_PICTURES_PER_ITEM } from '../limits.ts'
import { createMergeCandidates } from '../merging/candidates.ts'
import { awaitsAmount, canMergeAmounts, mergeAmounts, mergePrices } from '../merging/field-rules.ts'
import { joinPictureHashes, parsePictureHashes } from '../pictures/hashes.ts'
import { findPriceForTotal } from '../prices/conversion.ts'
import { computeRowTotal } from '../prices/price.ts'
import { getItemFieldSpec, ITEM_FIELD_KEYS } from './fields.ts'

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

/** Joins the pictures of two items. Returns undefined if they are too many for one item. */
function mergePictures(existing: string | null, added: string | null): string | null | undefined {
  if (added === null) return existing
  const merged = [...new Set([...parsePictureHashes(existing), ...parsePictureHashes(added)])]
  return merged.length > MAX_PICTURES_PER_ITEM ? undefined : joinPictureHashes(merged)
}

/** Combines the fields that have a rule of their own. Returns undefined at the first conflict. */
function mergeFields(existing: ItemContent, added: ItemContent): Partial<ItemContent> | undefined {
  const fields: Record<string, unknown> = {}
  for (const key of ITEM_FIELD_KEYS) {
    const { merge } = getItemFieldSpec(key)
    if (!merge) continue
    fields[key] = merge(existing[key], added[key])
    if (fields[key] === undefined) return undefined
  }
  return fields
}

/**
 * Merges `added` into an item of the same product. Returns undefined if they must stay separate: their units are
 * unrelated, a field's rule finds a conflict, their pictures are too many, or a ticked addition meets an unticked item.
 * @param keptAmount the amount of the result, if that is not the merged one
 */
export function mergeContents(existing: ItemContent, added: ItemContent, keptAmount?: Amount): ItemContent | undefined {
  if ((added.doneAt !== null && existing.doneAt === null) || !canMergeAmounts(existing, added)) return undefined
  const fields = mergeFields(existing, added)
  if (!fields) return undefined
  const pictures = mergePictures(existing.pictures, added.pictures)
  if (pictures === undefined) return undefined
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

/** Merges two rows that are both ticked or both to buy. Neither price is the newer, so their totals are added. */
export function mergeRows(target: ItemContent, source: ItemContent): ItemContent | undefined {
  if ((target.doneAt === null) !== (source.doneAt === null)) return undefined
  const merged = mergeContents(target, { ...source, aisle: target.aisle })
  if (!merged || !isValidQuantity(merged.thousandths)) return undefined
  const [targetTotal, sourceTotal] = [computeRowTotal(target), computeRowTotal(source)]
  if (targetTotal === null || sourceTotal === null) return merged
  const total = targetTotal + sourceTotal
  // Each total was rounded, so equal prices may differ by a cent.
  if (Math.abs((computeRowTotal(merged) ?? 0) - total) <= 1) return merged
  const price = findPriceForTotal(total, merged)
  return price.price === null ? undefined : { ...merged, ...price }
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
  const candidates = createMergeCandidates(
    listed.map((item): MergedRow => ({ item, content: toItemContent(item) })),
    added.length
  )
  // Pasted text may contain an item twice, ticked and unticked. The second line must not untick the first.
  const tickedRows = new Set<MergedRow>()

  function place(content: ItemContent): MergeTarget {
    for (const row of candidates.find(content)) {
      if (content.doneAt === null && tickedRows.has(row)) continue
      const isDuplicate = !sumsDuplicates && row.item?.doneAt === null && !awaitsAmount(row.item, content)
      const merged = mergeContents(row.content, content, isDuplicate ? row.content : undefined)
      if (!merged) continue
      row.content = merged
      return { row, isDuplicate }
    }
    return { row: { content }, isDuplicate: false }
  }

  return added.map(content => {
    const target = place(content)
    candidates.put(target.row)
    if (content.doneAt !== null) tickedRows.add(target.row)
    return target
  })
}
