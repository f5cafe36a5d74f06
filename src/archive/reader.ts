import { Check } from 'typebox/value'
import { MIN_SESSION_SECRET_LENGTH } from '../config/session-secret.ts'
import { CliError } from '../shared/errors.ts'
import { isReleaseAtLeast, RELEASE_VERSION } from '../shared/release.ts'
import { loadMigrationFiles } from '../store/migrations/files.ts'
import { describeArchivedTables, findInvalidColumn, type TableRow, type TableSchema } from '../store/transfer/schema.ts'
import { type ArchiveEntries, openArchiveEntries } from './entries.ts'
import {
  ARCHIVE_FORMAT,
  type ArchivedTable,
  type ArchiveManifest,
  getPictureEntry,
  getTablePartEntry,
  listPictureHashes,
  MANIFEST_ENTRY,
  MANIFEST_HEADER_SCHEMA,
  MANIFEST_SCHEMA,
  type ProgressListener,
  SESSION_SECRET_ENTRY
} from './format.ts'

/** An archive whose entries have all been verified. */
export interface SiteArchive {
  manifest: ArchiveManifest
  /** The tables of the archive's schema version. Their names come from this release, and are safe in SQL. */
  tables: (TableSchema & ArchivedTable)[]
  sessionSecret: string | undefined
  /** The files that the table of pictures refers to, whether or not the archive has them. */
  referencedPictures: Set<string>
  includedPictures: string[]
  /** The folder in the ZIP file that holds the entries; see `ArchiveEntries`. */
  prefix: string
  /** The uncompressed size of all rows. */
  tableBytes: number
  pictureBytes: number
  readRows(table: TableSchema & ArchivedTable): AsyncGenerator<TableRow[], void>
  readPicture(hash: string): Promise<Buffer>
  close(): void
}

/**
 * Opens a site archive and verifies all of it.
 * @throws CliError if it is unreadable, damaged, or from a newer release
 */
export async function openSiteArchive(path: string, onProgress: ProgressListener): Promise<SiteArchive> {
  let entries: ArchiveEntries | undefined
  try {
    entries = await openArchiveEntries(path)
    return await verifyArchive(path, entries, onProgress)
  } catch (error) {
    entries?.close()
    if (error instanceof CliError) throw error
    throw new CliError(`${path}: is damaged, truncated, or not a file of carrinho dump (${(error as Error).message})`)
  }
}

/** Reads only the manifest. Returns undefined for a file that is unreadable, or is no archive that this release knows. */
export async function findArchiveManifest(path: string): Promise<ArchiveManifest | undefined> {
  try {
    const entries = await openArchiveEntries(path)
    return await readManifest(path, entries).finally(entries.close)
  } catch {
    return undefined
  }
}

async function verifyArchive(
  path: string,
  entries: ArchiveEntries,
  onProgress: ProgressListener
): Promise<SiteArchive> {
  const { prefix, findSize, read: readEntry, close } = entries
  const readPicture = (hash: string) => readEntry(getPictureEntry(hash), hash)
  async function* readRows(table: TableSchema & ArchivedTable): AsyncGenerator<TableRow[], void> {
    for (const [index, sha256] of table.parts.entries()) {
      const entryName = getTablePartEntry(table.name, index + 1)
      const rows = parseJson(entryName, await readEntry(entryName, sha256))
      if (!isRowArray(rows, table)) throw new Error(`${entryName} has invalid rows`)
      yield rows
    }
  }

  const manifest = await readManifest(path, entries)
  const tables = matchTables(manifest)
  const referencedPictures = new Set<string>()
  for (const table of tables) {
    let rowCount = 0
    for await (const rows of readRows(table)) {
      rowCount += rows.length
      for (const hash of listPictureHashes(table, rows)) referencedPictures.add(hash)
      onProgress(`checking ${table.name}`, rowCount, table.rows)
    }
    if (rowCount !== table.rows) throw new Error(`${table.name} has ${rowCount} of ${table.rows} rows`)
  }
  const includedPictures = [...referencedPictures].filter(hash => findSize(getPictureEntry(hash)) !== undefined)
  if (includedPictures.length !== manifest.pictureFiles) {
    throw new Error(`it has ${includedPictures.length} of ${manifest.pictureFiles} picture files`)
  }
  for (const [index, hash] of includedPictures.entries()) {
    await readPicture(hash)
    onProgress('checking pictures', index + 1, includedPictures.length)
  }
  const sessionSecret = manifest.hasSessionSecret ? String(await readEntry(SESSION_SECRET_ENTRY)).trim() : undefined
  if (sessionSecret !== undefined && sessionSecret.length < MIN_SESSION_SECRET_LENGTH) {
    throw new Error(`${SESSION_SECRET_ENTRY} is too short`)
  }
  const sumSizes = (names: string[]) => names.reduce((sum, name) => sum + (findSize(name) ?? 0), 0)
  return {
    manifest,
    tables,
    sessionSecret,
    referencedPictures,
    includedPictures,
    prefix,
    tableBytes: sumSizes(
      tables.flatMap(({ name, parts }) => parts.map((_, index) => getTablePartEntry(name, index + 1)))
    ),
    pictureBytes: sumSizes(includedPictures.map(getPictureEntry)),
    readRows,
    readPicture,
    close
  }
}

/** The parser's own message would quote users' data. */
function parseJson(name: string, content: Buffer): unknown {
  try {
    return JSON.parse(String(content))
  } catch {
    throw new Error(`${name} is not JSON`)
  }
}

const isRowArray = (rows: unknown, table: TableSchema): rows is TableRow[] =>
  Array.isArray(rows) &&
  rows.every(row => Array.isArray(row) && row.length === table.columns.length && !findInvalidColumn(table, row))

async function readManifest(path: string, entries: ArchiveEntries): Promise<ArchiveManifest> {
  const manifest = parseJson(MANIFEST_ENTRY, await entries.read(MANIFEST_ENTRY))
  if (!Check(MANIFEST_HEADER_SCHEMA, manifest)) throw new Error(`${MANIFEST_ENTRY} is invalid`)
  const { format, release, schemaVersion } = manifest
  const isKnownSchema = loadMigrationFiles('sqlite').some(({ version }) => version === schemaVersion)
  if (format > ARCHIVE_FORMAT || !isKnownSchema || !isReleaseAtLeast(RELEASE_VERSION, release)) {
    throw new CliError(
      `${path}: is from a newer release (${release}, schema version ${schemaVersion}) than this one (${RELEASE_VERSION}): upgrade carrinho first`
    )
  }
  if (!Check(MANIFEST_SCHEMA, manifest)) throw new Error(`${MANIFEST_ENTRY} is invalid`)
  return manifest
}

/** Checks that the archive has exactly the tables and columns of its schema version. */
function matchTables({ schemaVersion, tables }: ArchiveManifest): SiteArchive['tables'] {
  const expected = describeArchivedTables(schemaVersion)
  const mismatch = () => new Error(`its tables are not those of schema version ${schemaVersion}`)
  if (Object.keys(tables).length !== expected.length) throw mismatch()
  return expected.map(table => {
    const archived = tables[table.name]
    if (!archived || JSON.stringify(archived.columns) !== JSON.stringify(table.columns)) throw mismatch()
    return { ...table, rows: archived.rows, parts: archived.parts }
  })
}
