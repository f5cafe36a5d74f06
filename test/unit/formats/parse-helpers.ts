import assert from 'node:assert/strict'
import { readLists } from '../../../src/lists/import-export/parsers/parse.ts'
import type { ReadFile, ReadOptions, Remark } from '../../../src/lists/import-export/types.ts'

export function read(text: string, options?: ReadOptions): ReadFile {
  const file = readLists(text, options)
  assert.ok('lists' in file, JSON.stringify(file))
  return file
}

/** Lists as lines: `Festa: 2 kg batatas @Lidl (nota) ✓`. */
export const shown = ({ lists }: ReadFile): string[] =>
  lists.flatMap(({ name, items }) =>
    items.map(({ type, thousandths, unit, shop, note, done }) =>
      [
        `${name}:`,
        thousandths / 1000,
        unit,
        type,
        shop && `@${shop}`,
        note && `(${note.replaceAll('\n', '; ')})`,
        done && '✓'
      ]
        .filter(Boolean)
        .join(' ')
    )
  )

/** Remarks as lines: `3 file.noName`. */
export const told = (remarks: Remark[]): string[] => remarks.map(({ line, why }) => `${line ?? ''} ${why.key}`.trim())
