import { type Field, fail } from '../../shared/field-error.ts'
import { fold, hasControl, isLonger, isVisible, MAX_TEXT, withoutUnseen } from '../../shared/text.ts'
import { ONE } from '../items/quantity.ts'
import { joinShops, splitShops } from '../shops/shop-names.ts'
import { readAmount } from './amount.ts'
import { onlyMarks, tickAlone, unmarked, withoutEmphasis, withoutNumber } from './marks.ts'
import { type Parts, partsOf } from './multi-item.ts'
import { divide, type KnownShops, shopsOfAll, withSign } from './shops.ts'
import { prepositions, verbs } from './words.ts'

export interface Entry {
  name: string
  thousandths: number
  unit: string
  /** Several are divided by commas; empty: wherever. */
  shop: string
  note: string
  done: boolean
  /** What of it was written; the rest is assumed, and may be filled in from what is known of the name. */
  said: { quantity: boolean; unit: boolean; shop: boolean }
  /** From 1. */
  line: number
}

/** A parsed line. `text` is the line without shop and marks, or empty if the name was quoted. */
export type Own = Omit<Entry, 'note' | 'line'> & { text: string }

/** A character of no alphabet that is not in the text. */
function unusedIn(text: string): string {
  let code = 0xe000
  while (text.includes(String.fromCharCode(code))) code += 1
  return String.fromCharCode(code)
}

/** Phones type “ and ” for quotes. */
const quotedName = /(^|\s)("(?:[^"]|"")+"|[“„][^"“”„]+[“”])(?=[\s,:;=]|$)/

/** A tick alone is no shop's name: at the end of a line it would be read as one. */
const isShop = (text: string): boolean => isVisible(text) && !tickAlone.test(text)

/** `comprar café` is coffee. */
function withoutVerb(text: string): string {
  const [whole = '', verb = '', next = ''] = /^(\p{L}+) (?=(\S+))/u.exec(text) ?? []
  return verbs.has(fold(verb)) && !prepositions.has(fold(next)) ? text.slice(whole.length) : text
}

/** A line split into its item text and its shops. */
interface Divided {
  body: string
  shops: string[]
  done: boolean
  /** A name in quotes, and what stands for it in `body`. */
  quoted: string
  stand: string
}

/** A line's own words: no marks before them. */
type Plain = Pick<Divided, 'quoted' | 'stand'> & { text: string }

function plainLine(line: string): Plain {
  const stand = unusedIn(line)
  const [, , quoted = ''] = quotedName.exec(line) ?? []
  const text = withoutEmphasis(quoted ? line.replace(quotedName, `$1${stand}`) : line)
    .replace(/\s+/g, ' ')
    .trim()
    // Drops a comma or semicolon at the end.
    .replace(/([^\s,;@]) ?[,;]$/, '$1')
  return { text, quoted, stand }
}

/** Splits a line, or a part of it, into item text and shops. */
function dividePart({ text, quoted, stand }: Plain, known: KnownShops): Field<Divided> {
  const back = (part: string) => part.split(stand).join(quoted)
  const divided = divide(withSign(text, known), stand, known)
  const places = divided.shops.map(place => splitShops(back(place)))
  const shops = places.every(place => place.length > 0 && place.every(isShop)) ? places.flat() : []
  // A box may stand beside the item, too, with its shop before or after both: `@Lidl: [x] leite`, `~~leite~~ @Lidl`.
  const { text: item, done } = shops.length > 0 ? unmarked(divided.item) : { text, done: false }
  if (item === '' && shops.length > 0) return fail('quick.onlyShop')
  return { value: { body: withoutVerb(item), shops, done, quoted, stand } }
}

/** One of the things that a line names, or all of it as one. */
function readItem({ body, shops, done, quoted, stand }: Divided): Field<Own> {
  const back = (part: string) => part.split(stand).join(quoted)
  const read = readAmount(body, stand)
  const { name, thousandths, unit } = read ?? { name: body, thousandths: ONE, unit: '' }
  return checkTexts({
    name: withoutUnseen(name === stand ? quoted.slice(1, -1).replace(/""/g, '"') : back(name)).trim(),
    thousandths,
    unit,
    shop: joinShops(shops),
    done,
    said: { quantity: read !== undefined, unit: unit !== '', shop: shops.length > 0 },
    text: quoted === '' ? body : ''
  })
}

export function checkTexts<E extends { name: string; shop: string }>(entry: E): Field<E> {
  for (const text of [entry.name, entry.shop]) {
    if (hasControl(text)) return fail('field.controlCharacters')
    if (isLonger(text, MAX_TEXT)) return fail('field.tooLong', { max: MAX_TEXT })
  }
  return isVisible(entry.name) ? { value: entry } : fail('field.required')
}

/** A line without its marks and the number that counts it, on either side of which a box may stand. */
export function bare(content: string, isNumbered: boolean): ReturnType<typeof unmarked> {
  const first = unmarked(content)
  if (!isNumbered) return first
  const { text, done, hasTick } = unmarked(withoutNumber(first.text))
  return { text, done: done || first.done, hasTick: hasTick || first.hasTick }
}

/** One item, with the box to tick that may stand before it. */
export function readLine(content: string, isNumbered = false, knownShops: KnownShops = new Map()): Field<Own> {
  if (onlyMarks.test(content)) return fail('field.required')
  const { text, done } = bare(content, isNumbered)
  const divided = dividePart(plainLine(text), knownShops)
  if (divided.error) return divided
  const read = readItem(divided.value)
  return read.error ? read : { value: { ...read.value, done: read.value.done || done } }
}

type Several = Omit<Parts, 'parts'> & { items: Own[] }

export const NOT_SEVERAL: Several = { items: [], isCertain: false, mayBeOne: true }

/**
 * The items of a line that may name several, `leite, pão e ovos`. A shop is that of the item before it, up to the next comma; one
 * that the line begins with is that of all that name none.
 */
export function readSeveral(content: string, knownShops: KnownShops): Several {
  const line = plainLine(content)
  const { shops: all, rest } = shopsOfAll(withSign(line.text, knownShops), knownShops)
  const { parts, ...how } = partsOf(rest, knownShops)
  const items = parts.flatMap(text => {
    const { value } = dividePart({ ...line, text }, knownShops)
    return (value && readItem({ ...value, shops: value.shops.length > 0 ? value.shops : all }).value) ?? []
  })
  return items.length === parts.length ? { ...how, items } : NOT_SEVERAL
}
