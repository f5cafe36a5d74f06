import { Readable } from 'node:stream'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { legacyItemForm } from '../../../lists/items/schema.ts'
import type { Item, ItemBatch, ItemService } from '../../../lists/items/service.ts'
import { notFoundError } from '../../../shared/errors.ts'

/** The list as JSON under the guide's names, for programs that are older than the API. */
export function createLegacyListJson({ itemService, serverName }: { itemService: ItemService; serverName: string }) {
  /** The web server and the database node that answered. */
  const getServedBy = ({ db }: FastifyRequest) => ({ server: serverName, databaseNode: db.node ?? null })

  /** The first list may be long, so it is sent part after part. */
  const sendFirstList = async (request: FastifyRequest, reply: FastifyReply, before: number | undefined) => {
    const { db, list } = request
    const first = await itemService.getBatch(db, list.ownerId, before)
    const buildTrailer = ({ olderThan }: ItemBatch) => ({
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
    /** @param before the id of the item before which the answer begins */
    read: (request: FastifyRequest, reply: FastifyReply, before: number | undefined) =>
      request.list.id === 'first' ? sendFirstList(request, reply, before) : readOtherList(request)
  }
}

export type LegacyListJson = ReturnType<typeof createLegacyListJson>

/** The guide's column names, which programs know, and beside them what later releases added. */
const toLegacyItemJson = ({ id, type, quantity, shop, note, thousandths, unit, doneAt, version }: Item) => ({
  id,
  ...legacyItemForm.toJson({ type, quantity, shop, note }),
  thousandths,
  unit,
  done: doneAt !== null,
  version
})

/** The same object as for a short list, never held whole. Should the database go away half-way, the connection breaks. */
async function* streamListJson(
  first: ItemBatch,
  remainingParts: AsyncGenerator<ItemBatch, void>,
  buildTrailer: (last: ItemBatch) => object
) {
  const serializeItems = (part: ItemBatch) => JSON.stringify(part.items.map(toLegacyItemJson)).slice(1, -1)
  yield `{"items":[${serializeItems(first)}`
  let last = first
  for await (const part of remainingParts) {
    if (part.items.length > 0) yield `,${serializeItems(part)}`
    last = part
  }
  yield `],${JSON.stringify(buildTrailer(last)).slice(1)}`
}
