import type { FastifyInstance } from 'fastify'
import { getAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText } from '../../http/request/search-form.ts'
import { respond } from '../../http/response/respond.ts'
import { formatAmount, QUANTITY_SCALE } from '../../lists/items/quantity.ts'
import { parseTimestamp, removeSuggestionForm } from '../../lists/suggestions/schema.ts'
import type { Suggestion } from '../../lists/suggestions/service.ts'
import { badRequestError } from '../../shared/errors.ts'
import { type RawForm, rawValue } from '../../shared/form-schema.ts'
import { isFarLongerThan, MAX_TEXT_LENGTH } from '../../shared/text.ts'
import { type NameRemovalDeps, removeSuggestedNames } from './remove-names.ts'

const SUGGESTIONS_PATH = '/sugestoes'
/** Browsers are redirected to the usual-items page of their first list. */
const USUAL_ITEMS_PATH = '/carrinho/habituais'

/**
 * Registers the JSON autocomplete route for the list's script, and the route by which a client removes one suggested
 * name.
 */
export function registerSuggestionRoutes(app: FastifyInstance, deps: NameRemovalDeps): void {
  app.get<{ Querystring: RawForm }>(SUGGESTIONS_PATH, (request, reply) => {
    const query = getSearchText(request.query)
    const lang = getRequestLanguage(request)
    return respond(request, reply, {
      json: async () => {
        const found = await deps.suggestionService.suggest(request.db, getAccount(request).id, query)
        return {
          suggestions: found.map(suggestion =>
            toSuggestionJson(suggestion, formatAmount(suggestion.thousandths, suggestion.unit, lang))
          )
        }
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
      if (isFarLongerThan(name, MAX_TEXT_LENGTH)) throw badRequestError('bad_field')
      const seenAt = parseTimestamp(fields.seen)
      const forgotten =
        seenAt !== undefined &&
        (await removeSuggestedNames(deps, request.db, getAccount(request).id, [name], seenAt)) > 0
      return respond(request, reply, {
        redirectTo: USUAL_ITEMS_PATH,
        flash: forgotten
          ? { kind: 'success', key: 'flash.forgotten', params: { name } }
          : { kind: 'info', key: 'flash.notForgotten' },
        json: { forgotten }
      })
    }
  )
}

const toSuggestionJson = ({ name, shop, unit, thousandths, boughtAt }: Suggestion, amount: string) => ({
  name,
  quantity: thousandths / QUANTITY_SCALE,
  unit,
  shop,
  amount,
  boughtAt
})
