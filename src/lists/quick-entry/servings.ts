/** Finds and changes the servings of a recipe in the add field. Runs on the server and in browsers. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { MAX_QUICK_ENTRY_LINES, parseQuickEntryText } from './entries.ts'
import { stripMarkup } from './markup.ts'
import { isRecipeFact } from './recipe-outline.ts'
import { scaleIngredientLine } from './scaling.ts'
import { decodeTextLines, INLINE_BREAK, LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from './text-lines.ts'
import { OUTLINE_WORDS } from './words/index.ts'

export const MAX_SERVINGS = 999

export interface Servings {
  count: number
  /** The line number, from 1. */
  line: number
  /** The line's text before and after the number, or the range that starts with it. */
  before: string
  after: string
}

/** A recipe's text, with what is needed to scale it again without adding up rounding errors. */
export interface ScaledRecipe {
  text: string
  /** Two lines for each scaled line: its original, after the servings for which that was written, and the result. */
  originals: string
}

const COUNT = /\b[1-9]\d{0,2}(?: ?(?:[-–]|to|a) ?\d+)?\b/g
const ORIGINAL = new RegExp(`^([1-9]\\d{0,2}) (.{1,${MAX_QUICK_ENTRY_LINE_LENGTH}})\\r?\\n(.*)`, 'gm')
const isServingsWord = (word = ''): boolean => OUTLINE_WORDS.servings.has(foldCaseAndAccents(word))

/** Finds the first line such as `Serves 4` or `Para 4 pessoas`. */
export function findServings(text: string): Servings | undefined {
  for (const { line, content } of decodeTextLines(stripMarkup(text).text, MAX_QUICK_ENTRY_LINES).lines) {
    if (!isRecipeFact(content)) continue
    for (const { 0: written, index = 0 } of content.matchAll(COUNT)) {
      const [before, after] = [content.slice(0, index), content.slice(index + written.length)]
      const neighbours = [/(\p{L}+)[:* ]*$/u.exec(before)?.[1], /^ ?(\p{L}+)(?![:\p{L}]| \d)/u.exec(after)?.[1]]
      if (neighbours.some(isServingsWord)) return { count: Number.parseInt(written, 10), line, before, after }
    }
  }
  return undefined
}

/**
 * Rewrites a recipe for another number of servings. A line is scaled from its original, unless the user has edited it
 * since. Returns undefined if the text states no servings, or is invalid.
 */
export function changeServings(
  recipe: ScaledRecipe,
  count: number,
  language: 'pt' | 'en' | 'es'
): ScaledRecipe | undefined {
  const plain = stripMarkup(recipe.text).text.split(INLINE_BREAK).join('\n')
  const servings = findServings(plain)
  const parsed = parseQuickEntryText(plain)
  if (!servings || !parsed.ok) return undefined
  const earlier = Array.from(recipe.originals.matchAll(ORIGINAL), ([, base, text = '', shown]) => ({
    base: Number(base),
    text,
    shown
  }))
  const itemLines = new Set(parsed.entries.map(({ line }) => line))
  const originals: string[] = []
  const lines = plain.split(LINE_BREAK).map((shown, index) => {
    const line = index + 1
    if (line === servings.line) return servings.before + count + servings.after
    if (line < servings.line || !itemLines.has(line)) return shown
    // Two lines may have been rounded to the same text, so each original is used once.
    const position = earlier.findIndex(original => original.shown === shown)
    const [{ base, text } = { base: servings.count, text: shown }] = position < 0 ? [] : earlier.splice(position, 1)
    const scaled = scaleIngredientLine(text, count / base, language)
    originals.push(`${base} ${text}`, scaled)
    return scaled
  })
  return { text: lines.join('\n'), originals: originals.join('\n') }
}
