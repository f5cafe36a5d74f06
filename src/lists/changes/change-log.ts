import { and, eq } from 'drizzle-orm'
import { computeDigest, generateUniqueKey } from '../../shared/crypto.ts'
import { historyLimitError } from '../../shared/errors.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { type ChangeKind, changes } from '../../store/tables.ts'
import { GUEST_ACTOR_ID, type ListRef } from '../access.ts'
import { type ChangeDetail, type ItemContent, parseChangeDetail } from './diff.ts'
import { createHistoryLimiter, HistoryLimitReached } from './history-limit.ts'
import { type LockedList, listWriter } from './list-writer.ts'

export interface ChangeRequest {
  /** The account that makes the change, which need not be the owner of the list. The key is this account's. */
  actorId: number
  /** The idempotency key, at most 43 characters. */
  key: string
  /** A digest of all that was asked, 43 characters. */
  digest: string
  at: number
}

/** A change as it was made. */
export interface RecordedChange {
  listId: number
  /** Its number on that list. */
  version: number
  detail: ChangeDetail
}

/**
 * `done`: this request made the change. `already`: the same request made it earlier. `reused`: the key was used for another
 * request. `noList`: there is no such list. In the last two cases nothing was done.
 */
export type ChangeOutcome<Rejection extends { status: string } = never> =
  | ({ status: 'done' | 'already' } & RecordedChange)
  | { status: 'reused' }
  | { status: 'noList' }
  | Rejection

/** What a rule did, to be recorded as a change. */
export interface ChangeDraft {
  kind: ChangeKind
  detail: ChangeDetail
  /** The additions as they were asked for, before any was merged into an existing item. */
  added?: readonly ItemContent[]
  /** Neither counted nor refused by the daily limit of history: an undo of anything but an undo, or an inheritance. */
  isExempt?: boolean
}

/** A change that was made to a list. `detail.pair` names the other list of a move. */
export interface ListChangeEvent extends RecordedChange, Required<Omit<ChangeDraft, 'isExempt'>> {
  /** The account that made it. */
  actorId: number
}

/** Called after a change is committed. It must return at once, as the request is still waiting. */
type ChangeListener = (change: ListChangeEvent) => void

/** Keys that browsers make fit their column. A program may send a longer one, of which the digest is stored. */
const toStoredKey = (operation: string): string =>
  /^[\w-]{1,42}$/.test(operation) ? operation : computeDigest(operation)

/** A request for a change. Without a key it gets a new one; `all` is what it asks for, of which a digest is stored. */
export const createChangeRequest = (
  actorId: number,
  key: string | undefined,
  ...digestParts: (string | number)[]
): ChangeRequest => ({
  actorId,
  key: toStoredKey(key ?? generateUniqueKey()),
  digest: computeDigest(...digestParts),
  at: Date.now()
})

/** A precondition (`If-Match`): act only if the target is still at one of these versions. */
export interface Precondition {
  ifVersions?: readonly number[] | undefined
}

export const isStale = ({ ifVersions }: Precondition, version: number): boolean =>
  ifVersions !== undefined && !ifVersions.includes(version)

/** The versions as `askedBy` takes them. Where any version will do, there is nothing to add to the digest. */
export const preconditionDigestParts = ({ ifVersions }: Precondition): string[] =>
  ifVersions === undefined ? [] : [ifVersions.join()]

/**
 * The word for an action in the digest of a request. Pages and the API have words of their own, and have to
 * keep them: while servers change to another release, a request may reach an old one and its repetition a new one.
 */
export interface DigestVerb {
  verb?: string
}

/** Done, by this request or an earlier one; `version` names the change, to take it back. */
export type ChangeApplied<Extra = object> = { status: 'done' | 'already'; listId: number; version: number } & Extra
/** Nothing was done, and the key is free. */
export type ChangeRejected = { status: 'reused' } | { status: 'noList' }

