import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import { formIdempotencyKey, rejectAction, rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { MessageDescriptor } from '../../i18n/index.ts'
import { isSuccess } from '../../lists/changes/results.ts'
import type { HistoryService } from '../../lists/history/service.ts'
import { parseListVersion } from '../../lists/ids.ts'
import type { LayoutResult, LayoutService } from '../../lists/layout/service.ts'
import { isAisleId } from '../../model/aisles/item-aisle.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import type { LayoutChange } from '../../model/layout/layout.ts'
import { aisleButtonForm, aisleNameForm, parseOrderShop, shopNameForm } from '../../model/layout/schema.ts'
import { badRequestError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { type ListShopsDeps, readChosenShop } from './list-shops.ts'
import { renderAislesPage } from './page-html.ts'
import { AISLES_PATH as PATH } from './shop-order-routes.ts'

interface AisleRoutesDeps extends ListShopsDeps {
  layoutService: LayoutService
  historyService: HistoryService
}

function requireAisleId(raw: unknown): string {
  if (!isAisleId(raw)) throw badRequestError('bad_field')
  return raw
}

const buildUrl = (request: FastifyRequest, action = ''): string =>
  `${request.list.base}${PATH}${action}${toShopQuery(readChosenShop(request) || undefined)}`

/** Returns to the page with a message and an Undo. The fragment keeps the user's place and focus. */
function respond(
  reply: FastifyReply,
  result: LayoutResult,
  describe: (change: LayoutChange) => MessageDescriptor & { fragment?: string }
): unknown {
  const url = buildUrl(reply.request)
  if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo: url })
  const { status, version, change } = result
  const json = { status, version }
  if (!change) return sendRedirect(reply, { redirectTo: url, flash: { kind: 'info', key: 'aisles.unchanged' }, json })
  const { fragment = '', ...message } = describe(change)
  const undo = { path: buildUrl(reply.request, '/anular'), version }
  return sendRedirect(reply, { redirectTo: url + fragment, flash: { kind: 'success', ...message, undo }, json })
}

