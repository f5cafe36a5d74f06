import { and, asc, inArray, lt, lte, type SQL } from 'drizzle-orm'
import type { PgColumn, PgTable } from 'drizzle-orm/pg-core'
import { byteLengthSql, selectSizeLimitedBatch } from './batches.ts'
import { type Db, padSqlParamsToPowerOfTwo } from './db.ts'
import {
  aisleCorrections,
  aisleLayouts,
  changes,
  cookedDishes,
  cupboardChoices,
  directInvitations,
  fileFolders,
  gonePushSubscriptions,
  hiddenSuggestions,
  historyUsage,
  invitations,
  lastPrices,
  lists,
  loginFailures,
  mails,
  members,
  mutedLists,
  passwordResets,
  priceBases,
  purchaseCursors,
  purchases,
  pushCursors,
  pushMessages,
  recipes,
  revokedSessions,
  servers,
  sessions,
  todoIdentities,
  tokens,
  tripPayments
} from './tables.ts'

/** The tables whose rows expire, each with the timestamp column that decides when. */
const PRUNABLE_TABLES = {
  sessions: { table: sessions, column: sessions.expiresAt },
  revokedSessions: { table: revokedSessions, column: revokedSessions.expiresAt },
  changes: { table: changes, column: changes.at },
  historyUsage: { table: historyUsage, column: historyUsage.at },
  hiddenSuggestions: { table: hiddenSuggestions, column: hiddenSuggestions.boughtAt },
  purchases: { table: purchases, column: purchases.boughtAt },
  tripPayments: { table: tripPayments, column: tripPayments.boughtAt },
  lists: { table: lists, column: lists.removedAt },
  invitations: { table: invitations, column: invitations.expiresAt },
  directInvitations: { table: directInvitations, column: directInvitations.expiresAt },
  loginFailures: { table: loginFailures, column: loginFailures.failedAt },
  servers: { table: servers, column: servers.seenAt },
  fileFolders: { table: fileFolders, column: fileFolders.seenAt },
  tokens: { table: tokens, column: tokens.forgetAt },
  passwordResets: { table: passwordResets, column: passwordResets.expiresAt },
  mails: { table: mails, column: mails.dueAt },
  pushMessages: { table: pushMessages, column: pushMessages.dueAt },
  gonePushSubscriptions: { table: gonePushSubscriptions, column: gonePushSubscriptions.goneAt }
} satisfies Record<string, { table: PgTable; column: PgColumn }>

export type PrunableTableName = keyof typeof PRUNABLE_TABLES

interface DeleteResult {
  count: number
  /** Whether expired rows may remain. */
  hasMore: boolean
}

/** Deletes up to `limit` rows whose time column is before `before`. */
export async function deleteExpiredRows(
  db: Db,
  name: PrunableTableName,
  before: number,
  limit: number
): Promise<DeleteResult> {
  const { table, column } = PRUNABLE_TABLES[name]
  const isExpired = lt(column, before)
  if (name === 'changes') return deleteChanges(db, isExpired, limit)
  const count =
    name === 'lists'
      ? await deleteLists(db, isExpired, limit)
      : (await db.deleteWithLimit(table, isExpired, limit)).affectedRows
  return { count, hasMore: count === limit }
}

/** Deletes expired changes in a batch limited by size, because a cluster replicates every deleted byte. */
async function deleteChanges(db: Db, isExpired: SQL, maxRows: number): Promise<DeleteResult> {
  const sizes = { at: changes.at, bytes: byteLengthSql(changes.detail) }
  const { rows, hasMore } = await selectSizeLimitedBatch(
    limit => db.select(sizes).from(changes).where(isExpired).orderBy(asc(changes.at)).limit(limit),
    maxRows
  )
  const last = rows.at(-1)
  if (!last) return { count: 0, hasMore: false }
  return { count: (await db.deleteWithLimit(changes, lte(changes.at, last.at), rows.length)).affectedRows, hasMore }
}

/**
 * Deletes the lists' other rows first: SQLite may give a deleted list's id to the next new list, which would inherit
 * them.
 */
async function deleteLists(db: Db, isExpired: SQL, limit: number): Promise<number> {
  const found = await db.select({ id: lists.id }).from(lists).where(isExpired).limit(limit)
  if (found.length === 0) return 0
  const ids = padSqlParamsToPowerOfTwo(found.map(({ id }) => id))
  for (const table of [
    members,
    invitations,
    directInvitations,
    aisleCorrections,
    aisleLayouts,
    recipes,
    todoIdentities,
    lastPrices,
    priceBases,
    hiddenSuggestions,
    purchases,
    purchaseCursors,
    tripPayments,
    cookedDishes,
    cupboardChoices,
    mutedLists,
    pushCursors
  ])
    await db.delete(table).where(inArray(table.listId, ids))
  return (await db.delete(lists).where(and(inArray(lists.id, ids), isExpired))).affectedRows
}
