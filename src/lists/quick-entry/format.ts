import { withoutUnseen } from '../../shared/text.ts'
import { amountForLine, ONE, unitFor } from '../items/quantity.ts'
import { betterSpelled, shopsKey, splitShops } from '../shops/shop-names.ts'
import { readEntries } from './entries.ts'
import { type Entry, readLine } from './line.ts'
import { looksNumbered } from './marks.ts'
import { headingOf } from './shops.ts'

export type TextItem = Omit<Entry, 'said' | 'line'>

type Own = Omit<TextItem, 'shop' | 'note'>

/** Whether an item is read as it was; its unit is written as it is shown. */
const isSame = (read: Own, { name, thousandths, unit, done }: Own): boolean =>
  read.name === name &&
  read.thousandths === thousandths &&
  read.unit === unitFor(thousandths, unit) &&
  read.done === done

const clean = (text: string): string => withoutUnseen(text).trim()
/** Adopted and old rows may hold invisible characters, which the parser would strip. */
const seen = (item: TextItem): TextItem => ({
  ...item,
  name: clean(item.name),
  shop: clean(item.shop),
  note: clean(item.note)
})

/** Writes an item plainly if that reads back as the same item, and otherwise with its name in quotes. */
function written(
  { name, thousandths, unit }: Own,
  language: 'pt' | 'en' | 'es',
  isReadBack: (text: string) => boolean
): string {
  const amount = amountForLine(thousandths, unit, language)
  const plain = thousandths === ONE && unit === '' ? [name] : [`${amount} ${name}`, `${name} (${amount})`]
  return plain.find(isReadBack) ?? `"${name.replace(/"/g, '""')}" (${amount})`
}

/** One item, without its shop and note, as a line of a list that is sent. */
export function lineOf(item: TextItem, language: 'pt' | 'en' | 'es'): string {
  const mark = item.done ? '- [x] ' : '- '
  const isReadBack = (text: string) => {
    const { value } = readLine(mark + text)
    // Whether it is a heading, or a number in front of an item depends on the lines around it.
    return (
      value !== undefined && !headingOf(mark + text) && !looksNumbered(text) && !value.said.shop && isSame(value, item)
    )
  }
  return mark + written(item, language, isReadBack)
}

/** One item, without its note, as it is written into the field: `readEntries` makes the same of it. */
export function asEntry(given: TextItem, language: 'pt' | 'en' | 'es'): string {
  const item = seen(given)
  // Behind a comma another item may begin.
  const shops = splitShops(item.shop).map(shop => ` @${shop}`)
  const lineWith = (text: string) => (item.done ? '[x] ' : '') + text + shops.join('')
  const isReadBack = (text: string) => {
    const read = readEntries(lineWith(text))
    const [entry, second] = read.ok ? read.entries : []
    return entry !== undefined && !second && isSame(entry, item) && entry.shop === item.shop
  }
  return lineWith(written(item, language, isReadBack))
}

/**
 * A list as text to send to somebody, grouped by shop, in the order given. `readEntries` makes the same
 * items of it: a line that would be read as something else has its name in quotes.
 */
export function listAsText(items: readonly TextItem[], language: 'pt' | 'en' | 'es'): string {
  // Without a shop they come first: what follows a heading is of that shop.
  const groups = new Map([['', { shop: '', lines: [] as string[] }]])
  // Most items share a few shops, so each key is made once.
  const keys = new Map<string, string>()
  for (const item of items.map(seen)) {
    const key = keys.get(item.shop) ?? shopsKey(item.shop)
    keys.set(item.shop, key)
    const group = groups.get(key) ?? { shop: item.shop, lines: [] }
    groups.set(key, group)
    group.shop = betterSpelled(group.shop, item.shop)
    group.lines.push(lineOf(item, language))
    if (item.note) group.lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return Array.from(groups.values())
    .filter(({ lines }) => lines.length > 0)
    .map(({ shop, lines }) => [...(shop ? [`# ${shop}`] : []), ...lines].join('\n'))
    .join('\n\n')
}