/** Registers the page of shops and aisles, and the forms with which a list's writers rename shops and arrange aisles. */
export function registerAisleRoutes(scope: FastifyInstance, deps: AisleRoutesDeps): void {
  const { itemService, layoutService, historyService } = deps
  const config = { form: aisleButtonForm, page: `${scope.prefix}${PATH}` }

  scope.get<{ Querystring: RawFormValues }>(PATH, async (request, reply) => {
    const { value: shop = '', error } = parseOrderShop(request.query.loja)
    // Input from before a login arrives in the query string.
    const typed = { name: rawValue(request.query, 'name'), loja: error ? rawValue(request.query, 'loja') : '' }
    const page = (errors: FormErrors) => renderAislesPage(deps, request, reply, { shop, typed, ...errors })
    return error
      ? sendRejection(reply, { status: 400, error: 'invalid', errors: { loja: error }, page })
      : page(NO_ERRORS)
  })

  scope.post(`${PATH}/nome`, { config: { ...config, form: aisleNameForm } }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const id = fields.id ? requireAisleId(fields.id) : ''
    const state = { shop: readChosenShop(request), typed: { id, name: rawValue(fields, 'name') } }
    const page = (errors: FormErrors) => renderAislesPage(deps, request, reply, { ...state, ...errors })
    const checked = aisleNameForm.check(fields)
    if (!checked.ok) return sendRejection(reply, { status: 400, error: 'invalid', errors: checked.errors, page })
    const { name } = checked.value
    const key = formIdempotencyKey(fields, 'name aisle', id, name)
    const result = await (id ? layoutService.rename(db, list, id, name, key) : layoutService.add(db, list, name, key))
    if (!isSuccess(result)) return rejectForm(reply, result.status, { page, field: 'name' })
    return respond(reply, result, ({ names }) => ({
      key: id ? 'aisles.renamed' : 'aisles.added',
      params: { name },
      fragment: `#${names[0]?.key}`
    }))
  })

  scope.post(`${PATH}/loja`, { config: { ...config, form: shopNameForm } }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const from = readChosenShop(request)
    if (from === '') throw badRequestError('bad_field')
    const state = { shop: from, typed: { shop_name: rawValue(fields, 'shop_name') } }
    const page = (errors: FormErrors) => renderAislesPage(deps, request, reply, { ...state, ...errors })
    const { value: to, error = { key: 'field.required' } } = parseOrderShop(fields.shop_name)
    if (!to) return sendRejection(reply, { status: 400, error: 'invalid', errors: { shop_name: error }, page })
    if (to === from)
      return sendRedirect(reply, { redirectTo: buildUrl(request), flash: { kind: 'info', key: 'aisles.unchanged' } })
    const result = await layoutService.renameShop(
      db,
      list,
      { from, to },
      formIdempotencyKey(fields, 'rename shop', from, to)
    )
    if (!isSuccess(result)) return rejectForm(reply, result.status, { page, field: 'shop_name' })
    const { status, version } = result
    const undo = { path: buildUrl(request, '/anular'), version }
    return sendRedirect(reply, {
      redirectTo: `${list.base}${PATH}${toShopQuery(to)}`,
      flash: { kind: 'success', key: 'shop.renamed', params: { from, to }, undo },
      json: { status, version }
    })
  })

  scope.post(`${PATH}/apagar`, { config }, async (request, reply) => {
    const fields = getFormBody(request)
    const id = requireAisleId(fields.id)
    // A malformed shop is rejected before the write.
    readChosenShop(request)
    const key = formIdempotencyKey(fields, 'remove aisle', id)
    const result = await layoutService.remove(request.db, request.list, id, key)
    return respond(reply, result, ({ names }) => ({ key: 'aisles.deleted', params: { name: names[0]?.before ?? '' } }))
  })

  scope.post<{ Querystring: RawFormValues }>(`${PATH}/mover`, { config }, async (request, reply) => {
    const { db, list } = request
    const fields = getFormBody(request)
    const [shop, id] = [readChosenShop(request), requireAisleId(fields.name)]
    const before = fields.end ? '' : requireAisleId(fields.before)
    const name = formatAisle(id, getRequestLanguage(request), await itemService.getAisleNames(db, list))
    const key = formIdempotencyKey(fields, 'move aisle', shop, id, before)
    return respond(reply, await layoutService.move(db, list, shop, { id, before }, key), ({ orders }) => {
      const aisles = orders[0]?.after?.aisles ?? []
      const place = aisles.indexOf(id) + 1
      // The pressed arrow keeps the focus, unless the aisle can go no further.
      const arrow = place > 1 && place < aisles.length && ['up', 'down'].find(value => value === request.query.seta)
      return { key: 'flash.placed', params: { name, place }, fragment: arrow ? `#${id}-${arrow}` : `#${id}` }
    })
  })

  scope.post(`${PATH}/esquecer`, { config }, async (request, reply) => {
    const shop = readChosenShop(request)
    const key = formIdempotencyKey(getFormBody(request), 'remove aisle order', shop)
    const result = await layoutService.removeOrder(request.db, request.list, shop, key)
    return respond(reply, result, () => ({ key: 'aisles.forgotten' }))
  })

  scope.post(`${PATH}/anular`, { config: { ...config, readsHistory: true } }, async (request, reply) => {
    const fields = getFormBody(request)
    const [version, redirectTo] = [parseListVersion(fields.version), buildUrl(request)]
    if (version === undefined) throw badRequestError('bad_field')
    const result = await historyService.undo(
      request.db,
      request.list,
      version,
      formIdempotencyKey(fields, 'undo', version)
    )
    if (!isSuccess(result)) return rejectAction(reply, result.status, { redirectTo })
    const json = { status: result.status, version: result.version }
    return sendRedirect(reply, { redirectTo, flash: { kind: 'success', key: 'undo.done' }, json })
  })
}
