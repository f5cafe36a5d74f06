// Predicts what an addition does with each item of a text (src/lists/items/add/complete.ts and merge.ts).

import { toUnitGroupKey } from '../../../src/lists/amounts/units.ts'
import type { PreviewResponse } from '../../../src/lists/items/preview-format.ts'
import { toDistinctFormKey } from '../../../src/lists/names/distinct-forms.ts'
import type { ParsedLine } from '../../../src/lists/quick-entry/line.ts'
import { toShopsComparisonKey } from '../../../src/lists/shops/shop-names.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { readDisplayedItem } from '../list/item-rows.ts'

export interface PreviewItem {
  entry: ParsedLine
  /** Identifies the item while the text around it is edited. */
  key: string
  /** The shop that it will have, which the text need not name. */
  shop: string
  isListed: boolean
}

/** What only the server knows. Here, `listed` has only the items without a row on this page. */
export type OffPageItems = Pick<PreviewResponse, 'listed' | 'remembered'>

const toMergeKey = ({ name, unit }: { name: string; unit: string }): string =>
  `${toDistinctFormKey(name)}\n${toUnitGroupKey(unit)}`

const canMergeShops = (a: string, b: string): boolean =>
  a === '' || b === '' || toShopsComparisonKey(a) === toShopsComparisonKey(b)

export function toPreviewItems(entries: readonly ParsedLine[], { listed, remembered }: OffPageItems): PreviewItem[] {
  const rows = Array.from(document.querySelectorAll('item-list [data-item]:not(.going)'), readDisplayedItem)
  const existing = [...listed.map(item => ({ ...item, isTicked: false })), ...rows].map(item => ({
    ...item,
    mergeKey: toMergeKey(item)
  }))
  const usualShops = new Map(remembered.map(({ name, shop }) => [toDistinctFormKey(name), shop]))
  const viewedShop = document.querySelector<HTMLInputElement>('#quick [name="loja"]')?.value
  const counts = new Map<string, number>()
  return entries.map(entry => {
    const name = foldCaseAndAccents(entry.name)
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    const shop = entry.shop || (viewedShop ?? '')
    const mergeKey = toMergeKey(entry)
    const match = existing.find(item => item.mergeKey === mergeKey && canMergeShops(item.shop, shop))
    return {
      entry,
      key: `${count} ${name}`,
      shop: shop || (match?.shop ?? viewedShop ?? usualShops.get(toDistinctFormKey(entry.name)) ?? ''),
      isListed: match?.isTicked === false && !entry.done
    }
  })
}
