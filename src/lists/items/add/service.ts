import { isValidQuantity } from '../../../model/amounts/quantity.ts'
import { isOnePiece } from '../../../model/amounts/units.ts'
import { extend } from '../../../shared/extend.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import { Rollback } from '../../../store/errors.ts'
import type { TextEntry } from '../../../text/reader.ts'
import type { ListAccess } from '../../access.ts'
import type { ChangeDraft } from '../../changes/change-log.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, isSuccess } from '../../changes/results.ts'
import type { LockedList } from '../../changes/rows.ts'
import { findItemIdsByUid } from '../../changes/uids.ts'
import type { OtherCurrencyRejection } from '../../prices/list-currency.ts'
import { storeCupboardChoices } from '../../recipes/cupboard.ts'
import { storeRecipeUses } from '../../recipes/keeping.ts'
import type { ListStore } from '../../store.ts'
import { planAddition } from './plan.ts'
import type { ListProducts } from './queries.ts'
import { readListProducts, readListState } from './read.ts'
import type { AddItemsResult } from './result.ts'
import { type AdditionRequest, createRetryRecognizer, type TypedRequest } from './retries.ts'
import type { Addition, AdditionContext, AdditionReport, NewItem } from './types.ts'
import { writeAddition } from './write.ts'

/** Converts a parsed quick-entry line into an item to add. */
export const toNewItem = ({
  explicit,
  line: _line,
  label: _label,
  hasOwnNote: _hasOwnNote,
  ...item
}: TextEntry): NewItem => (explicit.quantity && isOnePiece(item) ? { ...item, isCounted: true } : item)

export type AddRejection = { status: 'full' | 'uidTaken' | 'duplicateUid' | 'outOfBounds' } | OtherCurrencyRejection
type AddOutcome = ChangeApplied<AddItemsResult> | ChangeRejected | AddRejection
/** Every requested item is already on the list and unticked. `emptyChange` is the record of the request. */
type AllDuplicates = AddItemsResult & {
  status: 'allDuplicates'
  listVersion: number
  emptyChange: ChangeApplied<AddItemsResult>
}
/** The result of an addition whose items are all on the list afterwards. */
export type AcceptedAddition = ChangeApplied<AddItemsResult> | AllDuplicates

const reportAllDuplicates = (result: ChangeApplied<AddItemsResult>): AcceptedAddition =>
  !result.hasChanges && result.items.some(({ status }) => status === 'duplicate')
    ? { ...result, status: 'allDuplicates', listVersion: result.version, emptyChange: result }
    : result

async function applyAddition(
  store: ListStore,
  tx: Db,
  products: ListProducts,
  addition: Addition,
  context: AdditionContext
): Promise<ChangeDraft<AdditionReport>> {
  const state = await readListState(store, tx, products, addition, context)
  return writeAddition(tx, products.list, await planAddition(addition, state, context))
}

/** Adds items to a locked list, whether they are typed, sent, imported or copied. Returns the change to record. */
export async function addToLockedList(
  store: ListStore,
  tx: Db,
  list: LockedList,
  addition: Addition,
  context: AdditionContext
): Promise<ChangeDraft<AdditionReport>> {
  await tx.expectRows(addition.items.length)
  const products = await readListProducts(tx, { ...list, id: list.itemListId }, addition, context)
  return applyAddition(store, tx, { ...products, list }, addition, context)
}

async function assertUidsAreFree(tx: Db, list: LockedList, items: readonly NewItem[]): Promise<void> {
  const uids = items.flatMap(({ uid }) => uid ?? [])
  if (new Set(uids).size < uids.length) throw new Rollback({ status: 'duplicateUid' })
  if ((await findItemIdsByUid(tx, list, uids)).size > 0) throw new Rollback({ status: 'uidTaken' })
}

export function createAddItemOperations(store: ListStore) {
  const { lockAndAddOnce, findTextRetry } = createRetryRecognizer(store)

  /**
   * Adds items atomically, as one change. It is recorded even if every item is already listed, so that a late copy of
   * the request unticks nothing, and a late *Not today* does not hide what it asked for.
   */
  async function add(
    db: DbSession,
    list: ListAccess,
    addition: Addition,
    request: AdditionRequest
  ): Promise<AddOutcome | AllDuplicates> {
    if (!addition.items.every(({ thousandths }) => isValidQuantity(thousandths))) return { status: 'outOfBounds' }
    const { actorId, language, localeCurrency: assumedCurrency } = list
    const result = await lockAndAddOnce<AddRejection>(db, list, addition, request, async (tx, at) => {
      const context = { actorId, at, language, assumedCurrency }
      await listWriter.lockWithoutReading(tx, list, at)
      await tx.expectRows(addition.items.length)
      const products = await readListProducts(tx, list, addition, context)
      const locked = products.list
      await assertUidsAreFree(tx, locked, addition.items)
      const { recipes = [] } = addition
      const { dishes, detail } = await storeRecipeUses(tx, locked, recipes)
      // An ingredient gets the id of its kept recipe, and the title that this has by now.
      const items = addition.items.map((item, index) => extend(item, { dish: dishes.get(index) ?? item.dish }))
      const change = await applyAddition(store, tx, products, { ...addition, items }, context)
      const sideEffects = extend(change.sideEffects ?? {}, {
        cupboard: await storeCupboardChoices(tx, locked, recipes)
      })
      return { list: locked, draft: { ...change, detail: { ...change.detail, ...detail }, sideEffects } }
    })
    return isSuccess(result) ? reportAllDuplicates(result) : result
  }

  return {
    add,

    /** Adds the items of an API client, which are never reported as duplicates. */
    addItems(
      db: DbSession,
      list: ListAccess,
      items: readonly NewItem[],
      { merge, ...request }: AdditionRequest & { merge?: boolean } = {}
    ) {
      const addition = { items, ifListed: merge ? 'sum' : 'separate', renewsBasket: merge } as const
      return add(db, list, addition, request) as Promise<AddOutcome>
    },

    /** Returns the result of an earlier request with this idempotency key, for a text that this release rejects. */
    async replayTypedAddition(db: DbSession, list: ListAccess, key: string | undefined, typed: TypedRequest) {
      const retry = await findTextRetry(db, list, { key, typed })
      return retry && reportAllDuplicates(retry)
    }
  }
}
