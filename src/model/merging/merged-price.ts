// The price of a row after a merge, by either rule.

import { isQuantityStated } from '../amounts/row-amounts.ts'
import { areUnitsRelated, isCountUnit } from '../amounts/units.ts'
import {
  canApplyShelfPrice,
  convertPrice,
  findPriceForTotal,
  findShelfUnit,
  NO_PRICE,
  normalizePrice
} from '../prices/conversion.ts'
import type { PriceBasisFinder } from '../prices/pack-price.ts'
import { computeRowTotal } from '../prices/price.ts'
import { applyStatedPrice, applyTotal, canReusePrice, followAmounts, PRICE_FOR_EACH } from '../prices/row-price.ts'
import { isPackPrice, readStatedPrice, withPriceFact } from '../prices/stated-price.ts'
import type { MergeableItem } from './field-rules.ts'
import { readNeeds } from './needs.ts'
import type { IncomingItem } from './targets.ts'

/** Prices a row with the shelf price of `source` if that suits its unit, and otherwise by `getPriced`. */
function withPriceOf<C extends MergeableItem>(source: MergeableItem, row: C, getPriced: (row: C) => C): C {
  const unpriced = { ...row, ...NO_PRICE, priceFact: '', shelfPrice: source.shelfPrice, shelfUnit: source.shelfUnit }
  if (canApplyShelfPrice(source, row.unit)) return withPriceFact(normalizePrice(unpriced), 'amount')
  // A program may have stored what a price is to buy, and no price yet.
  return source.price === null ? { ...unpriced, ...convertPrice(source, row) } : getPriced(unpriced)
}

/** Gives a merged row the price that it had as `existing`. */
export const keepPrice = <C extends MergeableItem>(existing: MergeableItem, row: C, findBasis: PriceBasisFinder): C =>
  withPriceOf(existing, row, unpriced => {
    if (existing.doneAt === null || row.doneAt !== null) return followAmounts(existing, unpriced, findBasis)
    const stated = readStatedPrice(existing)
    if (isPackPrice(stated)) return applyStatedPrice(unpriced, stated, findBasis)
    if (areUnitsRelated(stated.unit, row.unit)) {
      const findNewBasis = row.thousandths === existing.thousandths ? PRICE_FOR_EACH : findBasis
      return canReusePrice(stated, row) ? applyStatedPrice(unpriced, stated, findNewBasis) : unpriced
    }
    // What was paid for 2 pints says nothing about 6 l.
    if (isQuantityStated(row)) return unpriced
    // Without an amount, the household buys what it bought before, unless the shop weighs it.
    const isSameAgain = readNeeds(existing).isListed && !findShelfUnit(stated)
    return isSameAgain
      ? applyTotal(unpriced, Number(computeRowTotal(existing)))
      : applyStatedPrice(unpriced, stated, findBasis)
  })

/** Gives a merged row the prices of its two items. Of each kind of price, the added one wins. */
export function mergePrices<C extends MergeableItem>(
  existing: MergeableItem,
  { content: added, isBasisAssumed }: IncomingItem,
  row: C,
  findBasis: PriceBasisFinder
): C {
  const older = keepPrice(existing, row, findBasis)
  const newer = withPriceOf(added, row, unpriced => {
    const stated = readStatedPrice(added)
    if (isPackPrice(stated) || areUnitsRelated(stated.unit, row.unit))
      return applyStatedPrice(unpriced, stated, isBasisAssumed ? findBasis : PRICE_FOR_EACH)
    return applyTotal(unpriced, Number(computeRowTotal(added)))
  })
  const { shelfPrice, shelfUnit } = newer.shelfPrice === null ? older : newer
  return { ...(newer.price === null ? older : newer), shelfPrice, shelfUnit }
}

/** Gives a merged row the sum of two totals. Returns undefined if no valid price makes it. */
export function addTotals<C extends MergeableItem>(a: MergeableItem, b: MergeableItem, row: C): C | undefined {
  const total = Number(computeRowTotal(a)) + Number(computeRowTotal(b))
  const [first, second] = [readStatedPrice(a), readStatedPrice(b)]
  const isSamePack = first.kind === 'pack' && second.kind === 'pack' && first.price === second.price
  // Two packs that the household has counted give an average price for each.
  const isOwnCount = isCountUnit(row.unit) && isQuantityStated(row) && row.recipes === '' && !isSamePack
  const areRates = [first, second].every(
    stated => (isOwnCount || !isPackPrice(stated)) && areUnitsRelated(stated.unit, row.unit)
  )
  const prices = computeRowTotal(row) === total ? row : { ...row, ...findPriceForTotal(total, row) }
  const priced = areRates
    ? withPriceFact(prices, first.kind && second.kind && 'amount')
    : applyTotal(row, total, isSamePack ? first : undefined)
  return computeRowTotal(priced) === total ? priced : undefined
}
