import type { FastifyRequest } from 'fastify'
import { getRequestLanguage, getRequestTranslator } from '../../../http/request/language.ts'
import { getPriceFormat } from '../../../http/response/price-format.ts'
import type { FormErrors } from '../../../http/response/respond.ts'
import { getTranslatorForLanguage, type Language } from '../../../i18n/index.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { type AisleNames, SEEN_AISLE_ID_FIELD, toUnchangedAisleInput } from '../../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../../model/aisles/labels.ts'
import { MAX_UNIT_LENGTH } from '../../../model/amounts/quantity.ts'
import { formatAmounts } from '../../../model/amounts/sums.ts'
import { listAmountEntries } from '../../../model/items/amount-fields.ts'
import { itemFieldsForm } from '../../../model/items/schema.ts'
import { SEEN_SHOPS_FIELD, SHOP_CHOICE_FIELD } from '../../../model/items/shop-fields.ts'
import { listAisleIds } from '../../../model/layout/names.ts'
import { resolveCurrency } from '../../../model/prices/currency.ts'
import {
  formatEnteredPrice,
  formatPriceChoice,
  isPriceChoice,
  listPriceChoices
} from '../../../model/prices/entered-price.ts'
import { PRICE_CHOICE_FIELD } from '../../../model/prices/form-fields.ts'
import { isShopFieldTooLong, listShopChoices } from '../../../model/shops/shop-choices.ts'
import { splitShopNames } from '../../../model/shops/shop-names.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { parsePriceInput } from '../../../text/prices/input.ts'
import { pickAmountEntryValues } from '../forms/edit-form.ts'
import { AUTOMATIC_PRICE_CHOICE, CHOSEN_PRICE_FIELDS, readPricedItem, toItemPageValues } from '../forms/price-choice.ts'
import { loadExpectedCurrency } from '../forms/price-input.ts'

/** The fields that are always in sight. The others are in the form's details. */
const MAIN_FIELD_KEYS = ['name', 'thousandths', 'unit', 'note']

interface ItemInputOptions {
  isNew?: boolean
  /** The names of the fields that are in conflict with another user's edit. */
  conflicts?: readonly string[]
}

/**
 * Returns the values of an item form's inputs, and the radio buttons for what its price buys. If a field for which the
 * buttons stand was submitted with an error, there are none, and the page shows those fields.
 */
function presentPrice(fields: RawFormValues, { errors }: FormErrors, language: Language, { isNew }: ItemInputOptions) {
  if (CHOSEN_PRICE_FIELDS.some(name => name in errors)) return { values: fields, priceChoices: null }
  const t = getTranslatorForLanguage(language)
  const values = toItemPageValues(fields, language)
  const item = readPricedItem(fields, isNew ? '' : 'seen_')
  let selected = rawValue(values, PRICE_CHOICE_FIELD)
  if (!values.price && !fields[PRICE_CHOICE_FIELD]) {
    if (isNew) selected = AUTOMATIC_PRICE_CHOICE
    else if (item.pricePer === null) selected = 'all'
  }
  const choices = new Set(listPriceChoices(item, item.unit))
  if (isPriceChoice(selected)) choices.add(selected)
  const buttons = [
    ...(isNew ? [{ value: AUTOMATIC_PRICE_CHOICE, label: t('price.automatic') }] : []),
    ...Array.from(choices, value => ({ value, label: formatPriceChoice(value, { language, t }) }))
  ]
  return { values, priceChoices: { name: PRICE_CHOICE_FIELD, selected, buttons, hasEach: choices.has('each') } }
}

/** Returns the inputs of each amount below the item's name. */
const presentAmountEntries = (fields: RawFormValues, language: Language) =>
  listAmountEntries(fields).map(({ names, seen }) => ({
    names,
    text: formatAmounts([seen], language),
    quantity: {
      name: names.quantity,
      label: seen.isRestated ? 'list.js.restatedAmount' : 'list.js.furtherAmount',
      limits: ''
    },
    unit: { name: names.unit, label: 'label.unit', limits: `maxlength="${MAX_UNIT_LENGTH}"` }
  }))

