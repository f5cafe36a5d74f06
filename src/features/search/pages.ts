import type { FastifyInstance } from 'fastify'
import { listLabel } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getInputLanguage, getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText, searchForm } from '../../http/request/search-form.ts'
import { sendPage } from '../../http/response/respond.ts'
import { formatTimeAgo } from '../../i18n/time-ago.ts'
import { findListById, listBasePath } from '../../lists/ids.ts'
import type { PurchaseSearchHit } from '../../lists/search/purchases.ts'
import type { SearchService } from '../../lists/search/service.ts'
import type { ListService } from '../../lists/service.ts'
import { formatItemQuantityLabel, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { getShownQuantity } from '../../model/amounts/whole-pieces.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'
import { formatItemAsQuickEntry } from '../../text/exports/format.ts'

/** Registers the search for items across all of an account's lists. */
export function registerSearchRoute(
  app: FastifyInstance,
  { searchService, listService }: { searchService: SearchService; listService: ListService }
): void {
  app.get<{ Querystring: RawFormValues }>('/procurar', async (request, reply) => {
    const query = getSearchText(request.query)
    const { found, more } = await searchService.find(
      request.db,
      getSignedInAccount(request).id,
      query,
      getInputLanguage(request)
    )
    return sendPage(reply, {
      json: () => ({
        more,
        items: found.map(({ id, name, thousandths, unit, shop, note, doneAt, list }) => ({
          id,
          name,
          quantity: thousandths / QUANTITY_SCALE,
          unit,
          shop,
          note,
          done: doneAt !== null,
          list: { id: list.id, name: list.name }
        }))
      }),
      async page() {
        const language = getInputLanguage(request)
        const { past, lastBoughtAt } = await searchService.findPurchases(
          request.db,
          getSignedInAccount(request).id,
          query,
          language
        )
        const lists = query ? await listService.findAll(request.db, getSignedInAccount(request).id) : []
        const present = <Hit extends Pick<PurchaseSearchHit, 'thousandths' | 'unit' | 'list'>>(item: Hit) => {
          const list = findListById(lists, item.list.id)
          return {
            ...item,
            amount: formatItemQuantityLabel(getShownQuantity(item), item.unit, getRequestLanguage(request)),
            base: listBasePath(item.list.id),
            listName: list ? listLabel(request, list, lists) : item.list.name
          }
        }
        const formatAgo = (at: number | undefined) => at && formatTimeAgo(getRequestLanguage(request), at)
        return reply.page('items/search', {
          search: searchForm.fields,
          query,
          found: found.map(item => ({
            ...present(item),
            isDone: item.doneAt !== null,
            ago: formatAgo(lastBoughtAt.get(item.id))
          })),
          more,
          past: past.map(item => ({
            ...present(item),
            ago: formatAgo(item.boughtAt),
            entry: formatItemAsQuickEntry({ ...item, note: '', done: false }, language),
            operation: generateRandomId()
          }))
        })
      }
    })
  })
}
