// Predicts the shop that the server gives a product without a row (src/lists/items/add/complete.ts).

import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { parseStoredNeeds } from '../../../src/model/row/stored-needs.ts'
import { createProductKey } from '../../../src/text/items/product-names.ts'
import { getInputLanguage } from '../../shared/texts.ts'
import { listEntriesAfter } from '../list/later-entries.ts'

/** The shops of the regulars, the latest last. */
let known: { version: number; shops: [name: string, shop: string][] } = { version: 0, shops: [] }

export function updateUsualShops(copy: { version: number; sheet: HTMLElement } | undefined): void {
  if (copy) known = { version: copy.version, shops: JSON.parse(copy.sheet.dataset.usualShops ?? '[]') }
}

/** Returns a lookup of the shops in the sheet of tiles, and of the purchases that this device has cleared since. */
export function createUsualShopFinder(): (name: string) => string {
  const toKey = createProductKey(toDistinctFormKey, getInputLanguage())
  const shops = new Map(known.shops.map(([name, shop]) => [toKey({ name }), shop]))
  const entries = listEntriesAfter(document.querySelector('item-list')?.ownEntries ?? [], known.version)
  for (const row of entries.flatMap(({ action, before = [] }) => (action === 'limpar' ? before : []))) {
    const { name = '', shop = '', usualShop, needs } = row
    // What only recipes have asked for teaches no shop.
    if (!parseStoredNeeds(needs)?.needs.every(({ dish }) => dish)) shops.set(toKey({ name }), usualShop ?? shop)
  }
  return name => shops.get(toKey({ name })) ?? ''
}
