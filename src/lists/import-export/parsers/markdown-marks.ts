import { getTranslatorForLanguage, type Language, SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'
import { AISLES } from '../../aisles/aisle.ts'
import { formatAisle } from '../../aisles/labels.ts'
import { formatQuantity, parseQuantityToThousandths } from '../../amounts/quantity.ts'
import { isCurrencyCode } from '../../prices/locale-currency.ts'
import type { ParsedLine } from '../../quick-entry/line.ts'
import type { ListData } from '../types.ts'

/** Writes and parses the escapes and italic marks with which Markdown holds what a typed line cannot. */

/** Strips Markdown from a heading: enclosing bold markers and backslash escapes. */
export const unescapeMarkdownHeading = (text: string): string =>
  (/^\*\*([^*]+)\*\*$/.exec(text)?.[1] ?? text).trim().replace(/\\([!-/:-@[-`{-~])/g, '$1')

export const escapeMarkdownHeading = (text: string): string => text.replace(/\\(?=[!-/:-@[-`{-~])|[*]|#$/g, '\\$&')

const WORD_JOINER = '\u2060'
const MARKUP_OPENER = /<(?=[A-Za-z/!?])|\](?=[(:])/g

/**
 * Breaks up HTML tags, links and images with an invisible character, so that a viewer shows them as text. A backslash or
 * an entity would be ambiguous, because both are literal in existing exports. Every import drops this character.
 */
export const escapeMarkup = (text: string): string => text.replace(MARKUP_OPENER, `$&${WORD_JOINER}`)

type ListMarks = Partial<Pick<ListData, 'isTemplate' | 'currency'>>

/** Returns the lines below a list's name that mark it as a template, and name its currency. */
export const formatListMarks = ({ isTemplate, currency }: ListMarks, language: Language): string[] => [
  ...(isTemplate ? [`*${getTranslatorForLanguage(language)('file.column.template')}*`] : []),
  ...(currency ? [`*${getTranslatorForLanguage(language)('file.pricesIn', { currency })}*`] : [])
]

/** Returns what a line of `formatListMarks` sets, or undefined for any other line. */
export function parseListMark(line: string): ListMarks | undefined {
  const mark = line.trim()
  if (!mark.endsWith('*')) return undefined
  const currency = mark.slice(-4, -1)
  const marks = isCurrencyCode(currency) ? { currency } : { isTemplate: true }
  return SUPPORTED_LANGUAGES.some(language => formatListMarks(marks, language).includes(mark)) ? marks : undefined
}

/** `pricePer` is only for an item without a price. */
export type ItemMarks = Pick<ParsedLine, 'aisle' | 'pricePer'>

/**
 * Formats the end of an item's line: ` — *Talho*`. No name ends that way, because one with emphasis is written in quotes
 * and followed by its amount.
 */
export const formatItemMarks = ({ aisle, pricePer }: ItemMarks, language: Language): string =>
  (pricePer ? ` — *?/${formatQuantity(pricePer, language)}*` : '') +
  (aisle ? ` — *${formatAisle(aisle, language)}*` : '')

const AISLES_BY_NAME = new Map(
  SUPPORTED_LANGUAGES.flatMap(language => AISLES.map(aisle => [formatAisle(aisle, language), aisle] as const))
)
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
