// Splits a name into the words by which the lexicon is searched.

import type { Language } from '../../i18n/index.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { getGrammar, type Link } from './grammar.ts'

export interface Word {
  /** The folded word. */
  text: string
  link: Link
  /** The preposition or conjunction before the word, if any. */
  linkText: string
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
  const { links } = getGrammar(language)
  const words: Word[] = []
  let link: Link = 'none'
  let linkText = ''
  for (const text of tokens) {
    const found = links.get(text)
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
 * Joins the stems of a phrase into its key in the lexicon. Where the head comes last, prepositions stay, because
 * they reverse the meaning: `bananas for bread` are not banana bread.
 */
export const toPhraseKey = (words: readonly (Word & { stem: string })[], language: Language): string =>
  words
    .map(({ stem, link, linkText }, index) =>
      index > 0 && link === 'aside' && getGrammar(language).isHeadLast ? `${linkText} ${stem}` : stem
    )
    .join(' ')
