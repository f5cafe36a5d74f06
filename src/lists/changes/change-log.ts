import { and, eq } from 'drizzle-orm'
import { computeSha256Digest, generateRandomId } from '../../shared/crypto.ts'
import { dailyHistoryQuotaError } from '../../shared/errors.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import { createRowPlaceholders, definePrebuiltSqlWrite } from '../../store/prebuilt-statements.ts'
import { changes, type ListChangeKind } from '../../store/tables.ts'
import type { ListRef } from '../access.ts'
import { parseChangeDetail, serializeChangeDetail } from '../frozen-formats.ts'
import type { ChangeDetail, ItemContent } from './diff.ts'
import { createHistoryQuotaEnforcer, HistoryQuotaExceededError } from './history-limit.ts'
import { listWriter } from './list-writer.ts'
import { joinChangeDetail, splitChangeDetail } from './parts.ts'
import type { ChangeOutcome, RecordedChange } from './results.ts'
import type { LockedList } from './rows.ts'
import { type SideEffects, toSideEffectColumns } from './side-effects.ts'

export interface ChangeRequest {
  /** The account that requests the change, which need not own the list. The idempotency key belongs to this account. */
  actorId: number
  /** The idempotency key, at most 43 characters. */
  key: string
  /** A digest of the request's parameters, 43 characters. */
  digest: string
  /** A digest of a typed text or an import as it was sent. See `createRetryRecognizer` and `ImportRequest`. */
  textDigest?: string
  at: number
}

/** Describes what an operation did to a list, before it is written to the change log. */
export interface ChangeDraft<Report = never> {
  kind: ListChangeKind
  detail: ChangeDetail
  sideEffects?: SideEffects
  /** What the response needs beyond `detail`. It is not stored, so the outcome of a retried request has none. */
  report?: Report
  /** The additions as requested, before any was merged into an existing item. A renamed item counts as one. */
  added?: readonly ItemContent[]
  /**
   * Exempts the change from the daily history limit. Set for an undo of anything but an undo, and for inheriting a list
   * from a deleted account.
   */
  isExempt?: boolean
  /** What the change stores outside the change log for as long, and so counts towards the same limit. */
  otherBytes?: number
}

/** A committed change, as passed to change listeners. For a move, `detail.pair` identifies the other list. */
export interface ListChangeEvent extends RecordedChange, Required<Pick<ChangeDraft, 'kind' | 'added'>> {
  /** The account that requested the change, or `GUEST_ACTOR_ID`. */
  actorId: number
  /** The time that the change log records. */
  at: number
}

/** Called after a change is committed. A listener must return immediately, because the request is still waiting. */
type ChangeListener = (change: ListChangeEvent) => void

/** Runs in a change's transaction, after it was recorded, so that what it writes is committed with it. */
type ChangeHook = (tx: Db, change: Omit<ListChangeEvent, 'added'>) => Promise<void>

/**
 * Returns an idempotency key in the form that is stored. Browsers' keys fit the column; an API client's key is hashed
 * if it has more than 42 characters or any outside the base64url alphabet.
 */
const toStoredKey = (operation: string): string =>
  /^[\w-]{1,42}$/.test(operation) ? operation : computeSha256Digest(operation)

/** Derives the stored key of one of a request's further changes. */
const toPartKey = (storedKey: string, part: string): string => computeSha256Digest(storedKey, part)

/**
 * Creates a change request with a digest of `digestParts`, the request's parameters. Generates an idempotency key if
 * none is given.
 */
export const createChangeRequest = (
  actorId: number,
  key: string | undefined,
  ...digestParts: (string | number)[]
): ChangeRequest => ({
  actorId,
  key: toStoredKey(key ?? generateRandomId()),
  digest: computeSha256Digest(...digestParts),
  at: Date.now()
})

/** A precondition (`If-Match`): act only if the target is still at one of these versions. */
export interface Precondition {
  ifVersions?: readonly number[] | undefined
}

export const failsVersionPrecondition = ({ ifVersions }: Precondition, version: number): boolean =>
  ifVersions !== undefined && !ifVersions.includes(version)

/** Returns the precondition's versions as digest input for `createChangeRequest`; empty if any version is accepted. */
export const toPreconditionDigestInput = ({ ifVersions }: Precondition): string[] =>
  ifVersions === undefined ? [] : [ifVersions.join()]

/**
 * Overrides the action's name in a request's idempotency digest. Pages and the API use different verbs, which must not
 * change: during a rolling upgrade, a request may reach an old server and its retry a new one.
 */
export interface IdempotencyVerbOption {
  verb?: string
}

const REUSED = { status: 'keyReused' } as const
const MAX_APPLY_ATTEMPTS = 5
/** Rolls back a transaction that finds its idempotency key already recorded. */
class KeyAlreadyUsed extends Rollback {}

