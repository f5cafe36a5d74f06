import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { joinShopNames, splitShopNames } from '../../model/shops/shop-names.ts'
import { createFieldErrorResult, type FieldError, type FieldValidationResult } from '../../shared/field-error.ts'
import {
  foldCaseAndAccents,
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH,
  stripInvisible
} from '../../shared/text.ts'
import { isWeightOrVolume } from '../amounts/units.ts'
import {
  ONLY_CHECK_MARKS_REGEX,
  ONLY_LIST_MARKERS_REGEX,
  type StrippedLine,
  stripBulletsAndCheckboxes,
  stripLineNumbering,
  stripMarkdownEmphasis
} from '../markup/bullets-and-checkboxes.ts'
import { type PriceFields, toPriceFields } from '../prices/fields.ts'
import { fillInCents, joinPrintedThousands } from '../prices/money.ts'
import { extractPrice } from '../prices/prices.ts'
import { ITEM_WORDS } from '../words/index.ts'
import { COMMON_VOCABULARY, withVocabulary } from '../words/vocabulary.ts'
import { parseItemText } from './item-text.ts'
import type { LineParseOptions } from './line-options.ts'
import { type MultiItemLineSplit, splitLineIntoItems } from './multi-item.ts'
import { extractLeadingShops, normalizeShopMentions, splitOffShops } from './shops.ts'

export interface ParsedLine extends PriceFields {
  name: string
  thousandths: number
  unit: string
  /** Comma-separated shop names; empty if the item can be bought anywhere. */
  shop: string
  note: string
  done: boolean
  urgent?: true
  /** Only a table or a file has it. */
  snoozedUntil?: number
  /** The aisle that a heading above the line names. */
  aisle?: string
  /** Which fields the user wrote. The others are defaults, and may be filled in from earlier purchases of the item. */
  explicit: { quantity: boolean; unit: boolean; shop: boolean }
  /** The line number, starting at 1. */
  line: number
}

/** An item parsed from a line. `text` is the line without shop and list markers, or empty if the name was quoted. */
export type ParsedQuickEntryItem = Omit<ParsedLine, 'note' | 'line'> & {
  text: string
  note?: string
  doubt?: FieldError
}

type ItemResult = FieldValidationResult<ParsedQuickEntryItem>

/** Returns a private-use character that does not occur in the text. */
function findUnusedCharacter(text: string): string {
  let code = 0xe000
  while (text.includes(String.fromCharCode(code))) code += 1
  return String.fromCharCode(code)
}

/** Matches a quoted item name, including the curly quotes “ and ” that phones type. */
const QUOTED_NAME = /(^|\s)("(?:[^"]|"")+"|[“„][^"“”„]+[“”])(?=[\s,:;=]|$)/

/**
 * Returns whether a text can be a shop name. A lone check mark cannot, because at the end of a line it would parse as a
 * tick.
 */
const isShop = (text: string): boolean => hasVisibleCharacters(text) && !ONLY_CHECK_MARKS_REGEX.test(text)

/** Strips a leading verb: `comprar café` becomes `café`. */
function stripLeadingVerb(text: string): string {
  const [match = '', verb = '', next = ''] = /^(\p{L}+) (?=(\S+))/u.exec(text) ?? []
  return ITEM_WORDS.verbs.has(foldCaseAndAccents(verb)) && !ITEM_WORDS.prepositions.has(foldCaseAndAccents(next))
    ? text.slice(match.length)
    : text
}

/** A line without list markers and emphasis. In `text`, `placeholder` stands for the quoted name. */
type NormalizedLine = Record<'text' | 'quoted' | 'placeholder', string>

