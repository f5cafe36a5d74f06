import { getUsualShop } from '../../model/row/timing.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess, ListId } from '../access.ts'
import { type ChangeRequest, createChangeRequest } from '../changes/change-log.ts'
import { filterItemRefsNotInChange, type ItemContent } from '../changes/diff.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import { type Item, type ListRow, type LockedList, toItemContent, toLockedList } from '../changes/rows.ts'
import type { ItemRef } from '../ids.ts'
import { matchAislesByName } from '../layout/other-lists.ts'
import { collectPictureHashes, copyPicturesToAccount, type PictureQuotaExceeded } from '../pictures/quota.ts'
import { storeLastPrices } from '../prices/last-price-queries.ts'
import {
  chooseListCurrency,
  type NotedPricesReport,
  type NoteFullRejection,
  noteForeignPrices,
  writeListCurrency
} from '../prices/list-currency.ts'
import type { ListStore } from '../store.ts'
import { type ItemOutcome, toItemOutcomes } from './add/result.ts'
import { addToLockedList } from './add/service.ts'
import type { Addition, NewItem } from './add/types.ts'
import { dedupeItemsById, type ItemsNotFound, type StrictBulkChangeOption } from './bulk.ts'
import { assertCapacity } from './capacity.ts'
import { hasDishTitles, withoutDishTitles } from './dish-titles.ts'
import { findMergeableIds } from './merge-rows.ts'

type CopyApplied = ChangeApplied<NotedPricesReport & { items: ItemOutcome[] }>
type CopyRejection = { status: 'full' | 'sameList' | 'outOfBounds' } | NoteFullRejection | PictureQuotaExceeded
type MoveRejection =
  | { status: 'full' | 'sameList' | 'uidTaken' }
  | NoteFullRejection
  | PictureQuotaExceeded
  | ItemsNotFound

interface MoveReport extends NotedPricesReport {
  /** The moved items whose product was already on the target list. */
  mergeableIds: number[]
}

/** `strict` is set for a program, whose items share a row only if their quantities add up. */
type CopyOptions = StrictBulkChangeOption & { merge?: boolean }

/** A copy is unticked, and for today. If it has no price, it may get its last one. */
const toCopy = ({ price, uid: _, ...item }: Item): NewItem => ({
  ...item,
  shop: getUsualShop(item),
  snoozedUntil: null,
  ...(price !== null && { price })
})