const CHANGE_COLUMNS = {
  listId: changes.listId,
  version: changes.version,
  kind: changes.kind,
  itemId: changes.itemId,
  detail: changes.detail
}

const toRecordedChange = async (
  db: Db,
  row: Pick<typeof changes.$inferSelect, keyof typeof CHANGE_COLUMNS>
): Promise<RecordedChange> => ({
  listId: row.listId,
  version: row.version,
  detail: await joinChangeDetail(db, row.listId, parseChangeDetail(row))
})

const insertChange = definePrebuiltSqlWrite(db =>
  db
    .insert(changes)
    .values(
      createRowPlaceholders([
        'listId',
        'version',
        'accountId',
        'key',
        'digest',
        'textDigest',
        'kind',
        'at',
        'itemId',
        'detail',
        'currencyBefore',
        'sideEffects'
      ])
    )
)

const findByKey = async (db: Db, accountId: number, key: string) => {
  const [found] = await db
    .select({ ...CHANGE_COLUMNS, digest: changes.digest, textDigest: changes.textDigest })
    .from(changes)
    .where(and(eq(changes.accountId, accountId), eq(changes.key, key)))
  return found
}

/** Returns whether the account has already recorded a change with this idempotency key. */
export const isIdempotencyKeyUsed = async (db: Db, accountId: number, key: string): Promise<boolean> =>
  (await findByKey(db, accountId, toStoredKey(key))) !== undefined

/**
 * Creates the queries for the change log, `changes`, which records every write to a list with a version, once per
 * idempotency key.
 * @param historyLimitBytes how many bytes of history an account may write per day
 */
