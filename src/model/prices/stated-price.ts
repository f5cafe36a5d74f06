// A row's price follows its amounts. The field `priceFact` remembers the price as it was stated. It is stored as
// `KIND:PRICE:PER`, with the row's own price fields, and then `:PRICE:PER:UNIT` if the stated price is another.

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import { isQuantityStated, type StoredAmounts } from '../amounts/row-amounts.ts'
import { isOnePiece } from '../amounts/units.ts'
import type { PriceInUnit } from './conversion.ts'
import type { ItemPrice } from './price.ts'

/**
 * - `amount`: stated for a quantity, with which it scales.
 * - `pack`: stated without an amount, or for a recipe's. Only the household's count multiplies it.
 * - `total`: worked out from other prices. It behaves like a pack's, but does not become a last price.
 * - empty: not recorded, as in files and in the rows of release 1.3. It scales.
 */
export type PriceKind = 'amount' | 'pack' | 'total' | ''

/** A pack is one piece, unless its price was entered on a recipe's count, such as 3 onions. */
export type StatedPrice = PriceInUnit & { kind: PriceKind }

export type PricedRow = StoredAmounts & ItemPrice & { priceFact?: string }

export const isPackPrice = ({ kind }: Pick<StatedPrice, 'kind'>): boolean => kind === 'pack' || kind === 'total'

export const toPackPrice = (price: number | null, kind: PriceKind = 'pack'): StatedPrice => ({
  kind,
  price,
  pricePer: QUANTITY_SCALE,
  unit: ''
})

/** Takes a row's price for the stated one. That of a stated single piece gets a `pricePer`, which tells it from a price for each. */
function toStatedPrice(row: PricedRow, kind: PriceKind): StatedPrice {
  const { price, pricePer, unit } = row
  const isStated = isQuantityStated(row)
  if (isPackPrice({ kind }) || (kind === '' && !isStated && pricePer === null))
    return toPackPrice(price, kind || 'pack')
  return { kind, price, pricePer: pricePer ?? (isStated && isOnePiece(row) ? QUANTITY_SCALE : null), unit }
}

const formatFields = ({ price, pricePer }: ItemPrice): string => `${price}:${pricePer ?? ''}`

/** A fact is void once an older release has changed the price that it was written for. */
export function readStatedPrice(row: PricedRow): StatedPrice {
  const [kind, rowPrice, rowPer, price, pricePer, unit = ''] = (row.priceFact ?? '').split(':')
  if (`${rowPrice}:${rowPer}` !== formatFields(row)) return toStatedPrice(row, '')
  if (price === undefined) return toStatedPrice(row, kind as PriceKind)
  return { kind: kind as PriceKind, price: Number(price), pricePer: pricePer ? Number(pricePer) : null, unit }
}

/** Returns a row with the fact that its price comes from `stated`, which by default is that price itself. */
export function withPriceFact<R extends PricedRow>(row: R, stated: StatedPrice | PriceKind): R & { priceFact: string } {
  const kind = typeof stated === 'string' ? stated : stated.kind
  const format = (price: StatedPrice) => `:${formatFields(price)}:${price.unit}`
  const isOwn = typeof stated === 'string' || format(stated) === format(toStatedPrice(row, kind))
  const isEmpty = row.price === null || (isOwn && kind === '')
  return { ...row, priceFact: isEmpty ? '' : `${kind}:${formatFields(row)}${isOwn ? '' : format(stated)}` }
}

/** Whether a row's price is a multiple of the stated one, so that it has no basis to switch. */
export function isPriceDerived(row: PricedRow): boolean {
  const { kind, price } = readStatedPrice(row)
  return kind === 'total' || price !== row.price
}
