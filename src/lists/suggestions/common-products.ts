// The products in resources/common-products/, and an estimate of how commonly any product is bought.

import { type Language, SUPPORTED_LANGUAGES } from '../../i18n/index.ts'
import { readPackageText } from '../../shared/release.ts'
import { AISLES, type Aisle } from '../aisles/aisle.ts'
import { guessAisle } from '../aisles/guess.ts'
import { listProductNames } from '../aisles/lexicon.ts'
import { stemItemName } from '../names/stems.ts'

type Section = Aisle | 'staples'

/** The rank of each aisle's first name in the lexicon. It follows all staples. */
const FIRST_LEXICON_RANK = 20
/** Further down, the lexicon is ordered by subject. */
const RANKED_NAMES_PER_AISLE = 30
/** How far a variety such as `oat milk` ranks behind its staple. */
const VARIETY_DISTANCE = 1.5
/** The rank whose commonness is a half. */
const HALF_RANK = 6

function readSections(language: Language): Map<string, string[]> {
  const text = readPackageText(`resources/common-products/${language}.txt`)
  const sections = new Map<string, string[]>()
  for (const section of text.split('[').slice(1)) {
    const [heading = '', ...names] = section.trim().split('\n')
    sections.set(heading.replace(']', ''), names)
  }
  return sections
}

/** Read at start-up, like the lexicon. */
const SECTIONS: Record<Language, Map<string, string[]>> = {
  pt: readSections('pt'),
  en: readSections('en'),
  es: readSections('es')
}

export const listCommonProducts = (language: Language, section: Section): readonly string[] =>
  SECTIONS[language].get(section) ?? []

let lexiconRanks: Map<string, number> | undefined

/** Maps the stems of the lexicon's most common names to their best rank in any language. */
function buildLexiconRanks(): Map<string, number> {
  const ranks = new Map<string, number>()
  for (const language of SUPPORTED_LANGUAGES) {
    for (const aisle of AISLES) {
      for (const [index, name] of listProductNames(language, aisle).slice(0, RANKED_NAMES_PER_AISLE).entries()) {
        const stem = stemItemName(name)
        ranks.set(stem, Math.min(FIRST_LEXICON_RANK + index, ranks.get(stem) ?? Number.POSITIVE_INFINITY))
      }
    }
  }
  return ranks
}

const STAPLES = SUPPORTED_LANGUAGES.flatMap(language =>
  listCommonProducts(language, 'staples').map((name, rank) => ({ language, name, rank, stem: stemItemName(name) }))
)

function findStapleRank(name: string, stem: string): number | undefined {
  const exact = STAPLES.find(staple => staple.stem === stem)
  if (exact) return exact.rank
  // The head noun comes last in English. Coconut milk has one of a staple, but is in another aisle.
  const general = STAPLES.find(
    staple =>
      (staple.language === 'en' ? stem.endsWith(` ${staple.stem}`) : stem.startsWith(`${staple.stem} `)) &&
      guessAisle(name, staple.language) === guessAisle(staple.name, staple.language)
  )
  return general && general.rank + VARIETY_DISTANCE
}

/** Estimates how commonly households buy a product, in any language: from 1 for milk to 0 for an unknown name. */
export function estimateCommonness(name: string): number {
  lexiconRanks ??= buildLexiconRanks()
  const stem = stemItemName(name)
  const rank = findStapleRank(name, stem) ?? lexiconRanks.get(stem)
  return rank === undefined ? 0 : HALF_RANK / (HALF_RANK + rank)
}