/** Turns an outcome into a rule's result: the change's version with `more`, or the refusal as it is. */
export function toChangeResult<R extends { status: string }, Extra = object>(
  outcome: ChangeOutcome<R>,
  getExtra: (change: RecordedChange) => Extra = () => ({}) as Extra
): ChangeApplied<Extra> | ChangeRejected | R {
  if (!('detail' in outcome)) return outcome
  const { status, listId, version } = outcome as { status: 'done' | 'already' } & RecordedChange
  return { status, listId, version, ...getExtra(outcome as RecordedChange) }
}

const REUSED = { status: 'reused' } as const
const MAX_APPLY_ATTEMPTS = 5
/** Found out in a transaction: the key is there already. */
class KeyAlreadyUsed extends Rollback {}

const CHANGE_COLUMNS = {
  listId: changes.listId,
  version: changes.version,
  kind: changes.kind,
  itemId: changes.itemId,
  detail: changes.detail
}

const toRecordedChange = (row: Pick<typeof changes.$inferSelect, keyof typeof CHANGE_COLUMNS>): RecordedChange => ({
  listId: row.listId,
  version: row.version,
  detail: parseChangeDetail(row)
})

const findByKey = async (db: Db, accountId: number, key: string) => {
  const [found] = await db
    .select({ ...CHANGE_COLUMNS, digest: changes.digest })
    .from(changes)
    .where(and(eq(changes.accountId, accountId), eq(changes.key, key)))
  return found
}

/** Whether this account has made a change with this idempotency key. */
export const isIdempotencyKeyUsed = async (db: Db, accountId: number, key: string): Promise<boolean> =>
  (await findByKey(db, accountId, toStoredKey(key))) !== undefined

