import { foldCaseAndAccents } from '../../../shared/text.ts'
import { stripBulletsAndCheckboxes } from '../../quick-entry/bullets-and-checkboxes.ts'

/** Folded words that spreadsheets and their users write for a bought item. */
const TICKED_WORDS = new Set(
  'true verdadeiro verdadero v sim s si yes y 1 ok feito comprado bought done hecho'.split(' ')
)
const UNTICKED_WORDS = new Set('false falso f nao n no 0 - ✗ ✘ ❌ ❎ ✖'.split(' '))
/** Matches a date, which in a column of ticks means that the item was bought. */
const DATE = /^\d{1,4}[./-]\d{1,2}[./-]\d{1,4}\b/

/** Returns whether a cell means ticked or unticked, or undefined if it means neither. */
export function parseBoughtCell(cell: string): boolean | undefined {
  const word = foldCaseAndAccents(cell)
  if (word === '' || UNTICKED_WORDS.has(word)) return false
  if (TICKED_WORDS.has(word) || DATE.test(word)) return true
  const { text, done } = stripBulletsAndCheckboxes(cell)
  return text === '' ? done : undefined
}

const isCross = (cell: string): boolean => /^[x×]$/i.test(cell)

/**
 * Creates a parser for a column of ticks, which returns undefined for an unclear cell. An x is a tick, unless the
 * column has other ticks: then it may mean "no".
 */
export function createBoughtColumnParser(cells: Iterable<string>): (cell: string) => boolean | undefined {
  let hasTicks = false
  for (const cell of cells) {
    hasTicks = !isCross(cell) && cell !== '' && parseBoughtCell(cell) === true
    if (hasTicks) break
  }
  return cell => (isCross(cell) ? (hasTicks ? undefined : true) : parseBoughtCell(cell))
}
