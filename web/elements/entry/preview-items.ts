// Completes the items of a preview with what the list and the account know about them.

import type { PreviewResponse } from '../../../src/lists/items/preview-format.ts'
import { toDistinctFormKey } from '../../../src/lists/names/distinct-forms.ts'
import type { ParsedLine } from '../../../src/lists/quick-entry/line.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { readViewedShop } from '../list/viewed-shop.ts'
import { planItems, readListedRows } from './planned-rows.ts'

export interface PreviewItem {
  entry: ParsedLine
  /** Identifies the item while the text around it is edited. */
  key: string
  /** The shop that it will have, which the text need not name. */
  shop: string
  /** What it has to do with the listed rows, if anything. */
  remark: string
}

/** What only the server knows. Here, `listed` has only the items without a row on this page. */
export type OffPageItems = Pick<PreviewResponse, 'listed' | 'remembered'>

export function toPreviewItems(entries: readonly ParsedLine[], { listed, remembered }: OffPageItems): PreviewItem[] {
  const usualShops = new Map(remembered.map(({ name, shop }) => [toDistinctFormKey(name), shop]))
  const counts = new Map<string, number>()
  return planItems(entries, readListedRows(listed)).map(({ row, remark }, index) => {
    const entry = entries[index] as ParsedLine
    const name = foldCaseAndAccents(entry.name)
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    const usualShop = !row.item && readViewedShop() === undefined && usualShops.get(toDistinctFormKey(entry.name))
    return { entry, key: `${count} ${name}`, shop: row.content.shop || usualShop || '', remark }
  })
}
