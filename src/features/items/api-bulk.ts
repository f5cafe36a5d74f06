import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { getIdempotencyKey, setHeaderIfReplayed } from '../../http/api/etag-and-idempotency-headers.ts'
import { createOperationGroup } from '../../http/api/operations.ts'
import { ApiProblem, createInvalidFieldsProblem } from '../../http/api/problem.ts'
import {
  createItemNotFoundProblem,
  type NewItemBody,
  parseItemRef,
  parseNewItemBody,
  toItemJson,
  toListIdAndVersionJson
} from '../../http/api/resources/item.ts'
import { createSchemaRef } from '../../http/api/response-schemas.ts'
import { parseListId } from '../../http/auth/list-access.ts'
import { problemForReason, type ServiceRejectionReason } from '../../http/response/error-map.ts'
import type { ListId } from '../../lists/access.ts'
import { type ItemContent, isEffectiveChange } from '../../lists/changes/diff.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import type { ItemRef } from '../../lists/ids.ts'
import type { ChangeApplied, ItemOutcome } from '../../lists/items/service.ts'
import { isOwnAisle } from '../../model/aisles/item-aisle.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { mapYielding } from '../../shared/event-loop.ts'
import { extend } from '../../shared/extend.ts'
import type {
  AddedItemJson,
  AddItemsBody,
  CopyItemsBody,
  FillFromListBody,
  MoveItemsBody,
  RemoveTickedItemsBody
} from './api-schema.ts'
import { addItemsFromText, type TextRemarksJson } from './api-text.ts'
import type { EntryTextDeps } from './forms/entry-text.ts'

/** Keeps a malformed id as it is, so that the response reports it as missing. */
const toItemRef = (text: string): ItemRef => parseItemRef(text) ?? text

function parseListIdOrThrow(text: string): ListId {
  const list = parseListId(text)
  if (list === undefined) throw new ApiProblem('not_found')
  return list
}

/** Builds the problem for a request that gives the same id to several items. It points at each repetition. */
function duplicateIdProblem(items: readonly NewItemBody[]): ApiProblem {
  const fields = items.flatMap(({ id }, index) =>
    id !== undefined && items.findIndex(other => other.id === id) < index
      ? [{ field: 'id', in: 'body', pointer: `/items/${index}/id`, error: { key: 'problem.field.repeated' } } as const]
      : []
  )
  return new ApiProblem('id_taken', { text: 'problem.id_taken.twice', fields })
}

/** Returns the row that an addition has written, unless it must be read. An own aisle may have been deleted. */
function findWrittenRow({ status, change }: ItemOutcome): ItemContent | undefined {
  if (status === 'created') return change.after as ItemContent
  return change?.row && isEffectiveChange(change) && !isOwnAisle(change.row.aisle) ? change.row : undefined
}

