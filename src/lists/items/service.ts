import type { ListStore } from '../store.ts'
import { createAddItemOperations } from './add/service.ts'
import { createBulkItemOperations } from './bulk.ts'
import { createAdditionButtonOperations } from './buttons/additions.ts'
import { createAmountAndPriceButtonOperations } from './buttons/amount-and-price.ts'
import { createLabelOperations } from './buttons/labels.ts'
import { createOnlyHereOperations } from './buttons/only-here.ts'
import { createTakeOffOperations } from './buttons/take-off.ts'
import { createSingleItemOperations } from './edit.ts'
import { createRowMergeOperations } from './merge-rows.ts'
import { createItemMoveCopyOperations } from './move-copy.ts'
import { createItemReadOperations } from './read.ts'
import { createTickOperations } from './tick.ts'
import { createTimingOperations } from './timing.ts'

export type { ChangeApplied, ChangeRejected } from '../changes/results.ts'
export type { Item } from '../changes/rows.ts'
export {
  type AddedItem,
  type AddItemsResult,
  type DuplicateItem,
  type ItemOutcome,
  listRowChanges,
  type RowChange
} from './add/result.ts'
export type { TypedRequest } from './add/retries.ts'
export { type AcceptedAddition, toNewItem } from './add/service.ts'
export type { NewItem } from './add/types.ts'
export type { ButtonConflict, ButtonPress } from './buttons/guard.ts'
export type { EditReport, ItemEditRejection, ItemEdits } from './edit.ts'
export type { ItemWithSharedFlag } from './queries.ts'
export { type ItemBatchWithCursor, type ListInfo, toListInfo } from './read.ts'

export type ItemService = ReturnType<typeof createItemService>

/** Creates the service that reads, adds, edits, removes, moves and copies the items of lists. */
export const createItemService = (store: ListStore) => ({
  ...createItemReadOperations(store),
  ...createSingleItemOperations(store),
  ...createAddItemOperations(store),
  ...createTickOperations(store),
  ...createTimingOperations(store),
  ...createBulkItemOperations(store),
  ...createAdditionButtonOperations(store),
  ...createAmountAndPriceButtonOperations(store),
  ...createLabelOperations(store),
  ...createOnlyHereOperations(store),
  ...createTakeOffOperations(store),
  ...createRowMergeOperations(store),
  ...createItemMoveCopyOperations(store)
})
