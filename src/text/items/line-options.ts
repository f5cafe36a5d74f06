import type { AmountContext } from '../amounts/notations.ts'

/** Maps the folded name of each of an account's shops to its original spelling. */
export type KnownShopNameMap = ReadonlyMap<string, string>

export interface LineParseOptions extends AmountContext {
  knownShops?: KnownShopNameMap
  /** Whether the line is one of a numbered list. */
  isNumbered?: boolean
  /** See `OwnLayout.isCertain`. */
  isInOwnText?: boolean | undefined
  /** Set if the line has a price as we write it. Without a basis, that is the price of each, even for eggs. */
  hasOwnPrice?: boolean
  /** False if words such as `per kg` before a price stay in the name. */
  readsLeadingBasis?: boolean
  /** The currency of the list, or else of the user's locale. It decides between the meanings of `$`. */
  expectedCurrency?: string | undefined
}
