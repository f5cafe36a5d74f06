/** Recognises the labels of totals. `Total 0% iogurte` and `Colgate Total` are items. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { stripBulletsAndCheckboxes } from '../markup/bullets-and-checkboxes.ts'
import { OUTLINE_WORDS } from '../words/index.ts'

const { sums, costs, estimates, footers, totalQualifiers } = OUTLINE_WORDS
const LABEL_WORDS = new Set([...sums, ...costs, ...estimates, ...footers, ...totalQualifiers])
const MAX_LABEL_LENGTH = 100

/** Returns a text's folded words, and those of them that no total's label has. */
export function splitTotalLabel(text: string): { words: string[]; others: string[] } {
  const isProduct = text.length > MAX_LABEL_LENGTH || /total \d+ ?%/i.test(text)
  const words = isProduct ? [] : (foldCaseAndAccents(text).match(/\p{L}+/gu) ?? [])
  return { words, others: words.filter(word => !LABEL_WORDS.has(word)) }
}

/** Returns whether a text can only be the label of a total: `Total a pagar`, `**Grand total:**`, `IVA 23%`. */
export function isTotalLabel(text: string, keyWords = [sums, costs, footers]): boolean {
  const { words, others } = splitTotalLabel(text)
  return others.length === 0 && words.some(word => keyWords.some(wordSet => wordSet.has(word)))
}

/** Returns whether a line sums up the list. Without an amount, `- Total` is an item and `Total:` a heading. */
export function isTotalLine(line: string): boolean {
  if (!isTotalLabel(line.replace(/\[x\]/i, ''), /\d/.test(line) ? [sums, costs, estimates] : [sums])) return false
  const { text } = stripBulletsAndCheckboxes(line)
  if (/^\d|[%"@]/.test(text)) return false
  return /\d/.test(text) || ((text === line || text.startsWith('**')) && !/^#|:\**$/.test(text))
}
