import { type Language, SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'
import { guessAisle } from '../../aisles/guess.ts'
import { FALLBACK_CURRENCY } from '../../prices/currency.ts'
import { formatItemAsBulletLine } from '../../quick-entry/format.ts'
import { formatItemMarks, formatListMarks } from '../parsers/markdown-marks.ts'
import { escapeMarkdownHeading } from '../parsers/text-headings.ts'
import type { ImportExportItem, ListData } from '../types.ts'

/**
 * Writes lists as Markdown for reading and sharing, with a heading for each list and a subheading for each shop.
 * `../parsers/own-markdown.ts` recognises this exact shape.
 */

const UNTICKED_PREFIX = '- [ ] '
/** In a longer file every aisle is written, because guessing them all would block the server. */
const MAX_GUESSED_ITEMS = 500

export function formatListsAsMarkdown(lists: readonly ListData[], language: Language): string {
  const omitsGuesses = lists.reduce((sum, { items }) => sum + items.length, 0) <= MAX_GUESSED_ITEMS
  return lists.flatMap(list => [...formatListLines(list, language, omitsGuesses), '']).join('\n')
}

/** Returns whether an import in any language gives the item its aisle, which then need not clutter the line. */
const hasGuessableAisle = ({ name, aisle }: ImportExportItem): boolean =>
  SUPPORTED_LANGUAGES.every(language => guessAisle(name, language) === aisle)

const hasPrice = ({ price }: ImportExportItem): boolean => typeof price === 'number'

function formatListLines(list: ListData, language: Language, omitsGuesses: boolean): string[] {
  // Prices are read back only from a list that names its currency.
  const currency = list.currency ?? (list.items.some(hasPrice) ? FALLBACK_CURRENCY : '')
  const lines = [`# ${escapeMarkdownHeading(list.name)}`.trim(), '']
  for (const mark of formatListMarks({ ...list, currency }, language)) lines.push(mark, '')
  let currentShop = ''
  for (const item of list.items) {
    const { shop, note, aisle, pricePer } = item
    if (shop !== currentShop) {
      if (lines.at(-1) !== '') lines.push('')
      // An empty subheading ends the previous shop.
      lines.push(`## ${escapeMarkdownHeading(shop)}`.trim(), '')
      currentShop = shop
    }
    const marks = {
      ...(aisle && !(omitsGuesses && hasGuessableAisle(item)) && { aisle }),
      ...(pricePer && !hasPrice(item) && { pricePer })
    }
    const line = formatItemAsBulletLine({ ...item, currency }, language).replace(/^- (?!\[x\] )/, UNTICKED_PREFIX)
    lines.push(line + formatItemMarks(marks, language))
    if (note) lines.push(`  > ${note.split('\n').join('\n  > ')}`)
  }
  return lines
}
