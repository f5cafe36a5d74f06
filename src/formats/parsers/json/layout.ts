// Parses the aisles and orders in the `settings` of a list that we exported.

import { isAisle } from '../../../model/aisles/aisle.ts'
import { isAisleId } from '../../../model/aisles/item-aisle.ts'
import { type AisleLayout, listShopsWithOrder, parseLayout } from '../../../model/layout/layout.ts'
import { findAisleIdByName, listOwnAisleIds } from '../../../model/layout/names.ts'
import { aisleNameForm, parseOrderShop } from '../../../model/layout/schema.ts'
import { MAX_AISLE_NAME_LENGTH, MAX_OWN_AISLES, MAX_SHOPS_WITH_AISLE_ORDER } from '../../../model/limits.ts'
import type { FieldError } from '../../../shared/field-error.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import type { ImportCollector } from '../collector.ts'
import { joinValues } from './items.ts'
import { isJsonObject, type JsonObject } from './members.ts'

function addAisle({ names }: AisleLayout, { id, name }: JsonObject): FieldError | undefined {
  const checked = aisleNameForm.check({ name })
  if (!isAisleId(id) || names.has(id) || !checked.ok || findAisleIdByName(names, checked.value.name))
    return { key: 'file.badAisle', params: { max: MAX_AISLE_NAME_LENGTH } }
  if (!isAisle(id) && listOwnAisleIds(names).length >= MAX_OWN_AISLES)
    return { key: 'file.tooManyAisles', params: { max: MAX_OWN_AISLES } }
  names.set(id, checked.value.name)
  return undefined
}

function addOrder(layout: AisleLayout, { shop: rawShop, aisles, isSet }: JsonObject): FieldError | undefined {
  const { value: shop = '', error } = parseOrderShop(rawShop)
  const key = foldCaseAndAccents(shop)
  if (error || layout.orders.has(key) || !Array.isArray(aisles) || !aisles.every(isAisleId))
    return { key: 'file.badAisleOrder' }
  if (shop && listShopsWithOrder(layout).length >= MAX_SHOPS_WITH_AISLE_ORDER)
    return { key: 'file.tooManyAisleOrders', params: { max: MAX_SHOPS_WITH_AISLE_ORDER } }
  layout.orders.set(key, { shop, aisles, isSet: isSet !== false })
  return undefined
}

/** Reports what is invalid or beyond a limit as skipped. */
export function parseJsonLayout(settings: JsonObject, collector: ImportCollector): AisleLayout {
  const layout = parseLayout()
  for (const [member, add] of Object.entries({ aisles: addAisle, aisleOrders: addOrder }))
    for (const entry of [settings[member] ?? []].flat()) {
      if (collector.isFull()) break
      const error = add(layout, isJsonObject(entry) ? entry : {})
      if (error) collector.reportSkipped(`${member}: ${joinValues(entry)}`, error)
    }
  return layout
}
