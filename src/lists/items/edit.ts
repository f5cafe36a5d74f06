import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  type Asked,
  askedBy,
  type Decision,
  type Done,
  isStale,
  type Outcome,
  type Refused,
  resultOf,
  type Seen,
  type Verb,
  versionsOf
} from '../changes/change-log.ts'
import { type Conflict, differenceOf, type ItemContent, idIn } from '../changes/diff.ts'
import { contentOf, type Item, listRows, type OpenList } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { isQuantity } from './quantity.ts'
import type { FoundItem } from './queries.ts'

/** A field's new value, and the value that the person saw when changing it. */
interface Edit<V> {
  seen?: V | undefined
  value: V
}
export interface Edits {
  type?: Edit<string>
  thousandths?: Edit<number>
  unit?: Edit<string>
  shop?: Edit<string>
  note?: Edit<string>
  done?: Edit<boolean>
}

export type NotThere = { status: 'notThere' }
/** It is not at the version asked for. */
export type Stale = { status: 'stale'; item: Item }
type OutOfBounds = { status: 'outOfBounds' }
type Conflicting = { status: 'conflict'; conflicts: Conflict[] }

/**
 * Returns a function that changes one item. It looks the item up inside the transaction, so that a repeated request is answered by
 * its key even if the item is gone.
 */
export const itemChanger =
  ({ changes }: Pick<Store, 'changes'>) =>
  <R extends { status: string }>(
    db: DbSession,
    asked: Asked,
    list: ListAccess,
    ref: ItemRef,
    seen: Seen,
    act: (tx: Db, list: OpenList, item: Item) => Promise<Decision>
  ) =>
    changes.decide<R | NotThere | Stale>(db, asked, list, async (tx, open) => {
      const item = (await listRows.find(tx, open, [ref])).get(ref)
      if (!item) throw new CalledOff<NotThere>({ status: 'notThere' })
      if (isStale(seen, item.version)) throw new CalledOff<Stale>({ status: 'stale', item })
      return act(tx, open, item)
    })

/** What is done to one item. It is named by its number, or by the name that a program gave it. */
export function oneItemRules({ items, changes }: Store) {
  const toOne = itemChanger({ changes })

  return {
    /** Adds `delta` thousandths to a quantity, or takes them away. */
    async adjust(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      delta: number,
      key?: string,
      { verb = 'adjust' }: Verb = {}
    ): Promise<Done<{ id: number; thousandths: number }> | Refused | NotThere | OutOfBounds> {
      const asked = askedBy(list.actorId, key, verb, list.id, ref, delta)
      const outcome = await toOne<OutOfBounds>(db, asked, list, ref, {}, async (tx, list, item) => {
        const thousandths = item.thousandths + delta
        if (!isQuantity(thousandths)) throw new CalledOff<OutOfBounds>({ status: 'outOfBounds' })
        await listRows.set(tx, list, item.id, { ...contentOf(item), thousandths })
        const change = { id: item.id, before: { thousandths: item.thousandths }, after: { thousandths } }
        return { kind: 'adjust', detail: { items: [change] } }
      })
      return resultOf(outcome as Outcome<NotThere | OutOfBounds>, made => ({
        id: idIn(made),
        thousandths: made.detail.items[0]?.after?.thousandths as number
      }))
    },

    /**
     * Sets fields of an item. A field with `seen` is set only if it still has that value, so that nobody overwrites what somebody
     * else wrote meanwhile without knowing. Two people may change two fields of one item.
     */
    async edit(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      fields: Edits,
      key?: string,
      seen: Seen = {}
    ): Promise<
      | Done<{ id: number; item: FoundItem | undefined }>
      | { status: 'conflict'; version: number | undefined; item: FoundItem | undefined; conflicts: Conflict[] }
      | NotEdited
      | Refused
    > {
      const asked = askedBy(list.actorId, key, 'edit', list.id, ref, versionsOf(seen).join(), JSON.stringify(fields))
      const outcome = await toOne<OutOfBounds | Conflicting>(db, asked, list, ref, seen, async (tx, list, item) => {
        const before = contentOf(item)
        const { after, conflicts } = edited(before, fields, asked.at)
        const change = differenceOf(before, after)
        if (conflicts.length > 0 && !change) throw new CalledOff<Conflicting>({ status: 'conflict', conflicts })
        if (!isQuantity(after.thousandths)) throw new CalledOff<OutOfBounds>({ status: 'outOfBounds' })
        if (change) await listRows.set(tx, list, item.id, after)
        return {
          kind: 'edit',
          detail: {
            items: [{ id: item.id, ...(change ?? { before: {}, after: {} }) }],
            ...(conflicts.length > 0 && { conflicts })
          }
        }
      })
      const isMade = 'detail' in outcome
      if (!isMade && outcome.status !== 'conflict') return outcome as NotEdited | Refused
      const item = await items.find(db, list, ref)
      const conflicts = 'detail' in outcome ? (outcome.detail.conflicts ?? []) : (outcome as Conflicting).conflicts
      if (conflicts.length > 0) {
        return { status: 'conflict', version: isMade ? outcome.version : undefined, item, conflicts }
      }
      return resultOf(outcome as Outcome, made => ({ item, id: idIn(made) }))
    }
  }
}

/** Why an item was not changed. */
export type NotEdited = NotThere | OutOfBounds | Stale

/** Applies the edits. `conflicts` has the fields that somebody else has set meanwhile, which stay as they are. */
function edited(before: ItemContent, fields: Edits, at: number): { after: ItemContent; conflicts: Conflict[] } {
  const { done, ...others } = fields
  const after = { ...before }
  const conflicts: Conflict[] = []
  if (done) after.doneAt = done.value ? (before.doneAt ?? at) : null
  for (const [field, edit] of Object.entries(others) as [keyof typeof others, { seen?: string; value: string }][]) {
    const theirs = before[field] as string
    if (edit.seen === undefined || theirs === edit.seen || theirs === edit.value)
      Object.assign(after, { [field]: edit.value })
    else conflicts.push({ field, seen: edit.seen, theirs, yours: edit.value })
  }
  return { after, conflicts }
}
