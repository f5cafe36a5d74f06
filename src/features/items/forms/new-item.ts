// The form that adds one item from separate fields.

import type { Language } from '../../../i18n/index.ts'
import type { NewItem } from '../../../lists/items/service.ts'
import type { NamedAmount } from '../../../model/amounts/units.ts'
import { buildRecordFromItemFields, toItemFormValue, withItemFieldDefaults } from '../../../model/items/fields.ts'
import { parseItemForm } from '../../../model/items/schema.ts'
import { resolveCurrency } from '../../../model/prices/currency.ts'
import { applyEnteredPrice, isPriceChoice } from '../../../model/prices/entered-price.ts'
import { PRICE_CHOICE_FIELD } from '../../../model/prices/form-fields.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import type { FormValidationResult, RawFormValues } from '../../../shared/form-schema.ts'
import type { ParsedLine } from '../../../text/items/line.ts'
import { toPriceFields } from '../../../text/prices/fields.ts'
import { AUTOMATIC_PRICE_CHOICE, readPriceChoice, toPriceChoiceValues } from './price-choice.ts'
import type { ItemFormValues } from './price-input.ts'

/** Returns the fields that a price would give an item if it were typed without a basis. */
const toTypedPriceFields = (cents: number, item: NamedAmount) =>
  toPriceFields({ cents, currency: '', basis: undefined }, item, item.name)

function applyPriceChoice(item: NewItem, choice: string): NewItem {
  const { price: cents = null } = item
  if (cents === null) return item
  if (choice === AUTOMATIC_PRICE_CHOICE) return { ...item, ...toTypedPriceFields(cents, item) }
  if (!isPriceChoice(choice)) return item
  return { ...item, ...applyEnteredPrice(withItemFieldDefaults(item), { cents, choice }) }
}

export function parseNewItemForm({ fields, currency }: ItemFormValues): FormValidationResult<NewItem> {
  const checked = parseItemForm(fields)
  if (!checked.ok) return checked
  const choice = readPriceChoice(fields)
  const isBasisOmitted = choice === 'all' || (choice === '' && !checked.value.pricePer)
  const { price = null, ...item } = { ...applyPriceChoice(checked.value, choice), isBasisOmitted, isNoteLiteral: true }
  // An empty price input means that the user gave no price, so the item may get its last one.
  return {
    ok: true,
    value: {
      ...item,
      ...(price !== null && { price }),
      ...(currency && { currency }),
      ...(fields.urgent !== undefined && { urgent: true })
    }
  }
}

/**
 * Returns the form's values for a typed line.
 * @param expected the currency of a price without a sign; any other is named in the price input
 */
export function toNewItemFormValues(line: ParsedLine, expected: string, language: Language): RawFormValues {
  const item = withItemFieldDefaults(line)
  const values = {
    ...buildRecordFromItemFields((key, { form }) => [form.field, toItemFormValue(key, item[key], language)]),
    ...(line.urgent && { urgent: '1' })
  }
  if (!hasAnyPrice(item)) return values
  const shown = toPriceChoiceValues(item, language)
  const currency = resolveCurrency(line.currency ?? '', expected)
  // The fields do not show that a line was written as a pack, so its choice has to.
  const isAutomatic = line.isBasisAssumed && toTypedPriceFields(line.price ?? 0, item)?.pricePer === line.pricePer
  return {
    ...values,
    price: currency === expected ? shown.price : `${shown.price} ${currency}`,
    [PRICE_CHOICE_FIELD]: isAutomatic ? AUTOMATIC_PRICE_CHOICE : shown[PRICE_CHOICE_FIELD]
  }
}
