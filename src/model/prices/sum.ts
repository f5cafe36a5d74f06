/** The sum of a list's prices. */

import { getShownQuantity } from '../amounts/whole-pieces.ts'
import { computeRowTotal, type PricedAmount } from './price.ts'

/** Returns an item with the quantity that pages show and charge for. A price for the whole row stays one. */
export const withShownQuantity = <T extends PricedAmount>(item: T): T =>
  item.price === null || item.pricePer === item.thousandths ? item : { ...item, thousandths: getShownQuantity(item) }

/** Amounts are in cents. All members are `bigint`, because ten rows can add up to more than 2^53. */
export type PriceSum = Record<(typeof SUM_MEMBERS)[number], bigint>

/** `othersPart` is the part of the basket that other users ticked. Open tabs rely on this order. */
const SUM_MEMBERS = ['basket', 'total', 'pricedCount', 'unpricedCount', 'othersPart'] as const

const buildSum = (getMember: (name: keyof PriceSum, index: number) => bigint): PriceSum =>
  Object.fromEntries(SUM_MEMBERS.map((name, index) => [name, getMember(name, index)])) as PriceSum

/** Sums the rows' totals, each of which is rounded first. */
export function sumPrices<T extends PricedAmount>(
  items: readonly T[],
  isTicked: (item: T) => boolean,
  isOthers?: (item: T) => boolean
): PriceSum {
  let [basket, othersPart, total, pricedCount] = [0n, 0n, 0n, 0]
  for (const item of items) {
    const cents = computeRowTotal(withShownQuantity(item))
    if (cents === null) continue
    pricedCount += 1
    total += BigInt(cents)
    if (isTicked(item)) basket += BigInt(cents)
    if (isTicked(item) && isOthers?.(item)) othersPart += BigInt(cents)
  }
  const unpricedCount = BigInt(items.length - pricedCount)
  return { basket, othersPart, total, pricedCount: BigInt(pricedCount), unpricedCount }
}

export const addPriceSums = (a: PriceSum, b: PriceSum): PriceSum => buildSum(name => a[name] + b[name])

/** Subtracts `b` from `a`. No member falls below zero, which an outdated `a` could otherwise cause. */
export const subtractPriceSums = (a: PriceSum, b: PriceSum): PriceSum =>
  buildSum(name => (a[name] > b[name] ? a[name] - b[name] : 0n))

export const isEmptyPriceSum = ({ pricedCount, unpricedCount }: PriceSum): boolean => pricedCount + unpricedCount === 0n

/** Serialises a sum for an HTML attribute. The sum of no items is an empty string. */
export const serializePriceSum = (sum: PriceSum): string =>
  isEmptyPriceSum(sum) ? '' : SUM_MEMBERS.map(name => sum[name]).join(' ')

export const parsePriceSum = (text: string): PriceSum => buildSum((_, index) => BigInt(text.split(' ')[index] || 0))
