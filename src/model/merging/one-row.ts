// The rule for what users enter: one product has one row, whatever its amounts. docs/list.md states it.

import type { Language } from '../../i18n/languages.ts'
import { restateAmount } from '../amounts/restated-amount.ts'
import {
  addRowAmounts,
  coversRowAmounts,
  findPart,
  isQuantityStated,
  NO_AMOUNTS,
  toAmountFact
} from '../amounts/row-amounts.ts'
import { type Amount, areUnitsRelated, isOnePiece } from '../amounts/units.ts'
import type { PriceBasisFinder } from '../prices/pack-price.ts'
import { hasAnyPrice } from '../prices/price.ts'
import { mergeRecipeMarks } from '../recipes/marks.ts'
import { serializeShares } from '../recipes/shares.ts'
import { type MergeableItem, mergeNotes, mergeShops, replaceAmount } from './field-rules.ts'
import { addTotals, mergePrices } from './merged-price.ts'
import {
  addNeeds,
  countAsOne,
  formatNeeds,
  getHouseholdAmounts,
  keepWords,
  mergeWords,
  type Needs,
  readNeeds,
  type StoredNeeds,
  sumDishAmounts
} from './needs.ts'
import { hasAmount, type IncomingItem, type MergeResult, type MergeRow, type PlannedRow } from './targets.ts'

export interface OneRowOptions {
  /** Decides the decimal separator of further amounts. */
  language: Language
  /** Set if the user has agreed to add to a listed amount. A row without one then counts as one piece. */
  addsUp?: boolean
  findPriceBasis: PriceBasisFinder
}

type MergedAmounts = StoredNeeds & { isDuplicate?: boolean }

/** Returns the needs of a row that comes back from the basket. Only the household's words outlast a purchase. */
export function renewNeeds(existing: MergeableItem, added: Needs, language: Language): StoredNeeds | undefined {
  const bought = keepWords(readNeeds(existing))
  const words = mergeNotes(bought, added.words)
  if (words === undefined) return undefined
  const nothing = { total: NO_AMOUNTS, shares: [], isListed: false, isOpenEnded: false, words: bought }
  const stored = formatNeeds({ ...addNeeds(nothing, added, words), total: added.total }, language)
  return stored && { ...stored, ...replaceAmount(existing, stored) }
}

/** Returns a recipe's `3 tbsp (45 g)` as 45 g, if only that adds up with `other`. The household's amount stays as written. */
function toRestated(needs: Needs, other: Needs): Needs | undefined {
  const { total, shares } = needs
  const [[first, ...further], { restated }] = [total.parts, total]
  if (!first || !restated || findPart(other.total, first.unit) || !findPart(other.total, restated.unit))
    return undefined
  if (findPart(getHouseholdAmounts(needs), first.unit) || !coversRowAmounts(total, sumDishAmounts(shares)))
    return undefined
  const restate = (amount: Amount): Amount =>
    (areUnitsRelated(amount.unit, first.unit) && restateAmount(amount, [{ amount: first, restated }])) || amount
  const converted = shares.map(share => ({ ...share, amounts: share.amounts.map(restate) }))
  const parts = shares.flatMap(({ amounts }) => findPart({ parts: amounts }, first.unit) ?? []).map(restate)
  return { ...needs, total: addRowAmounts({ parts }, { parts: further }), shares: converted }
}

function preferRestatedAmounts(existing: MergeableItem, line: IncomingItem): [Needs, Needs] {
  const [listed, added] = [readNeeds(existing), readNeeds(line.content)]
  if (!line.addsUp) return [listed, added]
  const restated = hasAnyPrice(line.content) ? undefined : toRestated(added, listed)
  if (restated) return [listed, restated]
  return [(hasAnyPrice(existing) ? undefined : toRestated(listed, added)) ?? listed, added]
}

/** False for a new row, and for one that an earlier line of the same text has given its unit. */
const isListedAmount = ({ item, content }: MergeRow): boolean =>
  item?.doneAt === null && areUnitsRelated(item.unit, content.unit)

/**
 * Whether a line may only repeat what was listed before its text, so that the user has to be asked. The lines of one text
 * add up without a question, and so does the household's amount with a recipe's.
 */
