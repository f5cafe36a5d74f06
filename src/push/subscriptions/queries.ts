import {
  aliasedTable,
  and,
  count,
  eq,
  exists,
  gt,
  inArray,
  isNull,
  lt,
  not,
  notExists,
  or,
  type SQL,
  sql
} from 'drizzle-orm'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import {
  gonePushSubscriptions,
  mutedLists,
  pushKeys,
  pushMessages,
  pushSubscriptions,
  sessions,
  tokens
} from '../../store/tables.ts'
import { hasInvalidHost } from './invalid-endpoints.ts'
import type { BrowserSubscription } from './schema.ts'

export type SubscriptionRow = typeof pushSubscriptions.$inferSelect
export type SubscriptionRef = Pick<SubscriptionRow, 'accountId' | 'id'>
export type VapidKeys = Omit<typeof pushKeys.$inferSelect, 'id'>
type MutedList = typeof mutedLists.$inferSelect

const KEY_ROW_ID = 1
/** Bounds the queue of a device whose push service is down. */
const MAX_WAITING_MESSAGES = 50

const { accountId: subscriber, credential } = pushSubscriptions
const matchesRef = ({ accountId, id }: SubscriptionRef) => and(eq(subscriber, accountId), eq(pushSubscriptions.id, id))
const matchesMute = ({ accountId, listId }: MutedList) =>
  and(eq(mutedLists.accountId, accountId), eq(mutedLists.listId, listId))
/** The keys are part of a device's identity, because its endpoint is known to others, such as the push service. */
const matchesDevice = ({ endpoint, p256dh, auth }: BrowserSubscription | typeof pushSubscriptions) =>
  and(eq(pushSubscriptions.auth, auth), eq(pushSubscriptions.p256dh, p256dh), eq(pushSubscriptions.endpoint, endpoint))
const computeDeviceDigest = ({ endpoint, p256dh, auth }: BrowserSubscription) =>
  computeSha256Digest(endpoint, p256dh, auth)

/**
 * Builds the condition that no other account has subscribed the same device since. Subscribing deletes the earlier rows,
 * but not those of a concurrent request.
 */
function isLatestSql(db: Db): SQL {
  const { createdAt } = pushSubscriptions
  const other = aliasedTable(pushSubscriptions, 'other')
  const isNewer = or(
    gt(other.createdAt, createdAt),
    and(eq(other.createdAt, createdAt), gt(other.accountId, subscriber))
  )
  return notExists(
    db
      .select({ id: other.id })
      .from(other)
      .where(and(matchesDevice(other), isNewer))
  )
}

/**
 * Builds the condition that a subscription is its device's latest, and that its session or token is still valid. So every
 * way of ending one ends its subscriptions.
 */
function isLiveSql(db: Db, now: number): SQL {
  const session = db
    .select({ id: sessions.idHash })
    .from(sessions)
    .where(and(eq(sessions.idHash, credential), gt(sessions.expiresAt, now)))
  const isValidToken = and(isNull(tokens.revokedAt), or(isNull(tokens.expiresAt), gt(tokens.expiresAt, now)))
  const token = db
    .select({ id: tokens.id })
    .from(tokens)
    .where(and(eq(tokens.id, credential), isValidToken))
  return sql`((${exists(session)} or ${exists(token)}) and ${isLatestSql(db)})`
}

