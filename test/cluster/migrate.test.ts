import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  runCliInChildProcess,
  sendTestRequest,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase,
  type TestDatabaseEngine
} from '../helper.ts'

forEachEngine(
  'carrinho migrate',
  engine => {
    test('is safe to run concurrently and repeatedly', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const results = await Promise.all([1, 2, 3, 4].map(() => runCliInChildProcess(['migrate'], database.env)))
      for (const { code, stderr } of results) assert.equal(code, 0, stderr)
      const versions = await database.query('select version from schema_migrations')
      assert.ok(versions.length > 0)
      assert.equal(new Set(versions.map(row => row.version)).size, versions.length)
      const rerun = await runCliInChildProcess(['migrate'], database.env)
      assert.equal(rerun.code, 0)
      assert.doesNotMatch(rerun.stdout, /repaired/, 'a schema created by migrate needs no repair')
      assert.deepEqual(await database.query('select version from schema_migrations'), versions)
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      assert.equal((await client.addItem()).status, 303)
    })

    test('a server on an outdated schema reports not ready, with the reason, until migrate has run', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const server = await startTestServerProcess(t, database.env, { waitFor: 'live' })
      await eventually(async () => {
        const ready = await sendTestRequest(`${server.url}/health/ready`)
        assert.equal(ready.status, 503)
        assert.match(ready.text, /schema/i)
      })
      assert.equal((await runCliInChildProcess(['migrate'], database.env)).code, 0)
      await eventually(async () => assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200))
    })

    test('fails without printing the password when it cannot connect', async t => {
      const database = await createTestDatabase(t, engine, { migrate: false })
      const url = new URL(String(database.url))
      const { password } = url
      url.password = 'a-wrong-password'
      const wrongPassword = await runCliInChildProcess(['migrate'], { DB_HOST: url.href })
      assert.ok(wrongPassword.code !== 0 && wrongPassword.code !== null)
      assert.ok(wrongPassword.stderr.length > 0)
      assert.ok(!`${wrongPassword.stdout}${wrongPassword.stderr}`.includes('a-wrong-password'))
      url.password = password
      url.port = '1'
      const unreachable = await runCliInChildProcess(['migrate'], { DB_HOST: url.href, DB_REQUEST_MS: '1000' })
      assert.ok(unreachable.code !== 0 && unreachable.code !== null)
      assert.ok(!`${unreachable.stdout}${unreachable.stderr}`.includes(password))
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine(
  'a migration while another holds the lock',
  engine => {
    test('reports that it is waiting, and outlasts a lease from a clock that was a day ahead', async t => {
      const database = await createTestDatabase(t, engine as TestDatabaseEngine)
      const release = await holdLock(t, engine, database)
      const waiting = runCliInChildProcess(['migrate'], database.env)
      await release()
      const { code, stderr } = await waiting
      assert.equal(code, 0, stderr)
      assert.match(stderr, /^waiting for another migration/)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/** Statements that make the first two inserts into `schema_migrations` fail as the victims of a deadlock. */
const DEADLOCK_TWICE = {
  mariadb: [
    'create sequence attempts',
    `create trigger deadlock before insert on schema_migrations for each row
       if nextval(attempts) <= 2 then signal sqlstate '40001' set mysql_errno = 1213; end if`
  ],
  postgres: [
    'create sequence attempts',
    `create function deadlock() returns trigger language plpgsql as $$
       begin if nextval('attempts') <= 2 then raise deadlock_detected; end if; return new; end $$`,
    'create trigger deadlock before insert on schema_migrations for each row execute function deadlock()'
  ]
}

forEachEngine(
  'a migration that loses a deadlock against a web server',
  engine => {
    test('is retried, and reported once', async t => {
      const database = await createTestDatabase(t, engine)
      await database.query('delete from schema_migrations where version = 21')
      for (const statement of DEADLOCK_TWICE[engine as 'mariadb' | 'postgres']) await database.query(statement)
      const { code, stdout, stderr } = await runCliInChildProcess(['migrate'], database.env)
      assert.equal(code, 0, stderr)
      assert.equal(stdout.match(/0021-prices/g)?.length, 1, stdout)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

/**
 * Holds the migration lock and returns a function that releases it. On MariaDB the lock is the lease of a dead
 * migration whose clock was ahead; on PostgreSQL it is the advisory lock of a running one.
 */
async function holdLock(
  t: TestCleanupScope,
  engine: TestDatabaseEngine,
  database: TestDatabase
): Promise<() => Promise<unknown>> {
  if (engine === 'mariadb') {
    await database.query(
      'create table if not exists schema_lock (id int not null primary key, holder varchar(16) not null, expires_at bigint not null)'
    )
    await database.query(`insert into schema_lock values (1, 'a-dead-holder', ${Date.now() + 86_400_000})`)
    return async () => {} // the dead holder never releases it
  }
  const { default: pg } = await import('pg')
  const client = new pg.Client({ connectionString: database.url })
  client.on('error', () => {})
  await client.connect()
  t.after(() => client.end())
  await client.query('select pg_advisory_lock(22777446)')
  return async () => {
    await eventually(async () => {
      const rows = await database.query(
        "select 1 from pg_locks where locktype = 'advisory' and not granted and database = (select oid from pg_database where datname = current_database())"
      )
      assert.equal(rows.length, 1)
    })
    await client.query('select pg_advisory_unlock(22777446)')
  }
}
