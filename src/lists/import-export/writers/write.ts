import type { Language } from '../../../i18n/index.ts'
import { itemFieldsToApiJson, withItemFieldDefaults } from '../../items/fields.ts'
import type { ListData } from '../types.ts'
import { formatListsAsCsv } from './csv.ts'
import { formatListsAsMarkdown } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/**
 * Serialises lists into a file that `parseImportText` parses back to the same lists.
 * @param language the user's language, which determines the notation that spreadsheets expect
 */
export function serializeListsForExport(lists: readonly ListData[], format: ExportFormat, language: Language): string {
  return { csv: formatListsAsCsv, json: formatJson, md: formatListsAsMarkdown }[format](lists, language)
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
