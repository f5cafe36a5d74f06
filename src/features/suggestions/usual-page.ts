import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { nameOfList } from '../../http/auth/list-access.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { languageOf, translateFor } from '../../http/request/language.ts'
import { queryOf, searchForm } from '../../http/request/search-form.ts'
import { pageKey, refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { foldName } from '../../lists/items/known-names.ts'
import { amountBeside } from '../../lists/items/quantity.ts'
import { type Carts, itemOf } from '../../lists/items/service.ts'
import { readEntries } from '../../lists/quick-entry/entries.ts'
import { asEntry } from '../../lists/quick-entry/format.ts'
import type { Entry } from '../../lists/quick-entry/line.ts'
import { parseMoment } from '../../lists/suggestions/schema.ts'
import { newKey } from '../../shared/crypto.ts'
import { badRequest, notFound } from '../../shared/errors.ts'
import type { AnyForm, RawForm } from '../../shared/form-schema.ts'
import { type Forgetful, forgetNames } from './remove-names.ts'

const PAGE = '/habituais'
/** Names on one page; the others are found by writing. */
const SHOWN = 60

/** Each `entry` is a checkbox with an item as a line of text. `seen` is when the latest of them was bought. */
const usualForm: AnyForm = { fields: {}, hidden: ['operation', 'seen'], repeated: ['entry'] }

interface Parts extends Forgetful {
  carts: Carts
}

/** What an account usually buys, with boxes: one button puts all that are marked on the list. */
export function usualPage(pages: FastifyInstance, { suggestions, shops, carts }: Parts): void {
  const show = async (request: FastifyRequest, reply: FastifyReply, query: string, wrong: Wrong) => {
    const { db, list } = request
    const view = await carts.view(db, list)
    if (!view) throw notFound()
    const lang = languageOf(request)
    const names = await suggestions.suggest(db, list.actorId, query, SHOWN)
    const toBuy = new Set(view.items.filter(({ doneAt }) => doneAt === null).map(({ type }) => foldName(type)))
    const shown = names.map(one => ({
      ...one,
      amount: amountBeside(one.thousandths, one.unit, lang),
      entry: asEntry({ ...one, note: '', done: false }, lang),
      isThere: toBuy.has(foldName(one.name))
    }))
    return reply.page('items/suggestions', {
      base: list.base,
      list: nameOfList(request, view.list),
      search: searchForm.fields,
      query,
      offered: shown.filter(({ isThere }) => !isThere),
      there: shown.filter(({ isThere }) => isThere),
      hasMore: names.length === SHOWN,
      seen: Math.max(0, ...names.map(({ boughtAt }) => boughtAt)),
      operation: newKey(),
      ...wrong
    })
  }

  const options = { config: { form: usualForm, page: pages.prefix + PAGE } }

  /** Answers with the page where nothing was marked. */
  const refuseNone = (request: FastifyRequest, reply: FastifyReply) =>
    respond(request, reply, {
      ...{ status: 400, error: 'invalid', message: translateFor(request)('move.none') },
      page: wrong => show(request, reply, '', wrong)
    })

  pages.get<{ Querystring: RawForm }>(PAGE, { config: { needs: 'writer' } }, (request, reply) =>
    show(request, reply, queryOf(request.query), nothingWrong)
  )

  pages.post(PAGE, options, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const entries = entriesIn(fields)
    if (entries.length === 0) return refuseNone(request, reply)
    // The key includes the items, as somebody may go back to the page and select others.
    const key = pageKey(fields, 'usual', ...textsIn(fields).map(String))
    const result = await carts.addWritten(db, list, entries.map(itemOf), { key, merge: true, isWritten: true })
    if (result.status === 'again') {
      // Somebody else was the first, or the page was older than the list.
      return respond(request, reply, {
        goTo: `${list.base}/`,
        flash: { kind: 'info', key: 'flash.usualThere' },
        json: { status: result.status }
      })
    }
    if (!('items' in result)) {
      return refuseForm(request, reply, result.status, { page: wrong => show(request, reply, '', wrong) })
    }
    const { status, version } = result
    return respond(request, reply, {
      goTo: `${list.base}/`,
      flash: {
        kind: 'success',
        ...{ key: 'flash.filled', params: { count: result.items.length } },
        undo: { path: `${list.base}/anular`, version }
      },
      json: { status, version }
    })
  })

  pages.post(`${PAGE}/esquecer`, options, async (request, reply) => {
    const fields = fieldsOf(request)
    const names = entriesIn(fields).map(({ name }) => name)
    if (names.length === 0) return refuseNone(request, reply)
    const { db, list } = request
    const seen = parseMoment(fields.seen) ?? 0
    const forgotten = await forgetNames({ suggestions, shops }, db, list.actorId, names, seen)
    return respond(request, reply, {
      goTo: list.base + PAGE,
      flash:
        forgotten > 0
          ? { kind: 'success', key: 'flash.forgottenMany', params: { count: forgotten } }
          : { kind: 'info', key: 'flash.notForgotten' },
      json: { forgotten }
    })
  })
}

const textsIn = ({ entry = [] }: RawForm): unknown[] => [entry].flat()

/** @throws AppError bad_field for values that the page's checkboxes never send */
function entriesIn(fields: RawForm): Entry[] {
  const texts = textsIn(fields)
  if (texts.length > SHOWN) throw badRequest('bad_field')
  return texts.flatMap(text => {
    const read = typeof text === 'string' ? readEntries(text) : undefined
    if (!read?.ok) throw badRequest('bad_field')
    return read.entries
  })
}
