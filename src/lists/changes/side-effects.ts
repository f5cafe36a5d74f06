// What a change does to its list besides the items. It is stored apart from `changes.detail`, and only an undo reads it.

import type { PriceBasis } from '../prices/basis.ts'
import type { LastPriceChange } from '../prices/last-price-queries.ts'
import type { ChoiceChange } from '../product-choices.ts'

/** The members are stored names. */
export interface SideEffects {
  /** The list's former currency. It has a column of its own, by which an undo searches. */
  currencyBefore?: string
  lastPrices?: LastPriceChange[]
  priceBases?: ChoiceChange<PriceBasis>[]
}

export const toSideEffectColumns = ({ currencyBefore, lastPrices, priceBases }: SideEffects = {}) => ({
  currencyBefore: currencyBefore ?? null,
  sideEffects: lastPrices?.length || priceBases?.length ? JSON.stringify({ lastPrices, priceBases }) : null
})
