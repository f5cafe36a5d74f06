import type { FastifyInstance } from 'fastify'
import { logSecurityEvent } from '../../../http/logging/security-log.ts'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { sendRouteOutcome } from '../../../http/response/respond.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import type { ItemService } from '../../../lists/items/service.ts'
import { saveTicksSentWithOtherAction } from '../forms/checkboxes.ts'
import { buildListUrlWithDraft } from '../forms/filter.ts'
import { getRowButtonIdempotencyKey, isSubmittedFromListPage, itemRowButtonsForm } from '../forms/row-forms.ts'
import type { LegacyListJsonPresenter } from '../presenters/legacy-list-json.ts'

/** Registers `/apagar_artigo`, the lab guide's route that removes an item from the first list. */
export function registerLegacyRemoveItemRoute(
  scope: FastifyInstance,
  { itemService, legacyListJson }: { itemService: ItemService; legacyListJson: LegacyListJsonPresenter }
): void {
  const options = { compress: false, config: { form: itemRowButtonsForm, page: '/carrinho/' } } as const
  scope.post('/apagar_artigo', options, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const id = parseNumericId(fields.id)
    const also = await saveTicksSentWithOtherAction(itemService, request)
    const key = isSubmittedFromListPage(fields) ? getRowButtonIdempotencyKey(fields, 'remove', id ?? '') : undefined
    const result = id === undefined ? undefined : await itemService.removeItems(db, list, [id], key)
    const version = result && 'version' in result ? result.version : undefined
    // A malformed id, another account's item and a deleted item get the same response. Only the log distinguishes them.
    const isOtherAccountsItem =
      version === undefined && id !== undefined && (await itemService.findForeignId(db, list.ownerId, [id]))
    if (isOtherAccountsItem) logSecurityEvent(request, 'refused.owner', { item: id })
    const deleted = version !== undefined
    return sendRouteOutcome(request, reply, {
      redirectTo: buildListUrlWithDraft(list, fields),
      flash: deleted
        ? { kind: 'success', key: 'flash.deleted', also, undo: { path: `${list.base}/anular`, version } }
        : { kind: 'info', key: 'flash.notThere', also },
      json: { deleted, ...(deleted ? { version } : {}), ...legacyListJson.getServedBy(request) }
    })
  })
}
