// When each product was bought on a list, whether for the household or for a dish.

import type { Language } from '../../i18n/index.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { isRecentPurchase } from '../../model/row/recent-purchase.ts'
import { DAY_MS } from '../../shared/time.ts'
import { getProductKey } from '../product-key.ts'
import { omitIngredients, type Purchase } from './purchases.ts'
import { filterByNamePrefix, type ItemSuggestion, toSuggestion } from './service.ts'

/** Before a list has purchases of this age, most of its regulars have been bought only once. It is three weeks to the nearest day. */
const MIN_RECORD_MS = 20.5 * DAY_MS

interface BoughtProduct {
  firstAt: number
  latest: Purchase
  /** The latest that the household has asked for itself. */
  own: Purchase | undefined
}

/** By product key. */
export type BoughtProducts = ReadonlyMap<string, BoughtProduct>

const pickLater = (a: Purchase | undefined, b: Purchase | undefined): Purchase | undefined =>
  a && b && b.doneAt > a.doneAt ? b : (a ?? b)

/** Returns the products of these purchases together with the `known` ones. */
export function indexBoughtProducts(
  purchases: readonly Purchase[],
  language: Language | undefined,
  known: BoughtProducts = new Map()
): BoughtProducts {
  if (purchases.length === 0) return known
  const products = new Map(known)
  for (const purchase of purchases) {
    const key = getProductKey(language)(purchase)
    const { firstAt = Infinity, latest, own } = products.get(key) ?? {}
    products.set(key, {
      firstAt: Math.min(firstAt, purchase.firstAt ?? purchase.doneAt),
      latest: pickLater(latest, purchase) as Purchase,
      own: pickLater(own, omitIngredients([purchase], language)[0])
    })
  }
  return products
}

export const findLastBoughtAt = (
  products: BoughtProducts,
  item: { name: string; unit: string },
  language: Language | undefined
): number | undefined => products.get(getProductKey(language)(item))?.latest.doneAt

/** Returns what adds a product again. A dish's amount is left out, unless its unit tells the product, as a tin does. */
export function toRepeatedItem({ latest, own }: BoughtProduct, language: Language | undefined): ItemSuggestion {
  const toKey = getProductKey(language)
  const plain = { ...latest, thousandths: QUANTITY_SCALE, unit: '' }
  return toSuggestion({ ...(own ?? (toKey(plain) === toKey(latest) ? plain : latest)), boughtAt: latest.doneAt })
}

/** Adds to the regulars that were found the products that begin with the text, and were bought only for dishes. */
export function withIngredients(
  regulars: readonly ItemSuggestion[],
  products: BoughtProducts,
  text: string,
  language: Language | undefined
): ItemSuggestion[] {
  const ingredients = [...products].flatMap(([key, product]) =>
    product.own ? [] : { key, product, name: product.latest.name }
  )
  const matches = filterByNamePrefix(ingredients, text)
  if (matches.length === 0) return [...regulars]
  const found = new Set(regulars.map(getProductKey(language)))
  return [
    ...regulars,
    ...matches.flatMap(({ key, product }) => (found.has(key) ? [] : toRepeatedItem(product, language)))
  ]
}

/** Returns those of a trip's purchases that are their product's first, unless that says nothing about them yet. */
export function selectFirstPurchases<P extends Purchase>(
  trip: readonly P[],
  products: BoughtProducts,
  language: Language | undefined
): Set<P> {
  const hasRecord = [...products.values()].some(({ firstAt }) => firstAt <= Date.now() - MIN_RECORD_MS)
  const first = trip.filter(purchase => {
    const product = products.get(getProductKey(language)(purchase))
    // Two rows of one trip are one purchase.
    return product && isRecentPurchase({ doneAt: product.firstAt }, product.latest.doneAt)
  })
  return new Set(hasRecord && first.length < trip.length ? first : [])
}
