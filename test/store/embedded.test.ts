import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { promisify } from 'node:util'
import semver from 'semver'
import { readAdminCommandConfig } from '../../src/config/config.ts'
import { TIME_SLICE_MS } from '../../src/shared/event-loop.ts'
import { openDialect } from '../../src/store/database.ts'
import type { Db } from '../../src/store/db.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { mutedLists } from '../../src/store/tables.ts'
import { countEventLoopTurns } from '../helper/event-loop.ts'
import { mountFakeNetworkDrive } from '../helper/network-drive.ts'
import {
  buildChildProcessEnv,
  CLI_PATH,
  createTempFolder,
  createTestDatabase,
  migrateTestDatabase,
  needsOwnProcess,
  openTestStore,
  REPO_ROOT,
  skipUnlessInCi,
  skipWithoutFuse,
  type TestCleanupScope
} from '../helper.ts'

const openEmbedded = async (t: TestCleanupScope, folder: string) => {
  const dialect = await openDialect(readAdminCommandConfig({ DATA_DIR: folder }), NOOP_STORE_EVENTS)
  t.after(() => dialect.close(0))
  return dialect
}

async function openMigratedStore(t: TestCleanupScope) {
  const database = await createTestDatabase(t, 'sqlite')
  await migrateTestDatabase(database.env)
  return openTestStore(t, database.env)
}

const countRows = async (db: Db) => (await db.select().from(mutedLists)).length
const insertRow = async (db: Db, listId: number) => db.insert(mutedLists).values({ accountId: 1, listId })

/** Inserts rows one by one, with a WAL checkpoint after each. */
const WRITER_SCRIPT = `
  import { connectSqlite } from './src/store/drivers/sqlite-connection.ts'
  const [file, name, count] = process.argv.slice(1)
  const connection = connectSqlite(file, 60_000)
  for (let n = 0; n < Number(count); n++) {
    connection.run(undefined, 'insert into rows (writer, n) values (?, ?)', [name, n], false)
    connection.exec('pragma wal_checkpoint(passive)')
  }
`

/** Holds the write lock of a new file for half a second, as a server does while it turns the file's WAL on. */
const LOCKER_SCRIPT = `
  import { DatabaseSync } from '@photostructure/sqlite'
  const database = new DatabaseSync(process.argv[1])
  database.exec('begin immediate')
  console.log('locked')
  setTimeout(() => database.close(), 500)
`

