import type { FastifyInstance } from 'fastify'
import type { RawForm } from '../../fields.ts'
import { languageOf } from '../../http/language.ts'
import { baseOf, nameOfList } from '../../http/list-door.ts'
import { getAccount } from '../../http/members.ts'
import { respond } from '../../http/respond.ts'
import { queryOf, searchForm } from '../../http/search-form.ts'
import { amountBeside, ONE } from '../../lists/quantity.ts'
import type { Search } from './rules.ts'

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
      page: () => reply.page('search', { search: searchForm.fields, query, found: shown, more })
    })
  })
}
