import { belongingStore } from './accounts/data/queries.ts'
import { loginFailureStore } from './accounts/login/queries.ts'
import { openIdLoginStore } from './accounts/openid/queries.ts'
import { resetStore } from './accounts/passwords/reset-queries.ts'
import { accountStore } from './accounts/queries.ts'
import { sessionStore } from './accounts/sessions/queries.ts'
import { tryStorage } from './accounts/sessions/write-probe.ts'
import { tokenStore } from './accounts/tokens/queries.ts'
import { serverStore } from './cluster/queries.ts'
import type { Config } from './config/config.ts'
import { changeStore } from './lists/changes/change-log.ts'
import { historyStore } from './lists/history/queries.ts'
import { itemStore } from './lists/items/queries.ts'
import { pictureStore } from './lists/pictures/queries.ts'
import { listStore } from './lists/queries.ts'
import { searchStore } from './lists/search/queries.ts'
import { memberStore } from './lists/sharing/queries.ts'
import { shopOrderStore } from './lists/shops/queries.ts'
import { rememberedStore } from './lists/suggestions/queries.ts'
import { mailStore } from './mail/queries.ts'
import { DbSession } from './store/db-session.ts'
import type { Dialect } from './store/dialect.ts'
import type { StoreEvents } from './store/events.ts'
import { schemaReader } from './store/migrations/compatibility.ts'

/**
 * Loads the one driver that is needed. Opens nothing yet, except the embedded database.
 * @throws ConfigError when that cannot be opened
 */
export async function openDialect(config: Config, events: StoreEvents): Promise<Dialect> {
  const { database, limits, causalReads } = config
  switch (database.engine) {
    case 'sqlite': {
      const { sqliteDialect } = await import('./store/drivers/sqlite.ts')
      return sqliteDialect({ database, events, limits })
    }
    case 'mysql': {
      const { mysqlDialect } = await import('./store/drivers/mysql.ts')
      return mysqlDialect({ database, limits, causalReads, events })
    }
    case 'postgres': {
      const { postgresDialect } = await import('./store/drivers/postgres.ts')
      return postgresDialect({ database, limits, causalReads, events })
    }
  }
}

export type Store = ReturnType<typeof storeOn>

export const openStore = async (config: Config, events: StoreEvents): Promise<Store> =>
  storeOn(await openDialect(config, events), config, events)

/** The queries of every table, and `begin`, which starts a session to run them in. */
export function storeOn(
  dialect: Dialect,
  { limits, historyLimitBytes }: Pick<Config, 'limits' | 'historyLimitBytes'>,
  events: StoreEvents
) {
  const sessions = sessionStore()

  return {
    dialect,
    accounts: accountStore,
    belongings: belongingStore,
    items: itemStore(),
    search: searchStore,
    lists: listStore,
    members: memberStore,
    history: historyStore,
    pictures: pictureStore,
    sessions,
    changes: changeStore(historyLimitBytes),
    remembered: rememberedStore,
    shopOrders: shopOrderStore,
    loginFailures: loginFailureStore,
    servers: serverStore,
    tokens: tokenStore,
    openIdLogins: openIdLoginStore,
    resets: resetStore,
    mails: mailStore,
    schema: schemaReader(dialect),

    /** Whether there is room to write, asked by writing. @see tryStorage */
    tryStorage: (db: DbSession): Promise<void> => tryStorage(sessions, db),

    /** A session that gives up after `limitMs`, by default a request's limit. @see DbSession */
    begin: (limitMs: number = limits.requestMs, requestId?: string, writableWithinMs?: number): DbSession =>
      new DbSession(dialect, events, limitMs, requestId, undefined, writableWithinMs),

    /** The same for a job that no request waits for; `job` names it in the log. */
    beginJob: (job: string, limitMs: number = limits.requestMs): DbSession =>
      new DbSession(dialect, events, limitMs, undefined, job)
  }
}
