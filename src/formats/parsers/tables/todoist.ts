import { MAX_HEADER_SEARCH_ROWS } from './headers.ts'

const TITLES = ['TYPE', 'CONTENT', 'DESCRIPTION', 'DATE', 'DEADLINE']

/** Compares cells, because the whole line is one cell when another delimiter is tried. */
function isHeader(row: readonly string[]): boolean {
  const [first, second, ...others] = row.map(cell => cell.toUpperCase())
  return first === 'TYPE' && second === 'CONTENT' && others.includes('PRIORITY')
}

/**
 * Converts Todoist's CSV, in which a row is a task, a section, a comment on the task above, or a setting, to an ordinary
 * table. Its other columns hold priorities, people and time zones. Returns any other table unchanged.
 */
export function convertTodoistRows(rows: string[][]): string[][] {
  const header = rows.slice(0, MAX_HEADER_SEARCH_ROWS).find(isHeader)
  if (!header) return rows
  const start = rows.indexOf(header)
  const indexes = TITLES.map(title => header.findIndex(cell => cell.toUpperCase() === title))
  let task: string[] | undefined
  return rows.map((row, at) => {
    if (at <= start) return at < start ? row : ['CONTENT', 'NOTES', 'DATE', 'DEADLINE']
    const [type, text = '', ...details] = indexes.map(index => row[index] ?? '')
    if (type === 'section' && text !== '') return [`${text}:`]
    if (type === 'note' && task) task[1] += `\n${text}`
    if (type === 'meta' || (type === 'note' && task)) return []
    task = [text, ...details]
    return task
  })
}
