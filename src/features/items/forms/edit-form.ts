// Reads the form that edits an item: which fields the user changed, and what the page showed in them.

import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../../http/request/language.ts'
import { formIdempotencyKey } from '../../../http/response/form-actions.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import { isAisleId, SEEN_AISLE_ID_FIELD } from '../../../model/aisles/item-aisle.ts'
import { AMOUNT_ENTRY_FIELDS, readAmountEntries } from '../../../model/items/amount-fields.ts'
import { ITEM_FIELD_KEYS, type ItemFieldKey } from '../../../model/items/fields.ts'
import { itemFieldsForm, parseItemForm } from '../../../model/items/schema.ts'
import {
  getShopChoiceInputs,
  resolveShopChoices,
  SEEN_SHOPS_FIELD,
  SHOP_CHOICE_FIELD
} from '../../../model/items/shop-fields.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { PRICE_KEYS, resolvePriceChoice } from './price-choice.ts'

const AMOUNT_ENTRY_NAMES = AMOUNT_ENTRY_FIELDS.flatMap(Object.values<string>)

export const pickAmountEntryValues = (fields: RawFormValues): Record<string, string> =>
  Object.fromEntries(AMOUNT_ENTRY_NAMES.flatMap(name => (name in fields ? [[name, rawValue(fields, name)]] : [])))

/** The item's edit form. `seen_…` holds a field's initial value, and `pick_…` the value chosen after a conflict. */
export const editForm: AnyFormDefinition = {
  fields: itemFieldsForm.fields,
  hidden: [
    ...itemFieldsForm.hidden,
    'shown',
    'seen',
    'restore',
    SEEN_SHOPS_FIELD,
    SEEN_AISLE_ID_FIELD,
    ...AMOUNT_ENTRY_NAMES,
    ...Object.values(itemFieldsForm.fields).flatMap(({ name }) => [`seen_${name}`, `pick_${name}`])
  ],
  repeated: [SHOP_CHOICE_FIELD],
  afterLogin: raw => ({ inputs: getShopChoiceInputs(raw) })
}

export const parseItemIdParam = ({ params }: FastifyRequest): number | undefined =>
  parseNumericId((params as { item: string }).item)

/** Whether the page knew a field's value. A row that was added offline does not know the aisle and price that it gets. */
export function hasSeenValue(fields: RawFormValues, key: ItemFieldKey): boolean {
  const name = `seen_${itemFieldsForm.fields[key].name}`
  if (key === 'aisle') return rawValue(fields, name) !== ''
  return !PRICE_KEYS.some(priceKey => priceKey === key) || fields[name] !== undefined
}

/** Adds the other of `price` and `pricePer` if one was changed, so that another user's change of it is a conflict. */
export function withBothPriceFields(changed: readonly ItemFieldKey[], fields: RawFormValues): ItemFieldKey[] {
  const pair: ItemFieldKey[] = ['price', 'pricePer']
  if (!pair.some(key => changed.includes(key))) return [...changed]
  const isUnchangedInput = (key: ItemFieldKey) => {
    const { name } = itemFieldsForm.fields[key]
    return fields[name] !== undefined && fields[name] === fields[`seen_${name}`]
  }
  return [...changed, ...pair.filter(isUnchangedInput)]
}

/** Returns the fields that the user changed and did not discard after a conflict. None if the form is invalid. */
export function findChangedFields(fields: RawFormValues): ItemFieldKey[] {
  const [before, after] = [itemFieldsForm.check(getSeenValues(fields)), parseItemForm(fields)]
  if (!after.ok) return []
  return ITEM_FIELD_KEYS.filter(name => {
    if (after.value[name] === undefined) return false
    if (rawValue(fields, `pick_${itemFieldsForm.fields[name].name}`) === 'theirs') return false
    return !before.ok || before.value[name] !== after.value[name]
  })
}

export function getEditIdempotencyKey(
  request: FastifyRequest,
  fields = resolvePriceChoice(resolveShopChoices(getFormBody(request)), getRequestLanguage(request))
): string | undefined {
  const checked = itemFieldsForm.check(fields)
  if (!checked.ok) return undefined
  return formIdempotencyKey(
    fields,
    'edit',
    parseItemIdParam(request) ?? 0,
    ...findChangedFields(fields).map(name => checked.value[name]),
    ...readAmountEntries(fields).edits.map(edit => JSON.stringify(edit))
  )
}

/** Returns an empty string for a row that was added offline, and undefined if the request has no such field. */
export function readSeenAisleId(fields: RawFormValues): string | undefined {
  const id = fields[SEEN_AISLE_ID_FIELD]
  return id === '' || isAisleId(id) ? id : undefined
}

export const toSeenFields = (values: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`seen_${name}`, value]))

/** Returns the values that the page initially showed, keyed by field name. */
export const getSeenValues = (fields: RawFormValues): Record<string, string> => ({
  ...Object.fromEntries(
    Object.values(itemFieldsForm.fields).map(({ name }) => [name, rawValue(fields, `seen_${name}`)])
  ),
  aisle_id: rawValue(fields, SEEN_AISLE_ID_FIELD)
})
