// Imitates what differs on Windows: the line endings of a clone, paths, and the rules for flushing and deleting files.

import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, readdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { describe, test } from 'node:test'
import { backUpSqliteDatabase } from '../../src/store/drivers/sqlite-backup.ts'
import { createFakeRelease } from '../helper/releases.ts'
import { readTiles } from '../helper/tiles.ts'
import {
  buildChildProcessEnv,
  CLI_PATH,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  createTestList,
  createTestUser,
  generateTestJpeg,
  migrateTestDatabase,
  REPO_ROOT,
  runCliInChildProcess,
  startTestServerProcess,
  type TestCleanupScope,
  TestClient,
  uploadPictureViaApi
} from '../helper.ts'

const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name))

test('a checkout with core.autocrlf=true changes no script, resource or fixture', async t => {
  const [repository, checkout] = [await createTempFolder(t), await createTempFolder(t)]
  const options = ['-c', 'core.autocrlf=true', '--git-dir', repository, '--work-tree', REPO_ROOT]
  const git = (...args: string[]) =>
    execFileSync('git', [...options, ...args], { cwd: REPO_ROOT, env: buildChildProcessEnv({}), stdio: 'pipe' })
  git('init')
  git('add', '.ci', 'deploy', 'lab', 'migrations', 'resources', 'scripts', 'test', 'views')
  git('checkout-index', '--all', `--prefix=${checkout}/`)
  const files = listFiles(checkout).map(file => relative(checkout, file))
  assert.ok(files.includes(join('test/unit/formats/files/excel-portugal.csv')))
  assert.deepEqual(
    files.filter(file => !readFileSync(join(checkout, file)).equals(readFileSync(join(REPO_ROOT, file)))),
    []
  )
})

describe('a release whose files have CRLF line endings', () => {
  async function createCrlfRelease(t: TestCleanupScope): Promise<string> {
    const cli = await createFakeRelease(t, '9.0.0')
    for (const name of ['migrations', 'resources', 'views']) {
      const folder = join(cli, '../..', name)
      rmSync(folder, { recursive: true })
      cpSync(join(REPO_ROOT, name), folder, { recursive: true })
      for (const file of listFiles(folder)) writeFileSync(file, readFileSync(file, 'utf8').replaceAll('\n', '\r\n'))
    }
    return cli
  }

  test('rejects common passwords', async t => {
    const env = { DATA_DIR: await createTempFolder(t) }
    const client = new TestClient(t, await startTestServerProcess(t, env, { cli: await createCrlfRelease(t) }))
    await client.get('/signup')
    for (const password of ['password', 'iloveyou'])
      assert.equal((await client.post('/signup', { name: 'Ana', email: 'ana@example.org', password })).status, 400)
  })

  test('has the same schema, aisles and tiles', async t => {
    const describeRelease = async (cli: string) => {
      const database = await createTestDatabase(t, 'sqlite')
      const server = await startTestServerProcess(t, database.env, { cli })
      const list = await createTestList(await createTestUser(t, { server, database }))
      await list.add('leite', 'ervilhas congeladas')
      return {
        schema: await database.query('select sql from sqlite_master order by name'),
        aisles: (await list.getItems()).map(({ aisle }) => aisle),
        tiles: readTiles(await list.getPage('/habituais'))
          .map(({ name }) => name)
          .sort()
      }
    }
    assert.deepEqual(await describeRelease(await createCrlfRelease(t)), await describeRelease(CLI_PATH))
  })
})

describe('where only a writable file can be flushed', () => {
  const WINDOWS_FSYNC = { NODE_OPTIONS: `--import=${new URL('../helper/windows-fsync.mjs', import.meta.url)}` }

  test('a picture is stored', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, { ...database.env, ...WINDOWS_FSYNC })
    const list = await createTestList(await createTestUser(t, { server, database }))
    await list.add('leite')
    const path = `${list.apiPath}/items/${(await list.getItem('leite')).id}/pictures`
    assert.equal((await uploadPictureViaApi(list.user.api, path, await generateTestJpeg())).status, 201)
  })

  test('backup writes its copy', async t => {
    const [{ env }, folder] = [await createTestDatabase(t, 'sqlite'), await createTempFolder(t)]
    await createSignedInClient(t, await startTestServerProcess(t, env))
    const { code, stderr } = await runCliInChildProcess(['backup', join(folder, 'copy.db')], {
      ...env,
      ...WINDOWS_FSYNC
    })
    assert.equal(code, 0, stderr)
    assert.deepEqual(readdirSync(folder), ['copy.db'])
  })
})

test('a backup closes its copy, because Windows cannot rename an open file', {
  skip: process.platform !== 'linux' && 'open files are read from /proc'
}, async t => {
  const folder = await createTempFolder(t)
  await migrateTestDatabase({ DATA_DIR: folder })
  backUpSqliteDatabase(join(folder, 'carrinho.db'), join(folder, 'copy.db'))
  const descriptors = readdirSync('/proc/self/fd').map(name => `/proc/self/fd/${name}`)
  const openFiles = descriptors.filter(existsSync).map(descriptor => readlinkSync(descriptor))
  assert.deepEqual(
    openFiles.filter(file => file.startsWith(join(folder, 'copy.db'))),
    []
  )
})

describe('npm test with the paths of Windows', () => {
  const runQuickTests = (file: string) =>
    spawnSync(process.execPath, ['--import', './test/helper/windows-paths.mjs', 'scripts/test.mjs', '--fast', file], {
      cwd: REPO_ROOT,
      env: buildChildProcessEnv({}),
      encoding: 'utf8'
    })

  test('loads its reporters and runs a file', () => {
    const { status, stderr } = runQuickTests('test/unit/http/local-path.test.ts')
    assert.equal(status, 0, stderr)
  })

  test('leaves out the slow folders', () => {
    assert.match(runQuickTests('test/cluster/pictures.test.ts').stderr, /needs the full run/)
  })
})
