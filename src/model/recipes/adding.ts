// What the previews with and without scripts share.

import type { Language } from '../../i18n/languages.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { formatAmounts } from '../amounts/sums.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import { hasAmount, type IncomingItem, type MergeTarget } from '../merging/targets.ts'
import { decodeRow } from '../row/columns.ts'
import { getTotal, hasOpenNeed } from '../row/row.ts'

export type IngredientFields = Pick<IncomingItem, 'dish' | 'addsUp'>

/** @param isConfirmed whether the user has seen the ingredient in a preview, with its sum */
export const toIngredientFields = (title: string, isConfirmed: boolean): IngredientFields => ({
  dish: { title },
  ...(isConfirmed && { addsUp: true })
})

/**
 * Describes the sum that a confirmed ingredient makes with a listed row or with other lines. Undefined if it makes none.
 * @param targets those of all lines of the addition
 */
export function describeSum(
  line: IncomingItem,
  { row, isDuplicate }: MergeTarget<MergeableItem, MergeableItem>,
  targets: readonly MergeTarget<MergeableItem, MergeableItem>[],
  language: Language
): FieldError | undefined {
  const isListed = row.item?.doneAt === null
  const isShared = targets.filter(other => other.row === row).length > 1
  if (!line.addsUp || isDuplicate || !hasAmount(line) || !(isListed || isShared)) return undefined
  const merged = decodeRow(row.content)
  const params = { amount: formatAmounts(getTotal(merged), language) }
  if (hasOpenNeed(merged)) return { key: 'recipe.onTop', params }
  return { key: isListed ? 'recipe.listedSum' : 'recipe.sum', params }
}
