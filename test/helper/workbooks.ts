/** Builds .xlsx files from XML, including shapes that no library writes. */

import { zipSync } from 'fflate'

interface WorkbookParts {
  /** The content of each `<worksheet>`. The sheets are named Sheet1, Sheet2 and so on. */
  sheets: string[]
  hiddenSheetIndexes?: number[]
  strings?: string[]
  /** The number format of each cell style. */
  formats?: string[]
  /** Changes a file's name in the archive, but not the references to it. */
  rename?: (path: string) => string
}

export const repeatText = (count: number, build: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => build(index)).join('')

/** @param cells the texts, separated by `|` */
export const buildRowXml = (cells: string, attributes = ''): string =>
  `<row ${attributes}><c t="str"><v>${cells.replaceAll('|', '</v></c><c t="str"><v>')}</v></c></row>`

export const buildSheetXml = (rows: string, merged: string[] = [], columns = ''): string =>
  `<cols>${columns}</cols><sheetData>${rows}</sheetData>` +
  `<mergeCells>${merged.map(range => `<mergeCell ref="${range}"/>`).join('')}</mergeCells>`

export function buildWorkbook({
  sheets,
  hiddenSheetIndexes = [],
  strings = [],
  formats = [],
  rename = path => path
}: WorkbookParts): Buffer {
  const wrap = (name: string, ...content: string[]) => `<${name}>${content.join('')}</${name}>`
  const link = (type: string, name = type) => `<Relationship Id="${name}" Type="/${type}" Target="${name}.xml"/>`
  const tabs = sheets.map(
    (_, n) => `<sheet name="Sheet${n + 1}" r:id="sheet${n}"${hiddenSheetIndexes.includes(n) ? ' state="hidden"' : ''}/>`
  )
  const files = {
    '_rels/.rels': wrap('Relationships', link('officeDocument', 'xl/workbook')),
    'xl/_rels/workbook.xml.rels': wrap(
      'Relationships',
      link('sharedStrings'),
      link('styles'),
      ...sheets.map((_, n) => link('worksheet', `sheet${n}`))
    ),
    'xl/workbook.xml': wrap('workbook', wrap('sheets', ...tabs)),
    'xl/sharedStrings.xml': wrap('sst', strings.map(text => `<si><t>${text}</t></si>`).join('')),
    'xl/styles.xml': wrap(
      'styleSheet',
      wrap('numFmts', formats.map((code, n) => `<numFmt numFmtId="${200 + n}" formatCode="${code}"/>`).join('')),
      wrap('cellXfs', formats.map((_, n) => `<xf numFmtId="${200 + n}"/>`).join(''))
    ),
    ...Object.fromEntries(sheets.map((xml, n) => [`xl/sheet${n}.xml`, wrap('worksheet', xml)]))
  }
  return Buffer.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([path, xml]) => [rename(path), Buffer.from(xml)])))
  )
}

/** Each sheet has two cells in row 99,999. */
export const buildSparseWorkbook = (sheetCount: number): Buffer =>
  buildWorkbook({ sheets: Array(sheetCount).fill(buildSheetXml(buildRowXml('milk|2', 'r="99999"'))) })

/** Rows of 20 numbers cycle through long formats that show nothing. */
export function buildBlankNumbersWorkbook(cellCount: number, formatCount: number): Buffer {
  const formats = Array.from({ length: formatCount }, (_, n) => `;${'0 '.repeat(120)}&quot;${n}&quot;`)
  const buildCell = (index: number) => `<c s="${index % formatCount}"><v>1</v></c>`
  const rows = repeatText(cellCount / 20, row => `<row>${repeatText(20, n => buildCell(20 * row + n))}</row>`)
  return buildWorkbook({ sheets: [buildSheetXml(rows)], formats })
}
