// Lists and items as they are read from their rows.

import { getTableColumns } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import { getRowQuantityInThousandths } from '../../model/amounts/quantity.ts'
import { compilePicker } from '../../shared/picker.ts'
import { items, lists } from '../../store/tables.ts'
import type { ListRef } from '../access.ts'
import { withGuessedAisle } from '../aisles/assign.ts'
import { fromAisleColumns } from '../aisles/columns.ts'
import type { ItemContent, ListSettings } from './diff.ts'

/** An item read from a list, with its id and version. */
export interface Item extends ItemContent {
  id: number
  /** The version of the change that last modified the item. */
  version: number
  /** The quantity rounded up to a whole number, as the legacy column stores it. */
  quantity: number
}

const { accountId: _accountId, listId: _listId, ...columnsWithoutList } = getTableColumns(items)
/** The columns that an item is read with: all but those that place it on a list. */
export const ITEM_SELECT_COLUMNS = columnsWithoutList

const { id: _id, version: _version, quantity: _quantity, ownAisle: _ownAisle, ...contentColumns } = ITEM_SELECT_COLUMNS
export const CONTENT_KEYS = Object.keys(contentColumns) as (keyof ItemContent)[]

type ItemRow = Pick<typeof items.$inferSelect, keyof typeof ITEM_SELECT_COLUMNS>

const compileKeyPicker = <Source, Result>(keys: readonly string[]) =>
  compilePicker<Source, Result>(keys.map(key => [key, key]))
const pickItemColumns = compileKeyPicker<ItemRow, Item>(
  Object.keys(ITEM_SELECT_COLUMNS).filter(key => key !== 'ownAisle')
)

export function rowToItem(row: ItemRow): Item {
  const item = pickItemColumns(row)
  item.aisle = fromAisleColumns(row)
  item.thousandths = getRowQuantityInThousandths(row)
  return withGuessedAisle(item)
}

/** Picks the fields of an item that a change records. */
export const toItemContent = compileKeyPicker<ItemContent, ItemContent>(CONTENT_KEYS)

export const indexItemContentsById = (listItems: readonly Item[]): Map<number, ItemContent> =>
  new Map(listItems.map(item => [item.id, toItemContent(item)]))

export type ListRow = typeof lists.$inferSelect

/** Builds a placeholder row for an account's first list, which gets its real row with its first change. */
export const placeholderFirstList = (accountId: number): ListRow => ({
  id: 0,
  ownerId: accountId,
  firstOf: accountId,
  name: '',
  version: 0,
  createdAt: 0,
  putAwayAt: null,
  removedAt: null,
  isTemplate: 0,
  hasAisles: 1,
  currency: '',
  historyOwnerId: null,
  ownerHistoryStart: 0,
  handedOverIn: null
})

/** Picks the fields of a list that a change records. */
export const toListSettings = ({
  name,
  isTemplate,
  hasAisles,
  currency,
  putAwayAt,
  removedAt
}: ListRow): ListSettings => ({
  name,
  currency,
  putAwayAt,
  removedAt,
  isTemplate: isTemplate === 1,
  hasAisles: hasAisles === 1
})

/** A list that the current transaction has locked by incrementing its version. */
export interface LockedList extends ListRow {
  /** The `listId` of the list's items: 0 for a first list, otherwise the list's id. */
  itemListId: number
  /** That of the `ListRef` with which the list was locked. */
  historyStart: number
  /** The input language of the user who has locked the list, which decides what is one product. */
  language: Language | undefined
}

export const pickListColumns = compileKeyPicker<ListRow, ListRow>(Object.keys(getTableColumns(lists)))

export const toLockedList = (list: ListRow, { historyStart = 0, language }: Partial<ListRef> = {}): LockedList =>
  Object.assign(pickListColumns(list), { historyStart, language, itemListId: list.firstOf === null ? list.id : 0 })
