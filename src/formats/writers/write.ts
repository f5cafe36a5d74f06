import type { Language } from '../../i18n/index.ts'
import { getAisleId, getBuiltInAisle, isOwnAisle } from '../../model/aisles/item-aisle.ts'
import { itemFieldsToApiJson, withItemFieldDefaults } from '../../model/items/fields.ts'
import { formatIsoTime } from '../../model/items/timing-json.ts'
import { toRowJson } from '../row-json.ts'
import type { ImportExportItem, ListData } from '../types.ts'
import { iterateCsvChunks } from './csv.ts'
import { iterateMarkdownChunks } from './markdown.ts'

export const EXPORT_FORMATS = ['csv', 'json', 'md'] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]

/**
 * Yields the chunks of a file that `parseImportText` parses back to the same lists.
 * @param language the user's language, which determines the notation that spreadsheets expect
 */
export function* iterateExportChunks(lists: readonly ListData[], format: ExportFormat, language: Language) {
  if (format === 'md') yield* iterateMarkdownChunks(lists, language)
  else if (format === 'csv') yield* iterateCsvChunks(lists, language)
  else yield* iterateJsonChunks(lists)
}

const formatIndentedJson = (value: object, indent: string): string =>
  indent + JSON.stringify(value, null, 2).replaceAll('\n', `\n${indent}`)

/** Yields the text of `JSON.stringify({ lists }, null, 2)`, item by item. */
function* iterateJsonChunks(lists: readonly ListData[]): Generator<string> {
  yield '{\n  "lists": ['
  for (const [listIndex, list] of lists.entries()) {
    const withoutItems = formatIndentedJson(toListExportJson({ ...list, items: [] }), '    ')
    // `items` is the last member.
    yield `${listIndex > 0 ? ',' : ''}\n${withoutItems.slice(0, withoutItems.lastIndexOf(']'))}`
    for (const [index, item] of list.items.entries())
      yield `${index > 0 ? ',' : ''}\n${formatIndentedJson(toItemExportJson(item), '        ')}`
    yield `${list.items.length > 0 ? '\n      ' : ''}]\n    }`
  }
  yield `${lists.length > 0 ? '\n  ' : ''}]\n}\n`
}

/** Returns the members that an item in an own aisle has in JSON, and none for any other item. */
const toOwnAisleJson = ({ aisle = '' }: ImportExportItem) =>
  isOwnAisle(aisle) && { aisle: getBuiltInAisle(aisle), aisleId: getAisleId(aisle) }

const toItemExportJson = (item: ImportExportItem) => ({
  ...itemFieldsToApiJson(withItemFieldDefaults(item)),
  ...toOwnAisleJson(item),
  done: item.done,
  ...(item.urgent && { urgent: true }),
  ...(item.snoozedUntil && { snoozedUntil: formatIsoTime(item.snoozedUntil) }),
  ...toRowJson(item)
})

/** Converts a list to the JSON of exports and import previews, which has the API's field names. */
export const toListExportJson = ({ name, isTemplate, isArchived, currency, layout, items }: ListData) => ({
  name,
  isTemplate,
  ...(isArchived && { isArchived }),
  ...(currency && { currency }),
  ...(layout && { settings: layout }),
  items: items.map(toItemExportJson)
})
