import type { Language } from '../../../i18n/index.ts'
import { toFieldsJson, withFieldDefaults } from '../../items/fields.ts'
import type { ListData } from '../types.ts'
import { formatCsv } from './csv.ts'
import { formatMarkdown } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/**
 * Serialises lists into a file that `parseLists` parses back to the same lists.
 * @param language the user's language, which determines the notation that spreadsheets expect
 */
export function serializeLists(lists: readonly ListData[], format: ExportFormat, language: Language): string {
  return { csv: formatCsv, json: formatJson, md: formatMarkdown }[format](lists, language)
}

/** Converts a list to the JSON of exports and import previews, which has the API's field names. */
export const toListDataJson = ({ name, isTemplate, items }: ListData) => ({
  name,
  isTemplate,
  items: items.map(item => ({ ...toFieldsJson(withFieldDefaults(item)), done: item.done }))
})

const formatJson = (lists: readonly ListData[]): string =>
  `${JSON.stringify({ lists: lists.map(toListDataJson) }, null, 2)}\n`
