// The rules by which a lexicon reads names. They come from its grammar.txt, which docs/aisles.md describes.

import { cacheByLanguage } from '../../i18n/languages.ts'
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
  /** Returns what the inflected forms of a folded word share. */
  stem(word: string): string
}

const LINKS_BY_SECTION = { ignored: 'none', complements: 'of', remarks: 'aside' } as const
export const GRAMMAR_SECTIONS = ['rules', ...Object.keys(LINKS_BY_SECTION), 'spellings', 'endings']

const MIN_STEM_LENGTH = 3

/** A text, and the shorter one that replaces it. */
type Replacement = [from: string, to?: string]

function createStemmer(spellings: readonly Replacement[], endings: readonly Replacement[]): Grammar['stem'] {
  const shorten = (word: string): string => {
    const rule = endings.find(
      ([from, to = '']) => word.endsWith(from) && word.length - from.length + to.length >= MIN_STEM_LENGTH
    )
    return rule ? shorten(word.slice(0, -rule[0].length) + (rule[1] ?? '')) : word
  }
  return word => shorten(spellings.reduce((text, [from, to = '']) => text.replaceAll(from, to), word))
}

export const getGrammar = cacheByLanguage((language): Grammar => {
  const lines = toSectionLines(getLexiconFiles(language).grammar)
  const listLines = (section: string) =>
    lines.flatMap(([name, line]) => (name === section ? foldCaseAndAccents(line) : []))
  const listReplacements = (section: string) =>
    listLines(section)
      .map(line => line.split(' ') as Replacement)
      .filter(([from, to = '']) => to.length < from.length)
  const endings = listReplacements('endings')
  const links = Object.entries(LINKS_BY_SECTION).flatMap(([section, link]) =>
    listLines(section).flatMap(line => line.split(' ').map(word => [word, link] as const))
  )
  return {
    isHeadLast: listLines('rules').includes('head last'),
    hasCompounds: listLines('rules').includes('compounds'),
    links: new Map([[',', 'aside'], ['&', 'aside'], ...links]),
    stem: endings.length > 0 ? createStemmer(listReplacements('spellings'), endings) : stemWord
  }
})
