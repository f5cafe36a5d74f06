// The entries in which an editor shows the amounts below an item's name. The page and its script send the same fields.

import type { Language } from '../../i18n/languages.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { formatQuantity, isValidQuantity, parseQuantityField } from '../amounts/quantity.ts'
import { parseUnitField } from '../amounts/standard-units.ts'
import { isSameAmount } from '../amounts/sums.ts'
import { MAX_FURTHER_AMOUNTS } from '../limits.ts'
import { listNoteAmounts, type NoteAmount, type NoteAmountEdit } from '../row/columns.ts'
import type { Row } from '../row/row.ts'

/** The field names of each entry. One entry is for the restated amount. */
export const AMOUNT_ENTRY_FIELDS = Array.from({ length: MAX_FURTHER_AMOUNTS + 1 }, (_, index) => ({
  quantity: `amount_${index}`,
  unit: `amount_unit_${index}`,
  remove: `remove_amount_${index}`,
  /** What the user saw, as `THOUSANDTHS:KIND:UNIT`. */
  seen: `seen_amount_${index}`
}))

type Fields = Readonly<Record<string, unknown>>

/** Returns the fields of a row's entries, as they are before an edit. */
export const toAmountEntryValues = (row: Row, language: Language): Record<string, string> =>
  Object.fromEntries(
    listNoteAmounts(row).flatMap(({ thousandths, unit, isRestated }, index) => {
      const names = AMOUNT_ENTRY_FIELDS[index] as (typeof AMOUNT_ENTRY_FIELDS)[number]
      return [
        [names.quantity, formatQuantity(thousandths, language)],
        [names.unit, unit],
        [names.seen, `${thousandths}:${isRestated ? 'restated' : 'further'}:${unit}`]
      ]
    })
  )

/** Returns the entries that a form has, each with its field names and the amount that the user saw. */
export const listAmountEntries = (fields: Fields) =>
  AMOUNT_ENTRY_FIELDS.flatMap(names => {
    const [, number, kind, text] = /^(\d+):(restated|further):(.*)$/.exec(String(fields[names.seen])) ?? []
    const [thousandths, { value: unit }] = [Number(number), parseUnitField(text)]
    if (!isValidQuantity(thousandths) || unit === undefined) return []
    const seen: NoteAmount = { thousandths, unit, isRestated: kind === 'restated' }
    return { names, seen }
  })

/** Reads the entries that the user has changed. One without a quantity is removed. */
export function readAmountEntries(fields: Fields): { edits: NoteAmountEdit[]; errors: Record<string, FieldError> } {
  const edits: NoteAmountEdit[] = []
  const errors: Record<string, FieldError> = {}
  for (const { names, seen } of listAmountEntries(fields)) {
    const [quantity, unit] = [parseQuantityField(fields[names.quantity]), parseUnitField(fields[names.unit])]
    if (fields[names.remove] || String(fields[names.quantity]).trim() === '') edits.push({ seen })
    else if (quantity.error) errors[names.quantity] = quantity.error
    else if (unit.error) errors[names.unit] = unit.error
    else if (seen.isRestated && unit.value === '') errors[names.unit] = { key: 'field.required' }
    else {
      const wanted = { thousandths: quantity.value, unit: unit.value }
      if (!isSameAmount(seen, wanted)) edits.push({ seen, wanted })
    }
  }
  return { edits, errors }
}

export type AmountFields = Record<'quantity' | 'unit', string>

/** Returns the amounts that the user has changed in an item's form, each as `read` rewrites it. */
export function rewriteChangedAmounts(
  fields: Fields,
  language: Language,
  read: (typed: AmountFields) => AmountFields | undefined
): Record<string, string> {
  const entries = [
    { names: { quantity: 'quantity', unit: 'unit' }, shown: fields.seen_quantity },
    ...listAmountEntries(fields).map(({ names, seen }) => ({
      names,
      shown: formatQuantity(seen.thousandths, language)
    }))
  ]
  const pairs = entries.flatMap(({ names, shown }) => {
    const [quantity, unit = ''] = [fields[names.quantity], fields[names.unit]]
    const plain =
      typeof quantity === 'string' && typeof unit === 'string' && quantity !== shown && read({ quantity, unit })
    return plain ? Object.entries({ [names.quantity]: plain.quantity, [names.unit]: plain.unit }) : []
  })
  return Object.fromEntries(pairs)
}
