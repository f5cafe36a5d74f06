import type { FastifyInstance } from 'fastify'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import { rejectAction } from '../../http/response/form-actions.ts'
import { sendPage, sendRedirect } from '../../http/response/respond.ts'
import {
  parseShopName,
  parseShopReorderForm,
  removeFromShopOrderForm,
  shopOrderLearningToggleForm,
  shopReorderForm
} from '../../lists/shops/schema.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { ANY_SHOP_ROW_KEY } from '../../model/shops/sort-order-format.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'

const SHOPS_PATH = '/lojas'
const buildShopUrl = (shop: string) => SHOPS_PATH + toShopQuery(shop || undefined)
/** An account's items can name more shops than a page can render in time. Only the first few hundred can be ordered. */
const MAX_ROWS = 1000
const UNCOMPRESSED = { compress: false } as const

/**
 * Builds the rows of the page. "Up" moves a name before the one above; "down" moves it before the one after next, or to
 * the end.
 */
const toRows = (names: readonly string[]) =>
  names.slice(0, MAX_ROWS).map((name, index) => ({
    name,
    above: names[index - 1] ?? '',
    below: names[index + 2] ?? '',
    goesToEnd: index + 2 >= names.length
  }))

/** Registers the pages on which an account orders its shops, and the items within each shop. */
export function registerShopSortOrderRoutes(app: FastifyInstance, { shopService }: { shopService: ShopService }): void {
  app.get<{ Querystring: RawFormValues }>(SHOPS_PATH, async (request, reply) => {
    const { id } = getSignedInAccount(request)
    if (request.query.loja === undefined) {
      const { shops: names, learns } = await shopService.getOverview(request.db, id)
      return sendPage(reply, {
        json: () => ({ shops: names, learns }),
        page: () =>
          reply.page('items/shops', {
            shop: '',
            anyShop: ANY_SHOP_ROW_KEY,
            rows: toRows(names),
            total: names.length,
            learns
          })
      })
    }
    const requestedShop = parseShopName(request.query.loja)
    const found = requestedShop === undefined ? undefined : await shopService.findShop(request.db, id, requestedShop)
    if (!found) throw notFoundError()
    const { shop, names } = found
    return sendPage(reply, {
      json: () => ({ shop, names }),
      page: () =>
        reply.page('items/shops', {
          shop: shop || ANY_SHOP_ROW_KEY,
          anyShop: ANY_SHOP_ROW_KEY,
          rows: toRows(names),
          total: names.length
        })
    })
  })

  app.post(
    `${SHOPS_PATH}/mover`,
    { ...UNCOMPRESSED, config: { form: shopReorderForm, page: SHOPS_PATH } },
    async (request, reply) => {
      const move = parseShopReorderForm(getFormBody(request))
      if (!move) throw badRequestError('bad_field')
      const { shop, name, target } = move
      const { id } = getSignedInAccount(request)
      const result =
        shop === ''
          ? await shopService.moveShop(request.db, id, name, target)
          : await shopService.moveName(request.db, id, shop, name, target)
      if (result.status !== 'moved') return rejectAction(reply, result.status, { redirectTo: buildShopUrl(shop) })
      const { order } = result
      const index = order.findIndex(other => foldCaseAndAccents(other) === foldCaseAndAccents(name))
      return sendRedirect(reply, {
        // The fragment scrolls to the name's new position.
        redirectTo: `${buildShopUrl(shop)}#p-${index}`,
        flash: {
          kind: 'success',
          key: 'flash.placed',
          params: { name: name || getRequestTranslator(request)('list.anywhere'), place: index + 1 }
        },
        json: { order }
      })
    }
  )

  app.post(
    `${SHOPS_PATH}/aprender`,
    { ...UNCOMPRESSED, config: { form: shopOrderLearningToggleForm, page: SHOPS_PATH } },
    async (request, reply) => {
      const { learns: value } = getFormBody(request)
      if (value !== '1' && value !== '0') throw badRequestError('bad_field')
      const learns = value === '1'
      await shopService.setLearning(request.db, getSignedInAccount(request).id, learns)
      return sendRedirect(reply, {
        redirectTo: SHOPS_PATH,
        flash: { kind: 'success', key: learns ? 'flash.learns' : 'flash.learnsNot' },
        json: { learns }
      })
    }
  )

  app.post(
    `${SHOPS_PATH}/esquecer`,
    { ...UNCOMPRESSED, config: { form: removeFromShopOrderForm, page: SHOPS_PATH } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const shop = parseShopName(fields.shop)
      const name = fields.name === undefined ? undefined : parseShopName(fields.name)
      if (shop === undefined || (fields.name !== undefined && name === undefined)) throw badRequestError('bad_field')
      const forgotten = await shopService.removeOrder(request.db, getSignedInAccount(request).id, shop, name)
      const label = name ?? (shop === ANY_SHOP_ROW_KEY ? getRequestTranslator(request)('list.anywhere') : shop)
      return sendRedirect(reply, {
        redirectTo: name === undefined ? SHOPS_PATH : buildShopUrl(shop),
        flash: forgotten
          ? { kind: 'success', key: 'flash.placeForgotten', params: { name: label } }
          : { kind: 'info', key: 'flash.placeNotForgotten', params: { name: label } },
        json: { forgotten }
      })
    }
  )
}
