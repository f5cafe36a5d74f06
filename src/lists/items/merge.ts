import { foldCaseAndAccents } from '../../shared/text.ts'
import { isValidQuantity, toUnitComparisonKey } from '../amounts/quantity.ts'
import type { ItemContent } from '../changes/diff.ts'
import { MAX_PICTURES_PER_ITEM } from '../limits.ts'
import { joinPictureHashes, parsePictureHashes } from '../pictures/hashes.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import { buildRecordFromItemFields } from './fields.ts'

/** An existing item and its content after the merge. */
interface MergedItem<I> {
  item: I
  content: ItemContent
}

/** The result of planning a merge; undefined if a sum exceeds the maximum quantity. */
type MergePlan<I> =
  | {
      changed: MergedItem<I>[]
      newItems: ItemContent[]
      /** For each addition, its index in `changed` followed by `newItems`. */
      each: number[]
      /**
       * The indexes of the additions whose quantity was ignored, because the item is already on the list and unticked.
       */
      duplicates: number[]
    }
  | undefined

interface MergeRow {
  content: ItemContent
  /** Set if a ticked addition in this request went into the row. */
  wasTicked: boolean
  /** Set if the item was on the list and unticked before this request. */
  wasOpen: boolean
}

/** Builds a key from an item's name and unit. Items with the same key may be merged, if their shops allow it. */
export const mergeKey = ({ name, unit }: Pick<ItemContent, 'name' | 'unit'>): string =>
  `${foldCaseAndAccents(name)}\n${toUnitComparisonKey(unit)}`
const itemShopsKey = ({ shop }: ItemContent): string => toShopsComparisonKey(shop)

/** Joins the pictures of two items. Returns undefined if they are too many for one item. */
function mergePictures(existing: string | null, added: string | null): string | null | undefined {
  if (added === null) return existing
  const merged = [...new Set([...parsePictureHashes(existing), ...parsePictureHashes(added)])]
  return merged.length > MAX_PICTURES_PER_ITEM ? undefined : joinPictureHashes(merged)
}

/**
 * Merges `added` into an item with the same name and unit. Returns undefined if they must stay separate: a field's merge
 * rule finds a conflict, their pictures do not fit one item, or a ticked addition meets an unticked item.
 */
function mergeContents(existing: ItemContent, added: ItemContent): ItemContent | undefined {
  if (added.doneAt !== null && existing.doneAt === null) return undefined
  const fields = buildRecordFromItemFields((key, { merge }) => [
    key,
    merge(existing[key], added[key], { existing, added })
  ])
  const pictures = mergePictures(existing.pictures, added.pictures)
  if (pictures === undefined || Object.values(fields).includes(undefined)) return undefined
  return { ...existing, ...fields, doneAt: added.doneAt === null ? null : existing.doneAt, pictures }
}

/** Scores a merge candidate. The same shop weighs most, then the same ticked state. */
const matchScore = (existing: ItemContent, added: ItemContent): number =>
  (itemShopsKey(existing) === itemShopsKey(added) ? 2 : 0) +
  ((existing.doneAt === null) === (added.doneAt === null) ? 1 : 0)

/**
 * Plans how additions merge into the existing items. Each goes into the best match, or the first of equal matches.
 * @param sumsDuplicates whether an unticked item's quantity is increased; otherwise only its other fields are
 * merged
 */
export function planItemMerge<I extends ItemContent>(
  existing: readonly I[],
  added: readonly ItemContent[],
  getContent: (item: I) => ItemContent,
  sumsDuplicates = true
): MergePlan<I> {
  const existingRows = existing.map(item => ({
    item,
    content: getContent(item),
    wasTicked: false,
    wasOpen: item.doneAt === null
  }))
  const newItems: MergeRow[] = []
  const duplicates: number[] = []
  const targetRows: MergeRow[] = []
  const rowsByKey = new Map<string, MergeRow[]>()
  const getRows = (content: ItemContent): MergeRow[] => {
    const key = mergeKey(content)
    const rows = rowsByKey.get(key) ?? []
    rowsByKey.set(key, rows)
    return rows
  }
  for (const row of existingRows) getRows(row.content).push(row)
  for (const [index, content] of added.entries()) {
    const isTicked = content.doneAt !== null
    const rows = getRows(content)
    // Pasted text may contain an item twice, ticked and unticked. The second line must not untick the first.
    const candidates = rows.filter(row => (isTicked || !row.wasTicked) && mergeContents(row.content, content))
    const [best] = candidates.sort((a, b) => matchScore(b.content, content) - matchScore(a.content, content))
    const merged = best && mergeContents(best.content, content)
    if (best && merged) {
      const { thousandths, unit } = best.content
      const isDuplicate = !sumsDuplicates && best.wasOpen && !isTicked
      if (isDuplicate) duplicates.push(index)
      best.content = { ...merged, ...(isDuplicate && { thousandths, unit }) }
      best.wasTicked ||= isTicked
      if (!isValidQuantity(best.content.thousandths)) return undefined
      targetRows.push(best)
    } else {
      const row = { content, wasTicked: isTicked, wasOpen: false }
      newItems.push(row)
      targetRows.push(row)
      rows.unshift(row)
    }
  }
  const rowIndexes = new Map<MergeRow, number>([...existingRows, ...newItems].map((row, index) => [row, index]))
  return {
    changed: existingRows.map(({ item, content }) => ({ item, content })),
    newItems: newItems.map(({ content }) => content),
    each: targetRows.map(row => rowIndexes.get(row) as number),
    duplicates
  }
}
