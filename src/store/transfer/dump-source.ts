// What a dump needs to know about the database as a whole.

import { type DatabaseConfig, describeDatabase } from '../../config/database-url.ts'
import { CliError } from '../../shared/errors.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'
import { findUnknownMigrations, isUnfinishedRestore, UNFINISHED_RESTORE_PROBLEM } from '../migrations/compatibility.ts'
import { loadMigrationFiles } from '../migrations/files.ts'
import { findAppliedMigrations } from '../migrations/migrate.ts'
import { countRowsIfTableExists } from './read-rows.ts'
import type { TableSchema } from './schema.ts'

/** An empty database is most likely not the site's, and its backup would pass for a good one. */
export const noAccountsError = (database: DatabaseConfig): CliError =>
  new CliError(`${describeDatabase(database)} has no accounts: run this command with the site's DATA_DIR or DB_HOST`)

/**
 * Returns the schema's version, which may be older than this release's.
 * @throws CliError if the database has no accounts, or this release cannot tell which tables and columns hold the site
 */
export async function readDumpableSchemaVersion(
  dialect: DatabaseDialect,
  run: RawSqlRunnerFn,
  database: DatabaseConfig
): Promise<number> {
  const applied = await findAppliedMigrations(dialect, run)
  if (applied.some(isUnfinishedRestore)) throw new CliError(UNFINISHED_RESTORE_PROBLEM)
  const [newer] = findUnknownMigrations(loadMigrationFiles(dialect.migrator.folder), applied)
  if (newer) throw new CliError(`a newer release applied ${newer.name} to this database: dump it with that release`)
  if ((await countRowsIfTableExists(dialect, run, 'clientes')) === 0) throw noAccountsError(database)
  const latest = applied.at(-1)
  if (!latest)
    throw new CliError(`${describeDatabase(database)} was never migrated: check DB_HOST, or run carrinho migrate first`)
  return latest.version
}

/** Returns null if the schema is older than site ids. */
export async function findSiteId({ migrator }: DatabaseDialect, run: RawSqlRunnerFn): Promise<string | null> {
  if ((await migrator.listColumns(run, 'site_identity')).length === 0) return null
  const [row] = await run('select site_id from site_identity')
  return row ? String(row[0]) : null
}

/** Lists the columns that no migration created, as in `clientes.telefone`. */
export async function listUnknownColumns(
  { migrator }: DatabaseDialect,
  run: RawSqlRunnerFn,
  tables: TableSchema[]
): Promise<string[]> {
  const unknown: string[] = []
  for (const { name, columns } of tables) {
    for (const column of await migrator.listColumns(run, name)) {
      if (!columns.includes(column.toLowerCase())) unknown.push(`${name}.${column}`)
    }
  }
  return unknown
}
