import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { baseOf, nameOfList } from '../../http/auth/list-access.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { pageKey, refuseButton } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import type { MessageKey } from '../../i18n/index.ts'
import { suffices } from '../../lists/access.ts'
import { findNamed, listIdOf } from '../../lists/ids.ts'
import { listButtons, listForm } from '../../lists/schema.ts'
import type { CountedListInfo, Lists } from '../../lists/service.ts'
import { newKey } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'

const ALL_LISTS = '/listas/'

type Result = Awaited<ReturnType<Lists['remove' | 'restore' | 'rename']>>

/** Answers a button that changed a list as a whole. `page` is the list's page to go on to; without it, that of all lists. */
async function respondChanged(
  lists: Lists,
  reply: FastifyReply,
  result: Result,
  { key, page }: { key: MessageKey; page?: string }
) {
  const { request } = reply
  if (!('listId' in result)) {
    const isAboutAll = result.status === 'tooOld'
    return refuseButton(request, reply, result.status, {
      goTo: isAboutAll ? ALL_LISTS : `${request.list.base}/opcoes`,
      ...(result.status === 'tooOld' && { key: 'lists.tooOld' })
    })
  }
  // The list as the change left it, so that a form that is sent twice gets the same answer twice.
  const list = await lists.after(request.db, request.list, result)
  if (!list) throw notFound()
  return respond(request, reply, {
    goTo: page === undefined ? ALL_LISTS : baseOf(listIdOf(list)) + page,
    flash: { kind: 'success', key, params: { name: nameOfList(request, list) } },
    json: { status: result.status, id: result.listId, version: result.version }
  })
}

/** The options of a list: rename it, use it as a template, archive it, delete it. */
export function listOptionsPage(pages: FastifyInstance, { lists }: { lists: Lists }): void {
  const config = { form: listButtons, page: `${pages.prefix}/`, needs: 'owner' } as const

  const show = async (request: FastifyRequest, reply: FastifyReply, raw: RawForm | undefined, wrong: Wrong) => {
    const all = await lists.all(request.db, request.list.actorId)
    const info = findNamed(all, request.list.id)
    if (!info) throw notFound()
    const others = all.filter(one => one !== info)
    // The first list has a number, too, but its own pages are those at /carrinho.
    const ref = listIdOf(info)
    const choice = (one: CountedListInfo) => ({ ref: listIdOf(one), name: nameOfList(request, one) })
    return reply.page('lists/list-options', {
      list: { ...info, base: baseOf(ref), ref, shownName: nameOfList(request, info) },
      targets: others
        .filter(one => !one.isTemplate && one.putAwayAt === null && suffices(one.role, 'writer'))
        .map(choice),
      templates: suffices(info.role, 'writer') ? others.filter(({ isTemplate }) => isTemplate).map(choice) : [],
      fields: listForm.fields,
      form: raw ? listForm.typed(raw) : { name: info.name },
      operation: newKey(),
      ...wrong
    })
  }

  pages.get('/opcoes', (request, reply) => show(request, reply, undefined, nothingWrong))

  pages.post('/nome', { compress: false, config: { ...config, form: listForm } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const checked = listForm.check(fields)
    if (!checked.ok) {
      return respond(request, reply, {
        status: 400,
        error: 'invalid',
        errors: checked.errors,
        page: wrong => show(request, reply, fields, wrong)
      })
    }
    const { name } = checked.value
    const result = await lists.rename(request.db, request.list, name, pageKey(fields, 'rename', name))
    return respondChanged(lists, reply, result, { key: 'flash.listRenamed', page: '/' })
  })

  pages.post('/modelo', { compress: false, config }, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const isTemplate = typed(fields, 'template') === '1'
    const result = await lists.setTemplate(db, list, isTemplate, pageKey(fields, 'template', String(isTemplate)))
    const key = isTemplate ? 'flash.isTemplate' : 'flash.isNoTemplate'
    return respondChanged(lists, reply, result, { key, page: '/opcoes' })
  })

  for (const [path, rule, kind, answer] of [
    ['/guardar', 'putAway', 'away', { key: 'flash.listAway' }],
    ['/repor', 'takeBack', 'back', { key: 'flash.listBack', page: '/' }],
    ['/apagar-lista', 'remove', 'drop', { key: 'flash.listRemoved' }]
  ] as const) {
    pages.post(path, { compress: false, config }, async (request, reply) => {
      const { db, list } = request
      const result = await lists[rule](db, list, pageKey(fieldsOf(request), kind, list.id))
      return respondChanged(lists, reply, result, answer)
    })
  }
}

/** Restores a removed list, which has no other page. The first list is never removed. */
export function listRestoring(pages: FastifyInstance, { lists }: { lists: Lists }): void {
  const options = { compress: false, config: { form: listButtons, page: ALL_LISTS, needs: 'owner' } } as const
  pages.post('/listas/:list/recuperar', options, async (request, reply) => {
    const { db, list } = request
    const result = await lists.restore(db, list, pageKey(fieldsOf(request), 'restore', list.id))
    return respondChanged(lists, reply, result, { key: 'flash.listRestored', page: '/' })
  })
}
