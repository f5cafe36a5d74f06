import Type from 'typebox'
import {
  customTextField,
  defineForm,
  integerField,
  multilineField,
  optionalTextField,
  textField
} from '../../shared/form-schema.ts'
import { MAX_NOTE_LENGTH } from '../quick-entry/entries.ts'
import { MAX_QUANTITY, MAX_UNIT_LENGTH, parseQuantityField, parseUnitField, QUANTITY_SCALE } from './quantity.ts'

/** Items a list may have. An adopted list that is longer can still be read and shortened. */
export const MAX_ITEMS = 10_000

/** The names, labels and limits of an item's fields. tables.ts names their columns. */
export const legacyItemSchema = Type.Object({
  type: textField({ field: 'product_type', json: 'tipo', label: 'label.type' }),
  quantity: integerField({
    json: 'quantidade',
    label: 'label.quantity',
    minimum: 1,
    maximum: MAX_QUANTITY,
    errorKey: 'field.quantity'
  }),
  shop: textField({ field: 'local', json: 'local', label: 'label.shop' }),
  note: multilineField({ label: 'label.note', maxLength: MAX_NOTE_LENGTH })
})

/** The form that adds; `operation` is its idempotency key. */
export const legacyItemForm = defineForm(legacyItemSchema, { hidden: ['operation'] })

const itemFieldsSchema = Type.Object({
  type: legacyItemSchema.properties.type,
  /** The limits apply to the typed quantity, not to its thousandths. */
  thousandths: integerField({
    field: 'quantity',
    label: 'label.quantity',
    minimum: 1 / QUANTITY_SCALE,
    maximum: MAX_QUANTITY,
    errorKey: 'field.amount'
  }),
  unit: optionalTextField({ label: 'label.unit', maxLength: MAX_UNIT_LENGTH }),
  /** What can be bought anywhere has none. */
  shop: optionalTextField({ field: 'local', label: 'label.shop' }),
  note: legacyItemSchema.properties.note
})
const customParsers = { thousandths: parseQuantityField, unit: parseUnitField }

/** The form of one item in fields, with decimals and a unit: to add it, and to change it. */
export const itemFieldsForm = defineForm(itemFieldsSchema, { hidden: ['operation'], validators: customParsers })

/** Items as one writes them, a line each; quick-entry/ reads them, and has its limits for each line. */
export const quickEntryForm = defineForm(
  Type.Object({ entry: customTextField({ label: 'quick.label', multiline: true }) })
)
