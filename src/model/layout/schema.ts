import Type from 'typebox'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import { defineForm, optionalTextField, textField } from '../../shared/form-schema.ts'
import { MAX_AISLE_NAME_LENGTH } from '../limits.ts'
import { isShopName, joinShopNames } from '../shops/shop-names.ts'

const hidden = ['operation', 'loja', 'id']

/** Names a new aisle, or the one in `id`. `loja` is the shop whose order the page shows. */
export const aisleNameForm = defineForm(
  Type.Object({ name: textField({ label: 'aisles.name', maxLength: MAX_AISLE_NAME_LENGTH }) }),
  { hidden }
)

/** The form of the page's buttons. The fields that move an aisle are those of `shopReorderForm`. */
export const aisleButtonForm = defineForm(Type.Object({}), { hidden: [...hidden, 'name', 'before', 'end', 'version'] })

export const aisleShopForm = defineForm(
  Type.Object({ shop: optionalTextField({ field: 'loja', label: 'list.js.shopName' }) })
)

/** Renames the shop in `loja`. */
export const shopNameForm = defineForm(
  Type.Object({ shopName: textField({ field: 'shop_name', label: 'list.js.shopName' }) }),
  { hidden: ['operation', 'loja'] }
)

/** Validates the name of the shop that an order is for; empty for ALL_SHOPS. */
export function parseOrderShop(raw: unknown = ''): FieldValidationResult<string> {
  const checked = aisleShopForm.checkField('shop', raw) as FieldValidationResult<string>
  if (checked.error) return checked
  const shop = joinShopNames([checked.value])
  return shop === '' || isShopName(shop) ? { value: shop } : createFieldErrorResult('aisles.oneShop')
}
