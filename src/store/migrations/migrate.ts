import { getServerHeartbeatTimeoutMs } from '../../config/heartbeat-intervals.ts'
import { CliError } from '../../shared/errors.ts'
import { isReleaseAtLeast, RELEASE_VERSION } from '../../shared/release.ts'
import { type AccountAdoptionReport, assignEmailLoginKeys } from '../adoption/adopt.ts'
import type { SchemaInspection, SchemaRepair } from '../adoption/inspection.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'
import {
  type AppliedMigration,
  evaluateSchemaCompatibility,
  explainUnusableSchema,
  findPendingMigrations,
  findUnknownMigrations
} from './compatibility.ts'
import { loadMigrationFiles, type Migration } from './files.ts'
import { repairStuckListVersions } from './stuck-lists.ts'

interface DeferredMigration {
  name: string
  serves: string
  /** The running servers that are too old for this migration, as in `web01 (0.1.0)`. */
  servers: string[]
}

export interface MigrationReport extends AccountAdoptionReport {
  /** Descriptions of the schema problems that were repaired, before or after the migrations. */
  repaired: string[]
  applied: string[]
  /** The number of lists whose version counter was repaired. They had rejected every change. */
  repairedLists: number
  /** Contract migrations left for a later run, because servers of older releases were seen recently. */
  deferred: DeferredMigration[]
  /** Migrations applied by a newer release that are compatible with this one. */
  newer: string[]
  version: number
}

/**
 * Brings the schema up to date, repairs pre-existing tables, and adopts accounts that were inserted into `clientes` by
 * other means. Drops nothing that a recently seen server still needs. Safe to run concurrently, and again after an
 * interruption.
 * @param report receives messages about waiting for the lock
 * @throws the database's error; `CliError`, with nothing changed, when the schema is too new for this release or needs a
 * manual fix first, or a running server is too old for it
 */
export async function migrate(
  dialect: DatabaseDialect,
  report: (line: string) => void = () => {}
): Promise<MigrationReport> {
  const { migrator } = dialect
  const known = loadMigrationFiles(migrator.folder)
  // Checked before locking, because the lock creates a table on some engines.
  await migrator.withConnection(run => assertNoBlockers(dialect, run))
  return migrator.withMigrationLock(report, async run => {
    const applied = await findAppliedMigrations(dialect, run)
    const problem = explainUnusableSchema(known, applied)
    if (problem !== undefined) throw new CliError(problem)
    await assertNoOutdatedServers(dialect, run, findPendingMigrations(known, applied))
    await prepareMigrationTable(dialect, run)
    return migrateUnderLock(dialect, run)
  })
}

/** Does the work of `migrate` for a caller that holds the migration lock, and knows that the schema is usable. */
export async function migrateUnderLock(dialect: DatabaseDialect, run: RawSqlRunnerFn): Promise<MigrationReport> {
  const known = loadMigrationFiles(dialect.migrator.folder)
  const alreadyApplied = await findAppliedMigrations(dialect, run)
  const newer = findUnknownMigrations(known, alreadyApplied).map(({ name }) => name)
  // If a newer release has migrated, repairs and login keys are left to it: its rules may differ.
  const isNewestRelease = newer.length === 0
  const repaired = isNewestRelease ? await applyRepairs(dialect, run) : []
  const { applied, deferred } = await applyMigrations(dialect, run, known, alreadyApplied)
  // Rerunning an interrupted migration may have altered what its first run created.
  if (isNewestRelease && applied.length > 0) repaired.push(...(await applyRepairs(dialect, run)))
  const adoption = isNewestRelease
    ? await assignEmailLoginKeys(dialect, run)
    : { adopted: 0, rekeyed: 0, idsWithoutKey: [] }
  const repairedLists = isNewestRelease ? await repairStuckListVersions(dialect, run) : 0
  const { found: version } = evaluateSchemaCompatibility(known, await findAppliedMigrations(dialect, run))
  return { repaired, applied, repairedLists, deferred, newer, version, ...adoption }
}

/**
 * Creates the tables of an embedded database that has none yet. This is safe, as no server of another release can be
 * using it.
 */
export async function migrateIfEmptySqlite(dialect: DatabaseDialect): Promise<void> {
  if (dialect.engine !== 'sqlite') return
  const tables = await dialect.migrator.withConnection(run => run('select name from sqlite_master limit 1'))
  if (tables.length === 0) await migrate(dialect)
}

/** Creates or upgrades the table of applied migrations. */
export async function prepareMigrationTable({ migrator }: DatabaseDialect, run: RawSqlRunnerFn): Promise<void> {
  await run(
    'create table if not exists schema_migrations (version integer not null primary key, name varchar(100) not null, applied_at bigint not null, serves varchar(64) null)'
  )
  if (!(await migrator.listColumns(run, 'schema_migrations')).includes('serves')) {
    await run('alter table schema_migrations add column serves varchar(64) null')
  }
}

