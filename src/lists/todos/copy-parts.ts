// Splits an item, or an app's copy of it, into the parts that a user can edit separately.

import { toUnitComparisonKey } from '../../model/amounts/quantity.ts'
import { removeAmountLines } from '../../model/amounts/row-amounts.ts'
import { MAX_FURTHER_AMOUNTS } from '../../model/limits.ts'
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

export function splitNote(note: string): Record<'words' | 'lines', string> {
  const all = note.split('\n')
  const candidates = all.filter(line => /^[+≈] .{1,30}$/u.test(line)).slice(-MAX_FURTHER_AMOUNTS - 1)
  const others = removeAmountLines(candidates.join('\n')).split('\n')
  const lines = candidates.filter(line => !others.includes(line))
  return {
    words: all
      .filter(line => !lines.includes(line))
      .join('\n')
      .trim(),
    lines: lines.join('\n')
  }
}

export function joinNote({ words, lines }: Record<'words' | 'lines', string>): string {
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
