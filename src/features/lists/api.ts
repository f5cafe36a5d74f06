import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getApiCaller } from '../../http/api/bearer.ts'
import {
  formatVersionEtag,
  getIdempotencyKey,
  parseIfMatch,
  sendWithEtag,
  setHeaderIfReplayed
} from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { API_PREFIX } from '../../http/api/plugin.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import { toListIdAndVersionJson } from '../../http/api/resources/item.ts'
import { toBaseListJson, toIsoTimestampOrNull, toListJson } from '../../http/api/resources/list.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason, type ServiceRejectionReason } from '../../http/response/error-map.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { ChangeApplied } from '../../lists/items/service.ts'
import { listNameForm } from '../../lists/schema.ts'
import type { ListService, ListSummary } from '../../lists/service.ts'
import { isCurrencyCode } from '../../model/prices/locale-currency.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { listOpenApiSchemas, type listUpdateSchema, type newListSchema } from './api-schema.ts'

function validateName(name: string): string {
  const checked = listNameForm.check({ name })
  if (!checked.ok)
    throw createInvalidFieldsProblem({ field: 'name', in: 'body', error: checked.errors.name as FieldError })
  return checked.value.name
}

function validateCurrency(currency: string): string {
  if (isCurrencyCode(currency)) return currency
  throw createInvalidFieldsProblem({ field: 'currency', in: 'body', error: { key: 'field.currency' } })
}

export function registerListApiRoutes(api: FastifyInstance, { listService }: { listService: ListService }): void {
  for (const schema of listOpenApiSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'lists')
  const listResponse = { body: createSchemaRef('List'), hasEtag: true }

  const getList = async (request: FastifyRequest): Promise<ListSummary> => {
    const list = await listService.find(request.db, request.list)
    if (!list) throw new ApiProblem('not_found')
    return list
  }

  /**
   * Sends the list in its state right after the write, so that every retry gets the same response, however late.
   * @throws ApiProblem if the write was rejected
   */
  const sendOutcome = async (
    request: FastifyRequest,
    reply: FastifyReply,
    outcome: ChangeApplied | { status: ServiceRejectionReason }
  ): Promise<FastifyReply> => {
    if (outcome.status === 'stale') {
      const current = await getList(request)
      reply.header('etag', formatVersionEtag(current.version))
      throw problemForReason(outcome.status, toListJson(request, current))
    }
    if (!isSuccess(outcome)) throw problemForReason(outcome.status)
    const { version, status } = outcome
    const list = await listService.findAtVersion(request.db, request.list, outcome)
    if (!list) throw new ApiProblem('not_found')
    return setHeaderIfReplayed(reply.header('etag', formatVersionEtag(version)), status).send(toListJson(request, list))
  }

  operations.get(
    '/lists',
    {
      operationId: 'listLists',
      summary: 'All lists',
      success: { description: 'The lists, archived ones too.', body: createSchemaRef('Lists') }
    },
    async request => ({
      lists: (await listService.findAll(request.db, getApiCaller(request).account.id)).map(list =>
        toListJson(request, list)
      )
    })
  )

  operations.get(
    '/removed-lists',
    {
      operationId: 'listRemovedLists',
      summary: 'Lists that can be restored, for 30 days',
      success: { description: 'The removed lists.', body: createSchemaRef('RemovedLists') }
    },
    async request => {
      const removed = await listService.findRecentlyRemoved(request.db, getApiCaller(request).account.id)
      return {
        lists: removed.map(list => ({
          ...toBaseListJson(request, list),
          removedAt: toIsoTimestampOrNull(list.removedAt)
        }))
      }
    }
  )

  operations.post<{ Body: Static<typeof newListSchema> }>(
    '/lists',
    {
      operationId: 'makeList',
      summary: 'Make a list',
      body: createSchemaRef('NewList'),
      success: {
        ...listResponse,
        status: 201,
        description: 'The list.',
        headers: { Location: { type: 'string', description: 'Its path.' } }
      },
      errors: [404]
    },
    async (request, reply) => {
      const { isTemplate = false } = request.body
      const { id: accountId } = getApiCaller(request).account
      const newList = { name: validateName(request.body.name), isTemplate }
      const outcome = await listService.create(request.db, accountId, newList, getIdempotencyKey(request))
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      reply.status(201).header('location', `${API_PREFIX}/lists/${outcome.listId}`)
      return sendOutcome(request, reply, outcome)
    }
  )

  operations.get(
    '/lists/:list',
    {
      operationId: 'getList',
      summary: 'One list',
      ifNoneMatch: 'optional',
      success: { ...listResponse, description: 'The list.' }
    },
    async (request, reply) => {
      const list = await getList(request)
      return sendWithEtag(request, reply, list.version, toListJson(request, list))
    }
  )

  operations.patch<{ Body: Static<typeof listUpdateSchema> }>(
    '/lists/:list',
    {
      operationId: 'editList',
      summary: 'Rename or archive a list, or change its settings',
      config: { requiredRole: 'owner' },
      ifMatch: 'required',
      body: createSchemaRef('ListChanges'),
      success: { ...listResponse, description: 'The list, as it is now.' }
    },
    async (request, reply) => {
      const { name, isTemplate, hasAisles, currency, isPutAway } = request.body
      const writeArgs = [getIdempotencyKey(request), parseIfMatch(request)] as const
      const { db, list } = request
      const applyEdit = () => {
        if (name !== undefined) return listService.rename(db, list, validateName(name), ...writeArgs)
        if (isTemplate !== undefined) return listService.setTemplate(db, list, isTemplate, ...writeArgs)
        if (hasAisles !== undefined) return listService.setAisles(db, list, hasAisles, ...writeArgs)
        if (currency !== undefined) return listService.setCurrency(db, list, validateCurrency(currency), ...writeArgs)
        return listService[isPutAway ? 'archive' : 'unarchive'](db, list, ...writeArgs)
      }
      const outcome = await applyEdit()
      return sendOutcome(request, reply, outcome)
    }
  )

  operations.delete(
    '/lists/:list',
    {
      operationId: 'removeList',
      summary: 'Remove a list and all that is on it',
      config: { requiredRole: 'owner' },
      ifMatch: 'required',
      success: { description: 'It is removed; for 30 days it can be restored.', body: createSchemaRef('Change') }
    },
    async (request, reply) => {
      const outcome = await listService.remove(
        request.db,
        request.list,
        getIdempotencyKey(request),
        parseIfMatch(request)
      )
      if (!isSuccess(outcome)) return sendOutcome(request, reply, outcome)
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )

  operations.post(
    '/lists/:list/restore',
    {
      operationId: 'restoreList',
      summary: 'Bring a removed list back, with all that was on it',
      config: { requiredRole: 'owner' },
      success: { ...listResponse, description: 'The list.' }
    },
    async (request, reply) => {
      return sendOutcome(
        request,
        reply,
        await listService.restore(request.db, request.list, getIdempotencyKey(request))
      )
    }
  )
}
