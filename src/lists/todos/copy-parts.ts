// Splits an item, or an app's copy of it, into the parts that a user can edit separately.

import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { removeAmountLines } from '../../model/amounts/row-amounts.ts'
import { normalizeText } from '../../shared/text.ts'
import type { NewItem } from '../items/add/types.ts'
import { cleanDescription, cleanSummary, toItemNote } from './text.ts'

export type Copy = Pick<NewItem, 'name' | 'thousandths' | 'unit' | 'shop' | 'note' | 'price'>

/** `lines` are those of the note that hold amounts, and `words` the others. Only a typed summary has the last two. */
export const PARTS = ['name', 'amount', 'words', 'lines', 'shop', 'price'] as const
export type Part = (typeof PARTS)[number]

/** Values that can be compared with `===`. Undefined if a copy leaves the part out. */
export type PartValues = Record<Part, string | number | null | undefined>

/** The parts of a to-do's summary, and of its description. */
export const FIELDS: Part[][] = [
  ['name', 'amount'],
  ['words', 'lines']
]

export function splitNote(note: string): Record<'words' | 'lines', string> {
  const stored = toItemNote(note)
  const words = removeAmountLines(stored).split('\n')
  const lines = stored.split('\n').filter(line => /^[+≈] /.test(line) && !words.includes(line))
  const others = note.split('\n').filter(line => !lines.includes(line))
  return { words: others.join('\n').trim(), lines: lines.join('\n') }
}

export function joinNote(words: string, lines: string): string {
  const note = `${words}\n${lines}`.trim()
  // An item holds only the beginning of a long note.
  return toItemNote(note) === note ? note : `${lines}\n${words}`.trim()
}

export const toPartValues = ({ name, thousandths, unit, shop, price, note }: Copy): PartValues => ({
  name: normalizeText(cleanSummary(name)),
  amount: `${thousandths} ${toUnitComparisonKey(unit)}`,
  ...splitNote(normalizeText(cleanDescription(toItemNote(note)))),
  shop: shop || undefined,
  price
})
