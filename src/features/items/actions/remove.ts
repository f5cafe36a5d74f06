import { logSecurityEvent } from '../../../http/logging/security-log.ts'
import type { OvertakenItem } from '../../../lists/changes/diff.ts'
import { isSuccess, type SuccessStatus } from '../../../lists/changes/results.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import { parseOrderShop } from '../../../model/layout/schema.ts'
import { rawValue } from '../../../shared/form-schema.ts'
import { getRowButtonIdempotencyKey, isSubmittedFromListPage, parseItemIdVersionPairs } from '../forms/row-forms.ts'
import { readSeen } from '../forms/seen.ts'
import { confirmOvertaken } from '../presenters/overtaken.ts'
import { type ActionResult, defineListAction } from './handler.ts'

const ITEM_NOT_FOUND = {
  status: 'nothingToDo',
  message: { key: 'flash.notThere' },
  json: message => ({ deleted: false, message })
} satisfies ActionResult

export const removeAction = defineListAction({
  path: 'apagar',
  parse: ({ fields }) => ({ id: parseNumericId(fields.id) }),
  async run({ itemService, request, db, list, fields }, { id }) {
    if (id === undefined) return ITEM_NOT_FOUND
    const item = await itemService.find(db, list, id)
    const result = await itemService.removeItems(db, list, [id], getRowButtonIdempotencyKey(fields, 'remove', id), {
      seen: readSeen(fields)
    })
    if (result.status === 'notFound') return ITEM_NOT_FOUND
    if (!isSuccess(result)) return result
    const overtaken = confirmOvertaken(request, result)
    if (overtaken) {
      const [{ reason, rest }] = result.overtaken as [OvertakenItem]
      const anyway = {
        key: 'offer.removeAnyway',
        path: `${list.base}/apagar`,
        name: 'id',
        value: String(rest?.id)
      } as const
      return { ...result, ...overtaken, buttons: reason === 'replaced' ? [anyway] : [] }
    }
    return {
      ...result,
      // A retried request no longer finds the item, and so cannot name it.
      message: item ? { key: 'list.js.removed', params: { type: item.name } } : { key: 'flash.deleted' },
      json: () => ({ deleted: true, version: result.version })
    }
  }
})

/** The Flask application's route, which removes an item from the first list. */
export const legacyRemoveAction = defineListAction({
  path: 'apagar_artigo',
  config: { page: '/carrinho/' },
  parse: removeAction.parse,
  async run({ itemService, legacyListJson, request, db, list, fields }, { id }) {
    // A malformed id, another account's item and a deleted item get the same response. Only the log distinguishes them.
    const notFound = { ...ITEM_NOT_FOUND, json: () => ({ deleted: false, ...legacyListJson.getServedBy(request) }) }
    if (id === undefined) return notFound
    const key = isSubmittedFromListPage(fields) ? getRowButtonIdempotencyKey(fields, 'remove', id) : undefined
    const result = await itemService.removeItems(db, list, [id], key)
    if (!isSuccess(result)) {
      const isOtherAccountsItem = await itemService.findForeignId(db, list.ownerId, [id])
      if (isOtherAccountsItem) logSecurityEvent(request, 'refused.owner', { item: id })
      return notFound
    }
    const json = () => ({ deleted: true, version: result.version, ...legacyListJson.getServedBy(request) })
    return { ...result, message: { key: 'flash.deleted' }, json }
  }
})

const nothingCleared = (kept: number[], status: SuccessStatus = 'applied'): ActionResult => ({
  status: 'nothingToDo',
  message: { key: 'flash.nothingCleared' },
  json: message => ({ status, removed: [], kept, message })
})

/** Removes the ticked items that the page showed, unless they have changed since. `meus` limits it to those ids. */
export const clearBasketAction = defineListAction({
  path: 'limpar',
  field: 'meus',
  parse({ fields }) {
    const seenItems = fields.was === undefined ? undefined : parseItemIdVersionPairs(fields.was)
    const ownIds = new Set(rawValue(fields, 'meus').split(',').map(Number))
    return fields.meus ? seenItems?.filter(({ id }) => ownIds.has(id)) : seenItems
  },
  async run({ itemService, db, list, fields }, seenItems) {
    if (seenItems.length === 0) return nothingCleared([])
    const shop = parseOrderShop(fields.loja).value
    const result = await itemService.clear(db, list, seenItems, getRowButtonIdempotencyKey(fields, 'clear'), { shop })
    if (result.status === 'nothingToDo') return nothingCleared(result.kept)
    if (!isSuccess(result)) return result
    const { status, version, removed, kept } = result
    if (removed.length === 0) return nothingCleared(kept, status)
    return {
      ...result,
      message: { key: 'flash.cleared', params: { count: removed.length } },
      payment: { path: `${list.base}/compras/pago`, version },
      json: () => ({ status, removed, kept, version })
    }
  }
})
