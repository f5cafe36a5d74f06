import { foldCaseAndAccents } from '../../shared/text.ts'

/** The width of the column for folded names. */
const MAX_FOLDED_LENGTH = 140

/**
 * Normalises an item name into the key under which its suggestion is stored: folded, with single spaces between words.
 */
export const foldItemName = (name: string): string =>
  [
    ...foldCaseAndAccents(name)
      .replace(/[\p{Cc}\s\p{Pd}/()"'«»<>]+/gu, ' ')
      .trim()
  ]
    .slice(0, MAX_FOLDED_LENGTH)
    .join('')
