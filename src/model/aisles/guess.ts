// Guesses an item's aisle from its name. resources/aisles/README.md describes the rules.

import { type Language, PARSER_LANGUAGES } from '../../i18n/languages.ts'
import type { Aisle } from './aisle.ts'
import { getGrammar } from './grammar.ts'
import { getLexicon, type Modifier } from './lexicon.ts'
import { listLexiconLanguages } from './lexicon-files.ts'
import { divideIntoPhrases, findSimilarStems, type Phrase, type StemmedWord, stemWords } from './phrases.ts'
import { normalizeForLexicon, splitIntoTokens, toWords } from './words.ts'

/** Only this many words of a name are read, which bounds the time of a guess. */
const MAX_TOKENS = 24
const MAX_TYPOS = 2

export const NON_FOOD: readonly Aisle[] = ['household', 'personal-care', 'baby', 'pets', 'other']
/** The aisles whose products also name the flavour or the filling of others. */
const INGREDIENTS: readonly Aisle[] = ['produce', 'meat', 'fish']
/** The aisles whose products are in the pantry when they come in a tin or a jar. */
const PRESERVABLE: readonly Aisle[] = [...INGREDIENTS, 'deli', 'frozen']

/** The aisles whose brands stand for the product, so that the words after them are flavours: `Magnum Almond`. */
const PRODUCT_BRANDS: readonly Aisle[] = ['frozen', 'snacks']

/** One language's interpretation of a name. */
export interface Reading {
  aisle: Aisle | undefined
  /** The number of words that the language does not know. */
  unknownCount: number
  phrases: readonly Phrase[]
  modifiers: ReadonlyMap<Modifier, string>
}

interface Head {
  phrase: Phrase
  aisle: Aisle
  /** False if an unknown word stands where the head noun would be. */
  isCertain: boolean
}

/** Splits phrases into the name proper and the remarks that follow it. */
function splitAtAsides(phrases: readonly Phrase[]): Phrase[][] {
  const parts: Phrase[][] = []
  for (const phrase of phrases) {
    if (parts.length === 0 || phrase.words[0]?.link === 'aside') parts.push([])
    parts.at(-1)?.push(phrase)
  }
  return parts
}

/** Returns the name proper, without its remarks. A part without any meaning is skipped: `Tesco, bananas`. */
export const findNameProper = (phrases: readonly Phrase[]): Phrase[] =>
  splitAtAsides(phrases).find(part => part.some(phrase => !phrase.isNeutral || phrase.product)) ?? []

const isProduct = ({ product, isNeutral }: Phrase): boolean => product !== undefined && !isNeutral

/** Where nouns are joined, a separate one may be a flavour that follows the head: `Joghurt Kirsche`. */
function mayBeFlavour({ product, words }: Phrase, language: Language): boolean {
  const { hasCompounds, flavours } = getGrammar(language)
  if (!hasCompounds || words[0]?.isLastPart) return false
  return INGREDIENTS.some(aisle => aisle === product) || words.every(({ stem }) => flavours.has(stem))
}

/** Orders phrases by how likely each is the head. It comes last in English, but before an `of`. */
function orderHeadFirst(phrases: readonly Phrase[], language: Language): readonly Phrase[] {
  if (!getGrammar(language).isHeadLast) return phrases
  const of = phrases.findLastIndex(({ words }) => words[0]?.link === 'of')
  // In `bar of soap` the product follows.
  return of > 0 && !phrases.slice(of).some(isProduct) ? phrases.slice(0, of).toReversed() : phrases.toReversed()
}

export function findHead(part: readonly Phrase[], language: Language): Head | undefined {
  let isCertain = true
  // A word after a number counts the contents: `9 rolls`.
  const isCounted = (phrase: Phrase) => /^\d+$/.test(part[part.indexOf(phrase) - 1]?.words.at(-1)?.text ?? '')
  const products = part.filter(isProduct)
  for (const phrase of orderHeadFirst(part, language)) {
    if (!phrase.isKnown) isCertain = false
    if (!isProduct(phrase) || (isCounted(phrase) && phrase !== products[0])) continue
    if (mayBeFlavour(phrase, language) && products.some(other => !mayBeFlavour(other, language))) continue
    // In `xarope de limão`, the unknown word is the product.
    if (!isCertain && !getGrammar(language).isHeadLast && phrase.words[0]?.link === 'of') return undefined
    return { phrase, aisle: phrase.product as Aisle, isCertain }
  }
  return undefined
}

/** Combines the head noun with the brand. A brand wins over a word that may be its flavour or its scent. */
function chooseAisle(phrases: readonly Phrase[], language: Language): Aisle | undefined {
  const name = findNameProper(phrases)
  const head = findHead(name, language)
  const brandPhrase = name.find(({ brand, isNeutral, product = brand }) => brand && !isNeutral && product === brand)
  const brand = brandPhrase?.brand
  if (!head) {
    const alone = name.every(({ isKnown }) => isKnown) ? orderHeadFirst(name, language) : []
    return brand ?? alone.find(({ product }) => product)?.product
  }
  const isIngredient = INGREDIENTS.includes(head.aisle)
  if (brand === undefined) return head.isCertain || !isIngredient ? head.aisle : undefined
  const isScent = NON_FOOD.includes(brand) && !NON_FOOD.includes(head.aisle)
  const namesProduct = brandPhrase === name[0] && PRODUCT_BRANDS.includes(brand) && !NON_FOOD.includes(head.aisle)
  const isFlavour = isIngredient || mayBeFlavour(head.phrase, language)
  return isFlavour || isScent || namesProduct || !head.isCertain || brand === 'pets' || brand === 'baby'
    ? brand
    : head.aisle
}

