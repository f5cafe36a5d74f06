// An item's editable fields. Forms, the API, edits, merging, the history and exports all derive from this table.
// CONTRIBUTING.md has the steps for adding a field.

import Type, { type Static, type TSchema } from 'typebox'
import type { Language, MessageKey } from '../../i18n/index.ts'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import {
  defineForm,
  type FormFieldJsonSchema,
  integerField,
  multilineField,
  optionalTextField,
  textField
} from '../../shared/form-schema.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { AISLES } from '../aisles/aisle.ts'
import { type AisleNames, getBuiltInAisle, isAisleId } from '../aisles/item-aisle.ts'
import { formatAisle } from '../aisles/labels.ts'
import {
  formatQuantity,
  MAX_QUANTITY,
  MAX_UNIT_LENGTH,
  parseQuantityField,
  QUANTITY_SCALE,
  toThousandths
} from '../amounts/quantity.ts'
import { parseUnitField } from '../amounts/standard-units.ts'
import type { NamedAmount } from '../amounts/units.ts'
import { MAX_NOTE_LENGTH, MAX_RENDERED_NOTE_LENGTH } from '../limits.ts'
import { type ItemFieldMergeRule, keepExistingOnMerge, mergeAisles, mergeShops } from '../merging/field-rules.ts'
import {
  centsToJson,
  DEFAULT_SHELF_UNIT,
  formatPriceNumber,
  getPricePer,
  type ItemPrice,
  MAX_PRICE,
  parsePriceField,
  SHELF_UNITS,
  type ShelfPrice
} from '../prices/price.ts'
import { isNoteTooLong } from '../row/columns.ts'

/** The fields of an item that a user sets directly. Each is a column of the table `items`. */
export type EditableItem = NamedAmount & ItemPrice & ShelfPrice & { shop: string; note: string; aisle: string }
export type ItemFieldKey = keyof EditableItem
export type ItemFieldValue = EditableItem[ItemFieldKey]

/** Describes one editable field of an item, whose stored value has the type `V`. */
interface FieldSpec<V> {
  /** The value of a new item that was sent without the field. Undefined makes the field required. */
  default: V | undefined
  /** The form input: its name, label and limits. The limits are also enforced on API requests and imports. */
  form: FormFieldJsonSchema & { field: string }
  /** Parses a form value, if the limits in `form` are not enough. */
  parse?(raw: unknown): FieldValidationResult<V>
  /** Formats the value for forms, the history and CSV files. Not needed for text. */
  format?(value: V, language: Language, aisleNames?: AisleNames): string
  /** Set if forms offer a choice of values, and so submit the value itself rather than its formatted text. */
  isChoice?: true
  /** The member's name in the API and in JSON exports. */
  apiName: string
  /** The member's JSON Schema in the API, with its description and an example. */
  apiSchema: TSchema
  apiExample: unknown
  /** Convert between the stored value and the API's, if the two differ. */
  toJson?(value: V, item: Partial<EditableItem>): unknown
  fromJson?(json: unknown): FieldValidationResult<V>
  /** Combines the values of two merged items. Null for the amount, the note and the price, whose fields are merged together. */
  merge: ItemFieldMergeRule<V> | null
  /** Describes an edit in the history, with `{before}` and `{after}`. Null for the two parts of the amount. */
  historyText: MessageKey | null
  /** The field's name in a message about it. Its title in CSV files is in `COLUMN_TITLES`. */
  shortLabel: MessageKey
}

function parseJsonQuantity(quantity: unknown): FieldValidationResult<number> {
  const value = toThousandths(Number(quantity))
  return value ? { value } : createFieldErrorResult('field.amount', { max: MAX_QUANTITY })
}

const renderedNoteForm = defineForm(
  Type.Object({ note: multilineField({ label: 'label.note', maxLength: MAX_RENDERED_NOTE_LENGTH }) })
)

