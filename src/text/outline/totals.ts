/** Recognises the labels of totals. `Total 0% iogurte` and `Colgate Total` are items. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { stripBulletsAndCheckboxes } from '../markup/bullets-and-checkboxes.ts'
import { OUTLINE_WORDS } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'

const getLabelWords = cacheByVocabulary(
  () =>
    new Set([
      ...OUTLINE_WORDS.sums,
      ...OUTLINE_WORDS.costs,
      ...OUTLINE_WORDS.estimates,
      ...OUTLINE_WORDS.footers,
      ...OUTLINE_WORDS.totalQualifiers
    ])
)
const MAX_LABEL_LENGTH = 100

/** Returns a text's folded words, and those of them that no total's label has. */
export function splitTotalLabel(text: string): { words: string[]; others: string[] } {
  const isProduct = text.length > MAX_LABEL_LENGTH || /total \d+ ?%/i.test(text)
  const words = isProduct ? [] : (foldCaseAndAccents(text).match(/\p{L}+/gu) ?? [])
  return { words, others: words.filter(word => !getLabelWords().has(word)) }
}

/** Returns whether a text can only be the label of a total: `Total a pagar`, `**Grand total:**`, `IVA 23%`. */
export function isTotalLabel(
  text: string,
  keyWords = [OUTLINE_WORDS.sums, OUTLINE_WORDS.costs, OUTLINE_WORDS.footers]
): boolean {
  const { words, others } = splitTotalLabel(text)
  return others.length === 0 && words.some(word => keyWords.some(wordSet => wordSet.has(word)))
}

/** Returns whether a line sums up the list. Without an amount, `- Total` is an item and `Total:` a heading. */
export function isTotalLine(line: string): boolean {
  if (
    !isTotalLabel(
      line.replace(/\[x\]/i, ''),
      /\d/.test(line) ? [OUTLINE_WORDS.sums, OUTLINE_WORDS.costs, OUTLINE_WORDS.estimates] : [OUTLINE_WORDS.sums]
    )
  )
    return false
  const { text } = stripBulletsAndCheckboxes(line)
  if (/^\d|[%"@]/.test(text)) return false
  return /\d/.test(text) || ((text === line || text.startsWith('**')) && !/^#|:\**$/.test(text))
}
