// Writes to-dos as iCalendar (RFC 5545).

import ICAL from 'ical.js'
import type { JcalComponent, JcalProperty } from '../../lists/items/todo-extras.ts'
import { withHighestPriority } from '../../lists/todos/priority.ts'
import type { TodoList } from '../../lists/todos/service.ts'
import { replaceControlCharacters } from '../../lists/todos/text.ts'
import type { Todo } from '../../lists/todos/todo.ts'

// ical.js does not count the space that starts a folded line towards its 75 octets.
ICAL.foldLength = 74
// Otherwise it garbles a date that lacks `VALUE=DATE`.
ICAL.design.strict = false

export const TODO_CONTENT_TYPE = 'text/calendar; charset=utf-8; component=VTODO'

const toText = (name: string, text: string): JcalProperty => [name, {}, 'text', replaceControlCharacters(text)]
const toTime = (name: string, at: number): JcalProperty => [
  name,
  {},
  'date-time',
  `${new Date(at).toISOString().slice(0, 19)}Z`
]

export function toCalendar({ row }: TodoList, todo: Todo): JcalComponent {
  const { uid, summary, description, doneAt } = todo
  const extras = todo.isUrgent ? withHighestPriority(todo.extras) : todo.extras
  // Items have no modification time, and one ETag must always mean the same bytes.
  const properties = [toText('uid', uid), toTime('dtstamp', row.createdAt), toText('summary', summary)]
  if (description !== '') properties.push(toText('description', description))
  if (doneAt === null) properties.push(toText('status', 'NEEDS-ACTION'))
  else properties.push(toText('status', 'COMPLETED'), toTime('completed', doneAt))
  const occurrences = (extras.occurrences ?? []).map(
    ([name, own, components]): JcalComponent => [name, [toText('uid', uid), ...own], components]
  )
  return [
    'vcalendar',
    [toText('version', '2.0'), toText('prodid', '-//carrinho//CalDAV//EN')],
    [...extras.timeZones, ['vtodo', [...properties, ...extras.properties], extras.components], ...occurrences]
  ]
}

export const formatTodo = (list: TodoList, todo: Todo): string => ICAL.stringify(toCalendar(list, todo))

/** The value of a recurrence rule is an object without a prototype, for which `String` throws. */
const toValueText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))

export function findValue([, properties]: JcalComponent, name: string): string | undefined {
  const value = properties.find(([candidate]) => candidate === name)?.[3]
  return value === undefined ? undefined : toValueText(value)
}
