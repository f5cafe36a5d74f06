// The part of an addition's plan that completes each row's price from what the list knows.

import { QUANTITY_SCALE } from '../../amounts/quantity.ts'
import type { Amount } from '../../amounts/units.ts'
import type { ItemContent } from '../../changes/diff.ts'
import { toPricePer } from '../../prices/basis.ts'
import { toPriceBasisKey } from '../../prices/basis-choices.ts'
import type { PriceInUnit } from '../../prices/conversion.ts'
import { applyLastPrice, createLastPriceFinder, listItemPrices, toPriceInUnit } from '../../prices/last-prices.ts'
import { hasAnyPrice } from '../../prices/price.ts'
import { isOnePack } from '../../quick-entry/packs.ts'
import type { MergedRow } from '../merge.ts'
import { mergePrices } from '../merge-rules.ts'
import { toContent } from './complete.ts'
import type { Addition, ListState, NewItem } from './types.ts'

/** Two are more likely two packs. */
const MIN_COUNT = 3 * QUANTITY_SCALE

/** Returns whether one of a price and an amount has a count, and the other has none. See `toPriceInUnit`. */
export function mayBeSamePack({ unit, pricePer }: PriceInUnit, amount: Amount): boolean {
  if (unit !== '' || amount.unit !== '' || pricePer === null) return false
  return (
    Math.min(pricePer, amount.thousandths) === QUANTITY_SCALE && Math.max(pricePer, amount.thousandths) >= MIN_COUNT
  )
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
