// The prices of the text in the quick-entry field, as the server will read them (src/lists/prices/list-currency.ts).

import { formatMoney, resolveCurrency } from '../../../src/model/prices/currency.ts'
import { appendUnpricedCount, formatItemPriceLabel } from '../../../src/model/prices/labels.ts'
import { sumPrices } from '../../../src/model/prices/sum.ts'
import type { QuickEntryParseResult } from '../../../src/text/entries.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { createPriceFormat, readExpectedCurrency } from '../list/price-rows.ts'
import { planItems } from './planned-rows.ts'

/** Returns the currency that the list has once these lines are added. */
export function getCurrencyOfLines(lines: readonly ParsedLine[]): string {
  const list = querySelectorOrThrow(document, 'item-list')
  const expected = readExpectedCurrency(list)
  const typed = lines.find(({ currency }) => currency)?.currency
  return typed && !list.hasAttribute('data-currency') ? resolveCurrency(typed, expected) : expected
}

/** Returns the message for a price that the server will reject; undefined if there is none. */
export function findPriceError(parsed: QuickEntryParseResult): string | undefined {
  if (!parsed.ok) {
    const error = parsed.errors.find(({ error: { key } }) => key === 'field.price')?.error
    return error && t(error.key, error.params)
  }
  return findCurrencyError(parsed.entries)
}

/** Returns the message for a price in another currency than the list's; undefined if there is none. */
export function findCurrencyError(lines: readonly ParsedLine[]): string | undefined {
  const currency = getCurrencyOfLines(lines)
  const hasOther = lines.some(line => line.currency && resolveCurrency(line.currency, currency) !== currency)
  return hasOther ? t('currency.otherThan', { currency }) : undefined
}

/** Formats the total of the rows that the lines make. Returns an empty string if none has a price. */
export function formatTotalOfLines(lines: readonly ParsedLine[]): string {
  const format = createPriceFormat(getCurrencyOfLines(lines))
  const items = Array.from(new Set(planItems(lines, []).map(({ row }) => row.content)))
  const [only] = items
  if (only && lines.length === 1) return formatItemPriceLabel(only, format)
  const sum = sumPrices(items, () => false)
  if (sum.pricedCount === 0n) return ''
  return appendUnpricedCount(formatMoney(sum.total, format), sum, format)
}
