import Type from 'typebox'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { MAX_ITEM_NAMES_PER_SHOP_ORDER } from '../../model/shops/item-order-from-trips.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

const itemIds = (description: string) => Type.Array(Type.String(), { description })

const shopSchema = Type.Object(
  {
    name: Type.String({ description: 'As it was first written; empty: what may be bought anywhere.' }),
    items: itemIds('The ids of what is to buy there, in the order in which the account goes through this shop.')
  },
  {
    $id: 'Shop',
    description: 'A shop, and what is to buy there.',
    examples: [{ name: 'Mercado', items: ['0f8fad5b-d9cb-469f-a165-70867728950e', '17'] }]
  }
)
const listByShopSchema = Type.Object(
  {
    version: Type.Integer({ description: 'The version of the list that this is of.' }),
    shops: Type.Array(createSchemaRef('Shop'), {
      description: 'In the order in which the account goes to them. What may be bought in several shops is in each.'
    }),
    done: itemIds('The ids of what is ticked off, the latest first.')
  },
  { $id: 'Walk', description: 'A list as its page shows it: by shop, in the order that the account set.' }
)

const version = Type.Integer({ description: 'The version of the order, as in its ETag. 0 until it is first set.' })
const shopNames = (description: string) =>
  Type.Array(Type.String({ maxLength: MAX_TEXT_FIELD_LENGTH }), {
    maxItems: MAX_ITEM_NAMES_PER_SHOP_ORDER,
    uniqueItems: true,
    description
  })
const itemNames = (description: string) =>
  Type.Array(Type.String({ minLength: 1, maxLength: MAX_TEXT_FIELD_LENGTH }), {
    maxItems: MAX_ITEM_NAMES_PER_SHOP_ORDER,
    uniqueItems: true,
    description
  })

const TRUNCATION_NOTE = `As many as can be set: ${MAX_ITEM_NAMES_PER_SHOP_ORDER}, if one request has room for them. Those that are left out come after these.`

const shopOrderSchema = Type.Object(
  {
    version,
    shops: Type.Array(Type.String(), {
      maxItems: MAX_ITEM_NAMES_PER_SHOP_ORDER,
      description: `Their names: those that the order has, then the others by name. Empty: what may be bought anywhere. ${TRUNCATION_NOTE}`
    }),
    learns: Type.Boolean({
      description: 'Whether the order is learned from the sequence in which items are ticked off.'
    })
  },
  {
    $id: 'ShopOrder',
    description: 'In which order the account goes to shops, on all of its lists.',
    examples: [{ version: 4, shops: ['Padaria', 'Lidl', ''], learns: true }]
  }
)
export const setShopOrderBodySchema = Type.Object(
  {
    shops: shopNames(
      'Their names, those with items and others. A shop that is not named comes after these, by its name.'
    )
  },
  {
    $id: 'ShopsInOrder',
    additionalProperties: false,
    description: 'The whole order of shops, as it shall be.',
    examples: [{ shops: ['Padaria', 'Lidl', ''] }]
  }
)
const itemOrderSchema = Type.Object(
  {
    version,
    shop: Type.String({ description: 'The shop, as its name was first written.' }),
    items: Type.Array(Type.String(), {
      maxItems: MAX_ITEM_NAMES_PER_SHOP_ORDER,
      description: `Names of items: those that the order has, whether or not they are on a list, then what is to buy there by name. ${TRUNCATION_NOTE}`
    })
  },
  {
    $id: 'ItemOrder',
    description: 'In which order the account goes through a shop.',
    examples: [{ version: 2, shop: 'Lidl', items: ['Alface', 'Leite'] }]
  }
)
export const setItemOrderBodySchema = Type.Object(
  { items: itemNames('Names of items, on a list or not. What is not named comes after these.') },
  {
    $id: 'ItemsInOrder',
    additionalProperties: false,
    description: 'The whole order of what is bought in a shop, as it shall be.',
    examples: [{ items: ['Alface', 'Leite'] }]
  }
)
const orderSetSchema = Type.Object(
  { version, order: Type.Array(Type.String(), { description: 'The names, as they were set.' }) },
  {
    $id: 'OrderSet',
    description: 'What an order was set to.',
    examples: [{ version: 5, order: ['Padaria', 'Lidl', ''] }]
  }
)
export const shopNameQuerySchema = Type.Object(
  {
    shop: Type.String({
      minLength: 1,
      maxLength: MAX_TEXT_FIELD_LENGTH,
      description: 'The name of the shop, capitals and accents aside.'
    })
  },
  { additionalProperties: false }
)

/** The shop schemas that the OpenAPI document lists as named components. */
export const shopOpenApiSchemas = [
  shopSchema,
  listByShopSchema,
  shopOrderSchema,
  setShopOrderBodySchema,
  itemOrderSchema,
  setItemOrderBodySchema,
  orderSetSchema
]
