import type { FastifyReply, FastifyRequest } from 'fastify'
import { listDisplayName } from '../../http/auth/list-access.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import type { FormErrors } from '../../http/response/respond.ts'
import { hasRole } from '../../lists/access.ts'
import type { ItemService } from '../../lists/items/service.ts'
import { listAislesInWalkingOrder } from '../../lists/shops/sections.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import { type AisleOrder, listShopsWithOrder } from '../../model/layout/layout.ts'
import { findAisleOrder, USUAL_ORDER } from '../../model/layout/order.ts'
import { aisleNameForm, aisleShopForm } from '../../model/layout/schema.ts'
import { MAX_SHOPS_WITH_AISLE_ORDER } from '../../model/limits.ts'
import { splitShopNames } from '../../model/shops/shop-names.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'

interface AislesPageState extends FormErrors {
  shop: string
  /** What was typed into a rejected form. `id` is the aisle that was to be renamed. */
  typed: { id?: string; name?: string; loja?: string }
}

function getOrderSource(shown?: AisleOrder, own?: AisleOrder): 'none' | 'general' | 'set' | 'learned' {
  if (!shown || shown === USUAL_ORDER) return 'none'
  if (shown !== own) return 'general'
  return shown.isSet ? 'set' : 'learned'
}

export async function renderAislesPage(
  itemService: ItemService,
  request: FastifyRequest,
  reply: FastifyReply,
  state: AislesPageState
): Promise<unknown> {
  const { db, list } = request
  const view = await itemService.findListView(db, list)
  if (!view) throw notFoundError()
  const { layout } = view
  const known = splitShopNames(
    [...listShopsWithOrder(layout), ...(await itemService.findOfferedShops(db, list))].join()
  )
  const shops = splitShopNames([...known.slice(0, MAX_SHOPS_WITH_AISLE_ORDER), state.shop].join()).sort()
  const key = foldCaseAndAccents(state.shop)
  const shop = shops.find(name => foldCaseAndAccents(name) === key) ?? ''
  const order = findAisleOrder(layout, shop, view.ordering.setShops)
  const ownOrder = layout.orders.get(key)
  const language = getRequestLanguage(request)
  const ids = listAislesInWalkingOrder(view, shop)
  return reply.page('lists/aisles', {
    ...state,
    base: list.base,
    listName: listDisplayName(request, view.list),
    hasAisles: view.list.hasAisles,
    mayWrite: hasRole(list.role, 'writer'),
    shop,
    query: toShopQuery(shop || undefined),
    shops: ['', ...shops].map(name => ({ name, query: toShopQuery(name || undefined) })),
    orderSource: getOrderSource(order, ownOrder),
    hasOwnOrder: ownOrder !== undefined,
    rows: ids.map(id => ({
      id,
      name: formatAisle(id, language, layout.names),
      standardName: formatAisle(id, language)
    })),
    // The name for an aisle that was deleted meanwhile is offered for a new one.
    renamedId: ids.find(id => id === state.typed.id) ?? '',
    fields: { ...aisleNameForm.fields, ...aisleShopForm.fields },
    operation: generateRandomId()
  })
}
