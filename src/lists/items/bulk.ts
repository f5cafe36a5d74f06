import { ALL_SHOPS } from '../../model/layout/layout.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { GUEST_ACTOR_ID, type ListAccess } from '../access.ts'
import { storeOwnAisles } from '../aisles/corrections.ts'
import {
  type ChangeDraft,
  createChangeRequest,
  failsVersionPrecondition,
  type IdempotencyVerbOption,
  type Precondition,
  toPreconditionDigestInput
} from '../changes/change-log.ts'
import {
  type ChangeDetail,
  filterItemRefsInChange,
  filterItemRefsNotInChange,
  type ItemChange,
  isEffectiveChange
} from '../changes/diff.ts'
import type { StaleItemRejection } from '../changes/item-change.ts'
import { type Item, type LockedList, listWriter } from '../changes/list-writer.ts'
import {
  type ChangeApplied,
  type ChangeRejected,
  isSuccess,
  type NothingToDoResult,
  toChangeResult
} from '../changes/results.ts'
import { type EarlierTick, findEarlierTicks } from '../history/earlier-ticks.ts'
import type { ItemRef } from '../ids.ts'
import { learnAisleOrder } from '../layout/learning.ts'
import { storeLastPrices } from '../prices/last-price-queries.ts'
import type { ListStore } from '../store.ts'

/** The rejection when requested items are not on the list; `missing` names them. Nothing was changed. */
export interface ItemsNotFound {
  status: 'notFound'
  missing: readonly ItemRef[]
}
export interface StrictBulkChangeOption {
  strict?: boolean
}

export interface TickReport {
  missing: number[]
  /** The items that this change ticked, as they were before. A retry leaves out those that have changed since. */
  ticked: Item[]
  /** The ticks that others had made first. Guests cannot be told apart, so for a guest every tick is another's. */
  doubleTicks: EarlierTick[]
  namesById: Map<number, string>
  hasChanged: boolean
}

/** Removes items, and keeps their prices and own aisles. Returns the change to record. */
export async function removeFromLockedList(tx: Db, list: LockedList, found: readonly Item[]): Promise<ChangeDraft> {
  const sideEffects = { lastPrices: await storeLastPrices(tx, list, found) }
  const aisles = await storeOwnAisles(tx, list, found)
  return { kind: 'remove', detail: { items: await listWriter.removeAll(tx, list, found), ...aisles }, sideEffects }
}

