// The button that switches an item's price between each and for all.

import type { FlashActionButton } from '../../../http/response/flash.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import { findPriceBasis, hasBasisChoice, isPriceBasis, type PriceBasis } from '../../../model/prices/basis.ts'
import { formatMoney } from '../../../model/prices/currency.ts'
import { formatPriceWithBasis, type PriceFormat } from '../../../model/prices/labels.ts'
import { decodeRow, type RowColumns } from '../../../model/row/columns.ts'

export const BASIS_BUTTON_TARGET = { path: 'preco', field: 'base' }

/**
 * Builds the button, if the item's total depends on the choice.
 * @param name the item's name, if the message is about several items
 */
export function buildPriceBasisButton(
  base: string,
  item: RowColumns & { id: number },
  format: PriceFormat,
  name?: string
): FlashActionButton | undefined {
  // A multiple of the stated price, or a sum of prices, has no basis to switch.
  const { price: stated } = decodeRow(item)
  if (!item.price || !hasBasisChoice(item) || stated?.kind === 'sum' || stated?.cents !== item.price) return undefined
  const basis = findPriceBasis(item) === 'all' ? 'each' : 'all'
  const price =
    basis === 'all'
      ? formatMoney(item.price, format)
      : formatPriceWithBasis(item.price, { ...item, pricePer: null }, format)
  return {
    key: name ? `offer.basisOfItem.${basis}` : `offer.basis.${basis}`,
    params: { price, ...(name && { type: name }) },
    path: `${base}/${BASIS_BUTTON_TARGET.path}`,
    name: BASIS_BUTTON_TARGET.field,
    value: `${item.id}:${basis}`
  }
}

export function parseBasisButtonValue(value: string): { id: number; basis: PriceBasis } | undefined {
  const [idText, basis] = value.split(':', 2)
  const id = parseNumericId(idText)
  return id !== undefined && isPriceBasis(basis) ? { id, basis } : undefined
}
