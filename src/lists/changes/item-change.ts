import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import type { ItemRef } from '../ids.ts'
import type { ListStore } from '../store.ts'
import { type ChangeDraft, type ChangeRequest, failsVersionPrecondition, type Precondition } from './change-log.ts'
import { listWriter } from './list-writer.ts'
import type { Item, LockedList } from './rows.ts'

export type ItemNotFound = { status: 'notFound' }
/** The rejection when an item is not at the version that the precondition requires. */
export type StaleItemRejection = { status: 'stale'; item: Item }

/**
 * Creates a function that applies a change to one item. The item is looked up inside the transaction, so that a retry
 * is resolved by its idempotency key even if the item has been removed.
 */
export const createItemChangeRunner =
  ({ changes }: Pick<ListStore, 'changes'>) =>
  <R extends { status: string }, Report = never>(
    db: DbSession,
    changeRequest: ChangeRequest,
    list: ListAccess,
    ref: ItemRef,
    precondition: Precondition,
    apply: (tx: Db, list: LockedList, item: Item) => Promise<ChangeDraft<Report>>
  ) =>
    changes.applyToLists<R | ItemNotFound | StaleItemRejection, Report>(db, changeRequest, async (tx, recordChange) => {
      const { list: locked, found } = await listWriter.lockWithItems(tx, list, changeRequest.at, [ref])
      const item = found.get(ref)
      if (!item) throw new Rollback<ItemNotFound>({ status: 'notFound' })
      if (failsVersionPrecondition(precondition, item.version))
        throw new Rollback<StaleItemRejection>({ status: 'stale', item })
      return recordChange(locked, await apply(tx, locked, item))
    })
