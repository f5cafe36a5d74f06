// Reads a to-do from iCalendar (RFC 5545). A property that is only kept never refuses it: an unreadable one is left out.

import ICAL from 'ical.js'
import { decodeUtf8 } from '../../http/request/body-parser.ts'
import type { JcalComponent, JcalProperty, TodoExtras } from '../../lists/items/todo-extras.ts'
import { cleanDescription, cleanSummary, replaceControlCharacters } from '../../lists/todos/text.ts'
import type { SubmittedTodo } from '../../lists/todos/todo.ts'
import { DavConditionError } from './errors.ts'
import { findValue } from './icalendar.ts'
import { isValidTodoId } from './paths.ts'

/** An alarm and its location (RFC 9074), or a time zone and its rules. */
const MAX_DEPTH = 2

const ITEM_PROPERTIES = ['uid', 'summary', 'description', 'status', 'completed']
/** The item supplies the former, and the others would be outdated after its next change. */
const UNSTORED_PROPERTIES = [...ITEM_PROPERTIES, 'percent-complete', 'dtstamp', 'last-modified', 'sequence']

/**
 * ical.js unescapes a parameter as text, but does not escape it again, which alters the addresses in Apple's location
 * reminders. So their backslashes pass through it as NUL, which no line has.
 */
function parseProperty(line: string): JcalProperty {
  const masked = line.replace(/^(?:[^":]|"[^"]*")*/, head => head.replaceAll('\\', '\0'))
  const property = ICAL.parse.property(masked, ICAL.design.icalendar)
  return JSON.parse(JSON.stringify(property), (_, value) =>
    typeof value === 'string' ? value.replaceAll('\0', '\\') : value
  )
}

/** @throws Error unless the line is a property, and readable if the item needs it */
function readProperty(line: string): JcalProperty[] {
  const name = /^[\w.-]+(?=[;:])/.exec(line)?.[0].toLowerCase()
  if (!name && /^x-/i.test(line)) return []
  if (!name) throw new Error('not a property')
  // An empty property, such as `DUE:`, counts as missing.
  if (line.length === name.length + 1) return []
  try {
    return [parseProperty(name === 'rrule' ? line.replace(/;$/, '') : line)]
  } catch (error) {
    if (ITEM_PROPERTIES.includes(name)) throw error
    return []
  }
}

/** @throws Error unless the body is one calendar */
function parseCalendar(body: Buffer): JcalComponent {
  // A line may be folded in the middle of a character.
  const unfolded = Buffer.from(body.toString('latin1').replace(/\r?\n[ \t]/g, ''), 'latin1')
  const text = replaceControlCharacters(decodeUtf8(unfolded).replace(/\r(?!\n)|[\u2028\u2029]/g, '\\n'))
  const root: JcalComponent = ['', [], []]
  const open = [root]
  for (const line of text.trim().split(/\n+/)) {
    const parent = open.at(-1) ?? root
    if (/^begin:/i.test(line)) {
      const component: JcalComponent = [line.slice('begin:'.length).toLowerCase(), [], []]
      parent[2].push(component)
      open.push(component)
    } else if (/^end:/i.test(line)) open.pop()
    else parent[1].push(...readProperty(line))
  }
  const [calendar, second] = root[2]
  if (open.length !== 1 || calendar?.[0] !== 'vcalendar' || second) throw new Error('not one calendar')
  return calendar
}

const isName = (name: string): boolean => /^(?!(?:begin|end|vcalendar|vevent|vtodo)$)[\w-]+$/.test(name)

const isValidProperty = ([name, parameters, type, ...values]: JcalProperty): boolean =>
  [name, type, ...Object.keys(parameters)].every(isName) &&
  (!type.startsWith('date') || values.every(value => /^\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\dZ?)?$/.test(String(value))))

/**
 * Returns a property in the form in which an app will send it back. ical.js accepts almost anything, so this leaves out
 * one that another app might not read, or that changes each time it is written.
 */
function toStoredProperty(property: JcalProperty): JcalProperty[] {
  const format = (value: JcalProperty) => ICAL.stringify.property(value, ICAL.design.icalendar, true)
  try {
    const line = format(property)
    const stored = parseProperty(line)
    return isValidProperty(property) && format(stored) === line ? [stored] : []
  } catch {
    return []
  }
}

const toStoredComponents = (components: JcalComponent[], depth = 1): JcalComponent[] =>
  components
    .filter(([name]) => depth <= MAX_DEPTH && isName(name))
    .map(component => toStoredComponent(component, [], depth))

const toStoredComponent = (
  [name, properties, children]: JcalComponent,
  omitted: string[],
  depth = 0
): JcalComponent => [
  name,
  properties.filter(([key]) => !omitted.includes(key)).flatMap(toStoredProperty),
  toStoredComponents(children, depth + 1)
]

function toExtras(todo: JcalComponent, occurrences: JcalComponent[], timeZones: JcalComponent[]): TodoExtras {
  const [, properties, components] = toStoredComponent(todo, UNSTORED_PROPERTIES)
  return {
    properties,
    components,
    timeZones: toStoredComponents(timeZones),
    ...(occurrences.length > 0 && {
      occurrences: occurrences.map(occurrence => toStoredComponent(occurrence, ['uid']))
    })
  }
}

/** Home Assistant unticks without removing COMPLETED, and Thunderbird by removing both properties. */
function isDone(todo: JcalComponent): boolean {
  const status = findValue(todo, 'status')?.trim().toUpperCase()
  return status ? status === 'COMPLETED' || status === 'CANCELLED' : findValue(todo, 'completed') !== undefined
}

function readCalendar(body: Buffer): JcalComponent {
  try {
    return parseCalendar(body)
  } catch {
    throw new DavConditionError('c:valid-calendar-data')
  }
}

/** @throws DavConditionError unless the body is a calendar with one to-do, and any of its occurrences */
export function parseTodo(name: string, body: Buffer): SubmittedTodo {
  const calendar = readCalendar(body)
  const timeZones = calendar[2].filter(([type]) => type === 'vtimezone')
  const todos = calendar[2].filter(([type]) => type !== 'vtimezone')
  if (todos.some(([type]) => type !== 'vtodo')) throw new DavConditionError('c:supported-calendar-component')
  const todo = todos.find(candidate => !findValue(candidate, 'recurrence-id')) ?? todos[0]
  const uid = (todo && findValue(todo, 'uid')) ?? ''
  const occurrences = todos.filter(other => other !== todo)
  const isOccurrence = (other: JcalComponent) => findValue(other, 'uid') === uid && findValue(other, 'recurrence-id')
  if (!todo || !occurrences.every(isOccurrence) || !isValidTodoId(uid))
    throw new DavConditionError('c:valid-calendar-object-resource')
  return {
    name,
    uid,
    summary: cleanSummary(findValue(todo, 'summary') ?? ''),
    description: cleanDescription(findValue(todo, 'description') ?? ''),
    isDone: isDone(todo),
    completedAt: Date.parse(findValue(todo, 'completed') ?? '') || undefined,
    productId: findValue(calendar, 'prodid') ?? '',
    propertyNames: todo[1].map(([key]) => key),
    extras: toExtras(todo, occurrences, timeZones)
  }
}
