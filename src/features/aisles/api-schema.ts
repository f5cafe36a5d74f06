import Type from 'typebox'
import { aisleIdSchema } from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { AISLES } from '../../model/aisles/aisle.ts'
import { MAX_AISLE_NAME_LENGTH, MAX_OWN_AISLES } from '../../model/limits.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

const EXAMPLE_AISLE = { id: 'own-1a2b3c4d', name: 'Farmácia' }

const aisleMembers = {
  id: aisleIdSchema,
  name: Type.String({ description: 'The name that the list gave it, or else the standard one in `Accept-Language`.' })
}
const version = Type.Integer({ description: 'The version of the list.' })

export const aisleNameBodySchema = Type.Object(
  { name: Type.String({ minLength: 1, maxLength: MAX_AISLE_NAME_LENGTH, description: 'No other aisle may have it.' }) },
  {
    $id: 'AisleName',
    additionalProperties: false,
    description: 'The name of an aisle.',
    examples: [{ name: EXAMPLE_AISLE.name }]
  }
)

export const aisleOrderBodySchema = Type.Object(
  {
    aisles: Type.Array(aisleIdSchema, {
      maxItems: AISLES.length + MAX_OWN_AISLES,
      uniqueItems: true,
      description: 'The aisles that come first. The others follow in their present order. A deleted one is skipped.'
    })
  },
  {
    $id: 'AisleOrder',
    additionalProperties: false,
    description: 'An order of aisles.',
    examples: [{ aisles: ['bakery', 'dairy'] }]
  }
)

export const aisleShopQuerySchema = Type.Object(
  { shop: Type.Optional(Type.String({ maxLength: MAX_TEXT_FIELD_LENGTH, description: 'One shop, in place of all.' })) },
  { additionalProperties: false }
)

export const aislePathParamsSchema = Type.Object({
  id: Type.String({ description: 'The id of an aisle.', examples: [EXAMPLE_AISLE.id] })
})

export const aisleOpenApiSchemas = [
  aisleNameBodySchema,
  aisleOrderBodySchema,
  Type.Object(aisleMembers, { $id: 'Aisle', description: 'An aisle of a list.', examples: [EXAMPLE_AISLE] }),
  Type.Object(
    { ...aisleMembers, version },
    {
      $id: 'NamedAisle',
      description: 'An aisle, and the change that named it.',
      examples: [{ ...EXAMPLE_AISLE, version: 12 }]
    }
  ),
  Type.Object(
    { version, aisles: Type.Array(createSchemaRef('Aisle'), { description: 'In walking order.' }) },
    { $id: 'Aisles', description: 'All aisles of a list.' }
  )
]
