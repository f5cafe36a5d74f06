import type { FastifyInstance, FastifyRequest } from 'fastify'
import { listDisplayName, listLabel } from '../../http/auth/list-access.ts'
import { getInputLanguage, getRequestLanguage } from '../../http/request/language.ts'
import { parseShopQuery, toShopQuery } from '../../http/request/shop-query.ts'
import { getPriceFormat } from '../../http/response/price-format.ts'
import { sendPage } from '../../http/response/respond.ts'
import { getTranslatorForLanguage } from '../../i18n/index.ts'
import type { Item, ItemService } from '../../lists/items/service.ts'
import { arrangeOpenItems, arrangeWalkThroughShop } from '../../lists/shops/sections.ts'
import { showsAisles, splitByAisle } from '../../model/aisles/groups.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import { formatMoney } from '../../model/prices/currency.ts'
import { appendUnpricedCount, formatItemPriceLabel, type PriceFormat } from '../../model/prices/labels.ts'
import { sumPrices } from '../../model/prices/sum.ts'
import { formatRowNote } from '../../model/row/columns.ts'
import { formatRowQuantityLabel } from '../../model/row/labels.ts'
import { findSnoozeEnd, isUrgent } from '../../model/row/timing.ts'
import { notFoundError } from '../../shared/errors.ts'
import { joinWithoutBlocking } from '../../shared/join-without-blocking.ts'
import { iterateListText } from '../../text/exports/format.ts'

/** Formats what the items will cost. Returns an empty string if none has a price. */
function formatTotal(items: readonly Item[], format: PriceFormat): string {
  const sum = sumPrices(items, () => false)
  if (sum.pricedCount === 0n) return ''
  const total = formatMoney(sum.total, format)
  return appendUnpricedCount(getTranslatorForLanguage(format.language)('price.toBuy', { total }), sum, format)
}

/** Registers the printable and plain-text versions of a list. Both leave out ticked items. */
export function registerPrintRoutes(scope: FastifyInstance, { itemService }: { itemService: ItemService }): void {
  const loadOpenItems = async (request: FastifyRequest, shop?: string) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const byAisle = showsAisles(view.list, view.items)
    const groups = shop === undefined ? arrangeOpenItems(view, byAisle) : arrangeWalkThroughShop(view, byAisle, shop)
    // An item that may be bought in several shops is in each of their groups.
    const uniqueItems = [...new Set(groups.flatMap(group => group.items))]
    const format = getPriceFormat(request, view.list)
    const aisleNames = view.layout.names
    return {
      base: list.base,
      name: listLabel(request, view.list),
      title: listDisplayName(request, view.list),
      groups,
      uniqueItems,
      byAisle,
      aisleNames,
      format
    }
  }

  scope.get<{ Querystring: { loja?: unknown } }>('/imprimir', async (request, reply) => {
    const viewedShop = parseShopQuery(request.query.loja)
    const { base, name, groups, uniqueItems, byAisle, aisleNames, format } = await loadOpenItems(request, viewedShop)
    const lang = getRequestLanguage(request)
    return reply.page('lists/print', {
      base,
      name,
      shopQuery: toShopQuery(viewedShop),
      madeAt: Date.now(),
      total: formatTotal(uniqueItems, format),
      groups: groups.map(({ shop, items: shopItems }) => ({
        shop,
        aisles: (byAisle ? splitByAisle(shopItems) : [{ aisle: '', items: shopItems }]).map(({ aisle, items }) => ({
          aisle,
          name: formatAisle(aisle, lang, aisleNames),
          isNamedByUser: aisleNames.has(aisle),
          items: items.map(item => ({
            name: item.name,
            timing: findSnoozeEnd(item, Date.now(), viewedShop)
              ? 'timing.later'
              : isUrgent(item)
                ? 'list.js.urgent'
                : '',
            note: formatRowNote(item, lang),
            amount: formatRowQuantityLabel(item, lang),
            priceLabel: formatItemPriceLabel(item, format)
          }))
        }))
      }))
    })
  })

  scope.get('/texto', async (request, reply) => {
    const { base, name, title, uniqueItems, format } = await loadOpenItems(request)
    const chunks = iterateListText(
      uniqueItems.map(item => ({ ...item, currency: format.currency, done: false })),
      getInputLanguage(request),
      title
    )
    const text = String(await joinWithoutBlocking(chunks))
    if (request.headers.accept?.startsWith('text/plain')) {
      return reply.header('cache-control', 'no-store').type('text/plain; charset=utf-8').send(`${text}\n`)
    }
    return sendPage(reply, {
      json: () => ({ name: title, text }),
      page: () => reply.page('lists/text', { base, name, text })
    })
  })
}
