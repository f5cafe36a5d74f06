import type { FastifyInstance } from 'fastify'
import { getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText } from '../../http/request/search-form.ts'
import { sendPage } from '../../http/response/respond.ts'
import type { Language } from '../../i18n/index.ts'
import type { KeptRecipeService } from '../../lists/recipes/service.ts'
import type { ListSuggestion, ListSuggestionService } from '../../lists/suggestions/list-service.ts'
import { DEFAULT_SUGGESTION_COUNT } from '../../lists/suggestions/service.ts'
import { completeProductName } from '../../model/aisles/completions.ts'
import { formatQuantityWithUnit, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { notFoundError } from '../../shared/errors.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'

/** Registers the JSON route that completes a name for one list: from its suggestions, and then from the lexicon. */
export function registerListSuggestionRoute(
  scope: FastifyInstance,
  {
    listSuggestionService,
    keptRecipeService
  }: { listSuggestionService: ListSuggestionService; keptRecipeService: KeptRecipeService }
): void {
  const options = { config: { requiredRole: 'writer' } } as const
  scope.get<{ Querystring: RawFormValues }>('/sugestoes', options, async (request, reply) => {
    const query = getSearchText(request.query)
    const language = getRequestLanguage(request)
    const found = await listSuggestionService.suggest(request.db, request.list, query, DEFAULT_SUGGESTION_COUNT)
    if (!found) throw notFoundError()
    const recipes = await keptRecipeService.suggest(request.db, request.list, query)
    return sendPage(reply, {
      json: () => ({
        ...(recipes.length > 0 && { recipes }),
        suggestions: found.map(suggestion => toSuggestionJson(suggestion, language)),
        completions: completeProductName(query, language, DEFAULT_SUGGESTION_COUNT, found)
      }),
      page: async () => reply.redirect(`${request.list.base}/habituais?q=${encodeURIComponent(query)}`, 302)
    })
  })
}

const toSuggestionJson = (
  { name, shop, unit, thousandths, boughtAt, lastBoughtAt }: ListSuggestion,
  language: Language
) => ({
  name,
  quantity: thousandths / QUANTITY_SCALE,
  unit,
  shop,
  amount: formatQuantityWithUnit(thousandths, unit, language),
  boughtAt,
  lastBoughtAt
})
