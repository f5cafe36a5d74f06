// Indexes the word lists of a lexicon.

import { cacheByLanguage, type Language } from '../../i18n/languages.ts'
import { AISLES, type Aisle } from './aisle.ts'
import { getGrammar } from './grammar.ts'
import { getLexiconFiles, toLines, toSectionLines } from './lexicon-files.ts'
import { normalizeForLexicon, splitIntoTokens, toPhraseKey, toWords } from './words.ts'

/** The sections of `modifiers.txt`: words that move a product to another aisle. */
export type Modifier = 'frozen' | 'preserved' | 'dried' | 'pets' | 'baby'

/** What the lexicon knows about a phrase. One phrase may have several meanings. */
interface LexiconEntry {
  product?: Aisle
  brand?: Aisle
  /** Set if the phrase says nothing about the aisle while the name has a product. */
  isNeutral?: true
  /** The aisles of products that differ from the first one only in number, by their folded words: `pepper`, `peppers`. */
  spellings?: Map<string, Aisle>
  /** The icon that depicts the product or brand. It does not apply to the `spellings`. */
  icon?: string
}

interface Lexicon {
  /** Keyed by `toPhraseKey`. */
  entries: ReadonlyMap<string, LexiconEntry>
  /** The stems of all words. */
  stems: ReadonlySet<string>
  /** The folded words of products and brands, by their first letter. */
  wordsByInitial: ReadonlyMap<string, readonly string[]>
  /** Keyed by a word's stem, which may follow a preposition and a space. */
  modifiers: ReadonlyMap<string, Modifier>
}

/** Returns the product names of an aisle as they are spelled, the most common first. */
export const listProductNames = (language: Language, aisle: Aisle): string[] =>
  toLines(getLexiconFiles(language)[aisle])

function buildLexicon(language: Language): Lexicon {
  const files = getLexiconFiles(language)
  const grammar = getGrammar(language)
  const entries = new Map<string, LexiconEntry>()
  const stemsByWord = new Map<string, string>()
  const firstSpellings = new Map<LexiconEntry, string>()

  const getStem = (word: string): string => {
    const stem = stemsByWord.get(word) ?? grammar.stem(word)
    stemsByWord.set(word, stem)
    return stem
  }
  const getEntry = (line: string) => {
    const words = toWords(splitIntoTokens(normalizeForLexicon(line)), language)
    const key = toPhraseKey(
      words.map(({ text, link, linkText }) => ({ text, link, linkText, stem: getStem(text) })),
      language
    )
    const entry = entries.get(key) ?? {}
    entries.set(key, entry)
    return { entry, spelling: words.map(({ text }) => text).join(' ') }
  }

  for (const aisle of AISLES) {
    for (const line of toLines(files[aisle])) {
      const { entry, spelling } = getEntry(line)
      if (entry.product === undefined) {
        entry.product = aisle
        firstSpellings.set(entry, spelling)
      } else if (entry.product !== aisle && firstSpellings.get(entry) !== spelling) {
        entry.spellings = (entry.spellings ?? new Map()).set(spelling, aisle)
      }
    }
  }
  for (const [aisle, line] of toSectionLines<Aisle>(files.brands)) getEntry(line).entry.brand = aisle

  const wordsByInitial = new Map<string, string[]>()
  for (const word of stemsByWord.keys()) {
    const group = wordsByInitial.get(word.charAt(0))
    if (group) group.push(word)
    else wordsByInitial.set(word.charAt(0), [word])
  }

  for (const line of toLines(files.neutral)) getEntry(line).entry.isNeutral = true
  const modifiers = new Map<string, Modifier>()
  for (const [modifier, line] of toSectionLines<Modifier>(files.modifiers)) {
    const [first = '', second] = splitIntoTokens(normalizeForLexicon(line))
    modifiers.set(second === undefined ? getStem(first) : `${first} ${getStem(second)}`, modifier)
    if (second === undefined) getEntry(line).entry.isNeutral = true
  }
  for (const [icon, line] of toSectionLines(files.icons)) getEntry(line).entry.icon = icon
  return { entries, stems: new Set(stemsByWord.values()), wordsByInitial, modifiers }
}

/** Returns the lexicon of one of `LEXICON_LANGUAGES`. It is indexed on first use, because most commands never need it. */
export const getLexicon = cacheByLanguage(buildLexicon)
