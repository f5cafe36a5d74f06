import type { FastifyReply, FastifyRequest } from 'fastify'
import { nameOfList } from '../../../http/auth/list-access.ts'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { languageOf } from '../../../http/request/language.ts'
import type { Wrong } from '../../../http/response/respond.ts'
import { entryForm, quickForm } from '../../../lists/items/schema.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { newKey } from '../../../shared/crypto.ts'
import { notFound } from '../../../shared/errors.ts'
import { type RawForm, typed } from '../../../shared/form-schema.ts'
import { fold } from '../../../shared/text.ts'
import { addressOf, filterIn } from '../forms/filter.ts'
import { asShown, type ShownRow, showList } from './list-view.ts'

/** What is in the two forms that add items, and the key under which either is sent. */
export interface Typed {
  entry: string
  form: Record<string, string> & { operation: string }
  /** Whether the list's text field was sent, and not the form with separate fields. */
  isQuick: boolean
}

export function typedIn(raw: RawForm, isQuick: boolean): Typed {
  const operation = typed(raw, 'operation') || newKey()
  return { entry: typed(raw, 'entry'), form: { ...entryForm.typed(raw), operation }, isQuick }
}

export type ShowList = ReturnType<typeof listHtml>

/** Returns a function that renders the list's page, or the new-item page if its form was sent. */
export function listHtml({ carts }: { carts: Carts }) {
  return async (request: FastifyRequest, reply: FastifyReply, was: Typed, wrong: Wrong) => {
    const { list } = request
    const { base } = list
    const view = await carts.view(request.db, list)
    if (!view) throw notFound()
    const filter = filterIn(request.method === 'POST' ? fieldsOf(request) : request.query)
    const { groups, done, ticked, page, pages: pageCount, shops } = showList(view.items, view.ordering, filter)
    if (!was.isQuick) return reply.page('items/new-item', { base, shops, fields: entryForm.fields, ...was, ...wrong })
    const lang = languageOf(request)
    const tickedBy = view.isShared && done.length > 0 ? await carts.tickedBy(request.db, list, view.list.id) : undefined
    const shown = (rows: readonly ShownRow[]) => rows.map(row => asShown(row, lang, tickedBy))
    return reply.page('items/list', {
      heading: nameOfList(request, view.list),
      isNamed: view.list.name !== '',
      number: view.list.id,
      version: view.list.version,
      mayWrite: list.role !== 'reader',
      base,
      // A first list on which nothing was written yet is a new customer's.
      isUsed: view.list.version > 0 || !view.list.isFirst,
      shops: shops.map(shop => ({ shop, isHere: fold(shop) === fold(filter.shop ?? '') })),
      quickFields: quickForm.fields,
      hasRows: groups.length > 0 || done.length > 0,
      groups: groups.map(({ shop, rows }) => ({ shop, rows: shown(rows) })),
      basket: shown(done),
      ticked,
      pages: pageCount,
      was: done.map(({ item }) => `${item.id}:${item.version}`).join(),
      operation: newKey(),
      isOneShop: filter.shop !== undefined,
      shop: filter.shop ?? '',
      pageNumber: page,
      src: addressOf(list, { ...filter, page }),
      older: page < pageCount ? addressOf(list, { ...filter, page: page + 1 }) : null,
      newer: page > 1 ? addressOf(list, { ...filter, page: page - 1 }) : null,
      ...was,
      ...wrong
    })
  }
}
