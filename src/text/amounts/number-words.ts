/** Reads numbers as dictation writes them. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { ITEM_WORDS } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'

export const getNumbersByWord = cacheByVocabulary(
  () =>
    new Map(
      Array.from(ITEM_WORDS.numbers, entry => entry.split(' ')).map(([word = '', value]) => [word, Number(value)])
    )
)
const MAX_NUMBER_WORDS = 10
export const isArticle = (word = ''): boolean => /^an?$/i.test(word)

/** Adds up the words of a number, each of a lower order than the one before. Returns how many words it has. */
function addUp(words: readonly string[]): { value: number; length: number } {
  let [value, length, limit] = [0, 0, Number.POSITIVE_INFINITY]
  for (;;) {
    const hasAnd = length > 0 && ITEM_WORDS.and.has(words[length] ?? '')
    const hasPoint = length > 0 && /^(?:point|virgula|coma|punto)$/.test(words[length] ?? '')
    const index = length + Number(hasAnd || hasPoint) + Number(hasAnd && isArticle(words[length + 1]))
    const next = getNumbersByWord().get(words[index] ?? '')
    if (next === undefined || (length > 0 && isArticle(words[index]))) return { value, length }
    if (hasPoint) return { value: Number(`${value}.${next}`), length: index + 1 }
    // `two hundred`, `three quarters` and `a half` multiply, but not `two half chickens`.
    const group = value % 1000
    const isFactor = next < 1 ? value * next < 1 : (next === 100 || next === 1000) && group < next
    if (isFactor && group > 0 && !hasAnd) value += group * (next - 1)
    else if (next < limit && (next >= 1 || hasAnd || length === 0)) value += next
    else return { value, length }
    length = index + 1
    limit = next < 1 ? 0 : ([1000, 100, 10].find(order => next > 10 && next % order === 0) ?? 1)
  }
}

/** Parses the spelled-out number that a text starts with: `two hundred and fifty`, `vinte e um`, `a quarter of a`. */
export function parseNumberWords(text: string): { value: number; rest: string } | undefined {
  const [first] = /^[^\d -]+(?=$|[ -])/.exec(text) ?? []
  if (!first || !getNumbersByWord().has(foldCaseAndAccents(first))) return undefined
  const words = text.split(/[ -]/, MAX_NUMBER_WORDS)
  const folded = words.map(foldCaseAndAccents)
  const { value, length } = addUp(folded)
  const rest = text.slice(words.slice(0, length).join(' ').length)
  // `doce huevos` are twelve, unlike `doce de leite` and `quince jelly`.
  if (rest.startsWith('-') || (ITEM_WORDS.falseNumbers.has(folded[0] ?? '') && !folded[1]?.endsWith('s')))
    return undefined
  return { value, rest: (value < 1 ? rest.replace(/^(?: de| of)?(?: an?)? /i, '') : rest).trim() }
}

/** Returns a text with its leading number in digits. */
export function toDigits(text: string): string {
  const number = parseNumberWords(text)
  return number ? `${number.value} ${number.rest}`.trim() : text
}
