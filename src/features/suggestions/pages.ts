import type { FastifyInstance } from 'fastify'
import { getAccount } from '../../http/auth/require-login.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf } from '../../http/request/language.ts'
import { queryOf } from '../../http/request/search-form.ts'
import { respond } from '../../http/response/respond.ts'
import { formatAmount, ONE } from '../../lists/items/quantity.ts'
import { forgetNameForm, parseMoment } from '../../lists/suggestions/schema.ts'
import type { Suggestion } from '../../lists/suggestions/service.ts'
import { badRequest } from '../../shared/errors.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { isFarLonger, MAX_TEXT } from '../../shared/text.ts'
import { type Forgetful, forgetNames } from './remove-names.ts'

const ADDRESS = '/sugestoes'
/** Browsers are sent on to the regulars of their first list. */
const PAGE = '/carrinho/habituais'

/** Suggestions as JSON for the list's script, and the route by which a program forgets one name. */
export function suggestionsPage(app: FastifyInstance, parts: Forgetful): void {
  app.get<{ Querystring: RawForm }>(ADDRESS, (request, reply) => {
    const query = queryOf(request.query)
    const lang = languageOf(request)
    return respond(request, reply, {
      json: async () => {
        const found = await parts.suggestions.suggest(request.db, getAccount(request).id, query)
        return { suggestions: found.map(one => asJson(one, formatAmount(one.thousandths, one.unit, lang))) }
      },
      page: async () => reply.redirect(query === '' ? PAGE : `${PAGE}?q=${encodeURIComponent(query)}`, 302)
    })
  })

  app.post(
    `${ADDRESS}/esquecer`,
    { compress: false, config: { form: forgetNameForm, page: PAGE } },
    async (request, reply) => {
      const fields = fieldsOf(request)
      const name = typed(fields, 'name')
      if (isFarLonger(name, MAX_TEXT)) throw badRequest('bad_field')
      const seen = parseMoment(fields.seen)
      const forgotten =
        seen !== undefined && (await forgetNames(parts, request.db, getAccount(request).id, [name], seen)) > 0
      return respond(request, reply, {
        goTo: PAGE,
        flash: forgotten
          ? { kind: 'success', key: 'flash.forgotten', params: { name } }
          : { kind: 'info', key: 'flash.notForgotten' },
        json: { forgotten }
      })
    }
  )
}

const asJson = ({ name, shop, unit, thousandths, boughtAt }: Suggestion, amount: string) => ({
  name,
  quantity: thousandths / ONE,
  unit,
  shop,
  amount,
  boughtAt
})
