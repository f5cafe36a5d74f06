// Which price a row has: when a user enters one, when its amounts change, and when two rows merge.

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { findRelated, isSameAmount } from '../amounts/sums.ts'
import { type Amount, isCountUnit, isOnePiece, isPackageUnit, ONE_PIECE } from '../amounts/units.ts'
import type { PriceBasis } from '../prices/basis.ts'
import { findPriceForTotal } from '../prices/conversion.ts'
import { getPricePer } from '../prices/price.ts'
import { computeCost, isPackPrice } from './cost.ts'
import { countOpenNeed } from './merge.ts'
import { getOwnAmounts, getQuantity, getTotal, listDishNeeds, type Price, type Row } from './row.ts'

/** Returns whether so many of a row's product are priced each or for all, as the list has chosen or is guessed. */
export type BasisFinder = (count: Amount) => PriceBasis

export const PRICE_FOR_EACH: BasisFinder = () => 'each'

/** Two are more likely two packs. */
const MIN_FAMILY_PACK = 3 * QUANTITY_SCALE

/** Returns a price that buys all of a row as one pack, which holds the row's count. Tins are packs themselves, so theirs scales. */
export function priceWholeRow(row: Row, cents: number, kind: 'pack' | 'sum'): Price {
  const total = getTotal(row)
  const containers = total.find(({ unit }) => isPackageUnit(unit))
  if (containers && kind === 'pack') return { cents, kind: 'amount', buys: containers }
  const counts = [getQuantity(row), findRelated(getTotal(countOpenNeed(row)), '')]
  return { cents, kind, buys: counts.find(count => count && isCountUnit(count.unit)) ?? ONE_PIECE }
}

/**
 * Decides what an entered price buys. One for the whole row buys the amount that the household has stated, and otherwise a
 * pack: nobody pays for a recipe's 25 g.
 * @param scales whether the user has said so, as with *each*
 */
export function toEnteredRowPrice(row: Row, cents: number, buys: Amount, scales: boolean): Price {
  const quantity = getQuantity(row)
  if (scales || !isSameAmount(buys, quantity ?? ONE_PIECE))
    return { cents, buys, kind: quantity && isCountUnit(buys.unit) && !isOnePiece(buys) ? 'amount' : 'rate' }
  const own = quantity && findRelated(getOwnAmounts(row), quantity.unit)
  const isStated = own && (isCountUnit(own.unit) || isSameAmount(own, quantity))
  return isStated ? { cents, buys, kind: isOnePiece(buys) ? 'rate' : 'amount' } : priceWholeRow(row, cents, 'pack')
}

/** Makes the household's new count the content of one pack, if the product is priced for all: `eggs £2.80`, `12 eggs`. */
export function fitPack(price: Price, row: Row, findBasis: BasisFinder): Price {
  const count = findRelated(getOwnAmounts(row), '')
  const mayBeOnePack =
    isPackPrice(price) && price.kind !== 'sum' && count?.unit === '' && count.thousandths >= MIN_FAMILY_PACK
  return mayBeOnePack && findBasis(count) === 'all' ? { cents: price.cents, kind: 'familyPack', buys: count } : price
}

/** Returns the price that a row hands on when its needs change. Undefined if that says nothing about the new amounts. */
export function followPrice(before: Row, after: Row, findBasis: BasisFinder): Price | undefined {
  const { price } = before
  if (!price) return undefined
  // A household that has counted its packs goes on doing so.
  const count = findRelated(getOwnAmounts(before), '')
  const hasCountedPacks = count !== undefined && !isOnePiece(count)
  if (computeCost(after, price) !== null) return hasCountedPacks ? price : fitPack(price, after, findBasis)
  // `lemons 30p each` and then `500 g lemons` were one pack after all.
  return !getQuantity(before) && isOnePiece(price.buys) ? { ...price, kind: 'pack' } : undefined
}

/** Returns the price of an earlier purchase for a row. A pack is a pack again, whatever was counted in it last time. */
export function reusePrice(price: Price, row: Row, findBasis: BasisFinder): Price | undefined {
  const reused = fitPack(toLastPrice(price), row, findBasis)
  return computeCost(row, reused) === null ? undefined : reused
}

export const toLastPrice = (price: Price): Price =>
  price.kind === 'familyPack' ? { cents: price.cents, kind: 'pack', buys: ONE_PIECE } : price

/** Returns a price at which a merged row costs what its two priced parts did. */
export function addPrices(a: Row, b: Row, merged: Row): Price {
  const cents = (computeCost(a) ?? 0) + (computeCost(b) ?? 0)
  if (merged.price && computeCost(merged) === cents) return merged.price
  const [quantity, further] = [getQuantity(merged), getTotal(merged)[1]]
  const isOwnCount = quantity && isCountUnit(quantity.unit) && listDishNeeds(merged).length === 0
  const scales = isOwnCount || [a, b].every(({ price }) => price && !isPackPrice(price))
  if (!quantity || further || !scales) return priceWholeRow(merged, cents, 'sum')
  const average = { ...findPriceForTotal(cents, quantity), unit: quantity.unit }
  return toEnteredRowPrice(merged, average.price ?? cents, { ...quantity, thousandths: getPricePer(average) }, true)
}

/** Whether two rows have one price, as after a division or from a last price. The parts of a sum are prices of their own. */
export function isSharedPrice(a: Price | undefined, b: Price | undefined): boolean {
  if (!a || !b || a.cents !== b.cents || b.kind === 'sum') return false
  return isSameAmount(a.buys, b.buys) || isPackPrice(a) || isPackPrice(b)
}

/** A price that was added up from those of a row's two parts is divided as it was formed. */
export function dividePrice(row: Row, parts: Record<'covered' | 'rest', Row>, seen: Row | undefined): typeof parts {
  const [cents, seenCents] = [computeCost(row) ?? 0, (seen && computeCost(seen)) ?? Infinity]
  if (row.price?.kind !== 'sum' || seenCents >= cents) return parts
  const withCost = (part: Row, cost: number) => ({ ...part, price: priceWholeRow(part, cost, 'sum') })
  return { covered: withCost(parts.covered, seenCents), rest: withCost(parts.rest, cents - seenCents) }
}
