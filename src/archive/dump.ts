import { open } from 'node:fs/promises'
import type { Config } from '../config/config.ts'
import { findGeneratedSessionSecret } from '../config/session-secret.ts'
import { getFilePath, hashFileContent } from '../files/folder.ts'
import { createZipWriter } from '../files/zip.ts'
import { CliError } from '../shared/errors.ts'
import { RELEASE_VERSION } from '../shared/release.ts'
import { findLatestWrite } from '../store/after-restore.ts'
import { hasBackupMark } from '../store/backup-mark.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../store/dialect.ts'
import { readLastIds } from '../store/id-counters.ts'
import { findSiteId, listUnknownColumns, readDumpableSchemaVersion } from '../store/transfer/dump-source.ts'
import { countRows, readTableInBatches } from '../store/transfer/read-rows.ts'
import { describeArchivedTables, describeRow, findInvalidColumn, type TableSchema } from '../store/transfer/schema.ts'
import { withPathInErrors } from './file-errors.ts'
import {
  ARCHIVE_FORMAT,
  type ArchivedTable,
  type ArchiveManifest,
  type ArchiveRetention,
  getPictureEntry,
  getTablePartEntry,
  listPictureHashes,
  listSiteVariables,
  MANIFEST_ENTRY,
  type ProgressListener,
  SESSION_SECRET_ENTRY
} from './format.ts'
import { findPictureFile, getSourceFolder } from './picture-folder.ts'

export interface DumpOptions {
  dialect: DatabaseDialect
  config: Config
  withoutPictures: boolean
  retention?: ArchiveRetention | undefined
  onProgress: ProgressListener
}

export interface DumpReport {
  manifest: ArchiveManifest
  /** The columns that other applications have added, as in `clientes.telefone`. They are left out. */
  unknownColumns: string[]
  /** The paths of the picture files that are missing or damaged. */
  missingPictures: string[]
}

interface DumpContext extends DumpOptions {
  addEntry(name: string, content: Uint8Array, isCompressible?: boolean): Promise<void>
  /** The picture files that the rows written so far refer to. */
  pictureHashes: Set<string>
}

/**
 * Writes an archive of the site into `file`.
 * @throws CliError, or the database's error
 */
export async function dumpSite(file: string, options: DumpOptions): Promise<DumpReport> {
  const { dialect, config, retention } = options
  const createdAt = new Date()
  const zip = createZipWriter()
  const output = await withPathInErrors(file, () => open(file, 'w'))
  const write = (chunks: Uint8Array[]) => withPathInErrors(file, () => output.writeFile(Buffer.concat(chunks)))
  const addEntry: DumpContext['addEntry'] = (name, content, isCompressible = false) =>
    write(zip.add({ name, content, isCompressible, at: createdAt }))
  const context: DumpContext = { ...options, addEntry, pictureHashes: new Set() }
  try {
    const { folder, unknownColumns, ...snapshot } = await dialect.migrator.withSnapshot(run =>
      dumpDatabase(run, context)
    )
    // The snapshot need not stay open: a file is written before its row, never changes, and outlasts it for a month.
    const missingPictures = folder === undefined ? [] : await dumpPictures(folder, context)
    const sessionSecret = await withPathInErrors(config.dataDir, () => findGeneratedSessionSecret(config))
    if (sessionSecret !== undefined) await addEntry(SESSION_SECRET_ENTRY, Buffer.from(`${sessionSecret}\n`))
    const manifest: ArchiveManifest = {
      format: ARCHIVE_FORMAT,
      release: RELEASE_VERSION,
      createdAt: createdAt.getTime(),
      pictureFiles: folder === undefined ? 0 : context.pictureHashes.size - missingPictures.length,
      hasSessionSecret: sessionSecret !== undefined,
      variables: listSiteVariables(config),
      retention,
      ...snapshot
    }
    await addEntry(MANIFEST_ENTRY, Buffer.from(JSON.stringify(manifest, undefined, 2)), true)
    await write(zip.end())
    return { manifest, unknownColumns, missingPictures }
  } finally {
    await withPathInErrors(file, () => output.close())
  }
}

async function dumpDatabase(run: RawSqlRunnerFn, context: DumpContext) {
  const { dialect, config, withoutPictures } = context
  const schemaVersion = await readDumpableSchemaVersion(dialect, run, config.database)
  const schemas = describeArchivedTables(schemaVersion)
  const hasPictures = schemas.some(({ name }) => name === 'pictures') && (await countRows(run, 'pictures')) > 0
  const folder = hasPictures && !withoutPictures ? await getSourceFolder(config) : undefined
  const tables: Record<string, ArchivedTable> = {}
  for (const table of schemas) tables[table.name] = await dumpTable(run, table, context)
  return {
    folder,
    unknownColumns: await listUnknownColumns(dialect, run, schemas),
    schemaVersion,
    backedUpAt: (await hasBackupMark(dialect, run)) ? await findLatestWrite(dialect, run) : undefined,
    siteId: await findSiteId(dialect, run),
    lastIds: await readLastIds(dialect, run, Object.keys(tables)),
    tables
  }
}

async function dumpTable(run: RawSqlRunnerFn, table: TableSchema, context: DumpContext): Promise<ArchivedTable> {
  const { name, columns } = table
  const total = await countRows(run, name)
  const parts: string[] = []
  let rowCount = 0
  for await (const rows of readTableInBatches(context.dialect, run, table)) {
    for (const row of rows) {
      const column = findInvalidColumn(table, row)
      if (column) throw new CliError(`${describeRow(table, row)}: ${column} is no text, or too large a number`)
    }
    for (const hash of listPictureHashes(table, rows)) context.pictureHashes.add(hash)
    const content = Buffer.from(JSON.stringify(rows))
    parts.push(hashFileContent(content))
    await context.addEntry(getTablePartEntry(name, parts.length), content, true)
    rowCount += rows.length
    context.onProgress(`writing ${name}`, rowCount, total)
  }
  if (rowCount !== total) throw new CliError(`table ${name}: read ${rowCount} rows, expects ${total}`)
  return { columns, rows: rowCount, parts }
}

/** Returns the paths of the files that are missing or damaged. */
async function dumpPictures(folder: string, { pictureHashes, addEntry, onProgress }: DumpContext): Promise<string[]> {
  const missing: string[] = []
  for (const [index, hash] of [...pictureHashes].entries()) {
    const content = await withPathInErrors(folder, () => findPictureFile(folder, hash))
    if (content) await addEntry(getPictureEntry(hash), content)
    else missing.push(getFilePath(folder, hash))
    onProgress('writing pictures', index + 1, pictureHashes.size)
  }
  return missing
}
