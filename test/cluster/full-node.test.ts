import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { classifyMysqlError } from '../../src/store/drivers/mysql-errors.ts'
import { classifyPostgresError } from '../../src/store/drivers/postgres-errors.ts'
import { classifySqliteError } from '../../src/store/drivers/sqlite-errors.ts'
import {
  addItemsUntilStorageFull,
  assertRecoversFromFullStorage,
  assertServerReportsStorageFull,
  buildAddItemFormFields,
  buildDatabaseHaproxyConfig,
  copyAccountsToTestDatabase,
  createSignedInClient,
  createTestDatabase,
  forEachEngine,
  mountSmallTestDisk,
  type SmallTestDisk,
  sendTestRequest,
  skipUnlessInCi,
  skipWithoutHaproxy,
  skipWithoutTmpfs,
  startPerTestDatabaseServer,
  startTestHaproxy,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase,
  type TestDatabaseEngine
} from '../helper.ts'

type ServerEngine = Exclude<TestDatabaseEngine, 'sqlite'>

const skip = skipUnlessInCi(skipWithoutTmpfs()) ?? false

/**
 * Creates a database on a server with its own small disk, or returns undefined if the engine is not installed. All such
 * servers use the same credentials and database name.
 */
async function createDatabaseOnSmallDisk(
  t: TestCleanupScope,
  engine: ServerEngine
): Promise<{ disk: SmallTestDisk; database: TestDatabase } | undefined> {
  const disk = await mountSmallTestDisk(t, 160 * 1024)
  const options = engine === 'mariadb' ? ['--innodb-log-file-size=8M'] : []
  const server = await startPerTestDatabaseServer(t, engine, disk.folder, { options, password: 'the same everywhere' })
  return server === undefined
    ? undefined
    : { disk, database: await createTestDatabase(t, engine, { server, name: 'lists' }) }
}

