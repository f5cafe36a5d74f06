import assert from 'node:assert/strict'
import { chmodSync, copyFileSync, cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import {
  addPictureViaForm,
  assertItemsAddedOnce,
  cloneDatabaseViaBackup,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  findPictureLinksInHtml,
  forEachEngine,
  generateTestJpeg,
  legacyAddForm,
  runCliInChildProcess,
  sendTestRequest,
  skipWithoutDumpProgram,
  startTestServerProcess,
  TestClient,
  type TestEnvVariables
} from '../helper.ts'
import { createSiteWithAccount } from './archive-helpers.ts'

const getMode = (file: string) => statSync(file).mode & 0o777
const dataDir = ({ env }: { env: TestEnvVariables }) => String(env.DATA_DIR)

/** Starts a server on a copy of this file alone, in a new folder, as after a restore. */
async function serveCopy(t: Parameters<typeof createTempFolder>[0], file: string) {
  const folder = await createTempFolder(t)
  copyFileSync(file, join(folder, 'carrinho.db'))
  return startTestServerProcess(t, { DATA_DIR: folder })
}

describe('the embedded database', () => {
  test('is complete in its main file after a server or a command exits cleanly', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, database.env)
    const client = await createSignedInClient(t, server)
    for (let n = 1; n <= 5; n++) await client.addItem({ tipo: `item ${n}` })
    assert.equal(await server.stop(), 0)

    const restored = await serveCopy(t, join(dataDir(database), 'carrinho.db'))
    const restoredClient = new TestClient(t, restored)
    await restoredClient.login(client.account)
    assert.equal((await restoredClient.items()).length, 5)

    const added = await runCliInChildProcess(
      ['user', 'add', 'rui@x.pt', '--name', 'Rui', '--password-stdin'],
      database.env,
      'uma palavra comprida'
    )
    assert.equal(added.code, 0, added.stderr)
    const second = await serveCopy(t, join(dataDir(database), 'carrinho.db'))
    await new TestClient(t, second).login({ email: 'rui@x.pt', password: 'uma palavra comprida' })
  })

  test('is complete in its main file after the last of two servers has stopped', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const [firstServer, secondServer] = [
      await startTestServerProcess(t, database.env),
      await startTestServerProcess(t, database.env)
    ]
    const client = await createSignedInClient(t, firstServer)
    await client.addItem({ tipo: 'by the first' })
    assert.equal(await firstServer.stop(), 0)
    client.moveTo(secondServer)
    await client.addItem({ tipo: 'by the second' })
    assert.equal(await secondServer.stop(), 0)
    const restoredClient = new TestClient(t, await serveCopy(t, join(dataDir(database), 'carrinho.db')))
    await restoredClient.login(client.account)
    assert.equal((await restoredClient.items()).length, 2)
  })

  test("creates all its files with mode 0600, whatever the folder's mode and the umask", async t => {
    const folder = await createTempFolder(t)
    chmodSync(folder, 0o777)
    const umask = process.umask(0)
    t.after(() => process.umask(umask))
    const server = await startTestServerProcess(t, { DATA_DIR: folder })
    const client = await createSignedInClient(t, server)
    await client.addItem()
    const files = readdirSync(folder)
    assert.ok(files.includes('carrinho.db-wal'), `${files}`)
    for (const name of files) assert.equal(getMode(join(folder, name)), 0o600, name)
  })

  test("resets the mode of an older release's files to 0600, even after a crash", async t => {
    const folder = await createTempFolder(t)
    const crashed = await startTestServerProcess(t, { DATA_DIR: folder })
    const client = await createSignedInClient(t, crashed)
    await crashed.kill()
    const files = readdirSync(folder)
    for (const name of files) chmodSync(join(folder, name), 0o644)
    const server = await startTestServerProcess(t, { DATA_DIR: folder })
    client.moveTo(server)
    await client.addItem()
    for (const name of files.filter(name => name.startsWith('carrinho.db'))) {
      assert.equal(getMode(join(folder, name)), 0o600, name)
    }
  })
})

