import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  askedBy,
  type Done,
  isStale,
  type Refused,
  resultOf,
  type Seen,
  type Verb,
  versionsOf
} from '../changes/change-log.ts'
import { type Detail, foundOf, type ItemChange, missingOf } from '../changes/diff.ts'
import { type Item, listRows } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import type { Stale } from './edit.ts'

/** Nothing was done, as these of the items asked for are not on the list. */
export interface NoneThere {
  status: 'notThere'
  missing: readonly ItemRef[]
}
/** There was nothing to do. No change is made, and the key stays free. */
export interface Nothing {
  status: 'nothing'
}
export interface Strict {
  strict?: boolean
}

/** What is done to any number of items at once, as one change. */
export function manyItemsRules({ changes }: Store) {
  return {
    /** Ticks off `done`, and unticks `open`. An item that is so already stays so: two people may tick the same. */
    async tick(
      db: DbSession,
      list: ListAccess,
      { done = [], open = [] }: { done?: readonly number[]; open?: readonly number[] },
      key?: string
    ): Promise<Done<{ missing: number[] }> | Refused> {
      const asked = askedBy(list.actorId, key, 'tick', list.id, done.join(), open.join())
      const all = [...new Set([...done, ...open])]
      const outcome = await changes.decide(db, asked, list, async (tx, list) => ({
        kind: 'tick',
        detail: { items: await listRows.tickAll(tx, list, { done, open, at: asked.at }) }
      }))
      return resultOf(outcome, ({ detail }) => ({ missing: missingOf(all, detail) }))
    },

    /** Takes items off a list. The change keeps their content, so that undoing it can put them back. */
    async removeItems<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      refs: readonly R[],
      key?: string,
      { verb = 'remove', ...seen }: Seen & Verb = {}
    ): Promise<Done<{ missing: R[] }> | Refused | NoneThere | Stale> {
      const asked = askedBy(list.actorId, key, verb, list.id, refs.join(), versionsOf(seen).join())
      const outcome = await changes.decide<NoneThere | Stale>(db, asked, list, async (tx, list) => {
        const found = onceEach((await listRows.find(tx, list, refs)).values())
        if (found.length === 0) throw new CalledOff<NoneThere>({ status: 'notThere', missing: refs })
        const other = found.find(({ version }) => isStale(seen, version))
        if (other) throw new CalledOff<Stale>({ status: 'stale', item: other })
        return { kind: 'remove', detail: { items: await listRows.removeAll(tx, list, found) } }
      })
      return resultOf(outcome, ({ detail }) => ({ missing: missingOf(refs, detail) }))
    },

    /**
     * Takes ticked items off the list. An item that somebody changed since it was seen stays. If all were changed, no change is
     * made: the same request can never do anything later, as no item gets an old version back. With `strict` a change is made
     * as long as one of the items is there, and otherwise the answer is `notThere`.
     */
    async clear<R extends ItemRef>(
      db: DbSession,
      list: ListAccess,
      seen: readonly { id: R; version: number }[],
      key?: string,
      { strict = false }: Strict = {}
    ): Promise<
      Done<{ removed: R[]; kept: R[]; missing: R[] }> | Refused | NoneThere | (Nothing & { kept: R[]; missing: R[] })
    > {
      const asked = askedBy(list.actorId, key, 'clear', list.id, ...seen.flatMap(({ id, version }) => [id, version]))
      const refs = seen.map(({ id }) => id)
      const outcome = await changes.decide<NoneThere | (Nothing & { kept: R[]; missing: R[] })>(
        db,
        asked,
        list,
        async (tx, list) => {
          const found = await listRows.find(tx, list, refs)
          if (strict && found.size === 0) throw new CalledOff<NoneThere>({ status: 'notThere', missing: refs })
          const asSeen = new Set<number>()
          for (const { id: ref, version } of seen) {
            const item = found.get(ref)
            if (item && item.doneAt !== null && item.version === version) asSeen.add(item.id)
          }
          if (!strict && asSeen.size === 0) {
            const [kept, missing] = [true, false].map(isThere => refs.filter(ref => found.has(ref) === isThere))
            throw new CalledOff({ status: 'nothing', kept, missing })
          }
          const there = onceEach(found.values())
          const cleared = there.filter(({ id }) => asSeen.has(id))
          const removed = await listRows.removeAll(tx, list, cleared)
          const kept = there.filter(({ id }) => !asSeen.has(id))
          return { kind: 'clear', detail: { items: [...removed, ...kept.map(untouched)] } }
        }
      )
      return resultOf(outcome, ({ detail }) => {
        const [cleared, left] = [true, false].map(wasRemoved => ({
          items: detail.items.filter(({ after }) => (after === null) === wasRemoved)
        })) as [Detail, Detail]
        return { removed: foundOf(refs, cleared), kept: foundOf(refs, left), missing: missingOf(refs, detail) }
      })
    }
  }
}

/** Drops duplicates: a request may name one item by both its id and its uid. */
export const onceEach = (found: Iterable<Item>): Item[] => [
  ...new Map(Array.from(found, item => [item.id, item])).values()
]

/** The entry in a change for an item that it left as it was, so that a repeated request knows the item was there. */
const untouched = ({ id, uid }: Item): ItemChange => ({
  id,
  before: uid === null ? {} : { uid },
  after: uid === null ? {} : { uid }
})
