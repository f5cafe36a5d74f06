// What follows from an edit for the rest of an item. The server and a page without a connection both apply it.

import type { Language } from '../../i18n/languages.ts'
import { hasMoreCodePointsThan } from '../../shared/text.ts'
import { listAmounts } from '../amounts/further-amounts.ts'
import { isValidQuantity } from '../amounts/quantity.ts'
import {
  appendRestatedAmount,
  readRestatedAmount,
  removeRestatedAmount,
  restateAmount
} from '../amounts/restated-amount.ts'
import { addRowAmounts, findPart, isQuantityStated, subtractRowAmounts, toAmountFact } from '../amounts/row-amounts.ts'
import { type Amount, areUnitsRelated, convertQuantity, isOnePiece } from '../amounts/units.ts'
import { MAX_NOTE_LENGTH } from '../limits.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import { countAsOne, formatNeeds, getHouseholdAmounts, readNeeds, sumDishAmounts } from '../merging/needs.ts'
import { canApplyShelfPrice, updatePriceAfterEdit } from '../prices/conversion.ts'
import type { PriceBasisFinder } from '../prices/pack-price.ts'
import { hasAnyPrice } from '../prices/price.ts'
import { applyStatedPrice, followAmounts, PRICE_FOR_EACH, recordEnteredPrice } from '../prices/row-price.ts'
import { isPackPrice, readStatedPrice, withPriceFact } from '../prices/stated-price.ts'
import { serializeShares } from '../recipes/shares.ts'

export interface EditSettings {
  /** Decides the decimal separator in the note. */
  language: Language
  guessPriceBasis: PriceBasisFinder
  /** Set if the amount was typed with the name, as in `12 eggs`, where it may be what one pack holds. */
  findTypedBasis?: PriceBasisFinder | undefined
}

/** Whether the user gave the price's fields a value, which then stays. */
export interface PriceEdit extends Record<'price' | 'pricePer', boolean> {
  /** Set if the user has said that the price scales with the amount. */
  isRate?: boolean | undefined
}

type Item = Omit<MergeableItem, 'doneAt'>

const NO_PRICE_EDIT: PriceEdit = { price: false, pricePer: false }

const hasSameQuantity = (a: Amount, b: Amount): boolean => a.thousandths === b.thousandths && a.unit === b.unit

/** Scales the note's restated amount with the quantity, unless the user has rewritten it. */
function followQuantity(before: Item, after: Item, language: Language): string {
  const [restated, written] = [readRestatedAmount(before.note), readRestatedAmount(after.note)]
  if (!restated || !written || !hasSameQuantity(restated, written)) return after.note
  const words = removeRestatedAmount(after.note)
  const note = appendRestatedAmount(words, restateAmount(after, [{ amount: before, restated }]), language)
  return hasMoreCodePointsThan(note, MAX_NOTE_LENGTH) ? words : note
}

function completeAmounts<I extends Item>(before: Item, after: I, language: Language): I {
  if (hasSameQuantity(before, after)) return after
  const needs = readNeeds(before)
  // An ingredient without an amount counts as one piece, like any other row.
  const isCountedNow = needs.total.parts.length === 0 && after.unit === ''
  // Replacing `2 l` with 1 removes the amount. A step up and a step down leave `potatoes` without one.
  const isRelated = areUnitsRelated(before.unit, after.unit)
  const staysOpenEnded = isRelated && (isOnePiece(before) ? needs.isOpenEnded : before.amountFact === 'none')
  return {
    ...after,
    note: followQuantity(before, after, language),
    amountFact: staysOpenEnded ? 'none' : toAmountFact(after, isRelated),
    shares: isCountedNow ? serializeShares(countAsOne(needs).shares) : after.shares
  }
}

