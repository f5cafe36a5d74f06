import { createInvalidFieldsProblem, type InvalidApiField } from '../../http/api/problem.ts'
import { MAX_REQUEST_BODY_BYTES } from '../../http/request/body-parser.ts'
import { MAX_ITEM_NAMES_PER_SHOP_ORDER } from '../../model/shops/item-order-from-trips.ts'
import { isShopName } from '../../model/shops/shop-names.ts'
import type { FieldError } from '../../shared/field-error.ts'
import {
  foldCaseAndAccents,
  hasControlCharacters,
  hasMoreCodePointsThan,
  hasVisibleCharacters,
  MAX_TEXT_FIELD_LENGTH,
  stripInvisible
} from '../../shared/text.ts'

/**
 * Cleans and validates a shop or item name for a custom order. Returns it as it is stored, with an error if it is
 * invalid.
 */
export function validateSortOrderName(raw: string, isShop: boolean): { value: string; error?: FieldError } {
  if (hasControlCharacters(raw)) return { value: raw, error: { key: 'field.controlCharacters' } }
  const value = stripInvisible(raw).trim()
  if (!hasVisibleCharacters(value) || foldCaseAndAccents(value) === '')
    return { value, error: { key: 'field.required' } }
  return isShop && !isShopName(value) ? { value, error: { key: 'field.invalid' } } : { value }
}

/**
 * Cleans and validates the names of a custom order.
 * @throws ApiProblem `invalid` for a bad name, or one that occurs twice in any spelling
 */
export function validateSortOrderNames(field: 'shops' | 'items', rawNames: readonly string[]): string[] {
  const errors: InvalidApiField[] = []
  const seenNames = new Set<string>()
  const names = rawNames.map((name, index) => {
    const isShop = field === 'shops'
    const { value, error } = isShop && name === '' ? { value: '' } : validateSortOrderName(name, isShop)
    const isDuplicate = seenNames.has(foldCaseAndAccents(value))
    seenNames.add(foldCaseAndAccents(value))
    const fieldError = error ?? (isDuplicate ? ({ key: 'problem.field.repeated' } as const) : undefined)
    if (fieldError) errors.push({ field, in: 'body', pointer: `/${field}/${index}`, error: fieldError })
    return value
  })
  if (errors.length > 0) throw createInvalidFieldsProblem(...errors)
  return names
}

/** Bytes of a request that are reserved for the JSON around the names. */
const JSON_OVERHEAD_BYTES = 1024
/** Returns a name's largest possible size in JSON, with every non-ASCII character escaped. */
const getJsonSize = (name: string): number => JSON.stringify(name).replace(/[^ -~]/g, '\\u0000').length + ', '.length

/** Keeps the names that a PUT can send back: the valid ones, and as many as fit into one request. */
export function filterValidSortOrderNames(names: readonly string[], isShop: boolean): string[] {
  const valid = names.filter(
    name =>
      (isShop && name === '') ||
      (!hasMoreCodePointsThan(name, MAX_TEXT_FIELD_LENGTH) && !validateSortOrderName(name, isShop).error)
  )
  let remainingBytes = MAX_REQUEST_BODY_BYTES - JSON_OVERHEAD_BYTES
  const overflowIndex = valid.findIndex(name => {
    remainingBytes -= getJsonSize(name)
    return remainingBytes < 0
  })
  return valid.slice(0, Math.min(MAX_ITEM_NAMES_PER_SHOP_ORDER, overflowIndex < 0 ? valid.length : overflowIndex))
}
