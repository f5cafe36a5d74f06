// The part of an addition's plan that completes each row's price from what the list knows.

import { groupBy } from '../../../shared/group-by.ts'
import { toProductKey } from '../../aisles/product-key.ts'
import { QUANTITY_SCALE } from '../../amounts/quantity.ts'
import type { Amount } from '../../amounts/units.ts'
import type { ItemContent } from '../../changes/diff.ts'
import { mergePrices } from '../../merging/field-rules.ts'
import { toPricePer } from '../../prices/basis.ts'
import { toPriceBasisKey } from '../../prices/basis-choices.ts'
import type { PriceInUnit } from '../../prices/conversion.ts'
import {
  applyLastPrice,
  createLastPriceFinder,
  type LastPrice,
  listItemPrices,
  toPriceInUnit
} from '../../prices/last-prices.ts'
import { hasAnyPrice } from '../../prices/price.ts'
import { isOnePack } from '../../quick-entry/packs.ts'
import type { MergedRow } from '../merge.ts'
import { toContent } from './complete.ts'
import type { Addition, ListState, NewItem } from './types.ts'

/** Two are more likely two packs. */
const MIN_COUNT = 3 * QUANTITY_SCALE

/** Returns whether a quantity is a count of pieces; undefined if it is neither that nor a single piece. */
function hasCount(thousandths: number | null, unit: string): boolean | undefined {
  if (unit !== '' || thousandths === null) return undefined
  return thousandths === QUANTITY_SCALE ? false : thousandths >= MIN_COUNT || undefined
}

/** Returns whether one of a price and an amount has a count, and the other has none. See `toPriceInUnit`. */
function mayBeSamePack({ unit, pricePer }: PriceInUnit, amount: Amount): boolean {
  const isCounted = hasCount(amount.thousandths, amount.unit)
  return isCounted !== undefined && hasCount(pricePer, unit) === !isCounted
}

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
 * If a product is priced for all, an item without a count is one pack: `eggs £2.80` and `12 eggs` cost the same.
 * @param origin the price that the row got, as it was stated
 */
function applyPackPrice(row: ItemContent, origin: PriceInUnit, { priceBases }: ListState): ItemContent {
  if (row.price === null || !mayBeSamePack(origin, row)) return row
  const basis = priceBases.get(toPriceBasisKey(row)) ?? (isOnePack(row, row.name) ? 'all' : 'each')
  return basis === 'all' ? { ...row, pricePer: toPricePer(basis, row) } : row
}

/**
 * Creates a function that returns a row with its final price: that of the items that went into it, or else its own, or
 * else the last price. A template's price comes after these.
 */
export function createRowPricer({ ifListed, source }: Addition, state: ListState) {
  const findLastPrices = createLastPriceFinder([...listItemPrices(state.listed), ...state.storedPrices])
  const isTemplate = source === 'template'

  return ({ item, content }: MergedRow, added: readonly NewItem[]): ItemContent => {
    const priced = isTemplate ? undefined : added.findLast(hasAnyPrice)
    if (priced)
      return priced.isBasisAssumed ? applyPackPrice(content, toPriceInUnit(toContent(priced)), state) : content

    // An API client's quantity of 1 is a count like any other.
    const isFromApiFields = ifListed !== 'report' && !source && added.every(({ written }) => written === undefined)
    const withPrice = (price: Partial<ItemContent>, origin: PriceInUnit) =>
      isFromApiFields ? { ...content, ...price } : applyPackPrice({ ...content, ...price }, origin, state)
    if (item && hasAnyPrice(item)) {
      const price = mergePrices(content, item, content)
      return item.thousandths === content.thousandths ? { ...content, ...price } : withPrice(price, toPriceInUnit(item))
    }

    const wantsLastPrice = !item && content.pricePer === null && added.every(({ price }) => price !== null)
    const [last] = wantsLastPrice || isTemplate ? findLastPrices(content) : []
    return last ? withPrice(applyLastPrice(last, content), last) : content
  }
}
