// Applies an addition once, however often it is sent. A request whose idempotency key is in use is a retry if
//  1. its items have the recorded digest, or
//  2. they have the digest that release 0.2.0 computed for its form, or
//  3. its text has the recorded digest, although another release or other known shops parse it differently, or
//  4. no text digest was recorded, and the recorded items consist of the text's words, or
//  5. the key is derived from all that was sent.

import { QUANTITY_SCALE } from '../../../model/amounts/quantity.ts'
import type { SubmittedItemFields } from '../../../model/items/fields.ts'
import { computeSha256Digest } from '../../../shared/crypto.ts'
import { foldCaseAndAccents } from '../../../shared/text.ts'
import type { Db, DbSession } from '../../../store/db-session.ts'
import { isFirstListId, type ListAccess } from '../../access.ts'
import { type ChangeDraft, type ChangeRequest, createChangeRequest } from '../../changes/change-log.ts'
import type { LockedList } from '../../changes/list-writer.ts'
import { type ChangeApplied, type ChangeRejected, type RecordedChange, toChangeResult } from '../../changes/results.ts'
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
  const changeRequest = createChangeRequest(
    list.actorId,
    request.key,
    'add items',
    list.id,
    String(ifListed !== 'separate'),
    uids.join(),
    ...toAddItemsDigestInput(items),
    ...(tickedIndexes.length > 0 ? ['ticked', tickedIndexes.join()] : []),
    ...(insteadOf.length > 0 ? ['instead of', insteadOf.join()] : [])
  )
  const legacyDigest = uids.length + insteadOf.length === 0 && list.id === 'first' && computeLegacyAddDigest(items)
  const textDigest = request.typed ? computeTextDigest(list, request.typed) : request.textDigest
  return { ...changeRequest, ...(legacyDigest && { digest: legacyDigest }), ...(textDigest && { textDigest }) }
}

/** What one line of a recorded addition became. */
interface RecordedLine extends SubmittedItemFields {
  /** Set if the line created the item, so that the item's amount is the line's. */
  isNew: boolean
}

const toWords = (text: string): string[] => foldCaseAndAccents(text).match(/\p{L}+/gu) ?? []

/**
 * Decides whether a change without a text digest, which an older release wrote, came from this text. The recorded names
 * must consist of the text's words, and must cover the names that the text gives now. A line whose name is read as
 * before must have the same quantity, and no price.
 */
function wasParsedFromText(
  recorded: readonly RecordedLine[],
  text: string,
  parsed: readonly SubmittedItemFields[]
): boolean {
  // The item of a merged line may have a singular or plural of the name, or may have been renamed or removed since.
  const created = recorded.filter(({ isNew }) => isNew)
  const textWords = new Set(toWords(text))
  if (!created.every(({ name }) => toWords(name).every(word => textWords.has(word)))) return false
  if (recorded.some(({ name }) => name === '')) return true
  const recordedWords = new Set(recorded.flatMap(line => toWords([line.name, line.unit, line.shop, line.note].join())))
  return parsed.every(({ name, thousandths, price }) => {
    const sameName = created.filter(line => line.name === name)
    return sameName.length > 0
      ? price === undefined && sameName.some(line => line.thousandths === thousandths)
      : toWords(name).every(word => recordedWords.has(word))
  })
}

export function createRetryRecognizer({ changes, items }: ListStore) {
  async function readRecordedLines(db: DbSession, list: ListAccess, { detail }: RecordedChange) {
    const outcomes = toItemOutcomes(detail)
    const mergedIds = listRowChanges(outcomes).flatMap(({ id, before }) => (before ? id : []))
    const current = new Map((await items.findByIds(db, list, mergedIds)).map(item => [item.id, item]))
    return outcomes.map((outcome): RecordedLine => {
      const { change } = outcome
      const listed = outcome.status === 'duplicate' && outcome.listed
      const content = { ...(change && current.get(change.id)), ...listed, ...change?.after }
      const { name = '', thousandths = QUANTITY_SCALE, unit = '', shop = '', note = '' } = content
      return { name, thousandths, unit, shop, note, isNew: outcome.status === 'created' }
    })
  }

  /**
   * Finds the addition that an earlier request with this idempotency key and text recorded.
   * @param parsed the items that the text gives now; empty if it is now rejected
   */
  async function findTextRetry(
    db: DbSession,
    list: ListAccess,
    { key, typed, isKeyOfContent }: AdditionRequest,
    parsed: readonly SubmittedItemFields[]
  ): Promise<ChangeApplied<AddItemsResult> | undefined> {
    if (key === undefined || !(typed || isKeyOfContent)) return undefined
    const change = await changes.findByKey(db, list.actorId, key)
    if (change?.kind !== 'add') return undefined
    if (typed && change.textDigest !== null && change.textDigest !== computeTextDigest(list, typed)) return undefined
    if (change.listId !== (isFirstListId(list.id) ? (await items.findList(db, list))?.id : list.id)) return undefined
    const lines = await readRecordedLines(db, list, change)
    if (typed && change.textDigest === null && !wasParsedFromText(lines, typed.text, parsed)) return undefined
    await db.awaitDurability()
    const { listId, version } = change
    return { status: 'replayed', listId, version, ...toAddItemsResult(change, lines) }
  }

  /** Runs `work` on the locked list. For a retry of any kind, returns the result of the first request instead. */
  async function addOnce<Rejection extends { status: string }>(
    db: DbSession,
    list: ListAccess,
    addition: Addition,
    request: AdditionRequest,
    work: (tx: Db, list: LockedList, at: number) => Promise<ChangeDraft<AdditionReport>>
  ): Promise<ChangeApplied<AddItemsResult> | ChangeRejected | Rejection> {
    const changeRequest = toChangeRequest(list, addition, request)
    const outcome = await changes.applyToList<Rejection, AdditionReport>(db, changeRequest, list, (tx, locked) =>
      work(tx, locked, changeRequest.at)
    )
    const textRetry = outcome.status === 'keyReused' && (await findTextRetry(db, list, request, addition.items))
    return textRetry || toChangeResult(outcome, change => toAddItemsResult(change, addition.items))
  }

  return { addOnce, findTextRetry }
}
