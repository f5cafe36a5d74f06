import { and, inArray, lt, type SQL } from 'drizzle-orm'
import type { PgColumn, PgTable } from 'drizzle-orm/pg-core'
import { type Db, padded } from './db.ts'
import {
  changes,
  fileFolders,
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

/** Deletes up to `limit` rows whose time column is before `before`; how many it deleted. */
export async function deleteOverdue(db: Db, what: Prunable, before: number, limit: number): Promise<number> {
  const { table, column } = prunable[what]
  const isOverdue = lt(column, before)
  if (what === 'lists') return deleteLists(db, isOverdue, limit)
  return (await db.deleteSome(table, isOverdue, limit)).affectedRows
}

/** Members and links go first: SQLite may give a deleted list's id to the next new list, which would inherit them. */
async function deleteLists(db: Db, isOverdue: SQL, limit: number): Promise<number> {
  const found = await db.select({ id: lists.id }).from(lists).where(isOverdue).limit(limit)
  if (found.length === 0) return 0
  const ids = padded(found.map(({ id }) => id))
  for (const table of [members, invitations]) await db.delete(table).where(inArray(table.listId, ids))
  return (await db.delete(lists).where(and(inArray(lists.id, ids), isOverdue))).affectedRows
}
