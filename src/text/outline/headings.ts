/** Decides what one heading names, in a text or a table. */

import type { AisleNames } from '../../model/aisles/item-aisle.ts'
import { joinShopNames } from '../../model/shops/shop-names.ts'
import { foldCaseAndAccents, hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { stripBulletsAndCheckboxes, stripMarkdownEmphasis } from '../markup/bullets-and-checkboxes.ts'
import type { HeadingKind } from '../markup/remarks.ts'
import { ITEM_WORDS, OUTLINE_WORDS, toPattern } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import {
  createNamedAisleFinder,
  findAisleByHeading,
  findAislesByHeading,
  isAisleNumber,
  pickOnlyAisle
} from './aisle-names.ts'

/** The level of a heading without hashes. */
const PLAIN_HEADING_LEVEL = 7

interface MarkedHeading {
  /** The text without its marks. */
  text: string
  /** `emphasis` is bold or brackets, which may also be around an item. `none` is for a heading that the layout shows. */
  mark: 'hashes' | 'colon' | 'rule' | 'atSign' | 'emphasis' | 'none'
  /** The number of hashes, PLAIN_HEADING_LEVEL without any, and 0 for a title. */
  level: number
}

export interface Heading extends MarkedHeading {
  kind: HeadingKind
  /** The id. Undefined for a heading of several aisles, such as `Meat & fish`. */
  aisle?: string | undefined
}

export interface PlaceNames {
  /** The account's known shops. A heading that matches one is that shop, even if it also names a built-in aisle. */
  shops?: readonly string[]
  /** The names that the receiving list has given to aisles. They come before those of shops. */
  aisleNames?: AisleNames | undefined
}

export interface KnownPlaces {
  isShop(name: string): boolean
  /** @see createNamedAisleFinder */
  findNamedAisle(text: string): string | undefined
}

export function createKnownShopCheck(shops: Iterable<string>): KnownPlaces['isShop'] {
  const folded = new Set(Array.from(shops, foldCaseAndAccents))
  // A heading may name several: `Lidl, Aldi:`.
  const isKnown = (name: string) => folded.has(foldCaseAndAccents(name))
  return name =>
    name !== '' && name.length <= 2 * MAX_TEXT_FIELD_LENGTH && (isKnown(name) || name.split(',').every(isKnown))
}

/** @param certainShops are shops even if an aisle has their name */
export function createKnownPlaces(
  { shops = [], aisleNames }: PlaceNames = {},
  certainShops: readonly string[] = []
): KnownPlaces {
  const isKnownShop = createKnownShopCheck([...shops, ...certainShops])
  const isCertainShop = createKnownShopCheck(certainShops)
  const findNamedAisle = createNamedAisleFinder(aisleNames)
  return { isShop: name => isKnownShop(name) && (!findNamedAisle(name) || isCertainShop(name)), findNamedAisle }
}

const HASHES = /^(#{1,6})(?:\s+(?:\*\*([^*]+)\*\*|(.+)))?$/
/** Matches `--- Lidl ---`. Two stars are excluded, because they mean bold. */
const RULED = /^(?:[-=*_~–—]{3,}|[-=]{2})([^-=*_~–—"]+)[-=*_~–—]{2,}$/
const EMPHASISED = /^\*\*([^*]+?):?\*\*:?$|^\[([^[\]]{2,})\]$/

export const toUnmarkedHeading = (text: string): MarkedHeading => ({ text, mark: 'none', level: PLAIN_HEADING_LEVEL })
export const toTitle = (heading: MarkedHeading): Heading => ({ ...heading, kind: 'title', level: 0 })
/** Returns whether a heading's marks leave no doubt that it is one. */
export const isExplicit = ({ mark }: MarkedHeading): boolean => mark !== 'emphasis' && mark !== 'none'

/** Parses `## Lidl`, `Lidl:`, `@Lidl @Aldi:`, `--- Lidl ---`, `**Lidl**` or `[Lidl]`. Undefined for any other line. */
export function parseHeadingMarks(content: string): MarkedHeading | undefined {
  if (!/^#|[-:：=*_~–—`\]]$/.test(content)) return undefined
  const [, hashes, bold, label = bold ?? ''] = HASHES.exec(content) ?? []
  if (hashes) return { text: label, mark: 'hashes', level: hashes.length }
  const level = PLAIN_HEADING_LEVEL
  const ruled = RULED.exec(content)?.[1]?.trim() ?? ''
  if (hasVisibleCharacters(ruled)) return { text: ruled, mark: 'rule', level }
  const [, starred, emphasised = starred ?? ''] = EMPHASISED.exec(content) ?? []
  if (/^[^@]*\p{L}/u.test(emphasised)) return { text: emphasised, mark: 'emphasis', level }
  const { text, done } = stripBulletsAndCheckboxes(content)
  const name = /^([^:"]+)[:：]$/.exec(stripMarkdownEmphasis(text))?.[1]?.trim() ?? ''
  if (done || !/\p{L}/u.test(name)) return undefined
  const [before, ...shops] = ` ${name}`.split(/ @(?=[^\s@])/)
  if (shops.length === 0) return { text: name.replace(/\s+/g, ' '), mark: 'colon', level }
  return before === '' ? { text: joinShopNames(shops), mark: 'atSign', level } : undefined
}

export const stripHeadingMarks = (text: string): string =>
  (text.length <= MAX_TEXT_FIELD_LENGTH && parseHeadingMarks(text)?.text) || text

/** Returns the heading `@Padaria:`, which is always a shop's; undefined if the name would not parse back from it. */
export const formatExplicitShopHeading = (shop: string): string | undefined =>
  parseHeadingMarks(`@${shop}:`)?.text === shop ? `@${shop}:` : undefined

/** Returns the folded words of a heading, without symbols, numbers and remarks in brackets. */
export const toHeadingWords = (text: string): string =>
  foldCaseAndAccents(text.replace(/\([^()]*\)|[^\p{L}\p{M}\s]/gu, ''))

const getRecipeSectionRegex = cacheRegex(
  () =>
    `^(?:${toPattern(OUTLINE_WORDS.forThe)} .+|(?:for )?${toPattern(OUTLINE_WORDS.recipeParts)}|(?:\\w+ )?${toPattern(OUTLINE_WORDS.ingredients)}(?: .+)?|` +
    `${toPattern([...OUTLINE_WORDS.servingParts, ...OUTLINE_WORDS.method])})$`
)
const getListTitleRegex = cacheRegex(
  () => `^${toPattern(OUTLINE_WORDS.listTitles)}$|^${toPattern(OUTLINE_WORDS.listTitleStarts)} `
)

export const isListTitle = (text: string): boolean =>
  getListTitleRegex().test(toHeadingWords(text)) && !/^\d|["@:,;]/.test(text)
export const isNameHeader = (text: string): boolean =>
  OUTLINE_WORDS.nameHeaders.has(foldCaseAndAccents(text).replace('_', ' '))

/** A heading is a known place first, then a part of a recipe, then a built-in aisle, and otherwise a label. */
export function classifyHeading(heading: MarkedHeading, places = createKnownPlaces()): Heading {
  const { text, mark } = heading
  if (mark === 'atSign' || places.isShop(text)) return { ...heading, kind: 'shop' }
  const aisle = places.findNamedAisle(text)
  if (aisle) return { ...heading, kind: 'aisle', aisle }
  // The recipe's `Molho` and `Massa` come before the aisles `Molhos` and `Massas`, whose stems they share.
  if (getRecipeSectionRegex().test(toHeadingWords(text)) && !/["@]|[:：]./.test(text))
    return { ...heading, kind: 'section' }
  const aisles = findAislesByHeading(text)
  if (aisles.length > 0 || isAisleNumber(text)) return { ...heading, kind: 'aisle', aisle: pickOnlyAisle(aisles) }
  return { ...heading, kind: 'label' }
}

/** Returns what a text without marks can name, if a shop or an aisle is among its meanings. */
export function classifyPlace(
  text: string,
  places: KnownPlaces
): 'shop' | 'aisle' | 'aisleOrShop' | 'aisleOrProduct' | undefined {
  if (places.isShop(text)) return 'shop'
  // In `2 Timber`, the number is more likely a quantity.
  if (places.findNamedAisle(text)) return /^\W*\d+ +\p{L}/u.test(text) ? 'aisleOrProduct' : 'aisle'
  if (!findAisleByHeading(text)) return undefined
  const words = foldCaseAndAccents(text).split(/\P{L}+/u)
  if (words.some(word => OUTLINE_WORDS.departments.has(word))) return 'aisle'
  if (words.some(word => OUTLINE_WORDS.smallShops.has(word))) return 'aisleOrShop'
  const hasAnd = /[&/]/.test(text) || words.slice(1, -1).some(word => ITEM_WORDS.and.has(word))
  const isCombined = hasAnd && !words.some(word => OUTLINE_WORDS.staples.has(word))
  return isCombined ? 'aisle' : 'aisleOrProduct'
}

export const namesAisle = (text: string, places: KnownPlaces): boolean =>
  Boolean(places.findNamedAisle(text) ?? findAisleByHeading(text))

/** Returns whether an aisle's name is more often a product: `bread`, `queijo`. */
export const isStaple = (text: string): boolean => OUTLINE_WORDS.staples.has(toHeadingWords(text))

export const isOnlyAisle = (text: string, places: KnownPlaces): boolean =>
  isOnlyPlace(text, { ...places, isShop: () => false })

/** Returns whether a text names a shop or an aisle, and no product. */
export const isOnlyPlace = (text: string, places: KnownPlaces): boolean =>
  (classifyPlace(text, places) ?? 'aisleOrProduct') !== 'aisleOrProduct'

/** Matches other applications' "no label" placeholders, in all three languages. */
const NO_LABEL = /^(?:no|sem|sin|nenhuma) .*(?:label|categor|etiqueta|marcador|r[óo]tulo)/i
export const labelToNote = (label: string): string => (NO_LABEL.test(label) ? '' : label)
