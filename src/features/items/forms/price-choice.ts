// Pages submit one price and a choice of what it buys. Scripts submit the item's own fields.

import type { Language } from '../../../i18n/index.ts'
import { getItemFieldSpec } from '../../../model/items/fields.ts'
import { itemFieldsForm, readItemInputs } from '../../../model/items/schema.ts'
import type { PricedItem } from '../../../model/prices/conversion.ts'
import { fitPriceChoice, isPriceChoice, toEnteredPrice } from '../../../model/prices/entered-price.ts'
import { buildPriceEditFields, formatPriceInput, PRICE_CHOICE_FIELD } from '../../../model/prices/form-fields.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'

/** The choice that leaves a new item's basis to the rules for typed text. */
export const AUTOMATIC_PRICE_CHOICE = 'auto'

/** The fields for which the choice stands. */
export const CHOSEN_PRICE_FIELDS = ['price_per', 'shelf_price', 'shelf_unit']

export const PRICE_KEYS = ['price', 'pricePer', 'shelfPrice', 'shelfUnit'] as const

/** Reads a form's amount and prices, with the default in place of an invalid value. */
export function readPricedItem(fields: RawFormValues, prefix = ''): PricedItem {
  const entries = (['thousandths', 'unit', ...PRICE_KEYS] as const).map(key => {
    const spec = getItemFieldSpec(key)
    return [key, itemFieldsForm.checkField(key, rawValue(fields, prefix + spec.form.field)).value ?? spec.default]
  })
  return Object.fromEntries(entries)
}

/** Returns a form's choice; empty if it has none, or has one of the fields for which the choice stands. */
export const readPriceChoice = (fields: RawFormValues): string =>
  CHOSEN_PRICE_FIELDS.some(name => fields[name] !== undefined) ? '' : rawValue(fields, PRICE_CHOICE_FIELD)

/** Returns the values of the price input and the choice for an item. */
export function toPriceChoiceValues(item: PricedItem, language: Language) {
  const { cents, choice } = toEnteredPrice(item)
  return { price: formatPriceInput(cents, language), [PRICE_CHOICE_FIELD]: fitPriceChoice(choice, item.unit) }
}

/** Returns the values that a page shows for a form. One without a choice gets it from its price fields. */
export function toItemPageValues(fields: RawFormValues, language: Language): Record<string, string> {
  const values = readItemInputs(fields)
  if (values[PRICE_CHOICE_FIELD]) return values
  const [seen, item] = [readPricedItem(fields, 'seen_'), readPricedItem(fields)]
  // An unchanged price belongs to the amount that the user saw.
  const shown = toPriceChoiceValues(PRICE_KEYS.every(key => seen[key] === item[key]) ? seen : item, language)
  return { ...values, ...shown, price: values.price || shown.price }
}

/** Converts an edit form's price and choice to the item's own fields. Returns any other form as it is. */
export function resolvePriceChoice(fields: RawFormValues, language: Language): RawFormValues {
  const choice = readPriceChoice(fields)
  if (!isPriceChoice(choice) || itemFieldsForm.checkField('price', fields.price).error) return fields
  const [seen, item] = [readPricedItem(fields, 'seen_'), readPricedItem(fields)]
  const isDiscarded = (name: string) => fields[`pick_${name}`] === 'theirs'
  const amount = {
    thousandths: (isDiscarded('quantity') ? seen : item).thousandths,
    unit: (isDiscarded('unit') ? seen : item).unit
  }
  const shown = toEnteredPrice(seen)
  const hasNewChoice = item.price !== null && choice !== fitPriceChoice(shown.choice, seen.unit)
  const isEntered = (item.price !== shown.cents || hasNewChoice) && !isDiscarded('shelf_price')
  const entered = isEntered ? { cents: item.price, choice } : undefined
  const { seen_price_per: _, ...otherFields } = fields
  return { ...otherFields, ...buildPriceEditFields(seen, amount, entered, language) }
}

/** Whether an edit form gives an item its first price, and the user has chosen something else than "for all". */
export const isNewRate = (fields: RawFormValues): boolean =>
  rawValue(fields, 'seen_price') === '' && !['', 'all'].includes(rawValue(fields, PRICE_CHOICE_FIELD))
