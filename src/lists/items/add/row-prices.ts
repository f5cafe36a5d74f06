// The part of an addition's plan that completes each row's price from what the list knows.

import { toProductKey } from '../../../model/aisles/product-key.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import { mergePrices } from '../../../model/merging/field-rules.ts'
import { type PriceInUnit, toPriceInUnit } from '../../../model/prices/conversion.ts'
import {
  applyLastPrice,
  createLastPriceFinder,
  type LastPrice,
  listItemPrices,
  listPriceSources
} from '../../../model/prices/last-prices.ts'
import { applyPackPrice, hasCount, mayBeSamePack, type PriceBasisFinder } from '../../../model/prices/pack-price.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { groupBy } from '../../../shared/group-by.ts'
import type { ItemContent } from '../../changes/diff.ts'
import type { MergedRow } from '../merge.ts'
import { toContent } from './complete.ts'
import { type Addition, keepsOneRow, type ListState, type NewItem } from './types.ts'

/** Creates a check whether any price of an item's product may be for the same pack. */
export function createSamePackCheck(prices: readonly LastPrice[]): (item: NewItem) => boolean {
  // One price of each kind is enough, however many shops a product has.
  const samples = new Map(
    prices.map(last => [`${toProductKey(last.name)}\n${hasCount(last.pricePer, last.unit)}`, last])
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
  const { source } = addition
  const isTemplate = source === 'template'

  return ({ item, content }: MergedRow, added: readonly NewItem[]): ItemContent => {
    const isEntered = keepsOneRow(addition)
    // That rule has merged the prices too.
    if (isEntered && hasAnyPrice(content)) return content
    const priced = isTemplate ? undefined : added.findLast(hasAnyPrice)
    if (priced)
      return priced.isBasisAssumed ? applyPackPrice(content, toPriceInUnit(toContent(priced)), findBasis) : content

    // An API client's quantity of 1 is a count like any other.
    const isFromApiFields = !isEntered && !source && added.every(({ written }) => written === undefined)
    const withPrice = (price: Partial<ItemContent>, origin: PriceInUnit) =>
      isFromApiFields ? { ...content, ...price } : applyPackPrice({ ...content, ...price }, origin, findBasis)
    if (!isEntered && item && hasAnyPrice(item)) {
      const price = mergePrices(content, item, content)
      return item.thousandths === content.thousandths ? { ...content, ...price } : withPrice(price, toPriceInUnit(item))
    }

    const hasNewUnit = !item || !areUnitsRelated(item.unit, content.unit)
    const wantsLastPrice = hasNewUnit && content.pricePer === null && added.every(({ price }) => price !== null)
    const sources = listPriceSources({ ...content, viewedShop: content.shop ? undefined : added[0]?.viewedShop })
    const [last] = wantsLastPrice || isTemplate ? sources.flatMap(findLastPrices) : []
    return last ? withPrice(applyLastPrice(last, content), last) : content
  }
}
