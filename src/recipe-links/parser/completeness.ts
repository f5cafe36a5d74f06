// Compares the ingredients in a page's markup with the list that the page shows.

import { foldCaseAndAccents } from '../../shared/text.ts'
import { hasAmount } from './unmarked.ts'

const STEM_LENGTH = 5
const LEADING_AMOUNT = /^[\d¼-¾⅐-⅞]/

/** Returns the starts of a text's words, which singular and plural mostly share. */
const listStems = (text: string): string[] =>
  (foldCaseAndAccents(text).match(/\p{L}{3,}/gu) ?? []).map(word =>
    word.replace(/(?<=...)(?:e?[sn]|e)$/, '').slice(0, STEM_LENGTH)
  )

/** Counts the products among lines with amounts. One that is repeated, as in other units, counts once. */
function countProducts(lines: string[]): number {
  // After a list such as "2 leeks", lines such as "Protein 12 g" are nutrition facts.
  const alike = LEADING_AMOUNT.test(lines[0] ?? '') ? lines.filter(line => LEADING_AMOUNT.test(line)) : lines
  return new Set(alike.flatMap(line => listStems(line.replace(/\([^()]*\)|, .*/g, '')).slice(-1))).size
}

/** Returns those of `lines` that share a word with `others`. */
function selectMentioned(lines: string[], others: string[]): string[] {
  const stems = new Set(others.flatMap(listStems))
  return lines.filter(line => listStems(line).some(stem => stems.has(stem)))
}

/** Checks whether the markup has at most half of the page's products, or mostly lacks the amounts that the page has. */
export function isMarkupIncomplete(marked: string[], shown: string[]): boolean {
  const measured = shown.filter(hasAmount)
  // The page's first list may belong to another recipe, such as a sauce. One line may be a placeholder.
  if (marked.length > 1 && selectMentioned(marked, shown).length < 0.75 * marked.length) return false
  if (countProducts(measured) >= 2 * marked.length) return true
  const names = marked.filter(line => !hasAmount(line))
  const isMostlyNames = 2 * (marked.length - names.length) < countProducts(measured)
  return isMostlyNames && 2 * selectMentioned(names, measured).length >= marked.length
}
