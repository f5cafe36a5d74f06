/** Finds the prices that may be for a whole pack, but were multiplied by its count. This module also runs in browsers. */

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import { getPricePer, type PricedAmount } from '../prices/price.ts'

const MIN_DOUBTFUL_COUNT = 6

type PricedEntry = Amount & Partial<PricedAmount> & { isBasisAssumed?: boolean }

/** Returns whether an entry has so many pieces that a price for each, which its line does not state, is a doubt. */
export const isPriceForEachDoubtful = ({
  isBasisAssumed,
  price,
  pricePer = null,
  thousandths,
  unit
}: PricedEntry): boolean =>
  Boolean(isBasisAssumed && price) &&
  thousandths >= MIN_DOUBTFUL_COUNT * QUANTITY_SCALE &&
  getPricePer({ pricePer, unit }) === QUANTITY_SCALE
