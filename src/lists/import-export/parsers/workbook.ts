import Papa from 'papaparse'
import { openXmlArchive } from '../../../shared/xlsx/archive.ts'
import { openXlsxWorkbook, type XlsxWorkbook } from '../../../shared/xlsx/reader.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_IMPORT_MB, MAX_ITEMS_PER_LIST } from '../../limits.ts'
import type { ParseFailure } from '../types.ts'
import { rejectFile, TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { encodeWorksheetAsText } from './sheets.ts'
import { MAX_CELLS } from './table-cells.ts'
import { createNumberFormatter } from './workbook-numbers.ts'

/** Converts an .xlsx workbook to text, as if its cells had been copied from the spreadsheet. */

/** The maximum uncompressed size of a workbook. 10,000 rows take about 3 MB. */
const MAX_UNCOMPRESSED_MB = 24
const MAX_UNCOMPRESSED_BYTES = MAX_UNCOMPRESSED_MB * 1024 * 1024
/** The rows allowed in addition to the items: a title, a header and any text below the items. */
const MAX_NON_ITEM_ROWS = 100
/** The maximum number of visible sheets in a workbook. */
const MAX_SHEETS = 50

export async function convertWorkbookToText(bytes: Buffer): Promise<{ text: string } | ParseFailure> {
  try {
    const archive = await openXmlArchive(bytes)
    if (archive.uncompressedBytes > MAX_UNCOMPRESSED_BYTES)
      return rejectFile('import.workbook.tooLarge', MAX_UNCOMPRESSED_MB)
    const workbook = await openXlsxWorkbook(archive)
    if (workbook.sheets.length > MAX_SHEETS) return rejectFile('import.workbook.tooManySheets', MAX_SHEETS)
    // All sheets may refer to one large file in the archive.
    if (workbook.sheets.length * archive.uncompressedBytes > 2 * MAX_UNCOMPRESSED_BYTES)
      return rejectFile('import.workbook.largeSheets')
    return await readSheets(workbook)
  } catch {
    return rejectFile('file.sheet')
  }
}

/** Reads the sheets, keeping their empty rows so that line numbers stay correct. */
async function readSheets({ sheets, is1904, readRows }: XlsxWorkbook): Promise<{ text: string } | ParseFailure> {
  const formatNumber = createNumberFormatter(is1904)
  const texts: string[] = []
  let length = 0
  for (const { name, path } of sheets) {
    const rows: string[][] = []
    let filled = 0
    for await (const { index, cells } of readRows(path, MAX_CELLS)) {
      const row = cells.map(cell => (typeof cell === 'string' ? cell : formatNumber(cell.value, cell.format)))
      if (!row.some(Boolean)) continue
      filled += 1
      if (filled > MAX_ITEMS_PER_LIST + MAX_NON_ITEM_ROWS) return TOO_MANY_ITEMS_FAILURE
      if (index >= MAX_IMPORT_LINES) return rejectFile('file.tooManyLines', MAX_IMPORT_LINES)
      // Any number of cells may refer to one long text.
      for (const cell of row) length += cell.length + 1
      if (length > MAX_IMPORT_BYTES) return rejectFile('import.workbook.tooMuchText', MAX_IMPORT_MB)
      while (rows.length < index) rows.push([''])
      rows.push(row)
    }
    if (rows.length > 0) texts.push(encodeWorksheetAsText(name, formatRows(rows)))
  }
  return texts.length > 0 ? { text: texts.join('\n') } : rejectFile('file.empty')
}

/** Formats rows as tab-separated text, or as plain lines if there is only one column. */
const formatRows = (rows: string[][]): string =>
  rows.every(({ length }) => length <= 1)
    ? rows.map(([cell = '']) => cell.replace(/\s+/g, ' ')).join('\n')
    : Papa.unparse(rows, { delimiter: '\t', newline: '\n' })
