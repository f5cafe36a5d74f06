import type { FastifyInstance, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem } from '../../http/api/problem.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { checkListAccess, parseListId } from '../../http/auth/list-access.ts'
import { getInputLanguage, getRequestLanguage } from '../../http/request/language.ts'
import type { ListSuggestionService } from '../../lists/suggestions/list-service.ts'
import {
  DEFAULT_SUGGESTION_COUNT,
  type ItemSuggestion,
  type SuggestionService
} from '../../lists/suggestions/service.ts'
import { completeProductName } from '../../model/aisles/completions.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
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
  {
    suggestions: Type.Array(createSchemaRef('Suggestion'), { description: 'The likeliest first.' }),
    completions: Type.Array(Type.String(), {
      description: 'Other product names that begin with the text, from the built-in lexicon, in the request’s language.'
    })
  },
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
    list: Type.Optional(
      Type.String({
        maxLength: 20,
        description:
          'The id of a list, or `first`. If that list is shared, what anybody bought on it is suggested instead of what the account buys.'
      })
    ),
    limit: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: MAX_SUGGESTIONS,
        default: DEFAULT_SUGGESTION_COUNT,
        description: 'How many at most.'
      })
    )
  },
  { additionalProperties: false }
)

const { boughtAt: _boughtAt, ...productProperties } = suggestionSchema.properties
const listSuggestionsSchema = Type.Object(
  {
    suggestions: Type.Array(
      Type.Object({
        ...productProperties,
        lastBoughtAt: Type.Unsafe({
          type: ['string', 'null'],
          format: 'date-time',
          description: 'When it was last ticked on this list; null if it was not in the last year.'
        })
      }),
      { description: 'The likeliest first. With `q`, those that were bought only for a recipe follow.' }
    )
  },
  { $id: 'ListSuggestions', description: 'What a list suggests.' }
)
const listQuerySchema = Type.Omit(querySchema, ['list'], { additionalProperties: false })

const toProductJson = ({ name, thousandths, unit, shop }: ItemSuggestion) => ({
  name,
  quantity: thousandths / QUANTITY_SCALE,
  unit,
  shop
})

export function registerSuggestionApiRoutes(
  api: FastifyInstance,
  {
    suggestionService,
    listSuggestionService
  }: { suggestionService: SuggestionService; listSuggestionService: ListSuggestionService }
): void {
  const suggestForList = async (request: FastifyRequest, list: string, text: string, limit: number) => {
    const id = parseListId(list)
    const access = id === undefined ? undefined : await checkListAccess(request, id)
    const found = access && (await listSuggestionService.suggest(request.db, access, text, limit))
    if (!found) throw new ApiProblem('not_found')
    return found
  }

  api.addSchema(suggestionSchema)
  api.addSchema(suggestionsSchema)
  api.addSchema(listSuggestionsSchema)
  const operations = createOperationGroup(api, 'suggestions')
  operations.get<{ Querystring: Static<typeof querySchema> }>(
    '/suggestions',
    {
      operationId: 'listSuggestions',
      summary: 'Complete a name',
      querystring: querySchema,
      success: { description: 'Suggestions.', body: createSchemaRef('Suggestions') },
      errors: [404]
    },
    async request => {
      const { q = '', list, limit = DEFAULT_SUGGESTION_COUNT } = request.query
      const found =
        list === undefined
          ? await suggestionService.suggest(
              request.db,
              getApiCaller(request).account.id,
              q,
              limit,
              getInputLanguage(request)
            )
          : await suggestForList(request, list, q, limit)
      return {
        suggestions: found.map(item => ({ ...toProductJson(item), boughtAt: new Date(item.boughtAt).toISOString() })),
        completions: completeProductName(q, getRequestLanguage(request), limit, found)
      }
    }
  )

  operations.get<{ Querystring: Static<typeof listQuerySchema> }>(
    '/lists/:list/suggestions',
    {
      operationId: 'listSuggestionsOfList',
      summary: 'What a list suggests, and when it was last bought',
      querystring: listQuerySchema,
      success: { description: 'Suggestions.', body: createSchemaRef('ListSuggestions') }
    },
    async ({ db, list, query: { q = '', limit = DEFAULT_SUGGESTION_COUNT } }) => {
      const found = await listSuggestionService.suggest(db, list, q, limit, q !== '')
      if (!found) throw new ApiProblem('not_found')
      return {
        suggestions: found.map(({ lastBoughtAt, ...item }) => ({
          ...toProductJson(item),
          lastBoughtAt: lastBoughtAt === undefined ? null : new Date(lastBoughtAt).toISOString()
        }))
      }
    }
  )
}
