import { type InvalidField, invalidFieldsProblem } from '../../http/api/problem.ts'
import { MAX_BODY_BYTES } from '../../http/request/body-parser.ts'
import { MAX_ORDERED_NAMES } from '../../lists/shops/shop-order.ts'
import type { FieldError } from '../../shared/field-error.ts'
import {
  foldText,
  hasControlCharacters,
  hasVisibleCharacters,
  isLongerThan,
  MAX_TEXT_LENGTH,
  stripInvisible
} from '../../shared/text.ts'

/**
 * Cleans and validates a shop or item name for a custom order. Returns it as it is stored, with an error if it is
 * invalid.
 */
export function validateOrderName(raw: string, isShop: boolean): { value: string; error?: FieldError } {
  if (hasControlCharacters(raw)) return { value: raw, error: { key: 'field.controlCharacters' } }
  const value = stripInvisible(raw).trim()
  if (!hasVisibleCharacters(value) || foldText(value) === '') return { value, error: { key: 'field.required' } }
  // In an item's shop field a comma separates shops, so no shop's name has one.
  return isShop && value.includes(',') ? { value, error: { key: 'field.invalid' } } : { value }
}

/**
 * Cleans and validates the names of a custom order.
 * @throws Problem `invalid` for a bad name, or one that occurs twice in any spelling
 */
export function validateOrderNames(field: 'shops' | 'items', rawNames: readonly string[]): string[] {
  const errors: InvalidField[] = []
  const seenNames = new Set<string>()
  const names = rawNames.map((name, index) => {
    const isShop = field === 'shops'
    const { value, error } = isShop && name === '' ? { value: '' } : validateOrderName(name, isShop)
    const isDuplicate = seenNames.has(foldText(value))
    seenNames.add(foldText(value))
    const fieldError = error ?? (isDuplicate ? ({ key: 'problem.field.repeated' } as const) : undefined)
    if (fieldError) errors.push({ field, in: 'body', pointer: `/${field}/${index}`, error: fieldError })
    return value
  })
  if (errors.length > 0) throw invalidFieldsProblem(...errors)
  return names
}

/** Bytes of a request that are reserved for the JSON around the names. */
const JSON_OVERHEAD_BYTES = 1024
/** Returns a name's largest possible size in JSON, with every non-ASCII character escaped. */
const getJsonSize = (name: string): number => JSON.stringify(name).replace(/[^ -~]/g, '\\u0000').length + ', '.length

/** Keeps the names that a PUT can send back: the valid ones, and as many as fit into one request. */
export function filterSettableNames(names: readonly string[], isShop: boolean): string[] {
  const valid = names.filter(
    name => (isShop && name === '') || (!isLongerThan(name, MAX_TEXT_LENGTH) && !validateOrderName(name, isShop).error)
  )
  let remainingBytes = MAX_BODY_BYTES - JSON_OVERHEAD_BYTES
  const overflowIndex = valid.findIndex(name => {
    remainingBytes -= getJsonSize(name)
    return remainingBytes < 0
  })
  return valid.slice(0, Math.min(MAX_ORDERED_NAMES, overflowIndex < 0 ? valid.length : overflowIndex))
}
