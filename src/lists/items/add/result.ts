// Builds the result of an addition from its change, for the first request and its retries alike.

import { extend } from '../../../shared/extend.ts'
import type { AlreadyListedItem, ChangeDetail, ItemChange, ItemContent, RecipeTwin } from '../../changes/diff.ts'
import { applyKnownNames, toContent } from './complete.ts'
import type { AdditionReport, NewItem } from './types.ts'

/** The effect of an addition on a row. Items that went into the same row share it. */
export interface RowChange extends ItemChange {
  /** The whole row afterwards. The result of a retry lacks it. */
  row: ItemContent | undefined
}

/** What became of one requested item. `id` is that of its row, and `otherShop` that of a second row of its product. */
export type ItemOutcome =
  | { status: 'created'; id: number; change: RowChange; otherShop?: string }
  | { status: 'merged'; id: number; change: RowChange; otherShop?: string }
  // The product was already to buy, and keeps its amount. Its row changes only by gaining a shop, a note or a price.
  | {
      status: 'duplicate'
      id: number
      change: RowChange | undefined
      listed: AlreadyListedItem['item']
      otherShop?: undefined
    }
  // The retry of an addition by release 0.1, which did not record its row.
  | { status: 'unknown'; id?: undefined; change?: undefined; otherShop?: undefined }

export type AddedItem = ItemOutcome & {
  /** The item as it was sent. If the text of a retry is now parsed differently, it is the item as first recorded. */
  requested: NewItem
  /** That item with what the server filled in, such as a known name and its usual shop. */
  completed: NewItem
  /** Set if its price was taken for each of the many pieces on its row. */
  isPriceMultiplied?: true
}

export type DuplicateItem = Extract<AddedItem, { status: 'duplicate' }>

export interface AddItemsResult extends Pick<AdditionReport, 'isShopCleared'> {
  /** One result for each requested item, in the order of the request. */
  items: AddedItem[]
  /** Whether the addition changed or replaced any row. */
  hasChanges: boolean
  /** The titles of the recipes that the list had no room for. */
  unkept?: string[]
  twin?: RecipeTwin
  /** The list's currency afterwards. It is empty for a retry. */
  currency: string
}

/** Reads the stored form of an addition or a copy. `rows` are the changed rows afterwards, if they are known. */
export function toItemOutcomes(detail: ChangeDetail, rows: readonly ItemContent[] = []): ItemOutcome[] {
  // The items removed by `insteadOf` come last, so dropping them leaves the indexes in `each` right.
  const changes = detail.items
    .filter(({ after }) => after !== null)
    .map((change, index) => ({ row: rows[index], ...change }))
  const duplicates = new Map(detail.present?.map(({ index, item }) => [index, item]))
  return (detail.each ?? [...changes.keys()]).map((changeIndex, index) => {
    const change = changes[changeIndex]
    const listed = duplicates.get(index)
    if (listed) return { status: 'duplicate', id: listed.id, change, listed }
    if (!change) return { status: 'unknown' }
    const otherShop = detail.otherShops?.[index]
    return { status: change.before ? 'merged' : 'created', id: change.id, change, ...(otherShop && { otherShop }) }
  })
}

/** Returns the change of each created or changed row, once. */
export const listRowChanges = (items: readonly ItemOutcome[]): RowChange[] => [
  ...new Set(items.flatMap(({ change }) => change ?? []))
]

/** Completes the items of a retry from what the first request recorded. */
function completeFromOutcomes(requested: readonly NewItem[], outcomes: readonly ItemOutcome[]): ItemContent[] {
  const created = outcomes.flatMap(({ status, change }) => (status === 'created' ? (change.after as ItemContent) : []))
  const listed = outcomes.flatMap(outcome => (outcome.status === 'duplicate' ? outcome.listed : []))
  return applyKnownNames(requested, [...created, ...listed]).map((item, index) =>
    toContent({ ...item, shop: item.shop || (outcomes[index]?.change?.after?.shop ?? '') })
  )
}

export function toAddItemsResult(
  { detail, report }: { detail: ChangeDetail; report?: AdditionReport | undefined },
  requestedItems: readonly NewItem[]
): AddItemsResult {
  const outcomes = toItemOutcomes(detail, report?.rows)
  const contents = report?.completed ?? completeFromOutcomes(requestedItems, outcomes)
  const items = requestedItems.map((requested, index): AddedItem => {
    const { name, thousandths, unit, shop, pricePer } = contents[index] as ItemContent
    const completed = extend(requested, { name, thousandths, unit, shop, pricePer })
    return {
      requested,
      completed,
      ...(outcomes[index] ?? { status: 'unknown' }),
      ...(detail.multiplied?.includes(index) && { isPriceMultiplied: true })
    }
  })
  return {
    items,
    hasChanges: detail.items.length > 0,
    currency: report?.currency ?? '',
    ...(detail.unkept && { unkept: detail.unkept }),
    ...(detail.twin && { twin: detail.twin }),
    ...(report?.isShopCleared && { isShopCleared: true })
  }
}
