import Type from 'typebox'
import { EXPORT_FORMATS } from '../../formats/writers/write.ts'
import { aisleIdSchema, itemFieldSchemas, needsSchema, OPENAPI_EXAMPLE_ITEM } from '../../http/api/resources/item.ts'
import { remarkSchema } from '../../http/api/resources/remark.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { optionalTimingSchemas } from '../../model/items/timing-json.ts'
import { MAX_IMPORT_MB, MAX_IMPORTED_EXPORT_MB, MAX_ITEMS_PER_LIST, MAX_LIST_NAME_LENGTH } from '../../model/limits.ts'

const remarkProperties = {
  unread: Type.Array(remarkSchema, {
    description: 'Lines that were left out, and the hidden rows, columns and sheets of a workbook.'
  }),
  doubts: Type.Array(remarkSchema, { description: 'Lines that may mean something else.' })
}
const { id: _, ...exampleItem } = OPENAPI_EXAMPLE_ITEM

const settingsSchema = Type.Object(
  {
    aisles: Type.Array(Type.Object({ id: aisleIdSchema, name: Type.String() }), {
      description: 'Own aisles, and renamed built-in ones. An import matches them by name, and chooses new ids.'
    }),
    aisleOrders: Type.Array(
      Type.Object({
        shop: Type.String({ description: 'Empty for all shops.' }),
        aisles: Type.Array(aisleIdSchema, { description: 'In walking order.' }),
        isSet: Type.Boolean({ description: 'False if the order was learned.' })
      })
    )
  },
  { description: 'Only for a list that has named or ordered its aisles, as in a JSON export.' }
)

const previewSchema = Type.Object(
  {
    lists: Type.Array(
      Type.Object({
        name: Type.String({ description: 'Empty if the file does not name the list.' }),
        isTemplate: Type.Boolean({ description: 'Whether the list is a template.' }),
        isArchived: Type.Optional(Type.Boolean({ description: 'Only for a list that is archived.' })),
        currency: Type.Optional(Type.String({ description: 'The ISO 4217 code of the prices, if the file names it.' })),
        settings: Type.Optional(settingsSchema),
        items: Type.Array(
          Type.Object({
            ...itemFieldSchemas,
            aisleId: Type.Optional(Type.String({ description: 'An own aisle in `settings`, or of the list in `to`.' })),
            done: Type.Boolean({ description: 'Whether it is ticked off.' }),
            ...optionalTimingSchemas,
            needs: needsSchema
          }),
          { description: 'In the order of the file.' }
        )
      })
    ),
    ...remarkProperties
  },
  {
    $id: 'ListsInFile',
    description: 'The parsed contents of a file. Nothing was stored.',
    examples: [
      {
        lists: [
          {
            name: 'Festa',
            isTemplate: false,
            items: [
              { ...exampleItem, done: false, needs: [{ recipe: null, amounts: [{ quantity: 1.5, unit: 'kg' }] }] }
            ]
          }
        ],
        unread: [],
        doubts: []
      }
    ]
  }
)
const importedSchema = Type.Object(
  { lists: Type.Array(createSchemaRef('List'), { description: 'In the order of the file.' }), ...remarkProperties },
  { $id: 'ImportedLists', description: 'The lists that were created from a file, or the one that received its items.' }
)
export const importOpenApiSchemas = [previewSchema, importedSchema]

export const importQuerySchema = Type.Object(
  {
    preview: Type.Optional(Type.String({ enum: ['true', 'false'], description: 'With `true` nothing is stored.' })),
    name: Type.Optional(
      Type.String({ maxLength: MAX_LIST_NAME_LENGTH, description: 'For lists that have no name in the file.' })
    ),
    to: Type.Optional(
      Type.String({
        description:
          'The id of an existing list, or `first`. All items are merged into it as one change, and no list is created. ' +
          'The `version` of the returned list identifies that change for an undo.'
      })
    ),
    decimal: Type.Optional(
      Type.String({
        enum: ['point', 'comma'],
        description: 'The decimal separator for ambiguous numbers such as `1.500` and `1,500`.'
      })
    )
  },
  { additionalProperties: false }
)

export const exportQuerySchema = Type.Object(
  { format: Type.Optional(Type.String({ enum: [...EXPORT_FORMATS], description: 'By default `json`.' })) },
  { additionalProperties: false }
)

export const IMPORT_API_DESCRIPTION = `The body is a file of up to ${MAX_IMPORT_MB} MB (an export: ${MAX_IMPORTED_EXPORT_MB} MB) and ${MAX_ITEMS_PER_LIST} items: plain text, Markdown, CSV, JSON, or a spreadsheet (xlsx), of this application or another one. The format is detected from the content. Text must be UTF-8, with or without a byte order mark. All of its lists are created, or none. A file with items, none of which can be read, is rejected.`
