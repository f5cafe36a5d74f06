import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { baseOf, nameOfList } from '../../http/auth/list-access.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf, translateFor } from '../../http/request/language.ts'
import { pageKey, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { suffices } from '../../lists/access.ts'
import { findNamed, listIdOf, parseId, parseIds } from '../../lists/ids.ts'
import { amountBeside } from '../../lists/items/quantity.ts'
import type { Carts } from '../../lists/items/service.ts'
import { parseListRef } from '../../lists/schema.ts'
import type { Lists } from '../../lists/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { badRequest, notFound } from '../../shared/errors.ts'
import { type AnyForm, type RawForm, typed } from '../../shared/form-schema.ts'

const moveForm: AnyForm = { fields: {}, hidden: ['operation', 'to', 'do', 'pagina'], repeated: ['id'] }

/** Items on one page. The ids of a full list would not fit into one request. */
const PAGE_SIZE = 1000

interface Chosen {
  ids: readonly number[]
  to: string
  isAll?: boolean
}

/** Takes items of a list to another one, or copies them there. */
export function movePage(pages: FastifyInstance, { lists, carts }: { lists: Lists; carts: Carts }): void {
  const show = async (request: FastifyRequest, reply: FastifyReply, chosen: Chosen, wrong: Wrong) => {
    const { db, list } = request
    const view = await carts.view(db, list)
    const all = await lists.all(db, list.actorId)
    if (!view) throw notFound()
    const here = findNamed(all, list.id)
    const { pagina } = request.method === 'POST' ? fieldsOf(request) : (request.query as RawForm)
    const pageCount = Math.ceil(view.items.length / PAGE_SIZE)
    const firstChosen = Math.max(
      view.items.findIndex(({ id }) => id === chosen.ids[0]),
      0
    )
    const pageNumber = Math.min(parseId(pagina) ?? Math.floor(firstChosen / PAGE_SIZE) + 1, pageCount)
    const shown = view.items.slice((pageNumber - 1) * PAGE_SIZE, pageNumber * PAGE_SIZE)
    return reply.page('lists/move', {
      pageNumber,
      newer: pageNumber > 1 ? `${list.base}/mover?pagina=${pageNumber - 1}` : null,
      older: pageNumber < pageCount ? `${list.base}/mover?pagina=${pageNumber + 1}` : null,
      base: list.base,
      name: nameOfList(request, view.list),
      items: shown.map(({ id, type, thousandths, unit, shop, doneAt }) => ({
        id,
        type,
        shop,
        isDone: doneAt !== null,
        amount: amountBeside(thousandths, unit, languageOf(request)),
        isChosen: chosen.isAll || chosen.ids.includes(id)
      })),
      targets: all
        .filter(one => one !== here && suffices(one.role, 'writer'))
        .map(one => ({ ref: String(listIdOf(one)), name: nameOfList(request, one) })),
      to: chosen.to,
      operation: newKey(),
      ...wrong
    })
  }

  pages.get<{ Querystring: RawForm }>('/mover', { config: { needs: 'writer' } }, (request, reply) => {
    const ids = parseIds(request.query.artigo) ?? []
    return show(request, reply, { ids, to: '' }, nothingWrong)
  })

  pages.post('/mover', { config: { form: moveForm, page: `${pages.prefix}/` } }, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const ids = parseIds(fields.id)
    const act = typed(fields, 'do')
    if (ids && (act === 'todos' || act === 'nenhum')) {
      const chosen = { ids: [], to: typed(fields, 'to'), isAll: act === 'todos' }
      return show(request, reply, chosen, nothingWrong)
    }
    if (!ids || (act !== 'mover' && act !== 'copiar')) throw badRequest()
    const to = parseListRef(fields.to)
    const page = (wrong: Wrong) => show(request, reply, { ids, to: typed(fields, 'to') }, wrong)
    const t = translateFor(request)
    if (ids.length === 0 || to === undefined) {
      const message = t(ids.length === 0 ? 'move.none' : 'move.noTarget')
      return respond(request, reply, { status: 400, error: 'invalid', message, page })
    }
    const key = pageKey(fields, act, ids.join(), to)
    const result =
      act === 'mover'
        ? await carts.move(db, list, ids, to, key)
        : await carts.copy(db, list, ids, to, key, { merge: true })
    const respondNothing = (status: string) =>
      respond(request, reply, {
        goTo: `${list.base}/`,
        flash: { kind: 'info', key: 'move.gone' },
        json: { status, count: 0 }
      })
    if (result.status === 'nothing') return respondNothing('done')
    if (!('listId' in result)) return refuseForm(request, reply, result.status, { page })
    const count = 'items' in result ? result.items.length : ids.length - result.missing.length
    if (count === 0) return respondNothing(result.status)
    const all = await lists.all(db, list.actorId)
    const there = findNamed(all, to)
    const name = there ? nameOfList(request, there) : t('list.title')
    return respond(request, reply, {
      goTo: `${list.base}/`,
      flash: {
        kind: 'success',
        key: act === 'mover' ? 'flash.moved' : 'flash.copied',
        params: { count, name },
        // A move is taken back where it left from, a copy where it went to.
        undo: { path: `${act === 'mover' ? list.base : baseOf(to)}/anular`, version: result.version }
      },
      json: { status: result.status, version: result.version, count }
    })
  })
}