forEachEngine(
  'a database server on a full disk',
  engine => {
    assert.ok(engine !== 'sqlite')

    test('writes fail with a page that keeps the input, nothing is lost, and the web server recovers', {
      skip
    }, async t => {
      const setup = await createDatabaseOnSmallDisk(t, engine)
      if (!setup) return t.skip(skipUnlessInCi(`no ${engine} to start`))
      const { disk, database } = setup
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      disk.fill()
      const fillResult = await addItemsUntilStorageFull(client, 2000)
      await assertServerReportsStorageFull(server, client, fillResult.added)
      disk.free()
      await assertRecoversFromFullStorage(server, client, fillResult)
    })

    test('writes are retried on a node with free space, and no request fails', {
      skip: skip || (skipWithoutHaproxy() ?? false)
    }, async t => {
      const [small, large] = [await createDatabaseOnSmallDisk(t, engine), await createDatabaseOnSmallDisk(t, engine)]
      if (!small || !large) return t.skip(skipUnlessInCi(`no ${engine} to start`))
      const direct = await startTestServerProcess(t, large.database.env)
      const client = await createSignedInClient(t, direct)
      await copyAccountsToTestDatabase(large.database, small.database)
      // Fill the small node until it rejects items.
      const fillingServer = await startTestServerProcess(t, small.database.env)
      client.moveTo(fillingServer)
      small.disk.fill()
      const itemsOnSmall = (await addItemsUntilStorageFull(client, 2000)).added.length
      await fillingServer.stop()

      const { port } = await startTestHaproxy(t, ({ port }) =>
        buildDatabaseHaproxyConfig(port, [small.database, large.database])
      )
      const server = await startTestServerProcess(t, large.database.envWithPort(port))
      client.moveTo(server)
      await client.get('/carrinho/')
      const form = buildAddItemFormFields(client, { local: 'x'.repeat(140) })
      const add = async (n: number) => {
        const type = `${n} `.padEnd(140, '.')
        const reply = await client.postRaw('/carrinho/', { ...form, product_type: type, operation: `elsewhere-${n}` })
        assert.equal(reply.status, 303, `item ${n}`)
      }
      // Two concurrent requests need two connections, which reach both nodes. A single one could always get the same
      // node.
      for (let n = 0; n < 40; n += 2) await Promise.all([add(n), add(n + 1)])
      const count = async ({ database }: { database: TestDatabase }) =>
        Number((await database.query('select count(*) as n from compras'))[0]?.n)
      assert.equal(await count(large), 40)
      assert.equal(await count(small), itemsOnSmall)
      const { text } = await sendTestRequest(`${server.url}/metrics`)
      assert.match(
        text,
        /carrinho_database_retries_total\{[^}]*cause="(1114|53100)"[^}]*\} [1-9]/,
        'some writes were retried'
      )
      assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/**
 * Statements for a trigger that raises the engine's own disk-full error. This covers quotas, and machines that cannot
 * mount a small disk.
 */
const diskFullTriggers = {
  mariadb: (code: string, message: string) => [
    `create trigger no_room before insert on compras for each row
       signal sqlstate 'HY000' set mysql_errno = ${code}, message_text = '${message}'`
  ],
  postgres: (code: string, message: string) => [
    `create function no_room() returns trigger language plpgsql as $$ begin
       raise exception '${message}' using errcode = '${code}'; end $$`,
    'create trigger no_room before insert on compras for each row execute function no_room()'
  ]
}

const diskFullErrors = {
  mariadb: [
    ['1114', "The table ''compras'' is full"],
    ['1030', 'Got error 122 "Disk quota exceeded" from storage engine InnoDB']
  ],
  postgres: [
    ['53100', 'could not extend file "base/1/2": No space left on device'],
    ['XX000', 'could not extend file "base/1/2": Disk quota exceeded']
  ]
} as const

forEachEngine(
  'a database that reports a full disk',
  engine => {
    assert.ok(engine !== 'sqlite')

    for (const [code, message] of diskFullErrors[engine]) {
      test(`the write is retried, then fails with a page that keeps the input: ${message}`, async t => {
        const database = await createTestDatabase(t, engine)
        const server = await startTestServerProcess(t, database.env)
        const client = await createSignedInClient(t, server)
        for (const statement of diskFullTriggers[engine](code, message)) await database.query(statement)
        const fillResult = await addItemsUntilStorageFull(client, 1)
        await assertServerReportsStorageFull(server, client, [])
        const { text } = await sendTestRequest(`${server.url}/metrics`)
        assert.match(text, new RegExp(`carrinho_storage_full_total\\{[^}]*cause="${code}"[^}]*\\} 2\n`))
        await database.query(engine === 'postgres' ? 'drop trigger no_room on compras' : 'drop trigger no_room')
        await assertRecoversFromFullStorage(server, client, fillResult)
      })
    }
  },
  { only: ['mariadb', 'postgres'] }
)

describe('classification of storage errors', () => {
  const driverError = (code: number | string, message = '') =>
    typeof code === 'number'
      ? Object.assign(new Error(message), { errno: code })
      : Object.assign(new Error(message), { code })

  test('MariaDB disk-full errors are distinguished from other I/O errors', () => {
    const full: [number, string][] = [
      [1114, "The table 'compras' is full"],
      [1021, 'Disk full (/tmp/x); waiting for someone to free some space...'],
      [1030, 'Got error 28 "No space left on device" from storage engine InnoDB'],
      [1030, 'Got error 122 "Disk quota exceeded" from storage engine InnoDB'],
      [1030, 'Got error 135 "No more room in record file" from storage engine MyISAM'],
      [1026, `Error writing file './lists/x' (errno: 28 "No space left on device")`],
      [1878, 'Temporary file write failure.'],
      [3, `Error writing file '/tmp/MLfd=33' (Errcode: 28 "No space left on device")`],
      [1, `Can't create/write to file '/tmp/MYfd=33' (Errcode: 122 "Disk quota exceeded")`]
    ]
    for (const [code, text] of full) assert.equal(classifyMysqlError(driverError(code, text)), 'full', text)
    const other: [number, string][] = [
      [1030, 'Got error 5 "Input/output error" from storage engine InnoDB'],
      [1030, 'Got error 128 from storage engine'],
      [1026, `Error writing file './lists/28' (errno: 5 "Input/output error")`],
      [1146, "Table 'lists.error 28' doesn't exist"]
    ]
    for (const [code, text] of other) assert.equal(classifyMysqlError(driverError(code, text)), 'permanent', text)
  })

  test('read-only nodes and unwritable files are classified as read-only', () => {
    for (const code of [1290, 1792, 1836, 1036, 1874])
      assert.equal(classifyMysqlError(driverError(code)), 'readOnly', String(code))
    assert.equal(classifyPostgresError(driverError('25006')), 'readOnly')
    const notWritable = () => false
    for (const code of ['SQLITE_READONLY', 'SQLITE_READONLY_DBMOVED']) {
      assert.equal(classifySqliteError(driverError(code)), 'readOnly', code)
    }
    for (const code of ['SQLITE_IOERR_WRITE', 'SQLITE_IOERR_FSYNC', 'SQLITE_CANTOPEN']) {
      assert.equal(classifySqliteError(driverError(code), notWritable), 'readOnly', code)
    }
    for (const code of ['SQLITE_CORRUPT', 'SQLITE_ERROR'])
      assert.equal(classifySqliteError(driverError(code), notWritable), 'permanent', code)
    assert.equal(classifySqliteError(driverError('SQLITE_CONSTRAINT_UNIQUE'), notWritable), 'duplicate')
  })

  test('PostgreSQL and SQLite disk-full errors are distinguished from other errors', () => {
    assert.equal(classifyPostgresError(driverError('53100', 'could not extend file')), 'full')
    for (const reason of ['Disk quota exceeded', 'File too large']) {
      assert.equal(
        classifyPostgresError(driverError('XX000', `could not write to file "base/pgsql_tmp/1": ${reason}`)),
        'full'
      )
    }
    const translated = Object.assign(
      driverError('XX000', 'não pôde estender arquivo "base/1/2": Quota de disco excedida'),
      {
        routine: 'mdextend'
      }
    )
    assert.equal(classifyPostgresError(translated), 'full')
    assert.equal(classifyPostgresError(driverError('XX000', 'unable to read data from DB node 1')), 'unknown')
    assert.equal(classifyPostgresError(driverError('53200', 'out of memory')), 'permanent')
    for (const code of ['SQLITE_FULL', 'SQLITE_IOERR_WRITE', 'SQLITE_IOERR_SHMSIZE']) {
      assert.equal(classifySqliteError(driverError(code)), 'full', code)
    }
    assert.equal(classifySqliteError(driverError('SQLITE_IOERR_READ')), 'permanent')
  })
})