/** A client may send a note back with the lines that show the item's amounts. */
function parseNote(raw: unknown): FieldValidationResult<string> {
  const result = renderedNoteForm.checkField('note', raw)
  const isTooLong = result.error ? result.error.key === 'field.tooLong' : isNoteTooLong(String(result.value))
  return isTooLong
    ? createFieldErrorResult('field.tooLong', { max: MAX_NOTE_LENGTH })
    : (result as FieldValidationResult<string>)
}

const createPriceInput = (field: string, label: MessageKey) =>
  integerField({ field, label, default: '', minimum: 0, maximum: MAX_PRICE, errorKey: 'field.price' })

const formatPrice = (cents: number | null, language: Language): string =>
  cents === null ? '' : formatPriceNumber(cents, language)

/** Every editable field of an item, in the order of forms and API responses. */
export const ITEM_FIELDS = {
  name: {
    default: undefined,
    form: textField({ field: 'product_type', label: 'label.type' }),
    apiName: 'name',
    apiSchema: Type.String({ minLength: 1, maxLength: MAX_TEXT_FIELD_LENGTH, description: 'What to buy.' }),
    apiExample: 'Laranjas',
    merge: keepExistingOnMerge,
    historyText: 'history.field.type',
    shortLabel: 'file.column.name'
  },
  thousandths: {
    default: QUANTITY_SCALE,
    // The limits apply to the quantity as entered, not to its thousandths.
    form: integerField({
      field: 'quantity',
      label: 'label.quantity',
      minimum: 1 / QUANTITY_SCALE,
      maximum: MAX_QUANTITY,
      errorKey: 'field.amount'
    }),
    parse: parseQuantityField,
    format: formatQuantity,
    apiName: 'quantity',
    apiSchema: Type.Number({
      exclusiveMinimum: 0,
      maximum: MAX_QUANTITY,
      description: 'The quantity, with up to three decimals.'
    }),
    apiExample: 1.5,
    toJson: (thousandths: number) => thousandths / QUANTITY_SCALE,
    fromJson: parseJsonQuantity,
    merge: null,
    historyText: null,
    shortLabel: 'file.column.quantity'
  },
  unit: {
    default: '',
    form: optionalTextField({ field: 'unit', label: 'label.unit', maxLength: MAX_UNIT_LENGTH }),
    parse: parseUnitField,
    apiName: 'unit',
    apiSchema: Type.String({
      maxLength: MAX_UNIT_LENGTH,
      description: `\`kg\`, \`g\`, \`l\`, \`ml\`, or a custom unit of up to ${MAX_UNIT_LENGTH} characters; empty for pieces.`
    }),
    apiExample: 'kg',
    merge: null,
    historyText: null,
    shortLabel: 'file.column.unit'
  },
  shop: {
    default: '',
    form: optionalTextField({ field: 'local', label: 'label.shop' }),
    apiName: 'shop',
    apiSchema: Type.String({ maxLength: MAX_TEXT_FIELD_LENGTH, description: 'Where to buy it; may be empty.' }),
    apiExample: 'Mercado',
    merge: mergeShops,
    historyText: 'history.field.shop',
    shortLabel: 'file.column.shop'
  },
  note: {
    default: '',
    form: multilineField({ field: 'note', label: 'label.note', maxLength: MAX_NOTE_LENGTH }),
    parse: parseNote,
    apiName: 'note',
    apiSchema: Type.String({
      maxLength: MAX_RENDERED_NOTE_LENGTH,
      description:
        `A free-text note of up to ${MAX_NOTE_LENGTH} characters, which may have several lines. After them, responses have a ` +
        'line for each further amount, such as `+ 3 tbsp`. If you send such a line back changed, the amount changes. If you ' +
        'leave it out, the amount stays.'
    }),
    apiExample: 'sem caroço',
    merge: null,
    historyText: 'history.field.note',
    shortLabel: 'file.column.note'
  },
  aisle: {
    // Stands for "not chosen". The item then gets the list's correction or a guess: see ../../lists/aisles/assign.ts.
    default: '',
    form: optionalTextField({ field: 'aisle', label: 'label.aisle' }),
    parse: (raw: unknown = ''): FieldValidationResult<string> =>
      raw === '' || isAisleId(raw)
        ? { value: raw }
        : createFieldErrorResult('field.aisle', { keys: AISLES.join(', ') }),
    format: formatAisle,
    isChoice: true,
    apiName: 'aisle',
    apiSchema: Type.String({
      enum: [...AISLES],
      description:
        'Where it is in a supermarket. An item added without one gets a guess, for which `Accept-Language` decides ' +
        'words that differ between languages. The list remembers a changed aisle for that name.'
    }),
    apiExample: 'produce',
    toJson: getBuiltInAisle,
    merge: mergeAisles,
    historyText: 'history.field.aisle',
    shortLabel: 'file.column.aisle'
  },
  price: {
    default: null,
    form: createPriceInput('price', 'label.price'),
    parse: (raw: unknown) => parsePriceField(raw),
    format: formatPrice,
    apiName: 'price',
    apiSchema: Type.Unsafe<number | null>({
      type: ['number', 'null'],
      description:
        `The price of \`pricePer\` in the list's currency, from 0 to ${MAX_PRICE} with up to two decimals; null for ` +
        'none. An item added without this member gets its last price on the list.'
    }),
    apiExample: 1.99,
    toJson: centsToJson,
    merge: null,
    historyText: 'history.field.price',
    shortLabel: 'file.column.price'
  },
  pricePer: {
    default: null,
    form: integerField({
      field: 'price_per',
      label: 'label.pricePer',
      default: '',
      minimum: 1 / QUANTITY_SCALE,
      maximum: MAX_QUANTITY,
      errorKey: 'field.amount'
    }),
    parse: (raw: unknown = ''): FieldValidationResult<number | null> =>
      typeof raw === 'string' && raw.trim() === '' ? { value: null } : parseQuantityField(raw),
    format: (thousandths: number | null, language: Language) =>
      thousandths === null ? '' : formatQuantity(thousandths, language),
    apiName: 'pricePer',
    apiSchema: Type.Number({
      exclusiveMinimum: 0,
      maximum: MAX_QUANTITY,
      description: "The quantity, in the item's unit, that `price` buys. By default 1, or 1000 for `g` and `ml`."
    }),
    apiExample: 1,
    toJson: (pricePer: number | null, { unit = '' }: Partial<EditableItem>) =>
      getPricePer({ pricePer, unit }) / QUANTITY_SCALE,
    fromJson: parseJsonQuantity,
    merge: null,
    historyText: 'history.field.pricePer',
    shortLabel: 'file.column.pricePer'
  },
  shelfPrice: {
    default: null,
    form: createPriceInput('shelf_price', 'label.shelfPrice'),
    parse: (raw: unknown) => parsePriceField(raw),
    format: formatPrice,
    apiName: 'shelfPrice',
    apiSchema: Type.Unsafe<number | null>({
      type: ['number', 'null'],
      description:
        'The price of one `shelfUnit`, for an item that has no weight or volume yet. It gives no total, and moves to ' +
        '`price` when the item gets a related unit. Null removes it. Responses omit it, and `shelfUnit`, if there is none.'
    }),
    apiExample: undefined,
    toJson: centsToJson,
    merge: null,
    historyText: 'history.field.shelfPrice',
    shortLabel: 'file.column.shelfPrice'
  },
  shelfUnit: {
    default: DEFAULT_SHELF_UNIT,
    form: optionalTextField({ field: 'shelf_unit', label: 'label.shelfUnit' }),
    parse: (raw: unknown): FieldValidationResult<string> => {
      const value = SHELF_UNITS.find(unit => unit === (raw || DEFAULT_SHELF_UNIT))
      return value ? { value } : createFieldErrorResult('field.invalid')
    },
    apiName: 'shelfUnit',
    apiSchema: Type.String({ enum: [...SHELF_UNITS], description: 'The unit of `shelfPrice`; by default `kg`.' }),
    apiExample: undefined,
    merge: null,
    historyText: 'history.field.shelfUnit',
    shortLabel: 'file.column.shelfUnit'
  }
} as const satisfies { [K in ItemFieldKey]: FieldSpec<EditableItem[K]> }

