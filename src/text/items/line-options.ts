/** Maps the folded name of each of an account's shops to its original spelling. */
export type KnownShopNameMap = ReadonlyMap<string, string>

export interface LineParseOptions {
  knownShops?: KnownShopNameMap
  /** Whether the line is one of a numbered list. */
  isNumbered?: boolean
  /**
   * Set to false for an export without prices, which an earlier release may have written. There, `vale 5€` and a
   * recipe's notation such as `2-3 cebolas` are names.
   */
  readsPrices?: boolean
  /** Set for a line of an export or a sent list, which must give the item that its release wrote. */
  isOwnFormat?: boolean
  /** See `OwnLayout.isCertain`. */
  isInOwnText?: boolean | undefined
  /** Set if the line has our bullet, and our price or a text that we wrote. Any unit can then stand in brackets. */
  mayBeOwnLine?: boolean
  /** Set if the line has a price as we write it. Without a basis, that is the price of each, even for eggs. */
  hasOwnPrice?: boolean
  /** False if words such as `per kg` before a price stay in the name. */
  readsLeadingBasis?: boolean
  /** The currency of the list, or else of the user's locale. It decides between the meanings of `$`. */
  expectedCurrency?: string | undefined
}
