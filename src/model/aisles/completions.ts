import { cacheByLanguage, type Language } from '../../i18n/languages.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { AISLES } from './aisle.ts'
import { listProductNames } from './lexicon.ts'
import { listLexiconLanguages } from './lexicon-files.ts'
import { toNameKey } from './name-key.ts'

/** A single letter begins too many names to be of use. */
const MIN_PREFIX_LENGTH = 2

interface Completion {
  name: string
  folded: string
}

/** Returns a lexicon's product names, the most common of each aisle first. */
const getCompletions = cacheByLanguage((language): readonly Completion[] =>
  AISLES.filter(aisle => aisle !== 'other')
    .flatMap(aisle => listProductNames(language, aisle).map((name, rank) => ({ name, rank })))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => ({ name, folded: foldCaseAndAccents(name) }))
)

/** Returns up to `limit` products from the lexicon that begin with a text, each in one form, other than those in `except`. */
export function completeProductName(
  text: string,
  language: Language,
  limit: number,
  except: readonly { name: string }[]
): string[] {
  const prefix = foldCaseAndAccents(text)
  if (prefix.length < MIN_PREFIX_LENGTH) return []
  const excluded = new Set(except.map(({ name }) => toNameKey(name)))
  const names: string[] = []
  for (const { name, folded } of getCompletions(listLexiconLanguages(language)[0])) {
    if (names.length === limit) break
    if (!folded.startsWith(prefix) || excluded.has(toNameKey(name))) continue
    excluded.add(toNameKey(name))
    names.push(name)
  }
  return names
}
