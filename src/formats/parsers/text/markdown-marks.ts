import { type Language, PARSER_LANGUAGES, toParserLanguage } from '../../../i18n/languages.ts'
import { formatQuantity } from '../../../model/amounts/quantity.ts'
import { isCurrencyCode } from '../../../model/prices/locale-currency.ts'
import type { ItemMarks } from '../../../text/outline/export-marks.ts'
import { EXPORT_WORDS, formatExportedAisle } from '../../../text/words/exports.ts'
import type { ListData } from '../../types.ts'

/** Writes the escapes and italic marks with which Markdown holds what a typed line cannot, and parses a list's. */

/** In a longer export every aisle is written, because guessing them all would block the server. */
export const MAX_GUESSED_ITEMS = 500

export const escapeMarkdownHeading = (text: string): string => text.replace(/\\(?=[!-/:-@[-`{-~])|[*]|#$/g, '\\$&')

const WORD_JOINER = '\u2060'
const MARKUP_OPENER = /<(?=[A-Za-z/!?])|\](?=[(:])/g

/**
 * Breaks up HTML tags, links and images with an invisible character, so that a viewer shows them as text. A backslash or
 * an entity would be ambiguous, because both are literal in existing exports. Every import drops this character.
 */
export const escapeMarkup = (text: string): string => text.replace(MARKUP_OPENER, `$&${WORD_JOINER}`)

type ListMarks = Partial<Pick<ListData, 'isTemplate' | 'isArchived' | 'currency'>>

/** Returns the lines below a list's name that mark it as a template or as archived, and name its currency. */
export function formatListMarks({ isTemplate, isArchived, currency }: ListMarks, language: Language): string[] {
  const { template, archived, pricesIn } = EXPORT_WORDS[toParserLanguage(language)]
  const marks = [isTemplate && template, isArchived && archived, currency && `${pricesIn} ${currency}`]
  return marks.flatMap(mark => (mark ? `*${mark}*` : []))
}

/** Returns what a line of `formatListMarks` sets, or undefined for any other line. */
export function parseListMark(line: string): ListMarks | undefined {
  const mark = line.trim()
  if (!mark.endsWith('*')) return undefined
  const currency = mark.slice(-4, -1)
  const candidates: ListMarks[] = isCurrencyCode(currency)
    ? [{ currency }]
    : [{ isTemplate: true }, { isArchived: true }]
  return candidates.find(marks => PARSER_LANGUAGES.some(language => formatListMarks(marks, language).includes(mark)))
}

/**
 * Formats the end of an item's line: ` — *Talho*`. No name ends that way, because one with emphasis is written in quotes
 * and followed by its amount.
 */
export const formatItemMarks = ({ aisle, pricePer }: ItemMarks, language: Language): string =>
  (pricePer ? ` — *?/${formatQuantity(pricePer, language)}*` : '') +
  (aisle ? ` — *${formatExportedAisle(aisle, language)}*` : '')
