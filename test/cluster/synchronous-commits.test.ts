import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import type { Store } from '../../src/open-store.ts'
import type { Db } from '../../src/store/db.ts'
import { startPgBouncer, startPgpool } from '../helper/poolers.ts'
import { type PostgresPrimary, startPostgresPrimary, startPostgresStandby } from '../helper/postgres-primary.ts'
import { assertStatusWarnings } from '../helper/status.ts'
import {
  createSignedInClient,
  createSuiteCleanupScope,
  eventually,
  forEachEngine,
  openTestStore,
  registerTestCleanup,
  sendTestRequest,
  skipWithoutProgram,
  startTestServerProcess,
  type TestEnvVariables,
  TIMEOUTS
} from '../helper.ts'

const POOL_SIZE = 4
const READ = { sql: 'select count(*) from notes', params: [] }
const WAITING_COMMITS = `from pg_stat_activity where wait_event = 'SyncRep'`

const insertNote = (db: Db, note: string) =>
  db.runRaw({ sql: 'insert into notes (note) values ($1) on conflict do nothing', params: [note] }, false)

const WRITES: Record<string, (db: ReturnType<Store['createSession']>, note: string) => Promise<unknown>> = {
  'a single statement': insertNote,
  'a transaction': (db, note) => db.transaction(tx => insertNote(tx, note))
}

