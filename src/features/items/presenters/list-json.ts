import { Readable } from 'node:stream'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { itemForm } from '../../../lists/items/schema.ts'
import type { Carts, Item, Part } from '../../../lists/items/service.ts'
import { notFound } from '../../../shared/errors.ts'

/** The list as JSON under the guide's names, for programs that are older than the API. */
export function listJson({ carts, serverName }: { carts: Carts; serverName: string }) {
  /** The web server and the database node that answered. */
  const answeredBy = ({ db }: FastifyRequest) => ({ server: serverName, databaseNode: db.node ?? null })

  /** The first list may be long, so it is sent part after part. */
  const firstList = async (request: FastifyRequest, reply: FastifyReply, before: number | undefined) => {
    const { db, list } = request
    const first = await carts.part(db, list.ownerId, before)
    const rest = ({ olderThan }: Part) => ({
      ...answeredBy(request),
      next: olderThan === undefined ? null : `${list.base}/?before=${olderThan}`
    })
    if (first.olderThan === undefined) return { items: first.items.map(asJson), ...rest(first) }
    reply.type('application/json; charset=utf-8')
    return reply.send(Readable.from(longListAsJson(first, carts.partsAfter(db, list.ownerId, first), rest)))
  }

  const otherList = async (request: FastifyRequest) => {
    const view = await carts.view(request.db, request.list)
    if (!view) throw notFound()
    return { items: view.items.map(asJson), ...answeredBy(request) }
  }

  return {
    answeredBy,
    /** @param before the id of the item before which the answer begins */
    read: (request: FastifyRequest, reply: FastifyReply, before: number | undefined) =>
      request.list.id === 'first' ? firstList(request, reply, before) : otherList(request)
  }
}

export type ListJson = ReturnType<typeof listJson>

/** The guide's column names, which programs know, and beside them what later releases added. */
const asJson = ({ id, type, quantity, shop, note, thousandths, unit, doneAt, version }: Item) => ({
  id,
  ...itemForm.toJson({ type, quantity, shop, note }),
  thousandths,
  unit,
  done: doneAt !== null,
  version
})

/** The same object as for a short list, never held whole. Should the database go away half-way, the connection breaks. */
async function* longListAsJson(first: Part, others: AsyncGenerator<Part, void>, rest: (last: Part) => object) {
  const listed = (part: Part) => JSON.stringify(part.items.map(asJson)).slice(1, -1)
  yield `{"items":[${listed(first)}`
  let last = first
  for await (const part of others) {
    if (part.items.length > 0) yield `,${listed(part)}`
    last = part
  }
  yield `],${JSON.stringify(rest(last)).slice(1)}`
}
