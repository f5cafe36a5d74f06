import { setImmediate as letOthers } from 'node:timers/promises'
import { type CellValue, readXlsx, streamXlsxRows } from 'hucre/xlsx'
import Papa from 'papaparse'
import { MAX_ITEMS } from '../../items/schema.ts'
import { MAX_FILE, MAX_LINES, type NotRead } from '../types.ts'
import { tooMany } from './collector.ts'
import { asSheet } from './sheets.ts'

/** Makes text of an .xlsx, as if it had been copied out of the spreadsheet. */

/** What a workbook may have unpacked: 10,000 rows are 3 MB. */
const MAX_UNPACKED = 24 * 1024 * 1024
/** Rows that are read before other requests get their turn. */
const ROWS_AT_A_TIME = 200
/** Columns beyond these are ignored. */
const MAX_CELLS = 100

/** A title, a header, and what was written below the items. */
const MAX_ABOVE = 100

/** The library reads the shared parts of a workbook again for each sheet. */
const MAX_SHEETS = 50

const ENTRY = Buffer.from('PK\x01\x02', 'latin1')

/** Adds up the sizes in the zip's directory. An entry that is larger than it claims is not unpacked. */
function unpackedSize(bytes: Buffer): number {
  let size = 0
  for (let at = bytes.indexOf(ENTRY); at >= 0 && at + 28 <= bytes.length; at = bytes.indexOf(ENTRY, at + 4)) {
    size += bytes.readUInt32LE(at + 24)
  }
  return size
}

export async function textOfWorkbook(bytes: Buffer): Promise<{ text: string } | NotRead> {
  const unpacked = unpackedSize(bytes)
  if (unpacked > MAX_UNPACKED) return tooMany
  try {
    const names: { name: string; index: number }[] = []
    await readXlsx(bytes, {
      sheets: ({ name, hidden, veryHidden }, index) => {
        if (!hidden && !veryHidden) names.push({ name, index })
        return false
      }
    })
    if (names.length > MAX_SHEETS || names.length * unpacked > 2 * MAX_UNPACKED) return tooMany
    let length = 0
    const sheets: string[] = []
    for (const { name, index } of names) {
      const rows = await rowsOf(bytes, index)
      if (!rows) return tooMany
      // Any number of cells may refer to one long text.
      for (const row of rows) for (const cell of row) length += cell.length + 1
      if (length > MAX_FILE) return tooMany
      if (rows.length > 0) sheets.push(asSheet(name, asText(rows)))
    }
    return sheets.length > 0 ? { text: sheets.join('\n') } : { why: { key: 'file.empty' } }
  } catch {
    return { why: { key: 'file.sheet' } }
  }
}

/** Reads a sheet, with its empty rows so that line numbers stay right. Undefined if it has too many. */
async function rowsOf(bytes: Buffer, sheet: number): Promise<string[][] | undefined> {
  const rows: string[][] = []
  let count = 0
  let filled = 0
  for await (const { index, values } of streamXlsxRows(bytes, { sheet })) {
    count += 1
    if (count % ROWS_AT_A_TIME === 0) await letOthers()
    const cells = values.slice(0, MAX_CELLS).map(textOf)
    if (!cells.some(Boolean)) continue
    filled += 1
    if (index >= MAX_LINES || filled > MAX_ITEMS + MAX_ABOVE) return undefined
    while (rows.length < index) rows.push([''])
    rows.push(cells)
  }
  return rows
}

/** Cells with tabs between; of a single column the lines, as one writes them. */
const asText = (rows: string[][]): string =>
  rows.every(({ length }) => length <= 1)
    ? rows.map(([cell = '']) => cell.replace(/\s+/g, ' ')).join('\n')
    : Papa.unparse(rows, { delimiter: '\t', newline: '\n' })

function textOf(value: CellValue): string {
  if (value instanceof Date) {
    const [day = '', time = ''] = value.toISOString().slice(0, 16).split('T')
    // Excel stores a time without a date on its first day.
    return day < '1900-01-02' ? time : time === '00:00' ? day : `${day} ${time}`
  }
  // `1.125` could be a thousand and more.
  if (typeof value === 'number') return String(value).replace(/\.\d{3}$/, '$&0')
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE'
  return value === null || value === undefined ? '' : String(value)
}
