import type { FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import type { ListId } from '../../../lists/access.ts'
import { type ItemRef, isId, parseId } from '../../../lists/ids.ts'
import { MAX_QUANTITY, MAX_UNIT, ONE, readUnit } from '../../../lists/items/quantity.ts'
import type { Carts, Done, Edits, Item, NewItem } from '../../../lists/items/service.ts'
import { MAX_NOTE } from '../../../lists/quick-entry/entries.ts'
import { type FieldError, fail } from '../../../shared/field-error.ts'
import { hasControl, isVisible, MAX_TEXT, withoutUnseen } from '../../../shared/text.ts'
import { logSecurity } from '../../logging/security-log.ts'
import { invalid, Problem } from '../problem.ts'
import { picturesAsJson, picturesField } from './picture.ts'

/** Items as programs have them: what requests and answers may hold, and how it is read and written. */

const QUANTITY = 'How much, with up to three decimals.'
const fields = {
  name: Type.String({ minLength: 1, maxLength: MAX_TEXT, description: 'What to buy.' }),
  quantity: Type.Number({
    exclusiveMinimum: 0,
    maximum: MAX_QUANTITY,
    description: QUANTITY
  }),
  unit: Type.String({
    maxLength: MAX_UNIT,
    description: `\`kg\`, \`g\`, \`l\`, \`ml\`, or a word of one’s own of up to ${MAX_UNIT} characters; empty for pieces.`
  }),
  shop: Type.String({ maxLength: MAX_TEXT, description: 'Where to buy it; may be empty.' }),
  note: Type.String({ maxLength: MAX_NOTE, description: 'What else to know of it, in any number of lines.' })
}
export const itemIdRules = {
  maxLength: 43,
  pattern: '^[0-9]*[A-Za-z_-][A-Za-z0-9_-]*$',
  examples: ['0f8fad5b-d9cb-469f-a165-70867728950e']
}

export const EXAMPLE = {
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
    pictures: picturesField,
    version: Type.Integer({ description: 'The number of the change of its list that last touched it.' })
  },
  {
    $id: 'Item',
    description: 'An item of a list.',
    examples: [{ ...EXAMPLE, done: false, doneAt: null, pictures: [], version: 12 }]
  }
)

export const newItemSchema = Type.Object(
  {
    id: Type.Optional(
      Type.String({
        ...itemIdRules,
        description: 'Of the program’s own choice, such as a UUID; not a whole number. Without one it is made here.'
      })
    ),
    name: fields.name,
    quantity: Type.Optional({ ...fields.quantity, description: `${QUANTITY} Without it: 1.` }),
    unit: Type.Optional(fields.unit),
    shop: Type.Optional(fields.shop),
    note: Type.Optional(fields.note)
  },
  { $id: 'NewItem', additionalProperties: false, description: 'An item to add.', examples: [EXAMPLE] }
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
  return text.length <= itemIdRules.maxLength && new RegExp(itemIdRules.pattern).test(text) ? text : undefined
}

export const itemIdOf = ({ id: number, uid }: { id: number; uid: string | null }): string => uid ?? String(number)

/** `list` is used in the addresses of the item's pictures. */
export const itemAsJson = (item: Omit<Item, 'quantity'>, list: ListId): ItemJson => ({
  id: itemIdOf(item),
  name: item.type,
  quantity: item.thousandths / ONE,
  unit: item.unit,
  shop: item.shop,
  note: item.note,
  done: item.doneAt !== null,
  doneAt: item.doneAt === null ? null : new Date(item.doneAt).toISOString(),
  pictures: picturesAsJson(item.pictures, list, itemIdOf(item)),
  version: item.version
})

/** Whole thousandths; undefined where the number has more decimals than these. */
export function toThousandths(quantity: number): number | undefined {
  const whole = Math.round(quantity * ONE)
  return Math.abs(quantity * ONE - whole) < 1e-6 ? whole : undefined
}

type Content = Omit<ItemChangesBody, 'done'>
type WrongContent = { field: keyof Content; error: FieldError }

