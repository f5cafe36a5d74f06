import type { FastifyInstance, FastifyReply } from 'fastify'
import { listLabel } from '../../http/auth/list-access.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestCurrency } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import { sendConfirmation } from '../../http/response/confirmation.ts'
import {
  formIdempotencyKey,
  getRawFormIdempotencyKey,
  isFromBrowserOutbox,
  rejectAction,
  rejectForm
} from '../../http/response/form-actions.ts'
import { getPriceFormat } from '../../http/response/price-format.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { appendMessages, type MessageDescriptor } from '../../i18n/index.ts'
import { hasRole } from '../../lists/access.ts'
import type { PaymentDetail } from '../../lists/changes/diff.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import { parseListVersion } from '../../lists/ids.ts'
import { toListInfo } from '../../lists/items/read.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { isPurchaseId } from '../../lists/purchases/queries.ts'
import type { PurchaseService } from '../../lists/purchases/service.ts'
import type { TripService } from '../../lists/purchases/trip-service.ts'
import { parseTripTime } from '../../lists/purchases/trips.ts'
import { formatMoney, type MoneyFormat } from '../../model/prices/currency.ts'
import { MAX_PRICE } from '../../model/prices/price.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import { type AnyFormDefinition, type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parsePriceInput } from '../../text/prices/input.ts'
import { presentMonths } from './trips-html.ts'

const PATH = '/compras'

/** `antes` selects the page, and `trip` is a trip's id. In its place, `cleared` is the version that cleared a basket. */
const purchasesForm: AnyFormDefinition = {
  fields: {},
  hidden: ['operation', 'purchase', 'antes', 'trip', 'cleared', 'paid', 'vista', 'listed']
}

interface PurchaseRoutesDeps {
  itemService: ItemService
  purchaseService: PurchaseService
  tripService: TripService
}

const parseBefore = ({ antes }: RawFormValues): number | undefined =>
  typeof antes === 'string' && /^\d{1,13}$/.test(antes) ? Number(antes) : undefined

/** Returns the URL of the page on which a form was, at its trip. */
function buildReturnUrl(base: string, fields: RawFormValues, opensTrip: boolean): string {
  const [before, trip] = [parseBefore(fields), rawValue(fields, 'trip')]
  const hasTrip = parseTripTime(trip) !== undefined
  const query = new URLSearchParams({ ...(before && { antes: String(before) }), ...(hasTrip && opensTrip && { trip }) })
  return `${base}${PATH}${query.size > 0 ? `?${query}` : ''}${hasTrip ? `#trip-${trip}` : ''}`
}

/** @param entered the amount that was entered, which may have been added to an earlier one */
function describePayment(
  { shop, paid }: PaymentDetail,
  entered: number | null,
  format: MoneyFormat
): MessageDescriptor {
  if (paid === null || entered === null) return { key: 'trips.removed' }
  return {
    key: shop ? 'trips.savedAt' : 'trips.saved',
    params: { shop, paid: formatMoney(entered, format) },
    also: paid === entered ? [] : [{ key: 'trips.inAll', params: { paid: formatMoney(paid, format) } }]
  }
}

/** Registers the page of a list's trips, which takes what was paid, and on which purchases can be deleted. */
export function registerPurchaseRoutes(
  scope: FastifyInstance,
  { itemService, purchaseService, tripService }: PurchaseRoutesDeps
): void {
  const renderPage = async (reply: FastifyReply, values: RawFormValues, formErrors: FormErrors) => {
    const { request } = reply
    const { db, list } = request
    const before = parseBefore(values)
    const page = await tripService.getPage(db, list, before)
    if (!page) throw notFoundError()
    return reply.page('lists/purchases', {
      base: list.base,
      name: listLabel(request, toListInfo(page.list, list)),
      months: presentMonths(request, page),
      chosen: { id: rawValue(values, 'trip'), paid: rawValue(values, 'paid') },
      before: before ?? '',
      newer: before !== undefined && list.base + PATH,
      older: page.older && `${list.base}${PATH}?antes=${page.older}`,
      mayWrite: hasRole(list.role, 'writer'),
      operation: generateRandomId(),
      ...formErrors
    })
  }

  scope.get<{ Querystring: RawFormValues }>(PATH, { config: { readsHistory: true } }, (request, reply) =>
    renderPage(reply, request.query, NO_ERRORS)
  )

  const config = { form: purchasesForm, page: scope.prefix + PATH, readsHistory: true } as const
  scope.post(`${PATH}/apagar`, { compress: false, config }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const { purchase: id } = fields
    if (!isPurchaseId(id)) throw badRequestError()
    const result = await purchaseService.remove(db, list, id, formIdempotencyKey(fields, 'delete purchase', id))
    const redirectTo = buildReturnUrl(list.base, fields, true)
    if (!isSuccess(result) && result.status !== 'nothingToDo') return rejectAction(reply, result.status, { redirectTo })
    const undoVersion = isSuccess(result) ? result.version : undefined
    return sendConfirmation(reply, { message: { key: 'purchases.deleted' }, undoVersion, redirectTo })
  })

  scope.post(
    `${PATH}/pago`,
    { config: { ...config, idempotencyKey: getRawFormIdempotencyKey } },
    async (request, reply) => {
      const { db, list } = request
      const fields = getFormBody(request)
      const ref = parseListVersion(fields.cleared) ?? rawValue(fields, 'trip')
      if (ref === '' || typeof fields.paid !== 'string') throw badRequestError('bad_field')
      const page = async (formErrors: FormErrors) => {
        const [trip] = await tripService.find(db, list, ref)
        return renderPage(reply, { ...fields, trip: trip?.id }, formErrors)
      }
      const expected = (await itemService.getCurrency(db, list)) || getRequestCurrency(request)
      const amount = parsePriceInput(fields.paid, expected)
      if (!amount) {
        const errors = { paid: { key: 'field.price', params: { max: MAX_PRICE } } } as const
        return sendRejection(reply, { status: 400, error: 'invalid', errors, page })
      }
      // A page has one key for all its forms.
      const key = isFromBrowserOutbox(request)
        ? getRawFormIdempotencyKey(request)
        : formIdempotencyKey(fields, 'pay', ref, fields.paid)
      const result = await tripService.pay(
        db,
        list,
        ref,
        { ...amount, shownVersion: parseListVersion(fields.listed) },
        key
      )
      const hasView = typeof fields.vista === 'string' && !hasMoreCodePointsThan(fields.vista, MAX_TEXT_FIELD_LENGTH)
      const redirectTo =
        typeof ref === 'number'
          ? `${list.base}/${toShopQuery(hasView ? rawValue(fields, 'vista') : undefined)}`
          : buildReturnUrl(list.base, fields, false)
      if (result.status === 'nothingToDo') return sendRedirect(reply, { redirectTo, json: { status: 'replayed' } })
      if (result.status === 'otherCurrency') {
        const params = { currency: result.currency }
        return rejectForm(reply, result.status, { page, field: 'paid', key: 'currency.otherThan', params })
      }
      if (result.status === 'paymentChanged') return rejectForm(reply, result.status, { page, field: 'paid' })
      if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
      const { status, version, payment, hasOtherTrips } = result
      const message = describePayment(payment, amount.cents, getPriceFormat(request, payment))
      return sendConfirmation(reply, {
        message: appendMessages(message, hasOtherTrips ? [{ key: 'trips.others' }] : []),
        undoVersion: version,
        redirectTo,
        json: text => ({ status, version, message: text })
      })
    }
  )
}
