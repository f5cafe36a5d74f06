// What the server's pages and their scripts both need to show and change when an item is wanted.

import { foldCaseAndAccents } from '../../shared/text.ts'
import { findSnoozeEnd, type Snoozes } from '../row/timing.ts'
import { splitShopNames } from '../shops/shop-names.ts'
import { isInShopView } from '../shops/shop-view.ts'

/** The field has an item's id, a kind of wish and its argument: `7:urgent`, `7:tryAt:Aldi`. */
export const TIMING_ACTION = { path: 'quando', field: 'when' } as const

/** Formats the day on which an item comes back, as `Tue 12 Jan`. */
export const formatReturnDate = (time: number, locale: string): string =>
  new Date(time).toLocaleDateString(locale, { weekday: 'short', day: 'numeric', month: 'short' })

/** Returns those of an item's own shops in whose views it is under *Later*. */
export const listLackingShops = (item: Snoozes & { shop: string }, now: number): string[] =>
  item.shopSnoozes === null
    ? []
    : splitShopNames(item.shop).filter(shop => findSnoozeEnd({ ...item, snoozedUntil: null, doneAt: null }, now, shop))

/** Returns the shops at which to try an item that a view did not have. Outside a shop's view, its own shops lacked it. */
export const listOtherShops = (
  shops: readonly string[],
  item: { shop: string },
  viewedShop: string | undefined
): string[] =>
  shops.filter(shop =>
    viewedShop
      ? foldCaseAndAccents(shop) !== foldCaseAndAccents(viewedShop)
      : item.shop === '' || !isInShopView(item, shop)
  )
