// Splits a name into the words by which the lexicon is searched.

import type { Language } from '../../i18n/index.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'

/**
 * How a word is attached to the one before it. `of`: as a complement (`sumo de laranja`). `aside`: it starts a remark
 * or a description (`for the cake`, or anything after a comma).
 */
export type Link = 'none' | 'of' | 'aside'

export interface Word {
  /** The folded word. */
  text: string
  link: Link
  /** The preposition or conjunction before the word, if any. */
  linkText: string
}

const toLinks = (links: Record<Link, string>): ReadonlyMap<string, Link> =>
  new Map(Object.entries(links).flatMap(([link, words]) => words.split(' ').map(word => [word, link as Link])))

/** The articles, prepositions and conjunctions, which names often omit. Each describes the link to the next word. */
const LINKS: Record<Language, ReadonlyMap<string, Link>> = {
  pt: toLinks({
    none: 'o a os as',
    of: 'de do da dos das d e',
    aside: 'para pra pro p com c em no na nos nas ao ou , &'
  }),
  es: toLinks({ none: 'el la los las', of: 'de del d y e', aside: 'para pa p con c en a al o , &' }),
  en: toLinks({ none: 'a an the and n &', of: 'of', aside: 'for with in from or if not to on ,' })
}

/** Matches the product whose `on` is no preposition. Without that word it would be a bread roll. */
const ROLL_ON = /\broll-on|^roll on\b|\broll on$/g

/** Folds a text, removes apostrophes, and turns the punctuation that starts a remark into a comma. */
export const normalizeForLexicon = (text: string): string =>
  foldCaseAndAccents(text)
    .replace(/'/g, '')
    .replace(ROLL_ON, 'rollon')
    .replace(/[,;:()[\]!?]| - /g, ' , ')

/** Splits a normalised text into its words, including commas and ampersands. */
export const splitIntoTokens = (normalized: string): string[] => normalized.match(/[\p{L}\p{N}]+|[,&]/gu) ?? []

/** Returns the words among `tokens` that carry meaning in a language, each with its link. */
export function toWords(tokens: readonly string[], language: Language): Word[] {
  const words: Word[] = []
  let link: Link = 'none'
  let linkText = ''
  for (const text of tokens) {
    const found = LINKS[language].get(text)
    if (found === undefined) {
      words.push({ text, link, linkText })
      link = 'none'
      linkText = ''
    } else if (found !== 'none') {
      if (link !== 'aside') link = found
      linkText = text
    }
  }
  return words
}

/**
 * Joins the stems of a phrase into its key in the lexicon. English keeps its prepositions, which reverse the meaning:
 * `bananas for bread` are not banana bread.
 */
export const toPhraseKey = (words: readonly (Word & { stem: string })[], language: Language): string =>
  words
    .map(({ stem, link, linkText }, index) =>
      index > 0 && link === 'aside' && language === 'en' ? `${linkText} ${stem}` : stem
    )
    .join(' ')
