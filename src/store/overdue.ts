import { lt } from 'drizzle-orm'
import type { PgColumn, PgTable } from 'drizzle-orm/pg-core'
import type { Db } from './db.ts'
import {
  changes,
  fileFolders,
  lists,
  loginFailures,
  mails,
  passwordResets,
  servers,
  sessions,
  tokens
} from './tables.ts'

/** What is of no more use after a while, and the column that says when. */
const prunable = {
  sessions: { table: sessions, column: sessions.expiresAt },
  changes: { table: changes, column: changes.at },
  /** Those that are on the way out. */
  lists: { table: lists, column: lists.removedAt },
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
  return (await db.deleteSome(table, lt(column, before), limit)).affectedRows
}
