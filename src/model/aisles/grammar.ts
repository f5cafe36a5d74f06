// The rules by which a lexicon reads names. They come from its grammar.txt, which resources/aisles/README.md describes.

import { cacheByLanguage } from '../../i18n/languages.ts'
import { memoize } from '../../shared/memoize.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { stemWord } from '../names/stems.ts'
import { getLexiconFiles, toSectionLines } from './lexicon-files.ts'

/**
 * How a word is attached to the one before it. `of`: as a complement (`sumo de laranja`). `aside`: it starts a remark
 * or a description (`for the cake`, or anything after a comma).
 */
export type Link = 'none' | 'of' | 'aside'

export interface Grammar {
  /** Whether the main noun ends a name, as in `orange juice`. */
  isHeadLast: boolean
  /** Whether nouns are joined into one word, as in `Apfelsaft`. */
  hasCompounds: boolean
  /** The articles, prepositions and conjunctions, which names often omit. Each describes the link to the next word. */
  links: ReadonlyMap<string, Link>
  /** The stems of the products that may follow the main noun as its flavour: `Joghurt Vanille`. */
  flavours: ReadonlySet<string>
  /** Returns what the inflected forms of a folded word share. */
  stem(word: string): string
}

const LINKS_BY_SECTION = { ignored: 'none', complements: 'of', remarks: 'aside' } as const
export const GRAMMAR_SECTIONS = ['rules', ...Object.keys(LINKS_BY_SECTION), 'spellings', 'endings', 'kept', 'flavours']

const MIN_STEM_LENGTH = 3
/** Splitting a compound asks for the stems of the same parts many times. */
const MAX_CACHED_STEMS = 1000

/** A text, and the shorter one that replaces it. */
type Replacement = [from: string, to?: string]

/** Removes one ending after another, until the word ends in one of `kept`: `Eis` is no form of `Ei`. */
function createStemmer(spellings: Replacement[], endings: Replacement[], kept: string[]): Grammar['stem'] {
  const respell = (word: string) => spellings.reduce((text, [from, to = '']) => text.replaceAll(from, to), word)
  const keptEndings = kept.map(respell)
  const shorten = (word: string): string => {
    const rule = endings.find(
      ([from, to = '']) => word.endsWith(from) && word.length - from.length + to.length >= MIN_STEM_LENGTH
    )
    if (!rule || keptEndings.some(ending => word.endsWith(ending))) return word
    return shorten(word.slice(0, -rule[0].length) + (rule[1] ?? ''))
  }
  return memoize(word => shorten(respell(word)), MAX_CACHED_STEMS)
}

export const getGrammar = cacheByLanguage((language): Grammar => {
  const lines = toSectionLines(getLexiconFiles(language).grammar)
  const listLines = (section: string) =>
    lines.flatMap(([name, line]) => (name === section ? foldCaseAndAccents(line) : []))
  const listWords = (section: string) => listLines(section).flatMap(line => line.split(' '))
  const listReplacements = (section: string) =>
    listLines(section)
      .map(line => line.split(' ') as Replacement)
      .filter(([from, to = '']) => to.length < from.length)
  const endings = listReplacements('endings')
  const stem = endings.length > 0 ? createStemmer(listReplacements('spellings'), endings, listWords('kept')) : stemWord
  const links = Object.entries(LINKS_BY_SECTION).flatMap(([section, link]) =>
    listWords(section).map(word => [word, link] as const)
  )
  return {
    isHeadLast: listLines('rules').includes('head last'),
    hasCompounds: listLines('rules').includes('compounds'),
    links: new Map([[',', 'aside'], ['&', 'aside'], ...links]),
    flavours: new Set(listWords('flavours').map(stem)),
    stem
  }
})
