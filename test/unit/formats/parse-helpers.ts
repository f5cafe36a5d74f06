import assert from 'node:assert/strict'
import { parseImportText } from '../../../src/formats/parsers/parse.ts'
import type { ImportParseOptions, ParsedFile } from '../../../src/formats/types.ts'
import type { LineRemark } from '../../../src/text/markup/remarks.ts'

export function parseImportFileOrFail(text: string, options?: ImportParseOptions): ParsedFile {
  const file = parseImportText(text, options)
  assert.ok(file.status === 'parsed', JSON.stringify(file))
  return file
}

/** Formats each item as one line: `Festa: 2 kg batatas @Lidl (nota) ✓`. */
export const formatImportedItemsForTest = ({ lists }: ParsedFile): string[] =>
  lists.flatMap(({ name: listName, items }) =>
    items.map(({ name, thousandths, unit, shop, note, done }) =>
      [
        `${listName}:`,
        thousandths / 1000,
        unit,
        name,
        shop && `@${shop}`,
        note && `(${note.replaceAll('\n', '; ')})`,
        done && '✓'
      ]
        .filter(Boolean)
        .join(' ')
    )
  )

/** Formats each remark as its line number and message key: `3 file.noName`. */
export const formatImportRemarksForTest = (remarks: LineRemark[]): string[] =>
  remarks.map(({ line, why }) => `${line ?? ''} ${why.key}`.trim())
