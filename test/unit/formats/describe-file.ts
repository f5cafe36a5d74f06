import { parseImportText } from '../../../src/lists/import-export/parsers/parse.ts'
import type { ImportExportItem, ImportParseOptions } from '../../../src/lists/import-export/types.ts'

const describeItem = ({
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
  if ('why' in file) return file.why.key
  const lists = file.lists.map(({ name, currency, items }) => {
    const title = [name, currency].filter(Boolean).join(' ')
    return `${title && `${title}: `}${items.map(describeItem).join(', ')}`.trim()
  })
  return [...lists, ...[...file.unread, ...file.doubts].map(({ why }) => why.key)].join(' | ')
}
