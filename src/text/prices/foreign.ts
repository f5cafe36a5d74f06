// A price in another currency than its list's would make the total wrong.

import type { Language } from '../../i18n/languages.ts'
import { formatQuantityWithUnit } from '../../model/amounts/quantity.ts'
import type { Amount } from '../../model/amounts/units.ts'
import { resolveCurrency } from '../../model/prices/currency.ts'
import { formatPriceNumber, getPricePer, hasAnyPrice } from '../../model/prices/price.ts'
import type { PriceFields } from './fields.ts'

type Entry = Amount & PriceFields & { note: string }

/** Returns an entry whose note has its price, or undefined if that is in the list's currency. */
export function noteForeignPrice<E extends Entry>(entry: E, listCurrency: string, language: Language): E | undefined {
  const { currency, price, pricePer = null, shelfPrice = 0, shelfUnit, isBasisAssumed, ...unpriced } = entry
  const code = currency && hasAnyPrice(entry) && resolveCurrency(currency, listCurrency)
  if (!code || code === listCurrency) return undefined
  const basis = formatQuantityWithUnit(getPricePer({ pricePer, unit: entry.unit }), entry.unit, language)
  const per = price === undefined ? shelfUnit : !isBasisAssumed && basis.replace(/^1(?: |$)/, '')
  const line = `${formatPriceNumber(price ?? shelfPrice, language)} ${code}${per ? `/${per}` : ''}`
  return { ...unpriced, note: `${entry.note}\n${line}`.trim() } as E
}
