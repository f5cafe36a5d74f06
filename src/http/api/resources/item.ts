import type { FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import type { ListId } from '../../../lists/access.ts'
import { type ItemRef, isItemId, parseId } from '../../../lists/ids.ts'
import { MAX_QUANTITY, MAX_UNIT_LENGTH, parseUnitField, QUANTITY_SCALE } from '../../../lists/items/quantity.ts'
import type { ChangeApplied, Item, ItemEdits, ItemService, NewItem } from '../../../lists/items/service.ts'
import { MAX_NOTE_LENGTH } from '../../../lists/quick-entry/entries.ts'
import { type FieldError, failField } from '../../../shared/field-error.ts'
import { hasControlCharacters, hasVisibleCharacters, MAX_TEXT_LENGTH, stripInvisible } from '../../../shared/text.ts'
import { logSecurityEvent } from '../../logging/security-log.ts'
import { invalidFieldsProblem, Problem } from '../problem.ts'
import { picturesFieldSchema, toPicturesJson } from './picture.ts'

/** Items as programs have them: what requests and answers may hold, and how it is read and written. */

const QUANTITY_DESCRIPTION = 'How much, with up to three decimals.'
const fields = {
  name: Type.String({ minLength: 1, maxLength: MAX_TEXT_LENGTH, description: 'What to buy.' }),
  quantity: Type.Number({
    exclusiveMinimum: 0,
    maximum: MAX_QUANTITY,
    description: QUANTITY_DESCRIPTION
  }),
  unit: Type.String({
    maxLength: MAX_UNIT_LENGTH,
    description: `\`kg\`, \`g\`, \`l\`, \`ml\`, or a word of one’s own of up to ${MAX_UNIT_LENGTH} characters; empty for pieces.`
  }),
  shop: Type.String({ maxLength: MAX_TEXT_LENGTH, description: 'Where to buy it; may be empty.' }),
  note: Type.String({ maxLength: MAX_NOTE_LENGTH, description: 'What else to know of it, in any number of lines.' })
}
export const itemIdConstraints = {
  maxLength: 43,
  pattern: '^[0-9]*[A-Za-z_-][A-Za-z0-9_-]*$',
  examples: ['0f8fad5b-d9cb-469f-a165-70867728950e']
}

export const EXAMPLE_ITEM = {
  id: '0f8fad5b-d9cb-469f-a165-70867728950e',
  name: 'Laranjas',
  quantity: 1.5,
  unit: 'kg',
  shop: 'Mercado',
  note: 'sem caroço'
}

export const itemJsonSchema = Type.Object(
  {
    id: Type.String({ description: 'Chosen by the program that added it, or else made here.' }),
    ...fields,
    done: Type.Boolean({ description: 'Whether it is ticked off.' }),
    doneAt: Type.Union([Type.String({ format: 'date-time' }), Type.Null()], {
      description: 'When it was ticked off; null while it is to buy.'
    }),
    pictures: picturesFieldSchema,
    version: Type.Integer({ description: 'The number of the change of its list that last touched it.' })
  },
  {
    $id: 'Item',
    description: 'An item of a list.',
    examples: [{ ...EXAMPLE_ITEM, done: false, doneAt: null, pictures: [], version: 12 }]
  }
)

export const newItemSchema = Type.Object(
  {
    id: Type.Optional(
      Type.String({
        ...itemIdConstraints,
        description: 'Of the program’s own choice, such as a UUID; not a whole number. Without one it is made here.'
      })
    ),
    name: fields.name,
    quantity: Type.Optional({ ...fields.quantity, description: `${QUANTITY_DESCRIPTION} Without it: 1.` }),
    unit: Type.Optional(fields.unit),
    shop: Type.Optional(fields.shop),
    note: Type.Optional(fields.note)
  },
  { $id: 'NewItem', additionalProperties: false, description: 'An item to add.', examples: [EXAMPLE_ITEM] }
)

export const itemChangesSchema = Type.Object(
  {
    name: Type.Optional(fields.name),
    quantity: Type.Optional(fields.quantity),
    unit: Type.Optional(fields.unit),
    shop: Type.Optional(fields.shop),
    note: Type.Optional(fields.note),
    done: Type.Optional(Type.Boolean({ description: 'Whether it is ticked off: what it shall be, whatever it is.' }))
  },
  {
    $id: 'ItemChanges',
    additionalProperties: false,
    minProperties: 1,
    description: 'Fields of an item to set; the others stay.',
    examples: [{ done: true }]
  }
)

export const adjustmentSchema = Type.Object(
  {
    by: Type.Number({
      minimum: -MAX_QUANTITY,
      maximum: MAX_QUANTITY,
      description: 'What to add to the quantity, or with a minus to take away, with up to three decimals.'
    })
  },
  {
    $id: 'Adjustment',
    additionalProperties: false,
    description: 'More or less of an item: two programs that both add one make two.',
    examples: [{ by: 1 }]
  }
)

export type ItemJson = Static<typeof itemJsonSchema>
export type NewItemBody = Static<typeof newItemSchema>
export type ItemChangesBody = Static<typeof itemChangesSchema>
export type AdjustmentBody = Static<typeof adjustmentSchema>

/** By which an item is found: its number, or the name that a program gave it; undefined for what can be neither. */
export function parseItemRef(text: string): number | string | undefined {
  if (/^\d+$/.test(text)) return parseId(text)
  return text.length <= itemIdConstraints.maxLength && new RegExp(itemIdConstraints.pattern).test(text)
    ? text
    : undefined
}

export const getPublicItemId = ({ id: number, uid }: { id: number; uid: string | null }): string =>
  uid ?? String(number)

/** `list` is used in the addresses of the item's pictures. */
export const toItemJson = (item: Omit<Item, 'quantity'>, list: ListId): ItemJson => ({
  id: getPublicItemId(item),
  name: item.type,
  quantity: item.thousandths / QUANTITY_SCALE,
  unit: item.unit,
  shop: item.shop,
  note: item.note,
  done: item.doneAt !== null,
  doneAt: item.doneAt === null ? null : new Date(item.doneAt).toISOString(),
  pictures: toPicturesJson(item.pictures, list, getPublicItemId(item)),
  version: item.version
})

/** Whole thousandths; undefined where the number has more decimals than these. */
export function toThousandths(quantity: number): number | undefined {
  const thousandths = Math.round(quantity * QUANTITY_SCALE)
  return Math.abs(quantity * QUANTITY_SCALE - thousandths) < 1e-6 ? thousandths : undefined
}

type ItemFields = Omit<ItemChangesBody, 'done'>
type ItemFieldError = { field: keyof ItemFields; error: FieldError }

/** Checks what the schema cannot, and converts the given fields to their stored form. */
export function checkItemFields(body: ItemFields): { value: Partial<NewItem>; errors: ItemFieldError[] } {
  const errors: ItemFieldError[] = []
  const value: Partial<NewItem> = {}
  const checkText = (field: 'name' | 'shop', isRequired: boolean) => {
    const raw = body[field]
    if (raw === undefined) return undefined
    const text = hasControlCharacters(raw) ? raw : stripInvisible(raw).trim()
    if (hasControlCharacters(text)) errors.push({ field, ...failField('field.controlCharacters') })
    else if (!hasVisibleCharacters(text) && (isRequired || text !== ''))
      errors.push({ field, ...failField('field.required') })
    return text
  }
  const type = checkText('name', true)
  if (type !== undefined) value.type = type
  const shop = checkText('shop', false)
  if (shop !== undefined) value.shop = shop
  if (body.note !== undefined) {
    value.note = stripInvisible(body.note.replace(/\r\n?/g, '\n')).trim()
    if (hasControlCharacters(value.note.replaceAll('\n', '')))
      errors.push({ field: 'note', ...failField('field.controlCharacters') })
  }
  if (body.unit !== undefined) {
    const unit = parseUnitField(body.unit)
    if (unit.error) errors.push({ field: 'unit', error: unit.error })
    else value.unit = unit.value
  }
  if (body.quantity !== undefined) {
    const thousandths = toThousandths(body.quantity)
    if (!thousandths) errors.push({ field: 'quantity', ...failField('field.amount', { max: MAX_QUANTITY }) })
    else value.thousandths = thousandths
  }
  return { value, errors }
}

/** Converts fields to the edits that the rules take. */
export const toItemEdits = ({ type, thousandths, unit, shop, note }: Partial<NewItem>, done?: boolean): ItemEdits => ({
  ...(type !== undefined && { type: { value: type } }),
  ...(thousandths !== undefined && { thousandths: { value: thousandths } }),
  ...(unit !== undefined && { unit: { value: unit } }),
  ...(shop !== undefined && { shop: { value: shop } }),
  ...(note !== undefined && { note: { value: note } }),
  ...(done !== undefined && { done: { value: done } })
})

export const listParamsSchema = Type.Object({
  list: Type.String({ description: 'The id of a list, or `first` for the first one.', examples: ['first'] })
})
export const ITEMS_ROUTE = '/lists/:list/items'
export const ITEM_ROUTE = `${ITEMS_ROUTE}/:item`
export const LOCATION_HEADER = { Location: { type: 'string', description: 'Its path.' } }

export const itemParamsSchema = Type.Object({
  ...listParamsSchema.properties,
  item: Type.String({ description: 'The id of an item.', examples: ['0f8fad5b-d9cb-469f-a165-70867728950e'] })
})

/** The item that a path is about. @throws Problem not_found for what cannot be one */
export function getItemRef(request: FastifyRequest): ItemRef {
  const itemRef = parseItemRef((request.params as Static<typeof itemParamsSchema>).item)
  if (itemRef === undefined) throw new Problem('not_found')
  return itemRef
}

/** The answer does not tell what is not there from what is another's; the log does. */
export async function itemNotFoundProblem(
  request: FastifyRequest,
  itemService: ItemService,
  refs: readonly ItemRef[]
): Promise<Problem> {
  const ids = refs.filter(isItemId)
  const foreignId = await itemService.findForeignId(request.db, request.list.ownerId, ids)
  if (foreignId !== undefined) logSecurityEvent(request, 'refused.owner', { item: foreignId })
  return new Problem('not_found')
}

/** Fields of an item as they are stored. @throws Problem invalid; `at` is where in the body they are */
export function parseItemFields(body: Parameters<typeof checkItemFields>[0], pointer = ''): Partial<NewItem> {
  const { value, errors } = checkItemFields(body)
  if (errors.length === 0) return value
  throw invalidFieldsProblem(
    ...errors.map(({ field, error }) => ({ field, in: 'body', pointer: `${pointer}/${field}`, error }) as const)
  )
}

/** An item to add, as rules want it. */
export const parseNewItem = ({ id, ...body }: NewItemBody, pointer?: string): NewItem => ({
  ...{ unit: '', shop: '', note: '', thousandths: 1000 },
  ...(parseItemFields(body, pointer) as Pick<NewItem, 'type'>),
  ...(id !== undefined && { uid: id })
})

export const toChangeJson = ({ listId, version }: Pick<ChangeApplied, 'listId' | 'version'>) => ({
  list: String(listId),
  version
})
