// What a change does to its list besides the items. It is stored apart from `changes.detail`, and only an undo reads it.

import type { lastPrices } from '../../store/tables.ts'
import type { ChoiceChange } from '../product-choices.ts'

export type LastPriceRow = Omit<typeof lastPrices.$inferSelect, 'listId'>

/** The effect of a change on one last price. */
export interface LastPriceChange {
  itemKey: string
  before: LastPriceRow | null
  /** The version of the row that the change left; null if it left none. */
  after: number | null
}

/** Stored as JSON: never rename a member. */
export interface SideEffects {
  /** The list's former currency. It has a column of its own, by which an undo searches. */
  currencyBefore?: string
  lastPrices?: LastPriceChange[]
  priceBases?: ChoiceChange<'each' | 'all'>[]
}

export const toSideEffectColumns = ({ currencyBefore, lastPrices, priceBases }: SideEffects = {}) => ({
  currencyBefore: currencyBefore ?? null,
  sideEffects: lastPrices?.length || priceBases?.length ? JSON.stringify({ lastPrices, priceBases }) : null
})
