/**
 * What a row remembers about its amounts and its price. Users do not edit these fields. An older release leaves them
 * empty or outdated, so each reader checks its fact against the row.
 */
export interface ItemFacts {
  /** Whether a quantity of 1 without a unit was stated. See ../amounts/row-amounts.ts. */
  amountFact: string
  /** What each recipe added. See ../recipes/shares.ts. */
  shares: string
  /** What the price was stated for. See ../prices/stated-price.ts. */
  priceFact: string
}

export const NO_FACTS: ItemFacts = { amountFact: '', shares: '', priceFact: '' }

export const FACT_KEYS = Object.keys(NO_FACTS) as (keyof ItemFacts)[]

export const pickFacts = ({ amountFact = '', shares = '', priceFact = '' }: Partial<ItemFacts>): ItemFacts => ({
  amountFact,
  shares,
  priceFact
})
