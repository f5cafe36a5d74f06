// Pages submit an item's shops as checkboxes, and another shop in the item's own field. Scripts submit only that field.

import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { combineShopChoices } from '../shops/shop-choices.ts'

export const SHOP_CHOICE_FIELD = 'shops'

/** Stands for `seen_local` in a form with checkboxes. */
export const SEEN_SHOPS_FIELD = 'seen_shops'

const readChosenShops = (fields: RawFormValues): string[] =>
  [fields[SHOP_CHOICE_FIELD]].flat().filter(name => typeof name === 'string')

/** Returns the checkboxes as inputs to carry through a login. */
export const getShopChoiceInputs = (fields: RawFormValues) =>
  readChosenShops(fields).map(value => ({ name: SHOP_CHOICE_FIELD, value }))

/** Converts a form's checkboxes to the item's own field. Returns any other form as it is. */
export function resolveShopChoices(fields: RawFormValues): RawFormValues {
  const { [SHOP_CHOICE_FIELD]: chosen, [SEEN_SHOPS_FIELD]: seen, ...resolved } = fields
  if (chosen === undefined && seen === undefined) return fields
  const { local = '' } = fields
  if (seen !== undefined) resolved.seen_local = seen
  // Anything but text is left to the form's validation.
  if (typeof local === 'string')
    resolved.local = combineShopChoices(readChosenShops(fields), local, rawValue(resolved, 'seen_local'))
  return resolved
}
