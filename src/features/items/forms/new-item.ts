// The form that adds one item from separate fields.

import type { Language } from '../../../i18n/index.ts'
import { buildRecordFromItemFields, toItemFormValue, withItemFieldDefaults } from '../../../lists/items/fields.ts'
import { parseItemForm } from '../../../lists/items/schema.ts'
import type { NewItem } from '../../../lists/items/service.ts'
import { toPricePer } from '../../../lists/prices/basis.ts'
import { resolveCurrency } from '../../../lists/prices/currency.ts'
import { applyEnteredPrice, isPriceChoice } from '../../../lists/prices/entered-price.ts'
import { PRICE_CHOICE_FIELD } from '../../../lists/prices/form-fields.ts'
import { hasAnyPrice } from '../../../lists/prices/price.ts'
import type { ParsedLine } from '../../../lists/quick-entry/line.ts'
import { isMeasureUnit, type NamedAmount } from '../../../lists/quick-entry/units.ts'
import type { FormValidationResult, RawFormValues } from '../../../shared/form-schema.ts'
import { AUTOMATIC_PRICE_CHOICE, readPriceChoice, toPriceChoiceValues } from './price-choice.ts'
import type { ItemFormValues } from './price-input.ts'

/** Returns what a typed price without a basis would buy. */
function assumeBasis(item: NamedAmount): Pick<NewItem, 'pricePer' | 'isBasisAssumed'> {
  if (isMeasureUnit(item.unit)) return { pricePer: toPricePer('all', item) }
  return { pricePer: toPricePer('each', item), isBasisAssumed: true }
}

function applyPriceChoice(item: NewItem, choice: string): NewItem {
  const { price: cents = null } = item
  if (cents === null) return item
  if (choice === AUTOMATIC_PRICE_CHOICE) return { ...item, ...assumeBasis(item) }
  if (!isPriceChoice(choice)) return item
  return { ...item, ...applyEnteredPrice(withItemFieldDefaults(item), { cents, choice }) }
}

export function parseNewItemForm({ fields, currency }: ItemFormValues): FormValidationResult<NewItem> {
  const checked = parseItemForm(fields)
  if (!checked.ok) return checked
  const { price = null, ...item } = applyPriceChoice(checked.value, readPriceChoice(fields))
  // An empty price input means that the user gave no price, so the item may get its last one.
  return { ok: true, value: { ...item, ...(price !== null && { price }), ...(currency && { currency }) } }
}

/**
 * Returns the form's values for a typed line.
 * @param expected the currency of a price without a sign; any other is named in the price input
 */
export function toNewItemFormValues(line: ParsedLine, expected: string, language: Language): RawFormValues {
  const item = withItemFieldDefaults(line)
  const values = buildRecordFromItemFields((key, { form }) => [form.field, toItemFormValue(key, item[key], language)])
  if (!hasAnyPrice(item)) return values
  const shown = toPriceChoiceValues(item, language)
  const currency = resolveCurrency(line.currency ?? '', expected)
  const isAutomatic = line.isBasisAssumed && assumeBasis(item).pricePer === item.pricePer
  return {
    ...values,
    price: currency === expected ? shown.price : `${shown.price} ${currency}`,
    [PRICE_CHOICE_FIELD]: isAutomatic ? AUTOMATIC_PRICE_CHOICE : shown[PRICE_CHOICE_FIELD]
  }
}
