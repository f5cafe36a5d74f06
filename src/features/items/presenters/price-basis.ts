import type { Language } from '../../../i18n/index.ts'
import { formatQuantityWithUnit, parseUnitField } from '../../../lists/amounts/quantity.ts'
import { getDefaultPricePer } from '../../../lists/prices/price.ts'

/**
 * Describes an item form's input for the quantity that the price buys: its unit, and the amount that applies if it is left
 * empty. Returns null if the form has no price and no unit, and so no use for that input.
 */
export function presentPriceBasis(
  form: Record<string, string>,
  language: Language
): { unit: string; amount: string } | null {
  if (!form.unit && !form.price && !form.price_per) return null
  const unit = parseUnitField(form.unit).value ?? ''
  return { unit, amount: formatQuantityWithUnit(getDefaultPricePer(unit), unit, language) }
}
