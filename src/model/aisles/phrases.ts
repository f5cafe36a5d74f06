// Divides the words of a name into the phrases that a lexicon knows.

import type { Language } from '../../i18n/index.ts'
import type { Aisle } from './aisle.ts'
import { splitCompound } from './compounds.ts'
import { getGrammar } from './grammar.ts'
import { getLexicon } from './lexicon.ts'
import { toPhraseKey, type Word } from './words.ts'

export interface StemmedWord extends Word {
  stem: string
  /** Set for the last part of a compound that was split. */
  isLastPart?: true
}

export interface Phrase {
  words: readonly StemmedWord[]
  product: Aisle | undefined
  brand: Aisle | undefined
  isNeutral: boolean
  /** False for a single word that the lexicon lacks. */
  isKnown: boolean
  icon: string | undefined
}

const MAX_PHRASE_WORDS = 6
/** A shorter word is one letter away from too many others. */
const MIN_TYPO_LENGTH = 5
/**
 * Where nouns are joined, the simple ones are alike: `Regel` is no `Riegel`. A word shorter than this is corrected
 * only to one with the same letters: `Milhc`, `Buter`.
 */
const MIN_OTHER_LETTER_LENGTH = 8

/** Matches sizes, counts and initials, which are neutral unless they are part of a phrase. */
const SIZE_OR_INITIAL = /\d|^.$/

export function stemWords(words: readonly Word[], language: Language): StemmedWord[] {
  const { stem } = getGrammar(language)
  return words.map(({ text, link, linkText }) => ({ text, link, linkText, stem: stem(text) }))
}

/** Finds the compound that was written as several words: `Erdnuss-Butter`. */
function findJoinedEntry(words: readonly StemmedWord[], language: Language) {
  const { hasCompounds, stem } = getGrammar(language)
  if (!hasCompounds || words.slice(1).some(({ link }) => link !== 'none')) return undefined
  return getLexicon(language).entries.get(stem(words.map(({ text }) => text).join('')))
}

export function findPhrase(words: readonly StemmedWord[], language: Language): Phrase | undefined {
  const entry = getLexicon(language).entries.get(toPhraseKey(words, language)) ?? findJoinedEntry(words, language)
  if (!entry) return undefined
  const product = entry.spellings?.get(words.map(({ text }) => text).join(' ')) ?? entry.product
  const icon = product === entry.product ? entry.icon : undefined
  return { words, product, brand: entry.brand, isNeutral: entry.isNeutral === true, isKnown: true, icon }
}

/** Divides words into the longest known phrases, beginning at the head noun's end of the name. */
export function divideIntoPhrases(words: readonly StemmedWord[], language: Language): Phrase[] {
  const { stems } = getLexicon(language)
  const { isHeadLast, hasCompounds, stem } = getGrammar(language)
  // No phrase continues after a comma.
  const mayContinue = ({ stem, linkText }: StemmedWord, isFirst: boolean) =>
    (hasCompounds || stems.has(stem)) && (isFirst || linkText !== ',')
  const phrases: Phrase[] = []
  let rest = words
  while (rest.length > 0) {
    const take = (count: number) => (isHeadLast ? rest.slice(-count) : rest.slice(0, count))
    let phrase: Phrase | undefined
    for (let count = 1; count <= Math.min(rest.length, MAX_PHRASE_WORDS); count++) {
      const candidate = take(count)
      if (!candidate.every((word, index) => mayContinue(word, index === 0))) break
      phrase = findPhrase(candidate, language) ?? phrase
    }
    if (!phrase) {
      const word = take(1)[0] as StemmedWord
      const isSize = SIZE_OR_INITIAL.test(word.text)
      const parts = hasCompounds && !isSize && splitCompound(word.text, language)
      if (parts) {
        const [first, last] = parts
        rest = rest.toSpliced(
          rest.indexOf(word),
          1,
          { ...word, text: first, stem: stem(first) },
          { text: last, stem: stem(last), link: 'none', linkText: '', isLastPart: true }
        )
        continue
      }
      phrase = {
        words: take(1),
        product: undefined,
        brand: undefined,
        isNeutral: isSize,
        isKnown: isSize,
        icon: undefined
      }
    }
    phrases.push(phrase)
    rest = isHeadLast ? rest.slice(0, -phrase.words.length) : rest.slice(phrase.words.length)
  }
  return isHeadLast ? phrases.reverse() : phrases
}

/** Whether two words differ by one added, missing or replaced letter, or by two swapped ones. */
function isOneEditApart(a: string, b: string): boolean {
  if (Math.abs(a.length - b.length) > 1) return false
  let start = 0
  while (start < a.length && a[start] === b[start]) start += 1
  let [endA, endB] = [a.length, b.length]
  while (endA > start && endB > start && a[endA - 1] === b[endB - 1]) [endA, endB] = [endA - 1, endB - 1]
  const [lengthA, lengthB] = [endA - start, endB - start]
  if (lengthA <= 1 && lengthB <= 1) return true
  return lengthA === 2 && lengthB === 2 && a[start] === b[start + 1] && a[start + 1] === b[start]
}

const listLetters = (word: string): string => [...new Set(word)].sort().join('')

/** Returns the stems that a word may be a misspelling of. The first letter must be right, or be a missing `h`. */
export function findSimilarStems({ text }: Word, language: Language): string[] {
  if (text.length < MIN_TYPO_LENGTH || SIZE_OR_INITIAL.test(text)) return []
  const { stems, wordsByInitial } = getLexicon(language)
  const { hasCompounds, stem } = getGrammar(language)
  const needsSameLetters = hasCompounds && text.length < MIN_OTHER_LETTER_LENGTH
  if (!needsSameLetters && stems.has(stem(`h${text}`))) return [stem(`h${text}`)]
  const candidates = wordsByInitial.get(text.charAt(0)) ?? []
  const otherNumber = text.endsWith('s') ? text.slice(0, -1) : `${text}s`
  // A wrongly doubled letter often comes with a missing one: `brocolli`.
  const spellings = [...new Set([text, otherNumber, text.replace(/(.)\1/g, '$1')])]
  for (const spelling of spellings.filter(({ length }) => length >= MIN_TYPO_LENGTH)) {
    const similar = candidates.filter(
      word => isOneEditApart(spelling, word) && (!needsSameLetters || listLetters(word) === listLetters(text))
    )
    if (similar.length > 0) return similar.map(stem)
  }
  return []
}
