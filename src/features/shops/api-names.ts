import { invalid, type WrongField } from '../../http/api/problem.ts'
import { MAX_BODY_BYTES } from '../../http/request/body-parser.ts'
import { MAX_ORDERED } from '../../lists/shops/shop-order.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { fold, hasControl, isLonger, isVisible, MAX_TEXT, withoutUnseen } from '../../shared/text.ts'

/** A name as it is kept, or what is wrong with it. */
export function readName(given: string, isShop: boolean): { value: string; error?: FieldError } {
  if (hasControl(given)) return { value: given, error: { key: 'field.controlCharacters' } }
  const value = withoutUnseen(given).trim()
  if (!isVisible(value) || fold(value) === '') return { value, error: { key: 'field.required' } }
  // In an item's shop field a comma separates shops, so no shop's name has one.
  return isShop && value.includes(',') ? { value, error: { key: 'field.invalid' } } : { value }
}

/** @throws Problem invalid; a name may be there once, however it is written */
export function readNames(field: 'shops' | 'items', given: readonly string[]): string[] {
  const wrong: WrongField[] = []
  const known = new Set<string>()
  const names = given.map((name, place) => {
    const isShop = field === 'shops'
    const { value, error } = isShop && name === '' ? { value: '' } : readName(name, isShop)
    const isTwice = known.has(fold(value))
    known.add(fold(value))
    const why = error ?? (isTwice ? ({ key: 'problem.field.repeated' } as const) : undefined)
    if (why) wrong.push({ field, in: 'body', pointer: `/${field}/${place}`, error: why })
    return value
  })
  if (wrong.length > 0) throw invalid(...wrong)
  return names
}

/** Bytes of a request that are reserved for the JSON around the names. */
const ROOM = 1024
/** A name's largest size in JSON: with everything but ASCII escaped. */
const sizeOf = (name: string): number => JSON.stringify(name).replace(/[^ -~]/g, '\\u0000').length + ', '.length

/** Keeps the names that a PUT can send back: the valid ones, and as many as fit into one request. */
export function settable(names: readonly string[], isShop: boolean): string[] {
  const fit = names.filter(
    name => (isShop && name === '') || (!isLonger(name, MAX_TEXT) && !readName(name, isShop).error)
  )
  let room = MAX_BODY_BYTES - ROOM
  const last = fit.findIndex(name => {
    room -= sizeOf(name)
    return room < 0
  })
  return fit.slice(0, Math.min(MAX_ORDERED, last < 0 ? fit.length : last))
}
