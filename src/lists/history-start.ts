// Sharing a list does not share its past. See `ListRef.historyStart`.

import { and, eq, gte, like, max, type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import type { Db } from '../store/db.ts'
import { changes, lists, members } from '../store/tables.ts'

type AccountId = typeof lists.ownerId | typeof members.accountId

/**
 * Builds the SQL for a stored start, or else the version at which the account last joined the current row of `lists`:
 * release 1.4 stores no start. Without such a change, the account made the list, or all before it has been pruned too.
 */
function orLatestJoin(db: Db, stored: SQL, accountId: AccountId): SQL<number> {
  // `lower` changes nothing, but SQLite compiles a statement again on every run if a pattern is a bare parameter.
  const isJoin = and(eq(changes.kind, 'member'), like(changes.detail, sql`lower(${'%"before":null%'})`))
  const latestJoin = db
    .select({ version: max(changes.version) })
    .from(changes)
    .where(and(eq(changes.listId, lists.id), eq(changes.accountId, accountId), isJoin))
  return sql`coalesce(${stored}, ${latestJoin}, 0)`.mapWith(Number)
}

const storedOwnerStartSql = sql`case
  when ${lists.firstOf} is not null then 0
  when ${lists.historyOwnerId} = ${lists.ownerId} then ${lists.ownerHistoryStart}
end`

/** Builds the SQL for the `historyStart` of the owner of the current row of `lists`. */
export const selectOwnerHistoryStart = (db: Db): SQL<number> => orLatestJoin(db, storedOwnerStartSql, lists.ownerId)

/** Builds the SQL for the `historyStart` of the current row of `members`, which must be joined with `lists`. */
export const selectMemberHistoryStart = (db: Db): SQL<number> =>
  orLatestJoin(db, sql`${members.historyStart}`, members.accountId)

/** Builds a subquery for the time of a list's earliest change from `historyStart` on. */
export const selectHistoryStartTime = (db: Db, listId: number, historyStart: number): SQLWrapper =>
  db
    .select({ at: changes.at })
    .from(changes)
    .where(and(eq(changes.listId, listId), gte(changes.version, historyStart)))
    .orderBy(changes.version)
    .limit(1)
