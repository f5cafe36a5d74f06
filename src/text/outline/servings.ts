/** Finds the servings that a line of a recipe states. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { OUTLINE_WORDS } from '../words/index.ts'

const COUNT = /\b[1-9]\d{0,2}(?: ?(?:[-–]|to|a) ?\d+)?\b/g
const isServingsWord = (word = ''): boolean => OUTLINE_WORDS.servings.has(foldCaseAndAccents(word))

/** Reads a fact or a heading, such as `Serves 4`, `Para 4 pessoas` or `Ingredients (for 4):`. */
export function findServings(content: string): number | undefined {
  for (const { 0: written, index = 0 } of content.matchAll(COUNT)) {
    const [before, after] = [content.slice(0, index), content.slice(index + written.length)]
    const neighbours = [/(\p{L}+)[:* ]*$/u.exec(before)?.[1], /^ ?(\p{L}+)(?!:.|\p{L}| \d)/u.exec(after)?.[1]]
    const followsLead =
      OUTLINE_WORDS.servingsLeads.has(foldCaseAndAccents(/(\p{L}+) $/u.exec(before)?.[1] ?? '')) &&
      (/^[):* ]*$/.test(after) || OUTLINE_WORDS.servingPieces.has(foldCaseAndAccents(neighbours[1] ?? '')))
    if (followsLead || neighbours.some(isServingsWord)) return Number.parseInt(written, 10)
  }
  return undefined
}

/** Returns whether a heading is a title such as `Pancakes (serves 4)`. */
export const endsInServings = (heading: string): boolean =>
  findServings(/\([^()]*\)$/.exec(heading)?.[0] ?? '') !== undefined
