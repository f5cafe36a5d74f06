import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import { toListIdAndVersionJson } from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { ItemService } from '../../lists/items/service.ts'
import type { LayoutResult, LayoutService } from '../../lists/layout/service.ts'
import { listAislesInWalkingOrder } from '../../lists/shops/sections.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import { aisleNameForm, parseOrderShop } from '../../model/layout/schema.ts'
import {
  type aisleNameBodySchema,
  aisleOpenApiSchemas,
  type aisleOrderBodySchema,
  aislePathParamsSchema,
  aisleShopQuerySchema
} from './api-schema.ts'

const AISLES_ROUTE = '/lists/:list/aisles'

type WithAisleId = { Params: Static<typeof aislePathParamsSchema> }

function parseShop({ query }: FastifyRequest): string {
  const { value, error } = parseOrderShop((query as Static<typeof aisleShopQuerySchema>).shop)
  if (error) throw createInvalidFieldsProblem({ field: 'shop', in: 'query', error })
  return value
}

function parseName({ body }: FastifyRequest): string {
  const { value, error } = aisleNameForm.checkField('name', (body as Static<typeof aisleNameBodySchema>).name)
  if (error) throw createInvalidFieldsProblem({ field: 'name', in: 'body', pointer: '/name', error })
  return String(value)
}

/** @throws ApiProblem if the write was rejected */
function requireSuccess(reply: FastifyReply, result: LayoutResult) {
  if (!isSuccess(result)) throw problemForReason(result.status)
  setHeaderIfReplayed(reply, result.status)
  return result
}

export function registerAisleApiRoutes(
  api: FastifyInstance,
  { itemService, layoutService }: { itemService: ItemService; layoutService: LayoutService }
): void {
  for (const schema of aisleOpenApiSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'aisles')
  const changeResponse = { description: 'The change, which can be undone.', body: createSchemaRef('Change') }
  const aisleResponse = { description: 'The aisle.', body: createSchemaRef('NamedAisle') }

  operations.get(
    AISLES_ROUTE,
    {
      operationId: 'listAisles',
      summary: 'The aisles of a list, in walking order',
      querystring: aisleShopQuerySchema,
      success: { description: 'The aisles.', body: createSchemaRef('Aisles') }
    },
    async request => {
      const shop = parseShop(request)
      const view = await itemService.findListView(request.db, request.list)
      if (!view) throw new ApiProblem('not_found')
      const toJson = (id: string) => ({ id, name: formatAisle(id, getRequestLanguage(request), view.layout.names) })
      return { version: view.list.version, aisles: listAislesInWalkingOrder(view, shop).map(toJson) }
    }
  )

  operations.post(
    AISLES_ROUTE,
    {
      operationId: 'addAisle',
      summary: 'Add an aisle of your own',
      body: createSchemaRef('AisleName'),
      success: { ...aisleResponse, status: 201 }
    },
    async (request, reply) => {
      const name = parseName(request)
      const result = await layoutService.add(request.db, request.list, name, getIdempotencyKey(request))
      const { version, change } = requireSuccess(reply, result)
      return reply.status(201).send({ id: change?.names[0]?.key, name, version })
    }
  )

  operations.put<{ Body: Static<typeof aisleOrderBodySchema> }>(
    `${AISLES_ROUTE}/order`,
    {
      operationId: 'setAisleOrder',
      summary: 'Set the order of the aisles, which learning then leaves alone',
      querystring: aisleShopQuerySchema,
      body: createSchemaRef('AisleOrder'),
      success: changeResponse
    },
    async (request, reply) => {
      const { db, list, body } = request
      const result = await layoutService.setOrder(db, list, parseShop(request), body.aisles, getIdempotencyKey(request))
      return toListIdAndVersionJson(requireSuccess(reply, result))
    }
  )

  operations.patch<WithAisleId>(
    `${AISLES_ROUTE}/:id`,
    {
      operationId: 'renameAisle',
      summary: 'Rename an aisle',
      params: aislePathParamsSchema,
      body: createSchemaRef('AisleName'),
      success: aisleResponse
    },
    async (request, reply) => {
      const [id, name] = [request.params.id, parseName(request)]
      const result = await layoutService.rename(request.db, request.list, id, name, getIdempotencyKey(request))
      return { id, name, version: requireSuccess(reply, result).version }
    }
  )

  operations.delete<WithAisleId>(
    `${AISLES_ROUTE}/:id`,
    {
      operationId: 'removeAisle',
      summary: 'Delete an aisle of your own, whose items return to their built-in ones',
      params: aislePathParamsSchema,
      success: changeResponse
    },
    async (request, reply) => {
      const result = await layoutService.remove(request.db, request.list, request.params.id, getIdempotencyKey(request))
      return toListIdAndVersionJson(requireSuccess(reply, result))
    }
  )
}
