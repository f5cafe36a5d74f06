import type { PriceOptions } from '../prices/prices.ts'

export type KnownShopNameMap = NonNullable<PriceOptions['knownShops']>

export interface LineParseOptions extends PriceOptions {
  /** Whether the line is one of a numbered list. */
  isNumbered?: boolean
  /** See `OwnLayout.isCertain`. */
  isInOwnText?: boolean | undefined
}
