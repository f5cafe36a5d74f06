import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { guestDoor } from '../../../http/auth/list-access.ts'
import { linkScope } from '../../../http/auth/public-links.ts'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { languageOf, translateFor } from '../../../http/request/language.ts'
import { registerWriteLimit, type WriteCounter } from '../../../http/request/write-limit.ts'
import { pageKey, refuseButton, refuseForm } from '../../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../../http/response/respond.ts'
import { textOf } from '../../../i18n/index.ts'
import { quickForm } from '../../../lists/items/schema.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { readEntries } from '../../../lists/quick-entry/entries.ts'
import type { Sharing } from '../../../lists/sharing/service.ts'
import { newKey } from '../../../shared/crypto.ts'
import { badRequest, notFound } from '../../../shared/errors.ts'
import { type AnyForm, type RawForm, typed } from '../../../shared/form-schema.ts'
import { saveTicks } from '../forms/checkboxes.ts'
import { errorIn, itemsIn } from '../forms/entry-text.ts'
import { filterIn } from '../forms/filter.ts'
import { addedInWords } from '../presenters/add-response.ts'
import { asShown, type ShownRow, showList } from '../presenters/list-view.ts'

/** All of the page is one form: either of its buttons saves the boxes and adds what was written. */
const guestForm: AnyForm = {
  fields: quickForm.fields,
  hidden: ['operation', 'boxes', 'was', 'pagina'],
  repeated: ['done']
}

/** A list for whoever has a guest's link: to be read, or to be ticked and added to as well. */
export async function guestPage(
  site: FastifyInstance,
  { carts, sharing, countWrite }: { carts: Carts; sharing: Sharing; countWrite: WriteCounter }
): Promise<void> {
  const addressOf = ({ list }: FastifyRequest, page: number) => (page === 1 ? list.base : `${list.base}?pagina=${page}`)

  const show = async (request: FastifyRequest, reply: FastifyReply, entry: string, wrong: Wrong) => {
    const { db, list } = request
    // A guest goes through the shops as the owner does.
    const view = await carts.view(db, { ...list, actorId: list.ownerId })
    if (!view) throw notFound()
    const filter = filterIn(request.method === 'POST' ? fieldsOf(request) : request.query)
    const { groups, done, page, pages } = showList(view.items, view.ordering, { ...filter, shop: undefined })
    const shown = (rows: readonly ShownRow[]) => rows.map(row => asShown(row, languageOf(request)))
    return reply.page('items/guest', {
      base: list.base,
      version: view.list.version,
      name: view.list.name || translateFor(request)('guest.title'),
      isNamed: view.list.name !== '',
      mayWrite: list.role === 'writer',
      isGuest: true,
      groups: groups.map(({ shop, rows }) => ({ shop, rows: shown(rows) })),
      basket: shown(done),
      was: done.map(({ item }) => `${item.id}:${item.version}`).join(),
      pageNumber: page,
      older: page < pages ? addressOf(request, page + 1) : null,
      newer: page > 1 ? addressOf(request, page - 1) : null,
      operation: newKey(),
      src: addressOf(request, page),
      entry,
      ...wrong
    })
  }

  /** Adds what a guest wrote. The key includes the text, so another text from the same page is another addition. */
  const add = async (request: FastifyRequest, reply: FastifyReply, fields: RawForm, entry: string) => {
    const page = (wrong: Wrong) => show(request, reply, entry, wrong)
    const read = readEntries(entry)
    if (!read.ok) {
      const errors = { entry: errorIn(read.errors, translateFor(request)) }
      return { refused: respond(request, reply, { status: 400, error: 'invalid', errors, page }) }
    }
    const items = itemsIn(read)
    const key = pageKey(fields, 'add', entry)
    const result = await carts.addWritten(request.db, request.list, items, { key, merge: true, isWritten: true })
    if (!('items' in result || 'again' in result)) {
      return { refused: refuseForm(request, reply, result.status, { page, field: 'entry' }) }
    }
    return { message: addedInWords(result, { items, isQuick: true, left: read.left }, languageOf(request)) }
  }

  await site.register(async pages => {
    await linkScope(pages)
    guestDoor(pages, sharing)
    registerWriteLimit(pages, countWrite)

    pages.get('/p/:token', (request, reply) => show(request, reply, '', nothingWrong))

    const options = { compress: false, config: { form: guestForm, page: '/p/:token' } } as const
    // The page's script sends each tick by itself.
    pages.post('/p/:token/marcar', options, async (request, reply) => {
      const goTo = request.list.base
      const saved = await saveTicks(carts, request)
      if (!saved) throw badRequest()
      if (!('message' in saved)) return refuseButton(request, reply, saved.status, { goTo })
      const { status, version, missing, message } = saved
      return respond(request, reply, {
        goTo,
        flash: { kind: 'success', ...message },
        json: { status, version, missing, message: textOf(translateFor(request), message) }
      })
    })

    pages.post('/p/:token', options, async (request, reply) => {
      const fields = fieldsOf(request)
      const entry = typed(fields, 'entry')
      const saved = await saveTicks(carts, request)
      if (saved && !('message' in saved)) {
        return refuseForm(request, reply, saved.status, { page: wrong => show(request, reply, entry, wrong) })
      }
      const added = entry === '' ? undefined : await add(request, reply, fields, entry)
      if (added?.refused) return added.refused
      const said = [...(added?.message ? [added.message] : []), ...(saved ? [saved.message] : [])]
      const [first, ...others] = said.flatMap(({ also = [], ...one }) => [one, ...also])
      return respond(request, reply, {
        goTo: addressOf(request, filterIn(fields).page),
        flash: first ? { kind: 'success', ...first, also: others } : { kind: 'info', key: 'flash.nothingTicked' }
      })
    })
  })
}
