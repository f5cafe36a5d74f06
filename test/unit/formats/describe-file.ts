import assert from 'node:assert/strict'
import { parseImportText } from '../../../src/formats/parsers/parse.ts'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import type { ImportExportItem, ImportParseOptions } from '../../../src/formats/types.ts'

export const describeItem = ({
  name,
  thousandths,
  unit,
  shop,
  note,
  done,
  aisle,
  price,
  pricePer
}: ImportExportItem): string =>
  [
    done && '✓',
    (thousandths !== 1000 || unit) && thousandths / 1000,
    unit,
    `«${name}»`,
    shop && `@${shop}`,
    aisle && `#${aisle}`,
    typeof price === 'number' && `${price}¢${pricePer ? `/${pricePer / 1000}` : ''}`,
    note && `(${note.replaceAll('\n', '; ')})`
  ]
    .filter(Boolean)
    .join(' ')

/**
 * Parses a text and describes the result in one line: `Festa EUR: ✓ 2 kg «uvas» @Lidl #produce 199¢ (nota) | file.aside`.
 * A rejected text gives its message key.
 */
export function describeImport(text: string, options?: ImportParseOptions): string {
  const file = parseImportText(text, options)
  if (file.status === 'rejected') return file.why.key
  const lists = file.lists.map(({ name, currency, items }) => {
    const title = [name, currency].filter(Boolean).join(' ')
    return `${title && `${title}: `}${items.map(describeItem).join(', ')}`.trim()
  })
  return [...lists, ...[...file.unread, ...file.doubts].map(({ why }) => why.key)].join(' | ')
}

/** Asserts that each key, pasted into the add field, gives the items and doubts that its value describes. */
export function assertPastes(expected: Record<string, string>, options?: ImportParseOptions): void {
  const actual = Object.keys(expected).map(text => {
    const result = parsePastedText(text, options)
    assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
    return [text, [result.entries.map(describeItem).join(', '), ...result.doubts.map(({ why }) => why.key)].join(' | ')]
  })
  assert.deepEqual(Object.fromEntries(actual), expected)
}
