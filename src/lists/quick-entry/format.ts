import { stripInvisible } from '../../shared/text.ts'
import { formatRoundTripQuantity, inflectUnit, QUANTITY_SCALE } from '../items/quantity.ts'
import { pickShopSpelling, splitShopNames, toShopsComparisonKey } from '../shops/shop-names.ts'
import { looksLikeNumberedLine } from './bullets-and-checkboxes.ts'
import { parseQuickEntryText } from './entries.ts'
import { type ParsedLine, parseItemLine } from './line.ts'
import { parseQuickEntryHeading } from './shops.ts'

export type ItemToFormatAsText = Omit<ParsedLine, 'explicit' | 'line'>

type LineFields = Omit<ItemToFormatAsText, 'shop' | 'note'>

/** Returns whether a parsed item equals the original, whose unit is compared in its displayed form. */
const isSameItem = (parsed: LineFields, { name, thousandths, unit, done }: LineFields): boolean =>
  parsed.name === name &&
  parsed.thousandths === thousandths &&
  parsed.unit === inflectUnit(thousandths, unit) &&
  parsed.done === done

const clean = (text: string): string => stripInvisible(text).trim()
/** Strips invisible characters, as the parser would. Adopted and old rows may contain them. */
const cleanItem = (item: ItemToFormatAsText): ItemToFormatAsText => ({
  ...item,
  name: clean(item.name),
  shop: clean(item.shop),
  note: clean(item.note)
})

/**
 * Formats a name and amount without quotes if the text parses back to the same item, and otherwise with the name in
 * quotes.
 */
function formatNameAndAmount(
  { name, thousandths, unit }: LineFields,
  language: 'pt' | 'en' | 'es',
  roundTrips: (text: string) => boolean
): string {
  const amount = formatRoundTripQuantity(thousandths, unit, language)
  const candidates =
    thousandths === QUANTITY_SCALE && unit === '' ? [name] : [`${amount} ${name}`, `${name} (${amount})`]
  return candidates.find(roundTrips) ?? `"${name.replace(/"/g, '""')}" (${amount})`
}

/** Formats an item, without its shop and note, as a bulleted line of a plain-text list. */
export function formatItemAsBulletLine(item: ItemToFormatAsText, language: 'pt' | 'en' | 'es'): string {
  const prefix = item.done ? '- [x] ' : '- '
  const roundTrips = (text: string) => {
    const { value } = parseItemLine(prefix + text)
    // Reject text that could parse as a heading or a numbered line, because that depends on the surrounding lines.
    return (
      value !== undefined &&
      !parseQuickEntryHeading(prefix + text) &&
      !looksLikeNumberedLine(text) &&
      !value.explicit.shop &&
      isSameItem(value, item)
    )
  }
  return prefix + formatNameAndAmount(item, language, roundTrips)
}

/** Formats an item, without its note, as quick-entry text that `parseQuickEntryText` parses back to the same item. */
export function formatItemAsQuickEntry(rawItem: ItemToFormatAsText, language: 'pt' | 'en' | 'es'): string {
  const item = cleanItem(rawItem)
  // Each shop gets its own @, because a comma could start another item.
  const shops = splitShopNames(item.shop).map(shop => ` @${shop}`)
  const buildLine = (text: string) => (item.done ? '[x] ' : '') + text + shops.join('')
  const roundTrips = (text: string) => {
    const result = parseQuickEntryText(buildLine(text))
    const [entry, second] = result.ok ? result.entries : []
    return entry !== undefined && !second && isSameItem(entry, item) && entry.shop === item.shop
  }
  return buildLine(formatNameAndAmount(item, language, roundTrips))
}

/** Formats a shop's heading. A name that would be read as a recipe's heading gets an at sign. */
const formatShopHeading = (shop: string): string =>
  parseQuickEntryHeading(`# ${shop}`)?.shop === '' ? `@${shop}:` : `# ${shop}`

/**
 * Formats a list as plain text for sharing, grouped by shop, in the given order. `parseQuickEntryText` parses it back
 * to the same items: a name that would be misread is put in quotes.
 */
export function formatListAsText(items: readonly ItemToFormatAsText[], language: 'pt' | 'en' | 'es'): string {
  // Items without a shop come first, because every line below a heading belongs to that shop.
  const groups = new Map([['', { shop: '', lines: [] as string[] }]])
  // Most items share a few shops, so each key is computed once.
  const keys = new Map<string, string>()
  for (const item of items.map(cleanItem)) {
    const key = keys.get(item.shop) ?? toShopsComparisonKey(item.shop)
    keys.set(item.shop, key)
    const group = groups.get(key) ?? { shop: item.shop, lines: [] }
    groups.set(key, group)
    group.shop = pickShopSpelling(group.shop, item.shop)
    group.lines.push(formatItemAsBulletLine(item, language))
    if (item.note) group.lines.push(...item.note.split('\n').map(line => `  > ${line}`))
  }
  return Array.from(groups.values())
    .filter(({ lines }) => lines.length > 0)
    .map(({ shop, lines }) => [...(shop ? [formatShopHeading(shop)] : []), ...lines].join('\n'))
    .join('\n\n')
}
