import { foldCaseAndAccents } from '../../../shared/text.ts'
import { stripBulletsAndCheckboxes } from '../../../text/markup/bullets-and-checkboxes.ts'
import { FIELD_WORDS } from '../../../text/words/index.ts'
import { cacheByVocabulary } from '../../../text/words/vocabulary.ts'

/** Programs write `needs_action` and `notStarted`. */
const toKey = (text: string): string => foldCaseAndAccents(text).replace(/[_ ]/g, '')
const getTickedWords = cacheByVocabulary(
  () => new Set([...FIELD_WORDS.ticked, ...FIELD_WORDS.done, ...FIELD_WORDS.have].map(toKey))
)
const getUntickedWords = cacheByVocabulary(() => new Set([...FIELD_WORDS.unticked, ...FIELD_WORDS.pending].map(toKey)))
/** Matches a date, which in a column of ticks means that the item was bought. */
const DATE = /^\d{1,4}[./-]\d{1,2}[./-]\d{1,4}\b/

/** Returns whether a cell means ticked or unticked, or undefined if it means neither. */
export function parseBoughtCell(cell: string): boolean | undefined {
  const word = toKey(cell)
  if (word === '' || getUntickedWords().has(word)) return false
  if (getTickedWords().has(word) || DATE.test(cell)) return true
  const { text, done } = stripBulletsAndCheckboxes(cell)
  if (text === '') return done
  // `✅ Comprado`, `☐ To buy`.
  const rest = toKey(text)
  return getTickedWords().has(rest) || (getUntickedWords().has(rest) ? false : undefined)
}

const isCross = (cell: string): boolean => /^[x×]$/i.test(cell)

/** Returns whether a filled cell is typical of a column of ticks. A date is not: it may be any date. */
export const isBoughtCell = (cell: string): boolean =>
  isCross(cell) || (!DATE.test(cell) && parseBoughtCell(cell) !== undefined)

/**
 * Creates a parser for a column of ticks, which returns undefined for an unclear cell. An x is a tick, unless the
 * column has other ticks: then it may mean "no".
 */
export function createBoughtColumnParser(cells: readonly string[]): (cell: string) => boolean | undefined {
  const hasTicks = cells.some(cell => parseBoughtCell(cell) === true)
  return cell => (isCross(cell) ? (hasTicks ? undefined : true) : parseBoughtCell(cell))
}
