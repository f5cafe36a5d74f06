import type { FlashActionButton } from '../../../http/response/flash.ts'
import { buildMergeButton } from '../../../http/response/merge-button.ts'
import type { Language } from '../../../i18n/languages.ts'
import { planMergesAmong } from '../../../lists/items/merge-rows.ts'
import type { Item } from '../../../lists/items/service.ts'
import { getProductKey } from '../../../lists/product-key.ts'
import { joinFirstFew } from './add-message.ts'
import type { ListPageView } from './list-view.ts'

/** Builds the offer to merge a page's unticked rows. Other pages are not compared, which bounds the work. */
export function presentMergeOffer(
  base: string,
  items: readonly Item[],
  { groups, isOneShop }: ListPageView,
  inputLanguage: Language
): (FlashActionButton & { names: string }) | undefined {
  const shown = new Set<Item>()
  for (const { rows } of groups) for (const { item } of rows) shown.add(item)
  let merges = [...planMergesAmong([...shown], inputLanguage)]
  if (isOneShop && merges.length > 0) {
    // A row for any shop might otherwise be merged into a row that this shop's view hides.
    const hidden = items.filter(item => item.doneAt === null && !shown.has(item))
    const toKey = getProductKey(inputLanguage)
    const hiddenProducts = new Set(hidden.map(toKey))
    merges = merges.filter(([source, { item }]) => source.shop === item.shop || !hiddenProducts.has(toKey(source)))
  }
  if (merges.length === 0) return undefined
  const ids = merges.map(([{ id }]) => id)
  return { ...buildMergeButton(base, ids), names: joinFirstFew(merges.map(([, { item }]) => item.name)) }
}
