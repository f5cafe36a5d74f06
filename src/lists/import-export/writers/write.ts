import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { Language } from '../../../i18n/index.ts'
import { itemFieldsToApiJson, withItemFieldDefaults } from '../../items/fields.ts'
import type { ListData } from '../types.ts'
import { formatListsAsCsv } from './csv.ts'
import { iterateMarkdownChunks } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/** Other requests are served after this many chunks of a file. */
const CHUNKS_PER_TURN = 100

/**
 * Yields the chunks of a file that `parseImportText` parses back to the same lists.
 * @param language the user's language, which determines the notation that spreadsheets expect
 */
export function* iterateExportChunks(lists: readonly ListData[], format: ExportFormat, language: Language) {
  if (format === 'md') yield* iterateMarkdownChunks(lists, language)
  else if (format === 'csv') yield formatListsAsCsv(lists, language)
  else yield `${JSON.stringify({ lists: lists.map(toListExportJson) }, null, 2)}\n`
}

/** Joins the chunks of a file, and serves other requests meanwhile: a full list takes seconds. */
export async function serializeListsWithoutBlocking(...file: Parameters<typeof iterateExportChunks>): Promise<string> {
  const chunks: string[] = []
  for (const chunk of iterateExportChunks(...file)) {
    if (chunks.push(chunk) % CHUNKS_PER_TURN === 0) await yieldToEventLoop()
  }
  return chunks.join('')
}

/** Converts a list to the JSON of exports and import previews, which has the API's field names. */
export const toListExportJson = ({ name, isTemplate, currency, items }: ListData) => ({
  name,
  isTemplate,
  ...(currency && { currency }),
  items: items.map(item => ({ ...itemFieldsToApiJson(withItemFieldDefaults(item)), done: item.done }))
})
