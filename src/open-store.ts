import { createAccountQueries } from './accounts/store.ts'
import { webServerQueries } from './cluster/queries.ts'
import type { Config } from './config/config.ts'
import { createListDomainQueries } from './lists/store.ts'
import { mailQueueQueries } from './mail/queries.ts'
import { PUSH_QUERIES } from './push/store.ts'
import { assertDatabaseIntended, createDatabase, openDialect } from './store/database.ts'
import type { DatabaseDialect } from './store/dialect.ts'
import type { StoreEventListener } from './store/events.ts'

/** The database with the queries of every layer. A lower layer declares the part that it needs, such as `ListStore`. */
export type Store = ReturnType<typeof createStore>

/**
 * Creates the store for the configured database. A missing embedded database is created only with `mayCreate`.
 * @throws ConfigError if the embedded database is not the intended one, or cannot be opened
 */
export async function openStore(
  config: Config,
  events: StoreEventListener,
  { mayCreate = false }: { mayCreate?: boolean } = {}
): Promise<Store> {
  await assertDatabaseIntended(config, mayCreate)
  return createStore(await openDialect(config, events), config, events)
}

/** Creates the store on a dialect that is already open. */
export function createStore(
  dialect: DatabaseDialect,
  { limits, historyLimitBytes }: Pick<Config, 'limits' | 'historyLimitBytes'>,
  events: StoreEventListener
) {
  return {
    ...createDatabase(dialect, limits, events),
    ...createListDomainQueries(historyLimitBytes),
    ...createAccountQueries(),
    ...PUSH_QUERIES,
    servers: webServerQueries,
    mails: mailQueueQueries
  }
}
