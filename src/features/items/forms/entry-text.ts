import type { Translate } from '../../../i18n/index.ts'
import { itemOf, type NewItem } from '../../../lists/items/service.ts'
import type { Entries, LineError } from '../../../lists/quick-entry/entries.ts'
import type { FieldError } from '../../../shared/field-error.ts'

/** The items that a text was read as. */
export const itemsIn = ({ entries, texts }: Entries & { ok: true }): NewItem[] =>
  entries.map((entry, index) => ({ ...itemOf(entry), written: texts[index] ?? '' }))

/** The error for a text that cannot be read: its first mistake, with the line's number where that helps. */
export function errorIn(errors: readonly LineError[], t: Translate): FieldError {
  const [{ line, error } = { line: 1, error: { key: 'field.required' as const } }] = errors
  if (errors.length === 1 && line === 1) return error
  return { key: 'quick.inLine', params: { line, problem: t(error.key, 'params' in error ? error.params : undefined) } }
}
