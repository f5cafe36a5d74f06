// Splits an item, or an app's copy of it, into the parts that a user can edit separately.

import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { splitNote } from '../../model/row/columns.ts'
import { normalizeText } from '../../shared/text.ts'
import type { NewItem } from '../items/add/types.ts'
import { cleanDescription, cleanSummary, toItemNote } from './text.ts'

export type Copy = Pick<NewItem, 'name' | 'thousandths' | 'unit' | 'shop' | 'note' | 'price'>

/** `lines` are those of the note that hold amounts, and `words` the others. Only a typed summary has the last two. */
export const PARTS = ['name', 'amount', 'words', 'lines', 'shop', 'price'] as const
export type Part = (typeof PARTS)[number]

/** Values that can be compared with `===`. Undefined if a copy leaves the part out. */
export type PartValues = Record<Part, string | number | null | undefined>

const NOTE_PARTS: Part[] = ['words', 'lines']

export const isInNote = (part: Part): boolean => NOTE_PARTS.includes(part)

export function splitDescription(note: string): Record<'words' | 'lines', string> {
  const { words } = splitNote(note)
  const wordLines = words.split('\n').map(line => line.trim())
  const lines = note.split('\n').filter(line => line.trim() !== '' && !wordLines.includes(line.trim()))
  return { words, lines: lines.join('\n') }
}

export function joinDescription({ words, lines }: Record<'words' | 'lines', string>): string {
  const note = `${words}\n${lines}`.trim()
  // An item holds only the beginning of a long note.
  return toItemNote(note) === note ? note : `${lines}\n${words}`.trim()
}

export const toPartValues = ({ name, thousandths, unit, shop, price, note }: Copy): PartValues => ({
  name: normalizeText(cleanSummary(name)),
  amount: `${thousandths} ${toUnitComparisonKey(unit)}`,
  ...splitDescription(normalizeText(cleanDescription(toItemNote(note)))),
  shop: shop || undefined,
  price
})
