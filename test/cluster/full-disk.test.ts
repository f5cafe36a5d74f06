import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import {
  addItemsUntilStorageFull,
  assertRecoversFromFullStorage,
  assertServerReportsStorageFull,
  assertStorageFullResponse,
  createSignedInClient,
  createTempFolder,
  generateAccountDetails,
  mountSmallTestDisk,
  registerTestCleanup,
  runCliInChildProcess,
  sendTestRequest,
  skipUnlessInCi,
  skipWithoutTmpfs,
  startTestServerProcess,
  TestClient
} from '../helper.ts'

describe('the embedded database on a full disk', { skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false }, () => {
  test('rejects writes with a page that keeps the input, reports not ready, loses nothing and recovers', async t => {
    const disk = await mountSmallTestDisk(t, 8192)
    const server = await startTestServerProcess(t, { DATA_DIR: disk.folder })
    const client = await createSignedInClient(t, server)
    // Write more than the WAL holds before SQLite restarts it, so that writes still succeed for a while on the full
    // disk.
    for (let n = 0; n < 400; n++) await client.addItem({ tipo: `early ${n}` })
    const earlyNames = (await client.items()).map(item => item.tipo)
    assert.equal(earlyNames.length, 400)
    disk.fill()
    const fillResult = await addItemsUntilStorageFull(client, 2000)
    fillResult.added.push(...earlyNames)
    await assertServerReportsStorageFull(server, client, fillResult.added)

    const [item] = await client.items()
    const response = await client.postJson('/apagar_artigo', { id: item?.id })
    // Deleting needs disk space too, although less.
    if (response.status === 200) fillResult.added.splice(fillResult.added.indexOf(item?.tipo ?? ''), 1)
    else assertStorageFullResponse(response)
    assert.equal((await client.items()).length, fillResult.added.length, 'the list matches the response to the delete')

    disk.free()
    await assertRecoversFromFullStorage(server, client, fillResult)
    const { text } = await sendTestRequest(`${server.url}/metrics`)
    assert.match(text, /carrinho_storage_full_total\{[^}]*cause="SQLITE_FULL"[^}]*\} [1-9]/)
    assert.equal(await server.stop(), 0)
    assert.ok(!server.logs.some(line => line.includes('"level":60')), 'nothing fatal in the log')
  })

  test('login and sign-up report the full disk without echoing the password', async t => {
    const disk = await mountSmallTestDisk(t, 2048)
    const server = await startTestServerProcess(t, { DATA_DIR: disk.folder })
    const client = await createSignedInClient(t, server)
    disk.fill()
    await addItemsUntilStorageFull(client, 2000)
    const english = { 'accept-language': 'en' }
    for (const path of ['/login', '/signup']) {
      const other = new TestClient(t, server)
      const account = path === '/login' ? client.account : generateAccountDetails()
      await other.get(path)
      const reply = await other.post(path, { ...account }, english)
      assertStorageFullResponse(reply)
      assert.ok(!reply.text.includes(account.password))
      assert.equal(await other.isSignedIn(), false)
    }
    disk.free()
    assert.equal((await new TestClient(t, server).tryLogin(client.account)).status, 303)
  })

  test('shuts down cleanly, restarts on the full disk and keeps every acknowledged write', async t => {
    const disk = await mountSmallTestDisk(t, 2048)
    const first = await startTestServerProcess(t, { DATA_DIR: disk.folder })
    const client = await createSignedInClient(t, first)
    disk.fill()
    const fillResult = await addItemsUntilStorageFull(client, 2000)
    assert.equal(await first.stop(), 0, first.logs.slice(-5).join('\n'))
    // The heartbeat may hit the full disk first, which leaves the server live but not ready.
    const second = await startTestServerProcess(t, { DATA_DIR: disk.folder }, { waitFor: 'live' })
    client.moveTo(second)
    assert.deepEqual((await client.items()).map(item => item.tipo).toSorted(), fillResult.added.toSorted())
    await second.kill()
    const third = await startTestServerProcess(t, { DATA_DIR: disk.folder }, { waitFor: 'live' })
    client.moveTo(third)
    disk.free()
    await assertRecoversFromFullStorage(third, client, fillResult)
  })

  test('serve and backup fail with a one-line error', async t => {
    const disk = await mountSmallTestDisk(t, 512)
    disk.fill()
    const started = await runCliInChildProcess(['serve'], { DATA_DIR: join(disk.folder, 'data') })
    assert.equal(started.code, 2, started.stderr)
    assert.equal(started.stderr.trim().split('\n').length, 1, started.stderr)
    assert.match(started.stderr, /^DATA_DIR: .*(full|space)/)

    const folder = await createTempFolder(t)
    const server = await startTestServerProcess(t, { DATA_DIR: folder })
    await createSignedInClient(t, server)
    const { code, stderr } = await runCliInChildProcess(['backup', join(disk.folder, 'copy.db')], { DATA_DIR: folder })
    assert.equal(code, 1)
    assert.match(stderr, /full|space/)
    assert.equal(stderr.trim().split('\n').length, 1, stderr)
    assert.deepEqual(
      readdirSync(disk.folder).filter(name => name.includes('copy')),
      []
    )
  })
})

describe('a read-only embedded database', { skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false }, () => {
  test('serve and status exit with 2 and a one-line error, and backup still works', async t => {
    const folder = await createTempFolder(t)
    const env = { DATA_DIR: folder }
    const addUser = ['user', 'add', 'ana@example.org', '--name', 'Ana', '--password-stdin']
    assert.equal((await runCliInChildProcess(addUser, env, 'uma frase comprida')).code, 0)
    const file = join(folder, 'carrinho.db')
    const mount = (...args: string[]) => assert.equal(spawnSync('mount', args).status, 0, args.join(' '))
    mount('--bind', file, file)
    registerTestCleanup(t, () => spawnSync('umount', [file]))
    mount('-o', 'remount,bind,ro', file)
    for (const command of ['serve', 'status']) {
      const { code, stderr } = await runCliInChildProcess([command], env)
      assert.equal(code, 2, stderr)
      assert.match(stderr, /^DATA_DIR: cannot open [^\n]*EROFS[^\n]*expects a folder this user may write to\n$/)
    }
    const backup = await runCliInChildProcess(['backup', join(folder, 'copy.db')], env)
    assert.equal(backup.code, 0, backup.stderr)
  })
})

const skipWithoutPrlimit =
  skipUnlessInCi(spawnSync('prlimit', ['--version']).status === 0 ? undefined : 'needs prlimit') ?? false

describe('the embedded database', { skip: skipWithoutPrlimit }, () => {
  test('is treated as full when a file size limit stops it from growing', async t => {
    const server = await startTestServerProcess(t, { DATA_DIR: await createTempFolder(t) })
    const client = await createSignedInClient(t, server)
    const setFileSizeLimit = (bytes: string) => {
      const { status, stderr } = spawnSync('prlimit', [`--pid=${server.process.pid}`, `--fsize=${bytes}`])
      assert.equal(status, 0, String(stderr))
    }
    setFileSizeLimit('600000:unlimited')
    const fillResult = await addItemsUntilStorageFull(client, 2000)
    await assertServerReportsStorageFull(server, client, fillResult.added)
    setFileSizeLimit('unlimited:unlimited')
    await assertRecoversFromFullStorage(server, client, fillResult)
  })
})
