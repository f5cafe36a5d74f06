import type { FastifyInstance } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getInputLanguage, getRequestLanguage } from '../../http/request/language.ts'
import { getSearchText, searchForm } from '../../http/request/search-form.ts'
import { sendPage } from '../../http/response/respond.ts'
import { formatTimeAgo } from '../../i18n/time-ago.ts'
import { listBasePath } from '../../lists/ids.ts'
import type { PurchaseSearchHit } from '../../lists/search/purchases.ts'
import type { SearchService } from '../../lists/search/service.ts'
import { formatItemQuantityLabel, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { getShownQuantity } from '../../model/amounts/whole-pieces.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'
import { formatItemAsQuickEntry } from '../../text/exports/format.ts'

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
    const present = <Hit extends Pick<PurchaseSearchHit, 'thousandths' | 'unit' | 'list'>>(item: Hit) => ({
      ...item,
      amount: formatItemQuantityLabel(getShownQuantity(item), item.unit, getRequestLanguage(request)),
      base: listBasePath(item.list.id),
      listName: listDisplayName(request, { ...item.list, isFirst: item.list.id === 'first' })
    })
    const results = found.map(item => ({ ...present(item), isDone: item.doneAt !== null }))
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
      async page() {
        const language = getInputLanguage(request)
        const { past, lastBoughtAt } = await searchService.findPurchases(
          request.db,
          getSignedInAccount(request).id,
          query,
          language
        )
        const formatAgo = (at: number | undefined) => at && formatTimeAgo(getRequestLanguage(request), at)
        return reply.page('items/search', {
          search: searchForm.fields,
          query,
          found: results.map(item => ({ ...item, ago: formatAgo(lastBoughtAt.get(item.id)) })),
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
