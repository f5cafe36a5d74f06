// What a change does to its list besides the items. It is stored apart from `changes.detail`, and only an undo reads it.

import type { CupboardChoice } from '../../model/recipes/recipe.ts'
import type { lastPrices } from '../../store/tables.ts'
import type { ChoiceChange } from '../product-choices.ts'
import type { PaymentChange } from '../purchases/payments.ts'
import type { DishMark } from '../recipes/dish-marks.ts'
import type { UsualShopChange } from '../shops/usual-shops.ts'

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
  dishMarks?: ChoiceChange<DishMark>[]
  cupboard?: ChoiceChange<CupboardChoice>[]
  payments?: PaymentChange[]
  usualShops?: UsualShopChange[]
}

export function toSideEffectColumns({ currencyBefore, ...effects }: SideEffects = {}) {
  const stored = Object.entries(effects).filter(([, changes]) => changes.length > 0)
  return {
    currencyBefore: currencyBefore ?? null,
    sideEffects: stored.length > 0 ? JSON.stringify(Object.fromEntries(stored)) : null
  }
}