/** Checks what the schema cannot, and converts the given fields to their stored form. */
export function readContent(body: Content): { value: Partial<NewItem>; wrong: WrongContent[] } {
  const wrong: WrongContent[] = []
  const value: Partial<NewItem> = {}
  const line = (field: 'name' | 'shop', isRequired: boolean) => {
    const given = body[field]
    if (given === undefined) return undefined
    const text = hasControl(given) ? given : withoutUnseen(given).trim()
    if (hasControl(text)) wrong.push({ field, ...fail('field.controlCharacters') })
    else if (!isVisible(text) && (isRequired || text !== '')) wrong.push({ field, ...fail('field.required') })
    return text
  }
  const type = line('name', true)
  if (type !== undefined) value.type = type
  const shop = line('shop', false)
  if (shop !== undefined) value.shop = shop
  if (body.note !== undefined) {
    value.note = withoutUnseen(body.note.replace(/\r\n?/g, '\n')).trim()
    if (hasControl(value.note.replaceAll('\n', ''))) wrong.push({ field: 'note', ...fail('field.controlCharacters') })
  }
  if (body.unit !== undefined) {
    const unit = readUnit(body.unit)
    if (unit.error) wrong.push({ field: 'unit', error: unit.error })
    else value.unit = unit.value
  }
  if (body.quantity !== undefined) {
    const thousandths = toThousandths(body.quantity)
    if (!thousandths) wrong.push({ field: 'quantity', ...fail('field.amount', { max: MAX_QUANTITY }) })
    else value.thousandths = thousandths
  }
  return { value, wrong }
}

/** Converts fields to the edits that the rules take. */
export const editsOf = ({ type, thousandths, unit, shop, note }: Partial<NewItem>, done?: boolean): Edits => ({
  ...(type !== undefined && { type: { value: type } }),
  ...(thousandths !== undefined && { thousandths: { value: thousandths } }),
  ...(unit !== undefined && { unit: { value: unit } }),
  ...(shop !== undefined && { shop: { value: shop } }),
  ...(note !== undefined && { note: { value: note } }),
  ...(done !== undefined && { done: { value: done } })
})

export const listParams = Type.Object({
  list: Type.String({ description: 'The id of a list, or `first` for the first one.', examples: ['first'] })
})
export const ITEMS = '/lists/:list/items'
export const ITEM = `${ITEMS}/:item`
export const LOCATION = { Location: { type: 'string', description: 'Its path.' } }

export const itemParams = Type.Object({
  ...listParams.properties,
  item: Type.String({ description: 'The id of an item.', examples: ['0f8fad5b-d9cb-469f-a165-70867728950e'] })
})

/** The item that a path is about. @throws Problem not_found for what cannot be one */
export function itemOf(request: FastifyRequest): ItemRef {
  const found = parseItemRef((request.params as Static<typeof itemParams>).item)
  if (found === undefined) throw new Problem('not_found')
  return found
}

/** The answer does not tell what is not there from what is another's; the log does. */
export async function notThere(request: FastifyRequest, carts: Carts, refs: readonly ItemRef[]): Promise<Problem> {
  const ids = refs.filter(isId)
  const foreign = await carts.findForeign(request.db, request.list.ownerId, ids)
  if (foreign !== undefined) logSecurity(request, 'refused.owner', { item: foreign })
  return new Problem('not_found')
}

/** Fields of an item as they are stored. @throws Problem invalid; `at` is where in the body they are */
export function contentIn(body: Parameters<typeof readContent>[0], at = ''): Partial<NewItem> {
  const { value, wrong } = readContent(body)
  if (wrong.length === 0) return value
  throw invalid(...wrong.map(({ field, error }) => ({ field, in: 'body', pointer: `${at}/${field}`, error }) as const))
}

/** An item to add, as rules want it. */
export const newItemIn = ({ id, ...body }: NewItemBody, at?: string): NewItem => ({
  ...{ unit: '', shop: '', note: '', thousandths: 1000 },
  ...(contentIn(body, at) as Pick<NewItem, 'type'>),
  ...(id !== undefined && { uid: id })
})

export const asChange = ({ listId, version }: Pick<Done, 'listId' | 'version'>) => ({ list: String(listId), version })