/** Queries on `push_keys`, `push_subscriptions`, `gone_push_subscriptions` and `muted_lists`. */
export const pushSubscriptionQueries = {
  async findKeys(db: Db): Promise<VapidKeys | undefined> {
    const { id, publicKey, privateKey } = pushKeys
    const [keys] = await db.select({ publicKey, privateKey }).from(pushKeys).where(eq(id, KEY_ROW_ID))
    return keys
  },

  /** Stores the site's keys, unless it has some. */
  async addKeys(db: Db, keys: VapidKeys): Promise<void> {
    await db.insertIfAbsent(pushKeys, { id: KEY_ROW_ID, ...keys })
  },

  hasAny: async (db: Db): Promise<boolean> =>
    (await db.select({ id: pushSubscriptions.id }).from(pushSubscriptions).limit(1)).length > 0,

  async findLive(db: Db, ref: SubscriptionRef, now: number): Promise<SubscriptionRow | undefined> {
    const [found] = await db
      .select()
      .from(pushSubscriptions)
      .where(and(matchesRef(ref), isLiveSql(db, now)))
    return found
  },

  /** Lists an account's subscriptions, including those that have ended. */
  listByAccount: async (db: Db, accountId: number): Promise<SubscriptionRow[]> =>
    db.select().from(pushSubscriptions).where(eq(subscriber, accountId)),

  /** Lists all accounts' subscriptions with this endpoint and these keys, including those that have ended. */
  listByDevice: async (db: Db, device: BrowserSubscription): Promise<SubscriptionRef[]> =>
    db.select({ accountId: subscriber, id: pushSubscriptions.id }).from(pushSubscriptions).where(matchesDevice(device)),

  /**
   * Lists the live subscriptions of those accounts that have not muted the list, except those with a full queue or a host
   * at `.invalid`.
   */
  async listRecipients(db: Db, listId: number, accountIds: readonly number[], now: number): Promise<SubscriptionRef[]> {
    if (accountIds.length === 0) return []
    const mute = db
      .select({ listId: mutedLists.listId })
      .from(mutedLists)
      .where(and(eq(mutedLists.accountId, subscriber), eq(mutedLists.listId, listId)))
    const waiting = db
      .select({ n: count() })
      .from(pushMessages)
      .where(eq(pushMessages.subscriptionId, pushSubscriptions.id))
    const hasRoom = lt(sql`${waiting}`, MAX_WAITING_MESSAGES)
    const found = await db
      .select({ accountId: subscriber, id: pushSubscriptions.id, endpoint: pushSubscriptions.endpoint })
      .from(pushSubscriptions)
      .where(
        and(inArray(subscriber, padSqlParamsToPowerOfTwo(accountIds)), isLiveSql(db, now), notExists(mute), hasRoom)
      )
    return found.filter(({ endpoint }) => !hasInvalidHost(endpoint))
  },

  async add(tx: Db, subscription: SubscriptionRow): Promise<void> {
    await tx.insert(pushSubscriptions).values(subscription)
  },

  async setCredential(db: Db, ref: SubscriptionRef, value: string): Promise<void> {
    await db.update(pushSubscriptions).set({ credential: value }).where(matchesRef(ref))
  },

  async remove(db: Db, ref: SubscriptionRef): Promise<void> {
    await db.delete(pushSubscriptions).where(matchesRef(ref))
  },

  async removeByCredential(db: Db, accountId: number, value: string): Promise<void> {
    await db.delete(pushSubscriptions).where(and(eq(subscriber, accountId), eq(credential, value)))
  },

  /** Deletes up to `limit` subscriptions that have ended, of one account or of all, and returns their number. */
  async removeEnded(db: Db, now: number, limit: number, accountId?: number): Promise<number> {
    const isEnded = not(isLiveSql(db, now))
    const condition = accountId === undefined ? isEnded : sql`${eq(subscriber, accountId)} and ${isEnded}`
    return (await db.deleteWithLimit(pushSubscriptions, condition, limit)).affectedRows
  },

  async recordGone(db: Db, device: BrowserSubscription, goneAt: number): Promise<void> {
    await db.insertIfAbsent(gonePushSubscriptions, { digest: computeDeviceDigest(device), goneAt })
  },

  async isGone(db: Db, device: BrowserSubscription): Promise<boolean> {
    const matchesDigest = eq(gonePushSubscriptions.digest, computeDeviceDigest(device))
    return (await db.select().from(gonePushSubscriptions).where(matchesDigest)).length > 0
  },

  isMuted: async (db: Db, mute: MutedList): Promise<boolean> =>
    (await db.select().from(mutedLists).where(matchesMute(mute))).length > 0,

  async setMuted(db: Db, mute: MutedList, isMuted: boolean): Promise<void> {
    if (isMuted) await db.insertIfAbsent(mutedLists, mute)
    else await db.delete(mutedLists).where(matchesMute(mute))
  }
}
