/** Parses the escapes and item marks of our Markdown exports, which may be imported or pasted. */

import { AISLES } from '../../model/aisles/aisle.ts'
import { parseQuantityToThousandths } from '../../model/amounts/quantity.ts'
import type { ParsedLine } from '../items/line.ts'
import type { TextLine } from '../markup/text-lines.ts'
import { EXPORT_WORDS, EXPORTED_AISLE_NAMES } from '../words/exports.ts'

/** Strips Markdown from a heading: enclosing bold markers and backslash escapes. */
export const unescapeMarkdownHeading = (text: string): string =>
  (/^\*\*([^*]+)\*\*$/.exec(text)?.[1] ?? text).trim().replace(/\\([!-/:-@[-`{-~])/g, '$1')

/** `pricePer` is only for an item without a price. */
export type ItemMarks = Pick<ParsedLine, 'aisle' | 'pricePer'>

/** The names under which our exports write the built-in aisles. */
export const AISLES_BY_NAME = new Map(
  Object.values(EXPORTED_AISLE_NAMES).flatMap(names => AISLES.map(aisle => [names[aisle], aisle] as const))
)
const LIST_MARKS = Object.values(EXPORT_WORDS).map(
  words => `${words.pricesIn} [A-Z]{3}|${words.template}|${words.archived}`
)
const LIST_MARK = new RegExp(`^\\*(?:${LIST_MARKS.join('|')})\\*`, 'm')
const PRICE_PER_MARK = / — \*\?\/([\d.,]{1,8})\*$/
const AISLE_MARK = / — \*([^*]{1,40})\*$/

/** Splits a line into its item and the marks of `formatItemMarks`. Other italics stay in the text. */
export function splitOffItemMarks(untrimmed: string): { text: string; marks: ItemMarks } {
  const line = untrimmed.trimEnd()
  if (!line.endsWith('*')) return { text: untrimmed, marks: {} }
  const aisle = AISLES_BY_NAME.get(AISLE_MARK.exec(line)?.[1] ?? '')
  const rest = aisle ? line.replace(AISLE_MARK, '') : line
  const pricePer = parseQuantityToThousandths(PRICE_PER_MARK.exec(rest)?.[1] ?? '')
  return {
    text: pricePer ? rest.replace(PRICE_PER_MARK, '') : rest,
    marks: { ...(aisle && { aisle }), ...(pricePer && { pricePer }) }
  }
}

export function parseLineMarks(line: TextLine): TextLine & { marks: ItemMarks } {
  const { text, marks } = splitOffItemMarks(line.content)
  return { ...line, content: text.startsWith('#') ? unescapeMarkdownHeading(text) : text, marks }
}

/** Returns whether a text with an export's shape is certainly one, as it has a list's mark or an aisle. */
export const hasExportMarks = (text: string): boolean =>
  LIST_MARK.test(text) || AISLES_BY_NAME.has(/ — \*([^*]{1,40})\*$/m.exec(text)?.[1] ?? '')
