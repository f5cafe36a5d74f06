/** Parses the text of the add field, within its limits. */

import { MAX_NOTE_LENGTH } from '../model/limits.ts'
import { FALLBACK_CURRENCY, resolveCurrency } from '../model/prices/currency.ts'
import { isNoteTooLong } from '../model/row/columns.ts'
import type { FieldError } from '../shared/field-error.ts'
import { foldCaseAndAccents, hasControlCharacters, hasVisibleCharacters, truncate } from '../shared/text.ts'
import { validateItemNameAndShop } from './items/line.ts'
import type { LineRemark, OutlineLine } from './markup/remarks.ts'
import { type DecodedText, decodeTextLines, LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from './markup/text-lines.ts'
import { hasExportMarks, parseLineMarks } from './outline/export-marks.ts'
import { findLabelDoubts, findNewShopDoubts, type TrackedHeading } from './outline/heading-tracker.ts'
import { createKnownShopCheck, isExplicit } from './outline/headings.ts'
import { findOwnLayout } from './outline/own-layouts.ts'
import { noteForeignPrice } from './prices/foreign.ts'
import { readText, type TextEntry, type TextReading, type TextReadOptions } from './reader.ts'
import { joinIngredientColumns } from './recipes/columns.ts'
import { stripMarkup } from './strip-markup.ts'
import { mayBeTable } from './table-hint.ts'
import { OUTLINE_WORDS } from './words/index.ts'
import { withVocabulary } from './words/vocabulary.ts'

export const MAX_QUICK_ENTRY_LINES = 200
/** A recipe's title, servings and heading may come on top of that. */
const RECIPE_HEADING_LINES = 3
const MAX_EXCERPT_LENGTH = 80

export interface QuickEntryLineError {
  line: number
  error: FieldError
}

export interface QuickEntryParseOptions extends TextReadOptions {
  maxLines?: number
  /** Set if `expectedCurrency` is the list's. Otherwise, the first price decides. */
  hasCurrency?: boolean
}

interface QuickEntry extends Omit<TextReading, 'headings' | 'asides' | 'invalidLines'> {
  ok: true
  /** The lines that are no items, in their order. */
  outline: OutlineLine[]
  /** Text that belongs to no item, such as chat senders, list titles and column headers. */
  ignored: string[]
}

export type QuickEntryParseResult = QuickEntry | { ok: false; errors: QuickEntryLineError[] }

const createLengthError = (max: number): FieldError => ({ key: 'field.tooLong', params: { max } })

const LINK_OR_SENTENCES = /^\P{L}*(?:https?:\/\/|www\.)\S+$|^!\[|\p{Ll}{2}[.!?] [¿¡]?\p{Lu}/u

/** Returns whether an invalid line names no item. `@Lidl pão` may name one, so the user has to correct it. */
function isHarmless({ text, why }: LineRemark, shops: readonly string[] = []): boolean {
  if (why.key === 'field.required' || !/[\p{L}\p{N}\p{So}]/u.test(text)) return true
  if (why.key !== 'quick.onlyShop') return why.key === 'field.tooLong' && LINK_OR_SENTENCES.test(text)
  const shop = text.slice(text.indexOf('@') + 1)
  return !/\s[\p{Ll}\d]/u.test(shop) || createKnownShopCheck(shops)(shop)
}

const toAside = ({ line = 1, text }: Omit<LineRemark, 'why'>): OutlineLine => ({
  line,
  text: truncate(text.replace(/[\s\p{Cc}]+/gu, ' '), MAX_EXCERPT_LENGTH),
  kind: 'aside'
})

/** Reads the lines with the marks of an export, which a single line and a sent list do not have. */
function readLines(decoded: DecodedText, options: TextReadOptions): TextReading {
  const isLiteral = decoded.lines.length === 1 || findOwnLayout(decoded.lines)?.kind === 'sentList'
  if (isLiteral) return readText(decoded, options, false)
  const lines = decoded.lines.map(parseLineMarks)
  const reading = readText({ ...decoded, lines }, options, false)
  for (const entry of reading.entries) Object.assign(entry, lines.find(({ line }) => line === entry.line)?.marks)
  return reading
}

/** Moves each price in another currency into its note, so that it does not keep the other lines from being added. */
function noteForeignPrices({ entries, doubts }: TextReading, options: QuickEntryParseOptions): void {
  const { expectedCurrency = FALLBACK_CURRENCY, hasCurrency, language = 'en' } = options
  const first = hasCurrency ? undefined : entries.find(({ currency }) => currency)?.currency
  const currency = resolveCurrency(first ?? expectedCurrency, expectedCurrency)
  for (const [index, entry] of entries.entries()) {
    const noted = noteForeignPrice(entry, currency, language)
    if (!noted) continue
    entries[index] = noted
    const doubt = { line: entry.line, text: entry.name, why: { key: 'doubt.js.foreignPrice' } } as const
    const other = doubts.findIndex(({ line, why }) => line === entry.line && why.key === 'doubt.js.priceForEach')
    doubts[other < 0 ? doubts.length : other] = doubt
  }
}

export function findNoteError(note: string): FieldError | undefined {
  if (hasControlCharacters(note.replace(/\n/g, ''))) return { key: 'field.controlCharacters' }
  return isNoteTooLong(note) ? createLengthError(MAX_NOTE_LENGTH) : undefined
}

/** Returns whether a heading had no effect, or may have been meant as an item, as `pão:` may. */
const isIgnored = ({ kind, text, aisle, isUsed }: TrackedHeading): boolean =>
  !isUsed || (kind === 'aisle' && (!aisle || OUTLINE_WORDS.staples.has(foldCaseAndAccents(text))))

type TableReader = (text: string) => TextReading | 'tooManyRows' | undefined

/**
 * Parses typed or pasted text into items. If a line that may name an item is invalid, returns the errors and no items.
 * @param readTable returns the reading of a text that is a table, which only the server can provide
 */
export const parseQuickEntryText = (
  source: string,
  options: QuickEntryParseOptions = {},
  readTable?: TableReader
): QuickEntryParseResult => withVocabulary(options.language, () => parseWithUrgency(source, options, readTable))

/** Removes a separate `!` from the end of a text. `Chips Ahoy!` has none. */
const stripUrgencyMark = (text: string): string => text.replace(/(\S) +!+$/, '$1')

/** Only a single line can make an item urgent, because several are usually pasted. */
function parseWithUrgency(
  source: string,
  options: QuickEntryParseOptions,
  readTable: TableReader | undefined
): QuickEntryParseResult {
  const line = source.trim()
  if (!line.includes(' !') || line.length > MAX_QUICK_ENTRY_LINE_LENGTH || LINE_BREAK.test(line))
    return parseText(source, options, readTable)
  const unmarked = stripUrgencyMark(line)
  const parsed = parseText(unmarked, options, readTable)
  if (!parsed.ok) return parsed
  const mark = (entries: TextEntry[]) =>
    entries.map((entry, index): TextEntry => {
      const isLast = index === entries.length - 1
      const name = isLast ? entry.name : stripUrgencyMark(entry.name)
      return name !== entry.name || (isLast && unmarked !== line) ? { ...entry, name, urgent: true } : entry
    })
  return { ...parsed, entries: mark(parsed.entries), alternatives: mark(parsed.alternatives) }
}

function parseText(
  source: string,
  { maxLines = MAX_QUICK_ENTRY_LINES, ...options }: QuickEntryParseOptions,
  readTable: TableReader | undefined
): QuickEntryParseResult {
  const tooMany: FieldError = { key: 'quick.tooManyLines', params: { max: maxLines } }
  const { text: plain, removed } = stripMarkup(source)
  const text = joinIngredientColumns(plain)
  const rejectExcess = (): QuickEntryParseResult => ({
    ok: false,
    errors: [{ line: decodeTextLines(text, maxLines).excessLine ?? 1, error: tooMany }]
  })
  const decoded = decodeTextLines(text, maxLines + RECIPE_HEADING_LINES)
  if (decoded.excessLine) return rejectExcess()
  const why = createLengthError(MAX_QUICK_ENTRY_LINE_LENGTH)
  const longLines = decoded.longLines.map(({ line, content }) => ({ line, text: content, why }))
  // A long row of a table is an item, whatever its cells contain.
  const isTable = longLines.length > 0 && mayBeTable(text)
  const errors = longLines.filter(long => isTable || !isHarmless(long)).map(({ line }) => ({ line, error: why }))
  if (errors.length > 0) return { ok: false, errors }

  const table = readTable?.(text)
  if (table === 'tooManyRows') return rejectExcess()
  const reading = table ?? readLines(decoded, options)
  const { entries, texts, alternatives, doubts, headings, asides, invalidLines, recipes = [], possibleTitle } = reading
  if (entries.length > maxLines) return rejectExcess()
  const addError = (line: number, error: FieldError | undefined) => error && errors.push({ line, error })
  asides.unshift(...removed.map(toAside))
  for (const { line, notes } of decoded.longLines) asides.push(...notes.map(text => toAside({ line, text })))
  for (const invalid of [...longLines, ...invalidLines]) {
    if (entries.length > 0 && isHarmless(invalid, options.shops)) asides.push(toAside(invalid))
    else addError(invalid.line ?? 1, invalid.why)
  }
  for (const { kind, isUsed, line, text } of headings)
    if (kind === 'shop' && isUsed) addError(line, validateItemNameAndShop({ name: text, shop: '' }).error)
  if (entries.length > 1) noteForeignPrices(reading, options)
  for (const { line, note } of entries) addError(line, findNoteError(note))
  if (entries.length === 0 && errors.length === 0) {
    const lone = headings.find(heading => isExplicit(heading) && !['section', 'aisle'].includes(heading.kind))
    addError(lone?.line ?? 1, { key: lone ? 'quick.onlyShop' : 'field.required' })
  }
  const byLine = (a: { line?: number }, b: { line?: number }) => (a.line ?? 0) - (b.line ?? 0)
  if (errors.length > 0) return { ok: false, errors: errors.sort(byLine) }

  doubts.push(...findLabelDoubts(headings))
  if (!hasExportMarks(text)) doubts.push(...findNewShopDoubts(headings, options.shops))
  const ignored = [...asides, ...headings.filter(isIgnored)].sort(byLine).map(({ text }) => text)
  return {
    ok: true,
    entries,
    texts,
    alternatives,
    ...(recipes.length > 0 && { recipes }),
    ...(possibleTitle && { possibleTitle }),
    doubts: doubts.sort(byLine),
    outline: [...asides, ...headings]
      .sort(byLine)
      .map(({ line, text, kind, endLine }) => ({ line, text, kind, ...(endLine && { endLine }) })),
    ignored: [...new Set(ignored)].filter(hasVisibleCharacters)
  }
}
