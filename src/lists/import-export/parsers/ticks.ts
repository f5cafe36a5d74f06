import { fold } from '../../../shared/text.ts'
import { unmarked } from '../../quick-entry/marks.ts'

/** What spreadsheets, and people in them, write where something was bought, folded. */
const yes = new Set('true verdadeiro verdadero v sim s si yes y 1 ok feito comprado bought done hecho'.split(' '))
const no = new Set('false falso f nao n no 0 - ✗ ✘ ❌ ❎ ✖'.split(' '))
/** A date in the column means that the item was bought. */
const date = /^\d{1,4}[./-]\d{1,2}[./-]\d{1,4}\b/

/** Undefined for what is neither. */
export function meaningOf(cell: string): boolean | undefined {
  const word = fold(cell)
  if (word === '' || no.has(word)) return false
  if (yes.has(word) || date.test(word)) return true
  const { text, done } = unmarked(cell)
  return text === '' ? done : undefined
}

const isCross = (cell: string): boolean => /^[x×]$/i.test(cell)

/**
 * Returns a reader for a column of ticks, which gives undefined for an unclear cell. An x is a tick, unless the column has other
 * ticks: then it may mean "no".
 */
export function ticksIn(cells: Iterable<string>): (cell: string) => boolean | undefined {
  let hasTicks = false
  for (const cell of cells) {
    hasTicks = !isCross(cell) && cell !== '' && meaningOf(cell) === true
    if (hasTicks) break
  }
  return cell => (isCross(cell) ? (hasTicks ? undefined : true) : meaningOf(cell))
}
