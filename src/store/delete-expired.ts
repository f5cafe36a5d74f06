import { and, asc, inArray, lt, lte, type SQL } from 'drizzle-orm'
import type { PgColumn, PgTable } from 'drizzle-orm/pg-core'
import { byteLength, findBatch } from './batches.ts'
import { type Db, padded } from './db.ts'
import {
  changes,
  fileFolders,
  historyUsage,
  invitations,
  lists,
  loginFailures,
  mails,
  members,
  passwordResets,
  servers,
  sessions,
  tokens
} from './tables.ts'

/** The tables whose rows expire, each with the column that dates a row. */
const prunable = {
  sessions: { table: sessions, column: sessions.expiresAt },
  changes: { table: changes, column: changes.at },
  historyUsage: { table: historyUsage, column: historyUsage.at },
  lists: { table: lists, column: lists.removedAt },
  invitations: { table: invitations, column: invitations.expiresAt },
  loginFailures: { table: loginFailures, column: loginFailures.failedAt },
  servers: { table: servers, column: servers.seenAt },
  fileFolders: { table: fileFolders, column: fileFolders.seenAt },
  tokens: { table: tokens, column: tokens.forgetAt },
  passwordResets: { table: passwordResets, column: passwordResets.expiresAt },
  mails: { table: mails, column: mails.dueAt }
} satisfies Record<string, { table: PgTable; column: PgColumn }>

export type Prunable = keyof typeof prunable

interface Deletion {
  count: number
  /** Whether overdue rows may be left. */
  hasMore: boolean
}

/** Deletes up to `limit` rows whose time column is before `before`. */
export async function deleteOverdue(db: Db, what: Prunable, before: number, limit: number): Promise<Deletion> {
  const { table, column } = prunable[what]
  const isOverdue = lt(column, before)
  if (what === 'changes') return deleteChanges(db, isOverdue, limit)
  const count =
    what === 'lists'
      ? await deleteLists(db, isOverdue, limit)
      : (await db.deleteSome(table, isOverdue, limit)).affectedRows
  return { count, hasMore: count === limit }
}

/** Large changes go in smaller batches: a cluster replicates every deleted byte. */
async function deleteChanges(db: Db, isOverdue: SQL, maxRows: number): Promise<Deletion> {
  const sizes = { at: changes.at, bytes: byteLength(changes.detail) }
  const { rows, hasMore } = await findBatch(
    limit => db.select(sizes).from(changes).where(isOverdue).orderBy(asc(changes.at)).limit(limit),
    maxRows
  )
  const last = rows.at(-1)
  if (!last) return { count: 0, hasMore: false }
  return { count: (await db.deleteSome(changes, lte(changes.at, last.at), rows.length)).affectedRows, hasMore }
}

/** Members and links go first: SQLite may give a deleted list's id to the next new list, which would inherit them. */
async function deleteLists(db: Db, isOverdue: SQL, limit: number): Promise<number> {
  const found = await db.select({ id: lists.id }).from(lists).where(isOverdue).limit(limit)
  if (found.length === 0) return 0
  const ids = padded(found.map(({ id }) => id))
  for (const table of [members, invitations]) await db.delete(table).where(inArray(table.listId, ids))
  return (await db.delete(lists).where(and(inArray(lists.id, ids), isOverdue))).affectedRows
}
