// The part of an addition's plan that completes each row's price from what the list knows.

import { toProductKey } from '../../../model/aisles/product-key.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { keepPrice } from '../../../model/merging/merged-price.ts'
import {
  createLastPriceFinder,
  type LastPrice,
  listItemPrices,
  listPriceSources
} from '../../../model/prices/last-prices.ts'
import { hasCount, mayBeSamePack, type PriceBasisFinder } from '../../../model/prices/pack-price.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { applyStatedPrice } from '../../../model/prices/row-price.ts'
import { groupBy } from '../../../shared/group-by.ts'
import type { ItemContent } from '../../changes/diff.ts'
import type { MergedRow } from '../merge.ts'
import { type Addition, isFromApiFields, type ListState, type NewItem } from './types.ts'

/** Creates a check whether any price of an item's product may be for the same pack. */
export function createSamePackCheck(prices: readonly LastPrice[]): (item: NewItem) => boolean {
  // One price of each kind is enough, however many shops a product has.
  const samples = new Map(
    prices.map(last => [`${toProductKey(last.name)}\n${last.kind} ${hasCount(last.pricePer, last.unit)}`, last])
  )
  const byProduct = groupBy([...samples.values()], ({ name }) => toProductKey(name))
  return item => byProduct.get(toProductKey(item.name))?.some(price => mayBeSamePack(price, item)) ?? false
}

/**
 * Creates a function that returns a row with its final price: that of the items that went into it, or else its own, or
 * else the last price. A template's price comes after these.
 */
export function createRowPricer(addition: Addition, state: ListState, findBasis: PriceBasisFinder) {
  const findLastPrices = createLastPriceFinder([...listItemPrices(state.listed), ...state.storedPrices])
  const [isTemplate, isFromApi] = [addition.source === 'template', isFromApiFields(addition)]

  return ({ item, content }: MergedRow, added: readonly NewItem[]): ItemContent => {
    if (hasAnyPrice(content) && !isTemplate) return content
    const own = isTemplate && item && keepPrice(item, content, findBasis)
    if (own && hasAnyPrice(own)) return own

    const hasNewUnit = !item || !areUnitsRelated(item.unit, content.unit)
    const wantsLastPrice = hasNewUnit && content.pricePer === null && added.every(({ price }) => price !== null)
    const sources = listPriceSources({ ...content, viewedShop: content.shop ? undefined : added[0]?.viewedShop })
    const [last] = wantsLastPrice || isTemplate ? sources.flatMap(findLastPrices) : []
    // The price of an unknown pack yields to a template's for this amount, and a program gets only one that converts.
    const isUnwanted =
      last?.kind === 'pack' && !areUnitsRelated(last.unit, content.unit) && (hasAnyPrice(content) || isFromApi)
    return last && !isUnwanted ? applyStatedPrice(content, last, findBasis) : content
  }
}
