import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { baseOf, getAccess, lastListOf, nameOfList } from '../../http/auth/list-access.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { searchForm } from '../../http/request/search-form.ts'
import { pageKey, refuseButton, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { listIdOf } from '../../lists/ids.ts'
import type { Carts, ListInfo } from '../../lists/items/service.ts'
import { listButtons, listForm, parseListRef } from '../../lists/schema.ts'
import type { Lists } from '../../lists/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'

const PAGE = '/listas/'
const SHORT = { compress: false } as const

/** All lists of an account, and what makes and fills them. */
export function listsPage(app: FastifyInstance, { lists, carts }: { lists: Lists; carts: Carts }): void {
  const read = async (request: FastifyRequest) => {
    const { id } = getAccount(request)
    const all = await lists.all(request.db, id)
    const named = all.map(list => ({ ...list, base: baseOf(listIdOf(list)) }))
    const here = named.filter(({ putAwayAt }) => putAwayAt === null)
    return {
      lists: here.filter(({ isTemplate }) => !isTemplate),
      templates: here.filter(({ isTemplate }) => isTemplate),
      away: named.filter(({ putAwayAt }) => putAwayAt !== null),
      removed: await lists.recentlyRemoved(request.db, id)
    }
  }

  const show = async (request: FastifyRequest, reply: FastifyReply, raw: RawForm, wrong: Wrong) =>
    reply.page('lists/lists', {
      ...(await read(request)),
      nameOf: (list: ListInfo) => nameOfList(request, list),
      search: searchForm.fields,
      fields: listForm.fields,
      form: { ...listForm.typed(raw), operation: typed(raw, 'operation') || newKey() },
      ...wrong
    })

  app.get<{ Querystring: RawForm }>(PAGE, (request, reply) =>
    respond(request, reply, {
      json: () => read(request),
      page: () => show(request, reply, request.query, nothingWrong)
    })
  )

  /** Redirects to the list that was open last in this browser. A login leads here. */
  app.get('/listas/ultima', async (request, reply) => {
    const { id } = getAccount(request)
    const last = lastListOf(request, id)
    const all = last === undefined ? [] : await lists.all(request.db, id)
    const list = all.find(one => one.id === last)
    return reply.redirect(`${baseOf(list ? listIdOf(list) : 'first')}/`, 302)
  })

  app.post(PAGE, { ...SHORT, config: { form: listForm, page: PAGE } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const pageWith = (raw: RawForm) => ({ page: (wrong: Wrong) => show(request, reply, raw, wrong) })
    const checked = listForm.check(fields)
    if (!checked.ok) {
      return respond(request, reply, { status: 400, error: 'invalid', errors: checked.errors, ...pageWith(fields) })
    }
    const isTemplate = typed(fields, 'template') === '1'
    const { name } = checked.value
    const key = typed(fields, 'operation') || undefined
    const result = await lists.make(request.db, getAccount(request).id, { name, isTemplate }, key)
    if (result.status === 'reused') {
      // The browser kept an old page: what is on it now needs a key of its own.
      return refuseForm(request, reply, 'reused', pageWith({ ...fields, operation: newKey() }))
    }
    if (!('listId' in result)) {
      return refuseForm(request, reply, result.status, { ...pageWith(fields), field: listForm.fields.name.name })
    }
    return respond(request, reply, {
      goTo: `/listas/${result.listId}/`,
      flash: { kind: 'success', key: isTemplate ? 'flash.templateMade' : 'flash.listMade', params: { name } },
      status: result.status === 'done' ? 201 : 200,
      json: { status: result.status, id: result.listId, version: result.version }
    })
  })

  app.post('/listas/encher', { ...SHORT, config: { form: listButtons, page: PAGE } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const [from, to] = [parseListRef(fields.from), parseListRef(fields.to)]
    if (from === undefined || to === undefined) throw notFound()
    const goTo = `${baseOf(to)}/`
    const list = await getAccess(request, to)
    const result = await carts.fill(request.db, list, from, pageKey(fields, 'fill', from, to))
    if (result.status === 'nothing') {
      return respond(request, reply, {
        goTo,
        flash: { kind: 'info', key: 'flash.filled', params: { count: 0 } },
        json: { status: 'done', count: 0 }
      })
    }
    if (!('items' in result)) return refuseButton(request, reply, result.status, { goTo })
    const { status, version, items } = result
    return respond(request, reply, {
      goTo,
      flash: {
        kind: 'success',
        key: 'flash.filled',
        params: { count: items.length },
        undo: { path: `${goTo}anular`, version }
      },
      json: { status, version, count: items.length }
    })
  })
}
