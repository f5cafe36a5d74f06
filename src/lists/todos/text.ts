// Converts between an item's fields and a to-do's summary and description. No text is refused, because one refused
// to-do stops the whole sync in some apps.

import type { Language } from '../../i18n/index.ts'
import {
  formatQuantity,
  formatQuantityWithUnit,
  inflectUnit,
  isValidQuantity,
  parseThousandthsWithUnitHint,
  QUANTITY_SCALE
} from '../../model/amounts/quantity.ts'
import { type Amount, isOnePiece, type NamedAmount } from '../../model/amounts/units.ts'
import { MAX_NOTE_LENGTH } from '../../model/limits.ts'
import { resolveCurrency } from '../../model/prices/currency.ts'
import { isNoteTooLong } from '../../model/row/columns.ts'
import {
  CONTROL_CHARS_REGEX_CLASS,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH,
  normalizeText,
  stripInvisible,
  truncate
} from '../../shared/text.ts'
import { parseItemLine } from '../../text/items/line.ts'
import type { KnownShopNameMap } from '../../text/items/line-options.ts'
import { MAX_QUICK_ENTRY_LINE_LENGTH } from '../../text/markup/text-lines.ts'
import { withVocabulary } from '../../text/words/vocabulary.ts'
import type { NewItem } from '../items/add/types.ts'

export interface SummaryOptions {
  language: Language
  knownShops: KnownShopNameMap
  /** The list's currency; empty if it has none. */
  currency: string
}

const UNSTORABLE_CHARACTERS = new RegExp(`(?![\\n\\t])[${CONTROL_CHARS_REGEX_CLASS}\\ufffe\\uffff]`, 'gu')

/** Replaces the characters that items, iCalendar or XML cannot hold. Adopted rows may have any. */
export const replaceControlCharacters = (text: string): string =>
  text.replace(/\r\n?|[\u2028\u2029]/g, '\n').replace(UNSTORABLE_CHARACTERS, ' ')

export function cleanDescription(text: string): string {
  const cleaned = stripInvisible(replaceControlCharacters(text)).replaceAll('\t', ' ').trim()
  return hasVisibleCharacters(cleaned) ? cleaned : ''
}

export const cleanSummary = (text: string): string => cleanDescription(text).replace(/\s+/g, ' ')

/** Compares cleaned texts. An app may return them in another Unicode form. */
export const isSameText = (a: string, b: string): boolean => a === b || normalizeText(a) === normalizeText(b)

export const toItemNote = (description: string): string =>
  isNoteTooLong(description) ? truncate(description, MAX_NOTE_LENGTH) : description

/** Puts a remark from the summary, as in `garlic, crushed`, above the description. */
export const joinNotes = (remark: string, description: string): string =>
  description.split('\n').includes(remark) ? description : `${remark}\n${description}`.trim()

export const formatSummary = ({ name, thousandths, unit }: NamedAmount, language: Language): string =>
  cleanSummary(
    isOnePiece({ thousandths, unit }) ? name : `${formatQuantityWithUnit(thousandths, unit, language)} ${name}`
  )

/** Takes a text as a name. One that is too long goes into the note as well. */
function toLiteralItem(text: string): NewItem {
  const name = truncate(text, MAX_TEXT_FIELD_LENGTH)
  return { name, thousandths: QUANTITY_SCALE, unit: '', shop: '', note: name === text ? '' : text }
}

/** Reads a cleaned summary as one typed item. A price in another currency than the list's stays in the name. */
export function parseSummary(summary: string, { knownShops, currency, language }: SummaryOptions): NewItem {
  if (summary.length > MAX_QUICK_ENTRY_LINE_LENGTH) return toLiteralItem(summary)
  const parse = (readsPrices: boolean) =>
    withVocabulary(
      language,
      () => parseItemLine(summary, { knownShops, expectedCurrency: currency || undefined, readsPrices }).value
    )
  let parsed = parse(true)
  if (parsed?.currency && currency && resolveCurrency(parsed.currency, currency) !== currency) parsed = parse(false)
  if (!parsed || !isValidQuantity(parsed.thousandths)) return toLiteralItem(summary)
  const { text, note = '', explicit: _explicit, doubt: _doubt, done: _done, ...fields } = parsed
  return { ...fields, note, written: text }
}

/** Splits off a leading amount in the item's own unit, which the parser need not know. */
function splitOffOwnAmount(summary: string, item: Amount, language: Language): (Amount & { rest: string }) | undefined {
  const { unit } = item
  const [number = ''] = summary.split(' ', 1)
  const isSameNumber = number === formatQuantity(item.thousandths, language)
  const thousandths = isSameNumber ? item.thousandths : parseThousandthsWithUnitHint(number, unit)
  if (unit === '' || thousandths === undefined || !isValidQuantity(thousandths)) return undefined
  const prefix = [thousandths, item.thousandths]
    .map(count => `${number} ${inflectUnit(count, unit)} `)
    .find(text => summary.startsWith(text))
  return prefix === undefined ? undefined : { thousandths, unit, rest: summary.slice(prefix.length) }
}

/** Keeps a name whole if only the text around it is new: `2 garlic, crushed`, `19 Crimes red`. */
function parseAroundName(summary: string, name: string, options: SummaryOptions): NewItem {
  const shown = cleanSummary(name)
  const index = ` ${summary} `.lastIndexOf(` ${shown} `)
  if (index < 0) return parseSummary(summary, options)
  const quoted = `"${shown.replaceAll('"', '""')}"`
  const parsed = parseSummary(summary.slice(0, index) + quoted + summary.slice(index + shown.length), options)
  if (parsed.name === shown) return { ...parsed, name }
  const hasOwnNumber = /\d/.test(shown) && parsed.name.includes(quoted) && !parsed.note.includes(quoted)
  return hasOwnNumber ? { ...parsed, name: parsed.name.replace(quoted, () => shown) } : parseSummary(summary, options)
}

/** Reads the edited summary of an item. The parts that the user left alone keep their meaning. */
export function parseEditedSummary(summary: string, item: NamedAmount, options: SummaryOptions): NewItem {
  const parsed = parseAroundName(summary, item.name, options)
  const own = splitOffOwnAmount(summary, item, options.language)
  if (!own) return parsed
  const { rest, ...amount } = own
  if (parsed.unit !== '' && parsed.thousandths === amount.thousandths) return { ...parsed, ...amount }
  const withoutAmount = parseAroundName(rest, item.name, options)
  const hasSecondAmount = withoutAmount.thousandths !== QUANTITY_SCALE || withoutAmount.unit !== ''
  return hasSecondAmount ? parsed : { ...withoutAmount, ...amount }
}
