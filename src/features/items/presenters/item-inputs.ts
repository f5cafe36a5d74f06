import type { FormErrors } from '../../../http/response/respond.ts'
import { getTranslatorForLanguage, type Language } from '../../../i18n/index.ts'
import { itemFieldsForm } from '../../../lists/items/schema.ts'
import type { PriceBasis } from '../../../lists/prices/basis.ts'
import { formatPriceChoice, isPriceChoice, listPriceChoices } from '../../../lists/prices/entered-price.ts'
import { PRICE_CHOICE_FIELD } from '../../../lists/prices/form-fields.ts'
import { isFirstPriceForAll } from '../../../lists/quick-entry/price-input.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { AUTOMATIC_PRICE_CHOICE, CHOSEN_PRICE_FIELDS, readPricedItem, toItemPageValues } from '../forms/price-choice.ts'

/**
 * Returns the values of an item form's inputs, and the radio buttons for what its price buys. If a field for which the
 * buttons stand was submitted with an error, there are none, and the page shows those fields.
 */
export function presentItemInputs(
  fields: RawFormValues,
  { errors }: FormErrors,
  language: Language,
  isNew: boolean,
  chosenBasis?: PriceBasis
) {
  if (CHOSEN_PRICE_FIELDS.some(name => name in errors)) return { values: fields, priceChoices: null }
  const t = getTranslatorForLanguage(language)
  const values = toItemPageValues(fields, language)
  const item = readPricedItem(fields, isNew ? '' : 'seen_')
  const name = String(itemFieldsForm.checkField('name', values.product_type).value ?? '')
  let selected = rawValue(values, PRICE_CHOICE_FIELD)
  if (!values.price && !fields[PRICE_CHOICE_FIELD]) {
    if (isNew) selected = AUTOMATIC_PRICE_CHOICE
    else if (isFirstPriceForAll({ ...item, name }, chosenBasis)) selected = 'all'
  }
  const choices = new Set(listPriceChoices(item, item.unit))
  if (isPriceChoice(selected)) choices.add(selected)
  const buttons = [
    ...(isNew ? [{ value: AUTOMATIC_PRICE_CHOICE, label: t('price.automatic') }] : []),
    ...Array.from(choices, value => ({ value, label: formatPriceChoice(value, { language, t }) }))
  ]
  return { values, priceChoices: { name: PRICE_CHOICE_FIELD, selected, buttons, hasEach: choices.has('each') } }
}
