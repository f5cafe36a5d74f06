import type { FastifyInstance } from 'fastify'
import Type, { type Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import { createSchemaRef, responseSchemas } from '../../http/api/response-schemas.ts'
import { QUANTITY_SCALE } from '../../lists/items/quantity.ts'
import type { SuggestionService } from '../../lists/suggestions/service.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

const MAX_SUGGESTIONS = 50

const suggestionSchema = Type.Object(
  {
    name: Type.String({ description: 'As it was bought last.' }),
    quantity: Type.Number({ description: 'The usual quantity.' }),
    unit: Type.String({ description: 'The usual unit; empty for pieces.' }),
    shop: Type.String({ description: 'The usual shop.' }),
    boughtAt: Type.String({ format: 'date-time', description: 'When it was put on a list last.' })
  },
  {
    $id: 'Suggestion',
    description: 'What the account buys.',
    examples: [{ name: 'Laranjas', quantity: 2, unit: 'kg', shop: 'Mercado', boughtAt: '2026-11-26T18:30:00.000Z' }]
  }
)
const suggestionsSchema = Type.Object(
  { suggestions: Type.Array(createSchemaRef('Suggestion'), { description: 'The likeliest first.' }) },
  { $id: 'Suggestions', description: 'Completions for a name.' }
)
const querySchema = Type.Object(
  {
    q: Type.Optional(
      Type.String({
        maxLength: MAX_TEXT_FIELD_LENGTH,
        default: '',
        description:
          'The beginning of a name, or of a word in it; accents and case do not matter. If empty, the most bought items are returned.'
      })
    ),
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: MAX_SUGGESTIONS, default: 8, description: 'How many at most.' })
    )
  },
  { additionalProperties: false }
)

export function registerSuggestionApiRoute(
  api: FastifyInstance,
  { suggestionService }: { suggestionService: SuggestionService }
): void {
  api.addSchema(suggestionSchema)
  api.addSchema(suggestionsSchema)
  api.get<{ Querystring: Static<typeof querySchema> }>(
    '/suggestions',
    {
      schema: {
        operationId: 'listSuggestions',
        tags: ['suggestions'],
        summary: 'Complete a name',
        querystring: querySchema,
        response: responseSchemas({ description: 'Suggestions.', body: createSchemaRef('Suggestions') })
      }
    },
    async request => {
      const { q = '', limit } = request.query
      const found = await suggestionService.suggest(request.db, getApiCaller(request).account.id, q, limit)
      return {
        suggestions: found.map(({ name, thousandths, unit, shop, boughtAt }) => ({
          name,
          quantity: thousandths / QUANTITY_SCALE,
          unit,
          shop,
          boughtAt: new Date(boughtAt).toISOString()
        }))
      }
    }
  )
}
