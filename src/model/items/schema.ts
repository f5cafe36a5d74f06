import Type from 'typebox'
import {
  customTextField,
  defineForm,
  type FormDefinition,
  type FormValidationResult,
  type RawFormValues,
  rawValue
} from '../../shared/form-schema.ts'
import { PRICE_CHOICE_FIELD } from '../prices/form-fields.ts'
import {
  buildRecordFromItemFields,
  getItemFieldSpec,
  type ITEM_FIELDS,
  type ItemFieldKey,
  POST_V1_ITEM_FIELD_KEYS,
  type SubmittedItemFields
} from './fields.ts'
import { resolveShopChoices } from './shop-fields.ts'

/** The form for adding or editing one item, with an input for each field. `operation` is its idempotency key. */
export const itemFieldsForm = defineForm(Type.Object(buildRecordFromItemFields((key, { form }) => [key, form])), {
  hidden: ['operation', PRICE_CHOICE_FIELD],
  validators: buildRecordFromItemFields((key, { parse }) => parse && [key, parse as () => never])
}) as unknown as FormDefinition<{ [K in ItemFieldKey]: (typeof ITEM_FIELDS)[K]['form'] }>

/** Returns what was entered into an item form, without validation. */
export const readItemInputs = (raw: RawFormValues): Record<string, string> => ({
  ...itemFieldsForm.rawValues(resolveShopChoices(raw)),
  [PRICE_CHOICE_FIELD]: rawValue(raw, PRICE_CHOICE_FIELD)
})

/**
 * Validates a submitted item form. A later field that was not submitted is left out of the result, because Flask's
 * clients and changes waiting in a browser lack it. So is an aisle that was not chosen.
 */
export function parseItemForm(raw: RawFormValues): FormValidationResult<SubmittedItemFields> {
  const checked = itemFieldsForm.check(raw)
  if (!checked.ok) return checked
  // A field's `parse` gives its stored value, whose type need not be that of its input.
  const value = checked.value as unknown as SubmittedItemFields
  for (const key of POST_V1_ITEM_FIELD_KEYS) if (raw[getItemFieldSpec(key).form.field] === undefined) delete value[key]
  if (value.aisle === '') delete value.aisle
  return { ok: true, value }
}

/** The form for entering items as free text, one per line. The parser in src/text/ enforces each line's limits. */
export const quickEntryForm = defineForm(
  Type.Object({ entry: customTextField({ label: 'quick.label', multiline: true }) })
)
