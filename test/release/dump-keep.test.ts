import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  utimesSync,
  writeFileSync
} from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import {
  createTempFolder,
  forEachEngine,
  registerTestCleanup,
  runCliInChildProcess,
  skipUnlessInCi,
  skipWithoutTmpfs,
  type TestCleanupScope,
  type TestEnvVariables
} from '../helper.ts'
import {
  assertCliFails,
  createEmptySite,
  createSiteWithAccount,
  runCliSuccessfully,
  signalOnOpen,
  startSiteWithPictures
} from './archive-helpers.ts'

async function createBackupFolder(t: TestCleanupScope, env: TestEnvVariables) {
  const folder = await createTempFolder(t)
  return {
    path: (name: string) => join(folder, name),
    list: () => readdirSync(folder).sort(),
    dump: (name: string, ...flags: string[]) => runCliSuccessfully(['dump', join(folder, name), ...flags], env)
  }
}

function setAge(path: string, ageMs: number): void {
  const time = new Date(Date.now() - ageMs)
  utimesSync(path, time, time)
}

forEachEngine('carrinho dump --keep', engine => {
  test('leaves the newest archives, whatever their names and file times, and says what it deleted', async t => {
    const backups = await createBackupFolder(t, (await createSiteWithAccount(t, engine)).env)
    for (const name of ['z.zip', 'm.zip']) await backups.dump(name, '--keep', '2')
    setAge(backups.path('m.zip'), 9 * DAY_MS)
    const { stdout } = await backups.dump('a.zip', '--keep', '2')
    assert.deepEqual(stdout.match(/^deleted .*/gm), [`deleted ${backups.path('z.zip')}`])
    assert.deepEqual(backups.list(), ['a.zip', 'm.zip'])
    await runCliSuccessfully(['restore', backups.path('a.zip')], (await createEmptySite(t, 'sqlite')).env)
  })
})

describe('carrinho dump --keep', () => {
  test('deletes no file but the archives that it wrote for this site with the same options', async t => {
    const { env } = await createSiteWithAccount(t)
    const backups = await createBackupFolder(t, env)
    for (const name of ['01.zip', '02.zip', '03.zip', '04.zip']) await backups.dump(name, '--keep', '9')
    copyFileSync(backups.path('01.zip'), backups.path('10.zip'))
    renameSync(backups.path('02.zip'), backups.path('11.zip'))
    truncateSync(backups.path('03.zip'), 1000)
    const elsewhere = join(await createTempFolder(t), '04.zip')
    renameSync(backups.path('04.zip'), elsewhere)
    symlinkSync(elsewhere, backups.path('04.zip'))
    await backups.dump('12.zip')
    await backups.dump('13.zip', '--keep', '1', '--without-pictures')
    const twin = { DATA_DIR: await createTempFolder(t) }
    cpSync(String(env.DATA_DIR), twin.DATA_DIR, { recursive: true })
    await runCliSuccessfully(['dump', backups.path('14.zip'), '--keep', '1'], twin)
    writeFileSync(backups.path('15.zip'), 'something of value')
    mkdirSync(backups.path('16.zip'))
    const before = backups.list()
    assert.equal(before.length, 10)

    await backups.dump('20.zip', '--keep', '1')
    assert.deepEqual(backups.list(), [...before.filter(name => name !== '01.zip'), '20.zip'].sort())
  })

  test('spares the archives of a site that was in the same place before', async t => {
    const site = await createSiteWithAccount(t)
    const backups = await createBackupFolder(t, site.env)
    await backups.dump('1.zip', '--keep', '1')
    rmSync(String(site.env.DATA_DIR), { recursive: true })
    await runCliSuccessfully(['restore', backups.path('1.zip')], site.env)
    await backups.dump('2.zip', '--keep', '1')
    assert.deepEqual(backups.list(), ['1.zip', '2.zip'])
  })

  test("applies a lowered N to a job's archives, and spares those of another job", async t => {
    const backups = await createBackupFolder(t, (await createSiteWithAccount(t)).env)
    await backups.dump('site-2027-01.zip', '--keep', '12')
    for (const day of [1, 2, 3]) await backups.dump(`site-2027-01-0${day}.zip`, '--keep', '7')
    await backups.dump('site-2027-01-04.zip', '--keep', '2')
    assert.deepEqual(backups.list(), ['site-2027-01-03.zip', 'site-2027-01-04.zip', 'site-2027-01.zip'])
  })

  test('deletes what a killed dump left, once it is a day old', async t => {
    const { site, pictures } = await startSiteWithPictures(t)
    const backups = await createBackupFolder(t, site.env)
    const killedEnv = { ...site.env, ...signalOnOpen('SIGKILL', String(pictures[0])) }
    for (const name of ['1.zip', '2.zip']) await runCliInChildProcess(['dump', backups.path(name)], killedEnv)
    const [old = '', recent = ''] = backups.list()
    assert.match(recent, /\.part$/)
    writeFileSync(backups.path('film.part'), 'a download')
    for (const name of [old, 'film.part']) setAge(backups.path(name), 1.1 * DAY_MS)
    setAge(backups.path(recent), 0.9 * DAY_MS)
    await backups.dump('3.zip')
    assert.ok(backups.list().includes(old), 'only --keep deletes')
    await backups.dump('4.zip', '--keep', '1')
    assert.deepEqual(backups.list(), [recent, '3.zip', '4.zip', 'film.part'])
  })

  test('deletes nothing after a dump that failed or lacks a picture', async t => {
    const { site, pictures } = await startSiteWithPictures(t)
    const backups = await createBackupFolder(t, site.env)
    await backups.dump('1.zip', '--keep', '1')
    const part = '0.zip.0123456789ab.part'
    writeFileSync(backups.path(part), '')
    setAge(backups.path(part), 2 * DAY_MS)
    const [hash = ''] = pictures
    rmSync(join(site.filesDir, hash.slice(0, 2), hash))
    await assertCliFails(['dump', backups.path('2.zip'), '--keep', '1'], site.env, /lacks 1 picture/)
    await assertCliFails(['dump', backups.path('2.zip'), '--keep', '1'], site.env, /exists already/)
    assert.deepEqual(backups.list(), [part, '1.zip', '2.zip'])
  })

  const needsMount = { skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false }
  test('names an archive that cannot be deleted, deletes the others, and exits with 1', needsMount, async t => {
    const { env } = await createSiteWithAccount(t)
    const backups = await createBackupFolder(t, env)
    for (const name of ['1.zip', '2.zip']) await backups.dump(name, '--keep', '2')
    // Not even root can delete a mount point.
    const busy = backups.path('1.zip')
    assert.equal(spawnSync('mount', ['--bind', busy, busy]).status, 0)
    registerTestCleanup(t, () => spawnSync('umount', [busy]))
    const message = /1\.zip: cannot be deleted \(EBUSY\); the new archive is complete\n$/
    await assertCliFails(['dump', backups.path('3.zip'), '--keep', '1'], env, message)
    assert.deepEqual(backups.list(), ['1.zip', '3.zip'])
  })

  test('exits with 2 unless N is a positive whole number', async t => {
    const { env } = await createSiteWithAccount(t)
    const backups = await createBackupFolder(t, env)
    for (const count of ['0', '-1', '1.5', '1e3', 'all', '']) {
      await assertCliFails(['dump', backups.path('1.zip'), `--keep=${count}`], env, /whole number from 1/, 2)
    }
    assert.deepEqual(backups.list(), [])
  })
})
