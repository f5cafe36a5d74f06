import { isParserLanguage, type Language } from '../../i18n/languages.ts'
import { findImpliedAisle, guessAisle } from '../../model/aisles/guess.ts'
import { getBuiltInAisle } from '../../model/aisles/item-aisle.ts'
import { FALLBACK_CURRENCY } from '../../model/prices/currency.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { formatItemAsBulletLine } from '../../text/exports/format.ts'
import {
  escapeMarkdownHeading,
  escapeMarkup,
  formatItemMarks,
  formatListMarks,
  MAX_GUESSED_ITEMS
} from '../parsers/text/markdown-marks.ts'
import type { ImportExportItem, ListData } from '../types.ts'

/**
 * Writes lists as Markdown for reading and sharing, with a heading for each list and a subheading for each shop.
 * `../parsers/text/own-markdown.ts` recognises this exact shape.
 */

/** Yields the file in small chunks, because each item is parsed back to check its line. */
export function* iterateMarkdownChunks(lists: readonly ListData[], language: Language): Generator<string> {
  const omitsGuesses = lists.reduce((sum, { items }) => sum + items.length, 0) <= MAX_GUESSED_ITEMS
  for (const [index, list] of lists.entries()) {
    if (index > 0) yield '\n'
    for (const line of iterateListLines(list, language, omitsGuesses)) yield `${escapeMarkup(line)}\n`
  }
}

/** Returns whether an import gives the item its aisle, which then need not clutter the line. */
const hasGuessableAisle = ({ name, aisle = '' }: ImportExportItem, language: Language): boolean =>
  findImpliedAisle(name) === getBuiltInAisle(aisle) &&
  (isParserLanguage(language) || guessAisle(name, language) === getBuiltInAisle(aisle))

function* iterateListLines(list: ListData, language: Language, omitsGuesses: boolean): Generator<string> {
  // Prices are read back only from a list that names its currency.
  const currency = list.currency ?? (list.items.some(hasAnyPrice) ? FALLBACK_CURRENCY : '')
  yield* [`# ${escapeMarkdownHeading(list.name)}`.trim(), '']
  for (const mark of formatListMarks({ ...list, currency }, language)) yield* [mark, '']
  let currentShop = ''
  for (const [index, item] of list.items.entries()) {
    const { shop, note, aisle, pricePer } = item
    if (shop !== currentShop) {
      if (index > 0) yield ''
      // An empty subheading ends the previous shop.
      yield* [`## ${escapeMarkdownHeading(shop)}`.trim(), '']
      currentShop = shop
    }
    const marks = {
      ...(aisle && !(omitsGuesses && hasGuessableAisle(item, language)) && { aisle }),
      ...(pricePer && typeof item.price !== 'number' && { pricePer })
    }
    const line = formatItemAsBulletLine({ ...item, currency }, language).replace(/^- (?!\[x\] )/, '- [ ] ')
    yield line + formatItemMarks(marks, language)
    if (note) yield `  > ${note.split('\n').join('\n  > ')}`
  }
}
