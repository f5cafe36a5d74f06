import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import {
  formatVersionEtag,
  getIdempotencyKey,
  parseIfMatch,
  setHeaderIfReplayed
} from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import { getPublicItemId } from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { ItemService } from '../../lists/items/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { groupItemsByShop } from '../../model/shops/groups.ts'
import {
  type setItemOrderBodySchema,
  type setShopOrderBodySchema,
  shopNameQuerySchema,
  shopOpenApiSchemas
} from './api-schema.ts'
import {
  filterValidSortOrderNames,
  validateSortOrderName,
  validateSortOrderNames
} from './sort-order-name-validation.ts'

function parseShopParam(request: FastifyRequest): string {
  const { value, error } = validateSortOrderName((request.query as Static<typeof shopNameQuerySchema>).shop, true)
  if (error) throw createInvalidFieldsProblem({ field: 'shop', in: 'query', error })
  return value
}

/**
 * Registers the routes for the order of an account's shops, and of the items in each. An order belongs to no list and
 * has no history.
 */
function registerOrderRoutes(api: FastifyInstance, shopService: ShopService): void {
  const operations = createOperationGroup(api, 'shops')
  const setOrderOperation = {
    description:
      'This is not a change to a list and cannot be undone. The idempotency keys of the latest five requests are stored; the retry of an older one fails its If-Match.',
    ifMatch: 'required',
    success: { description: 'The order, as it was set.', body: createSchemaRef('OrderSet'), hasEtag: true }
  } as const
  const getAccountId = (request: FastifyRequest) => getApiCaller(request).account.id

  const loadShopOrder = async (request: FastifyRequest) => {
    const { version, shops: names, learns } = await shopService.getOverview(request.db, getAccountId(request))
    return { version, shops: filterValidSortOrderNames(names, true), learns }
  }
  const loadItemOrder = async (request: FastifyRequest, shop: string) => {
    const found = await shopService.findShop(request.db, getAccountId(request), shop)
    return found && { version: found.version, shop: found.shop, items: filterValidSortOrderNames(found.names, false) }
  }

  /** Saves an order and sends it back. `loadCurrent` reads the current order, for the response to a stale If-Match. */
  const setOrder = async (
    request: FastifyRequest,
    reply: FastifyReply,
    { shop, names, loadCurrent }: { shop: string; names: string[]; loadCurrent: () => Promise<{ version: number }> }
  ): Promise<FastifyReply> => {
    const newOrder = { shop, names }
    const outcome = await shopService.setOrder(
      request.db,
      getAccountId(request),
      newOrder,
      getIdempotencyKey(request),
      parseIfMatch(request)
    )
    if (outcome.status === 'stale') {
      request.db.requireFreshRead()
      const current = await loadCurrent()
      reply.header('etag', formatVersionEtag(current.version))
      throw problemForReason('stale', current)
    }
    if (!isSuccess(outcome)) throw problemForReason(outcome.status)
    const { status, version } = outcome
    return setHeaderIfReplayed(reply.header('etag', formatVersionEtag(version)), status).send({ version, order: names })
  }

  operations.get(
    '/shops',
    {
      operationId: 'getShopOrder',
      summary: 'Shops, in the order in which one goes to them',
      success: { description: 'The order.', body: createSchemaRef('ShopOrder'), hasEtag: true }
    },
    async (request, reply) => {
      const order = await loadShopOrder(request)
      return reply.header('etag', formatVersionEtag(order.version)).send(order)
    }
  )

  operations.put<{ Body: Static<typeof setShopOrderBodySchema> }>(
    '/shops',
    {
      ...setOrderOperation,
      operationId: 'setShopOrder',
      summary: 'Set the order of shops',
      body: createSchemaRef('ShopsInOrder')
    },
    (request, reply) =>
      setOrder(request, reply, {
        shop: '',
        names: validateSortOrderNames('shops', request.body.shops),
        loadCurrent: () => loadShopOrder(request)
      })
  )

  operations.get(
    '/shops/items',
    {
      operationId: 'getItemOrder',
      summary: 'What is bought in a shop, in the order in which one goes through it',
      querystring: shopNameQuerySchema,
      success: { description: 'The order.', body: createSchemaRef('ItemOrder'), hasEtag: true },
      errors: [404]
    },
    async (request, reply) => {
      const order = await loadItemOrder(request, parseShopParam(request))
      if (!order) throw new ApiProblem('not_found')
      return reply.header('etag', formatVersionEtag(order.version)).send(order)
    }
  )

  operations.put<{ Body: Static<typeof setItemOrderBodySchema> }>(
    '/shops/items',
    {
      ...setOrderOperation,
      operationId: 'setItemOrder',
      summary: 'Set the order of what is bought in a shop',
      querystring: shopNameQuerySchema,
      body: createSchemaRef('ItemsInOrder')
    },
    (request, reply) => {
      const shop = parseShopParam(request)
      return setOrder(request, reply, {
        shop,
        names: validateSortOrderNames('items', request.body.items),
        loadCurrent: async () => (await loadItemOrder(request, shop)) ?? { version: 0, shop, items: [] }
      })
    }
  )
}

export function registerShopApiRoutes(
  api: FastifyInstance,
  { itemService, shopService }: { itemService: ItemService; shopService: ShopService }
): void {
  for (const schema of shopOpenApiSchemas) api.addSchema(schema)
  registerOrderRoutes(api, shopService)
  const operations = createOperationGroup(api, 'lists')
  operations.get(
    '/lists/:list/shops',
    {
      operationId: 'listShops',
      summary: 'A list by shop, in the order in which one walks',
      success: { description: 'The shops.', body: createSchemaRef('Walk') }
    },
    async request => {
      const view = await itemService.findListView(request.db, request.list)
      if (!view) throw new ApiProblem('not_found')
      const open = view.items.filter(({ doneAt }) => doneAt === null)
      const groups = groupItemsByShop(open, view.ordering)
      return {
        version: view.list.version,
        shops: groups.map(({ shop, items }) => ({ name: shop, items: items.map(getPublicItemId) })),
        done: view.items.filter(({ doneAt }) => doneAt !== null).map(getPublicItemId)
      }
    }
  )
}
