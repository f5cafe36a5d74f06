import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../http/request/body-parser.ts'
import type { ItemService } from '../../lists/items/service.ts'
import type { ShopService } from '../../lists/shops/service.ts'
import { listShopsWithOrder } from '../../model/layout/layout.ts'
import { parseOrderShop } from '../../model/layout/schema.ts'
import { MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import { badRequestError, notFoundError } from '../../shared/errors.ts'
import type { RawFormValues } from '../../shared/form-schema.ts'

export interface ListShopsDeps {
  itemService: ItemService
  shopService: ShopService
}

/** Returns the shop that the submitted page showed. A form has it in a field or in its URL. */
export function readChosenShop(request: FastifyRequest): string {
  const { value, error } = parseOrderShop(getFormBody(request).loja ?? (request.query as RawFormValues).loja)
  if (error) throw badRequestError('bad_field')
  return value
}

/**
 * Loads the request's list and its shops: those of its aisle orders, its items and its members' earlier purchases, and
 * `chosenShop`. `items` has a nameless item for each of them, so that a shop without items can be ordered too.
 */
export async function loadListShops(deps: ListShopsDeps, { db, list }: FastifyRequest, chosenShop: string) {
  const view = await deps.itemService.findListView(db, list)
  if (!view) throw notFoundError()
  const current = new Set(view.items.map(({ shop }) => shop))
  const past = await deps.shopService.findPastShopFields(db, { id: view.list.id, historyStart: list.historyStart })
  const known = splitShopNames([...listShopsWithOrder(view.layout), ...[...current].sort(), ...past].join())
  const shops = splitShopNames([...known.slice(0, MAX_SHOPS_WITH_AISLE_ORDER), chosenShop].join()).sort()
  return { view, shops, items: [...['', ...shops].map(shop => ({ name: '', shop })), ...view.items] }
}
