import type { FastifyInstance } from 'fastify'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { operationOf, refuseButton } from '../../../http/response/form-actions.ts'
import { respond } from '../../../http/response/respond.ts'
import { parseIds } from '../../../lists/ids.ts'
import { type Carts, itemOf } from '../../../lists/items/service.ts'
import { readEntries } from '../../../lists/quick-entry/entries.ts'
import { badRequest } from '../../../shared/errors.ts'
import { type AnyForm, typed } from '../../../shared/form-schema.ts'
import { saveTicksToo } from '../forms/checkboxes.ts'
import { backTo } from '../forms/filter.ts'
import { rowForm, rowKey } from '../forms/row-forms.ts'
import { tellAdded } from '../presenters/add-response.ts'
import { OFFERS, offered } from '../presenters/follow-up-actions.ts'
import type { ListJson } from '../presenters/list-json.ts'

const moreForm: AnyForm = { ...rowForm, hidden: [...rowForm.hidden, OFFERS.field] }

/** Handles a message's button that adds items: more of what is on the list, or the other reading of a line. */
export function addOffered(pages: FastifyInstance, { carts, json }: { carts: Carts; json: ListJson }): void {
  const options = {
    compress: false,
    config: { form: moreForm, page: `${pages.prefix}/`, idempotencyKey: operationOf }
  } as const
  pages.post(`/${OFFERS.page}`, options, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const value = typed(fields, OFFERS.field)
    const wanted = offered(value)
    const insteadOf = parseIds(wanted?.ids)
    const read = readEntries(wanted?.text ?? '')
    if (!insteadOf || !read.ok) throw badRequest()
    const also = await saveTicksToo(carts, request)
    const items = read.entries.map(itemOf)
    const result = await carts.addWritten(db, list, items, {
      ...{ key: rowKey(fields, 'more', value), merge: true, insteadOf },
      isWritten: insteadOf.length > 0
    })
    const goTo = backTo(list, fields)
    if (!('items' in result || 'again' in result)) return refuseButton(request, reply, result.status, { goTo })
    const told = tellAdded(request, json, result, { items, isQuick: true, left: [], others: [] })
    const flash = { ...told.flash, also: [...(told.flash.also ?? []), ...(also ?? [])] }
    return respond(request, reply, { goTo, ...told, flash })
  })
}
