import { accountDataQueries } from './accounts/data/queries.ts'
import { loginFailureQueries } from './accounts/login/queries.ts'
import { openIdLoginQueries } from './accounts/openid/queries.ts'
import { resetQueries } from './accounts/passwords/reset-queries.ts'
import { accountQueries } from './accounts/queries.ts'
import { createSessionQueries } from './accounts/sessions/queries.ts'
import { probeDatabaseWrite } from './accounts/sessions/write-probe.ts'
import { tokenQueries } from './accounts/tokens/queries.ts'
import { serverQueries } from './cluster/queries.ts'
import type { Config } from './config/config.ts'
import { changeQueries } from './lists/changes/change-log.ts'
import { historyQueries } from './lists/history/queries.ts'
import { itemQueries } from './lists/items/queries.ts'
import { pictureQueries } from './lists/pictures/queries.ts'
import { listQueries } from './lists/queries.ts'
import { searchQueries } from './lists/search/queries.ts'
import { memberQueries } from './lists/sharing/queries.ts'
import { shopOrderQueries } from './lists/shops/queries.ts'
import { suggestionQueries } from './lists/suggestions/queries.ts'
import { mailQueries } from './mail/queries.ts'
import { DbSession } from './store/db-session.ts'
import type { Dialect } from './store/dialect.ts'
import type { StoreEvents } from './store/events.ts'
import { createSchemaStatusReader } from './store/migrations/compatibility.ts'

/**
 * Loads only the driver of the configured engine and creates its dialect. Opens no connection yet, except to the
 * embedded database.
 * @throws ConfigError if the embedded database cannot be opened
 */
export async function openDialect(config: Config, events: StoreEvents): Promise<Dialect> {
  const { database, limits, causalReads } = config
  switch (database.engine) {
    case 'sqlite': {
      const { createSqliteDialect } = await import('./store/drivers/sqlite.ts')
      return createSqliteDialect({ database, events, limits })
    }
    case 'mysql': {
      const { createMysqlDialect } = await import('./store/drivers/mysql.ts')
      return createMysqlDialect({ database, limits, causalReads, events })
    }
    case 'postgres': {
      const { createPostgresDialect } = await import('./store/drivers/postgres.ts')
      return createPostgresDialect({ database, limits, causalReads, events })
    }
  }
}

export type Store = ReturnType<typeof createStore>

export const openStore = async (config: Config, events: StoreEvents): Promise<Store> =>
  createStore(await openDialect(config, events), config, events)

/** Creates the database layer: the queries of every table, and the factories for the sessions that they run in. */
export function createStore(
  dialect: Dialect,
  { limits, historyLimitBytes }: Pick<Config, 'limits' | 'historyLimitBytes'>,
  events: StoreEvents
) {
  const sessions = createSessionQueries()

  return {
    dialect,
    accounts: accountQueries,
    accountData: accountDataQueries,
    items: itemQueries(),
    search: searchQueries,
    lists: listQueries,
    members: memberQueries,
    history: historyQueries,
    pictures: pictureQueries,
    sessions,
    changes: changeQueries(historyLimitBytes),
    suggestions: suggestionQueries,
    shopOrders: shopOrderQueries,
    loginFailures: loginFailureQueries,
    servers: serverQueries,
    tokens: tokenQueries,
    openIdLogins: openIdLoginQueries,
    resets: resetQueries,
    mails: mailQueries,
    readSchemaVersion: createSchemaStatusReader(dialect),

    /** Checks whether the database accepts writes, by making one. */
    probeWrite: (db: DbSession): Promise<void> => probeDatabaseWrite(sessions, db),

    /** Creates a database session that times out after `timeoutMs`, by default a request's deadline. @see DbSession */
    createSession: (timeoutMs: number = limits.requestMs, requestId?: string, writableWithinMs?: number): DbSession =>
      new DbSession(dialect, events, timeoutMs, requestId, undefined, writableWithinMs),

    /** Creates a database session for a background job. `job` names it in the log. */
    createJobSession: (job: string, timeoutMs: number = limits.requestMs): DbSession =>
      new DbSession(dialect, events, timeoutMs, undefined, job)
  }
}