export const ITEM_FIELD_KEYS = Object.keys(ITEM_FIELDS) as ItemFieldKey[]

/** The fields of release 1.0, which every client knows. This list never grows. */
export const V1_ITEM_FIELD_KEYS = ['name', 'thousandths', 'unit', 'shop', 'note'] as const

/** The fields added after release 1.0. An older page, client or stored change lacks them. */
export const POST_V1_ITEM_FIELD_KEYS = ITEM_FIELD_KEYS.filter(key => !V1_ITEM_FIELD_KEYS.some(v1Key => v1Key === key))

/**
 * An item's fields as a client sent them: those of release 1.0, and only those later fields that were in the request.
 */
export type SubmittedItemFields = Pick<EditableItem, (typeof V1_ITEM_FIELD_KEYS)[number]> & Partial<EditableItem>

/** The fields that responses and exports have only with a shelf price. */
export type ShelfPriceField = keyof ShelfPrice

export const isShelfPriceField = (key: string): key is ShelfPriceField => key === 'shelfPrice' || key === 'shelfUnit'

type AllFieldsJson = {
  -readonly [K in ItemFieldKey as (typeof ITEM_FIELDS)[K]['apiName']]: Static<(typeof ITEM_FIELDS)[K]['apiSchema']>
}

/** An item's fields under their API names, with their API types. */
export type ItemFieldsJson = Omit<AllFieldsJson, ShelfPriceField> & Partial<Pick<AllFieldsJson, ShelfPriceField>>

