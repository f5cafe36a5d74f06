import { getHeartbeatTimeoutMs } from '../../config/heartbeat-intervals.ts'
import { CliError } from '../../shared/errors.ts'
import { isReleaseAtLeast, RELEASE_VERSION } from '../../shared/release.ts'
import { type AdoptionReport, assignEmailKeys } from '../adoption/adopt.ts'
import type { SchemaInspection, SchemaRepair } from '../adoption/inspection.ts'
import type { Dialect, RawQueryRunner } from '../dialect.ts'
import {
  type AppliedMigration,
  evaluateSchemaStatus,
  explainSchemaTooNew,
  findUnknownMigrations
} from './compatibility.ts'
import { loadMigrations, type Migration } from './files.ts'
import { repairStuckLists } from './stuck-lists.ts'

interface DeferredMigration {
  name: string
  serves: string
  /** Who could not serve after it, as in `web01 (0.1.0)`. */
  servers: string[]
}

interface MigrationReport extends AdoptionReport {
  /** What was mended before and after, as found. */
  repaired: string[]
  applied: string[]
  /** Lists that refused every change. */
  repairedLists: number
  /** Contract steps left for the next time, as servers of older releases were seen. */
  deferred: DeferredMigration[]
  /** Migrations that a newer release applied, and that allow this one. */
  newer: string[]
  version: number
}

/**
 * Brings the schema up to date, mends what is in the way of tables that were there before, and adopts accounts that were
 * put into `clientes` by other means. Takes nothing away that a server which was seen of late still needs. Safe to run from
 * several places at once, and again after being killed halfway.
 * @param say is told what it waits for, and who stops serving
 * @throws the database's error; Refusal, with nothing changed, when the schema has left this release behind or when something
 *   has to be done by hand first
 */
export async function migrate(dialect: Dialect, report: (line: string) => void = () => {}): Promise<MigrationReport> {
  const { migrator } = dialect
  const known = loadMigrations(migrator.folder)
  // Before the lock, which takes a table in some databases.
  await migrator.withConnection(run => assertNoBlockers(dialect, run))
  return migrator.withMigrationLock(report, async run => {
    const alreadyApplied = await readApplied(dialect, run)
    const problem = explainSchemaTooNew(known, alreadyApplied)
    if (problem !== undefined) throw new CliError(problem)
    const newer = findUnknownMigrations(known, alreadyApplied).map(({ name }) => name)
    // If a newer release has migrated, repairs and login keys are left to it: its rules may differ.
    const isNewestRelease = newer.length === 0
    const repaired = isNewestRelease ? await applyRepairs(dialect, run) : []
    const { applied, deferred } = await applyMigrations(dialect, run, known, alreadyApplied, report)
    // A migration that was killed halfway and run again may have changed what it made the first time.
    if (isNewestRelease && applied.length > 0) repaired.push(...(await applyRepairs(dialect, run)))
    const adoption = isNewestRelease
      ? await assignEmailKeys(dialect, run)
      : { adopted: 0, rekeyed: 0, idsWithoutKey: [] }
    const repairedLists = isNewestRelease ? await repairStuckLists(dialect, run) : 0
    const { found: version } = evaluateSchemaStatus(known, await readApplied(dialect, run))
    return { repaired, applied, repairedLists, deferred, newer, version, ...adoption }
  })
}

/** Makes the tables of an embedded database that has none yet: no server of another release can be on it. */
export async function migrateIfEmptySqlite(dialect: Dialect): Promise<void> {
  if (dialect.engine !== 'sqlite') return
  const tables = await dialect.migrator.withConnection(run => run('select name from sqlite_master limit 1'))
  if (tables.length === 0) await migrate(dialect)
}

/** The migrations applied so far, by any release. Creates or completes their table first. */
async function readApplied({ migrator }: Dialect, run: RawQueryRunner): Promise<AppliedMigration[]> {
  await run(
    'create table if not exists schema_migrations (version integer not null primary key, name varchar(100) not null, applied_at bigint not null, serves varchar(64) null)'
  )
  if (!(await migrator.listColumns(run, 'schema_migrations')).includes('serves')) {
    await run('alter table schema_migrations add column serves varchar(64) null')
  }
  const rows = await run('select version, name, serves from schema_migrations order by version')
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
async function applyMigrations(
  dialect: Dialect,
  run: RawQueryRunner,
  known: readonly Migration[],
  alreadyApplied: readonly AppliedMigration[],
  report: (line: string) => void
): Promise<Pick<MigrationReport, 'applied' | 'deferred'>> {
  const applied: string[] = []
  const deferred: DeferredMigration[] = []
  for (const { version, name, kind, serves, statements } of known) {
    const servesSql = serves === null ? 'null' : `'${serves}'`
    const existing = alreadyApplied.find(other => other.version === version)
    if (existing) {
      // Applied before a migration said whom it serves, or by a release that said it wrongly.
      if (existing.serves !== serves)
        await run(`update schema_migrations set serves = ${servesSql} where version = ${version}`)
      continue
    }
    const servers = await findOlderServers(dialect, run, serves ?? RELEASE_VERSION)
    if (kind === 'contract' && servers.length > 0) {
      deferred.push({ name, serves: String(serves), servers })
      continue
    }
    if (servers.length > 0) {
      report(
        `${name} requires release ${serves ?? RELEASE_VERSION} or newer: ${servers.join(', ')} can no longer serve`
      )
    }
    for (const statement of statements) await run(statement)
    // Every part is ours: a number, a name and a release from a file, and the clock.
    await run(
      `insert into schema_migrations (version, name, applied_at, serves) values (${version}, '${name}', ${Date.now()}, ${servesSql})`
    )
    applied.push(name)
  }
  return { applied, deferred }
}

/** The servers that were seen of late and are older than a release, as in `web01 (0.1.0)`. */
async function findOlderServers(
  { engine, migrator }: Dialect,
  run: RawQueryRunner,
  minRelease: string
): Promise<string[]> {
  // The first steps of all come before there are servers.
  if ((await migrator.listColumns(run, 'servers')).length === 0) return []
  const rows = await run(
    `select name, release_version from servers where seen_at >= ${Date.now() - getHeartbeatTimeoutMs(engine)} order by name, id`
  )
  return rows
    .filter(([, serverRelease]) => !isReleaseAtLeast(String(serverRelease), minRelease))
    .map(([name, serverRelease]) => `${name} (${serverRelease})`)
}

/** What is in the way of using this database, and what `migrate` would mend; reads only. */
export const inspectSchema = (dialect: Dialect): Promise<SchemaInspection> =>
  dialect.migrator.withConnection(run => dialect.migrator.inspectSchema(run))

async function assertNoBlockers({ migrator }: Dialect, run: RawQueryRunner): Promise<SchemaRepair[]> {
  const { blockers, missingPrivileges, repairs } = await migrator.inspectSchema(run)
  const lines = [...blockers, ...missingPrivileges]
  if (lines.length > 0) throw new CliError([...lines, 'nothing was changed'].join('\n'))
  return repairs
}

async function applyRepairs(dialect: Dialect, run: RawQueryRunner): Promise<string[]> {
  const repairs = await assertNoBlockers(dialect, run)
  for (const { statement } of repairs) await run(statement)
  return repairs.flatMap(({ note }) => note ?? [])
}