describe('the embedded database', () => {
  test('opens a new file that another process is opening at the same time', needsOwnProcess, async t => {
    const folder = await createTempFolder(t)
    const locker = spawn(process.execPath, ['--input-type=module', '-e', LOCKER_SCRIPT, join(folder, 'carrinho.db')], {
      cwd: REPO_ROOT,
      stdio: ['ignore', 'pipe', 'inherit']
    })
    t.after(() => locker.kill())
    await once(locker.stdout, 'data')
    const dialect = await openEmbedded(t, folder)
    const journalMode = await dialect.migrator.withConnection(run => run('select * from pragma_journal_mode'))
    assert.deepEqual(journalMode, [['wal']])
  })

  test('loses no write when two processes checkpoint the WAL concurrently', needsOwnProcess, async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const folder = String(database.env.DATA_DIR)
    const dialect = await openEmbedded(t, folder)
    await dialect.migrator.withMigrationLock(
      () => {},
      run => run('create table rows (writer text, n integer)')
    )
    const rowCount = 500
    const args = ['--import', './scripts/typescript.mjs', '--input-type=module', '-e', WRITER_SCRIPT]
    await Promise.all(
      ['one', 'two'].map(name =>
        promisify(execFile)(process.execPath, [...args, join(folder, 'carrinho.db'), name, String(rowCount)], {
          cwd: REPO_ROOT
        })
      )
    )
    const counts = await database.query(
      'select writer, count(distinct n) as n from rows group by writer order by writer'
    )
    assert.deepEqual(
      counts.map(({ writer, n }) => [writer, n]),
      [
        ['one', rowCount],
        ['two', rowCount]
      ]
    )
    assert.deepEqual(
      (await database.query('select integrity_check as found from pragma_integrity_check')).map(({ found }) => found),
      ['ok']
    )
  })

  for (const [statements, run] of [
    ['reads', countRows],
    ['writes', insertRow]
  ] as const) {
    test(`lets the event loop turn between slow ${statements}, and not between quick ones`, async t => {
      const db = (await openMigratedStore(t)).createSession()
      let listId = 0
      const runTen = async () => {
        for (let n = 0; n < 10; n++) await run(db, ++listId)
      }
      assert.ok((await countEventLoopTurns(t, TIME_SLICE_MS, runTen)) >= 10)
      assert.equal(await countEventLoopTurns(t, 0, runTen), 0)
    })
  }

  test('lets other work run during a slow transaction: reads see none of its writes, and writes wait', async t => {
    const store = await openMigratedStore(t)
    let seenRows: Promise<number> | undefined
    let otherWrite: Promise<unknown> | undefined
    await countEventLoopTurns(t, TIME_SLICE_MS, () =>
      store.createSession().transaction(async tx => {
        await insertRow(tx, 1)
        setImmediate(() => {
          seenRows = countRows(store.createSession())
          otherWrite = insertRow(store.createSession(), 2)
        })
        for (let n = 0; n < 10; n++) assert.equal(await countRows(tx), 1)
        assert.equal(await seenRows, 0)
      })
    )
    await otherWrite
    assert.equal(await countRows(store.createSession()), 2)
  })

  test('lets other work run between the commit of a slow transaction and its checkpoint', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    await migrateTestDatabase(database.env)
    const store = await openTestStore(t, database.env)
    const readFileSize = () => statSync(join(String(database.env.DATA_DIR), 'carrinho.db')).size
    const sizeBefore = readFileSize()
    let sizeAfterCommit = 0
    await countEventLoopTurns(t, TIME_SLICE_MS, () =>
      store.createSession().transaction(async tx => {
        // More than the 1,000 pages at which SQLite would add a checkpoint.
        await tx.runRaw({ sql: 'create table filler as select zeroblob(8000000) as bytes', params: [] }, false)
        setImmediate(() => {
          sizeAfterCommit = readFileSize()
        })
      })
    )
    assert.equal(sizeAfterCommit, sizeBefore)
    assert.ok(readFileSize() > sizeBefore + 8_000_000)
  })

  test('does not yield within a short transaction, even if the time slice ends meanwhile', async t => {
    const db = (await openMigratedStore(t)).createSession()
    await nextTurn()
    let now = 0
    t.mock.method(performance, 'now', () => now)
    await countRows(db)
    now = TIME_SLICE_MS - 1
    let hasTurned = false
    setImmediate(() => {
      hasTurned = true
    })
    await db.transaction(async tx => {
      now = TIME_SLICE_MS + 1
      await insertRow(tx, 1)
      assert.equal(hasTurned, false)
    })
    assert.equal(hasTurned, true)
  })

  test('is SQLite 3.51.3 or later, where concurrent checkpoints cannot reset the WAL', async t => {
    const { version } = await (await openEmbedded(t, await createTempFolder(t))).fetchNodeInfo(1000)
    assert.ok(semver.gte(version, '3.51.3'), version)
  })

  test('uses synchronous=FULL and fullfsync, so that commits are durable on macOS too', async t => {
    const dialect = await openEmbedded(t, await createTempFolder(t))
    const settings = 'select s.synchronous, f.fullfsync from pragma_synchronous s, pragma_fullfsync f'
    assert.deepEqual(await dialect.migrator.withConnection(run => run(settings)), [[2, 1]])
  })

  const skip = skipUnlessInCi(skipWithoutFuse()) ?? false
  test('is rejected on a network drive, with an explanation', { skip }, async t => {
    const folder = await mountFakeNetworkDrive(t)
    await assert.rejects(openEmbedded(t, folder), {
      name: 'ConfigError',
      message: `DATA_DIR: ${folder} is on a network drive (fuse.sshfs), where SQLite loses writes, expects a folder on a disk of this machine`
    })
  })

  test('opens in a chroot, where /proc is not available to identify the file system', { skip }, async t => {
    const DATA_DIR = await createTempFolder(t)
    const withoutProc = ['--mount', 'sh', '-c', 'mount --bind "$DATA_DIR" /proc && exec "$@"', 'sh']
    const { stdout } = await promisify(execFile)('unshare', [...withoutProc, process.execPath, CLI_PATH, 'migrate'], {
      env: buildChildProcessEnv({ DATA_DIR })
    })
    assert.match(stdout, /^the schema is at version \d+$/m)
  })
})
