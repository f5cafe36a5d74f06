// Merges whole items: their rows by the model's rule, and their aisles and pictures.

import type { Language } from '../../i18n/languages.ts'
import { isValidQuantity } from '../../model/amounts/quantity.ts'
import { type Amount, areUnitsRelated, toCanonicalUnit } from '../../model/amounts/units.ts'
import { getItemFieldSpec, ITEM_FIELD_KEYS } from '../../model/items/fields.ts'
import { joinPictureHashes, parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ITEM } from '../../model/limits.ts'
import { mergeIntoOneRow, type OneRowOptions } from '../../model/merging/one-row.ts'
import {
  createMergeTargetFinder,
  type IncomingItem,
  type MergeResult,
  type MergeRow,
  type MergeTarget,
  type PlannedRow
} from '../../model/merging/targets.ts'
import { canApplyShelfPrice } from '../../model/prices/conversion.ts'
import { decodeRow } from '../../model/row/columns.ts'
import { getQuantity } from '../../model/row/row.ts'
import { guessPriceBasis } from '../../text/prices/packs.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type Item, toItemContent } from '../changes/rows.ts'
import { getProductKey } from '../product-key.ts'

export type MergedRow = MergeRow<ItemContent, Item>
export type ItemTarget = MergeTarget<ItemContent, Item>
type ItemLine = IncomingItem<ItemContent>

/** Joins the pictures of two items. Returns undefined if they are too many for one item. */
function mergePictures(existing: string | null, added: string | null): string | null | undefined {
  if (added === null) return existing
  const merged = [...new Set([...parsePictureHashes(existing), ...parsePictureHashes(added)])]
  return merged.length > MAX_PICTURES_PER_ITEM ? undefined : joinPictureHashes(merged)
}

/** Combines the fields that have a rule of their own. Returns undefined at the first conflict. */
function mergeFields(existing: ItemContent, added: ItemContent): ItemContent | undefined {
  const fields: Record<string, unknown> = {}
  for (const key of ITEM_FIELD_KEYS) {
    const { merge } = getItemFieldSpec(key)
    if (!merge) continue
    fields[key] = merge(existing[key], added[key])
    if (fields[key] === undefined) return undefined
  }
  const pictures = mergePictures(existing.pictures, added.pictures)
  return pictures === undefined ? undefined : { ...existing, ...fields, pictures }
}

/** Returns whether an item has no amount but a shelf price that suits the unit of another: `fiambre 8,99 €/kg`. */
const awaitsAmount = (item: ItemContent, other: Amount): boolean =>
  canApplyShelfPrice(item, other.unit) && !getQuantity(decodeRow(item))

function mergeItem(
  row: PlannedRow<ItemContent>,
  line: ItemLine,
  options: OneRowOptions
): MergeResult<ItemContent> | undefined {
  const [existing, added] = [row.content, line.content]
  const isSum = options.mode === 'sum'
  // A program's item shares a row only if the two quantities add up.
  const addsUp =
    areUnitsRelated(existing.unit, added.unit) || awaitsAmount(existing, added) || awaitsAmount(added, existing)
  const content = (!isSum || addsUp) && mergeFields(existing, added)
  const merged = content ? mergeIntoOneRow({ ...row, content }, line, options) : undefined
  const mayStayApart = isSum && toCanonicalUnit(existing.unit) !== toCanonicalUnit(added.unit)
  return merged && (!mayStayApart || isValidQuantity(merged.content.thousandths)) ? merged : undefined
}

/** Merges two rows that are both ticked or both to buy. */
export function mergeRows(
  target: ItemContent,
  source: ItemContent,
  language: Language = 'en'
): ItemContent | undefined {
  if ((target.doneAt === null) !== (source.doneAt === null)) return undefined
  const options = { language, mode: 'join', findPriceBasis: guessPriceBasis } as const
  const merged = mergeItem({ item: target, content: target }, { content: { ...source, aisle: target.aisle } }, options)
  return merged && isValidQuantity(merged.content.thousandths) ? merged.content : undefined
}

/** Creates a function that returns the row of each line in turn. */
export function createItemTargetFinder(
  listed: readonly Item[],
  lineCount: number,
  options: OneRowOptions,
  now = Date.now()
): (line: ItemLine) => ItemTarget {
  const rows = listed.map(item => ({ item, content: toItemContent(item) }))
  return createMergeTargetFinder(rows, lineCount, {
    toKey: getProductKey(options.language),
    merge: (row, line) => mergeItem(row, line, options),
    toNewRow: (content, line) => ({ ...content, uid: line.content.uid }),
    now,
    keepsOneRow: options.mode !== 'sum'
  })
}

/** Returns the row of each line. */
export const mergeAdditions = (
  listed: readonly Item[],
  lines: readonly ItemLine[],
  options: OneRowOptions,
  now?: number
): ItemTarget[] => lines.map(createItemTargetFinder(listed, lines.length, options, now))
