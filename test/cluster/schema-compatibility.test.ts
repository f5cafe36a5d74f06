import assert from 'node:assert/strict'
import { join } from 'node:path'
import { before, test } from 'node:test'
import { RELEASE_VERSION } from '../../src/shared/release.ts'
import type { TestServer } from '../helper/test-server.ts'
import {
  createFakeRelease,
  createSignedInClient,
  createSuiteCleanupScope,
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  runCliInChildProcess,
  sendTestRequest,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase
} from '../helper.ts'

const NEXT_RELEASE = '99.0.0'
const EXPAND_SQL = `-- expand\n-- serves: ${RELEASE_VERSION}\nalter table compras add column mark integer null;\n`
const CONTRACT_SQL = `-- contract\n-- serves: ${NEXT_RELEASE}\nalter table compras drop column mark;\n`
const BREAKING_SQL = 'create table broken (id integer not null primary key);\n'

const INCOMPATIBLE_MESSAGE = new RegExp(
  `9001-broken serves no older release: use a newer carrinho than ${RELEASE_VERSION}`
)

const getReadiness = async ({ url }: TestServer) => {
  const { status, text } = await sendTestRequest(`${url}/health/ready`)
  return { status, text }
}

/** Asserts that the server stays ready across several of its schema checks, which run every second. */
async function assertStaysReady(server: TestServer): Promise<void> {
  const until = Date.now() + 2500
  while (Date.now() < until) {
    const { status, text } = await getReadiness(server)
    assert.equal(status, 200, text)
    await new Promise(resolve => setTimeout(resolve, 50))
  }
}

const waitUntilReady = (server: TestServer) =>
  eventually(async () => assert.equal((await getReadiness(server)).status, 200))

const waitUntilUnready = (server: TestServer, reason: RegExp) =>
  eventually(async () => {
    const { status, text } = await getReadiness(server)
    assert.equal(status, 503)
    assert.match(text, reason)
  })

const waitForHeartbeat = (database: TestDatabase, name: string, since = 0) =>
  eventually(async () => {
    const rows = await database.query('select name, seen_at from servers')
    const hasHeartbeat = rows.some(row => row.name === name && Number(row.seen_at) > since)
    assert.ok(hasHeartbeat, `no heartbeat of ${name} since ${since}: ${JSON.stringify(rows)}`)
  })

const appliedMigrationNames = async (database: TestDatabase) =>
  (await database.query('select version, name from schema_migrations order by version')).map(({ name }) => String(name))

