// Compiles the filter of a calendar-query (RFC 4791, section 9.7).

import type { JcalComponent, JcalProperty } from '../../lists/items/todo-extras.ts'
import { MAX_TODO_ID_LENGTH } from '../../model/limits.ts'
import { memoize } from '../../shared/memoize.ts'
import { normalizeText } from '../../shared/text.ts'
import { DavConditionError } from './errors.ts'
import { isTodoInRange, overlaps, parseTimeRange, toInstants } from './time-range.ts'
import { findChild, findChildren, type XmlElement } from './xml.ts'

/** Every element of a filter is evaluated for every item. */
const MAX_FILTER_ELEMENTS = 32
/** V8 may need quadratic time to search for a longer text. */
const MAX_MATCH_LENGTH = MAX_TODO_ID_LENGTH

export const COLLATIONS = new Map<string, (text: string) => string>([
  ['i;ascii-casemap', text => text.replace(/[A-Z]+/g, letters => letters.toLowerCase())],
  ['i;octet', text => text],
  ['i;unicode-casemap', text => normalizeText(text.toLowerCase(), 'NFKD')]
])

/** Several matches may read the same long property, which is then folded once. */
const FOLDS = new Map([...COLLATIONS].map(([name, fold]) => [name, memoize(fold, 4)]))

type Test<Subject> = (subject: Subject) => boolean

function compileTextMatch({ attributes, text }: XmlElement): Test<unknown> {
  const fold = FOLDS.get(attributes.collation ?? 'i;ascii-casemap')
  if (!fold) throw new DavConditionError('c:supported-collation')
  const wanted = fold(text)
  if (wanted.length > MAX_MATCH_LENGTH) throw new DavConditionError('c:supported-filter')
  return value => fold(String(value)).includes(wanted) !== (attributes['negate-condition'] === 'yes')
}

/** Tests that an entry with the filter's name passes all tests or, for `is-not-defined`, that there is none. */
function compileNamedFilter<Entry extends [string, ...unknown[]]>(
  filter: XmlElement,
  tests: Test<Entry>[]
): Test<Entry[]> {
  const name = filter.attributes.name?.toLowerCase()
  if (!name) throw new DavConditionError('c:valid-filter')
  if (findChild(filter, 'c:is-not-defined')) return entries => entries.every(entry => entry[0] !== name)
  return entries => entries.some(entry => entry[0] === name && tests.every(test => test(entry)))
}

function compileParameterFilter(filter: XmlElement): Test<[string, unknown][]> {
  const texts = findChildren(filter, 'c:text-match').map(compileTextMatch)
  return compileNamedFilter(filter, [([, value]) => texts.every(test => test(value))])
}

function compilePropertyFilter(filter: XmlElement): Test<JcalProperty[]> {
  const texts = findChildren(filter, 'c:text-match').map(compileTextMatch)
  const ranges = findChildren(filter, 'c:time-range').map(parseTimeRange)
  const parameters = findChildren(filter, 'c:param-filter').map(compileParameterFilter)
  return compileNamedFilter(filter, [
    property => texts.every(test => test(property.slice(3))),
    property => ranges.every(range => overlaps(range, toInstants(String(property[3])))),
    property => parameters.every(test => test(Object.entries(property[1])))
  ])
}

function compileComponentFilter(filter: XmlElement): Test<JcalComponent[]> {
  const ranges = findChildren(filter, 'c:time-range').map(parseTimeRange)
  if (ranges.length > 0 && filter.attributes.name?.toLowerCase() === 'valarm')
    throw new DavConditionError('c:supported-filter')
  const properties = findChildren(filter, 'c:prop-filter').map(compilePropertyFilter)
  const children = findChildren(filter, 'c:comp-filter').map(compileComponentFilter)
  return compileNamedFilter(filter, [
    component => ranges.every(range => isTodoInRange(component, range)),
    component => properties.every(test => test(component[1])),
    component => children.every(test => test(component[2]))
  ])
}

const countElements = ({ children }: XmlElement): number =>
  children.reduce((sum, child) => sum + countElements(child), 1)

/** Returns the test for a calendar. A query without a filter matches all. */
export function compileFilter(query: XmlElement): Test<JcalComponent> {
  const filter = findChild(findChild(query, 'c:filter'), 'c:comp-filter')
  if (!filter) return () => true
  if (countElements(filter) > MAX_FILTER_ELEMENTS) throw new DavConditionError('c:supported-filter')
  if (filter.attributes.name?.toLowerCase() !== 'vcalendar') throw new DavConditionError('c:valid-filter')
  const test = compileComponentFilter(filter)
  return calendar => test([calendar])
}

const findNamedChild = (parent: XmlElement | undefined, element: string, name: string): XmlElement | undefined =>
  parent?.children.find(child => child.name === element && child.attributes.name?.toLowerCase() === name)

/** Returns a text that the UID of every matching to-do contains, apart from the case of ASCII letters. */
export function findRequiredUidPart(query: XmlElement): string | undefined {
  const todo = findNamedChild(findChild(findChild(query, 'c:filter'), 'c:comp-filter'), 'c:comp-filter', 'vtodo')
  const uid = findNamedChild(todo, 'c:prop-filter', 'uid')
  const match = findChild(uid, 'c:text-match')
  const isNegated =
    match?.attributes['negate-condition'] === 'yes' ||
    findChild(todo, 'c:is-not-defined') ||
    findChild(uid, 'c:is-not-defined')
  return isNegated || match?.attributes.collation === 'i;unicode-casemap' ? undefined : match?.text
}
