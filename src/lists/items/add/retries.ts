// Applies an addition once, however often it is sent. A request whose idempotency key is in use is a retry if
//  1. its items have the recorded digest, or
//  2. they have the digest of a simple addition to the first list, or
//  3. its text has the recorded digest, although another release or other known shops parse it differently, or
//  4. the key is derived from all that was sent.

import { QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import type { SubmittedItemFields } from '../../../model/items/fields.ts'
import { computeSha256Digest } from '../../../shared/crypto.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import { isFirstListId, type ListAccess } from '../../access.ts'
import { type ChangeDraft, type ChangeRequest, createChangeRequest } from '../../changes/change-log.ts'
import { listWriter } from '../../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type RecordedChange, toChangeResult } from '../../changes/results.ts'
import type { LockedList } from '../../changes/rows.ts'
import { computeLegacyAddDigest, toAddItemsDigestInput } from '../../frozen-formats.ts'
import type { ListStore } from '../../store.ts'
import { type AddItemsResult, listRowChanges, toAddItemsResult, toItemOutcomes } from './result.ts'
import type { Addition, AdditionReport } from './types.ts'

/** The text of a typed addition, and any other parameter of the request that changes what the text does. */
export interface TypedRequest {
  text: string
  variant?: string | undefined
}

/** What identifies the request of an addition. */
export interface AdditionRequest {
  key?: string | undefined
  /** The text that the items were parsed from. */
  typed?: TypedRequest | undefined
  /** For any other request, its digest as it was sent. */
  textDigest?: string
  /** Set if another request cannot have this key, although another release may read its items differently. */
  isKeyOfContent?: boolean
}

/** Returns the digest of a typed addition's text, as it was sent. */
const computeTextDigest = (list: ListAccess, { text, variant = '' }: TypedRequest): string =>
  computeSha256Digest('typed text', list.id, variant, text)

/** Computes the digests of an addition. They are stored, so their input must not change. */
function toChangeRequest(list: ListAccess, addition: Addition, request: AdditionRequest): ChangeRequest {
  const { items, ifListed, insteadOf = [] } = addition
  const uids = items.flatMap(({ uid }) => uid ?? [])
  const tickedIndexes = items.flatMap(({ done }, index) => (done ? [index] : []))
  const timings = items.flatMap(({ urgent, snoozedUntil }, index) =>
    urgent || snoozedUntil ? `${index} ${urgent} ${snoozedUntil}` : []
  )
  const changeRequest = createChangeRequest(
    list.actorId,
    request.key,
    'add items',
    list.id,
    String(ifListed !== 'separate'),
    uids.join(),
    ...toAddItemsDigestInput(items),
    ...(tickedIndexes.length > 0 ? ['ticked', tickedIndexes.join()] : []),
    ...(insteadOf.length > 0 ? ['instead of', insteadOf.join()] : []),
    ...timings
  )
  const legacyDigest =
    uids.length + insteadOf.length + timings.length === 0 && list.id === 'first' && computeLegacyAddDigest(items)
  const textDigest = request.typed ? computeTextDigest(list, request.typed) : request.textDigest
  return { ...changeRequest, ...(legacyDigest && { digest: legacyDigest }), ...(textDigest && { textDigest }) }
}

export function createRetryRecognizer({ changes, items }: ListStore) {
  async function readRecordedLines(db: DbSession, list: ListAccess, { detail }: RecordedChange) {
    const outcomes = toItemOutcomes(detail)
    const mergedIds = listRowChanges(outcomes).flatMap(({ id, before }) => (before ? id : []))
    const current = new Map((await items.findByIds(db, list, mergedIds)).map(item => [item.id, item]))
    return outcomes.map((outcome): SubmittedItemFields => {
      const { change } = outcome
      const listed = outcome.status === 'duplicate' && outcome.listed
      const content = { ...(change && current.get(change.id)), ...listed, ...change?.after }
      const { name = '', thousandths = QUANTITY_SCALE, unit = '', shop = '', note = '' } = content
      return { name, thousandths, unit, shop, note }
    })
  }

  /** Finds the addition that an earlier request with this idempotency key and text recorded. */
  async function findTextRetry(
    db: DbSession,
    list: ListAccess,
    { key, typed, isKeyOfContent }: AdditionRequest
  ): Promise<ChangeApplied<AddItemsResult> | undefined> {
    if (key === undefined || !(typed || isKeyOfContent)) return undefined
    const change = await changes.findByKey(db, list.actorId, key)
    if (change?.kind !== 'add') return undefined
    if (typed && change.textDigest !== computeTextDigest(list, typed)) return undefined
    if (change.listId !== (isFirstListId(list.id) ? (await items.findList(db, list))?.id : list.id)) return undefined
    const lines = await readRecordedLines(db, list, change)
    await db.awaitDurability()
    const { listId, version } = change
    return { status: 'replayed', listId, version, ...toAddItemsResult(change, lines) }
  }

  /** Runs `work`, which locks and changes the list. For a retry of any kind, returns the first request's result instead. */
  async function lockAndAddOnce<Rejection extends { status: string }>(
    db: DbSession,
    list: ListAccess,
    addition: Addition,
    request: AdditionRequest,
    work: (tx: Db, at: number) => Promise<{ list: LockedList; draft: ChangeDraft<AdditionReport> }>
  ): Promise<ChangeApplied<AddItemsResult> | ChangeRejected | Rejection> {
    const changeRequest = toChangeRequest(list, addition, request)
    const outcome = await changes.applyToLists<Rejection, AdditionReport>(db, changeRequest, async (tx, record) => {
      const { list: locked, draft } = await work(tx, changeRequest.at)
      return record(locked, draft)
    })
    const textRetry = outcome.status === 'keyReused' && (await findTextRetry(db, list, request))
    return textRetry || toChangeResult(outcome, change => toAddItemsResult(change, addition.items))
  }

  /** Like `lockAndAddOnce`, but locks the list before `work` runs. */
  const addOnce = <Rejection extends { status: string }>(
    db: DbSession,
    list: ListAccess,
    addition: Addition,
    request: AdditionRequest,
    work: (tx: Db, list: LockedList, at: number) => Promise<ChangeDraft<AdditionReport>>
  ) =>
    lockAndAddOnce<Rejection>(db, list, addition, request, async (tx, at) => {
      const [locked] = (await listWriter.lock(tx, [list], at)) as [LockedList]
      return { list: locked, draft: await work(tx, locked, at) }
    })

  return { addOnce, lockAndAddOnce, findTextRetry }
}
