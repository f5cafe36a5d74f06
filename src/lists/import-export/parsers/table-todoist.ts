import type { ImportColumnKind, TableColumn } from './table-types.ts'

/** Reads Todoist's CSV, in which a row is a task, a section, a comment on the task above, or a setting. */

const findColumn = (header: readonly string[], title: string): number =>
  header.findIndex(cell => cell.toUpperCase() === title)

export const isTodoistHeader = (row: readonly string[]): boolean =>
  ['TYPE', 'CONTENT', 'PRIORITY'].every(title => findColumn(row, title) >= 0)

/** The other columns hold priorities, people and time zones, and have a value in every row. */
const KINDS_BY_TITLE = new Map<string, ImportColumnKind>([
  ['CONTENT', 'name'],
  ['DESCRIPTION', 'note'],
  ['DATE', 'other'],
  ['DEADLINE', 'other']
])

export const toTodoistColumns = (columns: readonly TableColumn[]): TableColumn[] =>
  columns.map(column => ({ ...column, kind: KINDS_BY_TITLE.get(column.title.toUpperCase()) ?? 'nothing' }))

/** Turns sections into headings and comments into descriptions, and empties the settings. No row changes its index. */
export function convertTodoistRows(rows: readonly string[][], headerIndex: number): string[][] {
  const titles = rows[headerIndex] ?? []
  const header = findColumn(titles, 'DESCRIPTION') < 0 ? [...titles, 'DESCRIPTION'] : titles
  const [type, content, description] = [
    findColumn(header, 'TYPE'),
    findColumn(header, 'CONTENT'),
    findColumn(header, 'DESCRIPTION')
  ]
  let task: string[] | undefined
  return rows.map((row, index) => {
    if (index <= headerIndex) return index < headerIndex ? row : header
    const text = row[content] ?? ''
    if (row[type] === 'meta') return []
    if (row[type] === 'section' && text !== '') return row.with(content, `${text}:`)
    if (row[type] === 'note' && task) {
      task[description] = `${task[description]}\n${text}`
      return []
    }
    if (text === '') return row
    task = Array.from({ length: Math.max(row.length, description + 1) }, (_, column) => row[column] ?? '')
    return task
  })
}
