// Works out a row's price from a stated one, whenever the row gets a price or other amounts.

import { findPart, isQuantityStated } from '../amounts/row-amounts.ts'
import {
  type Amount,
  areUnitsRelated,
  convertQuantity,
  isCountUnit,
  isOnePiece,
  isPackageUnit
} from '../amounts/units.ts'
import { countAsOne, getHouseholdAmounts, type NeededItem, readNeeds, sumDishAmounts } from '../merging/needs.ts'
import { toPricePer } from './basis.ts'
import { convertPrice, findShelfUnit, NO_PRICE, type PricedItem } from './conversion.ts'
import { countPacks, mayBeSamePack, type PriceBasisFinder } from './pack-price.ts'
import { CENTS_PER_UNIT, computeRowTotal, getPricePer, type ItemPrice, MAX_PRICE } from './price.ts'
import {
  isPackPrice,
  type PricedRow,
  type PriceKind,
  readStatedPrice,
  type StatedPrice,
  toPackPrice,
  withPriceFact
} from './stated-price.ts'

export type RowWithPrice = PricedItem & PricedRow & NeededItem & { name: string }

/** An older release stored a pack's price as that of a recipe's 25 g, so such a price does not scale beyond this. */
const MAX_UNRECORDED_FACTOR = 10

/** Takes no count for the content of one pack. */
export const PRICE_FOR_EACH: PriceBasisFinder = () => 'each'

/** Returns the household's share of a row's own quantity. */
const findHouseholdPart = (row: RowWithPrice): Amount | undefined =>
  isQuantityStated(row) ? findPart(getHouseholdAmounts(readNeeds(row)), row.unit) : undefined

/** Returns a row's quantity with the further pieces of its note, as in `lemons`, `+ 2`. */
function sumQuantity(row: RowWithPrice): number {
  const { thousandths, unit } = findPart(countAsOne(readNeeds(row)).total, row.unit) ?? row
  return Math.round(convertQuantity(thousandths, unit, row.unit) as number)
}

/** Returns what a row costs in packs. */
function computePackTotal(row: RowWithPrice, pack: StatedPrice, findBasis: PriceBasisFinder): number {
  const count = findHouseholdPart(row)
  if (!count) return Number(pack.price)
  const forDishes = findPart(sumDishAmounts(readNeeds(row).shares), pack.unit)
  return Math.round(Number(pack.price) * countPacks(pack, { ...count, name: row.name }, forDishes, findBasis))
}

/** Gives a row this total, with the first of these prices that makes it, or else with one for all. */
function withTotal<R extends RowWithPrice>(row: R, cents: number, stated: StatedPrice, preferred: ItemPrice[] = []): R {
  const total = Math.round(cents)
  const each = { price: stated.price, pricePer: null }
  const price = [...preferred, ...(isCountUnit(row.unit) ? [each] : [])].find(
    candidate => computeRowTotal({ ...row, ...candidate }) === total
  )
  const forAll = total <= MAX_PRICE * CENTS_PER_UNIT ? { price: total, pricePer: toPricePer('all', row) } : NO_PRICE
  return withPriceFact({ ...row, ...(price ?? forAll) }, stated)
}

function applyRate<R extends RowWithPrice>(row: R, stated: StatedPrice): R {
  const priced = { ...row, ...convertPrice(stated, row) }
  if (!areUnitsRelated(stated.unit, row.unit)) {
    const shelfUnit = findShelfUnit(stated)
    return withPriceFact({ ...priced, ...(shelfUnit && { shelfPrice: stated.price, shelfUnit }) }, '')
  }
  const all = sumQuantity(row)
  if (all > row.thousandths) return withTotal(row, (Number(priced.price) * all) / getPricePer(priced), stated)
  // One piece that got a price for each must not look like a price for that piece alone.
  return withPriceFact(priced, priced.pricePer === null && isOnePiece(row) ? stated : stated.kind)
}

