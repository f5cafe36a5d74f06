import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getCaller } from '../../http/api/bearer.ts'
import { invalid, Problem } from '../../http/api/problem.ts'
import { etagOf, keyOf, mustMatchHeaders, noQuery, replayed, seenBy } from '../../http/api/request.ts'
import { itemIdOf, listParams } from '../../http/api/resources/item.ts'
import { answers, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { refusal } from '../../http/response/error-map.ts'
import type { Carts } from '../../lists/items/service.ts'
import { groupByShop } from '../../lists/shops/groups.ts'
import type { Shops } from '../../lists/shops/service.ts'
import { readName, readNames, settable } from './api-names.ts'
import { type itemsInOrderSchema, shopQuery, shopSchemas, type shopsInOrderSchema } from './api-schema.ts'

function shopIn(request: FastifyRequest): string {
  const { value, error } = readName((request.query as Static<typeof shopQuery>).shop, true)
  if (error) throw invalid({ field: 'shop', in: 'query', error })
  return value
}

/** The order of an account's shops, and of the items in each. It belongs to no list and has no history. */
function ordersApi(api: FastifyInstance, shops: Shops): void {
  const about = { tags: ['shops'] }
  const setting = {
    ...about,
    description:
      'It is no change of a list and has no undo. The keys of its latest five requests are remembered; a later one is held back by its If-Match.',
    headers: mustMatchHeaders,
    response: answers(
      { description: 'The order, as it was set.', body: ref('OrderSet'), hasEtag: true },
      ...OF_WRITES,
      412,
      428
    )
  }
  const accountOf = (request: FastifyRequest) => getCaller(request).account.id

  const shopOrder = async (request: FastifyRequest) => {
    const { version, shops: names, learns } = await shops.all(request.db, accountOf(request))
    return { version, shops: settable(names, true), learns }
  }
  const itemOrder = async (request: FastifyRequest, shop: string) => {
    const found = await shops.one(request.db, accountOf(request), shop)
    return found && { version: found.version, shop: found.shop, items: settable(found.names, false) }
  }

  /** @param now reads the present order, for the answer to a stale If-Match */
  const set = async (
    request: FastifyRequest,
    reply: FastifyReply,
    { shop, names, now }: { shop: string; names: string[]; now: () => Promise<{ version: number }> }
  ): Promise<FastifyReply> => {
    const asked = { shop, names }
    const outcome = await shops.setOrder(request.db, accountOf(request), asked, keyOf(request), seenBy(request))
    if (outcome.status === 'stale') {
      request.db.lookAfresh()
      const current = await now()
      reply.header('etag', etagOf(current.version))
      throw refusal('stale', current)
    }
    if (!('version' in outcome)) throw refusal(outcome.status)
    const { status, version } = outcome
    return replayed(reply.header('etag', etagOf(version)), status).send({ version, order: names })
  }

  api.get(
    '/shops',
    {
      schema: {
        ...about,
        operationId: 'getShopOrder',
        summary: 'Shops, in the order in which one goes to them',
        querystring: noQuery,
        response: answers({ description: 'The order.', body: ref('ShopOrder'), hasEtag: true })
      }
    },
    async (request, reply) => {
      const order = await shopOrder(request)
      return reply.header('etag', etagOf(order.version)).send(order)
    }
  )

  api.put<{ Body: Static<typeof shopsInOrderSchema> }>(
    '/shops',
    {
      schema: {
        ...setting,
        operationId: 'setShopOrder',
        summary: 'Set the order of shops',
        querystring: noQuery,
        body: ref('ShopsInOrder')
      }
    },
    (request, reply) =>
      set(request, reply, {
        shop: '',
        names: readNames('shops', request.body.shops),
        now: () => shopOrder(request)
      })
  )

  api.get(
    '/shops/items',
    {
      schema: {
        ...about,
        operationId: 'getItemOrder',
        summary: 'What is bought in a shop, in the order in which one goes through it',
        querystring: shopQuery,
        response: answers({ description: 'The order.', body: ref('ItemOrder'), hasEtag: true }, 404)
      }
    },
    async (request, reply) => {
      const order = await itemOrder(request, shopIn(request))
      if (!order) throw new Problem('not_found')
      return reply.header('etag', etagOf(order.version)).send(order)
    }
  )

  api.put<{ Body: Static<typeof itemsInOrderSchema> }>(
    '/shops/items',
    {
      schema: {
        ...setting,
        operationId: 'setItemOrder',
        summary: 'Set the order of what is bought in a shop',
        querystring: shopQuery,
        body: ref('ItemsInOrder')
      }
    },
    (request, reply) => {
      const shop = shopIn(request)
      return set(request, reply, {
        shop,
        names: readNames('items', request.body.items),
        now: async () => (await itemOrder(request, shop)) ?? { version: 0, shop, items: [] }
      })
    }
  )
}

export function shopsApi(api: FastifyInstance, { carts, shops }: { carts: Carts; shops: Shops }): void {
  for (const schema of shopSchemas) api.addSchema(schema)
  ordersApi(api, shops)
  api.get(
    '/lists/:list/shops',
    {
      schema: {
        operationId: 'listShops',
        tags: ['lists'],
        summary: 'A list by shop, in the order in which one walks',
        params: listParams,
        querystring: noQuery,
        response: answers({ description: 'The shops.', body: ref('Walk') }, 404)
      }
    },
    async request => {
      const found = await carts.view(request.db, request.list)
      if (!found) throw new Problem('not_found')
      const open = found.items.filter(({ doneAt }) => doneAt === null)
      const shops = groupByShop(open, found.ordering)
      return {
        version: found.list.version,
        shops: shops.map(({ shop, items }) => ({ name: shop, items: items.map(itemIdOf) })),
        done: found.items.filter(({ doneAt }) => doneAt !== null).map(itemIdOf)
      }
    }
  )
}
