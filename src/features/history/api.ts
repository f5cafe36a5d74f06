import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem } from '../../http/api/problem.ts'
import { getPublicItemId, toItemJson, toListIdAndVersionJson } from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { problemForReason } from '../../http/response/error-map.ts'
import { GUEST_ACTOR_ID } from '../../lists/access.ts'
import type { ItemContent } from '../../lists/changes/diff.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { ChangeWithUndoFlag, HistoryService } from '../../lists/history/service.ts'
import { parseListVersion } from '../../lists/ids.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { getAisleId } from '../../model/aisles/item-aisle.ts'
import { itemFieldsToApiJson } from '../../model/items/fields.ts'
import { parsePictureHashes } from '../../model/items/picture-hashes.ts'
import { formatIsoTime } from '../../model/items/timing-json.ts'
import {
  changesSinceQuerySchema,
  historyOpenApiSchemas,
  historyQuerySchema,
  listChangePathParamsSchema,
  type undoSinceVersionBodySchema
} from './api-schema.ts'

/** A version that no list will ever reach. Requesting the changes since it returns all items. */
const UNREACHABLE_VERSION = Number.MAX_SAFE_INTEGER

const toItemFieldsJson = (content: Partial<ItemContent> | null) => {
  if (content === null) return null
  const { doneAt, pictures, urgentAt, snoozedUntil } = content
  // A whole item names its timing only if it has any.
  const isWhole = 'uid' in content && 'name' in content && 'pictures' in content
  return {
    ...itemFieldsToApiJson(content),
    // Changes of older releases have no aisle.
    ...(content.aisle ? { aisleId: getAisleId(content.aisle) } : { aisle: undefined }),
    // The default `pricePer` depends on the unit, which a change holds only if that changed too.
    ...(content.pricePer === null && content.unit === undefined && { pricePer: null }),
    ...(urgentAt !== undefined && (urgentAt || !isWhole) && { urgent: urgentAt !== null }),
    ...(snoozedUntil !== undefined && (snoozedUntil || !isWhole) && { snoozedUntil: formatIsoTime(snoozedUntil) }),
    done: doneAt === undefined ? undefined : doneAt !== null,
    pictures: pictures === undefined ? undefined : parsePictureHashes(pictures)
  }
}

const toHistoryEntryJson = (
  { version, kind, at, accountId, who, canUndo, undoneBy, detail }: ChangeWithUndoFlag,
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
  ...(detail.sharesHistory && { sharesHistory: true }),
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
  for (const schema of historyOpenApiSchemas) api.addSchema(schema)
  const operations = createOperationGroup(api, 'changes')

  /**
   * Returns a function that maps an item's row id to its id in the API. Ids that the changes lack are read from the
   * items.
   */
  const loadPublicIds = async ({ db, list }: FastifyRequest, entries: readonly ChangeWithUndoFlag[]) => {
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

  operations.get<{ Querystring: Static<typeof changesSinceQuerySchema> }>(
    '/lists/:list/changes',
    {
      operationId: 'listChanges',
      summary: 'What happened to a list since a version',
      config: { readsHistory: true },
      querystring: changesSinceQuerySchema,
      success: { description: 'The changes.', body: createSchemaRef('Changes') }
    },
    async request => {
      const changes = await historyService.findChangesSince(
        request.db,
        request.list,
        request.query.since ?? UNREACHABLE_VERSION
      )
      if (!changes) throw new ApiProblem('not_found')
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

  operations.get<{ Querystring: Static<typeof historyQuerySchema> }>(
    '/lists/:list/history',
    {
      operationId: 'listHistory',
      summary: 'Who did what to a list, and when',
      config: { readsHistory: true },
      querystring: historyQuerySchema,
      success: { description: 'A page of changes.', body: createSchemaRef('History') }
    },
    async request => {
      const { limit = 50, before } = request.query
      const { entries, older } = await historyService.getPage(request.db, request.list, {
        limit,
        ...(before && { before })
      })
      if (entries.length === 0 && !(await itemService.listExists(request.db, request.list)))
        throw new ApiProblem('not_found')
      const toPublicId = await loadPublicIds(request, entries)
      return {
        changes: entries.map(entry => toHistoryEntryJson(entry, toPublicId)),
        next: older === undefined ? null : `${request.list.base}/history?limit=${limit}&before=${older}`
      }
    }
  )

  operations.post(
    '/lists/:list/changes/:version/undo',
    {
      operationId: 'undoChange',
      summary: 'Undo a change, within 30 days',
      config: { readsHistory: true },
      params: listChangePathParamsSchema,
      success: {
        description: 'The undo, which is a change that can be undone in turn.',
        body: createSchemaRef('Change')
      }
    },
    async (request, reply) => {
      const version = parseListVersion((request.params as Static<typeof listChangePathParamsSchema>).version)
      if (!version) throw new ApiProblem('not_found')
      const outcome = await historyService.undo(request.db, request.list, version, getIdempotencyKey(request))
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )

  operations.post<{ Body: Static<typeof undoSinceVersionBodySchema> }>(
    '/lists/:list/undo',
    {
      operationId: 'undoSince',
      summary: 'Undo all that happened since a version, within 30 days',
      config: { readsHistory: true },
      body: createSchemaRef('UndoSince'),
      success: {
        description: 'The undo, which is a single change that can be undone in turn.',
        body: createSchemaRef('Change')
      }
    },
    async (request, reply) => {
      const outcome = await historyService.undoSince(
        request.db,
        request.list,
        request.body.since,
        getIdempotencyKey(request)
      )
      if (outcome.status === 'notFound') throw new ApiProblem('nothing_to_undo')
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      return setHeaderIfReplayed(reply, outcome.status).send(toListIdAndVersionJson(outcome))
    }
  )
}
