import type { FastifyReply, FastifyRequest } from 'fastify'
import { listLabel } from '../../http/auth/list-access.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { toShopQuery } from '../../http/request/shop-query.ts'
import type { FormErrors } from '../../http/response/respond.ts'
import { hasRole } from '../../lists/access.ts'
import { listAislesInWalkingOrder } from '../../lists/shops/sections.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import type { AisleOrder } from '../../model/layout/layout.ts'
import { findAisleOrder, USUAL_ORDER } from '../../model/layout/order.ts'
import { aisleNameForm, aisleShopForm, shopNameForm } from '../../model/layout/schema.ts'
import { ANY_SHOP_ROW_KEY } from '../../model/shops/sort-order-format.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { type ListShopsDeps, loadListShops } from './list-shops.ts'

/** A list can name more shops and products than a page can render in time. Only the first few hundred can be ordered. */
const MAX_ROWS = 1000

interface AislesPageState extends FormErrors {
  shop: string
  /** What was typed into a rejected form. `id` is the aisle that was to be renamed. */
  typed: { id?: string; name?: string; loja?: string; shop_name?: string }
}

function getOrderSource(shown?: AisleOrder, own?: AisleOrder): 'none' | 'general' | 'set' | 'learned' {
  if (!shown || shown === USUAL_ORDER) return 'none'
  if (shown !== own) return 'general'
  return shown.isSet ? 'set' : 'learned'
}

export async function renderAislesPage(
  deps: ListShopsDeps,
  request: FastifyRequest,
  reply: FastifyReply,
  state: AislesPageState
): Promise<unknown> {
  const { db, list } = request
  const { view, shops, items } = await loadListShops(deps, request, state.shop)
  const { layout } = view
  const key = foldCaseAndAccents(state.shop)
  const shop = shops.find(name => foldCaseAndAccents(name) === key) ?? ''
  const order = findAisleOrder(layout, shop, view.ordering.setShops)
  const ownOrder = layout.orders.get(key)
  const language = getRequestLanguage(request)
  const ids = listAislesInWalkingOrder(view, shop)
  const overview = await deps.shopService.getOverview(db, list.actorId, items)
  const products = await deps.shopService.findShop(db, list.actorId, shop || ANY_SHOP_ROW_KEY, items)
  return reply.page('lists/aisles', {
    ...state,
    base: list.base,
    listName: listLabel(request, view.list),
    hasAisles: view.list.hasAisles,
    mayWrite: hasRole(list.role, 'writer'),
    isOwner: list.role === 'owner',
    openSection: rawValue(request.query as RawFormValues, 'abrir'),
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
    shopOrder: overview.shops,
    learns: overview.learns,
    productShop: shop || ANY_SHOP_ROW_KEY,
    productOrder: products?.names ?? [],
    maxRows: MAX_ROWS,
    // The name for an aisle that was deleted meanwhile is offered for a new one.
    renamedId: ids.find(id => id === state.typed.id) ?? '',
    fields: { ...aisleNameForm.fields, ...aisleShopForm.fields, ...shopNameForm.fields },
    operation: generateRandomId()
  })
}
