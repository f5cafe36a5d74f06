import Type from 'typebox'
import { defineForm, type RawFormValues } from '../../shared/form-schema.ts'
import { hasMoreCodePointsThan, hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'

/**
 * The form of the reorder buttons. It moves `name` within `shop`, or among the shops if `shop` is empty, to just before
 * `before` or to the `end`.
 */
export const shopReorderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name', 'before', 'end'] })
export const shopOrderLearningToggleForm = defineForm(Type.Object({}), { hidden: ['learns'] })
export const removeFromShopOrderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name'] })

const isName = (value: unknown): value is string =>
  typeof value === 'string' && hasVisibleCharacters(value) && !hasMoreCodePointsThan(value, MAX_TEXT_FIELD_LENGTH)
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
export function parseShopReorderForm({ shop = '', name, before, end }: RawFormValues): ReorderRequest | undefined {
  if (!isShop(shop)) return undefined
  // `name` and `before` are shop names if `shop` is empty, and item names otherwise.
  const isValidName = shop === '' ? isShop : isName
  if (!isValidName(name)) return undefined
  if (end !== undefined) return before === undefined ? { shop, name, target: 'end' } : undefined
  return isValidName(before) ? { shop, name, target: { before } } : undefined
}

export const parseShopName = (raw: unknown): string | undefined => (isName(raw) ? raw : undefined)
