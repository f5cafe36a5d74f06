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

/** The maximum number of items on a list. A longer list in an adopted database can still be read and shortened. */
export const MAX_ITEMS = 10_000

/** The field names, labels and limits of the legacy item form. tables.ts names the matching columns. */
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

/** The legacy form for adding an item, with a whole quantity and no unit. `operation` is its idempotency key. */
export const legacyItemForm = defineForm(legacyItemSchema, { hidden: ['operation'] })

const itemFieldsSchema = Type.Object({
  type: legacyItemSchema.properties.type,
  /** The limits apply to the quantity as entered, not to its thousandths. */
  thousandths: integerField({
    field: 'quantity',
    label: 'label.quantity',
    minimum: 1 / QUANTITY_SCALE,
    maximum: MAX_QUANTITY,
    errorKey: 'field.amount'
  }),
  unit: optionalTextField({ label: 'label.unit', maxLength: MAX_UNIT_LENGTH }),
  /** Empty for an item that can be bought anywhere. */
  shop: optionalTextField({ field: 'local', label: 'label.shop' }),
  note: legacyItemSchema.properties.note
})
const customParsers = { thousandths: parseQuantityField, unit: parseUnitField }

/** The form for adding or editing one item in separate fields, with a decimal quantity and a unit. */
export const itemFieldsForm = defineForm(itemFieldsSchema, { hidden: ['operation'], validators: customParsers })

/**
 * The form for entering items as free text, one per line. The parser in quick-entry/ enforces the limits for each line.
 */
export const quickEntryForm = defineForm(
  Type.Object({ entry: customTextField({ label: 'quick.label', multiline: true }) })
)
