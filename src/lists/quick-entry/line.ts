import { type FieldResult, failField } from '../../shared/field-error.ts'
import {
  foldText,
  hasControlCharacters,
  hasVisibleCharacters,
  isLongerThan,
  MAX_TEXT_LENGTH,
  stripInvisible
} from '../../shared/text.ts'
import { QUANTITY_SCALE } from '../items/quantity.ts'
import { joinShops, splitShops } from '../shops/shop-names.ts'
import { parseNameAndAmount } from './amount.ts'
import { ONLY_CHECK_MARKS, ONLY_LIST_MARKERS, stripEmphasis, stripListMarkers, stripNumbering } from './marks.ts'
import { type LineSegments, splitIntoItems } from './multi-item.ts'
import { extractLeadingShops, type KnownShops, normalizeShopMentions, splitItemAndShops } from './shops.ts'
import { PREPOSITIONS, SHOPPING_VERBS } from './words.ts'

export interface ParsedLine {
  name: string
  thousandths: number
  unit: string
  /** Comma-separated shop names; empty if the item can be bought anywhere. */
  shop: string
  note: string
  done: boolean
  /** Which fields the user wrote. The others are defaults, and may be filled in from earlier purchases of the item. */
  explicit: { quantity: boolean; unit: boolean; shop: boolean }
  /** The line number, starting at 1. */
  line: number
}

/** An item parsed from a line. `text` is the line without shop and list markers, or empty if the name was quoted. */
export type ParsedItem = Omit<ParsedLine, 'note' | 'line'> & { text: string }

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
const isShop = (text: string): boolean => hasVisibleCharacters(text) && !ONLY_CHECK_MARKS.test(text)

/** Strips a leading verb: `comprar café` becomes `café`. */
function stripLeadingVerb(text: string): string {
  const [match = '', verb = '', next = ''] = /^(\p{L}+) (?=(\S+))/u.exec(text) ?? []
  return SHOPPING_VERBS.has(foldText(verb)) && !PREPOSITIONS.has(foldText(next)) ? text.slice(match.length) : text
}

/** A line split into its item text and its shops. */
interface SplitLine {
  body: string
  shops: string[]
  done: boolean
  /** The quoted name, which `placeholder` replaces in `body`. */
  quoted: string
  placeholder: string
}

/** A line without list markers and emphasis, with any quoted name replaced by a placeholder. */
type NormalizedLine = Pick<SplitLine, 'quoted' | 'placeholder'> & { text: string }

function normalizeLine(line: string): NormalizedLine {
  const placeholder = findUnusedCharacter(line)
  const [, , quoted = ''] = QUOTED_NAME.exec(line) ?? []
  const text = stripEmphasis(quoted ? line.replace(QUOTED_NAME, `$1${placeholder}`) : line)
    .replace(/\s+/g, ' ')
    .trim()
    // Drops a comma or semicolon at the end.
    .replace(/([^\s,;@]) ?[,;]$/, '$1')
  return { text, quoted, placeholder }
}

/** Splits a line, or a part of it, into item text and shops. */
function splitPart({ text, quoted, placeholder }: NormalizedLine, knownShops: KnownShops): FieldResult<SplitLine> {
  const restoreQuoted = (part: string) => part.split(placeholder).join(quoted)
  const split = splitItemAndShops(normalizeShopMentions(text, knownShops), placeholder, knownShops)
  const shopGroups = split.shops.map(group => splitShops(restoreQuoted(group)))
  const shops = shopGroups.every(group => group.length > 0 && group.every(isShop)) ? shopGroups.flat() : []
  // Tick markers may also be on the item text, with the shop before or after: `@Lidl: [x] leite`, `~~leite~~ @Lidl`.
  const { text: item, done } = shops.length > 0 ? stripListMarkers(split.item) : { text, done: false }
  if (item === '' && shops.length > 0) return failField('quick.onlyShop')
  return { value: { body: stripLeadingVerb(item), shops, done, quoted, placeholder } }
}

/** Parses one item from a whole line, or from one part of a line with several items. */
function parseItem({ body, shops, done, quoted, placeholder }: SplitLine): FieldResult<ParsedItem> {
  const restoreQuoted = (part: string) => part.split(placeholder).join(quoted)
  const parsed = parseNameAndAmount(body, placeholder)
  const { name, thousandths, unit } = parsed ?? { name: body, thousandths: QUANTITY_SCALE, unit: '' }
  return validateNameAndShop({
    name: stripInvisible(name === placeholder ? quoted.slice(1, -1).replace(/""/g, '"') : restoreQuoted(name)).trim(),
    thousandths,
    unit,
    shop: joinShops(shops),
    done,
    explicit: { quantity: parsed !== undefined, unit: unit !== '', shop: shops.length > 0 },
    text: quoted === '' ? body : ''
  })
}

export function validateNameAndShop<E extends { name: string; shop: string }>(entry: E): FieldResult<E> {
  for (const text of [entry.name, entry.shop]) {
    if (hasControlCharacters(text)) return failField('field.controlCharacters')
    if (isLongerThan(text, MAX_TEXT_LENGTH)) return failField('field.tooLong', { max: MAX_TEXT_LENGTH })
  }
  return hasVisibleCharacters(entry.name) ? { value: entry } : failField('field.required')
}

/** Strips a line's list markers and, in a numbered list, its number. A checkbox may come before or after the number. */
export function stripLinePrefix(content: string, isNumbered: boolean): ReturnType<typeof stripListMarkers> {
  const first = stripListMarkers(content)
  if (!isNumbered) return first
  const { text, done, hasTick } = stripListMarkers(stripNumbering(first.text))
  return { text, done: done || first.done, hasTick: hasTick || first.hasTick }
}

/** Parses a line as a single item, including any leading checkbox. */
export function parseItemLine(
  content: string,
  isNumbered = false,
  knownShops: KnownShops = new Map()
): FieldResult<ParsedItem> {
  if (ONLY_LIST_MARKERS.test(content)) return failField('field.required')
  const { text, done } = stripLinePrefix(content, isNumbered)
  const split = splitPart(normalizeLine(text), knownShops)
  if (split.error) return split
  const parsed = parseItem(split.value)
  return parsed.error ? parsed : { value: { ...parsed.value, done: parsed.value.done || done } }
}

type MultiItemLine = Omit<LineSegments, 'parts'> & { items: ParsedItem[] }

export const NOT_MULTI_ITEM: MultiItemLine = { items: [], isCertain: false, mayBeOne: true }

/**
 * Parses a line that may name several items, such as `leite, pão e ovos`. A shop applies to the item before it and ends
 * at the next comma. A shop at the start of the line applies to all items that name none.
 */
export function parseMultiItemLine(content: string, knownShops: KnownShops): MultiItemLine {
  const line = normalizeLine(content)
  const { shops: sharedShops, rest } = extractLeadingShops(normalizeShopMentions(line.text, knownShops), knownShops)
  const { parts, ...flags } = splitIntoItems(rest, knownShops)
  const items = parts.flatMap(text => {
    const { value } = splitPart({ ...line, text }, knownShops)
    return (value && parseItem({ ...value, shops: value.shops.length > 0 ? value.shops : sharedShops }).value) ?? []
  })
  return items.length === parts.length ? { ...flags, items } : NOT_MULTI_ITEM
}
