import Type from 'typebox'
import { formOf, line, lines, optionalLine, ownText, whole } from '../../shared/form-schema.ts'
import { MAX_NOTE } from '../quick-entry/entries.ts'
import { MAX_QUANTITY, MAX_UNIT, ONE, readQuantity, readUnit } from './quantity.ts'

/** Items a list may have. An adopted list that is longer can still be read and shortened. */
export const MAX_ITEMS = 10_000

/** The names, labels and limits of an item's fields. tables.ts names their columns. */
export const itemSchema = Type.Object({
  type: line({ field: 'product_type', json: 'tipo', label: 'label.type' }),
  quantity: whole({
    json: 'quantidade',
    label: 'label.quantity',
    minimum: 1,
    maximum: MAX_QUANTITY,
    wrong: 'field.quantity'
  }),
  shop: line({ field: 'local', json: 'local', label: 'label.shop' }),
  note: lines({ label: 'label.note', maxLength: MAX_NOTE })
})

/** The form that adds; `operation` is its idempotency key. */
export const itemForm = formOf(itemSchema, { hidden: ['operation'] })

const entrySchema = Type.Object({
  type: itemSchema.properties.type,
  /** The limits apply to the typed quantity, not to its thousandths. */
  thousandths: whole({
    field: 'quantity',
    label: 'label.quantity',
    minimum: 1 / ONE,
    maximum: MAX_QUANTITY,
    wrong: 'field.amount'
  }),
  unit: optionalLine({ label: 'label.unit', maxLength: MAX_UNIT }),
  /** What can be bought anywhere has none. */
  shop: optionalLine({ field: 'local', label: 'label.shop' }),
  note: itemSchema.properties.note
})
const own = { thousandths: readQuantity, unit: readUnit }

/** The form of one item in fields, with decimals and a unit: to add it, and to change it. */
export const entryForm = formOf(entrySchema, { hidden: ['operation'], own })

/** Items as one writes them, a line each; quick-entry/ reads them, and has its limits for each line. */
export const quickForm = formOf(Type.Object({ entry: ownText({ label: 'quick.label', multiline: true }) }))
