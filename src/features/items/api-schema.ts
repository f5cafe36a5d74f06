import Type, { type Static } from 'typebox'
import {
  clientItemIdConstraints,
  type ItemJson,
  itemJsonSchema,
  itemPatchBodySchema,
  type NewItemBody,
  newItemBodySchema,
  OPENAPI_EXAMPLE_ITEM,
  quantityAdjustmentSchema
} from '../../http/api/resources/item.ts'
import { remarkSchema } from '../../http/api/resources/remark.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'

const MERGE_DESCRIPTION =
  'Whether to increase the quantity of an existing item instead, and untick it. It must have the same name in the ' +
  'singular or plural, a unit that converts, and the same shop (or none). The sum may have either unit.'
const COPY_MERGE_DESCRIPTION = `${MERGE_DESCRIPTION} An item that was ticked in the last 12 hours stays as it is.`

const MAX_IDS_PER_REQUEST = 500
const MAX_NEW_ITEMS_PER_REQUEST = 200

const idConstraints = { minLength: 1, maxLength: clientItemIdConstraints.maxLength, pattern: '^[A-Za-z0-9_-]+$' }
const itemId = Type.String({ ...idConstraints, description: 'The id of an item.' })
const listId = (description: string) => Type.String({ ...idConstraints, description, examples: ['7'] })
const itemIds = Type.Array(itemId, {
  minItems: 1,
  maxItems: MAX_IDS_PER_REQUEST,
  uniqueItems: true,
  description: 'Their ids. Where one of them is not on the list, nothing is done.'
})
const strict = { additionalProperties: false } as const

const itemToAddSchema = Type.Object(
  { ...newItemBodySchema.properties, merge: Type.Optional(Type.Boolean({ description: MERGE_DESCRIPTION })) },
  { $id: 'ItemToAdd', ...strict, description: 'An item to add.', examples: [{ ...OPENAPI_EXAMPLE_ITEM, merge: true }] }
)

const itemsToAddSchema = Type.Object(
  {
    items: Type.Optional(
      Type.Array(Type.Unsafe<NewItemBody>(createSchemaRef('NewItem')), {
        minItems: 1,
        maxItems: MAX_NEW_ITEMS_PER_REQUEST,
        description:
          'All of them are added, or none. Each that names no id gets one that is derived from the key of the request.'
      })
    ),
    text: Type.Optional(
      Type.String({
        minLength: 1,
        description:
          'In place of `items`: lines such as `2 kg laranjas 1,99 €/kg @Lidl`, read as the list page reads its add field.'
      })
    ),
    merge: Type.Optional(
      Type.Boolean({
        description: `${MERGE_DESCRIPTION} With \`text\` and without this member, a product keeps one row to buy, and a purchase of the last 12 hours stays ticked. The household then needs the larger of the listed and the stated amount. An amount in a unit that does not convert becomes a line of its note, such as \`+ 3 tbsp\`.`
      })
    )
  },
  {
    $id: 'ItemsToAdd',
    ...strict,
    description: 'Items to add: either `items` or `text`.',
    examples: [{ items: [{ name: 'Leite', quantity: 2 }, { name: 'Pão' }], merge: true }]
  }
)

const addedItemSchema = Type.Object(
  {
    ...itemJsonSchema.properties,
    merged: Type.Optional(
      Type.Boolean({
        description: 'Only with `merge` or `text`: whether the addition went into an existing item.'
      })
    ),
    wasListed: Type.Optional(
      Type.Boolean({
        description: 'Only with `text`: set if the item was still to buy in at least this amount, which it keeps.'
      })
    ),
    otherShop: Type.Optional(
      Type.String({ description: 'Only with `text`: another shop for which the product is on the list.' })
    )
  },
  {
    $id: 'AddedItem',
    description: 'What an addition became.',
    examples: [
      { ...OPENAPI_EXAMPLE_ITEM, total: 2.99, done: false, doneAt: null, pictures: [], version: 12, merged: false }
    ]
  }
)

const additionsSchema = Type.Object(
  {
    list: Type.String({ description: 'The id of the list that they are on now.' }),
    version: Type.Integer({ description: 'The number of the change on that list, by which it can be undone.' }),
    items: Type.Array(Type.Unsafe<AddedItemJson>(createSchemaRef('AddedItem')), {
      description: 'The resulting items, in the order of the request. Two that were merged into one appear twice.'
    }),
    ignored: Type.Optional(
      Type.Array(Type.String(), { description: 'Only with `text`: what belongs to no item, such as a title.' })
    ),
    doubts: Type.Optional(
      Type.Array(remarkSchema, { description: 'Only with `text`: lines that may mean something else than was added.' })
    )
  },
  {
    $id: 'Additions',
    description: 'What was put on a list.',
    examples: [
      {
        list: '7',
        version: 12,
        items: [
          { ...OPENAPI_EXAMPLE_ITEM, total: 2.99, done: false, doneAt: null, pictures: [], version: 12, merged: false }
        ]
      }
    ]
  }
)

