import type { FastifyInstance } from 'fastify'
import { logSecurityEvent } from '../../../http/logging/security-log.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { respond } from '../../../http/response/respond.ts'
import { parseId } from '../../../lists/ids.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { saveAccompanyingTicks } from '../forms/checkboxes.ts'
import { buildReturnUrl } from '../forms/filter.ts'
import { getRowIdempotencyKey, isBrowserForm, listRowsForm } from '../forms/row-forms.ts'
import type { LegacyListJson } from '../presenters/list-json.ts'

/** Registers `/apagar_artigo`, the lab guide's route that removes an item from the first list. */
export function registerLegacyRemoveRoute(
  scope: FastifyInstance,
  { itemService, legacyListJson }: { itemService: ItemService; legacyListJson: LegacyListJson }
): void {
  const options = { compress: false, config: { form: listRowsForm, page: '/carrinho/' } } as const
  scope.post('/apagar_artigo', options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const id = parseId(fields.id)
    const also = await saveAccompanyingTicks(itemService, request)
    const key = isBrowserForm(fields) ? getRowIdempotencyKey(fields, 'remove', id ?? '') : undefined
    const result = id === undefined ? undefined : await itemService.removeItems(db, list, [id], key)
    const version = result && 'version' in result ? result.version : undefined
    // A malformed id, another account's item and a deleted item get the same response. Only the log distinguishes them.
    const isOtherAccountsItem =
      version === undefined && id !== undefined && (await itemService.findForeignId(db, list.ownerId, [id]))
    if (isOtherAccountsItem) logSecurityEvent(request, 'refused.owner', { item: id })
    const deleted = version !== undefined
    return respond(request, reply, {
      redirectTo: buildReturnUrl(list, fields),
      flash: deleted
        ? { kind: 'success', key: 'flash.deleted', also, undo: { path: `${list.base}/anular`, version } }
        : { kind: 'info', key: 'flash.notThere', also },
      json: { deleted, ...(deleted ? { version } : {}), ...legacyListJson.getServedBy(request) }
    })
  })
}
