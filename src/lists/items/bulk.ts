import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  type ChangeApplied,
  type ChangeRejected,
  createChangeRequest,
  type DigestVerb,
  isStale,
  type Precondition,
  preconditionDigestParts,
  toChangeResult
} from '../changes/change-log.ts'
import { type ChangeDetail, filterFoundRefs, filterMissingRefs, type ItemChange } from '../changes/diff.ts'
import { type Item, listWriter } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import type { StaleItem } from './edit.ts'

/** Nothing was done, as these of the items asked for are not on the list. */
export interface ItemsNotFound {
  status: 'notThere'
  missing: readonly ItemRef[]
}
/** There was nothing to do. No change is made, and the key stays free. */
export interface NothingToDo {
  status: 'nothing'
}
export interface StrictOption {
  strict?: boolean
}

/** What is done to any number of items at once, as one change. */
export function bulkItemOperations({ changes }: Store) {
  return {
    /** Ticks off `done`, and unticks `open`. An item that is so already stays so: two people may tick the same. */
    async tick(
      db: DbSession,
      list: ListAccess,
      { done = [], open = [] }: { done?: readonly number[]; open?: readonly number[] },
      key?: string
    ): Promise<ChangeApplied<{ missing: number[] }> | ChangeRejected> {
      const changeRequest = createChangeRequest(list.actorId, key, 'tick', list.id, done.join(), open.join())
      const ids = [...new Set([...done, ...open])]
      const outcome = await changes.applyToList(db, changeRequest, list, async (tx, list) => ({
        kind: 'tick',
        detail: { items: await listWriter.tickAll(tx, list, { done, open, at: changeRequest.at }) }
      }))
      return toChangeResult(outcome, ({ detail }) => ({ missing: filterMissingRefs(ids, detail) }))
    },

    /** Takes items off a list. The change keeps their content, so that undoing it can put them back. */
    async removeItems<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      key?: string,
      { verb = 'remove', ...precondition }: Precondition & DigestVerb = {}
    ): Promise<ChangeApplied<{ missing: R[] }> | ChangeRejected | ItemsNotFound | StaleItem> {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        verb,
        list.id,
        refs.join(),
        preconditionDigestParts(precondition).join()
      )
      const outcome = await changes.applyToList<ItemsNotFound | StaleItem>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const found = dedupeItems((await listWriter.find(tx, list, refs)).values())
          if (found.length === 0) throw new Rollback<ItemsNotFound>({ status: 'notThere', missing: refs })
          const staleItem = found.find(({ version }) => isStale(precondition, version))
          if (staleItem) throw new Rollback<StaleItem>({ status: 'stale', item: staleItem })
          return { kind: 'remove', detail: { items: await listWriter.removeAll(tx, list, found) } }
        }
      )
      return toChangeResult(outcome, ({ detail }) => ({ missing: filterMissingRefs(refs, detail) }))
    },

    /**
     * Takes ticked items off the list. An item that somebody changed since it was seen stays. If all were changed, no change is
     * made: the same request can never do anything later, as no item gets an old version back. With `strict` a change is made
     * as long as one of the items is there, and otherwise the answer is `notThere`.
     */
    async clear<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      expected: readonly { id: R; version: number }[],
      key?: string,
      { strict = false }: StrictOption = {}
    ): Promise<
      | ChangeApplied<{ removed: R[]; kept: R[]; missing: R[] }>
      | ChangeRejected
      | ItemsNotFound
      | (NothingToDo & { kept: R[]; missing: R[] })
    > {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'clear',
        list.id,
        ...expected.flatMap(({ id, version }) => [id, version])
      )
      const refs = expected.map(({ id }) => id)
      const outcome = await changes.applyToList<ItemsNotFound | (NothingToDo & { kept: R[]; missing: R[] })>(
        db,
        changeRequest,
        list,
        async (tx, list) => {
          const found = await listWriter.find(tx, list, refs)
          if (strict && found.size === 0) throw new Rollback<ItemsNotFound>({ status: 'notThere', missing: refs })
          const unchangedIds = new Set<number>()
          for (const { id: ref, version } of expected) {
            const item = found.get(ref)
            if (item && item.doneAt !== null && item.version === version) unchangedIds.add(item.id)
          }
          if (!strict && unchangedIds.size === 0) {
            const [kept, missing] = [true, false].map(isFound => refs.filter(ref => found.has(ref) === isFound))
            throw new Rollback({ status: 'nothing', kept, missing })
          }
          const existing = dedupeItems(found.values())
          const cleared = existing.filter(({ id }) => unchangedIds.has(id))
          const removed = await listWriter.removeAll(tx, list, cleared)
          const kept = existing.filter(({ id }) => !unchangedIds.has(id))
          return { kind: 'clear', detail: { items: [...removed, ...kept.map(toUnchangedEntry)] } }
        }
      )
      return toChangeResult(outcome, ({ detail }) => {
        const [cleared, remaining] = [true, false].map(wasRemoved => ({
          items: detail.items.filter(({ after }) => (after === null) === wasRemoved)
        })) as [ChangeDetail, ChangeDetail]
        return {
          removed: filterFoundRefs(refs, cleared),
          kept: filterFoundRefs(refs, remaining),
          missing: filterMissingRefs(refs, detail)
        }
      })
    }
  }
}

/** Drops duplicates: a request may name one item by both its id and its uid. */
export const dedupeItems = (found: Iterable<Item>): Item[] => [
  ...new Map(Array.from(found, item => [item.id, item])).values()
]

/** The entry in a change for an item that it left as it was, so that a repeated request knows the item was there. */
const toUnchangedEntry = ({ id, uid }: Item): ItemChange => ({
  id,
  before: uid === null ? {} : { uid },
  after: uid === null ? {} : { uid }
})
