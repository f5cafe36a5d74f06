// The part of an addition's plan that completes each row's price from what the list knows.

import type { Language } from '../../../i18n/languages.ts'
import { areUnitsRelated } from '../../../model/amounts/units.ts'
import type { PriceBasisFinder } from '../../../model/merging/one-row.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import { decodeRow, withRow } from '../../../model/row/columns.ts'
import { type BasisFinder, followPrice, reusePrice } from '../../../model/row/pricing.ts'
import type { ItemContent } from '../../changes/diff.ts'
import { createLastPriceFinder, listItemPrices, listPriceSources } from '../../prices/last-prices.ts'
import type { MergedRow } from '../merge.ts'
import { type Addition, isFromApiFields, type ListState, type NewItem } from './types.ts'

/**
 * Creates a function that returns a row with its final price: that of the items that went into it, or else its own, or
 * else the last price. A template's price comes after these.
 */
export function createRowPricer(
  addition: Addition,
  state: ListState,
  findPriceBasis: PriceBasisFinder,
  language: Language
) {
  const findLastPrice = createLastPriceFinder([...listItemPrices(state.listed), ...state.storedPrices], language)
  const [isTemplate, isFromApi] = [addition.source === 'template', isFromApiFields(addition)]

  return ({ item, content }: MergedRow, added: readonly NewItem[]): ItemContent => {
    if (hasAnyPrice(content) && !isTemplate) return content
    const row = decodeRow(content)
    const findBasis: BasisFinder = count => findPriceBasis({ ...count, name: content.name })
    if (isTemplate && item) {
      const listed = decodeRow(item)
      const price =
        item.doneAt === null
          ? followPrice(listed, row, findBasis)
          : listed.price && reusePrice(listed.price, row, findBasis)
      const own = withRow(content, { ...row, price: price ?? listed.price, shelfPrice: listed.shelfPrice }, language)
      if (hasAnyPrice(own)) return own
    }

    const hasNewUnit = !item || !areUnitsRelated(item.unit, content.unit)
    const wantsLastPrice = hasNewUnit && content.pricePer === null && added.every(({ price }) => price !== null)
    const sources = listPriceSources({ ...content, viewedShop: content.shop ? undefined : added[0]?.viewedShop })
    const [last] = wantsLastPrice || isTemplate ? sources.flatMap(source => findLastPrice(source, row)) : []
    // The price of an unknown pack yields to a template's for this amount, and a program gets only one that converts.
    const isPack = last?.price.kind === 'pack' && !areUnitsRelated(last.price.buys.unit, content.unit)
    if (!last || (isPack && (hasAnyPrice(content) || isFromApi))) return content
    return withRow(content, { ...row, price: reusePrice(last.price, row, findBasis) ?? last.price }, language)
  }
}
