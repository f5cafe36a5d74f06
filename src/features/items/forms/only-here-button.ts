// The button that gives added items the viewed shop. Its value has the format of label-button.ts, with the shop as label.

import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { AddedItem } from '../../../lists/items/service.ts'
import { isShopName, splitShopNames } from '../../../model/shops/shop-names.ts'
import { formatLabelButtonValue, parseLabelButtonValue } from './label-button.ts'

export const ONLY_HERE_BUTTON_TARGET = { path: 'so-aqui', field: 'aqui' }

const parseShop = (text: string): string | undefined => (isShopName(text) ? splitShopNames(text)[0] : undefined)

function isForAnyShop(item: AddedItem): boolean {
  const row = { ...(item.status === 'duplicate' && item.listed), ...item.change?.after, ...item.change?.row }
  return !row.shop && !item.requested.shop && !item.requested.done
}

export function buildOnlyHereButton(
  base: string,
  items: readonly AddedItem[],
  viewedShop = ''
): FlashActionButton | undefined {
  const label = parseShop(viewedShop)
  const ids = items.filter(isForAnyShop).flatMap(({ id }) => id ?? [])
  if (!label || ids.length === 0) return undefined
  const { path, field } = ONLY_HERE_BUTTON_TARGET
  const value = formatLabelButtonValue([{ label, ids }])
  return { key: 'offer.onlyHere', path: `${base}/${path}`, name: field, value }
}

/** Accepts several groups of one shop: the outbox sends one for each item, because it does not know the ids in advance. */
export function parseOnlyHereButtonValue(value: string): { shop: string; ids: number[] } | undefined {
  const groups = parseLabelButtonValue(value) ?? []
  const [label = '', another] = new Set(groups.map(group => group.label))
  const shop = parseShop(label)
  return shop && !another ? { shop, ids: groups.flatMap(({ ids }) => ids) } : undefined
}
