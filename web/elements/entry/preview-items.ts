// Completes the items of a preview with what the list and the account know about them.

import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { describeSum, type IngredientFields } from '../../../src/model/recipes/adding.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import type { PreviewResponse } from '../../../src/text/preview-format.ts'
import { isCupboardGood } from '../../../src/text/recipes/staples.ts'
import { getInputLanguage, getPageLanguage, t } from '../../shared/texts.ts'
import { readViewedShop } from '../list/viewed-shop.ts'
import { type PlannedItem, planItems, readListedRows } from './planned-rows.ts'

/** `key` identifies the item while the text around it is edited. */
export type PreviewEntry = ParsedLine & IngredientFields & { key: string }

export interface PreviewItem {
  entry: PreviewEntry
  /** The shop that it will have, which the text need not name. */
  shop: string
  /** What it has to do with the listed rows, if anything. */
  remark: string
  /** Set for an ingredient that stands under *Check the cupboard*. */
  isInCupboard: boolean
}

/** What only the server knows. Here, `listed` has only the items without a row on this page. */
export type OffPageItems = Pick<PreviewResponse, 'listed' | 'remembered'>

export function withKeys(entries: readonly ParsedLine[], hasFixedLine: (line: number) => boolean): PreviewEntry[] {
  const counts = new Map<string, number>()
  return entries.map(entry => {
    const name = hasFixedLine(entry.line) ? `#${entry.line}` : foldCaseAndAccents(entry.name)
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    return { ...entry, key: `${count} ${name}` }
  })
}

/** An ingredient that is left out counts towards no sum. */
export function toPreviewItems(
  entries: readonly PreviewEntry[],
  uncheckedKeys: ReadonlySet<string>,
  { listed, remembered }: OffPageItems
): PreviewItem[] {
  const usualShops = new Map(remembered.map(({ name, shop }) => [toDistinctFormKey(name), shop]))
  const rows = readListedRows(listed)
  const isLeftOut = ({ key, dish }: PreviewEntry) => dish !== undefined && uncheckedKeys.has(key)
  const added = planItems(
    entries.filter(entry => !isLeftOut(entry)),
    rows
  )
  const remaining = [...added]
  const leftOut = planItems(entries.filter(isLeftOut), rows)
  return entries.map(entry => {
    const planned = (isLeftOut(entry) ? leftOut : remaining).shift() as PlannedItem
    const { row } = planned
    const usualShop = !row.item && readViewedShop() === undefined && usualShops.get(toDistinctFormKey(entry.name))
    const shop = row.content.shop || usualShop || ''
    const item = { entry, shop, isInCupboard: entry.dish !== undefined && isCupboardGood(entry, getInputLanguage()) }
    if (isLeftOut(entry)) return { ...item, remark: row.item?.doneAt === null ? t('preview.js.listed') : '' }
    const sum = describeSum(planned.line, planned, added, getPageLanguage())
    return { ...item, remark: sum ? t(sum.key, sum.params) : planned.remark }
  })
}
