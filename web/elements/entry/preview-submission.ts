// What Add sends for a preview.

import { findNoteError, MAX_QUICK_ENTRY_LINES } from '../../../src/text/entries.ts'
import type { EnteredNameAndAmount } from '../../outbox/entry.ts'
import { t } from '../../shared/texts.ts'
import { toOptimisticRows } from './entry-reading.ts'
import type { PreviewEntry } from './preview-items.ts'
import type { confirmRecipe } from './preview-recipes.ts'
import { toChosenItemFields } from './preview-request.ts'
import { findCurrencyError } from './price-preview.ts'

/** The size limit of a request, less the form's other fields. */
const MAX_FIELD_BYTES = 62 * 1024

/** What Add does with a preview. Without `error` and `fields`, the text is sent as it is. */
export interface PreviewSubmission {
  error?: string
  fields?: Record<string, string>
  rows?: EnteredNameAndAmount[]
  /** The addition's name in messages, if it is not that of its first item. */
  name?: string
  /** Set if the recipes' methods do not fit into the request. */
  dropsMethods?: boolean
}

const fitsIntoRequest = (fields: Record<string, string>): boolean =>
  String(new URLSearchParams(fields)).length <= MAX_FIELD_BYTES

function findError(entries: readonly PreviewEntry[]): string | undefined {
  // A heading that became a note may not fit.
  const noteError = entries.map(({ note }) => findNoteError(note)).find(Boolean)
  if (noteError) return `${t('file.column.note')}: ${t(noteError.key, noteError.params)}`
  if (entries.length > MAX_QUICK_ENTRY_LINES) return t('recipe.tooMuch')
  return entries.length === 0 ? t('preview.js.nothing') : findCurrencyError(entries)
}

/**
 * Sends the text, which the server reads as the preview did. Without the server's response, the preview lacked the shops
 * and names that only the server knows, so its items are sent too.
 */
export function toUnchangedSubmission(
  entries: readonly PreviewEntry[],
  text: string,
  lacksResponse: boolean
): PreviewSubmission {
  const rows = toOptimisticRows(entries)
  const fields = lacksResponse && !findError(entries) && { ...toChosenItemFields(entries), entry: text, unchanged: '1' }
  return fields && fitsIntoRequest(fields) ? { rows, fields } : { rows }
}

export function toSubmission(
  entries: readonly PreviewEntry[],
  confirmations: readonly ReturnType<typeof confirmRecipe>[]
): PreviewSubmission {
  const recipeError = confirmations.find(result => typeof result === 'string')
  const error = findError(entries) ?? (recipeError && t(recipeError))
  if (error) return { error }
  const recipes = confirmations.filter(result => typeof result === 'object')
  const toFields = (omitted = '') => {
    const json = JSON.stringify(recipes, (key, value) => (omitted && key === omitted ? undefined : value))
    const whole = { ...toChosenItemFields(entries), ...(recipes.length > 0 && { recipes: json }) }
    // The text only repeats the chosen items.
    return [whole, { ...whole, entry: entries[0]?.name ?? '' }].find(fitsIntoRequest)
  }
  const complete = toFields()
  const fields = complete ?? toFields('method')
  if (!fields) return { error: t('recipe.tooMuch') }
  return { rows: toOptimisticRows(entries), fields, name: recipes[0]?.title ?? '', dropsMethods: !complete }
}
