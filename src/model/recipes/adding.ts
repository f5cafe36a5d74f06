// What the previews with and without scripts share.

import type { Language } from '../../i18n/languages.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { formatAmounts } from '../amounts/further-amounts.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import { readNeeds } from '../merging/needs.ts'
import { hasAmount, type IncomingItem, type MergeTarget } from '../merging/targets.ts'
import { createRecipeMark } from './marks.ts'

export type IngredientFields = Pick<IncomingItem, 'isIngredient' | 'addsUp'> & { recipes?: string }

/** @param isConfirmed whether the user has seen the ingredient in a preview, with its sum */
export const toIngredientFields = (title: string, hasQuantity: boolean, isConfirmed: boolean): IngredientFields => ({
  recipes: createRecipeMark(title, hasQuantity),
  isIngredient: true,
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
  const { total, isOpenEnded } = readNeeds(row.content)
  const params = { amount: formatAmounts(total.parts, language) }
  if (isOpenEnded) return { key: 'recipe.onTop', params }
  return { key: isListed ? 'recipe.listedSum' : 'recipe.sum', params }
}
