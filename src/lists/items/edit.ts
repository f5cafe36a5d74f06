import type { Store } from '../../open-store.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { ListAccess } from '../access.ts'
import {
  type ChangeApplied,
  type ChangeDraft,
  type ChangeOutcome,
  type ChangeRejected,
  type ChangeRequest,
  createChangeRequest,
  type DigestVerb,
  isStale,
  type Precondition,
  preconditionDigestParts,
  toChangeResult
} from '../changes/change-log.ts'
import { diffItemContent, type EditConflict, getChangedItemId, type ItemContent } from '../changes/diff.ts'
import { type Item, type LockedList, listWriter, toItemContent } from '../changes/list-writer.ts'
import type { ItemRef } from '../ids.ts'
import { isValidQuantity } from './quantity.ts'
import type { FoundItem } from './queries.ts'

/** A field's new value, and the value that the person saw when changing it. */
interface FieldEdit<V> {
  seen?: V | undefined
  value: V
}
export interface ItemEdits {
  type?: FieldEdit<string>
  thousandths?: FieldEdit<number>
  unit?: FieldEdit<string>
  shop?: FieldEdit<string>
  note?: FieldEdit<string>
  done?: FieldEdit<boolean>
}

export type ItemNotFound = { status: 'notThere' }
/** It is not at the version asked for. */
export type StaleItem = { status: 'stale'; item: Item }
type OutOfBounds = { status: 'outOfBounds' }
type ConflictRejection = { status: 'conflict'; conflicts: EditConflict[] }

/**
 * Returns a function that changes one item. It looks the item up inside the transaction, so that a repeated request is answered by
 * its key even if the item is gone.
 */
export const createItemChanger =
  ({ changes }: Pick<Store, 'changes'>) =>
  <R extends { status: string }>(
    db: DbSession,
    changeRequest: ChangeRequest,
    list: ListAccess,
    ref: ItemRef,
    precondition: Precondition,
    apply: (tx: Db, list: LockedList, item: Item) => Promise<ChangeDraft>
  ) =>
    changes.applyToList<R | ItemNotFound | StaleItem>(db, changeRequest, list, async (tx, locked) => {
      const item = (await listWriter.find(tx, locked, [ref])).get(ref)
      if (!item) throw new Rollback<ItemNotFound>({ status: 'notThere' })
      if (isStale(precondition, item.version)) throw new Rollback<StaleItem>({ status: 'stale', item })
      return apply(tx, locked, item)
    })

/** What is done to one item. It is named by its number, or by the name that a program gave it. */
export function singleItemOperations({ items, changes }: Store) {
  const changeItem = createItemChanger({ changes })

  return {
    /** Adds `delta` thousandths to a quantity, or takes them away. */
    async adjust(
      db: DbSession,
      list: ListAccess,
      ref: ItemRef,
      delta: number,
      key?: string,
      { verb = 'adjust' }: DigestVerb = {}
    ): Promise<ChangeApplied<{ id: number; thousandths: number }> | ChangeRejected | ItemNotFound | OutOfBounds> {
      const changeRequest = createChangeRequest(list.actorId, key, verb, list.id, ref, delta)
      const outcome = await changeItem<OutOfBounds>(db, changeRequest, list, ref, {}, async (tx, list, item) => {
        const thousandths = item.thousandths + delta
        if (!isValidQuantity(thousandths)) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
        await listWriter.update(tx, list, item.id, { ...toItemContent(item), thousandths })
        const diff = { id: item.id, before: { thousandths: item.thousandths }, after: { thousandths } }
        return { kind: 'adjust', detail: { items: [diff] } }
      })
      return toChangeResult(outcome as ChangeOutcome<ItemNotFound | OutOfBounds>, change => ({
        id: getChangedItemId(change),
        thousandths: change.detail.items[0]?.after?.thousandths as number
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
      fields: ItemEdits,
      key?: string,
      precondition: Precondition = {}
    ): Promise<
      | ChangeApplied<{ id: number; item: FoundItem | undefined }>
      | { status: 'conflict'; version: number | undefined; item: FoundItem | undefined; conflicts: EditConflict[] }
      | EditRejection
      | ChangeRejected
    > {
      const changeRequest = createChangeRequest(
        list.actorId,
        key,
        'edit',
        list.id,
        ref,
        preconditionDigestParts(precondition).join(),
        JSON.stringify(fields)
      )
      const outcome = await changeItem<OutOfBounds | ConflictRejection>(
        db,
        changeRequest,
        list,
        ref,
        precondition,
        async (tx, list, item) => {
          const before = toItemContent(item)
          const { after, conflicts } = applyEdits(before, fields, changeRequest.at)
          const diff = diffItemContent(before, after)
          if (conflicts.length > 0 && !diff) throw new Rollback<ConflictRejection>({ status: 'conflict', conflicts })
          if (!isValidQuantity(after.thousandths)) throw new Rollback<OutOfBounds>({ status: 'outOfBounds' })
          if (diff) await listWriter.update(tx, list, item.id, after)
          return {
            kind: 'edit',
            detail: {
              items: [{ id: item.id, ...(diff ?? { before: {}, after: {} }) }],
              ...(conflicts.length > 0 && { conflicts })
            }
          }
        }
      )
      const isRecorded = 'detail' in outcome
      if (!isRecorded && outcome.status !== 'conflict') return outcome as EditRejection | ChangeRejected
      const item = await items.find(db, list, ref)
      const conflicts =
        'detail' in outcome ? (outcome.detail.conflicts ?? []) : (outcome as ConflictRejection).conflicts
      if (conflicts.length > 0) {
        return { status: 'conflict', version: isRecorded ? outcome.version : undefined, item, conflicts }
      }
      return toChangeResult(outcome as ChangeOutcome, change => ({ item, id: getChangedItemId(change) }))
    }
  }
}

/** Why an item was not changed. */
export type EditRejection = ItemNotFound | OutOfBounds | StaleItem

/** Applies the edits. `conflicts` has the fields that somebody else has set meanwhile, which stay as they are. */
function applyEdits(
  before: ItemContent,
  fields: ItemEdits,
  at: number
): { after: ItemContent; conflicts: EditConflict[] } {
  const { done, ...valueEdits } = fields
  const after = { ...before }
  const conflicts: EditConflict[] = []
  if (done) after.doneAt = done.value ? (before.doneAt ?? at) : null
  for (const [field, edit] of Object.entries(valueEdits) as [
    keyof typeof valueEdits,
    { seen?: string; value: string }
  ][]) {
    const theirs = before[field] as string
    if (edit.seen === undefined || theirs === edit.seen || theirs === edit.value)
      Object.assign(after, { [field]: edit.value })
    else conflicts.push({ field, seen: edit.seen, theirs, yours: edit.value })
  }
  return { after, conflicts }
}
