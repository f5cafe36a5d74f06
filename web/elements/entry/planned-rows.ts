// Predicts what the server does with entered items, by the rule that it uses itself (src/model/merging/).

import { QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import { areUnitsRelated } from '../../../src/model/amounts/units.ts'
import { withRowFacts } from '../../../src/model/items/new-rows.ts'
import type { MergeableItem } from '../../../src/model/merging/field-rules.ts'
import { mergeIntoOneRow, type OneRowOptions, type PriceBasisFinder } from '../../../src/model/merging/one-row.ts'
import {
  createMergeTargetFinder,
  hasAmount,
  type IncomingItem,
  type MergeTarget
} from '../../../src/model/merging/targets.ts'
import { toDistinctFormKey } from '../../../src/model/names/distinct-forms.ts'
import { NO_PRICE, NO_SHELF_PRICE, normalizePrice } from '../../../src/model/prices/conversion.ts'
import type { IngredientFields } from '../../../src/model/recipes/adding.ts'
import { decodeRow, NO_FACTS } from '../../../src/model/row/columns.ts'
import { isRecentPurchase } from '../../../src/model/row/recent-purchase.ts'
import { listOwnNeeds } from '../../../src/model/row/row.ts'
import { getUsualShop } from '../../../src/model/row/timing.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'
import { createProductKey } from '../../../src/text/items/product-names.ts'
import type { PreviewResponse } from '../../../src/text/preview-format.ts'
import { guessPriceBasis } from '../../../src/text/prices/packs.ts'
import {
  type EnteredNameAndAmount,
  type ExpectedResult,
  isPendingOutboxEntry,
  isTemporaryItemId,
  type OutboxEntry
} from '../../outbox/entry.ts'
import { getOptimisticRowUpdates } from '../../outbox/optimistic-row-states.ts'
import { getInputLanguage, getPageLanguage, t } from '../../shared/texts.ts'
import { findAllRows, readDisplayedItem } from '../list/item-rows.ts'
import { readViewedShop } from '../list/viewed-shop.ts'
import { knownToAccount } from './known-to-account.ts'
import { createUsualShopFinder } from './usual-shops.ts'

export type EnteredItem = Pick<ParsedLine, 'name' | 'thousandths' | 'unit' | 'shop'> &
  Partial<ParsedLine> &
  IngredientFields
export type ListedRow = MergeableItem & { id: string; tickedAt?: number | null }
/** `remark` tells the user what the item has to do with the listed rows. It is empty for a new product. */
export type PlannedItem = MergeTarget<MergeableItem, ListedRow> & { line: IncomingItem; remark: string }

/** Both are beyond what a server has or accepts. */
const FIRST_UNSENT_ID = 2 ** 32
const MAX_LINES = 10_000

const DEFAULTS = {
  thousandths: QUANTITY_SCALE,
  note: '',
  doneAt: null,
  ...NO_PRICE,
  ...NO_SHELF_PRICE,
  ...NO_FACTS
}

/** Returns a number that orders a row as its id will. An addition's first line gets its highest id. */
function predictId(id: string, entries: readonly OutboxEntry[]): number {
  if (!isTemporaryItemId(id)) return Number(id)
  const [key, line] = id.split('_')
  const index = entries.findIndex(entry => entry.key === key)
  const replaced = entries[index]?.rows?.[Number(line)]?.expected?.before
  return replaced ? predictId(replaced.id, entries) : FIRST_UNSENT_ID + index - Number(line) / MAX_LINES
}

/** Returns the page's items and those in `offPage`, the newest first. An item with several shops has several rows. */
export function readListedRows(offPage: PreviewResponse['listed'] = []): ListedRow[] {
  const list = document.querySelector('item-list')
  // A page of release 1.4 may load this script, and its list lacks the method.
  const current = list?.getCurrentRows?.() ?? list
  const displayed = current ? findAllRows(current, '[data-item]:not(.going)') : []
  const rows = [
    ...offPage.map(item => ({ ...DEFAULTS, ...item, id: String(item.id) })),
    ...displayed.map(row => {
      const item = readDisplayedItem(row)
      // A row that was ticked on this page has no time yet.
      return { ...NO_FACTS, ...item, doneAt: item.isTicked ? (item.tickedAt ?? Date.now()) : null }
    })
  ]
  const entries = list?.ownEntries ?? []
  const getPosition = ({ id }: ListedRow) => predictId(id, entries)
  return Array.from(new Map(rows.map(row => [row.id, row])).values()).sort((a, b) => getPosition(b) - getPosition(a))
}

const findPriceBasis: PriceBasisFinder = item =>
  knownToAccount.priceBases.find(({ name, unit }) => name === item.name && areUnitsRelated(unit, item.unit))?.basis ??
  guessPriceBasis(item)

function describe({ row, isDuplicate, otherShop }: MergeTarget<MergeableItem, ListedRow>, line: IncomingItem): string {
  if (otherShop) return t('list.js.alsoListed', { shop: otherShop })
  if (isDuplicate && hasAmount(line) && !areUnitsRelated(row.content.unit, line.content.unit))
    return t('list.js.noRoom')
  if (!row.item || line.content.doneAt !== null) return ''
  if (row.item.doneAt !== null) return t('list.js.comesBack')
  if (!isDuplicate && !line.dish && listOwnNeeds(decodeRow(row.item)).length === 0) return t('recipe.besides')
  return t(hasAmount(line) && !isDuplicate ? 'list.js.amountAdded' : 'preview.js.listed')
}

export function planItems(
  items: readonly EnteredItem[],
  listed: readonly ListedRow[],
  mode: OneRowOptions['mode'] = 'report'
): PlannedItem[] {
  const viewedShop = readViewedShop()
  const lines = items.map(item => ({
    content: withRowFacts(
      normalizePrice({ ...DEFAULTS, ...item, doneAt: item.done ? 1 : null, urgentAt: item.urgent ? 1 : null }),
      { ...item, isCounted: item.explicit?.quantity },
      getPageLanguage()
    ),
    viewedShop: item.shop ? undefined : viewedShop,
    isBasisAssumed: item.isBasisAssumed,
    dish: item.dish,
    addsUp: item.addsUp
  }))
  const rows = listed.map(item => ({ item, content: item }))
  const findTarget = createMergeTargetFinder<MergeableItem, ListedRow>(rows, lines.length, {
    toKey: createProductKey(toDistinctFormKey, getInputLanguage()),
    merge: (row, line) => mergeIntoOneRow(row, line, { language: getPageLanguage(), mode, findPriceBasis }),
    now: Date.now(),
    keepsOneRow: true
  })
  const targets = lines.map(findTarget)
  return targets.map((target, index) => {
    const line = lines[index] as IncomingItem
    return { ...target, line, remark: describe(target, line) }
  })
}

export function toRowState(item: MergeableItem): ExpectedResult['after'] {
  const { name, thousandths, unit, shop, note, price, pricePer, shelfPrice, shelfUnit, doneAt } = item
  const prices = { price, pricePer, shelfPrice, shelfUnit }
  const facts = { needs: item.needs, amountFact: item.amountFact, priceFact: item.priceFact }
  const { urgentAt = null, snoozedUntil = null, shopSnoozes = null, usualShop = null } = item
  return {
    name,
    thousandths,
    unit,
    shop,
    note,
    ...prices,
    ...facts,
    urgentAt,
    snoozedUntil,
    shopSnoozes,
    usualShop,
    isTicked: doneAt !== null
  }
}

/** Outside a shop's view, a product that has no row, and no line with a shop, gets its usual one. */
export function withUsualShops(items: readonly EnteredItem[]): readonly EnteredItem[] {
  if (readViewedShop() !== undefined) return items
  const toKey = createProductKey(toDistinctFormKey, getInputLanguage())
  const placed = new Set([...readListedRows(), ...items.filter(({ shop }) => shop)].map(toKey))
  const findShop = createUsualShopFinder()
  return items.map(item => (placed.has(toKey(item)) ? item : { ...item, shop: findShop(item.name) }))
}

/** Returns what the list shows for each item until the server has responded. */
export function predictResults(items: readonly EnteredItem[], mode?: OneRowOptions['mode']): ExpectedResult[] {
  const planned = planItems(items, readListedRows(), mode)
  return planned.map(({ row, line, isDuplicate, remark }) => ({
    line: planned.findIndex(other => other.row === row),
    ...(row.item && { before: { id: row.item.id, ...toRowState(row.item), tickedAt: row.item.tickedAt ?? null } }),
    after: toRowState(row.content),
    remark,
    ...(!isDuplicate && !line.dish && { usualShop: line.content.shop || getUsualShop(row.content) })
  }))
}

/** Returns the outbox's rows for items that the user has not typed. */
export const predictRows = (items: readonly EnteredItem[], mode?: OneRowOptions['mode']): EnteredNameAndAmount[] =>
  predictResults(items, mode).map(expected => ({ type: expected.after.name ?? '', amount: '', expected }))

/** Returns the rows that have changed since an item's tick. Of the server's rows, it assumes that of the newer ones. */
function listChangedSinceTick(rows: readonly ListedRow[], item: ListedRow): ListedRow[] {
  const waiting = document.querySelector('item-list')?.ownEntries?.filter(isPendingOutboxEntry) ?? []
  const tickIndex = waiting.map(({ fields }) => fields.done).lastIndexOf(item.id)
  const changes = waiting.slice(tickIndex + 1).flatMap(getOptimisticRowUpdates)
  const newer = tickIndex < 0 ? rows.slice(0, rows.indexOf(item)) : []
  return rows.filter(row => row !== item && (newer.includes(row) || changes.some(({ id }) => id === row.id)))
}

/** Returns a row with another's amounts added. Undefined if they need two rows. */
export function joinRows(item: ListedRow, other: ListedRow): ListedRow | undefined {
  const options = { language: getPageLanguage(), mode: 'join', findPriceBasis: guessPriceBasis } as const
  return mergeIntoOneRow({ item, content: item }, { content: other }, options)?.content
}

/** Returns the effect of an untick that joins a recent purchase with its product's row to buy. */
function predictUntick(id: string): Pick<OutboxEntry, 'before' | 'after'> | undefined {
  const rows = readListedRows()
  const item = rows.find(row => row.id === id)
  const tickedAt = item?.tickedAt ?? null
  if (!item || !isRecentPurchase({ doneAt: tickedAt ?? Date.now() }, Date.now())) return undefined
  const toKey = createProductKey(toDistinctFormKey, getInputLanguage())
  for (const other of listChangedSinceTick(rows, item).filter(
    row => row.doneAt === null && toKey(row) === toKey(item)
  )) {
    const merged = joinRows(item, other)
    if (!merged) continue
    return {
      before: [
        { ...toRowState(item), id, isTicked: true, tickedAt },
        { ...toRowState(other), id: other.id, isRemoved: false }
      ],
      after: [
        { ...toRowState(merged), id },
        { id: other.id, isRemoved: true }
      ]
    }
  }
  return undefined
}

const changes = document.querySelector('item-list')?.changes
if (changes) changes.predictUntick = predictUntick
