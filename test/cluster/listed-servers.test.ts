import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { getPruneCutoffs } from '../../src/pruning.ts'
import { DAY_MS, HOUR_MS } from '../../src/shared/time.ts'
import { assertStatusWarnings, waitForLoggedWarnings } from '../helper/status.ts'
import {
  createTestDatabase,
  eventually,
  forEachEngine,
  migrateTestDatabase,
  runCliInChildProcess,
  startTestServerProcess,
  type TestDatabase
} from '../helper.ts'

const SILENT_WEB02 = /^the web server web02 is silent.*SERVER_NAME=web02/

/** Inserts the row that a killed server of release 1.4 leaves. */
const insertServer = ({ query }: TestDatabase, id: string, name: string, ageMs: number) =>
  query(
    `insert into servers (id, name, address, release_version, seen_at) values ('${id}', '${name}', '', '1.4.0', ${Date.now() - ageMs})`
  )

const waitForRows = ({ query }: TestDatabase, count: number) =>
  eventually(async () => assert.equal((await query('select id from servers')).length, count))

forEachEngine('web servers that share a database', engine => {
  test('are listed by `carrinho status` until they shut down', async t => {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, { ...database.env, SERVER_NAME: 'web07' })
    const getStatus = async () => (await runCliInChildProcess(['status'], database.env)).stdout
    await eventually(async () =>
      assert.match(await getStatus(), /^server: web07, release \d+\.\d+\.\d+, .* seen \d+ s ago$/m)
    )
    await server.stop()
    assert.doesNotMatch(await getStatus(), /^server:/m)
  })
})

forEachEngine(
  'a silent web server',
  engine => {
    test('stays listed with a warning until its name returns, also if the successor then shuts down', async t => {
      const database = await createTestDatabase(t, engine)
      const { env, query } = database
      const start = (SERVER_NAME: string) => startTestServerProcess(t, { ...env, SERVER_NAME })
      const killed = await start('web02')
      await waitForRows(database, 1)
      await killed.kill()
      await query('update servers set seen_at = seen_at - 120000')
      const survivor = await start('web01')
      const { stdout } = await assertStatusWarnings(env, SILENT_WEB02)
      assert.match(stdout, /^server: web01, .*, seen \d+ s ago\nserver: web02, .*, silent for 2 minutes/m)
      await waitForLoggedWarnings(survivor, [])
      await survivor.stop()

      const successor = await start('web02')
      assert.doesNotMatch((await assertStatusWarnings(env)).stdout, /silent/)
      await successor.stop()
      assert.doesNotMatch((await assertStatusWarnings(env)).stdout, /^server:/m)
    })

    test('is reported once however often it crashed, and for a day', async t => {
      const database = await createTestDatabase(t, engine)
      await insertServer(database, 'expired', 'web01', DAY_MS + 1000)
      await insertServer(database, 'first', 'web02', 23.5 * HOUR_MS)
      await insertServer(database, 'second', 'web02', 23 * HOUR_MS)
      for (let crash = 0; crash < 110; crash++)
        await insertServer(database, `${crash}`, 'web03', HOUR_MS + 1000 * crash)
      const { stdout } = await assertStatusWarnings(database.env, SILENT_WEB02, /web03 is silent/)
      assert.match(stdout, /^server: web02, release 1\.4\.0, at an unknown address, silent for 23 hours/m)
      assert.doesNotMatch(stdout, /web01/)
      assert.equal(getPruneCutoffs(DAY_MS).servers, 0)
    })

    test('is not confused with a running one whose clock is behind', async t => {
      const database = await createTestDatabase(t, engine)
      await insertServer(database, 'late', 'web02', 60_000)
      let isRunning = true
      const status = assertStatusWarnings(database.env).finally(() => {
        isRunning = false
      })
      const writeHeartbeats = async () => {
        while (isRunning) {
          await database.query(`update servers set seen_at = ${Date.now() - 60_000}`)
          await sleep(500)
        }
      }
      await Promise.all([status, writeHeartbeats()])
    })

    test('of a restored backup is removed by `migrate --after-restore`, but not by `migrate`', async t => {
      const database = await createTestDatabase(t, engine)
      await insertServer(database, 'old', 'web02', HOUR_MS)
      await migrateTestDatabase(database.env)
      await waitForRows(database, 1)
      assert.equal((await runCliInChildProcess(['migrate', '--after-restore'], database.env)).code, 0)
      await assertStatusWarnings(database.env)
    })

    test('loses its row when a server of its name shuts down, unlike a running one of that name', async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, { ...database.env, SERVER_NAME: 'web02' })
      await insertServer(database, 'killed', 'web02', HOUR_MS)
      await insertServer(database, 'twin', 'web02', 0)
      await server.stop()
      assert.deepEqual(await database.query('select id from servers'), [{ id: 'twin' }])
    })
  },
  { only: ['mariadb', 'postgres'] }
)

test('the embedded database reports no silent web server', async t => {
  const database = await createTestDatabase(t, 'sqlite')
  await migrateTestDatabase(database.env)
  await insertServer(database, 'killed', 'web02', HOUR_MS)
  assert.doesNotMatch((await assertStatusWarnings(database.env)).stdout, /web02/)
})