/** Returns the migrations applied so far, by any release, in order. Read-only. */
export async function findAppliedMigrations(
  { migrator }: DatabaseDialect,
  run: RawSqlRunnerFn
): Promise<AppliedMigration[]> {
  const columns = await migrator.listColumns(run, 'schema_migrations')
  // Another application's table of this name has no such column.
  if (!columns.includes('name')) return []
  const servesSql = columns.includes('serves') ? 'serves' : 'null'
  const rows = await run(`select version, name, ${servesSql} from schema_migrations order by version`)
  return rows.map(([version, name, serves]) => ({
    version: Number(version),
    name: String(name),
    serves: serves === null ? null : String(serves)
  }))
}

/**
 * Applies the pending migrations in order, and skips contract steps that running servers are too old for. No later step depends on
 * those, as its release also serves without them.
 */
export async function applyMigrations(
  dialect: DatabaseDialect,
  run: RawSqlRunnerFn,
  known: readonly Migration[],
  alreadyApplied: readonly AppliedMigration[]
): Promise<Pick<MigrationReport, 'applied' | 'deferred'>> {
  const applied: string[] = []
  const deferred: DeferredMigration[] = []
  for (const { version, name, kind, serves, statements } of known) {
    const servesSql = serves === null ? 'null' : `'${serves}'`
    const existing = alreadyApplied.find(other => other.version === version)
    if (existing) {
      // Corrects a row that was written before `serves` existed, or by a release with a wrong value.
      if (existing.serves !== serves)
        await run(`update schema_migrations set serves = ${servesSql} where version = ${version}`)
      continue
    }
    const servers = kind === 'contract' ? await findOlderServers(dialect, run, String(serves)) : []
    if (servers.length > 0) {
      deferred.push({ name, serves: String(serves), servers })
      continue
    }
    for (const statement of statements) await run(statement)
    // Safe to interpolate: the version, name and release come from our own file, and the time from the clock.
    await run(
      `insert into schema_migrations (version, name, applied_at, serves) values (${version}, '${name}', ${Date.now()}, ${servesSql})`
    )
    applied.push(name)
  }
  return { applied, deferred }
}

/** @throws CliError if a migration that this release needs would take a running server out of service */
async function assertNoOutdatedServers(
  dialect: DatabaseDialect,
  run: RawSqlRunnerFn,
  pending: readonly Migration[]
): Promise<void> {
  const [required] = pending
    .filter(({ kind }) => kind === 'expand')
    .map(({ serves }) => serves ?? RELEASE_VERSION)
    .sort((a, b) => (isReleaseAtLeast(a, b) ? -1 : 1))
  const servers = required === undefined ? [] : await findOlderServers(dialect, run, required)
  if (servers.length === 0) return
  const timeoutSeconds = getServerHeartbeatTimeoutMs(dialect.engine) / 1000
  throw new CliError(
    `this upgrade cannot run beside servers older than ${required}: stop ${servers.join(', ')}, and try again (one that died counts for ${timeoutSeconds} s)\nnothing was changed`
  )
}

/** Lists the recently seen servers that are older than `minRelease`, as in `web01 (0.1.0)`. */
const findOlderServers = async (dialect: DatabaseDialect, run: RawSqlRunnerFn, minRelease: string): Promise<string[]> =>
  (await findRunningServers(dialect, run))
    .filter(({ release }) => !isReleaseAtLeast(release, minRelease))
    .map(({ name, release }) => `${name} (${release})`)

/** Returns the servers with a recent heartbeat, at any schema version. */
export async function findRunningServers(
  { engine, migrator }: DatabaseDialect,
  run: RawSqlRunnerFn
): Promise<{ name: string; release: string }[]> {
  // The first migrations run before the `servers` table exists.
  if ((await migrator.listColumns(run, 'servers')).length === 0) return []
  const rows = await run(
    `select name, release_version from servers where seen_at >= ${Date.now() - getServerHeartbeatTimeoutMs(engine)} order by name, id`
  )
  return rows.map(([name, release]) => ({ name: String(name), release: String(release) }))
}

/** Reports the schema problems that block using this database, and those that `migrate` would repair. Read-only. */
export const inspectSchema = (dialect: DatabaseDialect): Promise<SchemaInspection> =>
  dialect.migrator.withConnection(run => dialect.migrator.inspectSchema(run))

export async function assertNoBlockers({ migrator }: DatabaseDialect, run: RawSqlRunnerFn): Promise<SchemaRepair[]> {
  const { blockers, missingPrivileges, repairs } = await migrator.inspectSchema(run)
  const lines = [...blockers, ...missingPrivileges]
  if (lines.length > 0) throw new CliError([...lines, 'nothing was changed'].join('\n'))
  return repairs
}

async function applyRepairs(dialect: DatabaseDialect, run: RawSqlRunnerFn): Promise<string[]> {
  const repairs = await assertNoBlockers(dialect, run)
  for (const { statement } of repairs) await run(statement)
  return repairs.flatMap(({ note }) => note ?? [])
}
