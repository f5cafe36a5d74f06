import { isVisible } from '../../../shared/text.ts'
import { joinShops } from '../../shops/shop-names.ts'
import type { FileList, NotRead, ReadFile, ReadOptions } from '../types.ts'
import { numberCells, readCounted } from './amount-cells.ts'
import { type Gathering, gathering, MAX_FAR, tooMany } from './collector.ts'
import { labelAsNote } from './headings.ts'
import { notationOf } from './numbers.ts'
import type { Cells, Column, Table } from './table.ts'
import { meaningOf, ticksIn } from './ticks.ts'

/** Makes lists of a table's rows. */

/** What keeps a spreadsheet from calculating with a text, which `csv.ts` puts before it. */
const shielded = /^'(?='*[=+\-@\t\r＝＋－＠])/
const bare = (cell: string): string => cell.slice(0, MAX_FAR).trim().replace(shielded, '')

/** Columns that say nothing of an item. */
const aside = new Set<Column | undefined>(['list', 'template', 'number', 'nothing', 'count'])
/** Columns whose cells are a note as they stand. A label, as Koffan has its sections, says where in the shop to look. */
const notes = new Set<Column | undefined>(['note', 'label'])

/** Below its items a spreadsheet adds them up. */
const total = /^(?:sub-?)?(?:total|totais|totales|soma|suma|sum)(?: geral| general)?:?$/i

/** Behind its lists Koffan puts what was bought before, a row each. */
const HISTORY = '[HISTORY]'

/** What stands above the header. A title, alone in its row, is what the list is called. */
function titleOf(rows: readonly string[][], { unread }: Gathering): string {
  let title = ''
  for (const [index, row] of rows.entries()) {
    const cells = row.map(cell => cell.trim()).filter(isVisible)
    const text = cells.join(' ')
    if (text === '' || /^sep=.?$/i.test(text)) continue
    if (title === '' && cells.length === 1) title = text.replace(/\s*[:：]$/, '')
    else unread(text, { key: 'file.aside' }, index + 1)
  }
  return title
}

/** Finds what a row has in each column. */
function cellsBy({ names, columns }: Table) {
  const places = new Map<Column, number>()
  for (const [index, column] of columns.entries()) if (column && !places.has(column)) places.set(column, index)
  return {
    cellsOf:
      (row: readonly string[]): Cells =>
      column =>
        row[places.get(column) ?? -1] ?? '',

    /** What is in no field of an item, with the name of its column. `left`: columns of which nothing was read. */
    notesOf: (row: readonly string[], left: readonly Column[]): string[] =>
      row.flatMap((cell, index) => {
        const column = columns[index]
        if (cell === '' || aside.has(column)) return []
        if (notes.has(column)) return cell
        if (column === 'unsure') return meaningOf(cell) ? '?' : []
        const isRead = column && column !== 'other' && places.get(column) === index && !left.includes(column)
        return isRead ? [] : names[index] ? `${names[index]}: ${cell}` : cell
      })
  }
}

/** A row with nothing but a word, which names those below it, as Tandoor's categories do. */
function labels({ unread }: Gathering) {
  let label = { text: '', line: 0, isUsed: true }
  const close = () => {
    if (!label.isUsed) unread(label.text, { key: 'file.onlyHeading' }, label.line)
  }
  return {
    close,
    begin(text: string, line: number): void {
      close()
      label = { text, line, isUsed: false }
    },
    use(): string {
      label.isUsed = true
      return labelAsNote(label.text)
    }
  }
}

export function readTable(table: Table, options: ReadOptions): ReadFile | NotRead {
  const { start, names, columns, sign } = table
  const { cellsOf, notesOf } = cellsBy(table)
  const rows = table.rows.slice(start).map(row => row.map(bare))
  const amounts = rows.map(cellsOf).flatMap(of => (/[.,]/.test(of('quantity')) ? numberCells(of) : []))
  const notation = notationOf(amounts, sign, options)
  const isTicked = ticksIn(rows.map(row => cellsOf(row)('done')))
  const gathered = gathering()
  const { unread, doubt } = gathered
  const title = titleOf(table.rows.slice(0, Math.max(0, start - 1)), gathered)
  const listOf = listsByName(gathered, title)
  const label = labels(gathered)
  let isOpen = false

  const readItem = (row: readonly string[], of: Cells, text: string, line: number) => {
    const { left, doubt: why, isOpen: isOpenHere, ...item } = readCounted(of, notation, sign)
    const done = isTicked(of('done'))
    if (isOpenHere) isOpen = true
    if (why) doubt(text, { key: why }, line)
    if (done === undefined) doubt(text, { key: 'file.tick' }, line)
    // As where `1,5` stands between commas.
    if (names.length > 0 && row.length > names.length) doubt(text, { key: 'file.moreCells' }, line)
    const note = [...notesOf(row, done === undefined ? [...left, 'done'] : left), label.use()].filter(Boolean)
    const shop = item.shop && of('shop') ? joinShops([item.shop, of('shop')]) : item.shop || of('shop')
    gathered.add(listOf(of), { ...item, shop, note: note.join('\n'), done: done || item.done }, text, line)
  }

  for (const [index, row] of rows.entries()) {
    if (gathered.isFull()) return tooMany
    const line = start + index + 1
    const of = cellsOf(row)
    const filled = row.filter(Boolean)
    const text = filled.join(' ')
    // Markdown has a line of strokes below its header.
    if (!isVisible(text) || (sign === '|' && /^[-: ]+$/.test(text))) continue
    if (of('list') === HISTORY && columns.includes('unsure')) {
      unread(HISTORY, { key: 'file.aside' }, line)
      break
    }
    if (of('name') !== '') {
      if (total.test(of('name')) && of('shop') === '' && of('list') === '') unread(text, { key: 'file.aside' }, line)
      else readItem(row, of, text, line)
    } else if (row.every((cell, at) => cell === '' || aside.has(columns[at]))) listOf(of)
    else if (filled.length === 1 && /\p{L}/u.test(of('quantity'))) label.begin(text, line)
    else unread(text, { key: 'file.noName' }, line)
  }
  label.close()
  if (title && !gathered.found.lists.some(({ name }) => name === title)) unread(title, { key: 'file.aside' })
  const result = gathered.result()
  return 'lists' in result && isOpen ? { ...result, decimal: notation.decimal } : result
}

/** Rows are put on lists by name; where several lists have one, our own files number them. */
function listsByName({ list }: Gathering, title: string): (of: Cells) => FileList {
  const known = new Map<string, FileList>()
  return of => {
    const isTemplate = meaningOf(of('template')) !== false
    const key = JSON.stringify([of('number'), of('list'), isTemplate])
    const found = known.get(key) ?? list(of('list') || title, isTemplate)
    known.set(key, found)
    return found
  }
}