/** Creates the operations that move or copy items between lists that an account can access. */
export function createItemMoveCopyOperations(store: ListStore) {
  const { items, changes, members } = store

  return {
    /**
     * Moves items to another list that the actor may write to. An item loses its uid if that is in use there. With
     * `strict`, a uid conflict is rejected, and either all items are moved or none. A move is two changes in one
     * transaction, so that a client that follows one list never has to read another.
     */
    async move<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      to: ListId,
      key?: string,
      { strict = false }: StrictBulkChangeOption = {}
    ): Promise<
      | ChangeApplied<Partial<MoveReport> & { missing: R[]; to: { listId: number; version: number } | undefined }>
      | ChangeRejected
      | MoveRejection
    > {
      const changeRequest = createChangeRequest(list.actorId, key, 'move', list.id, to, refs.join())
      const targetAccess = await members.resolveAccess(db, list.actorId, to)
      const outcome = await changes.applyToLists<MoveRejection, MoveReport>(
        db,
        changeRequest,
        async (tx, recordChange) => {
          const [from, target] = (await listWriter.lock(tx, [list, targetAccess], changeRequest.at)) as [
            LockedList,
            LockedList
          ]
          if (from.id === target.id) throw new Rollback({ status: 'sameList' })
          const found = await findRequestedItems(tx, from, refs, strict)
          assertCapacity(await listWriter.count(tx, target), found.length)
          await copyPicturesToAccount(tx, collectPictureHashes(found), from.ownerId, {
            ownerId: target.ownerId,
            ...changeRequest
          })
          const lastPrices = await storeLastPrices(tx, from, found)
          const sideEffects = await writeListCurrency(
            tx,
            target,
            chooseListCurrency(target.currency, found, from.currency)
          )
          const { arrivals, report } = await toArrivals(tx, from, target, found, list)
          const arrived = await listWriter.move(tx, from, target, found, arrivals)
          if (strict && arrived.some(({ after }, index) => after?.uid !== found[index]?.uid)) {
            throw new Rollback<MoveRejection>({ status: 'uidTaken' })
          }
          const departed = found.map(item => ({ id: item.id, before: toItemContent(item), after: null }))
          const movedIds = found.map(({ id }) => id)
          const pair = { listId: from.id, version: from.version }
          await recordChange(target, { kind: 'move', detail: { items: arrived, pair }, sideEffects }, 'pair')
          return recordChange(from, {
            kind: 'move',
            detail: { items: departed, pair: { listId: target.id, version: target.version } },
            sideEffects: { lastPrices },
            report: { ...report, mergeableIds: await findMergeableIds(tx, target, movedIds, list.language) }
          })
        }
      )
      return toChangeResult(outcome, ({ detail, report }) => ({
        ...report,
        missing: filterItemRefsNotInChange(refs, detail),
        to: detail.pair
      }))
    },

    /**
     * Copies items to another list, unticked. With `strict`, copies all or none. Returns `nothingToDo` if none of the items
     * exists.
     */
    async copy(
      db: DbSession,
      list: ListAccess,
      refs: readonly ItemRef[],
      to: ListId,
      key?: string,
      { merge = false, strict = false }: CopyOptions = {}
    ): Promise<CopyApplied | ChangeRejected | ItemsNotFound | CopyRejection | NothingToDoResult> {
      const changeRequest = createChangeRequest(list.actorId, key, 'copy', list.id, to, refs.join(), String(merge))
      const targetAccess = await members.resolveAccess(db, list.actorId, to)
      return copyItems(
        db,
        changeRequest,
        list,
        { ...targetAccess, language: list.language },
        { merge, strict },
        (tx, from) => findRequestedItems(tx, from, refs, strict)
      )
    },

    /**
     * Copies all items of `from`, often a template, to a list, unticked. Returns `nothingToDo` if `from` is empty. With
     * `strict`, an empty change is recorded instead, so that a retry gets the same result even if `from` has items by
     * then.
     */
    async fill(
      db: DbSession,
      list: ListAccess,
      from: ListId,
      key?: string,
      { merge = true, strict = false }: CopyOptions = {}
    ): Promise<CopyApplied | ChangeRejected | CopyRejection | NothingToDoResult> {
      const changeRequest = createChangeRequest(list.actorId, key, 'fill', list.id, from, String(merge))
      const source = await members.resolveAccess(db, list.actorId, from)
      return copyItems(db, changeRequest, source, list, { merge, strict, isFill: true }, (tx, sourceList) =>
        listWriter.findAll(tx, sourceList)
      )
    }
  }

  /**
   * Returns items as another list gets them. One that others can see gets no titles of recipes, and one in another
   * currency no prices.
   */
  async function toArrivals(
    tx: Db,
    from: ListRow,
    target: LockedList,
    found: readonly Item[],
    { actorId, language }: ListAccess
  ): Promise<{ arrivals: readonly Item[]; report: NotedPricesReport }> {
    const { items: noted, report } = noteForeignPrices(found, { from: from.currency, to: target.currency }, language)
    const matched = await matchAislesByName(tx, from, target, noted)
    const hasTitles = found.some(hasDishTitles)
    const hidesTitles = hasTitles && (await members.isVisibleToOthers(tx, target, actorId))
    return { arrivals: hidesTitles ? matched.map(item => withoutDishTitles(item, language)) : matched, report }
  }

  /**
   * Finds the requested items, without duplicates.
   * @throws `Rollback` if `strict` is set and an item is missing
   */
  async function findRequestedItems(
    tx: Db,
    list: LockedList,
    refs: readonly ItemRef[],
    strict: boolean
  ): Promise<Item[]> {
    const found = await listWriter.find(tx, list, refs)
    const missing = refs.filter(ref => !found.has(ref))
    if (strict && missing.length > 0) throw new Rollback<ItemsNotFound>({ status: 'notFound', missing })
    return dedupeItemsById(found.values())
  }

  async function copyItems<R extends { status: string } = never>(
    db: DbSession,
    changeRequest: ChangeRequest,
    source: ListAccess,
    target: ListAccess,
    { merge, strict, isFill }: { merge: boolean; strict: boolean; isFill?: boolean },
    readItems: (tx: Db, from: LockedList) => Promise<readonly Item[]>
  ): Promise<CopyApplied | ChangeRejected | CopyRejection | NothingToDoResult | R> {
    // The source list does not change, so its row in `lists` is read without a lock.
    const from = await items.findList(db, source)
    const outcome = await changes.applyToList<CopyRejection | NothingToDoResult | R, NotedPricesReport>(
      db,
      changeRequest,
      target,
      async (tx, list) => {
        if (!from) throw new Rollback({ status: 'listNotFound' })
        if (list.id === from.id) throw new Rollback<CopyRejection>({ status: 'sameList' })
        const found = await readItems(tx, toLockedList(from))
        if (found.length === 0 && !strict) throw new Rollback<NothingToDoResult>({ status: 'nothingToDo' })
        const { arrivals, report } = await toArrivals(tx, from, list, found, target)
        const addition: Addition = {
          items: arrivals.map(toCopy),
          ifListed: !merge ? 'separate' : strict ? 'sum' : 'join',
          source: isFill || from.isTemplate ? 'template' : 'copy'
        }
        const context = { ...changeRequest, assumedCurrency: from.currency, language: target.language }
        const { detail, sideEffects = {} } = await addToLockedList(store, tx, list, addition, context)
        const pictures = collectPictureHashes(detail.items.map(({ after }) => after))
        await copyPicturesToAccount(tx, pictures, from.ownerId, { ownerId: list.ownerId, ...changeRequest })
        // The stored detail of a copy has the fields in the order of the table's columns.
        const entries = detail.items.map(entry =>
          entry.before ? entry : { ...entry, after: toItemContent(entry.after as ItemContent) }
        )
        const added = entries.flatMap(({ before, after }) => (before ? [] : (after as ItemContent)))
        return { kind: 'copy', detail: { ...detail, items: entries, from: from.id }, added, sideEffects, report }
      }
    )
    return toChangeResult(outcome, ({ detail, report }) => ({ ...report, items: toItemOutcomes(detail) }))
  }
}
