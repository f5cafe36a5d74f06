import { stripInvisible } from '../../shared/text.ts'
import { formatParsableAmount, inflectUnit, QUANTITY_SCALE } from '../items/quantity.ts'
import { pickShopSpelling, shopsKey, splitShops } from '../shops/shop-names.ts'
import { parseQuickEntryText } from './entries.ts'
import { type ParsedLine, parseItemLine } from './line.ts'
import { looksNumbered } from './marks.ts'
import { parseHeading } from './shops.ts'

export type TextItem = Omit<ParsedLine, 'explicit' | 'line'>

type LineFields = Omit<TextItem, 'shop' | 'note'>

/** Whether an item is read as it was; its unit is written as it is shown. */
const isSameItem = (parsed: LineFields, { name, thousandths, unit, done }: LineFields): boolean =>
  parsed.name === name &&
  parsed.thousandths === thousandths &&
  parsed.unit === inflectUnit(thousandths, unit) &&
  parsed.done === done

const clean = (text: string): string => stripInvisible(text).trim()
/** Adopted and old rows may hold invisible characters, which the parser would strip. */
const cleanItem = (item: TextItem): TextItem => ({
  ...item,
  name: clean(item.name),
  shop: clean(item.shop),
  note: clean(item.note)
})

/** Writes an item plainly if that reads back as the same item, and otherwise with its name in quotes. */
function formatNameAndAmount(
  { name, thousandths, unit }: LineFields,
  language: 'pt' | 'en' | 'es',
  roundTrips: (text: string) => boolean
): string {
  const amount = formatParsableAmount(thousandths, unit, language)
  const candidates =
    thousandths === QUANTITY_SCALE && unit === '' ? [name] : [`${amount} ${name}`, `${name} (${amount})`]
  return candidates.find(roundTrips) ?? `"${name.replace(/"/g, '""')}" (${amount})`
}

/** One item, without its shop and note, as a line of a list that is sent. */
export function formatItemLine(item: TextItem, language: 'pt' | 'en' | 'es'): string {
  const prefix = item.done ? '- [x] ' : '- '
  const roundTrips = (text: string) => {
    const { value } = parseItemLine(prefix + text)
    // Whether it is a heading, or a number in front of an item depends on the lines around it.
    return (
      value !== undefined &&
      !parseHeading(prefix + text) &&
      !looksNumbered(text) &&
      !value.explicit.shop &&
      isSameItem(value, item)
    )
  }
  return prefix + formatNameAndAmount(item, language, roundTrips)
}

/** One item, without its note, as it is written into the field: `readEntries` makes the same of it. */
export function formatQuickEntry(rawItem: TextItem, language: 'pt' | 'en' | 'es'): string {
  const item = cleanItem(rawItem)
  // Behind a comma another item may begin.
  const shops = splitShops(item.shop).map(shop => ` @${shop}`)
  const buildLine = (text: string) => (item.done ? '[x] ' : '') + text + shops.join('')
  const roundTrips = (text: string) => {
    const result = parseQuickEntryText(buildLine(text))
    const [entry, second] = result.ok ? result.entries : []
    return entry !== undefined && !second && isSameItem(entry, item) && entry.shop === item.shop
  }
  return buildLine(formatNameAndAmount(item, language, roundTrips))
}

/**
 * A list as text to send to somebody, grouped by shop, in the order given. `readEntries` makes the same
 * items of it: a line that would be read as something else has its name in quotes.
 */
export function formatListAsText(items: readonly TextItem[], language: 'pt' | 'en' | 'es'): string {
  // Without a shop they come first: what follows a heading is of that shop.
  const groups = new Map([['', { shop: '', lines: [] as string[] }]])
  // Most items share a few shops, so each key is made once.
  const keys = new Map<string, string>()
  for (const item of items.map(cleanItem)) {
    const key = keys.get(item.shop) ?? shopsKey(item.shop)
    keys.set(item.shop, key)
    const group = groups.get(key) ?? { shop: item.shop, lines: [] }
    groups.set(key, group)
    group.shop = pickShopSpelling(group.shop, item.shop)
    group.lines.push(formatItemLine(item, language))
    if (item.note) group.lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return Array.from(groups.values())
    .filter(({ lines }) => lines.length > 0)
    .map(({ shop, lines }) => [...(shop ? [`# ${shop}`] : []), ...lines].join('\n'))
    .join('\n\n')
}