function normalizeLine(line: string, { isOwnFormat }: LineParseOptions): NormalizedLine {
  const placeholder = findUnusedCharacter(line)
  const [, , quoted = ''] = QUOTED_NAME.exec(line) ?? []
  const unquoted = quoted ? line.replace(QUOTED_NAME, `$1${placeholder}`) : line
  const text = joinPrintedThousands(stripMarkdownEmphasis(isOwnFormat ? unquoted : unquoted.normalize()))
    .replace(/\s+/g, ' ')
    .trim()
    // The comma in `14,- Euro` would separate two items.
    .replace(/\d+[.,][-–—]+(?= ?(?:€|eur|chf))/gi, fillInCents)
    // Drops a comma or semicolon at the end.
    .replace(/([^\s,;@]) ?[,;]$/, '$1')
  // Dictation ends a line with a full stop. That of a shop may belong to its name.
  const hasFullStop = !isOwnFormat && text.endsWith('.') && /^[^@]*(?:\p{Ll}{2}|\p{L}{3}| \d+|\))\.$/u.test(text)
  return { text: hasFullStop ? text.slice(0, -1) : text, quoted, placeholder }
}

/** Parses an item and its shops, without looking for a price. */
function parseItem(line: NormalizedLine, options: LineParseOptions, sharedShops: string[]): ItemResult {
  const { quoted, placeholder } = line
  const { knownShops } = options
  const restoreQuoted = (part: string) => part.replace(placeholder, () => quoted)
  const split = splitOffShops(normalizeShopMentions(line.text, knownShops), placeholder, knownShops)
  const shopGroups = split.shops.map(group => splitShopNames(restoreQuoted(group)))
  const hasShops = shopGroups.length > 0 && shopGroups.every(group => group.length > 0 && group.every(isShop))
  const shops = hasShops ? shopGroups.flat() : sharedShops
  // Tick markers may also be on the item text, with the shop before or after: `@Lidl: [x] leite`, `~~leite~~ @Lidl`.
  const { text: item, done } = hasShops ? stripBulletsAndCheckboxes(split.item) : { text: line.text, done: false }
  if (item === '' && hasShops) return createFieldErrorResult('quick.onlyShop')
  // A quotation in a long remark counts towards the length.
  const body = stripLeadingVerb(item.length > MAX_TEXT_FIELD_LENGTH / 2 ? restoreQuoted(item) : item)
  const { name, amount, text, note, doubt } = parseItemText(body, { ...options, placeholder })
  const { thousandths, unit } = amount ?? { thousandths: QUANTITY_SCALE, unit: '' }
  if (note && hasControlCharacters(restoreQuoted(note))) return createFieldErrorResult('field.controlCharacters')
  return validateItemNameAndShop({
    name: stripInvisible(name === placeholder ? quoted.slice(1, -1).replace(/""/g, '"') : restoreQuoted(name)).trim(),
    thousandths,
    unit,
    shop: joinShopNames(shops),
    done,
    explicit: { quantity: amount !== undefined, unit: unit !== '', shop: shops.length > 0 },
    text: quoted === '' ? text : '',
    ...(note && { note: restoreQuoted(note) }),
    ...(doubt && { doubt })
  })
}

const OWN_MONEY = /\d[.,]\d\d (?:€|[A-Z]{3})(?:$|\/| — )/

/** Returns whether an amount before a price is what that buys, and not a size as in `3 Joghurt je 150 g 0,49 €`. */
const isBasisAmount = (number: string | undefined, { unit, explicit }: ParsedQuickEntryItem): boolean =>
  number === undefined || isWeightOrVolume(unit) || (number === '100' && !explicit.quantity)

/**
 * Parses a line, or a part of it, with its price. A price that does not fit the item stays in the name.
 * @param sharedShops the shops of an item that names none
 */
