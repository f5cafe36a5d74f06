import assert from 'node:assert/strict'
import { execSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { RELEASE_VERSION } from '../../src/shared/release.ts'
import { skipWithoutProgram } from '../helper/engines.ts'
// @ts-expect-error: plain JavaScript, because servers under test load it too
import { forwardSockets } from '../helper/forward-sockets.mjs'
import { assertStatusWarnings, readLoggedField, waitForLoggedWarnings } from '../helper/status.ts'
import {
  addPictureViaForm,
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  generateTestJpeg,
  getTestDatabasePort,
  migrateTestDatabase,
  registerTestCleanup,
  runCliInChildProcess,
  signUpUserForPictureTest,
  startTestServerProcess
} from '../helper.ts'
import {
  createEmptySite,
  createSiteWithAccount,
  dumpToNewFile,
  runCliSuccessfully,
  startSiteWithPictures
} from '../release/archive-helpers.ts'

const OLD = 'the old secret of this site'
const NEW = 'the new secret of this site'

forEachEngine('the warnings about web servers', engine => {
  test('name the servers that cannot verify each other’s SESSION_SECRET, and allow a rotation', async t => {
    const { env } = await createTestDatabase(t, engine)
    const start = (SERVER_NAME: string, SESSION_SECRET: string) =>
      startTestServerProcess(t, { ...env, SERVER_NAME, SESSION_SECRET, TRUST_PROXY: undefined })
    const first = await start('web01', OLD)
    const second = await start('web02', `${OLD},${NEW}`)
    await start('web03', `${NEW},${OLD}`)
    const { warnings } = await eventually(async () => {
      const result = await assertStatusWarnings(env, /^web01 and web03 disagree about SESSION_SECRET/)
      assert.doesNotMatch(result.stdout, /^unknown/m)
      return result
    })
    await waitForLoggedWarnings(second, warnings)
    await first.stop()
    await assertStatusWarnings(env)
    await waitForLoggedWarnings(second, warnings, warnings)
  })

  test('name the picture folder of another site, with a command that reassigns it', async t => {
    const FILES_DIR = join(await createTempFolder(t), "Ana's pictures")
    await mkdir(FILES_DIR)
    const owner = await createTestDatabase(t, 'sqlite')
    const ownerServer = await startTestServerProcess(t, { ...owner.env, FILES_DIR })
    await eventually(() => assert.ok(existsSync(join(FILES_DIR, '.site-id'))))
    await ownerServer.stop()
    const { env } = await createTestDatabase(t, engine)
    await migrateTestDatabase(env)
    const { warnings } = await assertStatusWarnings({ ...env, FILES_DIR }, /does not belong to this database/)

    const server = await startTestServerProcess(t, { ...env, FILES_DIR })
    await waitForLoggedWarnings(server, warnings)
    const { client, id } = await signUpUserForPictureTest(t, server)
    await addPictureViaForm(client, id, await generateTestJpeg())
    // On a host without the folder.
    await eventually(() => assertStatusWarnings(env, /Ana's pictures does not belong/))

    execSync(String(warnings[0]?.split('with: ')[1]))
    await assertStatusWarnings({ ...env, FILES_DIR })
    await assertStatusWarnings({ ...owner.env, FILES_DIR }, /does not belong to this database/)
  })
})

test('servers that have not seen each other and a folder that cannot be read are unknown, and an unshared folder is a warning', async t => {
  const { env, query } = await createTestDatabase(t, 'sqlite')
  await migrateTestDatabase(env)
  assert.doesNotMatch((await assertStatusWarnings(env)).stdout, /unknown/)
  for (const name of ['web01', 'web02']) {
    await query(`insert into servers (id, name, address, release_version, seen_at) values (?, ?, '', '1.4.0', ?)`, [
      name,
      name,
      Date.now()
    ])
  }
  await query(`insert into file_folders values ('web01', 'web01', 'web02', ?)`, [Date.now()])
  const FILES_DIR = join(await createTempFolder(t), 'missing')
  const { stdout } = await assertStatusWarnings({ ...env, FILES_DIR }, /^web01 has another picture folder than web02/)
  assert.match(stdout, /^unknown: whether the secrets of web01 and web02 match$/m)
  assert.match(stdout, /^unknown: which site .*missing belongs to$/m)
})

test('a new embedded database warns about the pictures that its predecessor left in DATA_DIR', async t => {
  const { env } = await createTestDatabase(t, 'sqlite')
  await migrateTestDatabase(env)
  const shard = join(String(env.DATA_DIR), 'files/aa')
  await mkdir(shard, { recursive: true })
  await writeFile(join(shard, 'a'.repeat(64)), '')
  const { warnings } = await assertStatusWarnings(env, /does not belong to this database/)
  await waitForLoggedWarnings(await startTestServerProcess(t, env), warnings)
})

test('an empty folder of a site with pictures is a warning, even after an upload, unless a restore chose it', async t => {
  const { site, server: first } = await startSiteWithPictures(t)
  await first.stop()
  const env = { ...site.env, FILES_DIR: await createTempFolder(t) }
  const { warnings } = await assertStatusWarnings(env, /or is not mounted/)
  const server = await startTestServerProcess(t, env)
  await waitForLoggedWarnings(server, warnings)
  const { client, id } = await signUpUserForPictureTest(t, server)
  await addPictureViaForm(client, id, await generateTestJpeg())
  await assertStatusWarnings(env, /or is not mounted/)
  await server.stop()
  await assertStatusWarnings(site.env)

  const restored = await createEmptySite(t, 'sqlite')
  const file = await dumpToNewFile(t, site.env, '--without-pictures')
  await runCliSuccessfully(['restore', file, '--without-pictures'], restored.env)
  await assertStatusWarnings(restored.env)

  await rm(site.filesDir, { recursive: true })
  await startTestServerProcess(t, site.env)
  await eventually(() => assertStatusWarnings(site.env, /files does not belong/))
})

const needsSetpriv = { skip: process.geteuid?.() === 0 && skipWithoutProgram('setpriv') }
test('a server that may not read its folder is a warning, although `status` can read it', needsSetpriv, async t => {
  const database = await createTestDatabase(t, 'sqlite')
  const env = { ...database.env, FILES_DIR: await createTempFolder(t), SERVER_NAME: 'web01' }
  await runCliSuccessfully(['migrate'], env)
  const [site] = await database.query('select site_id from site_identity')
  await writeFile(join(env.FILES_DIR, '.site-id'), String(site?.site_id), { mode: 0 })
  // Root ignores a file's mode unless it lacks these capabilities.
  const launcher = process.geteuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override,-dac_read_search'] : []
  await startTestServerProcess(t, env, { launcher })
  await eventually(() => assertStatusWarnings(env, /^web01 cannot use the picture folder .* \(EACCES\)/))
})

test('database variables without DB_HOST give a site with accounts a warning that does not quote them', async t => {
  const database = await createSiteWithAccount(t)
  const env = { ...database.env, DATABASE_URL: 'postgres://ana:hunter2@db.invalid/x', DB_USER: 'ana', DB_PW: 'hunter2' }
  const { warnings } = await assertStatusWarnings(
    env,
    /^DB_HOST is not set, so carrinho ignores DATABASE_URL, DB_USER, DB_PW:/
  )
  assert.deepEqual(await runCliInChildProcess(['user', 'list'], env), {
    code: 0,
    stdout: '1\teva@example.org\t-\tEva\n',
    stderr: `warning: ${warnings[0]}\n`
  })
  const server = await startTestServerProcess(t, env)
  await waitForLoggedWarnings(server, warnings)
  assert.deepEqual(readLoggedField(server, 'starting', 'database'), [
    join(String(database.env.DATA_DIR), 'carrinho.db')
  ])
  assert.doesNotMatch(server.logs.join('\n'), /hunter2/)
})

forEachEngine(
  'a bare host on port 5432 without DB_ENGINE',
  engine => {
    const skip = process.platform !== 'linux' && 'needs a second loopback address'
    test('gets a hint, and the log names the release and the database without its password', { skip }, async t => {
      const database = await createTestDatabase(t, engine)
      // An installed PostgreSQL may listen on 127.0.0.1.
      const host = '127.0.54.32'
      const forwarder = forwardSockets({ host, port: 5432 }, { host: '127.0.0.1', port: getTestDatabasePort(database) })
      registerTestCleanup(t, () => forwarder.close())
      await once(forwarder, 'listening')
      const { username, password, pathname } = new URL(String(database.url))
      const env = {
        ...database.env,
        DB_HOST: host,
        DB_PORT: '5432',
        DB_USER: username,
        DB_PW: password,
        DB_NAME: pathname.slice(1)
      }
      await assertStatusWarnings({ ...env, DB_ENGINE: 'postgres' })
      for (const command of ['migrate', 'status']) {
        const { code, stderr } = await runCliInChildProcess([command], { ...env, DB_CONNECT_MS: '200' })
        assert.equal(code, 1)
        assert.match(stderr, /set DB_ENGINE=postgres/)
      }
      const server = await startTestServerProcess(t, env, { waitFor: 'live' })
      assert.match(readLoggedField(server, 'database unreachable', 'hint').join(), /set DB_ENGINE=postgres/)
      assert.deepEqual(readLoggedField(server, 'starting', 'release'), [RELEASE_VERSION])
      assert.deepEqual(readLoggedField(server, 'starting', 'database'), [`mysql://${username}@${host}:5432${pathname}`])
      assert.ok(!server.logs.join().includes(password))
    })
  },
  { only: ['postgres'] }
)

forEachEngine(
  '`status` on a database server',
  engine => {
    test('names an empty database, and suggests checking DB_HOST before migrating', async t => {
      const { env, url } = await createTestDatabase(t, engine, { migrate: false })
      const { stdout } = await runCliInChildProcess(['status'], env)
      const withoutPassword = Object.assign(new URL(String(url)), { password: '' })
      assert.ok(stdout.includes(`\ndatabase: ${withoutPassword}\n`), stdout)
      assert.match(stdout, /check DB_HOST first\nno web server has written a heartbeat/)
    })

    test('names its own FILES_DIR while no server runs', async t => {
      const { env } = await createTestDatabase(t, engine)
      const FILES_DIR = await createTempFolder(t)
      const { stdout } = await assertStatusWarnings({ ...env, FILES_DIR })
      assert.ok(stdout.includes(`\npictures: in ${FILES_DIR}\n`), stdout)
    })

    test('lists the picture folder of a server once after its crash and restart', async t => {
      const { env, query } = await createTestDatabase(t, engine)
      const seenAt = Date.now() + 3_600_000
      await query(
        `insert into servers (id, name, address, release_version, seen_at) values ('b', 'web01', '', '1.3.0', ${seenAt})`
      )
      await query(`insert into file_folders values ('a', 'web01', '', ${seenAt}), ('b', 'web01', '', ${seenAt})`)
      assert.equal((await assertStatusWarnings(env)).stdout.match(/^pictures: web01/gm)?.length, 1)
    })
  },
  { only: ['mariadb'] }
)
