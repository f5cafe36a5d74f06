import type { FastifyInstance, FastifyRequest } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { sendRouteOutcome } from '../../http/response/respond.ts'
import { showsAisles, splitByAisle } from '../../lists/aisles/groups.ts'
import { formatItemQuantityLabel } from '../../lists/items/quantity.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { formatListAsText } from '../../lists/quick-entry/format.ts'
import { arrangeOpenItems } from '../../lists/shops/sections.ts'
import { notFoundError } from '../../shared/errors.ts'

/** Registers the printable and plain-text versions of a list. Both leave out ticked items. */
export function registerPrintRoutes(scope: FastifyInstance, { itemService }: { itemService: ItemService }): void {
  const loadOpenItems = async (request: FastifyRequest) => {
    const { db, list } = request
    const view = await itemService.findListView(db, list)
    if (!view) throw notFoundError()
    const byAisle = showsAisles(view.list, view.items)
    const groups = arrangeOpenItems(view.items, view.ordering, byAisle)
    return { base: list.base, name: listDisplayName(request, view.list), groups, byAisle }
  }

  scope.get('/imprimir', async (request, reply) => {
    const { base, name, groups, byAisle } = await loadOpenItems(request)
    const lang = getRequestLanguage(request)
    return reply.page('lists/print', {
      base,
      name,
      madeAt: Date.now(),
      groups: groups.map(({ shop, items: shopItems }) => ({
        shop,
        aisles: (byAisle ? splitByAisle(shopItems) : [{ aisle: '', items: shopItems }]).map(({ aisle, items }) => ({
          aisle,
          items: items.map(({ name, thousandths, unit, note }) => ({
            name,
            note,
            amount: formatItemQuantityLabel(thousandths, unit, lang)
          }))
        }))
      }))
    })
  })

  scope.get('/texto', async (request, reply) => {
    const { base, name, groups } = await loadOpenItems(request)
    // An item that may be bought in several shops is in each of their groups, but appears once in the text.
    const items = [...new Set(groups.flatMap(group => group.items))]
    const text = formatListAsText(
      items.map(({ name, thousandths, unit, shop, note }) => ({
        name,
        thousandths,
        unit,
        shop,
        note,
        done: false
      })),
      getRequestLanguage(request)
    )
    if (request.headers.accept?.startsWith('text/plain')) {
      return reply.header('cache-control', 'no-store').type('text/plain; charset=utf-8').send(`${text}\n`)
    }
    return sendRouteOutcome(request, reply, {
      json: () => ({ name, text }),
      page: () => reply.page('lists/text', { base, name, text })
    })
  })
}
