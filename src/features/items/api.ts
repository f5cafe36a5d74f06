import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import Type, { type Static } from 'typebox'
import {
  formatVersionEtag,
  getIdempotencyKey,
  parseIfMatch,
  sendWithEtag,
  setHeaderIfReplayed
} from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import {
  API_ITEMS_ROUTE,
  API_SINGLE_ITEM_ROUTE,
  createItemNotFoundProblem,
  type ItemPatchBody,
  LOCATION_HEADER_SCHEMA,
  parseItemPatchBody,
  parseItemPathParam,
  parseNewItemBody,
  type QuantityAdjustmentBody,
  toItemJson,
  toListIdAndVersionJson
} from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import { MAX_DATABASE_ID } from '../../lists/ids.ts'
import type { ChangeApplied, ChangeRejected, Item, ItemEditRejection, ItemService } from '../../lists/items/service.ts'
import { withExistingAisle } from '../../model/aisles/item-aisle.ts'
import { MAX_QUANTITY, toThousandths } from '../../model/amounts/quantity.ts'
import { toAddedItemsJson } from './api-bulk.ts'
import { type AddItemBody, itemOpenApiSchemas } from './api-schema.ts'

const MAX_PAGE_SIZE = 1000
const pageQuerySchema = Type.Object(
  {
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: MAX_PAGE_SIZE, default: 500, description: 'Items on a page.' })
    ),
    before: Type.Optional(Type.Integer({ minimum: 1, description: 'Where the page begins, as `next` has it.' }))
  },
  { additionalProperties: false }
)

