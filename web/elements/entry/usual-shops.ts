// Predicts the shop that the server gives a product without a row (src/lists/items/add/complete.ts): that of its latest
// use. Changes add and remove uses as in src/lists/suggestions/service.ts.

import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { foldItemName } from '../../../src/model/names/fold.ts'
import { parseStoredNeeds } from '../../../src/model/row/stored-needs.ts'
import { getUsualShop } from '../../../src/model/row/timing.ts'
import { createProductKey } from '../../../src/text/items/product-names.ts'
import type { ItemRowTargetState, OutboxEntry } from '../../outbox/entry.ts'
import { getInputLanguage } from '../../shared/texts.ts'
import { isEntryAfter, undoesEntry } from '../list/later-entries.ts'

type Use = [name: string, shop: string]

/** The uses in the sheet of tiles, the latest last. */
let known: { version: number; uses: Use[] } = { version: 0, uses: [] }

export function updateUsualShops(copy: { version: number; sheet: HTMLElement } | undefined): void {
  if (copy) known = { version: copy.version, uses: JSON.parse(copy.sheet.dataset.usualShops ?? '[]') }
}

/** What only recipes have asked for is no use. */
const toUses = (rows: readonly ItemRowTargetState[]): Use[] =>
  rows
    .filter(({ needs }) => !parseStoredNeeds(needs)?.needs.every(({ dish }) => dish))
    .map(row => [row.name ?? '', getUsualShop({ shop: '', ...row })])

const isRename = ({ action, after }: OutboxEntry): boolean =>
  action.startsWith('artigo/') && after?.[0]?.name !== undefined

/** An addition, a new name, *Any shop* and a purchase are uses, and so is an item that an undo restores. */
function listAddedUses(entry: OutboxEntry): Use[] {
  const { action, rows = [], before = [], after = [] } = entry
  if (action === 'anular') return toUses(after.filter(row => row.isRemoved === false && !row.isTicked))
  if (action === 'limpar' || action === 'apagar') return toUses(before.filter(row => row.isTicked))
  if (isRename(entry) || (action === 'mais' && after[0])) return toUses(after.map(row => ({ ...before[0], ...row })))
  return rows.flatMap(({ type, expected }): Use[] =>
    expected?.usualShop === undefined ? [] : [[type, expected.usualShop]]
  )
}

/** An item that is deleted or renamed without being bought loses its use, and so does an undone change. */
function listRemovedUses(entry: OutboxEntry, entries: readonly OutboxEntry[]): Use[] {
  if (entry.action === 'apagar' || isRename(entry)) return toUses(entry.before?.filter(row => !row.isTicked) ?? [])
  return entry.action === 'anular' ? entries.filter(other => undoesEntry(entry, other)).flatMap(listAddedUses) : []
}

/** Returns a lookup of the usual shops after this device's changes. */
export function createUsualShopFinder(): (name: string) => string {
  const entries = document.querySelector('item-list')?.ownEntries ?? []
  const latestFirst = [...known.uses].reverse()
  for (const entry of entries.filter(entry => isEntryAfter(entry, known.version))) {
    for (const [name, shop] of listRemovedUses(entry, entries)) {
      const uses = latestFirst.filter(use => foldItemName(use[0]) === foldItemName(name))
      const removed = uses.find(use => use[1] === shop) ?? uses[0]
      if (removed) latestFirst.splice(latestFirst.indexOf(removed), 1)
    }
    for (const use of listAddedUses(entry)) latestFirst.unshift(use)
  }
  const toKey = createProductKey(toDistinctFormKey, getInputLanguage())
  const shops = new Map(latestFirst.reverse().map(([name, shop]) => [toKey({ name }), shop]))
  return name => shops.get(toKey({ name })) ?? ''
}
