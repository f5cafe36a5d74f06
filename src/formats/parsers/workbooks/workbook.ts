import Papa from 'papaparse'
import { MAX_IMPORT_BYTES, MAX_IMPORT_LINES, MAX_IMPORT_MB, MAX_ITEMS_PER_LIST } from '../../../model/limits.ts'
import type { DecodedFile, ParseFailure, SheetNote } from '../../types.ts'
import { rejectFile, TOO_MANY_ITEMS_FAILURE, toExcerpt } from '../collector.ts'
import { MAX_CELLS } from '../tables/cells.ts'
import { createNumberFormatter } from './numbers.ts'
import { NOTHING_VISIBLE_FAILURE } from './sheet-notes.ts'
import { encodeWorksheetAsText, MAX_SHEETS } from './sheets.ts'
import { openXmlArchive } from './xlsx/archive.ts'
import { type NumberFormat, openXlsxWorkbook, type XlsxCell, type XlsxRow, type XlsxWorkbook } from './xlsx/reader.ts'
import { selectVisibleCells } from './xlsx/visible-cells.ts'

/**
 * Converts an .xlsx workbook to text, as if its visible cells had been copied. Limits count for all sheets together.
 * The library hucre is not used, because it streams cells without their formats and takes some currencies for dates.
 */

/** The maximum uncompressed size of a workbook. 10,000 rows take about 3 MB. */
const MAX_UNCOMPRESSED_MB = 24
const MAX_UNCOMPRESSED_BYTES = MAX_UNCOMPRESSED_MB * 1024 * 1024
/** The rows allowed for each sheet in addition to the items: a title, a header and any text below the items. */
const MAX_NON_ITEM_ROWS = 100
/** Excel allows about 250. Beyond the 1,000 that numfmt caches, it would parse a format again for every cell. */
const MAX_NUMBER_FORMATS = 500

class WorkbookLimitError extends Error {
  readonly failure: ParseFailure

  constructor(failure: ParseFailure) {
    super(failure.why.key)
    this.failure = failure
  }
}

export async function convertWorkbookToText(bytes: Buffer): Promise<DecodedFile | ParseFailure> {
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
  } catch (error) {
    return error instanceof WorkbookLimitError ? error.failure : rejectFile('file.sheet')
  }
}

/** Creates the function that reads each sheet of a workbook. It throws WorkbookLimitError for too many rows. */
function createSheetReader({ sheets, readSheet }: XlsxWorkbook) {
  let remainingRows = MAX_ITEMS_PER_LIST + MAX_NON_ITEM_ROWS * sheets.length
  let remainingLines = MAX_IMPORT_LINES
  return async (path: string) => {
    const rows: XlsxRow[] = []
    let lineCount = 0
    const layout = await readSheet(path, MAX_CELLS, row => {
      if (!row.isHidden && --remainingRows < 0) throw new WorkbookLimitError(TOO_MANY_ITEMS_FAILURE)
      lineCount = Math.max(lineCount, row.index + 1, rows.push(row))
      if (lineCount > remainingLines) throw new WorkbookLimitError(rejectFile('file.tooManyLines', MAX_IMPORT_LINES))
    })
    remainingLines -= lineCount
    return { ...selectVisibleCells(rows, layout), farColumns: layout.hasFarCells ? [MAX_CELLS - 1] : [] }
  }
}

/** Creates the function that formats each cell of a workbook. It throws WorkbookLimitError for too much work. */
function createCellFormatter({ is1904 }: XlsxWorkbook): (cell: XlsxCell) => string {
  const formatNumber = createNumberFormatter(is1904)
  const formats = new Set<NumberFormat>()
  let length = 0
  return cell => {
    const isText = typeof cell === 'string'
    if (!isText && formats.add(cell.format).size > MAX_NUMBER_FORMATS)
      throw new WorkbookLimitError(rejectFile('import.workbook.tooManyFormats', MAX_NUMBER_FORMATS))
    const text = isText ? cell : formatNumber(cell.value, cell.format)
    // Any number of cells may refer to one long text. A number that shows nothing counts as long as its format.
    length += 1 + (isText || text ? text : String(cell.format)).length
    if (length > MAX_IMPORT_BYTES)
      throw new WorkbookLimitError(rejectFile('import.workbook.tooMuchText', MAX_IMPORT_MB))
    return text
  }
}

/** Reads the sheets, keeping their empty rows so that line numbers stay correct. */
async function readSheets(workbook: XlsxWorkbook): Promise<DecodedFile | ParseFailure> {
  const readVisibleCells = createSheetReader(workbook)
  const formatCell = createCellFormatter(workbook)
  const texts: string[] = []
  const sheetNotes: SheetNote[] = []
  for (const { name, path } of workbook.sheets) {
    const sheet = toExcerpt(name)
    const visible = await readVisibleCells(path)
    const rows: string[][] = []
    for (const { position, cells } of visible.rows) {
      const row = cells.map(formatCell)
      if (!row.some(Boolean)) continue
      while (rows.length < position) rows.push([''])
      rows.push(row)
    }
    if (rows.length > 0) texts.push(encodeWorksheetAsText(sheet, formatRows(rows)))
    for (const kind of ['hiddenRows', 'hiddenColumns', 'farColumns', 'mergedRows'] as const)
      if (visible[kind].length > 0) sheetNotes.push({ sheet, kind, indexes: visible[kind] })
  }
  for (const name of workbook.hiddenSheetNames.slice(0, MAX_SHEETS))
    sheetNotes.push({ sheet: toExcerpt(name), kind: 'hidden', indexes: [] })
  if (texts.length === 0) return sheetNotes.length > 0 ? NOTHING_VISIBLE_FAILURE : rejectFile('file.empty')
  return { status: 'decoded', text: texts.join('\n'), ...(sheetNotes.length > 0 && { sheetNotes }) }
}

/** Formats rows as tab-separated text, or as plain lines if there is only one column. */
const formatRows = (rows: string[][]): string =>
  rows.every(({ length }) => length <= 1)
    ? rows.map(([cell = '']) => cell.replace(/\s+/g, ' ')).join('\n')
    : Papa.unparse(rows, { delimiter: '\t', newline: '\n' })
