import type { FastifyInstance, FastifyRequest } from 'fastify'
import { nameOfList } from '../../http/auth/list-access.ts'
import { languageOf } from '../../http/request/language.ts'
import { respond } from '../../http/response/respond.ts'
import { amountBeside } from '../../lists/items/quantity.ts'
import type { Carts } from '../../lists/items/service.ts'
import { listAsText } from '../../lists/quick-entry/format.ts'
import { groupByShop } from '../../lists/shops/groups.ts'
import { notFound } from '../../shared/errors.ts'

/** A list on paper, and as text to send to somebody. What is in the basket is in neither. */
export function printPage(pages: FastifyInstance, { carts }: { carts: Carts }): void {
  const read = async (request: FastifyRequest) => {
    const { db, list } = request
    const view = await carts.view(db, list)
    if (!view) throw notFound()
    const groups = groupByShop(
      view.items.filter(({ doneAt }) => doneAt === null),
      view.ordering
    )
    return { base: list.base, name: nameOfList(request, view.list), groups }
  }

  pages.get('/imprimir', async (request, reply) => {
    const { base, name, groups } = await read(request)
    const lang = languageOf(request)
    return reply.page('lists/print', {
      base,
      name,
      madeAt: Date.now(),
      groups: groups.map(({ shop, items }) => ({
        shop,
        items: items.map(({ type, thousandths, unit, note }) => ({
          type,
          note,
          amount: amountBeside(thousandths, unit, lang)
        }))
      }))
    })
  })

  pages.get('/texto', async (request, reply) => {
    const { base, name, groups } = await read(request)
    // What may be bought in several shops is in each of their groups, and once in the text.
    const items = [...new Set(groups.flatMap(group => group.items))]
    const text = listAsText(
      items.map(({ type, thousandths, unit, shop, note }) => ({
        name: type,
        thousandths,
        unit,
        shop,
        note,
        done: false
      })),
      languageOf(request)
    )
    if (request.headers.accept?.startsWith('text/plain')) {
      return reply.header('cache-control', 'no-store').type('text/plain; charset=utf-8').send(`${text}\n`)
    }
    return respond(request, reply, {
      json: () => ({ name, text }),
      page: () => reply.page('lists/text', { base, name, text })
    })
  })
}
