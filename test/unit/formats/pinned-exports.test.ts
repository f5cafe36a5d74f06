// Markdown and the sent text quote whatever the reader would misread, so a change to the reader can change an export.
// Users keep such files: if a change is intended, the earlier files must still be read as the same items.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import type { ImportExportItem, ListData } from '../../../src/formats/types.ts'
import { EXPORT_FORMATS, type ExportFormat } from '../../../src/formats/writers/write.ts'
import type { Language } from '../../../src/i18n/index.ts'
import { PARSER_LANGUAGES } from '../../../src/i18n/languages.ts'
import { withItemFieldDefaults } from '../../../src/model/items/fields.ts'
import { getPricePer } from '../../../src/model/prices/price.ts'
import { formatListAsText } from '../../../src/text/exports/format.ts'
import { serializeListsForExport } from '../../helper/export-text.ts'
import { parseImportFileOrFail } from './parse-helpers.ts'
import { PINNED_LIST, PLAIN_LIST } from './pinned-list.ts'

/** Lists the fields that every format has. */
function describeItem(item: ImportExportItem): string {
  const { name, thousandths, unit, shop, note, price, pricePer, shelfPrice, shelfUnit } = withItemFieldDefaults(item)
  const prices = [price, getPricePer({ pricePer, unit }), shelfPrice, shelfUnit]
  return JSON.stringify([name, thousandths, unit, shop, note, item.done, ...prices])
}

const readStored = (fileName: string): string => readFileSync(new URL(`exports/${fileName}`, import.meta.url), 'utf8')

function write(list: ListData, format: ExportFormat | 'txt', language: Language): string {
  if (format !== 'txt') return serializeListsForExport([list], format, language)
  const items = list.items.map(item => ({ ...item, currency: list.currency }))
  return formatListAsText(items, language)
}

function testImport(fileName: string, list: ListData): void {
  test(`${fileName} is imported as the same items`, () => {
    const { lists, unread } = parseImportFileOrFail(readStored(fileName))
    assert.deepEqual(lists.flatMap(({ items }) => items).map(describeItem), list.items.map(describeItem))
    assert.deepEqual(unread, [])
  })
}

function testReading(fileName: string, list: ListData): void {
  testImport(fileName, list)
  // The add field does not read JSON.
  if (fileName.endsWith('.json')) return
  test(`${fileName} is pasted as the same items`, () => {
    const result = parsePastedText(readStored(fileName))
    assert.ok(result.ok, JSON.stringify(result))
    assert.deepEqual(result.entries.map(describeItem), list.items.map(describeItem))
  })
}

function testExport(fileName: string, ...[list, format, language]: Parameters<typeof write>): void {
  test(`${fileName} is what this release writes`, () => {
    assert.deepEqual(write(list, format, language).split('\n'), readStored(fileName).split('\n'))
  })
  testReading(fileName, list)
}

describe('the stored exports', () => {
  for (const format of [...EXPORT_FORMATS, 'txt'] as const) {
    for (const language of format === 'json' ? (['en'] as const) : PARSER_LANGUAGES)
      testExport(`list.${language}.${format}`, PINNED_LIST, format, language)
  }
  for (const format of ['md', 'txt'] as const) testExport(`plain.en.${format}`, PLAIN_LIST, format, 'en')
  // Release 1.4 wrote no needs.
  testReading('1.4/list.en.json', PINNED_LIST)
  // Release 1.3 did not quote a name before a unit such as `g bag`.
  for (const format of ['md', 'txt']) {
    testReading(`1.3/list.en.${format}`, PINNED_LIST)
    testReading(`1.3/plain.en.${format}`, PLAIN_LIST)
  }
  // Release 1.2 did not break up tags in Markdown, and 1.1 also quoted fewer names.
  testReading('1.2/list.en.md', PINNED_LIST)
  testReading('1.2/plain.en.md', PLAIN_LIST)
  // Pasted, this file cannot be told from a recipe, in which `garlic, crushed` has a note.
  testImport('1.1/plain.en.md', PLAIN_LIST)
})
