import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { getSessionSecretPath, isSessionSecretGenerated } from '../config/session-secret.ts'
import { ensureFolder, getFilePath, MARKER_FOLDER, storeFilesByHash, writeAtomically } from '../files/folder.ts'
import { findFolderOwnerId, writeFolderOwner } from '../files/markers.ts'
import { CliError } from '../shared/errors.ts'
import { type RestoreIdGapReport, skipIdsAndVersions } from '../store/after-restore.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../store/dialect.ts'
import { raiseLastIds } from '../store/id-counters.ts'
import { isUnfinishedRestore } from '../store/migrations/compatibility.ts'
import { findAppliedMigrations, type MigrationReport, migrateUnderLock } from '../store/migrations/migrate.ts'
import { checkpointEmbeddedDatabase, findEmbeddedDatabaseBytes } from '../store/transfer/embedded-file.ts'
import {
  assertRestorable,
  markRestoreFinished,
  markRestoreUnfinished,
  recreateTables,
  renewSiteId
} from '../store/transfer/restore-target.ts'
import { fillTable } from '../store/transfer/write-rows.ts'
import { assertRoomForDatabase, explainFullDisk, NoSpaceError, type RestoreTarget } from './disk-space.ts'
import { withPathInErrors } from './file-errors.ts'
import type { ProgressListener } from './format.ts'
import { assertFolderNotInUse, assertFolderRestorable, listStoredPictures } from './picture-folder.ts'
import type { SiteArchive } from './reader.ts'

export interface RestoreOptions extends RestoreTarget {
  dialect: DatabaseDialect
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
  const { files } = config
  // Also checked before locking, because the lock creates a table on some engines.
  await dialect.migrator.withConnection(run => assertRestorable(dialect, run))
  if (files) await withPathInErrors(files.path, () => assertFolderRestorable(files, archive))
  else if (archive.includedPictures.length > 0 && !withoutPictures) {
    throw new CliError('the archive has pictures, but FILES_DIR is not set: set it, or pass --without-pictures')
  }
  if (files && (await isFolderOfSite(files.path, dialect))) await assertFolderNotInUse(files.path, report)
  await dialect.migrator.withMigrationLock(report, run => markRestoreUnfinished(dialect, run))
}

/** Whether a restore would take the folder from a site. The servers in any other folder are waiting for this restore. */
async function isFolderOfSite(path: string, dialect: DatabaseDialect): Promise<boolean> {
  if (findFolderOwnerId(path) !== undefined) return true
  // Pictures without an id come from release 1.3 or older, or from an interrupted restore.
  const applied = await dialect.migrator.withConnection(run => findAppliedMigrations(dialect, run))
  return !applied.some(isUnfinishedRestore) && listStoredPictures(path).size > 0
}

/**
 * Loads an archive into the database that `startRestore` has marked, and into the picture folder.
 * @throws NoSpaceError, after deleting the pictures that it added
 */
export async function finishRestore(archive: SiteArchive, options: RestoreOptions): Promise<RestoreReport> {
  const { dialect, config, report } = options
  const addedFiles: string[] = []
  try {
    // A log that holds nothing but a failed load can be truncated even on a full disk.
    await checkpointEmbeddedDatabase(dialect)
    // Outside the lock, whose transaction must not be idle for long.
    const storedPictures = await restorePictures(archive, options, addedFiles)
    const missingPictures = [...archive.referencedPictures].filter(hash => !storedPictures.has(hash))
    return await dialect.migrator.withMigrationLock(report, async run => {
      await loadTables(archive, run, options)
      const migration = await migrateUnderLock(dialect, run)
      const { createdAt, backedUpAt = createdAt } = archive.manifest
      const skipped = await skipIdsAndVersions(dialect, run, backedUpAt)
      // A commit needs only room in the log, and could not be taken back on a full disk.
      assertRoomForDatabase(archive, options, await findEmbeddedDatabaseBytes(dialect, run))
      const siteId = await renewSiteId(run)
      const hadOtherOwner = config.files !== undefined && (await takeOverFolder(config.files.path, siteId))
      if (archive.sessionSecret !== undefined && isSessionSecretGenerated(config)) {
        const content = Buffer.from(`${archive.sessionSecret}\n`)
        await withPathInErrors(config.dataDir, () => writeAtomically(getSessionSecretPath(config.dataDir), content))
      }
      await markRestoreFinished(run)
      return { migration, skipped, hadOtherOwner, missingPictures }
    })
  } catch (cause) {
    const error = explainFullDisk(cause, archive, options)
    if (error instanceof NoSpaceError) for (const file of addedFiles) rmSync(file, { force: true })
    throw error
  }
}

/**
 * Checks that the embedded database's file could take in all that `finishRestore` has committed. A quota or another
 * program may have left less space than was measured.
 * @throws NoSpaceError
 */
export const flushRestore = (archive: SiteArchive, options: RestoreOptions): Promise<void> =>
  checkpointEmbeddedDatabase(options.dialect).catch(error => {
    throw explainFullDisk(error, archive, options)
  })

/** Returns whether the folder had an owner. */
const takeOverFolder = (path: string, siteId: string): Promise<boolean> =>
  withPathInErrors(path, () => {
    const hadOwner = findFolderOwnerId(path) !== undefined
    writeFolderOwner(path, siteId)
    return hadOwner
  })

/** Returns the hashes of all files that the folder holds afterwards, and appends the new files' paths to `addedFiles`. */
async function restorePictures(
  archive: SiteArchive,
  options: RestoreOptions,
  addedFiles: string[]
): Promise<Set<string>> {
  const { files } = options.config
  if (!files) return new Set()
  return withPathInErrors(files.path, async () => {
    ensureFolder(files.isOwn ? files.path : join(files.path, MARKER_FOLDER))
    const existing = listStoredPictures(files.path)
    const hashes = options.withoutPictures ? [] : archive.includedPictures
    for (const [index, hash] of hashes.entries()) {
      storeFilesByHash(files.path, [await archive.readPicture(hash)], files.isOwn)
      if (!existing.has(hash)) addedFiles.push(getFilePath(files.path, hash))
      options.onProgress('writing pictures', index + 1, hashes.length)
    }
    return listStoredPictures(files.path)
  })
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
