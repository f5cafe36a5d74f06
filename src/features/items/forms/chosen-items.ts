import type { NewItem } from '../../../lists/items/service.ts'
import { isValidQuantity } from '../../../model/amounts/quantity.ts'
import { parseItemForm } from '../../../model/items/schema.ts'
import { isPriceBasis } from '../../../model/prices/basis.ts'
import { isCurrencyCode } from '../../../model/prices/locale-currency.ts'
import { hasAnyPrice, MAX_PRICE, SHELF_UNITS } from '../../../model/prices/price.ts'
import { badRequestError } from '../../../shared/errors.ts'
import { MAX_QUICK_ENTRY_LINES } from '../../../text/entries.ts'

const isInteger = (value: unknown): value is number => Number.isInteger(value)
const isQuantity = (value: unknown): value is number => isInteger(value) && isValidQuantity(value)
const isPrice = (value: unknown): value is number => isInteger(value) && value >= 0 && value <= MAX_PRICE * 100

function parsePrice(price: unknown, pricePer: unknown, isBasisAssumed: unknown) {
  if (!isPrice(price) || !(pricePer === null || isQuantity(pricePer)) || typeof isBasisAssumed !== 'boolean')
    throw badRequestError()
  return { price, pricePer, isBasisAssumed }
}

function parseShelfPrice(shelfPrice: unknown, shelfUnit: unknown) {
  if (!isPrice(shelfPrice) || typeof shelfUnit !== 'string' || !SHELF_UNITS.includes(shelfUnit)) throw badRequestError()
  return { shelfPrice, shelfUnit }
}

function parseChosenItem(raw: unknown): NewItem {
  if (!Array.isArray(raw)) throw badRequestError()
  const [name, thousandths, unit, shop, note, aisle, done, price, pricePer, currency, ...optional] = raw as unknown[]
  const [isBasisAssumed = false, shelfPrice = null, shelfUnit, isCounted, chosenBasis, ownAisleId, urgent] = optional
  const checked = parseItemForm({
    product_type: name,
    quantity: '1',
    unit,
    local: shop,
    note,
    aisle: ownAisleId ?? aisle
  })
  if (!checked.ok || !isQuantity(thousandths) || typeof done !== 'boolean') throw badRequestError()
  const item = {
    ...checked.value,
    thousandths,
    done,
    ...(urgent === true && { urgent }),
    ...(isCounted === true && { isCounted }),
    ...(price !== null && parsePrice(price, pricePer, isBasisAssumed)),
    ...(shelfPrice !== null && parseShelfPrice(shelfPrice, shelfUnit))
  }
  if (!hasAnyPrice(item)) return item
  if (!isCurrencyCode(currency)) throw badRequestError()
  return { ...item, currency, ...(isPriceBasis(chosenBasis) && { chosenBasis }) }
}

/** @throws AppError bad_request */
export function parseJsonField(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw badRequestError()
  }
}

/**
 * Parses the items of a preview that the user changed.
 * @throws AppError bad_request for a value that the page never sends
 * @see ChosenItem
 */
export function parseChosenItems(text: string): NewItem[] {
  const items = parseJsonField(text)
  if (!Array.isArray(items) || items.length === 0 || items.length > MAX_QUICK_ENTRY_LINES) throw badRequestError()
  return items.map(parseChosenItem)
}
