import { ALL_SHOPS } from '../../model/layout/layout.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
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
  type ItemChange
} from '../changes/diff.ts'
import type { StaleItemRejection } from '../changes/item-change.ts'
import { listWriter } from '../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type NothingToDoResult, toChangeResult } from '../changes/results.ts'
import type { Item, LockedList } from '../changes/rows.ts'
import type { ItemTrace, SeenState } from '../history/item-trace.ts'
import { traceItem } from '../history/item-trace.ts'
import type { ItemRef } from '../ids.ts'
import { learnAisleOrder } from '../layout/learning.ts'
import { storeLastPrices } from '../prices/last-price-queries.ts'
import type { ListStore } from '../store.ts'
import { RowWriter } from './seen/row-writer.ts'
import type { RuleReport } from './seen/rule.ts'
import { removeSeenItem, toRuleReport } from './seen/rule.ts'

/** The rejection when requested items are not on the list; `missing` names them. Nothing was changed. */
export interface ItemsNotFound {
  status: 'notFound'
  missing: readonly ItemRef[]
}
export interface StrictBulkChangeOption {
  strict?: boolean
}

/** Removes items, and keeps their prices and own aisles. Returns the change to record. */
export async function removeFromLockedList(tx: Db, list: LockedList, found: readonly Item[]): Promise<ChangeDraft> {
  const sideEffects = { lastPrices: await storeLastPrices(tx, list, found) }
  const aisles = await storeOwnAisles(tx, list, found)
  return { kind: 'remove', detail: { items: await listWriter.removeAll(tx, list, found), ...aisles }, sideEffects }
}

/**
 * Removes what a user saw of an item. Returns the change to record.
 * @throws `Rollback` with status `notFound` if it has been deleted
 */
export async function removeTracedItem(writer: RowWriter, trace: ItemTrace): Promise<ChangeDraft> {
  const whole = await removeSeenItem(writer, trace)
  if (!whole && writer.overtaken.length === 0)
    throw new Rollback<ItemsNotFound>({ status: 'notFound', missing: [trace.id] })
  if (whole?.id !== trace.id) writer.mention(trace.id)
  if (!whole) return { kind: 'edit', detail: writer.detail }
  const removal = await removeFromLockedList(writer.tx, writer.list, [whole])
  writer.entries.push(...removal.detail.items)
  return { ...removal, detail: { ...removal.detail, ...writer.detail } }
}

/** Creates the operations that remove or clear any number of items as one change. */
export function createBulkItemOperations({ changes }: ListStore) {
  return {
    /** Removes items from a list. The change stores their content, so that an undo can restore them. `seen` is for a single item. */
    async removeItems<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      key?: string,
      { verb = 'remove', seen, ...precondition }: Precondition & IdempotencyVerbOption & { seen?: SeenState } = {}
    ): Promise<ChangeApplied<{ missing: R[] } & RuleReport> | ChangeRejected | ItemsNotFound | StaleItemRejection> {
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
          const [id] = refs
          const trace = seen && typeof id === 'number' && (await traceItem(tx, list, id, found[0], seen))
          if (trace) return removeTracedItem(new RowWriter(tx, list, changeRequest.at), trace)
          if (found.length === 0) throw new Rollback<ItemsNotFound>({ status: 'notFound', missing: refs })
          const staleItem = found.find(({ version }) => failsVersionPrecondition(precondition, version))
          if (staleItem) throw new Rollback<StaleItemRejection>({ status: 'stale', item: staleItem })
          return removeFromLockedList(tx, list, found)
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({
        missing: filterItemRefsNotInChange(refs, detail),
        ...toRuleReport(detail)
      }))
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
