/** Reads the cells of an .xlsx workbook (ECMA-376) with their number formats. A damaged workbook throws. */

import { posix } from 'node:path'
import type { XmlArchive, XmlElement } from './archive.ts'

/** A format code such as `0.00`, or the id of a built-in format. */
export type NumberFormat = string | number
type XlsxCell = string | { value: number; format: NumberFormat }
export type XlsxWorkbook = Awaited<ReturnType<typeof openXlsxWorkbook>>

async function forEachElement(archive: XmlArchive, path: string, visit: (element: XmlElement) => void): Promise<void> {
  if (archive.has(path)) for await (const elements of archive.read(path)) elements.forEach(visit)
}

/** Reads which files a file refers to. */
async function readRelationships(archive: XmlArchive, path: string) {
  const { dir, base } = posix.parse(path)
  const byId = new Map<string | undefined, { type: string; path: string }>()
  await forEachElement(archive, posix.join(dir, '_rels', `${base}.rels`), ({ attributes: { Id, Type, Target } }) => {
    if (Type && Target) byId.set(Id, { type: posix.basename(Type), path: posix.resolve(dir, Target) })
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
  return strings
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

/** Returns the column of a reference: 0 for `A7`, 26 for `AA7`. */
const toColumnIndex = (reference: string): number =>
  [...reference.replace(/[^a-z]/gi, '')].reduce((index, letter) => index * 26 + Number.parseInt(letter, 36) - 9, 0) - 1

export async function openXlsxWorkbook(archive: XmlArchive) {
  const workbookPath = (await readRelationships(archive, '/')).findPath('officeDocument')
  if (!archive.has(workbookPath)) throw new Error('The archive has no workbook')
  const { byId, findPath } = await readRelationships(archive, workbookPath)
  /** The visible worksheets. Sheets of charts, dialogs and macros are left out. */
  const sheets: { name: string; path: string }[] = []
  /** Whether dates count from 1904, not from 1900. */
  let is1904 = false
  await forEachElement(archive, workbookPath, ({ parentName, attributes }) => {
    const { name = '', state = 'visible', date1904 } = attributes
    is1904 ||= date1904 === '1' || date1904 === 'true'
    if (parentName !== 'sheets' || state !== 'visible') return
    const target = byId.get(Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1])
    if (!target) throw new Error('A sheet has no file')
    if (target.type === 'worksheet') sheets.push({ name, path: target.path })
  })
  const strings = await readSharedStrings(archive, findPath('sharedStrings'))
  const formats = await readNumberFormats(archive, findPath('styles'))

  function toCell(text: string, { t: type = 'n', s: style = '0' }: XmlElement['attributes']): XlsxCell {
    if (text === '') return text
    if (type === 's') return strings[Number(text)] ?? ''
    if (type === 'b') return /^(?:1|true)$/i.test(text) ? 'TRUE' : 'FALSE'
    const value = Number(text)
    return type === 'n' && Number.isFinite(value) ? { value, format: formats[Number(style)] ?? 0 } : text
  }

  /** Yields a sheet's rows. `index` starts at 0. */
  async function* readRows(path: string, maxCells: number) {
    let cells: XlsxCell[] = []
    let index = -1
    let text = ''
    for await (const elements of archive.read(path))
      for (const element of elements) {
        const { parentName, attributes } = element
        text += getValueText(element)
        if (parentName === 'row') {
          const column = attributes.r ? toColumnIndex(attributes.r) : cells.length
          if (column < maxCells) cells[column] = toCell(text, attributes)
          text = ''
        } else if (parentName === 'sheetData') {
          index = attributes.r ? Number(attributes.r) - 1 : index + 1
          yield { index, cells: Array.from(cells, cell => cell ?? '') }
          cells = []
        }
      }
  }
  return { sheets, is1904, readRows }
}