describe('carrinho backup', () => {
  test('writes a consistent copy with mode 0600 during concurrent writes', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, database.env)
    const client = await createSignedInClient(t, server)
    await client.addItem({ tipo: 'before' })
    const folder = await createTempFolder(t)
    const file = join(folder, 'copy.db')
    let isBackupDone = false
    const names = new Set(['before'])
    const writing = (async () => {
      for (let n = 0; !isBackupDone; n++) {
        assert.equal((await client.addItem({ tipo: `meanwhile ${n}` })).status, 303)
        names.add(`meanwhile ${n}`)
      }
    })()
    const umask = process.umask(0)
    const backup = await runCliInChildProcess(['backup', file], database.env)
    process.umask(umask)
    isBackupDone = true
    await writing
    assert.equal(backup.code, 0, backup.stderr)
    assert.match(backup.stdout, /1 account/)
    assert.match(backup.stdout, /neither the pictures nor the session secret/)
    assert.equal(getMode(file), 0o600)
    assert.deepEqual(readdirSync(folder), ['copy.db'], 'no temporary file is left')

    const restored = await serveCopy(t, file)
    const restoredClient = new TestClient(t, restored)
    await restoredClient.login(client.account)
    const restoredNames = (await restoredClient.items()).map(item => item.tipo)
    assert.ok(restoredNames.includes('before'))
    for (const name of restoredNames) assert.ok(names.has(name), name)
    assert.equal(new Set(restoredNames).size, restoredNames.length)
    assert.equal((await restoredClient.addItem({ tipo: 'after' })).status, 303)
    assert.equal((await client.items()).length, names.size, 'the original database is unaffected')
  })

  test('never overwrites a file, and leaves nothing behind when it fails', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, database.env)
    await createSignedInClient(t, server)
    const folder = await createTempFolder(t)
    const existingFile = join(folder, 'taken')
    writeFileSync(existingFile, 'something of value')
    const ontoExisting = await runCliInChildProcess(['backup', existingFile], database.env)
    assert.equal(ontoExisting.code, 1)
    assert.match(ontoExisting.stderr, /exists already/)
    assert.equal(readFileSync(existingFile, 'utf8'), 'something of value')
    const ontoDatabase = await runCliInChildProcess(['backup', join(dataDir(database), 'carrinho.db')], database.env)
    assert.equal(ontoDatabase.code, 1)
    const intoMissingFolder = await runCliInChildProcess(
      ['backup', join(folder, 'no', 'such', 'folder.db')],
      database.env
    )
    assert.equal(intoMissingFolder.code, 1)
    for (const { stderr } of [ontoExisting, ontoDatabase, intoMissingFolder])
      assert.equal(stderr.trim().split('\n').length, 1, stderr)
    assert.deepEqual(readdirSync(folder), ['taken'])
    assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200)
  })

  test('reports a folder that cannot be written, or a name that is too long, in one line', async t => {
    const database = await createSiteWithAccount(t)
    const target = join(dataDir(database), 'carrinho.db', 'copy.db')
    const { code, stderr } = await runCliInChildProcess(['backup', target], database.env)
    assert.equal(code, 1)
    assert.match(stderr, /^.*carrinho\.db: cannot be written \(ENOTDIR\).*\n$/)
    const tooLong = await runCliInChildProcess(['backup', join(dataDir(database), 'x'.repeat(300))], database.env)
    assert.match(tooLong.stderr, /^.*ENAMETOOLONG.*no backup was made\n$/)
  })

  test('the documented restore after a crash brings back the items, pictures and sessions of the backup', async t => {
    const [data, backup] = [await createTempFolder(t), await createTempFolder(t)]
    const env = { DATA_DIR: data }
    const server = await startTestServerProcess(t, env)
    const client = await createSignedInClient(t, server)
    await client.addItem({ tipo: 'before' })
    const itemId = Number((await client.items())[0]?.id)
    await addPictureViaForm(client, itemId, await generateTestJpeg())
    assert.equal((await runCliInChildProcess(['backup', join(backup, 'carrinho.db')], env)).code, 0)
    for (const name of ['files', 'session-secret']) cpSync(join(data, name), join(backup, name), { recursive: true })
    await client.addItem({ tipo: 'after' })
    await server.kill()

    for (const name of ['carrinho.db', 'carrinho.db-wal', 'carrinho.db-shm', 'files', 'session-secret'])
      rmSync(join(data, name), { recursive: true })
    cpSync(backup, data, { recursive: true })
    assert.equal((await runCliInChildProcess(['migrate', '--after-restore'], env)).code, 0)
    client.moveTo(await startTestServerProcess(t, env))
    assert.deepEqual(
      (await client.items()).map(item => item.tipo),
      ['before']
    )
    const [picture] = findPictureLinksInHtml((await client.get(`/carrinho/artigo/${itemId}/fotografias`)).text)
    assert.ok(picture)
    assert.equal((await client.get(picture)).status, 200)
  })

  test('fails if DATA_DIR has no database or no file is given', async t => {
    const folder = await createTempFolder(t)
    const { code, stderr } = await runCliInChildProcess(['backup', join(folder, 'copy.db')], {
      DATA_DIR: join(folder, 'data')
    })
    assert.equal(code, 2)
    assert.match(stderr, /^DATA_DIR: there is no database/)
    assert.deepEqual(readdirSync(folder), [])
    assert.ok(
      (await runCliInChildProcess(['backup'], { DATA_DIR: folder })).code !== 0,
      'the file argument is required'
    )
  })
})

