/**
 * Splits CSV and Markdown tables into cells. Papa Parse is not used here, because after a misplaced quote it reads the
 * following rows as one cell.
 */

import { MAX_IMPORT_VALUE_LENGTH } from '../collector.ts'

/**
 * The maximum cells per row. The rest is dropped, because no list needs more and millions of cells would block the
 * server.
 */
export const MAX_CELLS = 100

export const trimCell = (cell: string): string => cell.slice(0, MAX_IMPORT_VALUE_LENGTH).trim()

interface Cell {
  text: string
  /** The index of the delimiter or line break after the cell. */
  end: number
}

/** Parses CSV with `\n` line endings. A quote that does not enclose a whole cell is an ordinary character. */
export function* iterateCsvRows(text: string, delimiter: string): Generator<string[]> {
  const isBoundary = (index: number) => index >= text.length || text[index] === delimiter || text[index] === '\n'
  const skipSpaces = (from: number) => {
    let index = from
    while (text[index] === ' ' && delimiter !== ' ') index += 1
    return index
  }

  function readQuotedCell(opening: number): Cell | undefined {
    let closing = text.indexOf('"', opening + 1)
    while (closing >= 0 && text[closing + 1] === '"') closing = text.indexOf('"', closing + 2)
    if (closing < 0) return undefined
    // Some programs do not double the inner quotes: `"Pão "de forma" grande"`.
    if (text[closing - 1] === ' ' && !isBoundary(skipSpaces(closing + 1))) {
      do closing += 1
      while (closing < text.length && text[closing] !== '\n' && !(text[closing] === '"' && isBoundary(closing + 1)))
      if (text[closing] !== '"' || text.slice(opening, closing).includes('\n')) return undefined
    }
    const end = skipSpaces(closing + 1)
    const content = text.slice(opening + 1, Math.min(closing, opening + 2 * MAX_IMPORT_VALUE_LENGTH))
    return isBoundary(end) ? { text: content.replaceAll('""', '"'), end } : undefined
  }

  function readCell(start: number): Cell {
    const first = skipSpaces(start)
    const quoted = text[first] === '"' ? readQuotedCell(first) : undefined
    if (quoted) return quoted
    let end = first
    while (!isBoundary(end)) end += 1
    return { text: text.slice(start, end), end }
  }

  for (let position = 0; position <= text.length; position += 1) {
    const row: string[] = []
    do {
      const cell = readCell(row.length === 0 ? position : position + 1)
      row.push(trimCell(cell.text))
      position = cell.end
    } while (text[position] === delimiter && row.length <= MAX_CELLS)
    while (position < text.length && text[position] !== '\n') position += 1
    yield row
  }
}

/** Returns whether a line is the row of dashes below the header of a Markdown table. */
export const isMarkdownRule = (line: string): boolean =>
  /^[-:|+ \t]+$/.test(line) && line.includes('-') && line.includes('|')

/** Splits a row of a Markdown table. Returns undefined for a line outside a table. */
export function splitMarkdownRow(line: string): string[] | undefined {
  const row = line.trim()
  if (!row.includes('|') || /^#{1,6} /.test(row.replace(/^# +\|/, '|'))) return undefined
  return row
    .replace(/^\||(?<!\\)\|$/g, '')
    .split(/(?<!\\)\|/, MAX_CELLS + 1)
    .map(cell => cell.replaceAll('\\|', '|'))
}
