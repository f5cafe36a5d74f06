import type { ListStore } from '../store.ts'
import { createAddItemOperations } from './add.ts'
import { createBulkItemOperations } from './bulk.ts'
import { createSingleItemOperations } from './edit.ts'
import { createLabelOperations } from './labels.ts'
import { createItemMoveCopyOperations } from './move-copy.ts'
import { createItemReadOperations } from './read.ts'

export type { ChangeApplied, ChangeRejected } from '../changes/change-log.ts'
export type { Item } from '../changes/list-writer.ts'
export { type AddedItem, type AddItemsResult, type DuplicateItem, type NewItem, toNewItem } from './add.ts'
export type { ItemEditRejection, ItemEdits } from './edit.ts'
export type { ItemWithSharedFlag } from './queries.ts'
export { type ItemBatchWithCursor, type ListInfo, toListInfo } from './read.ts'
export type { TypedRequest } from './text-replay.ts'

export type ItemService = ReturnType<typeof createItemService>

/** Creates the service that reads, adds, edits, removes, moves and copies the items of lists. */
export const createItemService = (store: ListStore) => ({
  ...createItemReadOperations(store),
  ...createSingleItemOperations(store),
  ...createAddItemOperations(store),
  ...createBulkItemOperations(store),
  ...createLabelOperations(store),
  ...createItemMoveCopyOperations(store)
})
