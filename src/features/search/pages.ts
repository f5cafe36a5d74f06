import type { FastifyInstance } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getInputLanguage, getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText, searchForm } from '../../http/request/search-form.ts'
import { sendPage } from '../../http/response/respond.ts'
import { listBasePath } from '../../lists/ids.ts'
import type { SearchService } from '../../lists/search/service.ts'
import { formatItemQuantityLabel, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'

/** Registers the search for items across all of an account's lists. */
export function registerSearchRoute(app: FastifyInstance, { searchService }: { searchService: SearchService }): void {
  app.get<{ Querystring: RawFormValues }>('/procurar', async (request, reply) => {
    const query = getSearchText(request.query)
    const { found, more } = await searchService.find(
      request.db,
      getSignedInAccount(request).id,
      query,
      getInputLanguage(request)
    )
    const results = found.map(item => ({
      ...item,
      amount: formatItemQuantityLabel(item.thousandths, item.unit, getRequestLanguage(request)),
      isDone: item.doneAt !== null,
      base: listBasePath(item.list.id),
      listName: listDisplayName(request, { ...item.list, isFirst: item.list.id === 'first' })
    }))
    return sendPage(reply, {
      json: () => ({
        more,
        items: results.map(({ id, name, thousandths, unit, shop, note, isDone, list }) => ({
          id,
          name,
          quantity: thousandths / QUANTITY_SCALE,
          unit,
          shop,
          note,
          done: isDone,
          list: { id: list.id, name: list.name }
        }))
      }),
      page: () => reply.page('items/search', { search: searchForm.fields, query, found: results, more })
    })
  })
}
