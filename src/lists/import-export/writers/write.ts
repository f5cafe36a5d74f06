import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { Language } from '../../../i18n/index.ts'
import { itemFieldsToApiJson, withItemFieldDefaults } from '../../items/fields.ts'
import type { ListData } from '../types.ts'
import { formatListsAsCsv } from './csv.ts'
import { iterateMarkdownParts } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/** Other requests are served after this many parts of a file. */
const PARTS_PER_TURN = 100

const iterateParts = (lists: readonly ListData[], format: ExportFormat, language: Language): Iterable<string> =>
  format === 'md'
    ? iterateMarkdownParts(lists, language)
    : [format === 'csv' ? formatListsAsCsv(lists, language) : formatJson(lists)]

/**
 * Serialises lists into a file that `parseImportText` parses back to the same lists.
 * @param language the user's language, which determines the notation that spreadsheets expect
 */
export function serializeListsForExport(lists: readonly ListData[], format: ExportFormat, language: Language): string {
  return [...iterateParts(lists, format, language)].join('')
}

/** Returns the text of `serializeListsForExport` without blocking the server for the seconds that a full list takes. */
export async function serializeListsInTurns(
  lists: readonly ListData[],
  format: ExportFormat,
  language: Language
): Promise<string> {
  const parts: string[] = []
  for (const part of iterateParts(lists, format, language)) {
    if (parts.push(part) % PARTS_PER_TURN === 0) await yieldToEventLoop()
  }
  return parts.join('')
}

/** Converts a list to the JSON of exports and import previews, which has the API's field names. */
export const toListExportJson = ({ name, isTemplate, currency, items }: ListData) => ({
  name,
  isTemplate,
  ...(currency && { currency }),
  items: items.map(item => ({ ...itemFieldsToApiJson(withItemFieldDefaults(item)), done: item.done }))
})

const formatJson = (lists: readonly ListData[]): string =>
  `${JSON.stringify({ lists: lists.map(toListExportJson) }, null, 2)}\n`
