import { foldCaseAndAccents } from '../../shared/text.ts'
import { splitShopNames } from './shop-names.ts'

/** Whether a shop's view shows an item. Without `viewedShop`, the view is that of the whole list. */
export function isInShopView({ shop }: { shop: string }, viewedShop: string | undefined): boolean {
  if (viewedShop === undefined) return true
  const shops = splitShopNames(shop).map(foldCaseAndAccents)
  return shops.length === 0 || shops.includes(foldCaseAndAccents(viewedShop))
}
