import type { FastifyInstance } from 'fastify'
import { getAccount } from '../../http/auth/require-login.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { translateFor } from '../../http/request/language.ts'
import { refuseButton } from '../../http/response/form-actions.ts'
import { respond } from '../../http/response/respond.ts'
import { forgetPlaceForm, learnForm, moveForm, parseMove, parseShop } from '../../lists/shops/schema.ts'
import type { Shops } from '../../lists/shops/service.ts'
import { badRequest, notFound } from '../../shared/errors.ts'
import type { RawForm } from '../../shared/form-schema.ts'
import { fold } from '../../shared/text.ts'

const PAGE = '/lojas'
const pageOf = (shop: string) => (shop === '' ? PAGE : `${PAGE}?loja=${encodeURIComponent(shop)}`)
const SHORT = { compress: false } as const

/** The rows of the page. "Up" puts a name before the one above, "down" before the one after next, or at the end. */
const asRows = (names: readonly string[]) =>
  names.map((name, index) => ({
    name,
    above: names[index - 1] ?? '',
    below: names[index + 2] ?? '',
    goesToEnd: index + 2 >= names.length
  }))

/** In which order an account goes to shops, and through each of them. */
export function shopsPage(app: FastifyInstance, { shops }: { shops: Shops }): void {
  app.get<{ Querystring: RawForm }>(PAGE, async (request, reply) => {
    const { id } = getAccount(request)
    if (request.query.loja === undefined) {
      const { shops: names, learns } = await shops.all(request.db, id)
      return respond(request, reply, {
        json: () => ({ shops: names, learns }),
        page: () => reply.page('items/shops', { shop: '', rows: asRows(names), learns })
      })
    }
    const asked = parseShop(request.query.loja)
    const found = asked === undefined ? undefined : await shops.one(request.db, id, asked)
    if (!found) throw notFound()
    const { shop, names } = found
    return respond(request, reply, {
      json: () => ({ shop, names }),
      page: () => reply.page('items/shops', { shop, rows: asRows(names) })
    })
  })

  app.post(`${PAGE}/mover`, { ...SHORT, config: { form: moveForm, page: PAGE } }, async (request, reply) => {
    const move = parseMove(fieldsOf(request))
    if (!move) throw badRequest('bad_field')
    const { shop, name, target } = move
    const { id } = getAccount(request)
    const order =
      shop === ''
        ? await shops.moveShop(request.db, id, name, target)
        : await shops.moveName(request.db, id, shop, name, target)
    if (order === 'notThere') throw notFound()
    if (order === 'tooManyShops') return refuseButton(request, reply, order, { goTo: pageOf(shop) })
    const place = order.findIndex(other => fold(other) === fold(name))
    return respond(request, reply, {
      // The page opens where the name is now.
      goTo: `${pageOf(shop)}#p-${place}`,
      flash: {
        kind: 'success',
        key: 'flash.placed',
        params: { name: name || translateFor(request)('list.anywhere'), place: place + 1 }
      },
      json: { order }
    })
  })

  app.post(`${PAGE}/aprender`, { ...SHORT, config: { form: learnForm, page: PAGE } }, async (request, reply) => {
    const { learns: asked } = fieldsOf(request)
    if (asked !== '1' && asked !== '0') throw badRequest('bad_field')
    const learns = asked === '1'
    await shops.setLearning(request.db, getAccount(request).id, learns)
    return respond(request, reply, {
      goTo: PAGE,
      flash: { kind: 'success', key: learns ? 'flash.learns' : 'flash.learnsNot' },
      json: { learns }
    })
  })

  app.post(`${PAGE}/esquecer`, { ...SHORT, config: { form: forgetPlaceForm, page: PAGE } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const shop = parseShop(fields.shop)
    const name = fields.name === undefined ? undefined : parseShop(fields.name)
    if (shop === undefined || (fields.name !== undefined && name === undefined)) throw badRequest('bad_field')
    const forgotten = await shops.forget(request.db, getAccount(request).id, shop, name)
    const what = name ?? shop
    return respond(request, reply, {
      goTo: name === undefined ? PAGE : pageOf(shop),
      flash: forgotten
        ? { kind: 'success', key: 'flash.placeForgotten', params: { name: what } }
        : { kind: 'info', key: 'flash.placeNotForgotten', params: { name: what } },
      json: { forgotten }
    })
  })
}
