// Converts to-dos to and from iCalendar (RFC 5545).

import ICAL from 'ical.js'
import { decodeUtf8 } from '../../http/request/body-parser.ts'
import type { JcalComponent, JcalProperty, TodoExtras } from '../../lists/items/todo-extras.ts'
import type { TodoList } from '../../lists/todos/service.ts'
import { cleanDescription, cleanSummary, replaceControlCharacters } from '../../lists/todos/text.ts'
import type { SubmittedTodo, Todo } from '../../lists/todos/todo.ts'
import { DavConditionError } from './errors.ts'
import { isValidTodoId } from './paths.ts'

// ical.js does not count the space that starts a folded line towards its 75 octets.
ICAL.foldLength = 74
// Otherwise it garbles a date that lacks `VALUE=DATE`.
ICAL.design.strict = false

export const TODO_CONTENT_TYPE = 'text/calendar; charset=utf-8; component=VTODO'

/** An alarm and its location (RFC 9074), or a time zone and its rules. */
const MAX_DEPTH = 2

/** The properties that the item supplies, and those that would be outdated after its next change. */
const UNSTORED_PROPERTIES = new Set([
  'uid',
  'summary',
  'description',
  'status',
  'completed',
  'percent-complete',
  'dtstamp',
  'last-modified',
  'sequence'
])

const toText = (name: string, text: string): JcalProperty => [name, {}, 'text', replaceControlCharacters(text)]
const toTime = (name: string, at: number): JcalProperty => [
  name,
  {},
  'date-time',
  `${new Date(at).toISOString().slice(0, 19)}Z`
]

export function toCalendar({ row }: TodoList, { uid, summary, description, doneAt, extras }: Todo): JcalComponent {
  // Items have no modification time, and one ETag must always mean the same bytes.
  const properties = [toText('uid', uid), toTime('dtstamp', row.createdAt), toText('summary', summary)]
  if (description !== '') properties.push(toText('description', description))
  if (doneAt === null) properties.push(toText('status', 'NEEDS-ACTION'))
  else properties.push(toText('status', 'COMPLETED'), toTime('completed', doneAt))
  return [
    'vcalendar',
    [toText('version', '2.0'), toText('prodid', '-//carrinho//CalDAV//EN')],
    [...extras.timeZones, ['vtodo', [...properties, ...extras.properties], extras.components]]
  ]
}

export const formatTodo = (list: TodoList, todo: Todo): string => ICAL.stringify(toCalendar(list, todo))

/** The value of a recurrence rule is an object without a prototype, for which `String` throws. */
const toValueText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value))

export function findValue([, properties]: JcalComponent, name: string): string | undefined {
  const value = properties.find(([candidate]) => candidate === name)?.[3]
  return value === undefined ? undefined : toValueText(value)
}

const isName = (name: string): boolean => /^(?!(?:begin|end|vcalendar|vevent|vtodo)$)[\w-]+$/.test(name)

const isValidProperty = ([name, parameters, type, ...values]: JcalProperty): boolean =>
  [name, type, ...Object.keys(parameters)].every(isName) &&
  (!type.startsWith('date') || values.every(value => /^\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\dZ?)?$/.test(String(value))))

const isValidComponent = ([name, properties, components]: JcalComponent, depth = 1): boolean =>
  depth <= MAX_DEPTH &&
  isName(name) &&
  properties.every(isValidProperty) &&
  components.every(child => isValidComponent(child, depth + 1))

/**
 * Returns the extras in the form in which an app will send them back.
 * @throws Error if another app might not read them, because ical.js accepts almost anything
 */
function toExtras([, all, components]: JcalComponent, timeZones: JcalComponent[]): TodoExtras {
  const properties = all.filter(([name]) => !UNSTORED_PROPERTIES.has(name))
  if (!properties.every(isValidProperty) || ![...components, ...timeZones].every(child => isValidComponent(child)))
    throw new Error('invalid property or component')
  const text = ICAL.stringify(['vcalendar', [], [['vtodo', properties, components], ...timeZones]])
  const stored = JSON.parse(JSON.stringify(ICAL.parse(text)))
  if (ICAL.stringify(stored) !== text) throw new Error('a value changes each time it is written')
  const [todo, ...zones]: [JcalComponent, ...JcalComponent[]] = stored[2]
  return { properties: todo[1], components: todo[2], timeZones: zones }
}

/** @throws Error unless the body is one calendar */
function parseCalendar(body: Buffer): JcalComponent {
  // A line may be folded in the middle of a character.
  const unfolded = Buffer.from(body.toString('latin1').replace(/\r?\n[ \t]/g, ''), 'latin1')
  const text = replaceControlCharacters(decodeUtf8(unfolded).replace(/\r(?!\n)|[\u2028\u2029]/g, '\\n'))
  // An empty property, such as `DUE:`, counts as missing.
  const calendar: JcalComponent = ICAL.parse(text.replace(/^[\w-]+:\n/gm, '').trim())
  if (calendar[0] !== 'vcalendar') throw new Error('not a calendar')
  return calendar
}

function requireValidData<Result>(read: () => Result): Result {
  try {
    return read()
  } catch {
    throw new DavConditionError('c:valid-calendar-data')
  }
}

/** Home Assistant unticks without removing COMPLETED, and Thunderbird by removing both properties. */
function isDone(todo: JcalComponent): boolean {
  const status = findValue(todo, 'status')?.trim().toUpperCase()
  return status ? status === 'COMPLETED' || status === 'CANCELLED' : findValue(todo, 'completed') !== undefined
}

/** @throws DavConditionError unless the body is a calendar with one to-do */
export function parseTodo(name: string, body: Buffer): SubmittedTodo {
  const calendar = requireValidData(() => parseCalendar(body))
  const timeZones = calendar[2].filter(([type]) => type === 'vtimezone')
  const others = calendar[2].filter(([type]) => type !== 'vtimezone')
  if (others.some(([type]) => type !== 'vtodo')) throw new DavConditionError('c:supported-calendar-component')
  const [todo, second] = others
  const uid = (todo && findValue(todo, 'uid')) ?? ''
  if (!todo || second || !isValidTodoId(uid)) throw new DavConditionError('c:valid-calendar-object-resource')
  return {
    name,
    uid,
    summary: cleanSummary(findValue(todo, 'summary') ?? ''),
    description: cleanDescription(findValue(todo, 'description') ?? ''),
    isDone: isDone(todo),
    hasCompletionTime: findValue(todo, 'completed') !== undefined,
    extras: requireValidData(() => toExtras(todo, timeZones))
  }
}
