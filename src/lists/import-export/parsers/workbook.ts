import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import { type CellValue, readXlsx, streamXlsxRows } from 'hucre/xlsx'
import Papa from 'papaparse'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_ITEMS_PER_LIST } from '../../limits.ts'
import type { ParseFailure } from '../types.ts'
import { TOO_MANY_ITEMS_FAILURE } from './collector.ts'
import { encodeWorksheetAsText } from './sheets.ts'

/** Converts an .xlsx workbook to text, as if its cells had been copied from the spreadsheet. */

/** The maximum uncompressed size of a workbook. 10,000 rows take about 3 MB. */
const MAX_UNCOMPRESSED_BYTES = 24 * 1024 * 1024
/** How many rows are read before yielding to other requests. */
const ROWS_PER_YIELD = 200
/** The maximum number of cells that are read per row. Further columns are ignored. */
const MAX_CELLS = 100

/** The rows allowed in addition to the items: a title, a header and any text below the items. */
const MAX_NON_ITEM_ROWS = 100

/** The maximum number of visible sheets in a workbook. The library rereads a workbook's shared parts for each sheet. */
const MAX_SHEETS = 50

const ZIP_ENTRY_SIGNATURE = Buffer.from('PK\x01\x02', 'latin1')

/** Sums the sizes in the zip's directory. An entry that is larger than it claims is not decompressed. */
function sumUncompressedSizes(bytes: Buffer): number {
  let size = 0
  for (
    let offset = bytes.indexOf(ZIP_ENTRY_SIGNATURE);
    offset >= 0 && offset + 28 <= bytes.length;
    offset = bytes.indexOf(ZIP_ENTRY_SIGNATURE, offset + 4)
  ) {
    size += bytes.readUInt32LE(offset + 24)
  }
  return size
}

export async function convertWorkbookToText(bytes: Buffer): Promise<{ text: string } | ParseFailure> {
  const uncompressedBytes = sumUncompressedSizes(bytes)
  if (uncompressedBytes > MAX_UNCOMPRESSED_BYTES) return TOO_MANY_ITEMS_FAILURE
  try {
    const visibleSheets: { name: string; index: number }[] = []
    await readXlsx(bytes, {
      sheets: ({ name, hidden, veryHidden }, index) => {
        if (!hidden && !veryHidden) visibleSheets.push({ name, index })
        return false
      }
    })
    if (visibleSheets.length > MAX_SHEETS || visibleSheets.length * uncompressedBytes > 2 * MAX_UNCOMPRESSED_BYTES)
      return TOO_MANY_ITEMS_FAILURE
    let length = 0
    const sheets: string[] = []
    for (const { name, index } of visibleSheets) {
      const rows = await readSheetRows(bytes, index)
      if (!rows) return TOO_MANY_ITEMS_FAILURE
      // Any number of cells may refer to one long text.
      for (const row of rows) for (const cell of row) length += cell.length + 1
      if (length > MAX_IMPORT_BYTES) return TOO_MANY_ITEMS_FAILURE
      if (rows.length > 0) sheets.push(encodeWorksheetAsText(name, formatRows(rows)))
    }
    return sheets.length > 0 ? { text: sheets.join('\n') } : { why: { key: 'file.empty' } }
  } catch {
    return { why: { key: 'file.sheet' } }
  }
}

/**
 * Reads a sheet, keeping its empty rows so that line numbers stay correct. Returns undefined if it has too many rows.
 */
async function readSheetRows(bytes: Buffer, sheet: number): Promise<string[][] | undefined> {
  const rows: string[][] = []
  let count = 0
  let filled = 0
  for await (const { index, values } of streamXlsxRows(bytes, { sheet })) {
    count += 1
    if (count % ROWS_PER_YIELD === 0) await yieldToEventLoop()
    const cells = values.slice(0, MAX_CELLS).map(formatCell)
    if (!cells.some(Boolean)) continue
    filled += 1
    if (index >= MAX_IMPORT_LINES || filled > MAX_ITEMS_PER_LIST + MAX_NON_ITEM_ROWS) return undefined
    while (rows.length < index) rows.push([''])
    rows.push(cells)
  }
  return rows
}

/** Formats rows as tab-separated text, or as plain lines if there is only one column. */
const formatRows = (rows: string[][]): string =>
  rows.every(({ length }) => length <= 1)
    ? rows.map(([cell = '']) => cell.replace(/\s+/g, ' ')).join('\n')
    : Papa.unparse(rows, { delimiter: '\t', newline: '\n' })

function formatCell(value: CellValue): string {
  if (value instanceof Date) {
    const [day = '', time = ''] = value.toISOString().slice(0, 16).split('T')
    // Excel stores a time without a date on its first day.
    return day < '1900-01-02' ? time : time === '00:00' ? day : `${day} ${time}`
  }
  // Add a fourth decimal, because `1.125` could be read as 1125.
  if (typeof value === 'number') return String(value).replace(/\.\d{3}$/, '$&0')
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE'
  return value === null || value === undefined ? '' : String(value)
}
