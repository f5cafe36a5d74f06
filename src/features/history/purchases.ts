import type { FastifyInstance } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import { formIdempotencyKey, rejectAction } from '../../http/response/form-actions.ts'
import { getPriceFormat } from '../../http/response/price-format.ts'
import { formatLongDate, type Language } from '../../i18n/index.ts'
import { hasRole } from '../../lists/access.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { toListInfo } from '../../lists/items/read.ts'
import { isPurchaseId } from '../../lists/purchases/queries.ts'
import type { PurchaseService } from '../../lists/purchases/service.ts'
import { formatAmounts } from '../../model/amounts/sums.ts'
import { formatMoney } from '../../model/prices/currency.ts'
import { decodeNeeds } from '../../model/row/columns.ts'
import { getTotal, hasOpenNeed, type Row } from '../../model/row/row.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import type { AnyFormDefinition, RawFormValues } from '../../shared/form-schema.ts'

const PATH = '/compras'

const removalForm: AnyFormDefinition = { fields: {}, hidden: ['operation', 'purchase', 'antes'] }

const buildPageUrl = (base: string, beforeId: unknown): string =>
  base + PATH + (isPurchaseId(beforeId) ? `?antes=${beforeId}` : '')

/** Beside an open need, the amounts are only those of dishes, and have a plus sign as on the list. */
function formatBoughtAmounts(row: Row, language: Language): string {
  const text = formatAmounts(getTotal(row), language)
  return text && hasOpenNeed(row) ? `+ ${text}` : text
}

/** Registers the page of a list's past purchases, on which they can be deleted. */
export function registerPurchaseRoutes(
  scope: FastifyInstance,
  { purchaseService }: { purchaseService: PurchaseService }
): void {
  scope.get<{ Querystring: RawFormValues }>(PATH, { config: { readsHistory: true } }, async (request, reply) => {
    const { db, list, query } = request
    const beforeId = isPurchaseId(query.antes) ? query.antes : undefined
    const page = await purchaseService.getPage(db, list, beforeId)
    if (!page) throw notFoundError()
    const format = getPriceFormat(request, page.list)
    const days = page.purchases.map(({ doneAt }) => formatLongDate(format.language, new Date(doneAt)))
    return reply.page('lists/purchases', {
      base: list.base,
      name: listDisplayName(request, toListInfo(page.list, list)),
      purchases: page.purchases.map((purchase, index) => ({
        id: purchase.id,
        name: purchase.name,
        amount: formatBoughtAmounts(decodeNeeds(purchase), format.language),
        shop: purchase.shop,
        cost: purchase.cost === null ? '' : formatMoney(purchase.cost, format),
        at: new Date(purchase.doneAt).toISOString(),
        isNewDay: days[index] !== days[index - 1]
      })),
      beforeId: beforeId ?? '',
      newer: beforeId && buildPageUrl(list.base, undefined),
      older: page.older && buildPageUrl(list.base, page.older),
      mayWrite: hasRole(list.role, 'writer'),
      operation: generateRandomId()
    })
  })

  const config = { form: removalForm, page: scope.prefix + PATH, readsHistory: true } as const
  scope.post(`${PATH}/apagar`, { compress: false, config }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const { purchase: id } = fields
    if (!isPurchaseId(id)) throw badRequestError()
    const result = await purchaseService.remove(db, list, id, formIdempotencyKey(fields, 'delete purchase', id))
    const redirectTo = buildPageUrl(list.base, fields.antes)
    if (!isSuccess(result) && result.status !== 'nothingToDo') return rejectAction(reply, result.status, { redirectTo })
    const undoVersion = isSuccess(result) ? result.version : undefined
    return sendConfirmation(reply, { message: { key: 'purchases.deleted' }, undoVersion, redirectTo })
  })
}