forEachEngine('different releases on one schema', engine => {
  const scope = createSuiteCleanupScope()
  /** A release that adds a column, and drops it once no server of an older release is left. */
  let nextCli: string
  /** A release with a migration that is incompatible with all older releases. */
  let breakingCli: string

  before(async () => {
    nextCli = await createFakeRelease(scope, NEXT_RELEASE, { '9001-mark': EXPAND_SQL, '9002-no-mark': CONTRACT_SQL })
    breakingCli = await createFakeRelease(scope, NEXT_RELEASE, { '9001-broken': BREAKING_SQL })
  })

  const migrate = async (cliPath: string | undefined, database: TestDatabase) => {
    const { code, stdout, stderr } = await runCliInChildProcess(['migrate'], database.env, '', cliPath)
    return { code, output: stdout + stderr }
  }

  const startOld = async (t: TestCleanupScope, database: TestDatabase, name = 'old') => {
    const server = await startTestServerProcess(t, { ...database.env, SERVER_NAME: name })
    await waitForHeartbeat(database, name)
    return server
  }

  test('during expand, roll out and contract, the old server keeps serving and shares forms and sessions with the new', async t => {
    const database = await createTestDatabase(t, engine)
    const oldServer = await startOld(t, database)
    const first = await migrate(nextCli, database)
    assert.equal(first.code, 0, first.output)
    assert.match(
      first.output,
      new RegExp(`held back 9002-no-mark, which serves releases from ${NEXT_RELEASE} on: old \\(${RELEASE_VERSION}\\)`)
    )
    assert.deepEqual((await appliedMigrationNames(database)).slice(-1), ['9001-mark'])
    const migratedAt = Date.now()
    await assertStaysReady(oldServer)

    const newServer = await startTestServerProcess(t, { ...database.env, SERVER_NAME: 'young' }, { cli: nextCli })
    const client = await createSignedInClient(t, oldServer)
    for (const [from, to] of [
      [oldServer, newServer],
      [newServer, oldServer],
      [oldServer, oldServer],
      [newServer, newServer]
    ] as const) {
      client.moveTo(from)
      await client.get('/carrinho/')
      client.moveTo(to)
      assert.equal((await client.addItem({ tipo: `from ${from.name} to ${to.name}` })).status, 303)
    }
    const [{ id } = assert.fail('no items')] = await client.items()
    await client.get('/carrinho/')
    client.moveTo(oldServer)
    assert.equal((await client.postJson('/apagar_artigo', { id })).status, 200)
    assert.equal((await client.items()).length, 3)
    client.moveTo(newServer)
    assert.equal((await client.items()).length, 3)

    // Servers on the embedded database record a heartbeat only once a minute.
    if (engine !== 'sqlite') await waitForHeartbeat(database, 'old', migratedAt + 1500)
    await waitForHeartbeat(database, 'young')
    const status = await runCliInChildProcess(['status'], database.env)
    assert.equal(status.code, 0, status.stderr)
    assert.match(status.stdout, new RegExp(`^server: old, release ${RELEASE_VERSION},`, 'm'))
    assert.match(status.stdout, new RegExp(`^server: young, release ${NEXT_RELEASE},`, 'm'))
    const rerun = await migrate(nextCli, database)
    assert.equal(rerun.code, 0, rerun.output)
    assert.match(rerun.output, /held back 9002-no-mark/)

    assert.equal(await oldServer.stop(), 0)
    const last = await migrate(nextCli, database)
    assert.equal(last.code, 0, last.output)
    assert.ok(!last.output.includes('held back'), last.output)
    assert.deepEqual((await appliedMigrationNames(database)).slice(-2), ['9001-mark', '9002-no-mark'])
    await assertStaysReady(newServer)
    assert.equal((await client.items()).length, 3)
  })

  test('an incompatible migration is refused while the old server runs, and applied once it has stopped', async t => {
    const database = await createTestDatabase(t, engine)
    const oldServer = await startOld(t, database)
    const applied = await appliedMigrationNames(database)
    const refused = await migrate(breakingCli, database)
    assert.equal(refused.code, 1, refused.output)
    assert.ok(refused.output.includes(`older than ${NEXT_RELEASE}: stop old (${RELEASE_VERSION}),`), refused.output)
    assert.deepEqual(await appliedMigrationNames(database), applied)
    assert.equal((await (await createSignedInClient(t, oldServer)).addItem()).status, 303)

    assert.equal(await oldServer.stop(), 0)
    assert.equal((await migrate(breakingCli, database)).code, 0)
    assert.deepEqual(await appliedMigrationNames(database), [...applied, '9001-broken'])
  })

  test('after an incompatible migration the old server is not ready and returns 503, and its migrate and status explain why', async t => {
    const database = await createTestDatabase(t, engine)
    const oldServer = await startOld(t, database)
    const client = await createSignedInClient(t, oldServer)
    await client.addItem()
    // This is what a server finds that was frozen, or started, while `migrate` looked for it.
    await database.query(`insert into schema_migrations (version, name, applied_at) values (9001, '9001-broken', 0)`)
    await waitUntilUnready(oldServer, INCOMPATIBLE_MESSAGE)
    await eventually(() =>
      assert.equal(oldServer.logs.filter(line => line.includes('database schema is incompatible')).length, 1)
    )
    const page = await client.get('/carrinho/')
    assert.equal(page.status, 503)
    for (const command of ['migrate', 'status']) {
      const result = await runCliInChildProcess([command], database.env)
      assert.equal(result.code, 1)
      assert.match(result.stderr, INCOMPATIBLE_MESSAGE)
    }
  })

  test("a newer release's commands leave the schema unchanged and say to run migrate", async t => {
    const database = await createTestDatabase(t, engine)
    const oldServer = await startOld(t, database)
    const client = await createSignedInClient(t, oldServer)
    const applied = await appliedMigrationNames(database)
    for (const args of [
      ['status'],
      ['user', 'add', 'rui@example.org', '--name', 'Rui', '--password-stdin'],
      ['user', 'passwd', client.account.email, '--password-stdin'],
      ['token', 'add', client.account.email]
    ]) {
      const { code, stderr } = await runCliInChildProcess(args, database.env, 'uma palavra comprida', breakingCli)
      assert.equal(code, 1, args.join(' '))
      assert.match(stderr, /^the schema is at .* needs 9001-broken: run carrinho migrate\n$/, args.join(' '))
    }
    const file = join(await createTempFolder(t), 'copy.db')
    const backup = await runCliInChildProcess(['backup', file], database.env, '', breakingCli)
    assert.equal(backup.code, engine === 'sqlite' ? 0 : 2, backup.stderr)
    assert.deepEqual(await appliedMigrationNames(database), applied)
    assert.equal((await client.addItem()).status, 303)
  })

  test("the old release's migrate changes nothing on a newer, compatible schema", async t => {
    const database = await createTestDatabase(t, engine)
    assert.equal((await migrate(nextCli, database)).code, 0)
    await database.query('delete from schema_migrations where version = 9002')
    const before = await database.query('select * from schema_migrations order by version')
    const { code, output } = await migrate(undefined, database)
    assert.equal(code, 0, output)
    assert.match(
      output,
      new RegExp(`a newer release applied 9001-mark; this release \\(${RELEASE_VERSION}\\) is compatible`)
    )
    assert.deepEqual(await database.query('select * from schema_migrations order by version'), before)
    const server = await startTestServerProcess(t, database.env)
    assert.equal((await (await createSignedInClient(t, server)).addItem()).status, 303)
  })

  test('a contract migration is held back until the heartbeats of older servers have expired', async t => {
    const database = await createTestDatabase(t, engine, { migrate: false })
    // Leave the heartbeat row of a 0.1.0 server that has just been killed.
    const previousCli = await createFakeRelease(t, '0.1.0')
    const stoppedServer = await startTestServerProcess(
      t,
      { ...database.env, SERVER_NAME: 'gone' },
      { cli: previousCli, waitFor: 'live' }
    )
    assert.equal((await migrate(previousCli, database)).code, 0)
    await waitForHeartbeat(database, 'gone')
    await stoppedServer.kill()
    await database.query('delete from schema_migrations where version = 6')
    const first = await migrate(undefined, database)
    assert.equal(first.code, 0, first.output)
    assert.match(first.output, /held back 0006-drop-operations, .*: gone \(0\.1\.0\) still serving/)
    // The current release serves while the contract migration is pending.
    const server = await startTestServerProcess(t, database.env)
    assert.equal((await (await createSignedInClient(t, server)).addItem()).status, 303)
    const { stdout, code } = await runCliInChildProcess(['status'], database.env)
    assert.equal(code, 0)
    assert.match(stdout, /pending migration; run carrinho migrate when all servers are upgraded: 0006-drop-operations/)
    await database.query(`update servers set seen_at = seen_at - 400000 where name = 'gone'`)
    const results = await Promise.all([1, 2, 3, 4].map(() => migrate(undefined, database)))
    for (const { code, output } of results) assert.equal(code, 0, output)
    assert.ok((await appliedMigrationNames(database)).includes('0006-drop-operations'))
    await assertStaysReady(server)
  })

  test('a schema without schema_migrations.serves is usable, and migrate fills that column in', async t => {
    const database = await createTestDatabase(t, engine)
    if (engine === 'sqlite') assert.equal((await migrate(undefined, database)).code, 0)
    const server = engine === 'sqlite' ? undefined : await startTestServerProcess(t, database.env)
    await database.query('delete from schema_migrations where version = 6')
    await database.query('alter table schema_migrations drop column serves')
    if (server) await assertStaysReady(server)
    const results = await Promise.all([1, 2, 3].map(() => migrate(undefined, database)))
    for (const { code, output } of results) assert.equal(code, 0, output)
    const rows = await database.query(
      'select version, serves from schema_migrations where version in (1, 4, 6) order by version'
    )
    assert.deepEqual(
      rows.map(({ version, serves }) => [Number(version), serves]),
      [
        [1, null],
        [4, '0.2.0'],
        [6, '0.2.0']
      ]
    )
  })

  if (engine === 'sqlite') return

  test('a new server started before its migration waits for it, while the old one serves', async t => {
    const database = await createTestDatabase(t, engine)
    const oldServer = await startOld(t, database)
    const newServer = await startTestServerProcess(t, database.env, { cli: nextCli, waitFor: 'live' })
    await waitUntilUnready(
      newServer,
      new RegExp(`this release \\(${NEXT_RELEASE}\\) needs 9001-mark: run carrinho migrate`)
    )
    assert.equal((await getReadiness(oldServer)).status, 200)
    assert.equal((await migrate(nextCli, database)).code, 0)
    await waitUntilReady(newServer)
    await assertStaysReady(oldServer)
    // Roll back: the schema stays, and the previous release serves again.
    assert.equal(await newServer.stop(), 0)
    const rolledBack = await startTestServerProcess(t, database.env)
    assert.equal((await (await createSignedInClient(t, rolledBack)).addItem()).status, 303)
  })

  test('a draining server holds back a contract migration, and a stopped one does not', async t => {
    const database = await createTestDatabase(t, engine)
    const drainingServer = await startTestServerProcess(t, {
      ...database.env,
      SERVER_NAME: 'leaving',
      DRAIN_MS: '600000'
    })
    const stoppedServer = await startOld(t, database, 'gone')
    await waitForHeartbeat(database, 'leaving')
    drainingServer.process.kill('SIGTERM')
    await waitUntilUnready(drainingServer, /shutting down/)
    assert.equal(await stoppedServer.stop(), 0)
    const { output } = await migrate(nextCli, database)
    assert.match(output, new RegExp(`held back 9002-no-mark, .*: leaving \\(${RELEASE_VERSION}\\)`))
    assert.ok(!output.includes('gone'), output)
  })
})
