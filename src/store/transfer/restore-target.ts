// The steps of a restore that concern the database as a whole.

import { randomBytes } from 'node:crypto'
import { getServerHeartbeatTimeoutMs } from '../../config/heartbeat-intervals.ts'
import { CliError } from '../../shared/errors.ts'
import { LEGACY_TABLE_SPECS } from '../adoption/inspection.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'
import { findUnknownMigrations, isUnfinishedRestore, UNFINISHED_RESTORE } from '../migrations/compatibility.ts'
import { loadMigrationFiles } from '../migrations/files.ts'
import {
  applyMigrations,
  assertNoBlockers,
  findAppliedMigrations,
  findRunningServers,
  prepareMigrationTable
} from '../migrations/migrate.ts'
import { countRowsIfTableExists } from './read-rows.ts'
import { describeTables } from './schema.ts'

/**
 * Checks that a restore may empty the database. Read-only.
 * @throws CliError unless the database is unused, or is left from an unfinished restore
 */
export async function assertRestorable(dialect: DatabaseDialect, run: RawSqlRunnerFn): Promise<void> {
  const { engine, migrator } = dialect
  const applied = await findAppliedMigrations(dialect, run)
  const [newer] = findUnknownMigrations(loadMigrationFiles(migrator.folder), applied)
  if (newer) throw new CliError(`a newer release applied ${newer.name} to this database, expects a new database`)
  if (applied.some(isUnfinishedRestore)) return
  await assertNoBlockers(dialect, run)
  for (const { name } of LEGACY_TABLE_SPECS) {
    const count = await countRowsIfTableExists(dialect, run, name)
    if (count === 0) continue
    const remedy = engine === 'sqlite' ? 'set DATA_DIR to a new folder' : 'create a new one, and set DB_HOST to it'
    throw new CliError(
      `the database has ${count} ${name === 'clientes' ? 'account(s)' : 'item(s)'}, expects an empty one: ${remedy}`
    )
  }
  const servers = await findRunningServers(dialect, run)
  if (servers.length > 0) {
    throw new CliError(
      `the database is in use by ${servers.map(({ name }) => name).join(', ')}: stop all web servers (one that died counts for ${getServerHeartbeatTimeoutMs(engine) / 1000} s)`
    )
  }
}

/**
 * Marks the database as unfinished, so that no release serves or migrates it. Needs the migration lock.
 * @throws CliError, see `assertRestorable`
 */
export async function markRestoreUnfinished(dialect: DatabaseDialect, run: RawSqlRunnerFn): Promise<void> {
  await assertRestorable(dialect, run)
  await prepareMigrationTable(dialect, run)
  if ((await findAppliedMigrations(dialect, run)).some(isUnfinishedRestore)) return
  const { version, name } = UNFINISHED_RESTORE
  await run(`insert into schema_migrations (version, name, applied_at) values (${version}, '${name}', ${Date.now()})`)
}

export async function markRestoreFinished(run: RawSqlRunnerFn): Promise<void> {
  await run(`delete from schema_migrations where version = ${UNFINISHED_RESTORE.version}`)
}

/**
 * Drops the application's tables, and creates those of `schemaVersion`. Needs the migration lock.
 * @throws CliError if the database is no longer marked as unfinished
 */
export async function recreateTables(
  dialect: DatabaseDialect,
  run: RawSqlRunnerFn,
  schemaVersion: number
): Promise<void> {
  if (!(await findAppliedMigrations(dialect, run)).some(isUnfinishedRestore)) {
    throw new CliError('another restore has filled the database meanwhile')
  }
  await run(`delete from schema_migrations where version <> ${UNFINISHED_RESTORE.version}`)
  const tables = [...describeTables(Number.POSITIVE_INFINITY), ...describeTables(schemaVersion)]
  for (const name of [...new Set(tables.map(({ name }) => name))].reverse()) await run(`drop table if exists ${name}`)
  const migrations = loadMigrationFiles(dialect.migrator.folder).filter(({ version }) => version <= schemaVersion)
  await applyMigrations(dialect, run, migrations, [])
}

/** Gives the database a new site id, and returns it. */
export async function renewSiteId(run: RawSqlRunnerFn): Promise<string> {
  const siteId = randomBytes(16).toString('hex')
  await run(`update site_identity set site_id = '${siteId}', provisional = 0`)
  return siteId
}
