// Recipe sites lay out their ingredients as a table of amounts and names, which is copied with tabs.

import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { isSpoonOrCup } from '../amounts/units.ts'
import { LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from '../markup/text-lines.ts'
import { toHeadingWords } from '../outline/headings.ts'
import { isIngredientsHeading } from './outline.ts'

const ROW = /^([^\t]{0,20})\t ?\p{L}[^\t]*$/u

/** Joins the two columns of a recipe's ingredients into lines. Any other text stays as it is. */
export function joinIngredientColumns(text: string): string {
  if (!text.includes('\t')) return text
  const lines = text.split(LINE_BREAK).map(line => line.slice(0, MAX_QUICK_ENTRY_LINE_LENGTH).trimEnd())
  const amounts = lines.flatMap(line => (line.includes('\t') ? [ROW.exec(line)?.[1]] : []))
  const counted = amounts.filter(amount => /^ ?[\d¼-¾]/.test(amount ?? ''))
  if (amounts.includes(undefined) || 2 * counted.length < amounts.length) return text
  const spoons = counted.filter(amount => isSpoonOrCup(parseNameAndAmount(`${amount} produto`.trim())?.unit ?? ''))
  const isRecipe = spoons.length > 1 || lines.some(line => isIngredientsHeading(toHeadingWords(line)))
  return isRecipe ? text.replace(/^ *\t/gm, '').replace(/\t/g, ' ') : text
}
