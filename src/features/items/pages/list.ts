import type { FastifyInstance } from 'fastify'
import { languageOf } from '../../../http/request/language.ts'
import { nothingWrong, respond } from '../../../http/response/respond.ts'
import type { Language } from '../../../i18n/index.ts'
import { parseId } from '../../../lists/ids.ts'
import { formatQuantity } from '../../../lists/items/quantity.ts'
import { entryForm } from '../../../lists/items/schema.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { readEntries } from '../../../lists/quick-entry/entries.ts'
import type { Shops } from '../../../lists/shops/service.ts'
import { type RawForm, typed } from '../../../shared/form-schema.ts'
import { filterIn } from '../forms/filter.ts'
import { listHtml, typedIn } from '../presenters/list-html.ts'
import type { ListJson } from '../presenters/list-json.ts'
import { addItems } from './add.ts'
import { addOffered } from './follow-up.ts'

interface Parts {
  carts: Carts
  shops: Pick<Shops, 'known'>
  json: ListJson
}

/** Splits a line into the fields of the new-item form. A text that is not exactly one item becomes the name. */
function fieldsOfLine(query: RawForm, language: Language): RawForm {
  const { type, thousandths, unit, shop, note } = entryForm.fields
  const text = typed(query, 'entry')
  const here = filterIn(query).shop ?? ''
  const read = readEntries(text)
  const [entry] = read.ok && read.entries.length === 1 ? read.entries : []
  if (!entry) return { [type.name]: text, [thousandths.name]: '1', [shop.name]: here }
  return {
    [type.name]: entry.name,
    [thousandths.name]: formatQuantity(entry.thousandths, language),
    [unit.name]: entry.unit,
    [shop.name]: entry.shop || here,
    [note.name]: entry.note
  }
}

/** The page of a list, which also adds items. */
export function listPage(pages: FastifyInstance, { carts, shops, json }: Parts): void {
  const show = listHtml({ carts })

  // `slash`: the address in logs and metrics is `/carrinho/`, as redirects have it.
  pages.get<{ Querystring: RawForm }>('/', { prefixTrailingSlash: 'slash' }, async (request, reply) => {
    const { query } = request
    // What was typed before a login is in the query.
    const isQuick = typed(query, entryForm.fields.type.name) === ''
    return respond(request, reply, {
      json: () => json.read(request, reply, parseId(query.before)),
      page: () => show(request, reply, typedIn(query, isQuick), nothingWrong)
    })
  })

  /** The form with separate fields. It begins with what was typed into the list's text field. */
  pages.get<{ Querystring: RawForm }>('/novo', { config: { needs: 'writer' } }, async (request, reply) => {
    const begun = fieldsOfLine(request.query, languageOf(request))
    return show(request, reply, typedIn(begun, false), nothingWrong)
  })

  addItems(pages, { carts, shops, json, show })
  addOffered(pages, { carts, json })
}