/** Returns a checkbox for each known shop, and as `typed` the form's shops that have none. */
function presentShops(fields: RawFormValues, known: readonly string[]) {
  const [entered, seen] = [rawValue(fields, 'local'), rawValue(fields, 'seen_local')]
  const names = listShopChoices(isShopFieldTooLong(seen) ? '' : seen, known)
  const enteredNames = isShopFieldTooLong(entered) ? [] : splitShopNames(entered)
  const remaining = new Map(enteredNames.map(name => [foldCaseAndAccents(name), name]))
  const buttons = names.map(name => ({ name, isChecked: remaining.delete(foldCaseAndAccents(name)) }))
  const typed = buttons.some(({ isChecked }) => isChecked) ? [...remaining.values()].join(', ') : entered
  return { name: SHOP_CHOICE_FIELD, seenName: SEEN_SHOPS_FIELD, buttons, typed }
}

/** Returns a radio button for each of the list's aisles. */
function presentAisles(fields: RawFormValues, names: AisleNames, language: Language) {
  const seenId = rawValue(fields, SEEN_AISLE_ID_FIELD)
  return listAisleIds(names).map(id => ({
    id,
    value: id === seenId ? toUnchangedAisleInput(id) : id,
    name: formatAisle(id, language, names),
    isNamedByUser: names.has(id),
    isChecked: id === (rawValue(fields, 'aisle') || seenId)
  }))
}

/** Formats a form's price for the summary of its details. Returns an empty or invalid one as it is. */
async function summarizePrice(
  itemService: ItemService,
  request: FastifyRequest,
  values: RawFormValues
): Promise<string> {
  const text = rawValue(values, 'price')
  if (text === '') return text
  const expected = await loadExpectedCurrency(request, itemService)
  const { cents = null, currency = '' } = parsePriceInput(text, expected) ?? {}
  const format = getPriceFormat(request, { currency: resolveCurrency(currency, expected) })
  return cents === null ? text : formatEnteredPrice(cents, rawValue(values, PRICE_CHOICE_FIELD), format)
}

/** Returns what views/partials/item-fields.njk needs to show a form with these values. */
export async function presentItemInputs(
  itemService: ItemService,
  request: FastifyRequest,
  fields: RawFormValues,
  formErrors: FormErrors,
  options: ItemInputOptions
) {
  const [t, language] = [getRequestTranslator(request), getRequestLanguage(request)]
  const { values, priceChoices } = presentPrice(fields, formErrors, language, options)
  const aisles = presentAisles(fields, await itemService.getAisleNames(request.db, request.list), language)
  const summary = [
    rawValue(values, 'local') || t('label.shop'),
    (await summarizePrice(itemService, request, values)) || t('label.price'),
    aisles.find(({ isChecked }) => isChecked)?.name ?? t('label.aisle')
  ].join(' · ')
  const detailFields = Object.entries(itemFieldsForm.fields).filter(([key]) => !MAIN_FIELD_KEYS.includes(key))
  const isOpen = detailFields.some(([, { name }]) => name in formErrors.errors || options.conflicts?.includes(name))
  const amounts = presentAmountEntries(fields, language)
  return {
    fields: itemFieldsForm.fields,
    allFields: {
      ...itemFieldsForm.fields,
      ...Object.fromEntries(amounts.flatMap(({ quantity, unit }) => [quantity, unit]).map(spec => [spec.name, spec]))
    },
    inputs: {
      isNew: options.isNew === true,
      values: { ...values, ...pickAmountEntryValues(fields) },
      amounts,
      priceChoices,
      aisles,
      shopChoices: presentShops(fields, await itemService.findOfferedShops(request.db, request.list)),
      details: { fields: Object.fromEntries(detailFields), summary, isOpen }
    }
  }
}
