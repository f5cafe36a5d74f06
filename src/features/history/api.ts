import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { Problem } from '../../http/api/problem.ts'
import { emptyQuerySchema, getIdempotencyKey, markIfReplayed, writeHeadersSchema } from '../../http/api/request.ts'
import { getPublicItemId, listParamsSchema, toChangeJson, toItemJson } from '../../http/api/resources/item.ts'
import { responseSchemas, schemaRef, WRITE_ERROR_STATUSES } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { GUEST_ACTOR_ID } from '../../lists/access.ts'
import type { ItemContent } from '../../lists/changes/diff.ts'
import type { HistoryEntry, HistoryService } from '../../lists/history/service.ts'
import { parseVersion } from '../../lists/ids.ts'
import { toFieldsJson } from '../../lists/items/fields.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { parsePictureHashes } from '../../lists/pictures/hashes.ts'
import {
  changeParamsSchema,
  changesSinceQuerySchema,
  historyQuerySchema,
  historySchemas,
  type undoSinceSchema
} from './api-schema.ts'

/** A version that no list will ever reach. Requesting the changes since it returns all items. */
const UNREACHABLE_VERSION = Number.MAX_SAFE_INTEGER

const toItemFieldsJson = (content: Partial<ItemContent> | null) => {
  if (content === null) return null
  const { doneAt, pictures } = content
  return {
    ...toFieldsJson(content),
    done: doneAt === undefined ? undefined : doneAt !== null,
    pictures: pictures === undefined ? undefined : parsePictureHashes(pictures)
  }
}

const toHistoryEntryJson = (
  { version, kind, at, accountId, who, canUndo, undoneBy, detail }: HistoryEntry,
  toPublicId: (id: number) => string
) => ({
  version,
  kind,
  at: new Date(at).toISOString(),
  who,
  canUndo,
  undoneBy,
  ...(accountId === GUEST_ACTOR_ID && { byGuest: true }),
  ...(detail.undoes !== undefined && { undoes: detail.undoes }),
  ...(detail.member && {
    member: { ...detail.member, id: String(detail.member.id), name: detail.member.name || null }
  }),
  items: detail.items.map(({ id, before, after }) => ({
    id: toPublicId(id),
    before: toItemFieldsJson(before),
    after: toItemFieldsJson(after)
  }))
})

export function registerHistoryApiRoutes(
  api: FastifyInstance,
  { historyService, itemService }: { historyService: HistoryService; itemService: ItemService }
): void {
  for (const schema of historySchemas) api.addSchema(schema)
  const baseSchema = { tags: ['changes'], params: listParamsSchema }

  /**
   * Returns a function that maps an item's row id to its id in the API. Ids that the changes lack are read from the
   * items.
   */
  const loadPublicIds = async ({ db, list }: FastifyRequest, entries: readonly HistoryEntry[]) => {
    const itemChanges = entries.flatMap(({ detail }) => detail.items)
    const idsFromChanges = new Map<number, string>()
    for (const { id, before, after } of itemChanges) {
      const { uid } = { ...before, ...after }
      if (uid !== undefined && !idsFromChanges.has(id)) idsFromChanges.set(id, getPublicItemId({ id, uid }))
    }
    const missingIds = [...new Set(itemChanges.map(({ id }) => id).filter(id => !idsFromChanges.has(id)))]
    const idsFromItems = await itemService.findUids(db, list.ownerId, missingIds)
    return (id: number) => idsFromChanges.get(id) ?? idsFromItems.get(id) ?? String(id)
  }

  api.get<{ Querystring: Static<typeof changesSinceQuerySchema> }>(
    '/lists/:list/changes',
    {
      config: { readsHistory: true },
      schema: {
        ...baseSchema,
        operationId: 'listChanges',
        summary: 'What happened to a list since a version',
        querystring: changesSinceQuerySchema,
        response: responseSchemas({ description: 'The changes.', body: schemaRef('Changes') }, 404)
      }
    },
    async request => {
      const changes = await historyService.findChangesSince(
        request.db,
        request.list,
        request.query.since ?? UNREACHABLE_VERSION
      )
      if (!changes) throw new Problem('not_found')
      const { version, full, items, removed } = changes
      return {
        version,
        full,
        items: [
          ...items.map(item => toItemJson(item, request.list.id)),
          ...removed.map(item => ({ id: getPublicItemId(item), removed: true }))
        ]
      }
    }
  )

  api.get<{ Querystring: Static<typeof historyQuerySchema> }>(
    '/lists/:list/history',
    {
      config: { readsHistory: true },
      schema: {
        ...baseSchema,
        operationId: 'listHistory',
        summary: 'Who did what to a list, and when',
        querystring: historyQuerySchema,
        response: responseSchemas({ description: 'A page of changes.', body: schemaRef('History') }, 404)
      }
    },
    async request => {
      const { limit = 50, before } = request.query
      const { entries, older } = await historyService.getPage(request.db, request.list, {
        limit,
        ...(before && { before })
      })
      if (entries.length === 0 && !(await itemService.listExists(request.db, request.list)))
        throw new Problem('not_found')
      const toPublicId = await loadPublicIds(request, entries)
      return {
        changes: entries.map(entry => toHistoryEntryJson(entry, toPublicId)),
        next: older === undefined ? null : `${request.list.base}/history?limit=${limit}&before=${older}`
      }
    }
  )

  api.post(
    '/lists/:list/changes/:version/undo',
    {
      config: { readsHistory: true },
      schema: {
        ...baseSchema,
        operationId: 'undoChange',
        summary: 'Undo a change, within 30 days',
        querystring: emptyQuerySchema,
        params: changeParamsSchema,
        headers: writeHeadersSchema,
        response: responseSchemas(
          { description: 'The undo, which is a change that can be undone in turn.', body: schemaRef('Change') },
          ...WRITE_ERROR_STATUSES,
          404
        )
      }
    },
    async (request, reply) => {
      const version = parseVersion((request.params as Static<typeof changeParamsSchema>).version)
      if (!version) throw new Problem('not_found')
      const outcome = await historyService.undo(request.db, request.list, version, getIdempotencyKey(request))
      if (!('listId' in outcome)) throw problemForReason(outcome.status)
      return markIfReplayed(reply, outcome.status).send(toChangeJson(outcome))
    }
  )

  api.post<{ Body: Static<typeof undoSinceSchema> }>(
    '/lists/:list/undo',
    {
      config: { readsHistory: true },
      schema: {
        ...baseSchema,
        operationId: 'undoSince',
        summary: 'Undo all that happened since a version, within 30 days',
        querystring: emptyQuerySchema,
        headers: writeHeadersSchema,
        body: schemaRef('UndoSince'),
        response: responseSchemas(
          { description: 'The undo, which is a single change that can be undone in turn.', body: schemaRef('Change') },
          ...WRITE_ERROR_STATUSES,
          404
        )
      }
    },
    async (request, reply) => {
      const outcome = await historyService.undoSince(
        request.db,
        request.list,
        request.body.since,
        getIdempotencyKey(request)
      )
      if (outcome.status === 'notThere') throw new Problem('nothing_to_undo')
      if (!('listId' in outcome)) throw problemForReason(outcome.status)
      return markIfReplayed(reply, outcome.status).send(toChangeJson(outcome))
    }
  )
}
