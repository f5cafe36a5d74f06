import { MAX_ROW_ID, MIN_UNUSED_ROW_IDS } from './adoption/inspection.ts'
import { clearBackupMark, hasBackupMark } from './backup-mark.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from './dialect.ts'
import { ID_COLUMNS, ID_COUNTER_FINDER_BY_ENGINE } from './id-counters.ts'

export interface RestoreIdGapReport {
  /** How many ids and versions were skipped. */
  gap: number
  /** One message, with the reason, for each id counter that could not skip the full gap. */
  warnings: string[]
}

/**
 * Returns how many ids and versions to skip after restoring a backup of this age. The gap must exceed the number issued
 * since the backup. It grows with age, so that a second restore of the same backup also skips those issued after the
 * first, and it grows slowly, because ids have 32 bits.
 */
const computeRestoreGap = (ageMs: number): number =>
  1_000_000 + Math.ceil(10_000 * Math.sqrt(Math.max(0, ageMs) / 1000))

/**
 * Skips the ids and versions that a restored database may have issued after its backup, because browsers and API
 * clients still hold them. Safe to repeat, also after an interruption. The schema must be up to date.
 */
export const advanceCountersAfterRestore = (
  dialect: DatabaseDialect,
  report: (line: string) => void
): Promise<RestoreIdGapReport> =>
  dialect.migrator.withMigrationLock(report, async run =>
    skipIdsAndVersions(dialect, run, await findLatestWrite(dialect, run))
  )

/**
 * Does the same, once, in a copy that `carrinho backup` has marked. Call it before anything issues an id or a version.
 * Returns undefined for any other database.
 */
export async function advanceCountersIfBackup(dialect: DatabaseDialect): Promise<RestoreIdGapReport | undefined> {
  const { engine, migrator } = dialect
  if (engine !== 'sqlite' || !(await migrator.withConnection(run => hasBackupMark(dialect, run)))) return undefined
  return migrator.withMigrationLock(
    () => {},
    async run =>
      // Another process may have been faster.
      (await hasBackupMark(dialect, run))
        ? skipIdsAndVersions(dialect, run, await findLatestWrite(dialect, run))
        : undefined
  )
}

/** Does the work of `advanceCountersAfterRestore` for a caller that holds the migration lock, and knows the backup's time. */
export async function skipIdsAndVersions(
  dialect: DatabaseDialect,
  run: RawSqlRunnerFn,
  backedUpAt: number
): Promise<RestoreIdGapReport> {
  const gap = computeRestoreGap(Date.now() - backedUpAt)
  const warnings: string[] = []
  for (const [table, column] of Object.entries(ID_COLUMNS)) {
    const counter = await ID_COUNTER_FINDER_BY_ENGINE[dialect.engine](run, table, column)
    if (!counter) {
      warnings.push(`${table}.${column} has no AUTOINCREMENT, so its ids may be issued again`)
      continue
    }
    // Leaves half of the remaining ids, not counting the reserve without which `migrate` rejects a table.
    const skipped = Math.min(gap, Math.floor((MAX_ROW_ID - MIN_UNUSED_ROW_IDS - counter.last) / 2))
    if (skipped < gap)
      warnings.push(`${table}.${column} is close to its limit of ${MAX_ROW_ID}, and skipped only ${skipped} ids`)
    if (skipped > 0) await counter.advanceTo(counter.last + skipped)
  }
  await createMissingFirstLists(run)
  await run(`update lists set version = version + ${gap}`)
  await run(`update shop_orders set version = version + ${gap}`)
  // On SQLite, the migration lock is a transaction, so a crash cannot separate this from the skipping.
  await clearBackupMark(dialect, run)
  return { gap, warnings }
}

/**
 * Estimates when the backup was taken from its latest change. Without changes it uses the first migration, as later
 * ones may have run after the restore.
 */
export async function findLatestWrite({ migrator }: DatabaseDialect, run: RawSqlRunnerFn): Promise<number> {
  const hasChanges = (await migrator.listColumns(run, 'changes')).includes('at')
  const latestChangeSql = hasChanges ? '(select max(at) from changes)' : 'null'
  const [row] = await run(`select coalesce(${latestChangeSql}, (select min(applied_at) from schema_migrations))`)
  return Number(row?.[0])
}

/**
 * Creates the missing rows of first lists. A first list gets its row with its first change, and would otherwise restart
 * its versions from zero.
 */
const createMissingFirstLists = (run: RawSqlRunnerFn): Promise<unknown> =>
  run(
    `insert into lists (owner_id, first_of, name, version, created_at)
     select id_cliente, id_cliente, '', 0, ${Date.now()} from clientes
     where not exists (select 1 from lists where first_of = id_cliente)`
  )
