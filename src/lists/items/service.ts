import type { ListStore } from '../store.ts'
import { addItemOperations } from './add.ts'
import { bulkItemOperations } from './bulk.ts'
import { singleItemOperations } from './edit.ts'
import { moveCopyOperations } from './move-copy.ts'
import { itemReadOperations } from './read.ts'

export type { ChangeApplied, ChangeRejected } from '../changes/change-log.ts'
export type { Item } from '../changes/list-writer.ts'
export { type AddedItem, type AddItemsResult, type DuplicateItem, type NewItem, toNewItem } from './add.ts'
export type { EditRejection, ItemEdits } from './edit.ts'
export type { FoundItem } from './queries.ts'
export { type ItemBatch, type ListInfo, toListInfo } from './read.ts'
export { MAX_ITEMS } from './schema.ts'

export type ItemService = ReturnType<typeof createItemService>

/** Creates the service that reads, adds, edits, removes, moves and copies the items of lists. */
export const createItemService = (store: ListStore) => ({
  ...itemReadOperations(store),
  ...singleItemOperations(store),
  ...addItemOperations(store),
  ...bulkItemOperations(store),
  ...moveCopyOperations(store)
})
