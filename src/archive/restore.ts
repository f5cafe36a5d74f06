import { join } from 'node:path'
import type { Config } from '../config/config.ts'
import { getSessionSecretPath, isSessionSecretGenerated } from '../config/session-secret.ts'
import { ensureFolder, MARKER_FOLDER, storeFilesByHash, writeAtomically } from '../files/folder.ts'
import { findFolderOwnerId, writeFolderOwner } from '../files/markers.ts'
import { CliError } from '../shared/errors.ts'
import { type RestoreIdGapReport, skipIdsAndVersions } from '../store/after-restore.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../store/dialect.ts'
import { raiseLastIds } from '../store/id-counters.ts'
import { isUnfinishedRestore } from '../store/migrations/compatibility.ts'
import { findAppliedMigrations, type MigrationReport, migrateUnderLock } from '../store/migrations/migrate.ts'
import {
  assertRestorable,
  markRestoreFinished,
  markRestoreUnfinished,
  recreateTables,
  renewSiteId
} from '../store/transfer/restore-target.ts'
import { fillTable } from '../store/transfer/write-rows.ts'
import type { ProgressListener } from './format.ts'
import { assertFolderNotInUse, assertFolderRestorable, listStoredPictures } from './picture-folder.ts'
import type { SiteArchive } from './reader.ts'

export interface RestoreOptions {
  dialect: DatabaseDialect
  config: Config
  withoutPictures: boolean
  onProgress: ProgressListener
  /** Receives messages about waiting for the migration lock or the picture folder. */
  report: (line: string) => void
}

export interface RestoreReport {
  migration: MigrationReport
  skipped: RestoreIdGapReport
  /** Whether the picture folder was taken over from another database. */
  hadOtherOwner: boolean
  /** The hashes of the picture files that the site refers to, and that its folder lacks. */
  missingPictures: string[]
}

/**
 * Checks that the archive can be restored into the configured database and folder, and then marks the database as
 * unfinished. Until `finishRestore` removes that mark, the database is not served, and can be restored into again.
 * @throws CliError or ConfigError, with nothing changed
 */
export async function startRestore(archive: SiteArchive, options: RestoreOptions): Promise<void> {
  const { dialect, config, withoutPictures, report } = options
  // Also checked before locking, because the lock creates a table on some engines.
  await dialect.migrator.withConnection(run => assertRestorable(dialect, run))
  if (config.files) assertFolderRestorable(config.files, archive)
  else if (archive.includedPictures.length > 0 && !withoutPictures) {
    throw new CliError('the archive has pictures, but FILES_DIR is not set: set it, or pass --without-pictures')
  }
  if (config.files && (await isFolderOfSite(config.files.path, dialect))) {
    await assertFolderNotInUse(config.files.path, report)
  }
  await dialect.migrator.withMigrationLock(report, run => markRestoreUnfinished(dialect, run))
}

/** Whether a restore would take the folder from a site. The servers in any other folder are waiting for this restore. */
async function isFolderOfSite(path: string, dialect: DatabaseDialect): Promise<boolean> {
  if (findFolderOwnerId(path) !== undefined) return true
  // Pictures without an id come from release 1.3 or older, or from an interrupted restore.
  const applied = await dialect.migrator.withConnection(run => findAppliedMigrations(dialect, run))
  return !applied.some(isUnfinishedRestore) && listStoredPictures(path).size > 0
}

/** Loads an archive into the database that `startRestore` has marked, and into the picture folder. */
export async function finishRestore(archive: SiteArchive, options: RestoreOptions): Promise<RestoreReport> {
  const { dialect, config, report } = options
  // Outside the lock, whose transaction must not be idle for long.
  const storedPictures = await restorePictures(archive, options)
  return dialect.migrator.withMigrationLock(report, async run => {
    await loadTables(archive, run, options)
    const migration = await migrateUnderLock(dialect, run, report)
    const { createdAt, backedUpAt = createdAt } = archive.manifest
    const skipped = await skipIdsAndVersions(dialect, run, backedUpAt)
    const siteId = await renewSiteId(run)
    const hadOtherOwner = config.files !== undefined && findFolderOwnerId(config.files.path) !== undefined
    if (config.files) writeFolderOwner(config.files.path, siteId)
    if (archive.sessionSecret !== undefined && isSessionSecretGenerated(config)) {
      writeAtomically(getSessionSecretPath(config.dataDir), Buffer.from(`${archive.sessionSecret}\n`))
    }
    await markRestoreFinished(run)
    const missingPictures = [...archive.referencedPictures].filter(hash => !storedPictures.has(hash))
    return { migration, skipped, hadOtherOwner, missingPictures }
  })
}

/** Returns the hashes of all files that the folder holds afterwards. */
async function restorePictures(archive: SiteArchive, options: RestoreOptions): Promise<Set<string>> {
  const { files } = options.config
  if (!files) return new Set()
  ensureFolder(files.isOwn ? files.path : join(files.path, MARKER_FOLDER))
  const hashes = options.withoutPictures ? [] : archive.includedPictures
  for (const [index, hash] of hashes.entries()) {
    storeFilesByHash(files.path, [await archive.readPicture(hash)], files.isOwn)
    options.onProgress('writing pictures', index + 1, hashes.length)
  }
  return listStoredPictures(files.path)
}

async function loadTables(archive: SiteArchive, run: RawSqlRunnerFn, options: RestoreOptions): Promise<void> {
  const { dialect, onProgress } = options
  const { schemaVersion, lastIds } = archive.manifest
  await recreateTables(dialect, run, schemaVersion)
  for (const table of archive.tables) {
    await fillTable(
      dialect,
      run,
      table,
      () => archive.readRows(table),
      (step, rowCount) => onProgress(`${step} ${table.name}`, rowCount, table.rows)
    )
  }
  const tableNames = archive.tables.map(({ name }) => name)
  await raiseLastIds(dialect, run, tableNames, lastIds)
}
