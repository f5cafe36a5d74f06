// Reads and shows the prices of a list's rows.

import { formatItemPriceLabel, type PriceFormat } from '../../../src/model/prices/labels.ts'
import { type PriceSum, parsePriceSum, sumPrices } from '../../../src/model/prices/sum.ts'
import { createElement, setElementTextIfChanged } from '../../shared/dom.ts'
import { getPageLanguage, getPageMoneyLocale, t } from '../../shared/texts.ts'
import { type DisplayedItem, ITEM_ROW_CSS_CLASSES, readDisplayedItem } from './item-rows.ts'

/** The attribute of a list that holds the sum of its items without a row on this page. */
const ELSEWHERE_ATTRIBUTE = 'data-sum-elsewhere'

export const createPriceFormat = (currency: string): PriceFormat => ({
  currency,
  moneyLocale: getPageMoneyLocale(),
  language: getPageLanguage(),
  t
})

/** Returns the list's currency, or the one that the user's locale implies if it has none yet. */
export const readExpectedCurrency = (list: Element): string =>
  list.getAttribute('data-currency') || (list.getAttribute('data-locale-currency') as string)

export const sumItems = (items: readonly DisplayedItem[], othersTicks = new Set<string>()): PriceSum =>
  sumPrices(
    items,
    ({ isTicked }) => isTicked,
    ({ id }) => othersTicks.has(id)
  )

/** Sums the rows that are neither being deleted nor left for later. An item with a row under several shops counts once. */
export function sumRows(list: ParentNode, othersTicks: Set<string>): PriceSum {
  const rows = Array.from(list.querySelectorAll('li[data-item]:not(.going)'))
  const items = rows.filter(row => !row.matches('.later') || row.querySelector(':checked')).map(readDisplayedItem)
  return sumItems(Array.from(new Map(items.map(item => [item.id, item])).values()), othersTicks)
}

export const readSumElsewhere = (list: Element): PriceSum => parsePriceSum(list.getAttribute(ELSEWHERE_ATTRIBUTE) ?? '')

/** Updates a row's price text to its amount and its `data-` attributes. */
export function showRowPrice(row: Element, format: PriceFormat): void {
  const text = formatItemPriceLabel(readDisplayedItem(row), format)
  const shown = row.querySelector(`label > .${ITEM_ROW_CSS_CLASSES.price}`)
  if (text === '') shown?.remove()
  else if (shown) setElementTextIfChanged(shown, text)
  else row.querySelector('label')?.append(' ', createElement('span', ITEM_ROW_CSS_CLASSES.price, text))
}
