import Type from 'typebox'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { MAX_LIST_NAME_LENGTH } from '../../model/limits.ts'

const IS_TEMPLATE_DESCRIPTION = 'Whether it is kept to fill other lists with.'
const HAS_AISLES_DESCRIPTION = 'Whether pages group its items by aisle.'

const nullableDateTime = (description: string) =>
  Type.Union([Type.String({ format: 'date-time' }), Type.Null()], { description })

const listProperties = {
  id: Type.String({ description: 'The id used in paths.' }),
  name: Type.String({ description: 'Empty for the first list until it is named.' }),
  version: Type.Integer({ description: 'The number of its latest change.' }),
  isFirst: Type.Boolean({ description: 'Whether it is the account’s first list, which is always there.' }),
  isTemplate: Type.Boolean({ description: IS_TEMPLATE_DESCRIPTION }),
  hasAisles: Type.Boolean({ description: HAS_AISLES_DESCRIPTION }),
  currency: Type.String({
    description:
      'The ISO 4217 code of its prices. Until it has a price or a currency is set, that of the locale in `Accept-Language`.'
  }),
  putAwayAt: nullableDateTime('When it was archived; null while it is in use.')
}
const EXAMPLE = {
  id: '7',
  name: 'Festa',
  version: 12,
  isFirst: false,
  isTemplate: false,
  hasAisles: true,
  currency: 'EUR',
  putAwayAt: null
}

const listSchema = Type.Object(
  {
    ...listProperties,
    open: Type.Integer({ description: 'Items that are to buy.' }),
    done: Type.Integer({ description: 'Items that are ticked off.' }),
    role: Type.String({
      enum: ['owner', 'writer', 'reader'],
      description: 'What the account may do with it: `reader` reads, `writer` changes what is on it, `owner` all.'
    })
  },
  {
    $id: 'List',
    description: 'A list that the account may use: its own, or one that is shared with it.',
    examples: [{ ...EXAMPLE, open: 3, done: 1, role: 'owner' }]
  }
)
const removedListSchema = Type.Object(
  { ...listProperties, removedAt: Type.String({ format: 'date-time', description: 'When it was removed.' }) },
  {
    $id: 'RemovedList',
    description: 'A list that was removed and can be restored.',
    examples: [{ ...EXAMPLE, removedAt: '2026-11-26T18:30:00.000Z' }]
  }
)
const listsSchema = Type.Object(
  { lists: Type.Array(createSchemaRef('List'), { description: 'The first list first.' }) },
  { $id: 'Lists', description: 'All lists of the account.' }
)
const removedListsSchema = Type.Object(
  { lists: Type.Array(createSchemaRef('RemovedList'), { description: 'The latest first.' }) },
  { $id: 'RemovedLists', description: 'Lists that can be restored.' }
)
const name = Type.String({ minLength: 1, maxLength: MAX_LIST_NAME_LENGTH, description: 'What it is called.' })
export const newListSchema = Type.Object(
  { name, isTemplate: Type.Optional(Type.Boolean({ description: IS_TEMPLATE_DESCRIPTION })) },
  { $id: 'NewList', additionalProperties: false, description: 'A list to make.', examples: [{ name: 'Festa' }] }
)
export const listUpdateSchema = Type.Object(
  {
    name: Type.Optional(name),
    isTemplate: Type.Optional(Type.Boolean({ description: IS_TEMPLATE_DESCRIPTION })),
    hasAisles: Type.Optional(Type.Boolean({ description: HAS_AISLES_DESCRIPTION })),
    currency: Type.Optional(
      Type.String({ description: 'An ISO 4217 code, such as `EUR`. Changing it converts no price.' })
    ),
    isPutAway: Type.Optional(Type.Boolean({ description: 'Whether it is archived.' }))
  },
  {
    $id: 'ListChanges',
    additionalProperties: false,
    minProperties: 1,
    maxProperties: 1,
    description: 'What to set of a list: one thing at a time, as each is a change of its own.',
    examples: [{ name: 'Festa do João' }]
  }
)

/** The list schemas that the OpenAPI document lists as named components. */
export const listOpenApiSchemas = [
  listSchema,
  removedListSchema,
  listsSchema,
  removedListsSchema,
  newListSchema,
  listUpdateSchema
]
