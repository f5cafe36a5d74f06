// Reads the names of units. This is apart from quantity.ts, whose tables are in the script of a first visit.

import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, stripInvisible } from '../../shared/text.ts'
import { MAX_UNIT_LENGTH } from './quantity.ts'

/** Folded aliases of each standard unit. Words for "piece" map to no unit. */
const UNIT_ALIASES: Readonly<Record<string, string>> = {
  kg: 'kgs kilo kilos quilo quilos kilogram kilograms kilogramo kilogramos quilograma quilogramas kilogramme kilogrammes',
  g: 'gr grs grama gramas gram grams gramo gramos gramme grammes',
  l: 'lt lts ltr litro litros litre litres liter liters',
  ml: 'mililitro mililitros millilitre millilitres milliliter milliliters',
  '': 'x un und unid unids unidade unidades unit units ud uds unidad unidades'
}
export const UNITS_BY_ALIAS = new Map<string, string>()
for (const unit of Object.keys(UNIT_ALIASES)) {
  for (const name of [unit, ...(UNIT_ALIASES[unit] ?? '').split(' ')]) UNITS_BY_ALIAS.set(name, unit)
}

/**
 * Maps a word such as `Kg`, `quilos`, `litres` or `unid.` to `kg`, `g`, `l`, `ml` or the empty unit. Returns undefined
 * for any other word.
 */
export const findStandardUnit = (word: string): string | undefined =>
  UNITS_BY_ALIAS.get(foldCaseAndAccents(word).replace(/\.$/, ''))

/**
 * Parses and validates a unit from a form or JSON value. Standard units are normalised; a custom unit stays as entered.
 */
export function parseUnitField(raw: unknown): FieldValidationResult<string> {
  if (raw === undefined || raw === null) return { value: '' }
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  if (typeof raw !== 'string') return createFieldErrorResult('field.invalid')
  const word = stripInvisible(raw).trim().replace(/ +/g, ' ')
  const standard = findStandardUnit(word)
  if (standard !== undefined) return { value: standard }
  if (hasMoreCodePointsThan(word, MAX_UNIT_LENGTH))
    return createFieldErrorResult('field.tooLong', { max: MAX_UNIT_LENGTH })
  return /^\p{L}[\p{L}\p{M}\p{N} .'’/%-]*$/u.test(word) ? { value: word } : createFieldErrorResult('field.unit')
}
