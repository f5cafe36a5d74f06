import { ONE, readUnit } from '../../items/quantity.ts'
import { readAlone } from '../../quick-entry/amount.ts'
import { MAX_LINE } from '../../quick-entry/entries.ts'
import { readLine } from '../../quick-entry/line.ts'
import type { FileItem } from '../types.ts'
import { type Notation, numberIn, readNumber } from './numbers.ts'
import type { Cells } from './table.ts'

/** A quantity and its unit, each of which may be in the other's cell, or with the name. */

/** The number of a row as it is written, and its unit; undefined where it has one that no item can have. */
export function numberCells(of: Cells): { number: string; unit: string | undefined } {
  const text = of('quantity')
  const number = numberIn(text)
  const behind = text.slice(number.length).trim()
  // `2 a 3`.
  return { number, unit: /\d/.test(behind) ? undefined : readUnit(behind || of('unit')).value }
}

type Counted = Pick<FileItem, 'type' | 'thousandths' | 'unit' | 'shop' | 'done'> & {
  /** The warning to show for this row. */
  doubt?: 'file.rounded' | 'file.thousands' | 'file.quantity'
  /** The other notation makes another number of it. */
  isOpen?: boolean
  /** Columns of which nothing was read. */
  left: readonly ('quantity' | 'unit')[]
}

/** Reports the unit column as unread if it disagrees with the unit beside the number. */
const otherUnit = (of: Cells, unit: string): 'unit'[] => (readUnit(of('unit') || unit).value === unit ? [] : ['unit'])

export function readCounted(of: Cells, notation: Notation, sign: string): Counted {
  const named = { type: of('name'), thousandths: ONE, unit: '', shop: '', done: false }
  if (of('quantity') === '') return withinName(of, named)
  const { number, unit } = numberCells(of)
  const read = number === '' || unit === undefined ? undefined : readNumber(number, notation, sign)
  if (read && unit !== undefined) {
    const { thousandths, isOpen, isRounded } = read
    const isOpenHere = isOpen && notation.by !== 'file'
    const doubt = isRounded ? 'file.rounded' : isOpenHere && notation.by === 'guess' ? 'file.thousands' : undefined
    return { ...named, thousandths, unit, isOpen: isOpenHere, ...(doubt && { doubt }), left: otherUnit(of, unit) }
  }
  // `½`, `meia dúzia`, `2 x`.
  const whole = readAlone(`${of('quantity')} ${of('unit')}`.trim())
  const amount = whole ?? readAlone(of('quantity'))
  if (!amount) return { ...named, doubt: 'file.quantity', left: ['quantity', 'unit'] }
  return { ...named, ...amount, left: whole ? [] : otherUnit(of, amount.unit) }
}

/** `2 kg batatas` in the column of names, as one writes it into the field. */
function withinName(of: Cells, named: Omit<Counted, 'left'>): Counted {
  const { value } = named.type.length > MAX_LINE ? {} : readLine(named.type)
  const unit = readUnit(of('unit')).value
  const read = value ? { type: value.name, thousandths: value.thousandths, shop: value.shop, done: value.done } : {}
  const own = value?.said.unit || unit === undefined ? (value?.unit ?? '') : unit
  return { ...named, ...read, unit: own, left: otherUnit(of, own) }
}
