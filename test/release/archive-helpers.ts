import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { before } from 'node:test'
import { strFromU8, strToU8, type Unzipped, unzipSync, zipSync } from 'fflate'
import type { ArchiveManifest } from '../../src/archive/format.ts'
import { describeArchivedTables } from '../../src/store/transfer/schema.ts'
import {
  addTestItemWithPictures,
  createSuiteCleanupScope,
  createTempFolder,
  createTestDatabase,
  createTestUser,
  hashTestPicture,
  migrateTestDatabase,
  runCliInChildProcess,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase,
  type TestDatabaseEngine,
  type TestEnvVariables
} from '../helper.ts'

/** A database with its picture folder. `env` names both. */
export type ArchiveTestSite = TestDatabase & { filesDir: string }

/** Creates a site that was never migrated. */
export async function createEmptySite(t: TestCleanupScope, engine: TestDatabaseEngine): Promise<ArchiveTestSite> {
  const database = await createTestDatabase(t, engine, { migrate: false })
  if (engine === 'sqlite') return { ...database, filesDir: join(String(database.env.DATA_DIR), 'files') }
  return withPictureFolder(database, await createTempFolder(t))
}

/** Creates a migrated site with the account eva@example.org, which cannot log in. */
export async function createSiteWithAccount(
  t: TestCleanupScope,
  engine: TestDatabaseEngine = 'sqlite'
): Promise<TestDatabase> {
  const site = await createTestDatabase(t, engine, { migrate: false })
  await migrateTestDatabase(site.env)
  await site.query(
    "insert into clientes (nome, email, email_key, password) values ('Eva', 'eva@example.org', 'eva@example.org', '!')"
  )
  return site
}

export const withPictureFolder = (database: TestDatabase, filesDir: string): ArchiveTestSite => ({
  ...database,
  env: { ...database.env, FILES_DIR: filesDir },
  filesDir
})

/** Starts a site with one account and two items, each with a picture. */
export async function startSiteWithPictures(t: TestCleanupScope, engine: TestDatabaseEngine = 'sqlite') {
  const site = await createEmptySite(t, engine)
  if (engine !== 'sqlite') await runCliSuccessfully(['migrate'], site.env)
  const server = await startTestServerProcess(t, site.env)
  const user = await createTestUser(t, { database: site, server })
  const pictures = [
    ...(await addTestItemWithPictures(user, 'first', 'bread')),
    ...(await addTestItemWithPictures(user, 'first', 'milk'))
  ]
  return { site, server, user, pictures }
}

/** Dumps a stopped site with pictures once, before a suite's tests. */
export function setUpSuiteArchive(): { site: ArchiveTestSite; file: string } {
  const scope = createSuiteCleanupScope()
  const source = {} as ReturnType<typeof setUpSuiteArchive>
  before(async () => {
    const { site, server } = await startSiteWithPictures(scope)
    await server.stop()
    Object.assign(source, { site, file: await dumpToNewFile(scope, site.env) })
  })
  return source
}

export async function runCliSuccessfully(args: string[], env: TestEnvVariables) {
  const result = await runCliInChildProcess(args, env)
  assert.equal(result.code, 0, result.stderr)
  return result
}

export async function assertCliFails(args: string[], env: TestEnvVariables, message: RegExp, exitCode = 1) {
  const { code, stderr } = await runCliInChildProcess(args, env)
  assert.match(stderr, message)
  assert.doesNotMatch(stderr, /^\s+at /m)
  assert.equal(code, exitCode)
}

export const createArchivePath = async (t: TestCleanupScope) => join(await createTempFolder(t), 'site.zip')

export async function dumpToNewFile(t: TestCleanupScope, env: TestEnvVariables, ...flags: string[]): Promise<string> {
  const file = await createArchivePath(t)
  await runCliSuccessfully(['dump', file, ...flags], env)
  return file
}

/** Reads every archived table with the test's own driver. It omits the versions that a restore advances. */
export async function readSiteRows(database: TestDatabase): Promise<Record<string, string[]>> {
  const rowsByTable: Record<string, string[]> = {}
  for (const { name, columns, floatColumns } of describeArchivedTables(Number.POSITIVE_INFINITY)) {
    const compared = columns.filter(column => !(column === 'version' && ['lists', 'shop_orders'].includes(name)))
    // mysql2 rounds some floating-point numbers, but not their text.
    const isReadAsText = (column: string) => database.engine === 'mariadb' && floatColumns.includes(column)
    const selected = compared.map(column => (isReadAsText(column) ? `concat(${column}) as ${column}` : column))
    const format = ([column, value]: [string, unknown]) =>
      value === null ? null : String(isReadAsText(column) ? Number(value) : value)
    const rows = await database.query(`select ${selected} from ${name}`)
    rowsByTable[name] = rows.map(row => JSON.stringify(Object.entries(row).map(format))).sort()
  }
  return rowsByTable
}

export interface EditableArchive {
  entries: Unzipped
  manifest: ArchiveManifest
  /** Changes a value in a table's first row, and updates the manifest to match. */
  setValue(table: string, column: string, value: unknown): void
}

export async function readArchive(file: string): Promise<EditableArchive> {
  const entries = unzipSync(await readFile(file))
  const readJson = (name: string) => JSON.parse(strFromU8(entries[name] ?? assert.fail(`${name} is missing`)))
  const manifest = readJson('manifest.json')
  const setValue: EditableArchive['setValue'] = (table, column, value) => {
    const name = `tables/${table}/1.json`
    const rows = readJson(name)
    rows[0][manifest.tables[table].columns.indexOf(column)] = value
    const content = Buffer.from(JSON.stringify(rows))
    entries[name] = content
    manifest.tables[table].parts[0] = hashTestPicture(content)
  }
  return { entries, manifest, setValue }
}

/** Writes a changed copy of an archive, which is a valid ZIP file. */
export async function editArchive(t: TestCleanupScope, file: string, edit: (archive: EditableArchive) => unknown) {
  const archive = await readArchive(file)
  edit(archive)
  const copy = await createArchivePath(t)
  await writeFile(copy, zipSync({ ...archive.entries, 'manifest.json': strToU8(JSON.stringify(archive.manifest)) }))
  return copy
}

/** Returns the variables that send a command a signal as it opens the first file whose path contains `text`. */
export const signalOnOpen = (signal: NodeJS.Signals, text: string): TestEnvVariables => ({
  NODE_OPTIONS: `--import=${new URL('signal-on-open.mjs', import.meta.url)}`,
  CARRINHO_TEST_SIGNAL: signal,
  CARRINHO_TEST_PATH: text
})
