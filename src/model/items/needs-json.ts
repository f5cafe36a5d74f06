// A row's needs as the API and JSON exports show them.

import { QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import type { Row } from '../row/row.ts'

export interface AmountJson {
  quantity: number
  unit: string
}

export interface NeedJson {
  recipe: { id: string | null; title: string } | null
  amounts: AmountJson[]
}

export const toAmountJson = ({ thousandths, unit }: Amount): AmountJson => ({
  quantity: thousandths / QUANTITY_SCALE,
  unit
})

export const toNeedsJson = ({ needs }: Row): NeedJson[] =>
  needs.map(({ dish, amounts }) => ({
    recipe: dish ? { id: dish.id ?? null, title: dish.title } : null,
    amounts: amounts.map(toAmountJson)
  }))