/** Finds the modifiers of a name, with the word before each. Those inside a product are none: `hot dog`. */
function findModifiers(phrases: readonly Phrase[], language: Language): Map<Modifier, string> {
  const { modifiers } = getLexicon(language)
  const found = new Map<Modifier, string>()
  for (const { words, isNeutral } of phrases) {
    if (words.length > 1 && !isNeutral) continue
    for (const { stem, linkText } of words) {
      const modifier = modifiers.get(`${linkText} ${stem}`) ?? modifiers.get(stem)
      if (modifier) found.set(modifier, linkText)
    }
  }
  return found
}

function applyModifiers(aisle: Aisle | undefined, modifiers: ReadonlyMap<Modifier, string>): Aisle | undefined {
  const isIngredient = aisle !== undefined && INGREDIENTS.includes(aisle)
  const isSmallVariety = isIngredient || modifiers.has('frozen')
  if (modifiers.has('pets')) return 'pets'
  // Baby carrots are not for babies.
  if (modifiers.has('baby') && (!isSmallVariety || /^(for|para|fur|fuer)$/.test(modifiers.get('baby') ?? '')))
    return 'baby'
  if (aisle !== undefined && NON_FOOD.includes(aisle)) return aisle
  if (modifiers.has('frozen')) return 'frozen'
  if (modifiers.has('preserved') && aisle !== undefined && PRESERVABLE.includes(aisle)) return 'pantry'
  return modifiers.has('dried') && aisle === 'produce' ? 'pantry' : aisle
}

function interpret(words: readonly StemmedWord[], language: Language): Reading {
  const phrases = divideIntoPhrases(words, language)
  const modifiers = findModifiers(phrases, language)
  return {
    aisle: applyModifiers(chooseAisle(phrases, language), modifiers),
    unknownCount: phrases.filter(({ isKnown }) => !isKnown).length,
    phrases,
    modifiers
  }
}

const tokenize = (name: string): string[] => splitIntoTokens(normalizeForLexicon(name)).slice(0, MAX_TOKENS)

const toStemmedWords = (tokens: readonly string[], language: Language): StemmedWord[] =>
  stemWords(toWords(tokens, language), language)

/** Reads a name with one lexicon, as it is spelled. */
export const readName = (name: string, language: Language): Reading =>
  interpret(toStemmedWords(tokenize(name), language), language)

/** Guesses the aisle of a name with its misspelled words corrected. Returns undefined if the possible corrections disagree. */
function guessWithTypos(
  words: readonly StemmedWord[],
  languages: readonly [Language, ...Language[]]
): Aisle | undefined {
  const [language] = languages
  const unknown = words.filter(({ text }) =>
    languages.every(other => !getLexicon(other).stems.has(getGrammar(other).stem(text)))
  )
  const aisles = unknown
    .slice(0, MAX_TYPOS)
    .flatMap(word =>
      findSimilarStems(word, language).flatMap(
        stem => interpret(words.with(words.indexOf(word), { ...word, stem }), language).aisle ?? []
      )
    )
  return new Set(aisles).size === 1 ? aisles[0] : undefined
}

/**
 * Guesses the aisle of a name; `other` in doubt. The writer's language is preferred, unless another one knows more of
 * the name's words.
 */
export function guessAisle(name: string, writerLanguage: Language, correctsTypos = true): Aisle {
  const languages = listLexiconLanguages(writerLanguage)
  const [language, ...others] = languages
  const tokens = tokenize(name)
  const words = toStemmedWords(tokens, language)
  let best = interpret(words, language)
  if (best.unknownCount === 0) return best.aisle ?? 'other'
  for (const other of others) {
    const reading = interpret(toStemmedWords(tokens, other), other)
    if (reading.aisle && reading.unknownCount === 0) return reading.aisle
    if (reading.aisle && !best.aisle && reading.unknownCount < best.unknownCount) best = reading
  }
  return (correctsTypos ? guessWithTypos(words, languages) : undefined) ?? best.aisle ?? 'other'
}

/** Like `guessAisle`, but a tin that was read as the unit counts too: `2 tins tomatoes` are not fresh. */
export function guessItemAisle({ name, unit }: { name: string; unit?: string | undefined }, language: Language): Aisle {
  const aisle = guessAisle(name, language)
  const isTinned =
    unit &&
    PRESERVABLE.includes(aisle) &&
    listLexiconLanguages(language).some(other => readName(unit, other).modifiers.has('preserved'))
  return isTinned ? 'pantry' : aisle
}

/** Returns the aisle that every parser language guesses, which our Markdown exports need not write. */
export function findImpliedAisle(name: string): Aisle | undefined {
  const [first, ...others] = PARSER_LANGUAGES
  const aisle = guessAisle(name, first)
  return others.every(language => guessAisle(name, language) === aisle) ? aisle : undefined
}