export function registerItemApiRoutes(
  api: FastifyInstance,
  { itemService, historyService }: { itemService: ItemService; historyService: HistoryService }
): void {
  for (const schema of itemOpenApiSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'items')
  const itemResponse = { body: createSchemaRef('Item'), hasEtag: true }
  const addedResponse = { body: createSchemaRef('AddedItem'), hasEtag: true, headers: LOCATION_HEADER_SCHEMA }

  /** Sends the item in its state right after the change, so that every retry gets the same response, however late. */
  const sendItem = async (
    request: FastifyRequest,
    reply: FastifyReply,
    result: { id: number; item?: Item | undefined } & ChangeApplied
  ): Promise<FastifyReply> => {
    const { db, list } = request
    const change = { accountId: list.ownerId, listId: result.listId, version: result.version }
    const item = (await historyService.getItemsAtVersion(db, change, [result.id], [result.item])).get(result.id)
    if (!item) throw new ApiProblem('not_found')
    return setHeaderIfReplayed(reply.header('etag', formatVersionEtag(item.version)), result.status).send(
      toItemJson(item, request.list.id)
    )
  }

  /** Converts a rejected write to a problem. A stale write also gets the current item and its ETag. */
  const toProblem = async (
    request: FastifyRequest,
    reply: FastifyReply,
    outcome: ChangeRejected | ItemEditRejection
  ) => {
    if (outcome.status === 'listNotFound' || outcome.status === 'notFound') {
      return createItemNotFoundProblem(request, itemService, [parseItemPathParam(request)])
    }
    if (outcome.status !== 'stale')
      return problemForReason(outcome.status === 'outdated' ? 'overtaken' : outcome.status)
    reply.header('etag', formatVersionEtag(outcome.item.version))
    const item = withExistingAisle(outcome.item, await itemService.getAisleNames(request.db, request.list))
    return problemForReason('stale', toItemJson(item, request.list.id))
  }

  operations.get<{ Querystring: Static<typeof pageQuerySchema> }>(
    API_ITEMS_ROUTE,
    {
      operationId: 'listItems',
      summary: 'The items of a list, ticked off or not',
      ifNoneMatch: 'optional',
      querystring: pageQuerySchema,
      success: {
        description: 'A page of items.',
        body: createSchemaRef('Items'),
        headers: { Link: { type: 'string', description: 'The next page, as RFC 8288 has it.' } }
      }
    },
    async (request, reply) => {
      const { limit = 500, before = MAX_DATABASE_ID } = request.query
      const page = await itemService.findPage(request.db, request.list, {
        before: Math.min(before, MAX_DATABASE_ID),
        limit: limit + 1
      })
      if (!page) throw new ApiProblem('not_found')
      const pageItems = page.items.slice(0, limit)
      const hasMore = page.items.length > limit
      const next = hasMore ? `${request.list.base}/items?limit=${limit}&before=${pageItems.at(-1)?.id}` : null
      if (next !== null) reply.header('link', `<${next}>; rel="next"`)
      const { version } = page.list
      return sendWithEtag(request, reply, version, {
        version,
        items: pageItems.map(item => toItemJson(item, request.list.id)),
        next
      })
    }
  )

  operations.post<{ Body: AddItemBody }>(
    API_ITEMS_ROUTE,
    {
      operationId: 'addItem',
      summary: 'Add an item, or increase the quantity of an existing one',
      body: createSchemaRef('ItemToAdd'),
      success: [
        { ...addedResponse, status: 200, description: 'With `merge`: the existing item, with its increased quantity.' },
        { ...addedResponse, status: 201, description: 'The item, as it was added.' }
      ]
    },
    async (request, reply) => {
      const { merge = false, ...body } = request.body
      const outcome = await itemService.addItems(request.db, request.list, [parseNewItemBody(body)], {
        key: getIdempotencyKey(request),
        merge
      })
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      const [added] = await toAddedItemsJson(request, historyService, outcome, merge)
      if (!added) throw new Error('the added item is missing from its change')
      reply
        .header('etag', formatVersionEtag(added.version))
        .header('location', `${request.list.base}/items/${added.id}`)
      return setHeaderIfReplayed(reply, outcome.status)
        .status(added.merged ? 200 : 201)
        .send(added)
    }
  )

  operations.get(
    API_SINGLE_ITEM_ROUTE,
    {
      operationId: 'getItem',
      summary: 'One item',
      ifNoneMatch: 'optional',
      success: { ...itemResponse, description: 'The item.' }
    },
    async (request, reply) => {
      const item = await itemService.find(request.db, request.list, parseItemPathParam(request))
      if (!item) throw await createItemNotFoundProblem(request, itemService, [parseItemPathParam(request)])
      return sendWithEtag(request, reply, item.version, toItemJson(item, request.list.id))
    }
  )

  operations.patch<{ Body: ItemPatchBody }>(
    API_SINGLE_ITEM_ROUTE,
    {
      operationId: 'editItem',
      summary: 'Tick off an item, or set its fields',
      ifMatch: 'required',
      body: createSchemaRef('ItemChanges'),
      success: { ...itemResponse, description: 'The item, as it is now.' }
    },
    async (request, reply) => {
      const edits = parseItemPatchBody(request.body)
      const outcome = await itemService.edit(
        request.db,
        request.list,
        parseItemPathParam(request),
        edits,
        getIdempotencyKey(request),
        { ...parseIfMatch(request), isRate: edits.pricePer !== undefined }
      )
      if (outcome.status === 'conflict') throw new Error('unexpected conflict: the edit had no previous values')
      if (!isSuccess(outcome)) throw await toProblem(request, reply, outcome)
      return sendItem(request, reply, outcome)
    }
  )

  operations.post<{ Body: QuantityAdjustmentBody }>(
    `${API_SINGLE_ITEM_ROUTE}/adjust`,
    {
      operationId: 'adjustItem',
      summary: 'Increase or decrease the quantity of an item',
      body: createSchemaRef('Adjustment'),
      success: { ...itemResponse, description: 'The item, as it is now.' }
    },
    async (request, reply) => {
      const delta = toThousandths(request.body.by)
      if (!delta) throw createInvalidFieldsProblem({ field: 'by', in: 'body', error: { key: 'field.invalid' } })
      const outcome = await itemService.adjust(
        request.db,
        request.list,
        parseItemPathParam(request),
        delta,
        getIdempotencyKey(request),
        {
          verb: 'adjust one'
        }
      )
      if (outcome.status === 'outOfBounds' || outcome.status === 'outdated') {
        throw createInvalidFieldsProblem({
          field: 'by',
          in: 'body',
          error: { key: 'field.amount', params: { max: MAX_QUANTITY } }
        })
      }
      if (!isSuccess(outcome)) throw await toProblem(request, reply, outcome)
      return sendItem(request, reply, outcome)
    }
  )

  operations.delete(
    API_SINGLE_ITEM_ROUTE,
    {
      operationId: 'removeItem',
      summary: 'Take an item off its list',
      ifMatch: 'optional',
      success: { description: 'It is off the list.', body: createSchemaRef('Change') }
    },
    async (request, reply) => {
      const outcome = await itemService.removeItems(
        request.db,
        request.list,
        [parseItemPathParam(request)],
        getIdempotencyKey(request),
        {
          ...parseIfMatch(request),
          verb: 'remove one'
        }
      )
      if (!isSuccess(outcome)) throw await toProblem(request, reply, outcome)
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )
}
