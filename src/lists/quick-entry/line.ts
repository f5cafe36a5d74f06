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
import { type LineParts, splitIntoItems } from './multi-item.ts'
import { extractLeadingShops, type KnownShops, normalizeShopMentions, splitItemAndShops } from './shops.ts'
import { PREPOSITIONS, SHOPPING_VERBS } from './words.ts'

export interface ParsedLine {
  name: string
  thousandths: number
  unit: string
  /** Several are divided by commas; empty: wherever. */
  shop: string
  note: string
  done: boolean
  /** What of it was written; the rest is assumed, and may be filled in from what is known of the name. */
  explicit: { quantity: boolean; unit: boolean; shop: boolean }
  /** From 1. */
  line: number
}

/** A parsed line. `text` is the line without shop and marks, or empty if the name was quoted. */
export type ParsedItem = Omit<ParsedLine, 'note' | 'line'> & { text: string }

/** A character of no alphabet that is not in the text. */
function findUnusedCharacter(text: string): string {
  let code = 0xe000
  while (text.includes(String.fromCharCode(code))) code += 1
  return String.fromCharCode(code)
}

/** Phones type “ and ” for quotes. */
const QUOTED_NAME = /(^|\s)("(?:[^"]|"")+"|[“„][^"“”„]+[“”])(?=[\s,:;=]|$)/

/** A tick alone is no shop's name: at the end of a line it would be read as one. */
const isShop = (text: string): boolean => hasVisibleCharacters(text) && !ONLY_CHECK_MARKS.test(text)

/** `comprar café` is coffee. */
function stripLeadingVerb(text: string): string {
  const [match = '', verb = '', next = ''] = /^(\p{L}+) (?=(\S+))/u.exec(text) ?? []
  return SHOPPING_VERBS.has(foldText(verb)) && !PREPOSITIONS.has(foldText(next)) ? text.slice(match.length) : text
}

/** A line split into its item text and its shops. */
interface SplitLine {
  body: string
  shops: string[]
  done: boolean
  /** A name in quotes, and what stands for it in `body`. */
  quoted: string
  placeholder: string
}

/** A line's own words: no marks before them. */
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
  // A box may stand beside the item, too, with its shop before or after both: `@Lidl: [x] leite`, `~~leite~~ @Lidl`.
  const { text: item, done } = shops.length > 0 ? stripListMarkers(split.item) : { text, done: false }
  if (item === '' && shops.length > 0) return failField('quick.onlyShop')
  return { value: { body: stripLeadingVerb(item), shops, done, quoted, placeholder } }
}

/** One of the things that a line names, or all of it as one. */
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

/** A line without its marks and the number that counts it, on either side of which a box may stand. */
export function stripLinePrefix(content: string, isNumbered: boolean): ReturnType<typeof stripListMarkers> {
  const first = stripListMarkers(content)
  if (!isNumbered) return first
  const { text, done, hasTick } = stripListMarkers(stripNumbering(first.text))
  return { text, done: done || first.done, hasTick: hasTick || first.hasTick }
}

/** One item, with the box to tick that may stand before it. */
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

type MultiItemLine = Omit<LineParts, 'parts'> & { items: ParsedItem[] }

export const NOT_MULTI_ITEM: MultiItemLine = { items: [], isCertain: false, mayBeOne: true }

/**
 * The items of a line that may name several, `leite, pão e ovos`. A shop is that of the item before it, up to the next comma; one
 * that the line begins with is that of all that name none.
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
