// Compares item names regardless of their grammatical number.

import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

/** The plural endings that are more than an added `s` or `es`. The first match applies. */
const IRREGULAR_PLURALS: readonly [RegExp, string][] = [
  [/(at|ng|ad)oes$/, '$1o'], // tomatoes
  [/[ao]es$/, 'ao'], // pães, limões
  [/([aeo])is$/, '$1l'], // cereais, pastéis
  [/(lea|loa|hal)ves$/, '$1f'],
  [/knives$/, 'knife']
]

/** Singular endings that the plural changes, replaced by what both forms share. */
const VARYING_ENDINGS: readonly [RegExp, string][] = [
  [/ie?$/, 'y'], // berry and berries, cookie and cookies
  [/ce$/, 'z'], // nuez and nueces
  [/([lnrzsdjx]|[cs]h)e$/, '$1'], // limón and limones, chile and chiles
  [/m$/, 'n'] // atum and atuns
]

/** Shorter words are left alone: `gás`, `sal`, `pie`. */
const MIN_INFLECTED_LENGTH = 4

function replaceEnding(word: string, rules: readonly [RegExp, string][]): string | undefined {
  const rule = rules.find(([pattern]) => pattern.test(word))
  return rule && word.replace(...rule)
}

/**
 * Returns the stem that a folded word shares with its singular or plural, in Portuguese, English and Spanish alike. The
 * stem need not be a word. Aisle corrections are stored under stems, so a change here needs a migration.
 */
export function stemWord(word: string): string {
  const isPlural = word.length >= MIN_INFLECTED_LENGTH && /[^s]s$/.test(word)
  const singular = isPlural ? (replaceEnding(word, IRREGULAR_PLURALS) ?? word.slice(0, -1)) : word
  return singular.length < MIN_INFLECTED_LENGTH ? singular : (replaceEnding(singular, VARYING_ENDINGS) ?? singular)
}

/** Returns a key that is equal for names that differ only in case, accents, hyphens or number. */
export const stemItemName = (name: string): string =>
  foldCaseAndAccents(name).replace(/-/g, ' ').split(' ').map(stemWord).join(' ')

/**
 * Cuts a key to the width of the columns that store it: folding may lengthen a text. It has no trailing space, which
 * MariaDB alone would ignore.
 */
export const toStoredKey = (key: string): string =>
  (key.length > MAX_TEXT_FIELD_LENGTH ? [...key].slice(0, MAX_TEXT_FIELD_LENGTH).join('') : key).trimEnd()

export const toStoredNameStem = (name: string): string => toStoredKey(stemItemName(name))
