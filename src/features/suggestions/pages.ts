import type { FastifyInstance } from 'fastify'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText } from '../../http/request/search-form.ts'
import { sendPage, sendRedirect } from '../../http/response/respond.ts'
import type { Language } from '../../i18n/index.ts'
import type { KeptRecipeService } from '../../lists/recipes/service.ts'
import type { ListSuggestionService } from '../../lists/suggestions/list-service.ts'
import { parseEpochMs, removeSuggestionForm } from '../../lists/suggestions/schema.ts'
import { DEFAULT_SUGGESTION_COUNT, type ItemSuggestion } from '../../lists/suggestions/service.ts'
import { completeProductName } from '../../model/aisles/completions.ts'
import { formatQuantityWithUnit, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { isTextTooLongToClean, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { removeSuggestedNames, type SuggestionRemovalDeps } from './remove-names.ts'

const SUGGESTIONS_PATH = '/sugestoes'
/** The path of the first list's usual-items page, to which browsers are redirected. */
const USUAL_ITEMS_PATH = '/carrinho/habituais'

/**
 * Registers the JSON route that completes a name from the account's purchases, and the route by which a client removes
 * one suggested name.
 */
export function registerSuggestionRoutes(app: FastifyInstance, deps: SuggestionRemovalDeps): void {
  app.get<{ Querystring: RawFormValues }>(SUGGESTIONS_PATH, (request, reply) => {
    const query = getSearchText(request.query)
    const lang = getRequestLanguage(request)
    return sendPage(reply, {
      json: async () => {
        const found = await deps.suggestionService.suggest(request.db, getSignedInAccount(request).id, query)
        return { suggestions: found.map(suggestion => toSuggestionJson(suggestion, lang)) }
      },
      page: async () =>
        reply.redirect(query === '' ? USUAL_ITEMS_PATH : `${USUAL_ITEMS_PATH}?q=${encodeURIComponent(query)}`, 302)
    })
  })

  app.post(
    `${SUGGESTIONS_PATH}/esquecer`,
    { compress: false, config: { form: removeSuggestionForm, page: USUAL_ITEMS_PATH } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const name = rawValue(fields, 'name')
      if (isTextTooLongToClean(name, MAX_TEXT_FIELD_LENGTH)) throw badRequestError('bad_field')
      const seenAt = parseEpochMs(fields.seen)
      const forgotten =
        seenAt !== undefined &&
        (await removeSuggestedNames(deps, request.db, getSignedInAccount(request).id, [name], seenAt)) > 0
      return sendRedirect(reply, {
        redirectTo: USUAL_ITEMS_PATH,
        flash: forgotten
          ? { kind: 'success', key: 'flash.forgotten', params: { name } }
          : { kind: 'info', key: 'flash.notForgotten' },
        json: { forgotten }
      })
    }
  )
}

/** Registers the JSON route that completes a name for one list: from its suggestions, and then from the lexicon. */
export function registerListSuggestionRoute(
  scope: FastifyInstance,
  {
    listSuggestionService,
    keptRecipeService
  }: { listSuggestionService: ListSuggestionService; keptRecipeService: KeptRecipeService }
): void {
  const options = { config: { requiredRole: 'writer' } } as const
  scope.get<{ Querystring: RawFormValues }>(SUGGESTIONS_PATH, options, async (request, reply) => {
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

const toSuggestionJson = ({ name, shop, unit, thousandths, boughtAt }: ItemSuggestion, language: Language) => ({
  name,
  quantity: thousandths / QUANTITY_SCALE,
  unit,
  shop,
  amount: formatQuantityWithUnit(thousandths, unit, language),
  boughtAt
})
