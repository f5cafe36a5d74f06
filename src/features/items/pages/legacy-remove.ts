import type { FastifyInstance } from 'fastify'
import { logSecurity } from '../../../http/logging/security-log.ts'
import { fieldsOf } from '../../../http/request/body-parser.ts'
import { respond } from '../../../http/response/respond.ts'
import { parseId } from '../../../lists/ids.ts'
import type { Carts } from '../../../lists/items/service.ts'
import { saveTicksToo } from '../forms/checkboxes.ts'
import { backTo } from '../forms/filter.ts'
import { isOfPage, rowForm, rowKey } from '../forms/row-forms.ts'
import type { ListJson } from '../presenters/list-json.ts'

/** The guide's address that removes an item of the first list. */
export function guideRemoval(pages: FastifyInstance, { carts, json }: { carts: Carts; json: ListJson }): void {
  const options = { compress: false, config: { form: rowForm, page: '/carrinho/' } } as const
  pages.post('/apagar_artigo', options, async (request, reply) => {
    const { db, list } = request
    const fields = fieldsOf(request)
    const id = parseId(fields.id)
    const also = await saveTicksToo(carts, request)
    const key = isOfPage(fields) ? rowKey(fields, 'remove', id ?? '') : undefined
    const result = id === undefined ? undefined : await carts.removeItems(db, list, [id], key)
    const version = result && 'version' in result ? result.version : undefined
    // An id that cannot be one, somebody else's item and one that is gone get the same answer. Only the log tells which.
    const foreign = version === undefined && id !== undefined && (await carts.findForeign(db, list.ownerId, [id]))
    if (foreign) logSecurity(request, 'refused.owner', { item: id })
    const deleted = version !== undefined
    return respond(request, reply, {
      goTo: backTo(list, fields),
      flash: deleted
        ? { kind: 'success', key: 'flash.deleted', also, undo: { path: `${list.base}/anular`, version } }
        : { kind: 'info', key: 'flash.notThere', also },
      json: { deleted, ...(deleted ? { version } : {}), ...json.answeredBy(request) }
    })
  })
}