const moveSchema = Type.Object(
  { items: itemIds, to: listId('The id of the list that they go to, or `first`.') },
  {
    $id: 'Move',
    ...strict,
    description: 'Items to take to another list.',
    examples: [{ items: [OPENAPI_EXAMPLE_ITEM.id], to: '7' }]
  }
)

const copySchema = Type.Object(
  {
    items: itemIds,
    to: listId('The id of the list that gets the same, or `first`.'),
    merge: Type.Optional(Type.Boolean({ description: COPY_MERGE_DESCRIPTION }))
  },
  {
    $id: 'Copy',
    ...strict,
    description: 'Items to put on another list, too, to buy.',
    examples: [{ items: [OPENAPI_EXAMPLE_ITEM.id], to: '7', merge: true }]
  }
)

const fillSchema = Type.Object(
  {
    from: listId('The id of the list whose items are put on this one, such as a template; or `first`.'),
    merge: Type.Optional(Type.Boolean({ description: `${COPY_MERGE_DESCRIPTION} True by default.` }))
  },
  { $id: 'Filling', ...strict, description: 'What to fill a list with.', examples: [{ from: '9' }] }
)

const clearSchema = Type.Object(
  {
    items: Type.Array(
      Type.Object(
        { id: itemId, version: Type.Integer({ minimum: 0, description: 'Its `version`, as it was seen.' }) },
        strict
      ),
      { minItems: 1, maxItems: MAX_IDS_PER_REQUEST, description: 'The items as they were seen, ticked off.' }
    )
  },
  {
    $id: 'Clearing',
    ...strict,
    description: 'Items to take off a list, if they still are as they were seen, and ticked off.',
    examples: [{ items: [{ id: OPENAPI_EXAMPLE_ITEM.id, version: 12 }] }]
  }
)

const changeProperties = {
  list: Type.String({ description: 'The id of the list.' }),
  version: Type.Integer({
    description: 'The number of the change, by which it can be undone; the list’s version by then.'
  })
}
const changeSchema = Type.Object(changeProperties, {
  $id: 'Change',
  description: 'The result of a write.',
  examples: [{ list: '7', version: 13 }]
})

const movedSchema = Type.Object(
  { ...changeProperties, to: Type.Unsafe<Static<typeof changeSchema>>(createSchemaRef('Change')) },
  {
    $id: 'Moved',
    description: 'A move: a change of each of the two lists. Undoing one of them undoes both.',
    examples: [{ list: '3', version: 13, to: { list: '7', version: 4 } }]
  }
)

const clearedSchema = Type.Object(
  {
    ...changeProperties,
    removed: Type.Array(itemId, { description: 'Those that are off the list now.' }),
    kept: Type.Array(itemId, { description: 'Those that stayed, as they are no longer as they were seen.' }),
    missing: Type.Array(itemId, { description: 'Those that were not there.' })
  },
  {
    $id: 'Cleared',
    description: 'What was cleared, and what was not.',
    examples: [{ list: '7', version: 13, removed: [OPENAPI_EXAMPLE_ITEM.id], kept: [], missing: ['17'] }]
  }
)

const itemsSchema = Type.Object(
  {
    version: Type.Integer({ description: 'The version of the list that these items are of.' }),
    items: Type.Array(Type.Unsafe<ItemJson>(createSchemaRef('Item')), { description: 'The newest first.' }),
    next: Type.Union([Type.String(), Type.Null()], {
      description: 'The path of the page of older ones; null on the last page.'
    })
  },
  { $id: 'Items', description: 'Items of a list, a page of them.' }
)

/** The item schemas that the OpenAPI document lists as named components. */
export const itemOpenApiSchemas = [
  itemJsonSchema,
  newItemBodySchema,
  itemToAddSchema,
  itemsToAddSchema,
  addedItemSchema,
  additionsSchema,
  itemPatchBodySchema,
  quantityAdjustmentSchema,
  moveSchema,
  movedSchema,
  copySchema,
  fillSchema,
  clearSchema,
  clearedSchema,
  changeSchema,
  itemsSchema
]

export type AddedItemJson = Static<typeof addedItemSchema>
export type AddItemBody = Static<typeof itemToAddSchema>
export type AddItemsBody = Static<typeof itemsToAddSchema>
export type MoveItemsBody = Static<typeof moveSchema>
export type CopyItemsBody = Static<typeof copySchema>
export type FillFromListBody = Static<typeof fillSchema>
export type RemoveTickedItemsBody = Static<typeof clearSchema>
