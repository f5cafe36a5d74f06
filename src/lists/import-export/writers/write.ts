import type { Language } from '../../../i18n/index.ts'
import { ONE } from '../../items/quantity.ts'
import type { FileList } from '../types.ts'
import { asCsv } from './csv.ts'
import { asMarkdown } from './markdown.ts'

export const fileFormats = ['csv', 'json', 'md'] as const
export type FileFormat = (typeof fileFormats)[number]

/** A file that `readLists` makes the same lists of. `language`: of those who open it, which spreadsheets depend on. */
export function writeLists(lists: readonly FileList[], format: FileFormat, language: Language): string {
  return { csv: asCsv, json: asJson, md: asMarkdown }[format](lists, language)
}

/** Under the API's names. */
const asJson = (lists: readonly FileList[]): string => {
  const written = lists.map(({ name, isTemplate, items }) => ({
    name,
    isTemplate,
    items: items.map(({ type, thousandths, unit, shop, note, done }) => ({
      name: type,
      quantity: thousandths / ONE,
      ...{ unit, shop, note, done }
    }))
  }))
  return `${JSON.stringify({ lists: written }, null, 2)}\n`
}