function parsePart(line: NormalizedLine, options: LineParseOptions, sharedShops: string[] = []): ItemResult {
  const { value: priced, error } = extractPrice(line.text, options)
  if (error) return { error }
  const pricedOptions = priced && !OWN_MONEY.test(line.text) ? { ...options, mayBeOwnLine: false } : options
  const item = priced && parseItem({ ...line, text: priced.rest }, pricedOptions, sharedShops).value
  const fields = priced && item && toPriceFields(priced.price, item, priced.rest, options.hasOwnPrice)
  const leading = priced?.price.leadingBasis
  if (leading && !(item && fields && isBasisAmount(leading.number, item)))
    return parsePart(line, { ...options, readsLeadingBasis: false }, sharedShops)
  if (!item || !fields) return parseItem(line, options, sharedShops)
  // A known name must not replace the unit or the pack that the price refers to.
  const needsAmount = item.unit !== '' || (fields.isBasisAssumed && fields.pricePer)
  return { value: { ...item, ...fields, text: needsAmount ? '' : item.text } }
}

export function validateItemNameAndShop<E extends { name: string; shop: string }>(entry: E): FieldValidationResult<E> {
  for (const text of [entry.name, entry.shop]) {
    if (hasControlCharacters(text)) return createFieldErrorResult('field.controlCharacters')
    if (hasMoreCodePointsThan(text, MAX_TEXT_FIELD_LENGTH))
      return createFieldErrorResult('field.tooLong', { max: MAX_TEXT_FIELD_LENGTH })
  }
  return hasVisibleCharacters(entry.name) ? { value: entry } : createFieldErrorResult('field.required')
}

/** Strips a line's list markers and, in a numbered list, its number. A checkbox may come before or after the number. */
export function stripMarkersAndNumbering(content: string, isNumbered: boolean): StrippedLine {
  const first = stripBulletsAndCheckboxes(content)
  if (!isNumbered) return first
  const { text, done, hasTick } = stripBulletsAndCheckboxes(stripLineNumbering(first.text))
  return { text, done: done || first.done, hasTick: hasTick || first.hasTick }
}

/**
 * Matches the bullet and the price of our exports and sent lists, and the aisle that may follow. It tests one line,
 * because a sent list may have no heading, or stand in a longer message.
 */
export const LINE_WITH_OWN_PRICE = /^- .+ \d+[.,]\d\d\s(?:€|[A-Z]{3})(?: — \*[^*]+\*)?\s*$/

/** Parses a line as a single item, including any leading checkbox. */
export function parseItemLine(content: string, options: LineParseOptions = {}): ItemResult {
  if (ONLY_LIST_MARKERS_REGEX.test(content)) return createFieldErrorResult('field.required')
  const { text, done } = stripMarkersAndNumbering(content, options.isNumbered ?? false)
  const hasOwnPrice = LINE_WITH_OWN_PRICE.test(content)
  const mayBeOwnLine =
    content.startsWith('- ') && (options.isInOwnText || options.isOwnFormat || OWN_MONEY.test(content))
  // Our own lines are read alike for every user.
  const parsed = withVocabulary(options.isOwnFormat ? COMMON_VOCABULARY : undefined, () =>
    parsePart(normalizeLine(text, options), { ...options, hasOwnPrice, mayBeOwnLine })
  )
  return parsed.value && done ? { value: { ...parsed.value, done } } : parsed
}

type MultiItemLine = Omit<MultiItemLineSplit, 'parts'> & { items: ParsedQuickEntryItem[] }

export const EMPTY_MULTI_ITEM_RESULT: MultiItemLine = { items: [], isCertain: false, mayBeOne: true }

/**
 * Parses a line that may name several items, such as `leite, pão e ovos`. A shop applies to the item before it and ends
 * at the next comma. A shop at the start of the line applies to all items that name none.
 */
export function parseMultiItemLine(content: string, options: LineParseOptions): MultiItemLine {
  const line = normalizeLine(content, options)
  const { shops: sharedShops, item: rest } = extractLeadingShops(line.text, options.knownShops)
  const split = splitLineIntoItems(rest, options)
  const items = split?.parts.flatMap(text => parsePart({ ...line, text }, options, sharedShops).value ?? []) ?? []
  return split?.parts.length === items.length ? { ...split, items } : EMPTY_MULTI_ITEM_RESULT
}
