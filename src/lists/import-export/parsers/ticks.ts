import { foldText } from '../../../shared/text.ts'
import { stripListMarkers } from '../../quick-entry/marks.ts'

/** What spreadsheets, and people in them, write where something was bought, folded. */
const TICKED_WORDS = new Set(
  'true verdadeiro verdadero v sim s si yes y 1 ok feito comprado bought done hecho'.split(' ')
)
const UNTICKED_WORDS = new Set('false falso f nao n no 0 - ✗ ✘ ❌ ❎ ✖'.split(' '))
/** A date in the column means that the item was bought. */
const DATE = /^\d{1,4}[./-]\d{1,2}[./-]\d{1,4}\b/

/** Undefined for what is neither. */
export function parseTickCell(cell: string): boolean | undefined {
  const word = foldText(cell)
  if (word === '' || UNTICKED_WORDS.has(word)) return false
  if (TICKED_WORDS.has(word) || DATE.test(word)) return true
  const { text, done } = stripListMarkers(cell)
  return text === '' ? done : undefined
}

const isCross = (cell: string): boolean => /^[x×]$/i.test(cell)

/**
 * Returns a reader for a column of ticks, which gives undefined for an unclear cell. An x is a tick, unless the column has other
 * ticks: then it may mean "no".
 */
export function createTickParser(cells: Iterable<string>): (cell: string) => boolean | undefined {
  let hasTicks = false
  for (const cell of cells) {
    hasTicks = !isCross(cell) && cell !== '' && parseTickCell(cell) === true
    if (hasTicks) break
  }
  return cell => (isCross(cell) ? (hasTicks ? undefined : true) : parseTickCell(cell))
}
