// Pages round up the pieces that dishes need, because shops sell whole onions. What is stored stays exact.

import { QUANTITY_SCALE } from './quantity.ts'
import type { Amount } from './units.ts'

/** The needs of ../row/row.ts, as far as they matter here. Prices use this file, and lie below rows. */
type Needs = readonly { dish?: object | undefined; amounts: readonly Amount[] }[]

/** Returns the thousandths of one of a row's amounts, rounded up if its dishes need a part of a piece. */
export function roundUpPieces({ thousandths, unit }: Amount, needs: Needs): number {
  let pieces = 0
  for (const { dish, amounts } of needs)
    for (const amount of amounts) if (dish && amount.unit === '') pieces += amount.thousandths
  return unit === '' && pieces % QUANTITY_SCALE ? Math.ceil(thousandths / QUANTITY_SCALE) * QUANTITY_SCALE : thousandths
}

/** Returns an item's quantity as pages show it, in thousandths. */
export const getShownQuantity = (item: Amount & { needs?: string }): number =>
  item.needs && item.thousandths % QUANTITY_SCALE ? roundUpPieces(item, JSON.parse(item.needs).needs) : item.thousandths
