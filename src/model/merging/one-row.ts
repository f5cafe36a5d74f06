// The rule for what users enter: one product has one row, whatever its amounts. docs/list.md states it.

import type { Language } from '../../i18n/languages.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import {
  appendFurtherAmounts,
  listAmounts,
  readFurtherAmounts,
  removeFurtherAmounts,
  sumByUnitGroup
} from '../amounts/further-amounts.ts'
import { isValidQuantity } from '../amounts/quantity.ts'
import {
  appendRestatedAmount,
  readRestatedAmount,
  removeRestatedAmount,
  restateAmount
} from '../amounts/restated-amount.ts'
import { type Amount, areUnitsRelated, hasStatedAmount } from '../amounts/units.ts'
import { MAX_FURTHER_AMOUNTS, MAX_NOTE_LENGTH } from '../limits.ts'
import { toPricePer } from '../prices/basis.ts'
import { findPriceForTotal, toPriceInUnit } from '../prices/conversion.ts'
import { applyPackPrice, type PriceBasisFinder } from '../prices/pack-price.ts'
import { computeRowTotal, hasAnyPrice } from '../prices/price.ts'
import { isCountedByRecipe, mergeRecipeMarks } from '../recipes/marks.ts'
import { type MergeableItem, mergeNotes, mergePrices, mergeShops, replaceAmount } from './field-rules.ts'
import type { IncomingItem, MergeResult, MergeRow } from './targets.ts'

export interface OneRowOptions {
  /** Decides the decimal separator of further amounts. */
  language: Language
  /** Set if the user has agreed to add to a listed amount. */
  addsUp?: boolean
  findPriceBasis: PriceBasisFinder
}

/** A merged row's amount and note, which is undefined if the two notes do not fit together. */
interface MergedAmounts extends Amount {
  note: string | undefined
  isDuplicate?: boolean
  /** Set if each of the two prices is for a part of the row. Otherwise the added one corrects the row's. */
  addsTotals?: boolean
}

const hasFurtherAmounts = ({ note }: MergeableItem): boolean => readFurtherAmounts(note).length > 0

const removeAmounts = (note: string): string => removeRestatedAmount(removeFurtherAmounts(note))

export const hasAmount = ({ content, isCounted }: IncomingItem): boolean =>
  isCounted || hasStatedAmount(content) || hasFurtherAmounts(content)

/** Returns `3 tbsp (45 g)` as 45 g, if only that adds up with `unit`. */
function toRestatedAmount<L extends IncomingItem>(line: L, unit: string): L | undefined {
  const { content } = line
  const restated = !areUnitsRelated(unit, content.unit) && !hasAnyPrice(content) && readRestatedAmount(content.note)
  if (!restated || !areUnitsRelated(unit, restated.unit)) return undefined
  return { ...line, content: { ...content, ...restated, note: removeRestatedAmount(content.note) } }
}

function preferRestatedAmounts<R extends IncomingItem>(row: R, line: IncomingItem): [R, IncomingItem] {
  if (!line.addsUp || row.content.doneAt !== null) return [row, line]
  const restated = toRestatedAmount(line, row.content.unit)
  return restated ? [row, restated] : [toRestatedAmount(row, line.content.unit) ?? row, line]
}

function mergeAmounts(
  row: MergeRow & IncomingItem,
  line: IncomingItem,
  options: OneRowOptions
): MergedAmounts | undefined {
  const [existing, added] = [row.content, line.content]
  const words = removeAmounts(existing.note)
  if (existing.doneAt !== null && added.doneAt === null)
    return { ...replaceAmount(existing, added), note: mergeNotes(words, added.note) }

  const { thousandths, unit } = existing
  const keepAmount = (): MergedAmounts => ({
    thousandths,
    unit,
    note: mergeNotes(existing.note, removeRestatedAmount(added.note)),
    isDuplicate: true
  })
  const isRelated = areUnitsRelated(unit, added.unit)
  // The lines of one text add up without a question, also if the first gave a listed row its amount.
  const isAmountListed = row.item?.doneAt === null && areUnitsRelated(row.item.unit, unit)
  if (isAmountListed && !options.addsUp && !line.addsUp && (isRelated || !hasAmount(line))) return keepAmount()
  if (line.isIngredient && !hasAmount(line)) return { ...keepAmount(), isDuplicate: false }

  const mergedWords = mergeNotes(words, removeAmounts(added.note))
  if (mergedWords === undefined) return undefined
  const isCounted = isCountedByRecipe(existing.recipes)
  const isRowPart = hasAmount(row) || isCounted || (isRelated && !(isCounted === false && line.addsUp))
  const parts = [...(isRowPart ? [row] : []), ...(isRelated || hasAmount(line) ? [line] : [])]
  const [amount, ...further] = sumByUnitGroup(parts.flatMap(({ content }) => listAmounts(content))).values()
  if (amount && further.length <= MAX_FURTHER_AMOUNTS && further.every(sum => isValidQuantity(sum.thousandths))) {
    const restated = appendRestatedAmount(mergedWords, restateAmount(amount, [existing, added]), options.language)
    const note = appendFurtherAmounts(restated, further, options.language)
    const addsTotals = !isAmountListed || parts.length > 1
    if (!hasMoreCodePointsThan(note, MAX_NOTE_LENGTH)) return { ...amount, note, addsTotals }
  }
  // Only the line's own amount can be reported as left out.
  return added.price !== null || hasFurtherAmounts(added) ? undefined : keepAmount()
}

/** Returns undefined if no valid price gives that total. */
function withTotal<C extends MergeableItem>(row: C, total: number): C | undefined {
  return [row, { ...row, ...findPriceForTotal(total, row) }].find(priced => computeRowTotal(priced) === total)
}

/** Merges a line into a row of its product. Returns undefined if their shops, notes or prices need two rows. */
export function mergeIntoOneRow<C extends MergeableItem>(
  row: MergeRow<C> & IncomingItem<C>,
  line: IncomingItem<C>,
  options: OneRowOptions
): MergeResult<C> | undefined {
  const [existing, added] = [row.content, line.content]
  const shop = mergeShops(existing.shop, added.shop)
  const amounts = mergeAmounts(...preferRestatedAmounts(row, line), options)
  if (shop === undefined || amounts?.note === undefined) return undefined
  const { thousandths, unit, note, isDuplicate = false, addsTotals } = amounts
  const doneAt = added.doneAt === null ? null : existing.doneAt
  const recipes = mergeRecipeMarks(existing, added)
  const prices = mergePrices(existing, added, amounts)
  const merged = { ...existing, ...prices, thousandths, unit, shop, note, doneAt, recipes }

  function applyPrice(): C | undefined {
    const [existingTotal, addedTotal] = [computeRowTotal(existing), computeRowTotal(added)]
    if (addsTotals && existingTotal !== null && addedTotal !== null)
      return withTotal(merged, existingTotal + addedTotal)
    const [source, total] = hasAnyPrice(added) ? [added, addedTotal] : [existing, existingTotal]
    if (total !== null && !areUnitsRelated(source.unit, unit)) {
      // What was paid for 2 pints says nothing about 6 l.
      const isNewPurchase = existing.doneAt !== doneAt && hasStatedAmount(merged)
      return isNewPurchase
        ? merged
        : withTotal({ ...merged, price: source.price, pricePer: toPricePer('all', merged) }, total)
    }
    const mayBePack = source === added ? line.isBasisAssumed : thousandths !== existing.thousandths
    return mayBePack ? applyPackPrice(merged, toPriceInUnit(source), options.findPriceBasis) : merged
  }

  const content = applyPrice()
  return content && { content, isDuplicate }
}
