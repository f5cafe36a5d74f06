import type { FastifyInstance } from 'fastify'
import { baseOf, nameOfList } from '../../http/auth/list-access.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { languageOf } from '../../http/request/language.ts'
import { queryOf, searchForm } from '../../http/request/search-form.ts'
import { respond } from '../../http/response/respond.ts'
import { amountBeside, ONE } from '../../lists/items/quantity.ts'
import type { Search } from '../../lists/search/service.ts'
import type { RawForm } from '../../shared/form-schema.ts'

/** What is on any of an account's lists. */
export function searchPage(app: FastifyInstance, { search }: { search: Search }): void {
  app.get<{ Querystring: RawForm }>('/procurar', async (request, reply) => {
    const query = queryOf(request.query)
    const { found, more } = await search.find(request.db, getAccount(request).id, query)
    const shown = found.map(one => ({
      ...one,
      amount: amountBeside(one.thousandths, one.unit, languageOf(request)),
      isDone: one.doneAt !== null,
      base: baseOf(one.list.id),
      listName: nameOfList(request, { ...one.list, isFirst: one.list.id === 'first' })
    }))
    return respond(request, reply, {
      json: () => ({
        more,
        items: shown.map(({ id, type, thousandths, unit, shop, note, isDone, list }) => ({
          id,
          name: type,
          quantity: thousandths / ONE,
          unit,
          shop,
          note,
          done: isDone,
          list: { id: list.id, name: list.name }
        }))
      }),
      page: () => reply.page('items/search', { search: searchForm.fields, query, found: shown, more })
    })
  })
}
