// Reads the text of the quick-entry field as the server will, as far as the page knows the account's shops and names.

import { formatItemQuantityLabel, QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { toPricePer } from '../../../src/model/prices/basis.ts'
import { getDefaultPricePer } from '../../../src/model/prices/price.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { findKnownNameWithNumber } from '../../../src/text/amounts/numbered-names.ts'
import { parseQuickEntryText, type QuickEntryParseResult } from '../../../src/text/entries.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { dropSettledPriceDoubts } from '../../../src/text/items/price-doubts.ts'
import { listNamesWithSize } from '../../../src/text/recipes/sizes.ts'
import type { EnteredNameAndAmount } from '../../outbox/entry.ts'
import { querySelectorOrThrow } from '../../shared/dom.ts'
import { getInputLanguage, getPageLanguage } from '../../shared/texts.ts'
import { readAisleNames } from '../list/list-aisles.ts'
import { readExpectedCurrency } from '../list/price-rows.ts'
import { knownToAccount } from './known-to-account.ts'
import { predictResults, readListedRows, withUsualShops } from './planned-rows.ts'
import { getCurrencyOfLines } from './price-preview.ts'

/** Returns the shops of the rows, and those of the links to shops whose rows are filtered out. */
export const readShopsOnPage = (): string[] =>
  Array.from(document.querySelectorAll<HTMLElement>('item-list [data-shops], #ways [translate]')).flatMap(element =>
    splitShopNames(element.dataset.shops ?? element.textContent ?? '')
  )

function applyPriceBasis<E extends ParsedLine>(entry: E): E {
  const choice = knownToAccount.priceBases.find(({ name, unit }) => name === entry.name && unit === entry.unit)
  if (!choice || !entry.isBasisAssumed) return entry
  return { ...entry, pricePer: toPricePer(choice.basis, entry) ?? getDefaultPricePer(entry.unit) }
}

/** Puts a number or a size back into an item's name if that name is known, and applies the list's choices of price basis. */
export function applyKnownNames(parsed: QuickEntryParseResult): QuickEntryParseResult {
  if (!parsed.ok) return parsed
  const onList = Array.from(document.querySelectorAll('item-list .i'), element =>
    foldCaseAndAccents(element.textContent ?? '')
  )
  const names = new Set([...onList, ...Array.from(knownToAccount.names)])
  const hasSizes = parsed.entries.some(entry => listNamesWithSize(entry).length > 0)
  const toBuy = (hasSizes ? readListedRows() : []).flatMap(row => (row.doneAt ? [] : toDistinctFormKey(row.name)))
  const isToBuy = (name: string) => toBuy.includes(toDistinctFormKey(name))
  const entries = parsed.entries.map((entry, index) => {
    const known = findKnownNameWithNumber(parsed.texts[index] ?? '', entry.name, names)
    return known
      ? { ...entry, ...known, explicit: { ...entry.explicit, quantity: known.thousandths !== QUANTITY_SCALE } }
      : { ...entry, name: listNamesWithSize(entry).find(isToBuy) ?? entry.name }
  })
  return { ...parsed, entries: entries.map(applyPriceBasis) }
}

export function readEntryText(text: string, hasTitle = false): QuickEntryParseResult {
  const shops = [...readShopsOnPage(), ...knownToAccount.shops]
  const list = querySelectorOrThrow(document, 'item-list')
  const parsed = parseQuickEntryText(text, {
    shops,
    aisleNames: readAisleNames(),
    expectedCurrency: readExpectedCurrency(list),
    hasCurrency: list.hasAttribute('data-currency'),
    language: getInputLanguage(),
    hasTitle
  })
  const known = applyKnownNames(parsed)
  if (!parsed.ok || !known.ok) return parsed
  return { ...known, doubts: dropSettledPriceDoubts(parsed, knownToAccount.priceBases, known.entries).doubts }
}

/** Converts items to the rows that the list shows until the server has responded. */
export function toOptimisticRows(entries: readonly ParsedLine[]): EnteredNameAndAmount[] {
  const currency = getCurrencyOfLines(entries)
  const expected = predictResults(withUsualShops(entries))
  return entries.map(({ name, thousandths, unit, shop, note, price, pricePer, shelfPrice, shelfUnit }, index) => ({
    type: name,
    shop,
    note,
    ...(price !== undefined && { price, currency }),
    ...(pricePer !== undefined && { pricePer }),
    ...(shelfPrice !== undefined && shelfUnit && { shelfPrice, shelfUnit, currency }),
    amount: formatItemQuantityLabel(thousandths, unit, getPageLanguage()),
    expected: expected[index]
  }))
}
