import { Readable } from 'node:stream'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { toLegacyItemJson } from '../../../lists/frozen-formats.ts'
import type { ItemBatchWithCursor, ItemService } from '../../../lists/items/service.ts'
import { notFoundError } from '../../../shared/errors.ts'

/**
 * Creates the presenter that returns a list as JSON with the lab guide's field names, for clients that predate the API.
 */
export function createLegacyListJsonPresenter({
  itemService,
  serverName
}: {
  itemService: ItemService
  serverName: string
}) {
  /** Returns the web server and the database node that served the request. */
  const getServedBy = ({ db }: FastifyRequest) => ({ server: serverName, databaseNode: db.node ?? null })

  /** Streams the first list in parts, because it may be long. */
  const sendFirstList = async (request: FastifyRequest, reply: FastifyReply, before: number | undefined) => {
    const { db, list } = request
    const first = await itemService.getBatch(db, list.ownerId, before)
    const buildTrailer = ({ olderThan }: ItemBatchWithCursor) => ({
      ...getServedBy(request),
      next: olderThan === undefined ? null : `${list.base}/?before=${olderThan}`
    })
    if (first.olderThan === undefined) return { items: first.items.map(toLegacyItemJson), ...buildTrailer(first) }
    reply.type('application/json; charset=utf-8')
    return reply.send(
      Readable.from(streamListJson(first, itemService.iterateBatchesAfter(db, list.ownerId, first), buildTrailer))
    )
  }

  const readOtherList = async (request: FastifyRequest) => {
    const view = await itemService.findListView(request.db, request.list)
    if (!view) throw notFoundError()
    return { items: view.items.map(toLegacyItemJson), ...getServedBy(request) }
  }

  return {
    getServedBy,
    /**
     * Returns or streams the list.
     * @param before limits the first list to items with a lower id; ignored for other lists
     */
    read: (request: FastifyRequest, reply: FastifyReply, before: number | undefined) =>
      request.list.id === 'first' ? sendFirstList(request, reply, before) : readOtherList(request)
  }
}

export type LegacyListJsonPresenter = ReturnType<typeof createLegacyListJsonPresenter>

/**
 * Yields the same JSON as for a short list, without holding all of it in memory. If the database fails half-way, the
 * connection is broken off.
 */
async function* streamListJson(
  first: ItemBatchWithCursor,
  remainingParts: AsyncGenerator<ItemBatchWithCursor, void>,
  buildTrailer: (last: ItemBatchWithCursor) => object
) {
  const serializeItems = (part: ItemBatchWithCursor) => JSON.stringify(part.items.map(toLegacyItemJson)).slice(1, -1)
  yield `{"items":[${serializeItems(first)}`
  let last = first
  for await (const part of remainingParts) {
    if (part.items.length > 0) yield `,${serializeItems(part)}`
    last = part
  }
  yield `],${JSON.stringify(buildTrailer(last)).slice(1)}`
}
