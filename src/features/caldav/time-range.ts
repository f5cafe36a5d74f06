// The time ranges of RFC 4791, section 9.9. Time zones and recurrences are not evaluated, so a to-do matches if it may
// be in the range.

import ICAL from 'ical.js'
import type { JcalComponent } from '../../lists/items/todo-extras.ts'
import { DavConditionError } from './errors.ts'
import { findValue } from './icalendar.ts'
import type { XmlElement } from './xml.ts'

const MAX_UTC_OFFSET_MS = 14 * 60 * 60_000

export interface TimeRange {
  start: number
  end: number
}

export function parseTimeRange({ attributes }: XmlElement): TimeRange {
  const parse = (text: string) =>
    Date.parse(text.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\d)Z?$/, '$1-$2-$3:$4:$5Z'))
  const start = attributes.start === undefined ? -Infinity : parse(attributes.start)
  const end = attributes.end === undefined ? Infinity : parse(attributes.end)
  if (Number.isNaN(start) || Number.isNaN(end)) throw new DavConditionError('c:valid-filter')
  return { start, end }
}

/** Returns the earliest and the latest instant that a jCal date or time can mean. */
export function toInstants(value: string | undefined): number[] {
  if (value === undefined) return []
  if (value.endsWith('Z')) return [Date.parse(value)]
  const inUtc = Date.parse(value.includes('T') ? `${value}Z` : value)
  return [inUtc - MAX_UTC_OFFSET_MS, inUtc + MAX_UTC_OFFSET_MS]
}

export const overlaps = ({ start, end }: TimeRange, instants: number[]): boolean =>
  start <= Math.max(...instants) && end >= Math.min(...instants)

function getDurationMs(todo: JcalComponent): number {
  try {
    return ICAL.Duration.fromString(findValue(todo, 'duration') ?? 'PT0S').toSeconds() * 1000
  } catch {
    return Infinity
  }
}

export function isTodoInRange(todo: JcalComponent, range: TimeRange): boolean {
  const read = (name: string) => toInstants(findValue(todo, name))
  const planned = [...read('dtstart').flatMap(at => [at, at + getDurationMs(todo)]), ...read('due')]
  if (planned.length > 0) return overlaps(range, findValue(todo, 'rrule') ? [...planned, Infinity] : planned)
  const [created, completed] = [read('created'), read('completed')]
  if (completed.length > 0) return overlaps(range, [...created, ...completed])
  return created.length === 0 || overlaps(range, [...created, Infinity])
}
