import type { TranslateFunction } from '../../../i18n/index.ts'
import { type NewItem, toNewItem } from '../../../lists/items/service.ts'
import type { QuickEntryLineError, QuickEntryParseResult } from '../../../lists/quick-entry/entries.ts'
import type { FieldError } from '../../../shared/field-error.ts'

/** Converts parsed quick-entry lines to new items, each with the text that it came from. */
export const quickEntryToNewItems = ({ entries, texts }: QuickEntryParseResult & { ok: true }): NewItem[] =>
  entries.map((entry, index) => ({ ...toNewItem(entry), written: texts[index] ?? '' }))

/** Returns the first error of a quick-entry text as a field error, with the line number where that helps. */
export function quickEntryErrorsToFieldError(errors: readonly QuickEntryLineError[], t: TranslateFunction): FieldError {
  const [{ line, error } = { line: 1, error: { key: 'field.required' as const } }] = errors
  if (errors.length === 1 && line === 1) return error
  return { key: 'quick.inLine', params: { line, problem: t(error.key, 'params' in error ? error.params : undefined) } }
}
