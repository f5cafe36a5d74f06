import type { FastifyInstance, FastifyRequest } from 'fastify'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../http/request/language.ts'
import { rejectAction } from '../../http/response/form-actions.ts'
import { sendRedirect } from '../../http/response/respond.ts'
import {
  parseShopName,
  parseShopReorderForm,
  removeFromShopOrderForm,
  shopOrderLearningToggleForm,
  shopReorderForm
} from '../../lists/shops/schema.ts'
import { ANY_SHOP_ROW_KEY } from '../../model/shops/sort-order-format.ts'
import { badRequestError } from '../../shared/errors.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { type ListShopsDeps, loadListShops, readChosenShop } from './list-shops.ts'

const SHOPS_PATH = '/lojas'
export const AISLES_PATH = '/corredores'

/** Builds the URL of a list's page of shops and aisles, with one of its collapsed sections open. */
const buildSectionUrl = (base: string, shop: string, section: string): string =>
  `${base}${AISLES_PATH}?${new URLSearchParams({ ...(shop && { loja: shop }), abrir: section })}`

/**
 * Registers the forms with which an account orders a list's shops and their items, and which return to that list's
 * page. Any member may use them, as the orders belong to the account.
 */
export function registerShopOrderForms(scope: FastifyInstance, deps: ListShopsDeps): void {
  const { shopService } = deps
  const config = { page: scope.prefix + AISLES_PATH, requiredRole: 'reader' as const }

  /** Returns the URL to redirect to, and the list's items. */
  const loadContext = async (request: FastifyRequest, section: string) => {
    const chosenShop = readChosenShop(request)
    const { items } = await loadListShops(deps, request, chosenShop)
    return { url: buildSectionUrl(request.list.base, chosenShop, section), items }
  }

  scope.post(
    `${SHOPS_PATH}/mover`,
    { compress: false, config: { ...config, form: shopReorderForm } },
    async (request, reply) => {
      const move = parseShopReorderForm(getFormBody(request))
      if (!move) throw badRequestError('bad_field')
      const { shop, name, target } = move
      const { id } = getSignedInAccount(request)
      const section = shop === '' ? 'shops' : 'products'
      const { url, items } = await loadContext(request, section)
      const result =
        shop === ''
          ? await shopService.moveShop(request.db, id, name, target, items)
          : await shopService.moveName(request.db, id, shop, name, target, items)
      if (result.status !== 'moved') return rejectAction(reply, result.status, { redirectTo: url })
      const { order } = result
      const index = order.findIndex(other => foldCaseAndAccents(other) === foldCaseAndAccents(name))
      return sendRedirect(reply, {
        // The fragment scrolls to the name's new position.
        redirectTo: `${url}#${section}-${index}`,
        flash: {
          kind: 'success',
          key: 'flash.placed',
          params: { name: name || getRequestTranslator(request)('list.anywhere'), place: index + 1 }
        },
        json: { order }
      })
    }
  )

  scope.post(
    `${SHOPS_PATH}/aprender`,
    { compress: false, config: { ...config, form: shopOrderLearningToggleForm } },
    async (request, reply) => {
      const { learns: value } = getFormBody(request)
      if (value !== '1' && value !== '0') throw badRequestError('bad_field')
      const learns = value === '1'
      const { url } = await loadContext(request, 'learning')
      await shopService.setLearning(request.db, getSignedInAccount(request).id, learns)
      return sendRedirect(reply, {
        redirectTo: url,
        flash: { kind: 'success', key: learns ? 'flash.learns' : 'flash.learnsNot' },
        json: { learns }
      })
    }
  )

  scope.post(
    `${SHOPS_PATH}/esquecer`,
    { compress: false, config: { ...config, form: removeFromShopOrderForm } },
    async (request, reply) => {
      const fields = getFormBody(request)
      const shop = parseShopName(fields.shop)
      const name = fields.name === undefined ? undefined : parseShopName(fields.name)
      if (shop === undefined || (fields.name !== undefined && name === undefined)) throw badRequestError('bad_field')
      const { url } = await loadContext(request, 'products')
      const forgotten = await shopService.removeOrder(request.db, getSignedInAccount(request).id, shop, name)
      const label = name ?? (shop === ANY_SHOP_ROW_KEY ? getRequestTranslator(request)('list.anywhere') : shop)
      return sendRedirect(reply, {
        redirectTo: url,
        flash: forgotten
          ? { kind: 'success', key: 'flash.placeForgotten', params: { name: label } }
          : { kind: 'info', key: 'flash.placeNotForgotten', params: { name: label } },
        json: { forgotten }
      })
    }
  )
}
