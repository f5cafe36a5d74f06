import Type from 'typebox'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { buildRecordFromItemFields } from '../../model/items/fields.ts'
import { optionalTimingSchemas } from '../../model/items/timing-json.ts'

const MAX_PAGE_SIZE = 100

const removedItemSchema = Type.Object(
  {
    id: Type.String({ description: 'The id that it had.' }),
    removed: Type.Boolean({ const: true, description: 'It is no longer on the list.' })
  },
  { $id: 'RemovedItem', description: 'An item that was removed.', examples: [{ id: '17', removed: true }] }
)
const changesSinceSchema = Type.Object(
  {
    version: Type.Integer({ description: 'The current version of the list. Send it as `since` next time.' }),
    full: Type.Boolean({
      description: 'Whether these are all the items of the list. If so, the client should discard any others.'
    }),
    items: Type.Array(Type.Union([createSchemaRef('Item'), createSchemaRef('RemovedItem')]), {
      description: 'The items that were touched since, as they are now; those that are gone have `removed`.'
    })
  },
  { $id: 'Changes', description: 'What happened to a list since a version.' }
)
export const changesSinceQuerySchema = Type.Object(
  {
    since: Type.Optional(
      Type.Integer({
        minimum: 0,
        description: 'The version that the client has. If it is missing, too old or unknown, all items are returned.'
      })
    )
  },
  { additionalProperties: false }
)

/** Only the fields' types: the history of an adopted database may hold values outside today's limits. */
const unconstrainedFieldSchemas = buildRecordFromItemFields((_key, { apiName, apiSchema }) => [
  apiName,
  Type.Optional(Type.Unsafe({ type: (apiSchema as { type: unknown }).type }))
])
const itemFieldsSchema = Type.Object(
  {
    ...unconstrainedFieldSchemas,
    pricePer: Type.Optional(
      Type.Unsafe({ type: ['number', 'null'], description: 'Null for the default of the unit.' })
    ),
    aisleId: Type.Optional(Type.String()),
    ...optionalTimingSchemas,
    done: Type.Optional(Type.Boolean()),
    pictures: Type.Optional(Type.Array(Type.String(), { description: 'The ids of its pictures.' }))
  },
  { $id: 'Fields', description: 'Fields of an item.', examples: [{ quantity: 2 }] }
)
const roleOrNull = (description: string) =>
  Type.Union([Type.String({ enum: ['owner', 'writer', 'reader'] }), Type.Null()], { description })
const historyEntrySchema = Type.Object(
  {
    version: Type.Integer({ description: 'The number of the change.' }),
    kind: Type.String({
      description:
        'What it did: `add`, `remove`, `tick`, `adjust`, `edit`, `picture`, `clear`, `move`, `copy`, `undo`, …'
    }),
    at: Type.String({ format: 'date-time', description: 'When.' }),
    who: Type.Union([Type.String(), Type.Null()], {
      description: 'The author’s name; null for a guest or a deleted account.'
    }),
    byGuest: Type.Optional(
      Type.Boolean({ description: 'Whether the change was made through a guest link, without an account.' })
    ),
    sharesHistory: Type.Optional(Type.Boolean({ description: 'Whether `member` was given the earlier history.' })),
    canUndo: Type.Boolean({ description: 'Whether it may be undone, unless something else happened meanwhile.' }),
    undoneBy: Type.Union([Type.Integer(), Type.Null()], {
      description: 'The version of the change that undid this one.'
    }),
    undoes: Type.Optional(Type.Integer({ description: 'The version of the change that this one undid.' })),
    member: Type.Optional(
      Type.Object(
        {
          id: Type.String({ description: 'The id of the member.' }),
          name: Type.Union([Type.String(), Type.Null()], { description: 'The name; null for a deleted account.' }),
          before: roleOrNull('The earlier role; null if the member joined.'),
          after: roleOrNull('The new role; null if the member left or was removed.')
        },
        { description: 'Whose membership changed, if the kind is `member`.' }
      )
    ),
    items: Type.Array(
      Type.Object({
        id: Type.String({ description: 'The item.' }),
        before: Type.Union([createSchemaRef('Fields'), Type.Null()], {
          description: 'What it was; null where it was not there.'
        }),
        after: Type.Union([createSchemaRef('Fields'), Type.Null()], {
          description: 'What it became; null where it is gone.'
        })
      }),
      { description: 'What it did to which items.' }
    )
  },
  { $id: 'HistoryEntry', description: 'A change of a list.' }
)
const historySchema = Type.Object(
  {
    changes: Type.Array(createSchemaRef('HistoryEntry'), { description: 'The latest first.' }),
    next: Type.Union([Type.String(), Type.Null()], {
      description: 'The path of the page of older ones; null on the last.'
    })
  },
  { $id: 'History', description: 'What happened to a list, for a year back.' }
)
export const historyQuerySchema = Type.Object(
  {
    limit: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: MAX_PAGE_SIZE,
        default: 50,
        description: 'Changes on a page; fewer if they are large.'
      })
    ),
    before: Type.Optional(Type.Integer({ minimum: 1, description: 'Those before this version.' }))
  },
  { additionalProperties: false }
)
export const undoSinceVersionBodySchema = Type.Object(
  {
    since: Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'The version to revert the list to.'
    })
  },
  {
    $id: 'UndoSince',
    additionalProperties: false,
    description: 'What to go back to.',
    examples: [{ since: 12 }]
  }
)
export const listChangePathParamsSchema = Type.Object({
  version: Type.String({ description: 'The number of a change.', examples: ['12'] })
})

/** The history schemas that the OpenAPI document lists as named components. */
export const historyOpenApiSchemas = [
  removedItemSchema,
  changesSinceSchema,
  itemFieldsSchema,
  historyEntrySchema,
  historySchema,
  undoSinceVersionBodySchema
]
