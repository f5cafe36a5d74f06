// Builds the result of an addition from its change, for the first request and its retries alike.

import type { AlreadyListedItem, ChangeDetail, ItemChange, ItemContent } from '../../changes/diff.ts'
import { applyKnownNames, toContent } from './complete.ts'
import type { AdditionReport, NewItem } from './types.ts'

/** The effect of an addition on one row, which was created or merged into. */
export type AddedItem = ItemChange & {
  merged: boolean
  /** The whole row afterwards. The result of a retry lacks it. */
  row?: ItemContent
}

/** A requested item that is already on the list, so its amount was left unchanged. */
export interface DuplicateItem extends AlreadyListedItem {
  requested: ItemContent
}

export interface AddItemsResult extends Pick<AdditionReport, 'isShopCleared'> {
  /** Each created or changed row, once. */
  items: AddedItem[]
  /** For each requested item, the index of its row in `items`, or −1 if it changed nothing. */
  each: number[]
  /** Set if the addition neither changed nor replaced any row. */
  isEmpty?: true
  again?: readonly DuplicateItem[]
  /** The requested items, completed with known names and usual shops. */
  completed?: readonly ItemContent[]
  /** The list's currency afterwards. The result of a retry lacks it. */
  currency?: string
  /** Set for the retry of a text that is parsed differently: its items as the first request recorded them. */
  recorded?: readonly NewItem[]
}

/** Completes the items of a retry from what the first request recorded. */
function completeFromChange(requested: readonly NewItem[], { items, each, present = [] }: ChangeDetail): ItemContent[] {
  const created = items.flatMap(({ before, after }) => (before ? [] : (after as ItemContent)))
  return applyKnownNames(requested, [...created, ...present.map(({ item }) => item)]).map((item, index) =>
    toContent({ ...item, shop: item.shop || (items[each?.[index] ?? index]?.after?.shop ?? '') })
  )
}

export function toAddItemsResult(
  { detail, report }: { detail: ChangeDetail; report?: AdditionReport | undefined },
  requested: readonly NewItem[] = []
): AddItemsResult {
  const completed = report?.completed ?? completeFromChange(requested, detail)
  // The items removed by `insteadOf` come last, so dropping them leaves the indexes in `each` right.
  const items = detail.items
    .filter(({ after }) => after !== null)
    .map((item, index) => ({
      ...item,
      merged: item.before !== null,
      ...(report && { row: report.rows[index] as ItemContent })
    }))
  const again = detail.present?.map(duplicate => ({
    ...duplicate,
    requested: completed[duplicate.index] as ItemContent
  }))
  return {
    items,
    each: detail.each ?? items.map((_, index) => index),
    completed,
    ...(detail.items.length === 0 && { isEmpty: true }),
    ...(again && { again }),
    ...(report && { currency: report.currency }),
    ...(report?.isShopCleared && { isShopCleared: true })
  }
}
