import type { Language } from '../../../i18n/index.ts'
import { QUANTITY_SCALE } from '../../items/quantity.ts'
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

/** Formats lists as JSON with the API's field names. */
const formatJson = (lists: readonly ListData[]): string => {
  const exported = lists.map(({ name, isTemplate, items }) => ({
    name,
    isTemplate,
    items: items.map(({ type, thousandths, unit, shop, note, done }) => ({
      name: type,
      quantity: thousandths / QUANTITY_SCALE,
      unit,
      shop,
      note,
      done
    }))
  }))
  return `${JSON.stringify({ lists: exported }, null, 2)}\n`
}
