import Type from 'typebox'
import { defineForm, type RawForm } from '../../shared/form-schema.ts'
import { hasVisibleCharacters, isLongerThan, MAX_TEXT_LENGTH } from '../../shared/text.ts'

/**
 * The form of the reorder buttons. It moves `name` within `shop`, or among the shops if `shop` is empty, to just before
 * `before` or to the `end`.
 */
export const reorderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name', 'before', 'end'] })
export const shopLearningForm = defineForm(Type.Object({}), { hidden: ['learns'] })
export const removeFromOrderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name'] })

const isName = (value: unknown): value is string =>
  typeof value === 'string' && hasVisibleCharacters(value) && !isLongerThan(value, MAX_TEXT_LENGTH)
/** Accepts a shop name, or the empty string for "anywhere". */
const isShop = (value: unknown): value is string => value === '' || isName(value)

/** The destination of a reordered name: directly before another name, or the end. */
export type ReorderTarget = { before: string } | 'end'

interface ReorderRequest {
  shop: string
  name: string
  target: ReorderTarget
}

/** Parses the reorder form. Returns undefined for input that none of our pages sends. */
export function parseReorderForm({ shop = '', name, before, end }: RawForm): ReorderRequest | undefined {
  if (!isShop(shop)) return undefined
  // `name` and `before` are shop names if `shop` is empty, and item names otherwise.
  const isValidName = shop === '' ? isShop : isName
  if (!isValidName(name)) return undefined
  if (end !== undefined) return before === undefined ? { shop, name, target: 'end' } : undefined
  return isValidName(before) ? { shop, name, target: { before } } : undefined
}

export const parseShopName = (raw: unknown): string | undefined => (isName(raw) ? raw : undefined)
