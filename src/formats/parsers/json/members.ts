import { CURRENCY_SIGNS } from '../../../model/prices/currency.ts'
import { isCurrencyCode } from '../../../model/prices/locale-currency.ts'
import { memoize } from '../../../shared/memoize.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { getCurrenciesByName } from '../../../text/prices/money.ts'
import { FIELD_WORDS as words } from '../../../text/words/index.ts'
import { cacheByVocabulary } from '../../../text/words/vocabulary.ts'
import { MAX_IMPORT_VALUE_LENGTH } from '../collector.ts'

/** Recognises the members of imported JSON objects by their names, in any language of the vocabulary and any spelling style. */

export type JsonObject = Record<string, unknown>

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
export const filterJsonObjects = (value: unknown): JsonObject[] =>
  Array.isArray(value) ? value.filter(isJsonObject) : []

/** The names of the members with each meaning. If an object has several, the first wins. */
const listMemberNames = () => ({
  name: [...words.name, ...words.product, ...words.title],
  /** Names an item that has no `name`. The Flask application and our account export do so. */
  type: words.type,
  /** Names an item that has no `name`, and is a note otherwise. */
  description: words.description,
  /** Names an item that has no `name`, and is a category otherwise. */
  label: words.label,
  quantity: [...words.quantity, ...words.pieces],
  /** A quantity if it is a number, and otherwise a unit. */
  units: words.units,
  unit: words.unit,
  shop: words.shop,
  aisle: words.aisle,
  category: [...words.category, ...words.group],
  note: words.note,
  brand: words.brand,
  size: [...words.size, ...words.weight],
  done: words.done,
  doneAt: words.doneAt,
  open: words.pending,
  status: words.status,
  /** A plural is the title of a column, but here holds the prices of several shops or days. */
  price: [...words.price].filter(word => !(word.endsWith('s') && words.price.has(word.slice(0, -1)))),
  pricePer: ['price per'],
  total: words.total,
  currency: words.currency,
  /** The text of a Google Keep note without checkboxes. */
  noteText: ['text content'],
  listName: words.listName,
  items: [...words.products, ...words.shopping, ...words.basket, ...words.entries],
  lists: words.lists,
  shops: words.shops,
  categories: words.categories,
  doneItems: words.doneItems,
  envelope: words.envelope,
  unrelated: words.unrelated
})

export type JsonMemberKind = keyof ReturnType<typeof listMemberNames>

const splitName = (name: string): string[] =>
  foldCaseAndAccents(name.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
    .split(/[^a-z0-9]+/)
    .filter(word => word !== '' && !words.links.has(word))

const getMembersByName = cacheByVocabulary(
  () =>
    new Map(
      Object.entries(listMemberNames()).flatMap(([kind, names]) =>
        Array.from(names, (name, rank) => [splitName(name).join(''), { kind: kind as JsonMemberKind, rank }] as const)
      )
    )
)
/** Words that qualify a member without changing its meaning: `estimated_price`, `Nome do mercado`. */
const getQualifiers = cacheByVocabulary(
  () => new Set([...words.qualifiers, ...words.name, ...words.product, ...words.need, ...getCurrenciesByName().keys()])
)
const MAX_NAME_LENGTH = 60

function parseMemberName(key: string): { kind: JsonMemberKind; rank: number } | undefined {
  const parts = splitName(key)
  const core = parts.filter(word => !getQualifiers().has(word))
  // Any `…_section` is a category.
  const last = getMembersByName().get(core.at(-1) ?? '')
  const qualified = getMembersByName().get(core.join('')) ?? (last?.kind === 'category' ? last : undefined)
  return getMembersByName().get(parts.join('')) ?? (qualified && { ...qualified, rank: getMembersByName().size })
}

const MAX_CACHED_MEMBERS = 1000
/** Cached, because a file's items repeat the same few names. */
const getMemberNameParser = cacheByVocabulary(() => memoize(parseMemberName, MAX_CACHED_MEMBERS))

const findMember = (key: string) => (key.length <= MAX_NAME_LENGTH ? getMemberNameParser()(key) : undefined)

export const findJsonMemberKind = (key: string): JsonMemberKind | undefined => findMember(key)?.kind

export type JsonMembers = Partial<Record<JsonMemberKind, unknown>>

/** Returns an object's recognised members by their meaning. Null and empty strings count as missing. */
export function pickJsonMembers(object: unknown): JsonMembers {
  const members: JsonMembers = {}
  const ranks: Partial<Record<JsonMemberKind, number>> = {}
  for (const [key, value] of isJsonObject(object) ? Object.entries(object) : []) {
    const member = value === null || value === '' ? undefined : findMember(key)
    if (!member || member.rank >= (ranks[member.kind] ?? Number.POSITIVE_INFINITY)) continue
    members[member.kind] = value
    ranks[member.kind] = member.rank
  }
  return members
}

/** Returns a string or number as text, the name of an object, and the strings of an array. Empty for anything else. */
export function jsonValueToText(value: unknown): string {
  if (Array.isArray(value)) return jsonValueToText(value.filter(element => typeof element === 'string').join(', '))
  const text = isJsonObject(value) ? pickJsonMembers(value).name : value
  return typeof text === 'string' || typeof text === 'number' ? String(text).slice(0, MAX_IMPORT_VALUE_LENGTH) : ''
}

/** Returns a currency's sign or upper-case code; empty if the value is neither. */
export function parseJsonCurrency(value: unknown): string {
  const text = jsonValueToText(value).trim()
  return [text, text.toUpperCase()].find(form => CURRENCY_SIGNS.includes(form) || isCurrencyCode(form)) ?? ''
}