forEachEngine(
  'backing up a database server with its own tools',
  engine => {
    const skip = skipWithoutDumpProgram(engine) ?? false

    test('a restored dump has every account, item and session, and accepts writes', { skip }, async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      const added = ['🥖 baguete', 'Maçãs', '\\ "; \'--', 'מלפפון']
      for (const tipo of added) assert.equal((await client.addItem({ tipo })).status, 303)
      await client.get('/carrinho/')
      const form = legacyAddForm(client, { tipo: 'Ovos' })
      assert.equal((await client.postRaw('/carrinho/', form)).status, 303)

      const restored = await cloneDatabaseViaBackup(t, database)
      const migrated = await runCliInChildProcess(['migrate'], restored.env)
      assert.equal(migrated.code, 0, migrated.stderr)
      assert.doesNotMatch(migrated.stdout, /applied|adopted/, 'the dump includes the schema')

      client.moveTo(await startTestServerProcess(t, restored.env))
      assert.deepEqual(
        (await client.items()).map(item => item.tipo),
        ['Ovos', ...added.toReversed()],
        'still signed in'
      )
      assert.equal((await client.postRaw('/carrinho/', form)).status, 303)
      const items = await client.items()
      assert.equal(items.length, 5)
      // The idempotency key from before the backup is still recognised.
      assertItemsAddedOnce(items, 5)
      await client.get('/carrinho/')
      assert.equal((await client.addItem({ tipo: 'after' })).status, 303)
      const newUser = await createSignedInClient(t, { url: client.url })
      assert.equal((await newUser.addItem()).status, 303)
    })

    test('carrinho backup exits with 2 and names the tool to use', async t => {
      const { env } = await createTestDatabase(t, engine, { migrate: false })
      const folder = await createTempFolder(t)
      const { code, stderr } = await runCliInChildProcess(['backup', join(folder, 'file')], env)
      assert.equal(code, 2)
      assert.ok(stderr.includes(engine === 'mariadb' ? 'mariadb-dump' : 'pg_dump'), stderr)
      assert.equal(stderr.trim().split('\n').length, 1)
      assert.deepEqual(readdirSync(folder), [])
    })
  },
  { only: ['mariadb', 'postgres'] }
)