/** Creates the operations that tick, remove or clear any number of items as one change. */
export function createBulkItemOperations({ changes, history }: ListStore) {
  return {
    /**
     * Ticks the items in `done` and unticks those in `open`. An item already in that state is left alone, as two users
     * may tick the same item.
     */
    async tick(
      db: DbSession,
      list: ListAccess,
      { done = [], open = [] }: { done?: readonly number[]; open?: readonly number[] },
      key?: string
    ): Promise<ChangeApplied<TickReport> | ChangeRejected> {
      const changeRequest = createChangeRequest(list.actorId, key, 'tick', list.id, done.join(), open.join())
      const ids = [...new Set([...done, ...open])]
      let found: Item[] = []
      const outcome = await changes.applyToList(db, changeRequest, list, async (tx, list) => {
        found = [...(await listWriter.findByIds(tx, list, ids)).values()]
        return {
          kind: 'tick',
          detail: { items: await listWriter.tickAll(tx, list, found, { done, at: changeRequest.at }) }
        }
      })
      const earlierTicks = isSuccess(outcome) ? await findEarlierTicks({ history }, db, list, outcome, done) : []
      return toChangeResult(outcome, ({ detail, version }) => {
        const tickedIds = new Set(
          detail.items.flatMap(({ id, before, after }) => (after?.doneAt && !before?.doneAt ? id : []))
        )
        return {
          missing: filterItemRefsNotInChange(ids, detail),
          ticked: found.filter(item => tickedIds.has(item.id) && item.version <= version),
          doubleTicks: earlierTicks.filter(
            ({ accountId }) => accountId !== list.actorId || accountId === GUEST_ACTOR_ID
          ),
          namesById: new Map(found.map(({ id, name }) => [id, name])),
          hasChanged: detail.items.some(isEffectiveChange)
        }
      })
    },

    /** Removes items from a list. The change stores their content, so that an undo can restore them. */
    async removeItems<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      key?: string,
      { verb = 'remove', ...precondition }: Precondition & IdempotencyVerbOption = {}
    ): Promise<ChangeApplied<{ missing: R[] }> | ChangeRejected | ItemsNotFound | StaleItemRejection> {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        verb,
        list.id,
        refs.join(),
        toPreconditionDigestInput(precondition).join()
      )
      const outcome = await changes.applyToList<ItemsNotFound | StaleItemRejection>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const found = dedupeItemsById((await listWriter.find(tx, list, refs)).values())
          if (found.length === 0) throw new Rollback<ItemsNotFound>({ status: 'notFound', missing: refs })
          const staleItem = found.find(({ version }) => failsVersionPrecondition(precondition, version))
          if (staleItem) throw new Rollback<StaleItemRejection>({ status: 'stale', item: staleItem })
          return removeFromLockedList(tx, list, found)
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({ missing: filterItemRefsNotInChange(refs, detail) }))
    },

    /**
     * Removes ticked items, except those that are no longer at the expected version. If none qualifies, no change is
     * recorded: a retry could never succeed, because an item never returns to an old version. With `strict`, a change
     * is recorded as long as one of the items exists, and otherwise the status is `notFound`. `shop` is the one
     * whose view is cleared.
     */
    async clear<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      expected: readonly { id: R; version: number }[],
      key?: string,
      { strict = false, shop = ALL_SHOPS }: StrictBulkChangeOption & { shop?: string | undefined } = {}
    ): Promise<
      | ChangeApplied<{ removed: R[]; kept: R[]; missing: R[] }>
      | ChangeRejected
      | ItemsNotFound
      | (NothingToDoResult & { kept: R[]; missing: R[] })
    > {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'clear',
        list.id,
        ...expected.flatMap(({ id, version }) => [id, version])
      )
      const refs = expected.map(({ id }) => id)
      const outcome = await changes.applyToList<ItemsNotFound | (NothingToDoResult & { kept: R[]; missing: R[] })>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const found = await listWriter.find(tx, list, refs)
          if (strict && found.size === 0) throw new Rollback<ItemsNotFound>({ status: 'notFound', missing: refs })
          const unchangedIds = new Set<number>()
          for (const { id: ref, version } of expected) {
            const item = found.get(ref)
            if (item && item.doneAt !== null && item.version === version) unchangedIds.add(item.id)
          }
          if (!strict && unchangedIds.size === 0) {
            const [kept, missing] = [true, false].map(isFound => refs.filter(ref => found.has(ref) === isFound))
            throw new Rollback({ status: 'nothingToDo', kept, missing })
          }
          const existing = dedupeItemsById(found.values())
          const cleared = existing.filter(({ id }) => unchangedIds.has(id))
          const sideEffects = { lastPrices: await storeLastPrices(tx, list, cleared) }
          await learnAisleOrder(tx, list, cleared, { actorId: changeRequest.actorId, shop })
          const removed = await listWriter.removeAll(tx, list, cleared)
          const kept = existing.filter(({ id }) => !unchangedIds.has(id))
          const aisles = await storeOwnAisles(tx, list, cleared)
          return {
            kind: 'clear',
            detail: { items: [...removed, ...kept.map(toUnchangedEntry)], ...aisles },
            sideEffects
          }
        }
      )
      return toChangeResult(outcome, ({ detail }) => {
        const [cleared, remaining] = [true, false].map(wasRemoved => ({
          items: detail.items.filter(({ after }) => (after === null) === wasRemoved)
        })) as [ChangeDetail, ChangeDetail]
        return {
          removed: filterItemRefsInChange(refs, cleared),
          kept: filterItemRefsInChange(refs, remaining),
          missing: filterItemRefsNotInChange(refs, detail)
        }
      })
    }
  }
}

/** Drops duplicate items, which occur when a request names an item by both its id and its uid. */
export const dedupeItemsById = (found: Iterable<Item>): Item[] => [
  ...new Map(Array.from(found, item => [item.id, item])).values()
]

/** Builds the detail entry for an item that a change left unmodified, so that a retry knows that the item existed. */
const toUnchangedEntry = ({ id, uid }: Item): ItemChange => ({
  id,
  before: uid === null ? {} : { uid },
  after: uid === null ? {} : { uid }
})