/** `changes`: every write on a list, numbered, once for each key. @param historyLimitBytes how much an account may write in a day */
export function changeQueries(historyLimitBytes: number) {
  const countUsage = createHistoryLimiter(historyLimitBytes)

  /** Runs `make` at most once for a key, however often the request or its transaction is repeated. */
  const applyOnce = async <R extends { status: string }>(
    db: DbSession,
    { actorId, key, digest }: ChangeRequest,
    apply: () => Promise<RecordedChange>
  ): Promise<ChangeOutcome<R>> => {
    // A duplicate other than the key, such as an id that Galera gave out twice (see listRows.open), is worth another try.
    const applyWithRetry = async (attemptsLeft = MAX_APPLY_ATTEMPTS): Promise<RecordedChange> => {
      try {
        return await apply()
      } catch (error) {
        const isOtherDuplicate = db.isDuplicate(error) && !db.isDuplicate(error, 'change')
        if (!isOtherDuplicate || attemptsLeft <= 1) throw error
        return applyWithRetry(attemptsLeft - 1)
      }
    }
    const outcome = await db.withRetry<ChangeOutcome<R>>(async maybeDone => {
      try {
        return { status: 'done', ...(await applyWithRetry()) }
      } catch (error) {
        if (!(error instanceof Rollback) && !db.isDuplicate(error, 'change')) throw error
        const existing = await findByKey(db, actorId, key)
        if (existing === undefined) {
          if (error instanceof HistoryLimitReached) throw historyLimitError(error.retryAfterSeconds)
          if (error instanceof KeyAlreadyUsed || !(error instanceof Rollback)) throw error
          return error.outcome as ChangeOutcome<R>
        }
        if (existing.digest !== digest) return REUSED
        // Found after a try of our own whose answer was lost: this request did it.
        return { status: maybeDone ? 'done' : 'already', ...toRecordedChange(existing) }
      }
    })
    // This answer rests on another request's commit, which must be as durable as our own before we report it.
    if (outcome.status !== 'done') await db.awaitDurability()
    return outcome
  }

  /** The outcome of an earlier request with this key, if any. `digest` is called only then, as it may be costly. */
  const findEarlierOutcome = async (
    db: DbSession,
    { actorId, key }: Pick<ChangeRequest, 'actorId' | 'key'>,
    getDigest: () => string
  ): Promise<({ status: 'already' } & RecordedChange) | typeof REUSED | undefined> => {
    const existing = await findByKey(db, actorId, key)
    if (existing === undefined) return undefined
    if (existing.digest !== getDigest()) return REUSED
    await db.awaitDurability()
    return { status: 'already', ...toRecordedChange(existing) }
  }

  /** Writes down what was done to a list, in its transaction. */
  const recordChange = async (
    db: DbSession,
    tx: Db,
    { actorId, key, digest, at }: ChangeRequest,
    { id: listId, version, ownerId }: LockedList,
    { kind, detail, isExempt }: ChangeDraft
  ): Promise<RecordedChange> => {
    const isEmpty = detail.items.length === 0 && Object.keys(detail).length === 1
    const itemId = detail.items.length === 1 ? (detail.items[0]?.id ?? null) : null
    const text = isEmpty ? null : JSON.stringify(detail)
    if (!isExempt) await countUsage(tx, { actorId, ownerId, kind, at, bytes: Buffer.byteLength(text ?? '') })
    try {
      await tx
        .insert(changes)
        .values({ listId, version, accountId: actorId, key, digest, kind, at, itemId, detail: text })
    } catch (error) {
      throw db.isDuplicate(error, 'change') ? new KeyAlreadyUsed(undefined) : error
    }
    return { listId, version, detail }
  }

  const listeners: { listener: ChangeListener; onError: (error: unknown) => void }[] = []
  const notifyListeners = (actorId: number, change: RecordedChange, { kind, added = [] }: ChangeDraft): void => {
    // Listeners learn what an account buys, and a guest has no account.
    if (actorId === GUEST_ACTOR_ID) return
    const { listId, version, detail } = change
    for (const { listener, onError } of listeners) {
      try {
        listener({ actorId, listId, version, kind, detail, added })
      } catch (error) {
        onError(error)
      }
    }
  }

  /**
   * Changes lists in one transaction: `unit` does it, and writes each change down with `write`. It may throw CalledOff with an
   * outcome of its own: then nothing was done, and the key stays unused.
   */
  const applyToLists = async <Rejection extends { status: string } = never>(
    db: DbSession,
    changeRequest: ChangeRequest,
    work: (
      tx: Db,
      recordChange: (list: LockedList, draft: ChangeDraft, part?: string) => Promise<RecordedChange>
    ) => Promise<RecordedChange>
  ): Promise<ChangeOutcome<Rejection>> => {
    let draft: ChangeDraft | undefined
    const outcome = await applyOnce<Rejection>(db, changeRequest, () =>
      db.transaction(tx =>
        work(tx, (list, currentDraft, part) => {
          if (part === undefined) draft = currentDraft
          return recordChange(
            db,
            tx,
            part === undefined ? changeRequest : { ...changeRequest, key: computeDigest(changeRequest.key, part) },
            list,
            currentDraft
          )
        })
      )
    )
    if (draft && outcome.status === 'done') notifyListeners(changeRequest.actorId, outcome as RecordedChange, draft)
    return outcome
  }

  return {
    findEarlierOutcome,
    applyToLists,

    /** `compose` for one list, which is locked before `unit` runs. */
    applyToList: <Rejection extends { status: string } = never>(
      db: DbSession,
      changeRequest: ChangeRequest,
      list: ListRef,
      work: (tx: Db, list: LockedList) => Promise<ChangeDraft>
    ): Promise<ChangeOutcome<Rejection>> =>
      applyToLists<Rejection>(db, changeRequest, async (tx, recordChange) => {
        const [locked] = (await listWriter.lock(tx, [list], changeRequest.at)) as [LockedList]
        return recordChange(locked, await work(tx, locked))
      }),

    /**
     * Calls `listener` once after each change; a repeated request makes none.
     * @param report gets what the listener throws, as the change is made all the same
     */
    listen(listener: ChangeListener, onError: (error: unknown) => void = () => {}): void {
      listeners.push({ listener, onError })
    }
  }
}
