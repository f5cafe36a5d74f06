import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync, statfsSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { before, describe, test } from 'node:test'
import { storeFilesByHash } from '../../src/files/folder.ts'
import {
  buildChildProcessEnv,
  CLI_PATH,
  createSignedInClient,
  createSuiteCleanupScope,
  createTestDatabase,
  eventually,
  killChildOnExit,
  listPictureFileNames,
  mountSmallTestDisk,
  runCliInChildProcess,
  skipUnlessInCi,
  skipWithoutTmpfs,
  startTestServerProcess,
  TEST_SESSION_SECRET,
  type TestCleanupScope,
  type TestEnvVariables
} from '../helper.ts'
import {
  type ArchiveTestSite,
  assertCliFails,
  dumpToNewFile,
  runCliSuccessfully,
  signalOnOpen,
  startSiteWithPictures
} from './archive-helpers.ts'

const MEGABYTE = 1024 * 1024
const DATABASE_MEGABYTES = 12
const PICTURE_MEGABYTES = 4

/** Mounts a disk on which a ballast file leaves this much free space. */
async function mountDisk(t: TestCleanupScope, freeMegabytes: number) {
  const disk = await mountSmallTestDisk(t, 100 * 1024)
  const { folder } = disk
  const getFreeMegabytes = () => (statfsSync(folder).bavail * statfsSync(folder).bsize) / MEGABYTE
  const setFreeMegabytes = (megabytes: number) => {
    disk.fill()
    const ballast = join(folder, 'ballast')
    truncateSync(ballast, statSync(ballast).size - megabytes * MEGABYTE)
  }
  setFreeMegabytes(freeMegabytes)
  return { folder, getFreeMegabytes, setFreeMegabytes }
}

/** Asserts that a restore fails for the disk of `folder`, and returns the megabytes that it asks for. */
async function assertNeedsSpace(file: string, env: TestEnvVariables, folder: string): Promise<number> {
  const { code, stderr } = await runCliInChildProcess(['restore', file], env)
  assert.ok(stderr.startsWith(folder), stderr)
  const [, megabytes] = /not enough disk space, the restore needs about (\d+) MB/.exec(stderr) ?? assert.fail(stderr)
  assert.equal(code, 1)
  return Number(megabytes)
}

describe('an archive on a small disk', { skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false }, () => {
  const scope = createSuiteCleanupScope()
  let site: ArchiveTestSite
  let file: string
  before(async () => {
    const started = await startSiteWithPictures(scope)
    await started.server.stop()
    site = started.site
    for (let id = 1; id <= DATABASE_MEGABYTES; id++) {
      await site.query(`insert into aisle_layouts values (${100 + id}, hex(zeroblob(${MEGABYTE / 2})), '')`)
    }
    for (const hash of started.pictures) {
      const [large] = storeFilesByHash(site.filesDir, [randomBytes((PICTURE_MEGABYTES / 2) * MEGABYTE)], true)
      await site.query('update pictures set hash = ? where hash = ?', [large, hash])
    }
    file = await dumpToNewFile(scope, site.env)
  })

  for (const [what, freeMegabytes] of Object.entries({
    'no room': 0,
    'room for the pictures and a part of the database': PICTURE_MEGABYTES + DATABASE_MEGABYTES / 2,
    'room for the log, but not for the database beside it': PICTURE_MEGABYTES + DATABASE_MEGABYTES * 1.5
  })) {
    test(`is not restored with ${what}, gives the space back, and works with the space that it names`, async t => {
      const disk = await mountDisk(t, freeMegabytes)
      const env = { DATA_DIR: join(disk.folder, 'data') }
      const needed = await assertNeedsSpace(file, env, disk.folder)
      assert.ok(disk.getFreeMegabytes() > freeMegabytes - 0.5, `${disk.getFreeMegabytes()} MB are free`)
      assert.notEqual((await runCliInChildProcess(['status'], env)).code, 0)

      disk.setFreeMegabytes(needed)
      await runCliSuccessfully(['restore', file], env)
      const client = await createSignedInClient(t, await startTestServerProcess(t, env))
      assert.equal((await client.addItem()).status, 303)
    })
  }

  test('is restored into little more than twice the size of its database', async t => {
    const disk = await mountDisk(t, PICTURE_MEGABYTES + 2 * DATABASE_MEGABYTES + 3)
    await runCliSuccessfully(['restore', file], { DATA_DIR: disk.folder })
  })

  test('names the picture folder if that is the full one', async t => {
    const disk = await mountDisk(t, PICTURE_MEGABYTES - 1)
    const env = { ...(await createTestDatabase(t, 'sqlite')).env, FILES_DIR: disk.folder }
    assert.equal(await assertNeedsSpace(file, env, disk.folder), PICTURE_MEGABYTES + 1)
    assert.deepEqual(
      (await listPictureFileNames(disk.folder)).filter(name => name !== 'ballast'),
      []
    )
  })

  test('is not reported as restored if another program takes the space at the last moment', async t => {
    const disk = await mountDisk(t, 50)
    const env = buildChildProcessEnv({ DATA_DIR: disk.folder, ...signalOnOpen('SIGSTOP', '.site-id.') })
    const child = killChildOnExit(spawn(process.execPath, [CLI_PATH, 'restore', file], { env }))
    const ended = Promise.all([once(child, 'close'), text(child.stderr ?? assert.fail())])
    await eventually(async () => assert.match(readFileSync(`/proc/${child.pid}/status`, 'utf8'), /^State:\s+T/m))
    // Enough for the commit, whose pages may all be in the cache still.
    const logMegabytes = Math.floor(statSync(join(disk.folder, 'carrinho.db-wal')).size / MEGABYTE)
    disk.setFreeMegabytes(DATABASE_MEGABYTES - logMegabytes + 3)
    child.kill('SIGCONT')
    const [[code], stderr] = await ended
    assert.match(stderr, /not enough disk space.*the data is restored, but the site cannot serve/)
    assert.equal(code, 1)
  })

  test('is not served as a copy of backup until there is room to skip its ids', async t => {
    const disk = await mountDisk(t, 20)
    const env = { DATA_DIR: disk.folder, SESSION_SECRET: TEST_SESSION_SECRET, HOST: '127.0.0.1', PORT: '0' }
    await runCliSuccessfully(['backup', join(disk.folder, 'carrinho.db')], site.env)
    // Enough for the log's index of 32 KB, but not for the log.
    disk.setFreeMegabytes(40 / 1024)
    await assertCliFails(['serve'], env, /^[^\n]*carrinho\.db: .*full; free some space[^\n]*\n$/)
    disk.setFreeMegabytes(5)
    assert.match((await runCliSuccessfully(['migrate'], env)).stdout, /advanced ids and versions/)
  })

  for (const command of ['dump', 'backup']) {
    test(`is named by ${command} instead of the database, and leaves no file`, async t => {
      const disk = await mountDisk(t, 1)
      const target = join(disk.folder, 'nightly')
      const { code, stderr } = await runCliInChildProcess([command, target], site.env)
      assert.ok(stderr.startsWith(`${target}: `), stderr)
      assert.match(stderr, /(space|full).*; no backup was made\n$/)
      assert.equal(code, 1)
      assert.deepEqual(readdirSync(disk.folder), ['ballast'])
    })
  }
})
