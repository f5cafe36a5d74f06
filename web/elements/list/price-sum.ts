import { FALLBACK_CURRENCY } from '../../../src/model/prices/currency.ts'
import { formatPriceSum } from '../../../src/model/prices/labels.ts'
import { addPriceSums, isEmptyPriceSum, type PriceSum, subtractPriceSums } from '../../../src/model/prices/sum.ts'
import { isInShopView } from '../../../src/model/shops/shop-view.ts'
import { isTemporaryItemId, type OutboxEntry } from '../../outbox/entry.ts'
import { getOptimisticRowUpdates } from '../../outbox/optimistic-row-states.ts'
import { setElementTextIfChanged } from '../../shared/dom.ts'
import { type DisplayedItem, findAllRows } from './item-rows.ts'
import {
  createPriceFormat,
  readExpectedCurrency,
  readSumElsewhere,
  showRowPrice,
  sumItems,
  sumRows
} from './price-rows.ts'
import { readViewedShop } from './viewed-shop.ts'

/**
 * Returns the sum of the items without a row on this page, with the outbox applied: offline, the user may have changed
 * them on another page.
 */
function sumItemsElsewhere(list: Element, entries: readonly OutboxEntry[]): PriceSum {
  const sum = readSumElsewhere(list)
  if (isEmptyPriceSum(sum)) return sum
  const shownIds = new Set(findAllRows(list, 'li').map(row => row.getAttribute('data-item')))
  const original: DisplayedItem[] = []
  const changed = new Map<string, DisplayedItem & { isRemoved?: boolean }>()
  for (const entry of entries) {
    for (const before of entry.before ?? []) {
      const item = { ...entry.item, ...before } as DisplayedItem
      const { id } = item
      // Entries of older releases record no price.
      if (item.price === undefined || shownIds.has(id) || changed.has(id) || isTemporaryItemId(id)) continue
      original.push(item)
      changed.set(id, { ...item })
    }
    for (const update of getOptimisticRowUpdates(entry)) Object.assign(changed.get(update.id) ?? {}, update)
  }
  const remaining = Array.from(changed.values()).filter(({ isRemoved }) => !isRemoved)
  const shop = readViewedShop()
  const sumInView = (items: DisplayedItem[]) => sumItems(items.filter(item => isInShopView(item, shop)))
  return addPriceSums(subtractPriceSums(sum, sumInView(original)), sumInView(remaining))
}

/**
 * The line that sums up a list's prices. It is not a live region: each tick is announced already, and a screen reader finds
 * the line above the rows.
 */
class PriceSumElement extends HTMLElement {
  /** The currency in which the list shows its prices. */
  currency = FALLBACK_CURRENCY

  connectedCallback(): void {
    // This script loads late, so the list may have changed already.
    document.querySelector('item-list')?.showOutbox()
  }

  /** Shows the sum, and the prices of the changed rows. `entries` are the outbox entries that the rows show. */
  update(list: Element, entries: readonly OutboxEntry[]): void {
    // A list without a currency will take that of its first typed price.
    const typed = entries.flatMap(entry => entry.rows ?? []).find(row => row.currency)?.currency
    this.currency = list.getAttribute('data-currency') || typed || readExpectedCurrency(list)
    if (!list.querySelector('[data-price], [data-shelf-price], .price') && readSumElsewhere(list).pricedCount === 0n) {
      setElementTextIfChanged(this, '')
      return
    }
    const format = createPriceFormat(this.currency)
    const rows = Array.from(list.querySelectorAll('li[data-item]'))
    const changedIds = new Set<string | null>(entries.flatMap(getOptimisticRowUpdates).map(({ id }) => id))
    for (const row of rows) if (changedIds.has(row.getAttribute('data-item'))) showRowPrice(row, format)
    const othersTicks = new Set(list.getAttribute('data-others-ticks')?.split(','))
    for (const { fields } of entries) othersTicks.delete(fields.open ?? '')
    const sum = addPriceSums(sumRows(list, othersTicks), sumItemsElsewhere(list, entries))
    setElementTextIfChanged(this, formatPriceSum(sum, format))
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'price-sum': PriceSumElement
  }
}
customElements.define('price-sum', PriceSumElement)
