import { createAccountQueries } from './accounts/store.ts'
import { serverQueries } from './cluster/queries.ts'
import type { Config } from './config/config.ts'
import { createListQueries } from './lists/store.ts'
import { mailQueries } from './mail/queries.ts'
import { createDatabase, openDialect } from './store/database.ts'
import type { Dialect } from './store/dialect.ts'
import type { StoreEvents } from './store/events.ts'

/** The database with the queries of every layer. A lower layer declares the part that it needs, such as `ListStore`. */
export type Store = ReturnType<typeof createStore>

/**
 * Creates the store for the configured database.
 * @throws ConfigError if the embedded database cannot be opened
 */
export const openStore = async (config: Config, events: StoreEvents): Promise<Store> =>
  createStore(await openDialect(config, events), config, events)

/** Creates the store on a dialect that is already open. */
export function createStore(
  dialect: Dialect,
  { limits, historyLimitBytes }: Pick<Config, 'limits' | 'historyLimitBytes'>,
  events: StoreEvents
) {
  return {
    ...createDatabase(dialect, limits, events),
    ...createListQueries(historyLimitBytes),
    ...createAccountQueries(),
    servers: serverQueries,
    mails: mailQueries
  }
}
