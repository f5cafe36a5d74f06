import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Static } from 'typebox'
import { Problem } from '../../http/api/problem.ts'
import { keyOf, noQuery, replayed, writeHeaders } from '../../http/api/request.ts'
import { asChange, itemAsJson, itemIdOf, listParams } from '../../http/api/resources/item.ts'
import { answers, OF_WRITES, ref } from '../../http/api/response-schemas.ts'
import { refusal } from '../../http/response/error-map.ts'
import { GUEST } from '../../lists/access.ts'
import type { ItemContent } from '../../lists/changes/diff.ts'
import type { History, HistoryEntry } from '../../lists/history/service.ts'
import { parseVersion } from '../../lists/ids.ts'
import { ONE } from '../../lists/items/quantity.ts'
import type { Carts } from '../../lists/items/service.ts'
import { hashesIn } from '../../lists/pictures/hashes.ts'
import { changeParams, historyQuery, historySchemas, sinceQuery, type undoSinceSchema } from './api-schema.ts'

/** A version that no list will ever have. */
const NEVER = Number.MAX_SAFE_INTEGER

const asFields = (content: Partial<ItemContent> | null) => {
  if (content === null) return null
  const { type, thousandths, unit, shop, note, doneAt, pictures } = content
  return {
    name: type,
    quantity: thousandths === undefined ? undefined : thousandths / ONE,
    ...{ unit, shop, note },
    done: doneAt === undefined ? undefined : doneAt !== null,
    pictures: pictures === undefined ? undefined : hashesIn(pictures)
  }
}

const asJson = (
  { version, kind, at, accountId, who, canUndo, undoneBy, detail }: HistoryEntry,
  idOf: (id: number) => string
) => ({
  ...{ version, kind, at: new Date(at).toISOString(), who, canUndo, undoneBy },
  ...(accountId === GUEST && { byGuest: true }),
  ...(detail.undoes !== undefined && { undoes: detail.undoes }),
  ...(detail.member && {
    member: { ...detail.member, id: String(detail.member.id), name: detail.member.name || null }
  }),
  items: detail.items.map(({ id, before, after }) => ({
    id: idOf(id),
    before: asFields(before),
    after: asFields(after)
  }))
})

export function historyApi(api: FastifyInstance, { history, carts }: { history: History; carts: Carts }): void {
  for (const schema of historySchemas) api.addSchema(schema)
  const about = { tags: ['changes'], params: listParams }

  /** Returns a function that gives an item's id in the API. Ids that the changes lack are read from the items. */
  const idsIn = async ({ db, list }: FastifyRequest, entries: readonly HistoryEntry[]) => {
    const all = entries.flatMap(({ detail }) => detail.items)
    const said = new Map<number, string>()
    for (const { id, before, after } of all) {
      const { uid } = { ...before, ...after }
      if (uid !== undefined && !said.has(id)) said.set(id, itemIdOf({ id, uid }))
    }
    const others = [...new Set(all.map(({ id }) => id).filter(id => !said.has(id)))]
    const found = await carts.uidsOf(db, list.ownerId, others)
    return (id: number) => said.get(id) ?? found.get(id) ?? String(id)
  }

  api.get<{ Querystring: Static<typeof sinceQuery> }>(
    '/lists/:list/changes',
    {
      config: { readsHistory: true },
      schema: {
        ...about,
        operationId: 'listChanges',
        summary: 'What happened to a list since a version',
        querystring: sinceQuery,
        response: answers({ description: 'The changes.', body: ref('Changes') }, 404)
      }
    },
    async request => {
      const found = await history.since(request.db, request.list, request.query.since ?? NEVER)
      if (!found) throw new Problem('not_found')
      const { version, full, items, removed } = found
      return {
        version,
        full,
        items: [
          ...items.map(item => itemAsJson(item, request.list.id)),
          ...removed.map(item => ({ id: itemIdOf(item), removed: true }))
        ]
      }
    }
  )

  api.get<{ Querystring: Static<typeof historyQuery> }>(
    '/lists/:list/history',
    {
      config: { readsHistory: true },
      schema: {
        ...about,
        operationId: 'listHistory',
        summary: 'Who did what to a list, and when',
        querystring: historyQuery,
        response: answers({ description: 'A page of changes.', body: ref('History') }, 404)
      }
    },
    async request => {
      const { limit = 50, before } = request.query
      const { entries, older } = await history.page(request.db, request.list, { limit, ...(before && { before }) })
      if (entries.length === 0 && !(await carts.isThere(request.db, request.list))) throw new Problem('not_found')
      const idOf = await idsIn(request, entries)
      return {
        changes: entries.map(entry => asJson(entry, idOf)),
        next: older === undefined ? null : `${request.list.base}/history?limit=${limit}&before=${older}`
      }
    }
  )

  api.post(
    '/lists/:list/changes/:version/undo',
    {
      config: { readsHistory: true },
      schema: {
        ...about,
        operationId: 'undoChange',
        summary: 'Take a change back, within 30 days',
        querystring: noQuery,
        params: changeParams,
        headers: writeHeaders,
        response: answers(
          { description: 'The change that took it back, which can be undone itself.', body: ref('Change') },
          ...OF_WRITES,
          404
        )
      }
    },
    async (request, reply) => {
      const version = parseVersion((request.params as Static<typeof changeParams>).version)
      if (!version) throw new Problem('not_found')
      const outcome = await history.undo(request.db, request.list, version, keyOf(request))
      if (!('listId' in outcome)) throw refusal(outcome.status)
      return replayed(reply, outcome.status).send(asChange(outcome))
    }
  )

  api.post<{ Body: Static<typeof undoSinceSchema> }>(
    '/lists/:list/undo',
    {
      config: { readsHistory: true },
      schema: {
        ...about,
        operationId: 'undoSince',
        summary: 'Undo all that happened since a version, within 30 days',
        querystring: noQuery,
        headers: writeHeaders,
        body: ref('UndoSince'),
        response: answers(
          { description: 'The one change that took it all back, which can be undone itself.', body: ref('Change') },
          ...OF_WRITES,
          404
        )
      }
    },
    async (request, reply) => {
      const outcome = await history.undoSince(request.db, request.list, request.body.since, keyOf(request))
      if (outcome.status === 'notThere') throw new Problem('nothing_to_undo')
      if (!('listId' in outcome)) throw refusal(outcome.status)
      return replayed(reply, outcome.status).send(asChange(outcome))
    }
  )
}
