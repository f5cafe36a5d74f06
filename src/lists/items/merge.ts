// Merges whole items: by the rule for what users enter, or by the sum that programs, imports and templates get.

import type { Language } from '../../i18n/languages.ts'
import { toProductKey } from '../../model/aisles/product-key.ts'
import { isValidQuantity } from '../../model/amounts/quantity.ts'
import { isQuantityStated } from '../../model/amounts/row-amounts.ts'
import { type Amount, areUnitsRelated, toCanonicalUnit } from '../../model/amounts/units.ts'
import { getItemFieldSpec, ITEM_FIELD_KEYS } from '../../model/items/fields.ts'
import { joinPictureHashes, parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ITEM } from '../../model/limits.ts'
import { mergePrices } from '../../model/merging/merged-price.ts'
import {
  addNeeds,
  countAsOne,
  formatNeeds,
  mergeWords,
  type Needs,
  readNeeds,
  type StoredNeeds
} from '../../model/merging/needs.ts'
import { mergeIntoOneRow, type OneRowOptions, renewNeeds } from '../../model/merging/one-row.ts'
import {
  findMergeTargets,
  type IncomingItem,
  type MergeResult,
  type MergeRow,
  type MergeTarget,
  type PlannedRow
} from '../../model/merging/targets.ts'
import { canApplyShelfPrice } from '../../model/prices/conversion.ts'
import { mergeRecipeMarks } from '../../model/recipes/marks.ts'
import { guessPriceBasis } from '../../text/prices/packs.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type Item, toItemContent } from '../changes/list-writer.ts'
import { getMergeKey } from '../merge-key.ts'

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
    // The notes are merged with the amounts that they hold.
    if (!merge || key === 'note') continue
    fields[key] = merge(existing[key], added[key])
    if (fields[key] === undefined) return undefined
  }
  const pictures = mergePictures(existing.pictures, added.pictures)
  return pictures === undefined ? undefined : { ...existing, ...fields, pictures }
}

/** Returns whether an item has no amount but a shelf price that suits the unit of another: `fiambre 8,99 €/kg`. */
const awaitsAmount = (item: ItemContent, other: Amount): boolean =>
  !isQuantityStated(item) && canApplyShelfPrice(item, other.unit)

/**
 * Returns the sum of two items' amounts, in which no amount counts as one. An addition that unticks an item replaces its
 * amounts, which were bought. Returns undefined if the two quantities do not add up.
 */
function sumAmounts(existing: ItemContent, added: ItemContent, language: Language): StoredNeeds | undefined {
  const isRelated = areUnitsRelated(existing.unit, added.unit)
  if (!isRelated && !awaitsAmount(existing, added) && !awaitsAmount(added, existing)) return undefined
  if (existing.doneAt !== null && added.doneAt === null) return renewNeeds(existing, readNeeds(added), language)
  const [a, b] = [existing, added].map(item => (isRelated ? countAsOne(readNeeds(item)) : readNeeds(item))) as [
    Needs,
    Needs
  ]
  const words = mergeWords(a, b)
  const sum = words === undefined ? undefined : formatNeeds(addNeeds(a, b, words), language)
  const isSameUnit = toCanonicalUnit(existing.unit) === toCanonicalUnit(added.unit)
  return sum && (isSameUnit || isValidQuantity(sum.thousandths)) ? sum : undefined
}

function mergeBySum(
  { content: existing }: PlannedRow<ItemContent>,
  line: ItemLine,
  { language, findPriceBasis }: OneRowOptions
): MergeResult<ItemContent> | undefined {
  const added = line.content
  const fields = mergeFields(existing, added)
  const amounts = fields && sumAmounts(existing, added, language)
  if (!amounts) return undefined
  const doneAt = added.doneAt === null ? null : existing.doneAt
  const merged = { ...fields, ...amounts, doneAt, recipes: mergeRecipeMarks(existing, added) }
  return { content: mergePrices(existing, line, merged, findPriceBasis), isDuplicate: false }
}

function mergeEntered(
  row: PlannedRow<ItemContent>,
  line: ItemLine,
  options: OneRowOptions
): MergeResult<ItemContent> | undefined {
  const content = mergeFields(row.content, line.content)
  return content && mergeIntoOneRow({ ...row, content }, line, options)
}

/** Merges two rows that are both ticked or both to buy, each of which counts as at least one. Nothing may be left out. */
export function mergeRows(
  target: ItemContent,
  source: ItemContent,
  language: Language = 'en'
): ItemContent | undefined {
  if ((target.doneAt === null) !== (source.doneAt === null)) return undefined
  const options = { language, addsUp: true, findPriceBasis: guessPriceBasis }
  const merged = mergeEntered({ content: target }, { content: { ...source, aisle: target.aisle } }, options)
  return merged && !merged.isDuplicate && isValidQuantity(merged.content.thousandths) ? merged.content : undefined
}

/**
 * Returns the row of each line. Without `keepsOneRow`, only items whose amounts add up share a row, and only those from a
 * text are compared by more than their product key.
 */
export function mergeAdditions(
  listed: readonly Item[],
  lines: readonly ItemLine[],
  { keepsOneRow, isTyped, ...options }: OneRowOptions & { keepsOneRow: boolean; isTyped?: boolean }
): ItemTarget[] {
  const rows = listed.map(item => ({ item, content: toItemContent(item) }))
  return findMergeTargets(rows, lines, {
    toKey: keepsOneRow || isTyped ? getMergeKey(options.language) : ({ name }) => toProductKey(name),
    merge: (row, line) => (keepsOneRow ? mergeEntered : mergeBySum)(row, line, options),
    keepsOneRow
  })
}