/** Gives an item whose amounts have changed the price that goes with them. */
function followPrice<I extends Item>(before: Item, after: I, settings: EditSettings): I {
  // The household's own row counts packs. On a recipe's `2 eggs`, the user may go on counting pieces.
  const isOwn = readNeeds(before).isListed || !isPackPrice(readStatedPrice(before))
  return followAmounts(before, after, settings.findTypedBasis ?? (isOwn ? PRICE_FOR_EACH : settings.guessPriceBasis))
}

function completePrice<I extends Item>(before: Item, after: I, edit: PriceEdit, settings: EditSettings): I {
  const priced = updatePriceAfterEdit(before, after, edit)
  const stated = readStatedPrice(before)
  const hasNewAmounts = JSON.stringify(listAmounts(before)) !== JSON.stringify(listAmounts(after))
  const hasNewPrice = priced.price !== before.price || priced.pricePer !== before.pricePer
  if ((edit.price || edit.pricePer) && (hasNewPrice || hasNewAmounts)) {
    const correctsRate =
      stated.kind === 'amount' && stated.price === before.price && priced.pricePer === before.pricePer
    const recorded = recordEnteredPrice(priced, !edit.isRate && !correctsRate)
    const isFinal = edit.pricePer || isPackPrice(readStatedPrice(recorded))
    return isFinal ? recorded : applyStatedPrice(recorded, readStatedPrice(recorded), PRICE_FOR_EACH)
  }
  if (before.price === null || canApplyShelfPrice(after, after.unit)) return withPriceFact(priced, 'amount')
  if (!hasNewAmounts) return priced
  const keepsTotal = !isPackPrice(stated) && isQuantityStated(before) && !areUnitsRelated(before.unit, after.unit)
  return keepsTotal ? withPriceFact(priced, '') : followPrice(before, priced, settings)
}

/** Completes an item whose fields a user has set with what follows for its note, its price and its facts. */
export function completeEdit<I extends Item>(before: Item, after: I, settings: EditSettings, edit = NO_PRICE_EDIT): I {
  const edited = completeAmounts(before, after, settings.language)
  return hasAnyPrice(before) || hasAnyPrice(after)
    ? completePrice(before, edited, edit, settings)
    : updatePriceAfterEdit(before, edited, edit)
}

/**
 * Adds a step, which may be negative, to an item. One in a unit that the row no longer has goes to its further amounts.
 * Returns undefined if the item has no room for it, or nothing to take it from.
 */
export function applyStep<I extends Item>(item: I, step: Amount, settings: EditSettings): I | undefined {
  const delta = convertQuantity(step.thousandths, step.unit, item.unit)
  if (delta !== undefined) {
    const thousandths = item.thousandths + Math.round(delta)
    return isValidQuantity(thousandths) ? completeEdit(item, { ...item, thousandths }, settings) : undefined
  }
  const needs = readNeeds(item)
  const size = { parts: [{ ...step, thousandths: Math.abs(step.thousandths) }] }
  if (step.thousandths < 0 && !findPart(needs.total, step.unit)) return undefined
  const total = step.thousandths < 0 ? subtractRowAmounts(needs.total, size) : addRowAmounts(needs.total, size)
  const stored = formatNeeds({ ...needs, total, isOpenEnded: !isQuantityStated(item) }, settings.language)
  return stored && { ...item, ...stored }
}

/** Returns an item's quantity and note if the household needs `amount`, and its dishes what they added. */
export function setHouseholdAmount(item: Item, amount: Amount, language: Language): Amount & { note?: string } {
  const needs = readNeeds(item)
  const forDishes = findPart(sumDishAmounts(needs.shares), amount.unit)
  if (!forDishes) return amount
  const own = findPart(getHouseholdAmounts(needs), amount.unit)
  const others = subtractRowAmounts(needs.total, { parts: own ? [own] : [] })
  const stored = formatNeeds(
    { ...needs, total: addRowAmounts({ parts: [amount] }, others), isOpenEnded: false },
    language
  )
  return stored ?? amount
}
