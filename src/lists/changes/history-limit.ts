import { and, eq, gt, min, sum } from 'drizzle-orm'
import { newKey } from '../../shared/crypto.ts'
import type { Db } from '../../store/db.ts'
import { CalledOff } from '../../store/errors.ts'
import { type ChangeKind, historyUsage } from '../../store/tables.ts'
import { GUEST } from '../access.ts'

export const USAGE_WINDOW_MS = 24 * 60 * 60_000

/** What a change takes up besides its detail: the other columns and the indexes. */
const ROW_BYTES = 250
/** A server records and checks an account's usage after this many bytes, so that an ordinary write costs no statement. */
const STEP_BYTES = 128 * 1024
/** Accounts whose unrecorded bytes a server remembers. Beyond that it forgets those that wrote least recently. */
const MAX_ACCOUNTS = 20_000

/** These stop at the limit. Edits, ticks and deletions go on up to twice as much, so that a list stays usable. */
const GROWING: readonly ChangeKind[] = ['add', 'copy', 'move', 'make', 'picture', 'undo']

/** The account has written as much history as it may in a day. */
export class HistoryLimitReached extends CalledOff {
  readonly retryAfterSeconds: number

  constructor(retryAfterSeconds: number) {
    super(undefined)
    this.retryAfterSeconds = retryAfterSeconds
  }
}

interface Write {
  actorId: number
  /** The owner of the list. The guests of all lists of an owner share one allowance, apart from the owner's. */
  ownerId: number
  kind: ChangeKind
  /** The size of the change's detail. */
  bytes: number
  at: number
}

/**
 * Returns a function that counts a change, in its transaction, against the daily limit of whoever makes it. It throws
 * HistoryLimitReached if earlier changes have used the limit up, so a single change is never too large. A limit of 0 is none.
 */
export function historyLimit(limitBytes: number): (tx: Db, write: Write) => Promise<void> {
  const unrecorded = new Map<string, number>()

  const remember = (subject: string, bytes: number): void => {
    unrecorded.delete(subject)
    unrecorded.set(subject, bytes)
    if (unrecorded.size > MAX_ACCOUNTS) unrecorded.delete(unrecorded.keys().next().value as string)
  }

  return async (tx, { actorId, ownerId, kind, bytes: ownBytes, at }) => {
    if (limitBytes === 0) return
    const [accountId, isGuest] = actorId === GUEST ? [ownerId, 1] : [actorId, 0]
    const subject = `${accountId} ${isGuest}`
    const bytes = (unrecorded.get(subject) ?? 0) + ownBytes + ROW_BYTES
    if (bytes < STEP_BYTES) return remember(subject, bytes)
    const isOfSubject = and(eq(historyUsage.accountId, accountId), eq(historyUsage.isGuest, isGuest))
    const [used] = await tx
      .select({ bytes: sum(historyUsage.bytes).mapWith(Number), since: min(historyUsage.at).mapWith(Number) })
      .from(historyUsage)
      .where(and(isOfSubject, gt(historyUsage.at, at - USAGE_WINDOW_MS)))
    if (used && used.bytes >= (GROWING.includes(kind) ? limitBytes : 2 * limitBytes)) {
      throw new HistoryLimitReached(Math.ceil((used.since + USAGE_WINDOW_MS - at) / 1000))
    }
    unrecorded.delete(subject)
    await tx.insert(historyUsage).values({ accountId, id: newKey(), isGuest, bytes, at })
  }
}
