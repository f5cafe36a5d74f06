import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getCaller } from '../../http/api/bearer.ts'
import { API } from '../../http/api/plugin.ts'
import { invalid, Problem } from '../../http/api/problem.ts'
import {
  etagOf,
  keyOf,
  mustMatchHeaders,
  noQuery,
  readHeaders,
  replayed,
  seenBy,
  sendVersion,
  writeHeaders
} from '../../http/api/request.ts'
import { asChange, listParams } from '../../http/api/resources/item.ts'
import { describeList, listAsJson, momentOf } from '../../http/api/resources/list.ts'
import { answers, answersUnlessKnown, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { type Reason, refusal } from '../../http/response/error-map.ts'
import type { Done } from '../../lists/items/service.ts'
import { listForm } from '../../lists/schema.ts'
import type { CountedListInfo, Lists } from '../../lists/service.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { type listChangesSchema, listSchemas, type newListSchema } from './api-schema.ts'

function checkName(given: string): string {
  const checked = listForm.check({ name: given })
  if (!checked.ok) throw invalid({ field: 'name', in: 'body', error: checked.errors.name as FieldError })
  return checked.value.name
}

export function listsApi(api: FastifyInstance, { lists }: { lists: Lists }): void {
  for (const schema of listSchemas) api.addSchema(schema)
  const about = { tags: ['lists'], querystring: noQuery }
  const list = { body: ref('List'), hasEtag: true }

  const find = async (request: FastifyRequest): Promise<CountedListInfo> => {
    const found = await lists.find(request.db, request.list)
    if (!found) throw new Problem('not_found')
    return found
  }

  /**
   * The list as a write left it, or why nothing was done. The answer to a request is the same however often and late it is
   * sent.
   */
  const sendAfter = async (
    request: FastifyRequest,
    reply: FastifyReply,
    outcome: Done | { status: Reason }
  ): Promise<FastifyReply> => {
    if (outcome.status === 'stale') {
      const now = await find(request)
      reply.header('etag', etagOf(now.version))
      throw refusal(outcome.status, listAsJson(now))
    }
    if (!('listId' in outcome)) throw refusal(outcome.status)
    const { version, status } = outcome
    const then = await lists.after(request.db, request.list, outcome)
    if (!then) throw new Problem('not_found')
    return replayed(reply.header('etag', etagOf(version)), status).send(listAsJson(then))
  }

  api.get(
    '/lists',
    {
      schema: {
        ...about,
        operationId: 'listLists',
        summary: 'All lists',
        response: answers({ description: 'The lists, archived ones too.', body: ref('Lists') })
      }
    },
    async request => ({ lists: (await lists.all(request.db, getCaller(request).account.id)).map(listAsJson) })
  )

  api.get(
    '/removed-lists',
    {
      schema: {
        ...about,
        operationId: 'listRemovedLists',
        summary: 'Lists that can be restored, for 30 days',
        response: answers({ description: 'The removed lists.', body: ref('RemovedLists') })
      }
    },
    async request => {
      const removed = await lists.recentlyRemoved(request.db, getCaller(request).account.id)
      return { lists: removed.map(one => ({ ...describeList(one), removedAt: momentOf(one.removedAt) })) }
    }
  )

  api.post<{ Body: Static<typeof newListSchema> }>(
    '/lists',
    {
      schema: {
        ...about,
        operationId: 'makeList',
        summary: 'Make a list',
        headers: writeHeaders,
        body: ref('NewList'),
        response: answers(
          {
            ...list,
            status: 201,
            description: 'The list.',
            headers: { Location: { type: 'string', description: 'Its path.' } }
          },
          ...OF_WRITES,
          404
        )
      }
    },
    async (request, reply) => {
      const { isTemplate = false } = request.body
      const { id: accountId } = getCaller(request).account
      const wanted = { name: checkName(request.body.name), isTemplate }
      const outcome = await lists.make(request.db, accountId, wanted, keyOf(request))
      if (!('listId' in outcome)) throw refusal(outcome.status)
      reply.status(201).header('location', `${API}/lists/${outcome.listId}`)
      return sendAfter(request, reply, outcome)
    }
  )

  api.get(
    '/lists/:list',
    {
      schema: {
        ...about,
        operationId: 'getList',
        summary: 'One list',
        params: listParams,
        headers: readHeaders,
        response: answersUnlessKnown({ ...list, description: 'The list.' }, 404)
      }
    },
    async (request, reply) => {
      const found = await find(request)
      return sendVersion(request, reply, found.version, listAsJson(found))
    }
  )

  api.patch<{ Body: Static<typeof listChangesSchema> }>(
    '/lists/:list',
    {
      config: { needs: 'owner' },
      schema: {
        ...about,
        operationId: 'editList',
        summary: 'Rename a list, put it away, take it back',
        params: listParams,
        headers: mustMatchHeaders,
        body: ref('ListChanges'),
        response: answers({ ...list, description: 'The list, as it is now.' }, ...OF_WRITES, 404, 412, 428)
      }
    },
    async (request, reply) => {
      const { name, isTemplate, isPutAway } = request.body
      const asked = [keyOf(request), seenBy(request)] as const
      const { db } = request
      const outcome =
        name !== undefined
          ? await lists.rename(db, request.list, checkName(name), ...asked)
          : isTemplate !== undefined
            ? await lists.setTemplate(db, request.list, isTemplate, ...asked)
            : isPutAway
              ? await lists.putAway(db, request.list, ...asked)
              : await lists.takeBack(db, request.list, ...asked)
      return sendAfter(request, reply, outcome)
    }
  )

  api.delete(
    '/lists/:list',
    {
      config: { needs: 'owner' },
      schema: {
        ...about,
        operationId: 'removeList',
        summary: 'Remove a list and all that is on it',
        params: listParams,
        headers: mustMatchHeaders,
        response: answers(
          { description: 'It is removed; for 30 days it can be restored.', body: ref('Change') },
          ...OF_WRITES,
          404,
          412,
          428
        )
      }
    },
    async (request, reply) => {
      const outcome = await lists.remove(request.db, request.list, keyOf(request), seenBy(request))
      if (!('listId' in outcome)) return sendAfter(request, reply, outcome)
      return replayed(reply, outcome.status).send(asChange(outcome))
    }
  )

  api.post(
    '/lists/:list/restore',
    {
      config: { needs: 'owner' },
      schema: {
        ...about,
        operationId: 'restoreList',
        summary: 'Bring a removed list back, with all that was on it',
        params: listParams,
        headers: writeHeaders,
        response: answers({ ...list, description: 'The list.' }, ...OF_WRITES, 404)
      }
    },
    async (request, reply) => {
      return sendAfter(request, reply, await lists.restore(request.db, request.list, keyOf(request)))
    }
  )
}
