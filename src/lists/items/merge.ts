// Merges whole items: by the rule for what users enter, or by the sum that programs, imports and templates get.

import type { Language } from '../../i18n/languages.ts'
import { toProductKey } from '../../model/aisles/product-key.ts'
import { isValidQuantity } from '../../model/amounts/quantity.ts'
import { appendRestatedAmount, removeRestatedAmount, restateAmount } from '../../model/amounts/restated-amount.ts'
import {
  type Amount,
  addAmounts,
  areUnitsRelated,
  hasStatedAmount,
  toCanonicalUnit
} from '../../model/amounts/units.ts'
import { getItemFieldSpec, ITEM_FIELD_KEYS } from '../../model/items/fields.ts'
import { joinPictureHashes, parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { MAX_NOTE_LENGTH, MAX_PICTURES_PER_ITEM } from '../../model/limits.ts'
import { mergePrices, replaceAmount } from '../../model/merging/field-rules.ts'
import { mergeIntoOneRow, type OneRowOptions } from '../../model/merging/one-row.ts'
import {
  findMergeTargets,
  type IncomingItem,
  type MergeResult,
  type MergeRow,
  type MergeTarget
} from '../../model/merging/targets.ts'
import { canApplyShelfPrice } from '../../model/prices/conversion.ts'
import { mergeRecipeMarks } from '../../model/recipes/marks.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { guessPriceBasis } from '../../text/prices/packs.ts'
import type { ItemContent } from '../changes/diff.ts'
import { type Item, toItemContent } from '../changes/list-writer.ts'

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
  !hasStatedAmount(item) && canApplyShelfPrice(item, other.unit)

/**
 * Returns the sum of two amounts. An addition that unticks an item replaces its amount, which was bought. Returns
 * undefined if the units are unrelated, or the sum of two units is too large for both.
 */
function sumAmounts(existing: ItemContent, added: ItemContent): Amount | undefined {
  if (awaitsAmount(existing, added)) return replaceAmount(existing, added)
  if (!areUnitsRelated(existing.unit, added.unit) && !awaitsAmount(added, existing)) return undefined
  if (existing.doneAt !== null && added.doneAt === null) return replaceAmount(existing, added)
  if (awaitsAmount(added, existing)) return { thousandths: existing.thousandths, unit: existing.unit }
  const sum = addAmounts(existing, added)
  const isSameUnit = toCanonicalUnit(existing.unit) === toCanonicalUnit(added.unit)
  return isSameUnit || isValidQuantity(sum.thousandths) ? sum : undefined
}

function mergeBySum(
  { content: existing }: ItemLine,
  { content: added }: ItemLine,
  language: Language
): MergeResult<ItemContent> | undefined {
  const amount = sumAmounts(existing, added)
  const withoutRestated = (item: ItemContent) => ({ ...item, note: removeRestatedAmount(item.note) })
  const fields = amount && mergeFields(withoutRestated(existing), withoutRestated(added))
  if (!amount || !fields) return undefined
  const note = appendRestatedAmount(fields.note, restateAmount(amount, [existing, added]), language)
  if (note !== fields.note && hasMoreCodePointsThan(note, MAX_NOTE_LENGTH)) return undefined
  const doneAt = added.doneAt === null ? null : existing.doneAt
  const recipes = mergeRecipeMarks(existing, added)
  const content = { ...fields, ...mergePrices(existing, added, amount), ...amount, note, doneAt, recipes }
  return { content, isDuplicate: false }
}

function mergeEntered(
  row: MergeRow<ItemContent>,
  line: ItemLine,
  options: OneRowOptions
): MergeResult<ItemContent> | undefined {
  // The notes are merged with the amounts that they hold.
  const content = mergeFields(row.content, { ...line.content, note: '' })
  return content && mergeIntoOneRow({ ...row, content }, line, options)
}

/** Merges two rows that are both ticked or both to buy, like two lines of one text. Nothing may be left out. */
export function mergeRows(
  target: ItemContent,
  source: ItemContent,
  language: Language = 'en'
): ItemContent | undefined {
  if ((target.doneAt === null) !== (source.doneAt === null)) return undefined
  const options = { language, findPriceBasis: guessPriceBasis }
  const merged = mergeEntered({ content: target }, { content: { ...source, aisle: target.aisle } }, options)
  return merged && !merged.isDuplicate && isValidQuantity(merged.content.thousandths) ? merged.content : undefined
}

/** Returns the row of each line. Without `keepsOneRow`, only items whose amounts add up share a row. */
export function mergeAdditions(
  listed: readonly Item[],
  lines: readonly ItemLine[],
  { keepsOneRow, ...options }: OneRowOptions & { keepsOneRow: boolean }
): ItemTarget[] {
  const rows = listed.map(item => ({ item, content: toItemContent(item) }))
  return findMergeTargets(rows, lines, {
    toKey: toProductKey,
    merge: (row, line) => (keepsOneRow ? mergeEntered(row, line, options) : mergeBySum(row, line, options.language)),
    keepsOneRow
  })
}
