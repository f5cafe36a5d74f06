// Decides what is offered again as one thing, and what as two: whatever had two rows.

import type { Language } from '../../i18n/index.ts'
import { toShopsComparisonKey } from '../../model/shops/shop-names.ts'
import { groupBy } from '../../shared/group-by.ts'
import { DAY_MS } from '../../shared/time.ts'
import { getProductKey } from '../product-key.ts'

/** A week's shopping, with its top-ups but without the same weekday of the week before, whatever the hours. */
export const WEEK_MS = 6.5 * DAY_MS

interface Use {
  name: string
  unit: string
  shop: string
  boughtAt: number
}

export interface Offer<U> {
  /** The latest first. */
  uses: [U, ...U[]]
  /** Set if the product is also offered for another shop. */
  isForShop: boolean
}

/**
 * Groups uses by product. A product is offered for a further shop if it had a row for that in the week of its latest use.
 * @param isAlongside whether a use belongs to a row that the list had beside that of the latest
 */
export function groupOffers<U extends Use>(
  uses: readonly U[],
  language: Language | undefined,
  isAlongside: (use: U, ofProduct: readonly U[]) => boolean = () => true
): Offer<U>[] {
  const toShop = ({ shop }: U) => toShopsComparisonKey(shop)
  return Array.from(groupBy(uses, getProductKey(language)).values()).flatMap(group => {
    const all = group.toSorted((a, b) => b.boughtAt - a.boughtAt)
    const latest = all[0] as U
    if (all.every(({ shop }) => shop === latest.shop)) return { uses: all as [U], isForShop: false }
    const recent = all.filter(use => use.boughtAt > latest.boughtAt - WEEK_MS && toShop(use) !== toShop(latest))
    const others = new Set(recent.filter(use => latest.shop && use.shop && isAlongside(use, all)).map(toShop))
    const byShop = groupBy(all, use => (others.has(toShop(use)) ? toShop(use) : ''))
    return Array.from(byShop.values(), shopUses => ({ uses: shopUses as [U, ...U[]], isForShop: others.size > 0 }))
  })
}

/** Returns the key under which an offer counts as listed: its product, and its shop if it is one of several. */
export const toOfferKey = (
  offer: Omit<Use, 'boughtAt'> & { isForShop?: boolean },
  language: Language | undefined
): string => getProductKey(language)(offer) + (offer.isForShop ? `\n@${toShopsComparisonKey(offer.shop)}` : '')

/** Returns the keys of the offers that a row stands for. */
export const listOfferKeys = (row: Omit<Use, 'boughtAt'>, language: Language | undefined): string[] =>
  [false, true].map(isForShop => toOfferKey({ ...row, isForShop }, language))
