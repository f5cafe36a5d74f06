/**
 * Scores the aisle guesses and the icons on the model-labelled names in bench/aisle-names/. The lexicon may be tuned to
 * the development set, but never to the held-out one. docs/performance.md has the results.
 */
import { readdirSync, readFileSync } from 'node:fs'
import type { Language } from '../src/i18n/index.ts'
import { guessAisle } from '../src/model/aisles/guess.ts'
import { findProductIcon } from '../src/model/aisles/icons.ts'

/** The languages that have test names. */
export const MEASURED_LANGUAGES: readonly Language[] = readdirSync(new URL('aisle-names/weekly', import.meta.url)).map(
  name => name.replace('.txt', '')
)

export type NameSet = 'held-out' | 'development'

/** For each kind of name, the least share of right guesses and the greatest share of wrong ones, in per cent. */
export const ACCURACY_TARGETS = { list: { right: 90, wrong: 3 }, products: { right: 80, wrong: 8 } } as const
export type NameKind = keyof typeof ACCURACY_TARGETS

interface Accuracy {
  count: number
  /** In per cent. The rest is unknown: `other` for a name that has an aisle. */
  right: number
  wrong: number
  misses: string[]
}

/** Returns each name with its labels. */
function readRows(set: NameSet, language: Language, kind: NameKind): string[][] {
  const text = readFileSync(new URL(`aisle-names/${set}/${language}-${kind}.tsv`, import.meta.url), 'utf8')
  return text
    .trim()
    .split('\n')
    .map(row => row.split('\t'))
}

export function scoreGuesses(set: NameSet, language: Language, kind: NameKind): Accuracy {
  const rows = readRows(set, language, kind)
  const misses = rows.flatMap(([name = '', labels = '']) => {
    const guess = guessAisle(name, language)
    return labels.split(',').includes(guess) ? [] : { guess, description: `${name}: ${guess}, not ${labels}` }
  })
  const toPercent = (count: number) => (100 * count) / rows.length
  return {
    count: rows.length,
    right: toPercent(rows.length - misses.length),
    wrong: toPercent(misses.filter(({ guess }) => guess !== 'other').length),
    misses: misses.map(({ description }) => description)
  }
}

export const readNames = (set: NameSet, language: Language, kind: NameKind): string[] =>
  readRows(set, language, kind).map(([name = '']) => name)

/** The least share of a weekly list that has an icon, in per cent. */
export const MIN_WEEKLY_ICON_COVERAGE = 60

/** Returns a family's list for one week. Unlike the two sets, it has mostly common products. */
export const readWeeklyList = (language: Language): string[] =>
  readFileSync(new URL(`aisle-names/weekly/${language}.txt`, import.meta.url), 'utf8')
    .trim()
    .split('\n')

/** Returns the share of the names that get an icon, in per cent, and those names with their icons. */
export function scoreIcons(names: readonly string[], language: Language): { coverage: number; found: string[] } {
  const found = names.flatMap(name => {
    const icon = findProductIcon({ name, aisle: guessAisle(name, language) }, language)
    return icon === undefined ? [] : `${icon} ${name}`
  })
  return { coverage: (100 * found.length) / names.length, found }
}