function mayRepeat(row: MergeRow, line: IncomingItem): boolean {
  const { item } = row
  if (!item || !isListedAmount(row)) return false
  const listed = readNeeds(item)
  if (!hasAmount(line)) return listed.isListed || line.isIngredient === true
  if (!isQuantityStated(item) || !areUnitsRelated(item.unit, line.content.unit)) return false
  return line.isIngredient === true || findPart(getHouseholdAmounts(listed), item.unit) !== undefined
}

/** Leaves a line's amounts out. Its dish is remembered, for the button that adds them. */
function keepAmounts(existing: MergeableItem, added: Needs): MergedAmounts | undefined {
  const { thousandths, unit } = existing
  const note = mergeWords({ ...readNeeds(existing), words: existing.note }, added)
  if (note === undefined) return undefined
  const offers = added.shares.map(share => ({ ...share, amounts: [], offered: share.amounts[0] }))
  const shares = serializeShares(addNeeds(readNeeds(existing), { ...added, shares: offers }, note).shares)
  // A mark would change how a row without the fact is read.
  const amountFact = added.isListed ? existing.amountFact : toAmountFact(existing, isQuantityStated(existing))
  return { thousandths, unit, note, shares, amountFact }
}

function mergeAmounts(row: PlannedRow, line: IncomingItem, options: OneRowOptions): MergedAmounts | undefined {
  const [existing, { language }] = [row.content, options]
  if (existing.doneAt !== null && line.content.doneAt === null)
    return renewNeeds(existing, readNeeds(line.content), language)

  const [listed, added] = preferRestatedAmounts(existing, line)
  const report = () => {
    const kept = keepAmounts(existing, added)
    return kept && { ...kept, isDuplicate: true }
  }
  if (!options.addsUp && !line.addsUp && mayRepeat(row, line)) return report()
  if (line.isIngredient && !hasAmount(line)) return keepAmounts(existing, added)

  const words = mergeWords(listed, added)
  if (words === undefined) return undefined
  // `milk` twice in one text is two, as it is after *One more*.
  const isRepeated = listed.isListed && added.isOpenEnded && !row.hasNewAmount
  const countsPieces = (options.addsUp || isRepeated) && areUnitsRelated(existing.unit, line.content.unit)
  const [a, b] = countsPieces ? [countAsOne(listed), countAsOne(added)] : [listed, added]
  const sum = addNeeds(a, b, words)
  const stored = formatNeeds(sum, language)
  if (!stored) return line.content.price !== null || added.total.parts.length > 1 ? undefined : report()
  // `1 cabbage` after `cabbage` changes nothing that the user sees.
  const looksTheSame = listed.total.parts.length === 0 && sum.total.parts.every(isOnePiece)
  return { ...stored, isDuplicate: looksTheSame && row.item?.doneAt === null && !line.isIngredient }
}

/** Merges a line into a row of its product. Returns undefined if their shops, notes or prices need two rows. */
export function mergeIntoOneRow<C extends MergeableItem>(
  row: PlannedRow<C>,
  line: IncomingItem<C>,
  options: OneRowOptions
): MergeResult<C> | undefined {
  const [existing, added] = [row.content, line.content]
  const shop = mergeShops(existing.shop, added.shop)
  const amounts = mergeAmounts(row, line, options)
  if (shop === undefined || !amounts) return undefined
  const { isDuplicate = false, ...stored } = amounts
  const doneAt = added.doneAt === null ? null : existing.doneAt
  const merged = { ...existing, ...stored, shop, doneAt, recipes: mergeRecipeMarks(existing, added) }
  const priced = mergePrices(existing, line, merged, options.findPriceBasis)

  // Two prices are for two parts of the row, unless the added one corrects that of a listed row.
  const isOnePart = isListedAmount(row) && !(isQuantityStated(existing) && hasAmount(line))
  const isCorrection = isDuplicate || isOnePart || existing.doneAt !== doneAt
  const hasTwoPrices = existing.price !== null && added.price !== null && !isCorrection
  const content = hasTwoPrices ? addTotals(existing, added, priced) : priced
  return content && { content, isDuplicate }
}
