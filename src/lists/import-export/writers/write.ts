import type { Language } from '../../../i18n/index.ts'
import { QUANTITY_SCALE } from '../../items/quantity.ts'
import type { ListData } from '../types.ts'
import { formatCsv } from './csv.ts'
import { formatMarkdown } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/** A file that `readLists` makes the same lists of. `language`: of those who open it, which spreadsheets depend on. */
export function serializeLists(lists: readonly ListData[], format: ExportFormat, language: Language): string {
  return { csv: formatCsv, json: formatJson, md: formatMarkdown }[format](lists, language)
}

/** Under the API's names. */
const formatJson = (lists: readonly ListData[]): string => {
  const exported = lists.map(({ name, isTemplate, items }) => ({
    name,
    isTemplate,
    items: items.map(({ type, thousandths, unit, shop, note, done }) => ({
      name: type,
      quantity: thousandths / QUANTITY_SCALE,
      ...{ unit, shop, note, done }
    }))
  }))
  return `${JSON.stringify({ lists: exported }, null, 2)}\n`
}
