/** Reads the cells of an .xlsx workbook (ECMA-376) with their number formats. A damaged workbook throws. */

import { posix } from 'node:path'
import type { XmlArchive, XmlElement } from './archive.ts'
import { type CellRange, parseCellRange, toColumnIndex } from './references.ts'

/** A format code such as `0.00`, or the id of a built-in format. */
export type NumberFormat = string | number
export type XlsxCell = string | { value: number; format: NumberFormat }
export type XlsxWorkbook = Awaited<ReturnType<typeof openXlsxWorkbook>>

export interface XlsxRow {
  /** Starts at 0. */
  index: number
  cells: XlsxCell[]
  isHidden: boolean
}

export interface SheetLayout {
  hiddenColumns: Set<number>
  mergedRanges: CellRange[]
  /** Whether a cell with content lies beyond the columns that were read. */
  hasFarCells: boolean
}

const isTrue = (value = ''): boolean => /^(?:1|true)$/i.test(value)
/** A row or column is also invisible if its height or width is zero. */
const isHiddenLine = ({ hidden, ht, width }: XmlElement['attributes']): boolean =>
  isTrue(hidden) || Number.parseFloat(ht ?? width ?? '') === 0

async function forEachElement(archive: XmlArchive, path: string, visit: (element: XmlElement) => void): Promise<void> {
  if (archive.has(path)) for await (const elements of archive.read(path)) elements.forEach(visit)
}

/** Reads which files a file refers to. */
async function readRelationships(archive: XmlArchive, path: string) {
  const { dir, base } = posix.parse(path)
  const byId = new Map<string | undefined, { type: string; path: string }>()
  await forEachElement(archive, posix.join(dir, '_rels', `${base}.rels`), ({ attributes: { Id, Type, Target } }) => {
    if (Type && Target)
      byId.set(Id, { type: posix.basename(Type), path: posix.resolve(dir, Target.replaceAll('\\', '/')) })
  })
  return { byId, findPath: (type: string) => [...byId.values()].find(target => target.type === type)?.path ?? '' }
}

/** Returns what an element adds to a cell's value. `rPh` holds a pronunciation, and `_x000D_` is an escape. */
const getValueText = ({ name, parentName, text }: XmlElement): string =>
  name === 'v' || (name === 't' && parentName !== 'rPh')
    ? text.replace(/_x([\dA-Fa-f]{4})_/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)))
    : ''

async function readSharedStrings(archive: XmlArchive, path: string): Promise<string[]> {
  const strings = ['']
  await forEachElement(archive, path, element => {
    if (element.name === 'si') strings.push('')
    else strings[strings.length - 1] += getValueText(element)
  })
  return strings.slice(0, -1)
}

/** Returns the number format of each cell style. */
async function readNumberFormats(archive: XmlArchive, path: string): Promise<NumberFormat[]> {
  const codes = new Map<string, string | undefined>()
  const formats: NumberFormat[] = []
  await forEachElement(archive, path, ({ parentName, attributes: { numFmtId = '0', formatCode } }) => {
    if (parentName === 'numFmts') codes.set(numFmtId, formatCode)
    if (parentName === 'cellXfs') formats.push(codes.get(numFmtId) ?? Number(numFmtId))
  })
  return formats
}

export async function openXlsxWorkbook(archive: XmlArchive) {
  const workbookPath = (await readRelationships(archive, '/')).findPath('officeDocument')
  if (!archive.has(workbookPath)) throw new Error('The archive has no workbook')
  const { byId, findPath } = await readRelationships(archive, workbookPath)
  /** The visible worksheets. Sheets of charts, dialogs and macros are left out. */
  const sheets: { name: string; path: string }[] = []
  const hiddenSheetNames: string[] = []
  /** Whether dates count from 1904, not from 1900. */
  let is1904 = false
  await forEachElement(archive, workbookPath, ({ parentName, attributes }) => {
    const { name = '', state = 'visible', date1904 } = attributes
    is1904 ||= isTrue(date1904)
    if (parentName !== 'sheets') return
    if (state !== 'visible') return void hiddenSheetNames.push(name)
    const target = byId.get(Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1])
    if (!target) throw new Error('A sheet has no file')
    if (target.type === 'worksheet') sheets.push({ name, path: target.path })
  })
  const strings = await readSharedStrings(archive, findPath('sharedStrings'))
  const formats = await readNumberFormats(archive, findPath('styles'))

  function toCell(text: string, { t: type = 'n', s: style = '0' }: XmlElement['attributes']): XlsxCell {
    if (text === '') return text
    if (type === 's') {
      const shared = strings[Number(text)]
      if (shared === undefined) throw new Error('A shared string is missing')
      return shared
    }
    if (type === 'b') return isTrue(text) ? 'TRUE' : 'FALSE'
    const value = Number(text)
    return type === 'n' && Number.isFinite(value) ? { value, format: formats[Number(style)] ?? 0 } : text
  }

  /** Passes each row that has content to `onRow`, which may throw to stop. The layout is known only after the rows. */
  async function readSheet(path: string, maxCells: number, onRow: (row: XlsxRow) => void): Promise<SheetLayout> {
    const layout: SheetLayout = { hiddenColumns: new Set(), mergedRanges: [], hasFarCells: false }
    let cells: XlsxCell[] = []
    let index = -1
    let column = -1
    let text = ''
    for await (const elements of archive.read(path))
      for (const element of elements) {
        const { parentName, attributes } = element
        text += getValueText(element)
        if (parentName === 'row') {
          column = attributes.r ? toColumnIndex(attributes.r) : column + 1
          if (column < maxCells) cells[column] = toCell(text, attributes)
          else layout.hasFarCells ||= text !== ''
          text = ''
        } else if (parentName === 'sheetData') {
          index = Number(attributes.r) >= 1 ? Math.floor(Number(attributes.r)) - 1 : index + 1
          if (cells.some(Boolean))
            onRow({ index, cells: Array.from(cells, cell => cell ?? ''), isHidden: isHiddenLine(attributes) })
          cells = []
          column = -1
        } else if (parentName === 'cols' && isHiddenLine(attributes)) {
          const { min = '', max = min } = attributes
          const last = Math.min(Number(max), maxCells)
          for (let at = Math.max(Number.parseInt(min, 10), 1); at <= last; at++) layout.hiddenColumns.add(at - 1)
        } else if (parentName === 'mergeCells') {
          const range = parseCellRange(attributes.ref ?? '')
          if (range) layout.mergedRanges.push({ ...range, right: Math.min(range.right, maxCells - 1) })
        }
      }
    return layout
  }
  return { sheets, hiddenSheetNames, is1904, readSheet }
}
