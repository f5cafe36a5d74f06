import type { Config } from '../config/config.ts'
import { ConfigError } from '../shared/errors.ts'
import { DbSession } from './db-session.ts'
import type { DatabaseDialect } from './dialect.ts'
import { hasDatabaseFile } from './drivers/sqlite-file.ts'
import type { StoreEventListener } from './events.ts'
import { createSchemaCompatibilityReader } from './migrations/compatibility.ts'

/**
 * Checks that the embedded database was not chosen by mistake, as by running a command without the site's settings.
 * Creates nothing.
 * @throws ConfigError if a new site's environment describes a server, or the file is missing and must not be created
 */
export async function assertDatabaseIntended(config: Config, mayCreate: boolean): Promise<void> {
  const { database, missingHostProblem } = config
  if (database.engine !== 'sqlite') return
  if (missingHostProblem !== undefined) {
    const { hasEmbeddedAccounts } = await import('./drivers/sqlite-attach.ts')
    if (!hasEmbeddedAccounts(database.file)) throw new ConfigError([missingHostProblem])
  }
  if (!mayCreate && !hasDatabaseFile(database.file)) {
    throw new ConfigError([
      `DATA_DIR: there is no database at ${database.file}; run this command with the site's DATA_DIR or DB_HOST, or start a new site first`
    ])
  }
}

/**
 * Loads only the driver of the configured engine and creates its dialect. Opens no connection yet, except to the
 * embedded database.
 * @throws ConfigError if the embedded database cannot be opened
 */
export async function openDialect(config: Config, events: StoreEventListener): Promise<DatabaseDialect> {
  const { database, limits, causalReads } = config
  switch (database.engine) {
    case 'sqlite': {
      const { createSqliteDialect } = await import('./drivers/sqlite-dialect.ts')
      return createSqliteDialect({ database, events, limits })
    }
    case 'mysql': {
      const { createMysqlDialect } = await import('./drivers/mysql-dialect.ts')
      return createMysqlDialect({ database, limits, events })
    }
    case 'postgres': {
      const { createPostgresDialect } = await import('./drivers/postgres-dialect.ts')
      return createPostgresDialect({ database, limits, causalReads, events })
    }
  }
}

/** The connection to the database, without the queries of any table. */
export type Database = ReturnType<typeof createDatabase>

/** Creates the factories for the sessions that queries run in. */
export function createDatabase(dialect: DatabaseDialect, limits: Config['limits'], events: StoreEventListener) {
  return {
    dialect,
    readSchemaVersion: createSchemaCompatibilityReader(dialect),

    /**
     * Creates a database session that times out after `timeoutMs`, by default a request's deadline.
     * @see DbSession
     */
    createSession: (timeoutMs: number = limits.requestMs, requestId?: string, writableWithinMs?: number): DbSession =>
      new DbSession(dialect, events, timeoutMs, requestId, undefined, writableWithinMs),

    /** Creates a database session for a background job. `job` names it in the log. */
    createJobSession: (job: string, timeoutMs: number = limits.requestMs): DbSession =>
      new DbSession(dialect, events, timeoutMs, undefined, job)
  }
}
