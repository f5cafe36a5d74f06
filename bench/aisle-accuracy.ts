/** Scores the aisle guesses on the labelled names in bench/aisle-names/. docs/aisles.md describes the two sets. */
import { readFileSync } from 'node:fs'
import type { Language } from '../src/i18n/index.ts'
import { guessAisle } from '../src/lists/aisles/guess.ts'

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

export function scoreGuesses(set: NameSet, language: Language, kind: NameKind): Accuracy {
  const text = readFileSync(new URL(`aisle-names/${set}/${language}-${kind}.tsv`, import.meta.url), 'utf8')
  const rows = text.trim().split('\n')
  const misses = rows.flatMap(row => {
    const [name = '', labels = ''] = row.split('\t')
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
