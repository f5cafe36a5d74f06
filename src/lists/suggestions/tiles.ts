// Decides which products the sheet of tiles shows, and in which order. It is a pure function.

import type { Language } from '../../i18n/index.ts'
import { AISLES, type Aisle, isAisle } from '../../model/aisles/aisle.ts'
import { getAisleId, getBuiltInAisle, isOwnAisleId } from '../../model/aisles/item-aisle.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { groupBy } from '../../shared/group-by.ts'
import { getProductKey } from '../product-key.ts'
import { estimateCommonness, listCommonProducts } from './common-products.ts'
import type { ItemSuggestion, PurchasedItem } from './service.ts'

/** The number of regulars on the sheet. Further ones are found by searching. */
export const MAX_SHOWN_REGULARS = 60
/** The number of regulars in a section of their own. All are in their aisles too. It fills rows of three and of four. */
const MAX_LEADING_REGULARS = 24
/** What the most common product adds to its score. It is below 1, so that a second purchase counts for more. */
const COMMONNESS_WEIGHT = 0.9

const FOOD_AISLES: readonly string[] = AISLES.slice(0, AISLES.indexOf('household'))
/** The aisles that lead on a list that is not known to be for groceries. */
const HARDWARE_AISLES: readonly Aisle[] = ['other', 'household']

export interface Regular extends ItemSuggestion {
  /** Grows with the number and the recency of its uses. */
  score: number
  /** Whether it was used on this list. */
  isFromThisList: boolean
  /** Set if its only use is the addition of an item that is still to buy. */
  isNew: boolean
}

export type TileProduct = PurchasedItem & { aisle: string }

export interface TileSection {
  /** An aisle's id, `regulars`, `found` or `otherLists`, which holds the regulars of the account's other lists. */
  key: string
  products: TileProduct[]
}

const compareRegulars = (a: Regular, b: Regular): number =>
  Number(b.isFromThisList) - Number(a.isFromThisList) || b.score - a.score

/** Returns the regulars to show, best first. How common a product is decides among those that were bought about as often. */
export function rankRegulars(regulars: readonly Regular[], language: Language): Regular[] {
  // A regular that the largest bonus cannot lift among those shown needs no estimate.
  const last = regulars.toSorted(compareRegulars)[MAX_SHOWN_REGULARS - 1]
  const mayBeShown = ({ isFromThisList, score }: Regular) =>
    !last || (isFromThisList === last.isFromThisList ? score * (1 + COMMONNESS_WEIGHT) >= last.score : isFromThisList)
  const ranked = regulars.filter(mayBeShown).map(regular => ({
    ...regular,
    score: regular.score * (1 + COMMONNESS_WEIGHT * estimateCommonness(regular.name, language))
  }))
  ranked.sort((a, b) => compareRegulars(a, b) || a.name.localeCompare(b.name))
  return ranked.slice(0, MAX_SHOWN_REGULARS)
}

/** Whether most of the products are food or drink. */
export function isMostlyFood(products: readonly { name: string; aisle: string }[], language: Language): boolean {
  const aisles = [...new Map(products.map(({ name, aisle }) => [getProductKey(language)({ name }), aisle])).values()]
  return 2 * aisles.filter(aisle => FOOD_AISLES.includes(getBuiltInAisle(aisle))).length > aisles.length
}

/** Returns an aisle's common products and then its other regulars. A regular takes the place of the same common product. */
function fillAisle(aisle: string, language: Language, regulars: ReadonlyMap<string, TileProduct[]>): TileProduct[] {
  const common = (isAisle(aisle) ? listCommonProducts(language, aisle) : []).flatMap(
    name =>
      regulars.get(getProductKey(language)({ name })) ?? {
        name,
        aisle,
        thousandths: QUANTITY_SCALE,
        unit: '',
        shop: ''
      }
  )
  return [...new Set([...common, ...[...regulars.values()].flat()])].filter(
    product => getAisleId(product.aisle) === aisle
  )
}

/**
 * Divides ranked regulars and the common products into sections. Each product is in its aisle, and may also lead.
 * @param isForGroceries if false, food leads only if it was used on this list
 */
export function arrangeTiles(
  regulars: readonly (Regular & TileProduct)[],
  isForGroceries: boolean,
  language: Language
): TileSection[] {
  const established = regulars.filter(({ isNew }) => !isNew)
  const selectLeading = (isWanted: (regular: Regular) => boolean) =>
    established.filter(isWanted).slice(0, MAX_LEADING_REGULARS)
  const leading = selectLeading(({ isFromThisList }) => isForGroceries || isFromThisList)
  const fromOtherLists = selectLeading(({ isFromThisList }) => !isForGroceries && !isFromThisList)

  const regularsByKey = groupBy(regulars, ({ name }) => getProductKey(language)({ name }))
  const toSection = (aisle: string): TileSection => ({
    key: aisle,
    products: fillAisle(aisle, language, regularsByKey)
  })
  const ownAisles = [...new Set(regulars.map(({ aisle }) => getAisleId(aisle)))].filter(isOwnAisleId).sort()
  const allAisles = [...AISLES.slice(0, -1), ...ownAisles, 'other']
  const firstAisles: readonly string[] = isForGroceries ? [] : HARDWARE_AISLES
  const sections: TileSection[] = [
    { key: 'regulars', products: leading },
    ...firstAisles.map(toSection),
    { key: 'otherLists', products: fromOtherLists },
    ...allAisles.filter(aisle => !firstAisles.includes(aisle)).map(toSection)
  ]
  return sections.filter(({ products }) => products.length > 0)
}