export const getItemFieldSpec = (key: ItemFieldKey): FieldSpec<ItemFieldValue> =>
  ITEM_FIELDS[key] as FieldSpec<ItemFieldValue>

/** Builds an object with one entry for each field. `toEntry` may return undefined to leave a field out. */
export const buildRecordFromItemFields = <T>(
  toEntry: (key: ItemFieldKey, spec: FieldSpec<ItemFieldValue>) => [name: string, value: T] | undefined
): Record<string, T> =>
  Object.fromEntries(
    ITEM_FIELD_KEYS.map(key => toEntry(key, getItemFieldSpec(key))).filter(entry => entry !== undefined)
  )

/** Returns exactly the editable fields of `item`, with the default for each one that it lacks. */
export const withItemFieldDefaults = (item: Pick<EditableItem, 'name'> & Partial<EditableItem>): EditableItem =>
  buildRecordFromItemFields((key, spec) => [key, item[key] === undefined ? spec.default : item[key]]) as Pick<
    EditableItem,
    ItemFieldKey
  >

/** Formats a field's value as a user reads and types it. */
export const formatItemFieldValue = (
  key: ItemFieldKey,
  value: ItemFieldValue,
  language: Language,
  aisleNames?: AisleNames
): string => getItemFieldSpec(key).format?.(value, language, aisleNames) ?? String(value ?? '')

/** Returns a field's value as its form input holds it. */
export const toItemFormValue = (key: ItemFieldKey, value: ItemFieldValue, language: Language): string =>
  getItemFieldSpec(key).isChoice ? String(value) : formatItemFieldValue(key, value, language)

/** Converts fields to their API names and values. The result has the fields that `item` has, but no empty shelf price. */
export function itemFieldsToApiJson(item: EditableItem): ItemFieldsJson
export function itemFieldsToApiJson(item: Partial<EditableItem>): Partial<ItemFieldsJson>
export function itemFieldsToApiJson(item: Partial<EditableItem>): Partial<ItemFieldsJson> {
  return buildRecordFromItemFields((key, { apiName, toJson }) => {
    if (item.shelfPrice === null && isShelfPriceField(key)) return undefined
    const value = item[key]
    return value === undefined ? undefined : [apiName, toJson ? toJson(value, item) : value]
  })
}
