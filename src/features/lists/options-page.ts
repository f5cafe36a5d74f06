import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { notFound } from '../../errors.ts'
import { type RawForm, typed } from '../../fields.ts'
import { pageKey, refuseButton } from '../../http/actions.ts'
import { fieldsOf } from '../../http/forms.ts'
import { baseOf, nameOfList } from '../../http/list-door.ts'
import { nothingWrong, respond, type Wrong } from '../../http/respond.ts'
import type { MessageKey } from '../../i18n/index.ts'
import { newKey } from '../../keys.ts'
import { suffices } from '../../lists/access.ts'
import { findNamed, listIdOf } from '../../lists/ids.ts'
import { listButtons, listForm } from '../../lists/list-schema.ts'
import type { CountedListInfo, Lists } from '../../lists/lists.ts'
import type { DbSession } from '../../store/db-session.ts'

const ALL_LISTS = '/listas/'

type Result = Awaited<ReturnType<Lists['remove' | 'restore' | 'rename']>>

/** Answers a button that changed a list as a whole. */
function respondChanged(
  request: FastifyRequest,
  reply: FastifyReply,
  result: Result,
  { base, goTo, key, name }: { base: string; goTo: string; key: MessageKey; name: string }
) {
  if (!('listId' in result)) {
    const isAboutAll = result.status === 'tooOld' || result.status === 'tooManyLists'
    return refuseButton(request, reply, result.status, {
      goTo: isAboutAll ? ALL_LISTS : `${base}/opcoes`,
      ...(result.status === 'tooOld' && { key: 'lists.tooOld' })
    })
  }
  return respond(request, reply, {
    goTo,
    flash: { kind: 'success', key, params: { name } },
    json: { status: result.status, id: result.listId, version: result.version }
  })
}

/** What can be done with a list as a whole. */
export function listOptionsPage(pages: FastifyInstance, { lists }: { lists: Lists }): void {
  const page = `${pages.prefix}/`

  /** The list of the request, and all others. @throws AppError not_found */
  const read = async ({ db, list: asked }: FastifyRequest) => {
    const all = await lists.all(db, asked.actorId)
    const info = findNamed(all, asked.id)
    if (!info) throw notFound()
    // The first list has a number, too, but its own pages are those at /carrinho.
    const id = listIdOf(info)
    return { info, list: { ...asked, id, base: baseOf(id) }, others: all.filter(one => one !== info) }
  }
  type Read = Awaited<ReturnType<typeof read>>

  const show = async (request: FastifyRequest, reply: FastifyReply, raw: RawForm | undefined, wrong: Wrong) => {
    const { info, list, others } = await read(request)
    const choice = (one: CountedListInfo) => ({ ref: listIdOf(one), name: nameOfList(request, one) })
    return reply.page('list-options', {
      list: { ...info, base: list.base, ref: list.id, shownName: nameOfList(request, info) },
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

  pages.get('/opcoes', (request, reply) =>
    respond(request, reply, { page: () => show(request, reply, undefined, nothingWrong) })
  )

  pages.post('/nome', { compress: false, config: { form: listForm, page, needs: 'owner' } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const { list } = await read(request)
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
    const result = await lists.rename(request.db, list, name, pageKey(fields, 'rename', name))
    const { base } = list
    return respondChanged(request, reply, result, { base, goTo: `${base}/`, key: 'flash.listRenamed', name })
  })

  const button = (
    path: string,
    press: (db: DbSession, found: Read, fields: RawForm) => Promise<Result>,
    after: (base: string, fields: RawForm) => { goTo: string; key: MessageKey }
  ) =>
    pages.post(
      path,
      { compress: false, config: { form: listButtons, page, needs: 'owner' } },
      async (request, reply) => {
        const fields = fieldsOf(request)
        const found = await read(request)
        const { base } = found.list
        const result = await press(request.db, found, fields)
        const name = nameOfList(request, found.info)
        return respondChanged(request, reply, result, { base, name, ...after(base, fields) })
      }
    )

  button(
    '/modelo',
    (db, { list }, fields) => {
      const isTemplate = typed(fields, 'template') === '1'
      return lists.setTemplate(db, list, isTemplate, pageKey(fields, 'template', String(isTemplate)))
    },
    (base, fields) => ({
      goTo: `${base}/opcoes`,
      key: typed(fields, 'template') === '1' ? 'flash.isTemplate' : 'flash.isNoTemplate'
    })
  )
  button(
    '/guardar',
    (db, { list, info }, fields) => lists.putAway(db, list, pageKey(fields, 'away', info.id)),
    () => ({ goTo: ALL_LISTS, key: 'flash.listAway' })
  )
  button(
    '/repor',
    (db, { list, info }, fields) => lists.takeBack(db, list, pageKey(fields, 'back', info.id)),
    base => ({ goTo: `${base}/`, key: 'flash.listBack' })
  )
  button(
    '/apagar-lista',
    (db, { list, info }, fields) => lists.remove(db, list, pageKey(fields, 'drop', info.id)),
    () => ({ goTo: ALL_LISTS, key: 'flash.listRemoved' })
  )
}

/** Restores a removed list, which has no other page. The first list is never removed. */
export function listRestoring(pages: FastifyInstance, { lists }: { lists: Lists }): void {
  const options = { compress: false, config: { form: listButtons, page: ALL_LISTS, needs: 'owner' } } as const
  pages.post('/listas/:list/recuperar', options, async (request, reply) => {
    const { db, list } = request
    const removed = await lists.recentlyRemoved(db, list.ownerId)
    const result = await lists.restore(db, list, pageKey(fieldsOf(request), 'restore', list.id))
    const found = removed.find(({ id }) => id === list.id)
    const name = found ? nameOfList(request, found) : ''
    const { base } = list
    return respondChanged(request, reply, result, { base, goTo: `${base}/`, key: 'flash.listRestored', name })
  })
}
