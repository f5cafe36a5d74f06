// The products in resources/common-products/, and an estimate of how commonly any product is bought.

import { readdirSync } from 'node:fs'
import {
  cacheByLanguage,
  isParserLanguage,
  type Language,
  listFallbackLanguages,
  PARSER_LANGUAGES
} from '../../i18n/languages.ts'
import { AISLES, type Aisle } from '../../model/aisles/aisle.ts'
import { getGrammar } from '../../model/aisles/grammar.ts'
import { guessAisle } from '../../model/aisles/guess.ts'
import { listProductNames } from '../../model/aisles/lexicon.ts'
import { listLexiconLanguages, toSectionLines } from '../../model/aisles/lexicon-files.ts'
import { stemItemName } from '../../model/names/stems.ts'
import { readPackageText, resolveFromPackageRoot } from '../../shared/release.ts'

type Section = Aisle | 'staples'

/** The rank of each aisle's first name in the lexicon. It follows all staples. */
const FIRST_LEXICON_RANK = 20
/** Further down, the lexicon is ordered by subject. */
const RANKED_NAMES_PER_AISLE = 30
/** How far a variety such as `oat milk` ranks behind its staple. */
const VARIETY_DISTANCE = 1.5
/** The rank whose commonness is a half. */
const HALF_RANK = 6

const FOLDER = 'resources/common-products'

/** The lines of each language that has a file. They are read at start-up, like the translations. */
const LINES_BY_LANGUAGE = new Map(
  readdirSync(resolveFromPackageRoot(FOLDER))
    .flatMap(name => /^(\w.*)\.txt$/.exec(name)?.[1] ?? [])
    .map(language => [language, toSectionLines<Section>(readPackageText(`${FOLDER}/${language}.txt`))])
)

export const COMMON_PRODUCT_LANGUAGES: readonly Language[] = [...LINES_BY_LANGUAGE.keys()]

const findNearestLanguage = (language: Language): Language =>
  listFallbackLanguages(language).find(other => LINES_BY_LANGUAGE.has(other)) ?? 'en'

/** Returns a section of the language's file, or else of the file that it falls back to. */
export const listCommonProducts = (language: Language, section: Section): readonly string[] =>
  (LINES_BY_LANGUAGE.get(findNearestLanguage(language)) ?? []).flatMap(([other, name]) =>
    other === section ? name : []
  )

/** Maps the stems of a lexicon's most common names to their best rank. */
const getLexiconRanks = cacheByLanguage(language => {
  const ranks = new Map<string, number>()
  for (const aisle of AISLES) {
    for (const [index, name] of listProductNames(language, aisle).slice(0, RANKED_NAMES_PER_AISLE).entries()) {
      const stem = stemItemName(name)
      ranks.set(stem, Math.min(FIRST_LEXICON_RANK + index, ranks.get(stem) ?? Number.POSITIVE_INFINITY))
    }
  }
  return ranks
})

/** Returns the staples that count for a user: those of a further language, and then those of the parser languages. */
const getStaples = cacheByLanguage(userLanguage => {
  const own = findNearestLanguage(userLanguage)
  return [...(isParserLanguage(own) ? [] : [own]), ...PARSER_LANGUAGES].flatMap(language =>
    listCommonProducts(language, 'staples').map((name, rank) => ({ language, name, rank, stem: stemItemName(name) }))
  )
})

/** Whether a name has a staple as its head noun. */
function hasHead(stem: string, staple: { stem: string; language: Language }): boolean {
  const { isHeadLast, hasCompounds } = getGrammar(listLexiconLanguages(staple.language)[0])
  return isHeadLast ? stem.endsWith(hasCompounds ? staple.stem : ` ${staple.stem}`) : stem.startsWith(`${staple.stem} `)
}

function findStapleRank(name: string, stem: string, language: Language): number | undefined {
  const staples = getStaples(language)
  const exact = staples.find(staple => staple.stem === stem)
  if (exact) return exact.rank
  // Coconut milk has the head noun of a staple, but is in another aisle.
  const general = staples.find(
    staple => hasHead(stem, staple) && guessAisle(name, staple.language) === guessAisle(staple.name, staple.language)
  )
  return general && general.rank + VARIETY_DISTANCE
}

/** Estimates how commonly households buy a product: from 1 for milk to 0 for a name that the user's lexicons lack. */
export function estimateCommonness(name: string, language: Language): number {
  const stem = stemItemName(name)
  const rank =
    findStapleRank(name, stem, language) ??
    Math.min(...listLexiconLanguages(language).flatMap(other => getLexiconRanks(other).get(stem) ?? []))
  return HALF_RANK / (HALF_RANK + rank)
}