/** Gives a row a price that was stated elsewhere: on a line that went into it, or for an earlier purchase. */
export function applyStatedPrice<R extends RowWithPrice>(row: R, stated: StatedPrice, findBasis: PriceBasisFinder): R {
  const { price } = stated
  if (price === null) return withPriceFact({ ...row, ...NO_PRICE }, '')
  if (!isPackPrice(stated)) {
    const isSamePack = mayBeSamePack(stated, row) && findBasis(row) === 'all'
    return isSamePack ? withTotal(row, price, toPackPrice(price, 'total')) : applyRate(row, stated)
  }
  return withTotal(row, computePackTotal(row, stated, findBasis), stated)
}

/** Returns whether the price of an earlier purchase can be trusted for an amount. */
export function canReusePrice(stated: StatedPrice, { thousandths, unit }: Amount): boolean {
  const quantity = convertQuantity(thousandths, unit, stated.unit) ?? 0
  return stated.kind !== '' || isCountUnit(unit) || quantity <= MAX_UNRECORDED_FACTOR * getPricePer(stated)
}

/** Gives a row the price that it had before its amounts changed. */
export function followAmounts<R extends RowWithPrice>(before: RowWithPrice, after: R, findBasis: PriceBasisFinder): R {
  const stated = readStatedPrice(before)
  const total = computeRowTotal(before)
  if (total === null || !isPackPrice(stated)) {
    const isFirstAmount = total !== null && !isQuantityStated(before) && !areUnitsRelated(before.unit, after.unit)
    if (isFirstAmount) return withTotal(after, total, toPackPrice(stated.price))
    const hasNewQuantity = after.thousandths !== before.thousandths
    return applyStatedPrice(after, stated, hasNewQuantity ? findBasis : PRICE_FOR_EACH)
  }
  const [earlier, count] = [findHouseholdPart(before), findHouseholdPart(after)]
  const earlierCount = earlier && count && convertQuantity(earlier.thousandths, earlier.unit, count.unit)
  if (count && earlierCount === count.thousandths) return withTotal(after, total, stated)
  if (earlier && !count && before.unit === after.unit) return applyStatedPrice(after, stated, findBasis)
  if (count && areUnitsRelated(stated.unit, count.unit)) {
    if (!earlier || isOnePiece(earlier)) return applyStatedPrice(after, stated, findBasis)
    if (earlierCount && total === computePackTotal(before, stated, PRICE_FOR_EACH))
      return applyStatedPrice(after, stated, PRICE_FOR_EACH)
  }
  // The count is of something else than packs, as in `12 eggs`.
  if (!count || !earlierCount || !isCountUnit(count.unit)) return withTotal(after, total, stated)
  const exactTotal = (Number(before.price) * before.thousandths) / getPricePer(before)
  return withTotal(after, (exactTotal * count.thousandths) / earlierCount, stated, [convertPrice(before, after)])
}

/** Returns a price that buys all of a row. On a count, it remembers how many that were. */
const toWholeRowPrice = (row: RowWithPrice, cents: number, kind: PriceKind): StatedPrice => ({
  ...toPackPrice(cents, kind),
  ...(isCountUnit(row.unit) && { pricePer: sumQuantity(row), unit: row.unit })
})

/** Gives a row a total that was worked out from the prices of the items that went into it. */
export const applyTotal = <R extends RowWithPrice>(row: R, total: number, stated?: StatedPrice): R =>
  withTotal(row, total, stated ?? toWholeRowPrice(row, total, 'total'))

/**
 * Records what a price was entered for. One that is the row's total buys a pack, unless the household stated what it
 * buys: a count, or a weight or volume that no recipe has added to. A recipe's tins are packs themselves, and scale.
 */
export function recordEnteredPrice<R extends RowWithPrice>(row: R, mayBePack: boolean): R {
  const own = findHouseholdPart(row)
  const isOwn =
    own && (isCountUnit(row.unit) || convertQuantity(own.thousandths, own.unit, row.unit) === row.thousandths)
  const isPack =
    mayBePack && !isOwn && !isPackageUnit(row.unit) && row.price !== null && computeRowTotal(row) === row.price
  return withPriceFact(row, isPack ? toWholeRowPrice(row, Number(row.price), 'pack') : 'amount')
}