/** Registers the API routes that change several items in a single change, which one undo reverts. */
export function registerBulkItemApiRoutes(
  api: FastifyInstance,
  { itemService, shopService, historyService }: EntryTextDeps & { historyService: HistoryService }
): void {
  const operations = createOperationGroup(api, 'items')

  /** Converts a rejected outcome to a problem, which points at the missing items if there are any. */
  const toProblem = async (
    request: FastifyRequest,
    outcome: { status: ServiceRejectionReason; missing?: readonly ItemRef[] },
    refs: readonly ItemRef[]
  ): Promise<ApiProblem> => {
    const { status, missing = refs } = outcome
    if (status !== 'notFound' && status !== 'listNotFound') return problemForReason(status)
    const { options } = await createItemNotFoundProblem(request, itemService, missing)
    if (status === 'listNotFound') return new ApiProblem('not_found', options)
    const fields = missing.map(ref => ({
      field: 'items',
      in: 'body' as const,
      pointer: `/items/${refs.indexOf(ref)}`,
      error: { key: 'problem.not_found.text' as const }
    }))
    return new ApiProblem('not_found', { ...options, fields })
  }

  const sendAdditions = async (
    request: FastifyRequest,
    reply: FastifyReply,
    outcome: ChangeApplied<{ items: ItemOutcome[] }>,
    merge: boolean,
    remarks?: TextRemarksJson
  ): Promise<FastifyReply> => {
    const items = await toAddedItemsJson(request, historyService, outcome, merge)
    return setHeaderIfReplayed(reply, outcome.status).send({ ...toListIdAndVersionJson(outcome), items, ...remarks })
  }

  operations.post<{ Body: AddItemsBody }>(
    '/lists/:list/add',
    {
      operationId: 'addItems',
      summary: 'Add up to 200 items, as objects or as typed text, all or none',
      body: createSchemaRef('ItemsToAdd'),
      success: { description: 'What they became.', body: createSchemaRef('Additions') }
    },
    async (request, reply) => {
      const { items, text, merge: requestedMerge } = request.body
      if (text !== undefined && !items) {
        const { change, remarks } = await addItemsFromText(request, { itemService, shopService }, text, requestedMerge)
        return sendAdditions(request, reply, change, requestedMerge ?? true, remarks)
      }
      if (!items || text !== undefined) {
        const error = { key: items ? 'problem.field.itemsOrText' : 'field.required' } as const
        throw createInvalidFieldsProblem({ field: 'items', in: 'body', pointer: '/items', error })
      }
      const merge = requestedMerge ?? false
      const key = getIdempotencyKey(request)
      const newItems = items.map((item, index) => {
        const id = item.id ?? computeSha256Digest('item of', request.list.actorId, key, index)
        return parseNewItemBody({ ...item, id }, `/items/${index}`)
      })
      const outcome = await itemService.addItems(request.db, request.list, newItems, { key, merge })
      if (outcome.status === 'duplicateUid') throw duplicateIdProblem(items)
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      return sendAdditions(request, reply, outcome, merge)
    }
  )

  operations.post<{ Body: RemoveTickedItemsBody }>(
    '/lists/:list/clear',
    {
      operationId: 'clearItems',
      summary: 'Take ticked-off items off a list, exactly as they were seen',
      body: createSchemaRef('Clearing'),
      success: { description: 'What was cleared, and what was not.', body: createSchemaRef('Cleared') }
    },
    async (request, reply) => {
      const seenItems = request.body.items.map(({ id, version }) => ({ id: toItemRef(id), version }))
      if (new Set(seenItems.map(({ id }) => id)).size < seenItems.length) {
        throw createInvalidFieldsProblem({
          field: 'items',
          in: 'body',
          pointer: '/items',
          error: { key: 'field.invalid' }
        })
      }
      const outcome = await itemService.clear(request.db, request.list, seenItems, getIdempotencyKey(request), {
        strict: true
      })
      if (!isSuccess(outcome)) {
        throw await toProblem(
          request,
          outcome,
          seenItems.map(({ id }) => id)
        )
      }
      const { removed, kept, missing } = outcome
      // Called only to log an attempt on another account's items.
      if (missing.length > 0) await createItemNotFoundProblem(request, itemService, missing)
      return setHeaderIfReplayed(reply, outcome.status).send({
        ...toListIdAndVersionJson(outcome),
        removed: removed.map(String),
        kept: kept.map(String),
        missing: missing.map(String)
      })
    }
  )

  operations.post<{ Body: MoveItemsBody }>(
    '/lists/:list/move',
    {
      operationId: 'moveItems',
      summary: 'Take items to another list, all or none',
      body: createSchemaRef('Move'),
      success: { description: 'They are on the other list.', body: createSchemaRef('Moved') }
    },
    async (request, reply) => {
      const refs = request.body.items.map(toItemRef)
      const to = parseListIdOrThrow(request.body.to)
      const outcome = await itemService.move(request.db, request.list, refs, to, getIdempotencyKey(request), {
        strict: true
      })
      if (!isSuccess(outcome)) throw await toProblem(request, outcome, refs)
      if (!outcome.to) throw new Error('move result has no target list')
      return setHeaderIfReplayed(reply, outcome.status).send({
        ...toListIdAndVersionJson(outcome),
        to: toListIdAndVersionJson(outcome.to)
      })
    }
  )

  operations.post<{ Body: CopyItemsBody }>(
    '/lists/:list/copy',
    {
      operationId: 'copyItems',
      summary: 'Copy items to another list, unticked, all or none',
      body: createSchemaRef('Copy'),
      success: { description: 'What is on the other list now.', body: createSchemaRef('Additions') }
    },
    async (request, reply) => {
      const refs = request.body.items.map(toItemRef)
      const { merge = false } = request.body
      const to = parseListIdOrThrow(request.body.to)
      const copyOptions = { merge, strict: true }
      const outcome = await itemService.copy(
        request.db,
        request.list,
        refs,
        to,
        getIdempotencyKey(request),
        copyOptions
      )
      if (!isSuccess(outcome)) throw await toProblem(request, outcome, refs)
      return sendAdditions(request, reply, outcome, merge)
    }
  )

  operations.post<{ Body: FillFromListBody }>(
    '/lists/:list/fill',
    {
      operationId: 'fillList',
      summary: 'Copy all items of another list, such as a template, to this one, unticked',
      body: createSchemaRef('Filling'),
      success: { description: 'What is on the list now.', body: createSchemaRef('Additions') }
    },
    async (request, reply) => {
      const { merge = true } = request.body
      const from = parseListIdOrThrow(request.body.from)
      const outcome = await itemService.fill(request.db, request.list, from, getIdempotencyKey(request), {
        merge,
        strict: true
      })
      if (!isSuccess(outcome)) throw problemForReason(outcome.status)
      return sendAdditions(request, reply, outcome, merge)
    }
  )
}

/** Returns the added items as API JSON, in the order of the request and in their state right after the change. */
export async function toAddedItemsJson(
  request: FastifyRequest,
  history: HistoryService,
  { items, listId, version }: ChangeApplied<{ items: ItemOutcome[] }>,
  merge: boolean
): Promise<AddedItemJson[]> {
  const recorded = items.filter(item => item.status !== 'unknown')
  const existingIds = new Set(recorded.flatMap(item => (findWrittenRow(item) ? [] : item.id)))
  const atChange = { accountId: request.list.ownerId, listId, version }
  const existing = await history.getItemsAtVersion(request.db, atChange, [...existingIds])
  return mapYielding(recorded, outcome => {
    const { status, id, otherShop } = outcome
    const written = findWrittenRow(outcome)
    const item = written ? extend(written, { id, version }) : existing.get(id)
    if (!item) throw new ApiProblem('not_found')
    return {
      ...toItemJson(item, listId),
      ...(merge && { merged: status !== 'created' }),
      ...(status === 'duplicate' && { wasListed: true }),
      ...(otherShop && { otherShop })
    }
  })
}
