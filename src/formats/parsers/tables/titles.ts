import { POST_V1_ITEM_FIELD_KEYS } from '../../../model/items/fields.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import { findUnitByAlias } from '../../../text/amounts/units.ts'
import { getCurrenciesByName } from '../../../text/prices/money.ts'
import { FIELD_WORDS } from '../../../text/words/index.ts'
import { cacheByVocabulary } from '../../../text/words/vocabulary.ts'
import { COLUMN_TITLES, TIMING_COLUMNS } from '../../column-titles.ts'
import { isUnitWord } from '../cells/amounts.ts'
import { findCurrencyInTitle } from './prices.ts'
import type { ColumnTitle, ImportColumnKind } from './types.ts'

/** Reads what a column's title says about its cells. */

/**
 * The word lists for each meaning. A title of several words has the meaning that comes first here: `Nome do mercado` is a
 * shop, `Store section` an aisle, and `Product code` none of the item's fields.
 */
const TITLE_WORDS = {
  other: ['otherColumns', 'brand', 'size'],
  note: ['note'],
  currency: ['currency'],
  price: ['price', 'budget'],
  aisle: ['aisle', 'category', 'categories'],
  shop: ['shop', 'shops'],
  quantity: ['quantity'],
  total: ['total'],
  unit: ['unit', 'units'],
  done: ['done', 'status', 'have', 'basket'],
  name: ['name', 'product', 'products'],
  description: ['description', 'title', 'goods', 'shopping'],
  need: ['need'],
  count: ['number', 'weight', 'pieces'],
  group: ['type', 'group', 'label', 'area']
} as const
const getTitleFillers = cacheByVocabulary(() =>
  (['fillers', 'qualifiers', 'links', 'each'] as const).flatMap(list => [...FIELD_WORDS[list]])
)

const MAX_TITLE_LENGTH = 60
const MAX_TITLE_WORDS = 6

/** Splits a title into folded words, without numbers: `unitPrice_2` has `unit` and `price`. */
export const splitTitleIntoWords = (title: string): string[] =>
  foldCaseAndAccents(title.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')).match(/\p{L}+/gu) ?? []

/** Titles whose meaning does not follow from their words: those of our exports, and Koffan's. */
const getKindsByPhrase = cacheByVocabulary(
  () =>
    new Map(
      [
        ...Array.from(FIELD_WORDS.listName, title => [title, 'list'] as const),
        ['buy at', 'shop'] as const,
        ['item description', 'note'] as const,
        ['item uncertain', 'unsure'] as const,
        ['list icon', 'nothing'] as const,
        ...Object.values(COLUMN_TITLES).flatMap(titles =>
          (['list', 'template', 'archived', 'number', ...TIMING_COLUMNS, ...POST_V1_ITEM_FIELD_KEYS] as const).map(
            column => [titles[column], column] as const
          )
        )
      ].map(([title, kind]): [string, ImportColumnKind] => [splitTitleIntoWords(title).join(' '), kind])
    )
)

const WORD_KINDS = Object.keys(TITLE_WORDS) as (keyof typeof TITLE_WORDS)[]
const getKindsByWord = cacheByVocabulary(
  () =>
    new Map(
      WORD_KINDS.flatMap(kind =>
        TITLE_WORDS[kind].flatMap(list => [...FIELD_WORDS[list]]).map(word => [word, kind] as const)
      )
    )
)

/** Returns the meaning of a title's words, of which `unit` is the one that names a unit. */
function combineWords(words: readonly string[], unit?: string, currency?: string): ColumnTitle['kind'] | undefined {
  const kinds = new Set(words.map(word => getKindsByWord().get(word)))
  const kind = WORD_KINDS.find(candidate => kinds.has(candidate))
  const isMoney = kind === 'price' || (currency !== undefined && [undefined, 'unit', 'total'].includes(kind))
  if (isMoney) {
    if (kinds.has('total')) return 'total'
    return unit || kinds.has('unit') || words.some(word => FIELD_WORDS.each.has(word)) ? 'unitPrice' : 'price'
  }
  if (kind === 'quantity' && currency) return 'total'
  // `N.º de unidades`, `Total units`.
  if (kinds.has('unit') && (kind === 'total' || (kind === 'unit' && kinds.has('count')))) return 'quantity'
  // `Item no.`, `Number of items`.
  if (kinds.has('count') && (kind === 'name' || kind === 'need')) return 'count'
  if (kind === 'name' && kinds.has('group')) return 'group'
  return kind ?? (unit ? 'count' : undefined)
}

/** Returns the currency that a title's word names. `Pesos` may be a column of weights. */
const findCurrencyByWord = (word: string): string | undefined =>
  word === 'pesos' ? undefined : getCurrenciesByName().get(word)

/** Returns what a title means, or undefined if none of its words is known. */
export function parseColumnTitle(title: string): ColumnTitle | undefined {
  if (title === '' || title.length > MAX_TITLE_LENGTH) return undefined
  const allWords = splitTitleIntoWords(title)
  const currency = findCurrencyInTitle(title) ?? allWords.map(findCurrencyByWord).find(Boolean)
  const words = (currency ? splitTitleIntoWords(title.replace(currency, ' ')) : allWords).filter(
    word => !findCurrencyByWord(word)
  )
  const phraseKind = getKindsByPhrase().get(words.join(' '))
  if (phraseKind) return { kind: phraseKind, isCertain: true, currency }
  if (words.length > MAX_TITLE_WORDS) return undefined
  if (words.length === 0 || title.length === 1) {
    const kind = currency ? 'price' : title === '#' ? 'count' : /^[x✓✔✅☑]\ufe0f?$/i.test(title) ? 'done' : undefined
    return kind && { kind, isCertain: !/\d/.test(title), currency }
  }
  const units = words.filter(word => !getKindsByWord().has(word) && isUnitWord(word))
  // `Quantidade (kg/un)` leaves the unit open.
  const hasOneUnit =
    units.length === 1 && !(title.includes('/') && words.some(word => getKindsByWord().get(word) === 'unit'))
  const unit = hasOneUnit ? findUnitInTitle(title, units[0] as string) : undefined
  const kind = combineWords(words, unit, currency)
  if (!kind) return undefined
  const remark = new Set(splitTitleIntoWords(/[([].*/.exec(title)?.[0] ?? ''))
  const isKnown = (word: string) =>
    getKindsByWord().has(word) || getTitleFillers().includes(word) || units.includes(word) || remark.has(word)
  const hasOwnWord = words.some(word => getKindsByWord().has(word) && !remark.has(word))
  return { kind, isCertain: hasOwnWord && words.every(isKnown) && !/^\d/.test(title), unit, currency }
}

/** Returns a unit as the title spells it, with the number that a price is for: `100 g` of `Preço/100g`. */
function findUnitInTitle(title: string, folded: string): string {
  const [, number, word = folded] =
    [...title.matchAll(/(\d+)? ?(\p{L}+)/gu)].find(([, , text = '']) => foldCaseAndAccents(text) === folded) ?? []
  const unit = findUnitByAlias(word) ?? word.toLowerCase()
  return number ? `${number} ${unit}` : unit
}
