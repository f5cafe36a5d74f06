// The second step of an addition: decides what to create, merge and report. It is a pure function.

import { Rollback } from '../../../store/errors.ts'
import { withGuessedAisle } from '../../aisles/assign.ts'
import { findCorrectedAisle } from '../../aisles/corrections.ts'
import { toProductKey } from '../../aisles/product-key.ts'
import { isValidQuantity, QUANTITY_SCALE } from '../../amounts/quantity.ts'
import type { ItemContent } from '../../changes/diff.ts'
import type { Item } from '../../changes/list-writer.ts'
import { toPricePer } from '../../prices/basis.ts'
import { toPriceBasisKey } from '../../prices/basis-choices.ts'
import { applyLastPrice, createLastPriceFinder, type LastPrice, listItemPrices } from '../../prices/last-prices.ts'
import { chooseListCurrency } from '../../prices/list-currency.ts'
import { hasAnyPrice } from '../../prices/price.ts'
import { isOnePack } from '../../quick-entry/packs.ts'
import type { NamedAmount } from '../../quick-entry/units.ts'
import { assertCapacity } from '../capacity.ts'
import { type MergedRow, type MergeTarget, mergeAdditions, rankMergeCandidates } from '../merge.ts'
import { mergePrices } from '../merge-rules.ts'
import { completeItems, toContent } from './complete.ts'
import type { Addition, AdditionContext, ListState, NewItem } from './types.ts'

export interface AdditionPlan {
  /** Each requested item as it was completed, with its row. */
  lines: (MergeTarget & { content: ItemContent })[]
  /** The listed rows that items go into, newest first. Their content may stay the same. */
  merged: Required<MergedRow>[]
  created: MergedRow[]
  /** Set if the first of the new rows is to be the newest, so that entered lines are shown in their order. */
  keepsOrder: boolean
  removed: readonly Item[]
  currency: string
}

/** Returns the amount that an item's price is about: that of the listed `12 eggs` if a user enters only `eggs £2.80`. */
function getPricedAmount(item: NewItem, { ifListed }: Addition, { listed }: ListState): NamedAmount {
  if (ifListed !== 'report' || item.unit !== '' || item.thousandths !== QUANTITY_SCALE || item.done) return item
  const key = toProductKey(item.name)
  const toBuy = listed.filter(({ name, unit, doneAt }) => unit === '' && doneAt === null && toProductKey(name) === key)
  const rows = toBuy.map(content => ({ content }))
  return rankMergeCandidates(rows, toContent(item))[0]?.content ?? item
}

/** Gives an item the aisle and the price basis that the list's users chose for its product. */
function applyChoices(item: NewItem, addition: Addition, state: ListState): NewItem {
  const aisle = addition.source || !item.aisle ? findCorrectedAisle(state.corrections, item.name) : undefined
  const corrected = aisle ? { ...item, aisle } : item
  if (!item.isBasisAssumed) return corrected
  const amount = getPricedAmount(item, addition, state)
  const basis = state.priceBases.get(toPriceBasisKey(item)) ?? (isOnePack(amount, amount.name) ? 'all' : undefined)
  return basis ? { ...corrected, pricePer: toPricePer(basis, amount) } : corrected
}

/** Returns the price that a row gets from the list: a new row's if it has none, and any in place of a template's. */
function findPriceFromList(
  { item, content }: MergedRow,
  { source }: Addition,
  last: LastPrice | undefined
): Partial<ItemContent> {
  const lastPrice = last ? applyLastPrice(last, content) : {}
  if (source !== 'template') return item || hasAnyPrice(content) || content.pricePer !== null ? {} : lastPrice
  return item && hasAnyPrice(item) ? mergePrices(content, item, content) : lastPrice
}

/** @throws `Rollback` with status `otherCurrency`, `outOfBounds` or `full` */
export function planAddition(addition: Addition, state: ListState, context: AdditionContext): AdditionPlan {
  const { items, ifListed, source } = addition
  const currency = chooseListCurrency(state.currency, items, context.assumedCurrency)
  const contents = completeItems(addition, state).map(item =>
    toContent(applyChoices(item, addition, state), context.at)
  )
  const targets: MergeTarget[] =
    ifListed === 'separate'
      ? contents.map(content => ({ row: { content }, isDuplicate: false }))
      : mergeAdditions(state.listed, contents, ifListed === 'sum')

  const rows = [...new Set(targets.map(({ row }) => row))]
  const created = rows.filter(({ item }) => !item)
  const merged = rows.filter((row): row is Required<MergedRow> => row.item !== undefined)
  if (!rows.every(({ content }) => isValidQuantity(content.thousandths))) throw new Rollback({ status: 'outOfBounds' })
  assertCapacity(state.itemCount - state.replaced.length, created.length)

  const findLastPrices = createLastPriceFinder([...listItemPrices(state.listed), ...state.storedPrices])
  const wantNoPrice = new Set(targets.filter((_, index) => items[index]?.price === null).map(({ row }) => row))
  for (const row of rows) {
    const [last] = wantNoPrice.has(row) ? [] : findLastPrices(row.content)
    const { aisle } = (source && row.item) || withGuessedAisle(row.content, context.language)
    row.content = { ...row.content, aisle, ...findPriceFromList(row, addition, last) }
  }
  return {
    lines: targets.map((target, index) => ({ ...target, content: contents[index] as ItemContent })),
    merged: merged.sort((a, b) => b.item.id - a.item.id),
    created,
    keepsOrder: ifListed === 'report',
    removed: state.replaced,
    currency
  }
}
