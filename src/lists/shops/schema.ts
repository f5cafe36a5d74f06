import Type from 'typebox'
import { defineForm, type RawForm } from '../../shared/form-schema.ts'
import { hasVisibleCharacters, isLongerThan, MAX_TEXT_LENGTH } from '../../shared/text.ts'

/** The buttons that move: which name in which shop (none: a shop among shops), and before what, or to the end. */
export const reorderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name', 'before', 'end'] })
export const shopLearningForm = defineForm(Type.Object({}), { hidden: ['learns'] })
export const removeFromOrderForm = defineForm(Type.Object({}), { hidden: ['shop', 'name'] })

const isName = (value: unknown): value is string =>
  typeof value === 'string' && hasVisibleCharacters(value) && !isLongerThan(value, MAX_TEXT_LENGTH)
/** Empty: anywhere. */
const isShop = (value: unknown): value is string => value === '' || isName(value)

/** Where a name goes: directly before another one, or to the end. */
export type ReorderTarget = { before: string } | 'end'

interface ReorderRequest {
  shop: string
  name: string
  target: ReorderTarget
}

/** Undefined for anything that no page of ours sends. */
export function parseReorderForm({ shop = '', name, before, end }: RawForm): ReorderRequest | undefined {
  if (!isShop(shop)) return undefined
  // What is moved, and before what, are shops among shops, or names in one.
  const isValidName = shop === '' ? isShop : isName
  if (!isValidName(name)) return undefined
  if (end !== undefined) return before === undefined ? { shop, name, target: 'end' } : undefined
  return isValidName(before) ? { shop, name, target: { before } } : undefined
}

export const parseShopName = (raw: unknown): string | undefined => (isName(raw) ? raw : undefined)