forEachEngine(
  'a primary with one synchronous standby',
  () => {
    const suite = createSuiteCleanupScope()
    let primary: PostgresPrimary
    let standby: Awaited<ReturnType<typeof startPostgresStandby>>
    before(async () => {
      primary = await startPostgresPrimary(suite)
      await primary.query(`create table notes (note text primary key, level text default current_setting('synchronous_commit'));
        grant all on notes to carrinho`)
      standby = await startPostgresStandby(suite, primary)
      await primary.set('synchronous_standby_names', 'pg02')
    })

    const countWaitingCommits = async (): Promise<number> => (await primary.query(`select 1 ${WAITING_COMMITS}`)).length

    async function disconnectStandby(t: TestContext): Promise<void> {
      registerTestCleanup(t, () => standby.setConnected(true))
      await standby.setConnected(false)
    }

    async function setForRole(t: TestContext, name: string, value: string): Promise<void> {
      registerTestCleanup(t, () => primary.query(`alter role carrinho reset ${name}`))
      await primary.query(`alter role carrinho set ${name} = ${value}`)
    }

    const routes: { name: string; program?: string; start: (t: TestContext) => Promise<TestEnvVariables> }[] = [
      { name: 'directly', start: async () => primary.env },
      {
        name: 'through PgBouncer',
        program: 'pgbouncer',
        // Each transaction then gets a session without our settings.
        start: async t =>
          primary.envWithPort(await startPgBouncer(t, primary.env.DB_HOST, ['server_reset_query_always = 1']))
      },
      {
        name: 'through pgpool',
        program: 'pgpool',
        start: async t => primary.envWithPort(await startPgpool(t, primary.url, standby.url))
      }
    ]

    for (const { name: route, program, start } of routes) {
      describe(route, { skip: program !== undefined && skipWithoutProgram(program) }, () => {
        for (const [configured, expected] of [
          ['off', 'local'],
          ['remote_apply', 'remote_apply']
        ] as const) {
          test(`writes and migrations commit with ${expected} if synchronous_commit is ${configured}`, async t => {
            await primary.query('delete from notes')
            await setForRole(t, 'synchronous_commit', configured)
            const store = await openTestStore(t, await start(t))
            const db = store.createSession(TIMEOUTS.response)
            for (const [kind, write] of Object.entries(WRITES)) await db.withRetry(() => write(db, kind))
            await store.dialect.migrator.withMigrationLock(
              () => {},
              run => run(`insert into notes (note) values ('a migration')`)
            )
            assert.deepEqual(await primary.query('select level from notes'), Array(3).fill({ level: expected }))
          })
        }

        for (const [kind, write] of Object.entries(WRITES)) {
          test(`${kind} whose wait was cancelled is acknowledged only once the standby has it`, async t => {
            await setForRole(t, 'client_min_messages', 'error')
            const retried: string[] = []
            const env = { ...(await start(t)), DB_STATEMENT_MS: '60000' }
            const store = await openTestStore(t, env, { retried: cause => retried.push(cause) })
            await disconnectStandby(t)
            const db = store.createSession(TIMEOUTS.response)
            const writing = db.withRetry(() => write(db, `${kind} ${route}`))
            await eventually(async () => assert.equal(await countWaitingCommits(), 1))
            await primary.query(`select pg_cancel_backend(pid) ${WAITING_COMMITS}`)
            // The retry changes no row, so the commit that now waits is the one that follows it.
            await eventually(async () => {
              assert.ok(retried.includes('08007'))
              assert.equal(await countWaitingCommits(), 1)
            })
            assert.equal(await Promise.race([writing, 'pending']), 'pending')
            await standby.setConnected(true)
            await writing
          })
        }

        test('without the standby, readers keep reading, few commits wait, and writes resume with it', async t => {
          const env = { ...(await start(t)), DB_POOL: String(POOL_SIZE), DB_STATEMENT_MS: '500', DRAIN_MS: '0' }
          // `status` would report the server that this test killed on an earlier route.
          await primary.query('delete from servers')
          const server = await startTestServerProcess(t, env)
          const client = await createSignedInClient(t, server)
          await client.addItem({ tipo: 'Leite' })
          const visitors = Array.from({ length: 10 * POOL_SIZE })
          // Each page then tries to extend the session.
          await primary.query('update sessions set last_seen_at = 0')
          // This is a second web server, with a full pool.
          const store = await openTestStore(t, env)
          const readConcurrently = () =>
            Promise.all(visitors.map(() => store.createSession(TIMEOUTS.response).runRaw(READ, true)))
          const early = store.createSession(TIMEOUTS.response)
          await early.withRetry(() => insertNote(early, `early ${route}`))
          await eventually(async () => {
            await readConcurrently()
            assert.equal(store.dialect.gauges().idle, POOL_SIZE)
          })
          await disconnectStandby(t)

          const attemptWrite = async (writer: Store, note: string): Promise<void> => {
            const db = writer.createSession(1000)
            await assert.rejects(db.withRetry(() => insertNote(db, `${note} ${route}`)))
          }
          await Promise.all(visitors.map((_, n) => attemptWrite(store, `first ${n}`)))
          for (const { status } of await Promise.all(visitors.map(() => client.get('/carrinho/'))))
            assert.equal(status, 200)
          const { stdout } = await assertStatusWarnings(env, /^pg01 waits for a standby, but none is connected/)
          assert.doesNotMatch(stdout, /slow node/)
          assert.equal((await sendTestRequest(`${server.url}/health`)).status, 200)
          const waiting = await countWaitingCommits()
          assert.ok(waiting > 0 && waiting <= 2 * POOL_SIZE, `${waiting} commits of two pools are waiting`)

          await server.kill()
          const waitingAtRestart = await countWaitingCommits()
          const restarted = await openTestStore(t, env)
          await Promise.all(visitors.map((_, n) => attemptWrite(n % 2 ? store : restarted, `later ${n}`)))
          assert.equal(await countWaitingCommits(), waitingAtRestart)
          await readConcurrently()
          assert.ok(store.dialect.gauges().open <= 2, 'the waiting commits count towards the pool')

          const db = store.createSession(TIMEOUTS.recovery)
          const held = db.withRetry(() => insertNote(db, `held ${route}`))
          await standby.setConnected(true)
          await held
        })
      })
    }

    test("a pooler's session does not keep the raised setting", { skip: skipWithoutProgram('pgbouncer') }, async t => {
      await primary.set('synchronous_commit', 'off')
      const port = await startPgBouncer(t, primary.env.DB_HOST, ['max_db_connections = 1'])
      const db = (await openTestStore(t, primary.envWithPort(port))).createSession(TIMEOUTS.response)
      await db.withRetry(() => insertNote(db, 'before the repair'))
      await primary.set('synchronous_commit', 'on')
      await db.withRetry(() => insertNote(db, 'after the repair'))
      assert.deepEqual(
        await primary.query(`select level from notes where note like '% the repair' order by note desc`),
        [{ level: 'local' }, { level: 'on' }]
      )
    })

    test('a role that may not read pg_stat_activity can write', async t => {
      await primary.query('revoke select on pg_stat_activity from public')
      registerTestCleanup(t, () => primary.query('grant select on pg_stat_activity to public'))
      const db = (await openTestStore(t, primary.env)).createSession(TIMEOUTS.response)
      await db.withRetry(() => insertNote(db, 'without the privilege'))
    })
  },
  { only: ['postgres'] }
)