export function createChangeLogQueries(historyLimitBytes: number) {
  const countUsage = createHistoryQuotaEnforcer(historyLimitBytes)

  /** Commits `apply` at most once per idempotency key, however often the request or its transaction is retried. */
  const applyOnce = async <R extends { status: string }>(
    db: DbSession,
    { actorId, key, digest }: ChangeRequest,
    apply: () => Promise<RecordedChange>
  ): Promise<ChangeOutcome<R>> => {
    // Retry on any duplicate other than the idempotency key, such as an id that Galera assigned twice (see
    // listWriter.lockWithoutReading).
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
        return { status: 'applied', ...(await applyWithRetry()) }
      } catch (error) {
        if (!(error instanceof Rollback) && !db.isDuplicate(error, 'change')) throw error
        const existing = await findByKey(db, actorId, key)
        if (existing === undefined) {
          if (error instanceof HistoryQuotaExceededError) throw dailyHistoryQuotaError(error.retryAfterSeconds)
          if (error instanceof KeyAlreadyUsed || !(error instanceof Rollback)) throw error
          return error.outcome as ChangeOutcome<R>
        }
        if (existing.digest !== digest) return REUSED
        // If an earlier attempt of this request lost its response, then this request applied the change.
        return { status: maybeDone ? 'applied' : 'replayed', ...(await toRecordedChange(db, existing)) }
      }
    })
    // This outcome depends on another request's commit, which must be as durable as our own before we report it.
    if (outcome.status !== 'applied') await db.awaitDurability()
    return outcome
  }

  /**
   * Returns the outcome of an earlier request with this idempotency key, if any. `getDigest` is called only then, as it
   * may be costly.
   */
  const findEarlierOutcome = async (
    db: DbSession,
    { actorId, key }: Pick<ChangeRequest, 'actorId' | 'key'>,
    getDigest: () => string
  ): Promise<({ status: 'replayed' } & RecordedChange) | typeof REUSED | undefined> => {
    const existing = await findByKey(db, actorId, key)
    if (existing === undefined) return undefined
    if (existing.digest !== getDigest()) return REUSED
    await db.awaitDurability()
    return { status: 'replayed', ...(await toRecordedChange(db, existing)) }
  }

  /**
   * Writes a change to the change log, in the transaction that applied it. If it needs several rows, the last has the
   * idempotency key and the returned version.
   */
  const recordChange = async (
    db: DbSession,
    tx: Db,
    { actorId, key, digest, textDigest, at }: ChangeRequest,
    list: LockedList,
    { kind, detail, sideEffects, isExempt, otherBytes = 0 }: ChangeDraft<unknown>
  ): Promise<RecordedChange> => {
    const { id: listId, ownerId } = list
    const effectColumns = toSideEffectColumns(sideEffects)
    const parts = await splitChangeDetail(tx, detail, list.version, effectColumns.sideEffects)
    const lastIndex = parts.length - 1
    let bytes = otherBytes + Buffer.byteLength(effectColumns.sideEffects ?? '')
    for (const [index, part] of parts.entries()) {
      const isEmpty = part.items.length === 0 && Object.keys(part).length === 1
      const text = isEmpty ? null : serializeChangeDetail(part)
      bytes += Buffer.byteLength(text ?? '')
      // All parts count together, so that the first cannot use up the quota of the others.
      if (index === lastIndex && !isExempt) await countUsage(tx, { actorId, ownerId, kind, at, bytes })
      try {
        await insertChange(tx, {
          listId,
          version: list.version + index,
          accountId: actorId,
          key: index === lastIndex ? key : toPartKey(key, `row ${index}`),
          digest,
          textDigest: textDigest ?? null,
          kind,
          at,
          itemId: part.items.length === 1 ? (part.items[0]?.id ?? null) : null,
          detail: text,
          ...(index === 0 ? effectColumns : toSideEffectColumns())
        })
      } catch (error) {
        throw db.isDuplicate(error, 'change') ? new KeyAlreadyUsed(undefined) : error
      }
    }
    if (lastIndex > 0) await listWriter.advanceVersion(tx, list, lastIndex)
    return { listId, version: list.version + lastIndex, detail }
  }

  const hooks: ChangeHook[] = []
  const listeners: { listener: ChangeListener; onError: (error: unknown) => void }[] = []
  const notifyListeners = (
    { actorId, at }: ChangeRequest,
    change: RecordedChange,
    { kind, added = [] }: ChangeDraft<unknown>
  ): void => {
    const { listId, version, detail } = change
    for (const { listener, onError } of listeners) {
      try {
        listener({ actorId, at, listId, version, kind, detail, added })
      } catch (error) {
        onError(error)
      }
    }
  }

  /**
   * Changes one or more lists in a transaction. `work` applies the changes and logs each with `recordChange`. If it
   * throws `Rollback` with its own outcome, nothing changes and the idempotency key stays unused. Every change but the
   * main one needs a `part`, from which its own idempotency key is derived.
   */
  const applyToLists = async <Rejection extends { status: string } = never, Report = never>(
    db: DbSession,
    changeRequest: ChangeRequest,
    work: (
      tx: Db,
      recordChange: (list: LockedList, draft: ChangeDraft<Report>, part?: string) => Promise<RecordedChange>
    ) => Promise<RecordedChange>
  ): Promise<ChangeOutcome<Rejection, Report>> => {
    const { actorId, at } = changeRequest
    let draft: ChangeDraft<Report> | undefined
    const outcome = await applyOnce<Rejection>(db, changeRequest, () =>
      db.transaction(tx =>
        work(tx, async (list, currentDraft, part) => {
          const change = await recordChange(
            db,
            tx,
            part === undefined ? changeRequest : { ...changeRequest, key: toPartKey(changeRequest.key, part) },
            list,
            currentDraft
          )
          for (const hook of hooks) await hook(tx, { actorId, at, kind: currentDraft.kind, ...change })
          // Only now: the retry of a committed attempt fails above, and must not replace that attempt's draft.
          if (part === undefined) draft = currentDraft
          return change
        })
      )
    )
    if (!draft || outcome.status !== 'applied') return outcome
    notifyListeners(changeRequest, outcome as RecordedChange, draft)
    return draft.report === undefined ? outcome : { report: draft.report, ...outcome }
  }

  return {
    findEarlierOutcome,
    applyToLists,

    /** Finds the change that an account recorded with this idempotency key. */
    async findByKey(
      db: Db,
      accountId: number,
      key: string
    ): Promise<(RecordedChange & { kind: ListChangeKind; textDigest: string | null }) | undefined> {
      const found = await findByKey(db, accountId, toStoredKey(key))
      return found && { ...(await toRecordedChange(db, found)), kind: found.kind, textDigest: found.textDigest }
    },

    /** Finds the version of the change that a request recorded for this `part`. See `applyToLists`. */
    async findPartVersion(db: Db, accountId: number, key: string, part: string): Promise<number | undefined> {
      const matchesKey = and(eq(changes.accountId, accountId), eq(changes.key, toPartKey(toStoredKey(key), part)))
      const [found] = await db.select({ version: changes.version }).from(changes).where(matchesKey)
      return found?.version
    },

    /** Runs `applyToLists` for a single list, which is locked before `work` runs. */
    applyToList: <Rejection extends { status: string } = never, Report = never>(
      db: DbSession,
      changeRequest: ChangeRequest,
      list: ListRef,
      work: (tx: Db, list: LockedList) => Promise<ChangeDraft<Report>>
    ): Promise<ChangeOutcome<Rejection, Report>> =>
      applyToLists<Rejection, Report>(db, changeRequest, async (tx, recordChange) => {
        const [locked] = (await listWriter.lock(tx, [list], changeRequest.at)) as [LockedList]
        return recordChange(locked, await work(tx, locked))
      }),

    addHook(hook: ChangeHook): void {
      hooks.push(hook)
    },

    /**
     * Registers a listener that is called once after each change, but not for a retried request.
     * @param onError receives errors that the listener throws; the change stays committed
     */
    listen(listener: ChangeListener, onError: (error: unknown) => void): void {
      listeners.push({ listener, onError })
    }
  }
}
