import type { TableColumn } from './table-columns.ts'
import type { ImportColumnKind } from './table-titles.ts'

/** Reads Todoist's CSV, in which a row is a task, a section, a comment on the task above, or a setting. */

export const isTodoistHeader = ([type, content]: readonly string[]): boolean =>
  type?.toUpperCase() === 'TYPE' && content?.toUpperCase() === 'CONTENT'

/** The other columns hold priorities, people and time zones, and have a value in every row. */
const KINDS_BY_TITLE: Readonly<Record<string, ImportColumnKind>> = {
  CONTENT: 'name',
  DESCRIPTION: 'note',
  DATE: 'other',
  DEADLINE: 'other'
}

export const toTodoistColumns = (columns: readonly TableColumn[]): TableColumn[] =>
  columns.map(column => ({ ...column, kind: KINDS_BY_TITLE[column.title.toUpperCase()] ?? 'nothing' }))

/** Turns sections into headings and comments into descriptions, and empties the settings. No row changes its index. */
export function convertTodoistRows([header = [], ...rows]: readonly string[][]): string[][] {
  const found = header.findIndex(title => title.toUpperCase() === 'DESCRIPTION')
  const description = found < 0 ? header.length : found
  let task: string[] | undefined
  const converted = rows.map(row => {
    const [type = '', content = ''] = row
    if (type === 'meta') return []
    if (type === 'section') return [type, `${content}:`]
    if (type === 'note' && task) {
      task[description] = `${task[description] ?? ''}\n${content}`
      return []
    }
    if (content === '') return row
    task = Array.from({ length: Math.max(row.length, description + 1) }, (_, index) => row[index] ?? '')
    return task
  })
  return [found < 0 ? [...header, 'DESCRIPTION'] : header, ...converted]
}
