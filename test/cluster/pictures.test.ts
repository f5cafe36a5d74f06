import assert from 'node:assert/strict'
import { readdir, rename, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import type { TestServer } from '../helper/test-server.ts'
import {
  assertProblemResponse,
  createSignedInClient,
  createTempFolder,
  createTestApiToken,
  createTestDatabase,
  eventually,
  extractVisibleText,
  findPictureLinksInHtml,
  forEachEngine,
  generateTestJpeg,
  makeFolderAccessHang,
  mountSmallTestDisk,
  PHONE_PHOTO_DIMENSIONS,
  parseItemResponse,
  runCliInChildProcess,
  sendTestRequest,
  skipUnlessInCi,
  skipWithoutFuse,
  skipWithoutTmpfs,
  startTestServerProcess,
  submitPictureForm,
  type TestCleanupScope,
  TestClient,
  type TestDatabase
} from '../helper.ts'

/** Signs up a user whose only item has a picture. */
async function createUserWithPicture(t: Parameters<typeof createSignedInClient>[0], server: TestServer) {
  const client = await createSignedInClient(t, server)
  await client.addItem({ tipo: 'iogurte' })
  const id = Number((await client.items())[0]?.id)
  const page = `/carrinho/artigo/${id}/fotografias`
  assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 303)
  const [path = ''] = findPictureLinksInHtml((await client.get(page)).text)
  assert.equal((await client.get(path)).status, 200)
  return { client, id, page, path }
}

/** Creates an API client for the user and adds another item. `send` uploads a picture to that item. */
async function createApiClientWithItem(
  t: TestCleanupScope,
  server: TestServer,
  database: TestDatabase,
  client: { account: { email: string } }
) {
  const api = new TestClient(t, server, await createTestApiToken({ database }, client.account.email, 'write')).api
  const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'mel' }))
  const path = `/lists/first/items/${id}/pictures`
  const send = (raw: Buffer, key: string) =>
    api.post(path, undefined, { raw, headers: { 'content-type': 'image/jpeg', 'idempotency-key': key } })
  return { api, path, send }
}

async function assertListWorks(server: TestServer, client: TestClient, type: string): Promise<void> {
  assert.equal((await client.addItem({ tipo: type })).status, 303)
  assert.ok((await client.items()).some(item => item.tipo === type))
  assert.equal((await sendTestRequest(`${server.url}/health/live`)).status, 200)
  assert.equal((await sendTestRequest(`${server.url}/health/ready`)).status, 200)
}

describe('a picture folder that hangs', { skip: skipUnlessInCi(skipWithoutFuse()) ?? false }, () => {
  test('only picture requests fail, with 503, and they recover with the folder', async t => {
    const folder = await createTempFolder(t)
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: folder })
    const { client, id, page, path } = await createUserWithPicture(t, server)
    const { api, send, path: pictures } = await createApiClientWithItem(t, server, database, client)
    const jpeg = await generateTestJpeg(PHONE_PHOTO_DIMENSIONS)
    const first = await send(jpeg, 'first')
    const { url } = first.json() as { url: string }
    const hanging = await makeFolderAccessHang(t, folder)

    // Enough requests to occupy the thread pool that file access would share with password hashing.
    const responses = await Promise.all(Array.from({ length: 12 }, () => client.get(path)))
    for (const response of responses) assert.equal(response.status, 503)
    assert.match(extractVisibleText(responses[0]?.text ?? ''), /A lista funciona sem elas/)
    await Promise.all([
      client.get(path),
      createSignedInClient(t, server).then(other => assertListWorks(server, other, 'pão'))
    ])
    await assertListWorks(server, client, 'leite')
    assert.match((await client.get(page)).text, /não estão disponíveis agora/)
    const rejected = await submitPictureForm(client, id, await generateTestJpeg())
    assert.equal(rejected.status, 503)
    assert.match(rejected.text, /id="e-fotografia">As fotografias não estão disponíveis/)
    const apiResponses = [
      await api.get(url.replace('/api/v1', '')),
      await send(await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), 'second')
    ]
    for (const reply of apiResponses) {
      assertProblemResponse(reply, 503, 'pictures_away')
      assert.equal(reply.headers['retry-after'], '5')
    }
    // Replaying an idempotency key and listing an item's pictures do not need the folder.
    const repeated = await send(jpeg, 'first')
    assert.deepEqual([repeated.status, repeated.json()], [first.status, first.json()])
    assert.equal((await api.get(pictures)).status, 200)

    // Once the file server is dead, requests fail immediately.
    await hanging.killServer()
    assert.equal((await client.get(path)).status, 503)
    await assertListWorks(server, client, 'sal')

    hanging.unmount()
    await eventually(async () => assert.equal((await client.get(path)).status, 200))
    assert.doesNotMatch((await client.get(page)).text, /não estão disponíveis agora/)
    assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 303)
    assert.equal(findPictureLinksInHtml((await client.get(page)).text).length, 2)
    assert.equal((await send(await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), 'second')).status, 201)
    assert.equal((await api.get(url.replace('/api/v1', ''))).status, 200)
    assert.equal(await server.stop(), 0)
  })

  test('does not block start-up or shutdown', async t => {
    const folder = await createTempFolder(t)
    const database = await createTestDatabase(t, 'sqlite')
    await makeFolderAccessHang(t, folder)
    const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: folder })
    const client = await createSignedInClient(t, server)
    await assertListWorks(server, client, 'pão')
    assert.equal(await server.stop(), 0)
  })
})

describe('an unmounted picture volume', () => {
  test('nothing is written to the empty mount point, and no picture is lost', async t => {
    const [volume, empty, parent] = await Promise.all([createTempFolder(t), createTempFolder(t), createTempFolder(t)])
    const FILES_DIR = join(parent, 'mounted')
    const mountAs = async (folder: string) => {
      await symlink(folder, `${FILES_DIR}.next`)
      await rename(`${FILES_DIR}.next`, FILES_DIR)
    }
    await mountAs(volume)
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, { ...database.env, FILES_DIR, FILES_MS: '60000' })
    const { client, id, page, path } = await createUserWithPicture(t, server)
    const { api, send } = await createApiClientWithItem(t, server, database, client)
    const { url } = (await send(await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), 'first')).json() as { url: string }

    await mountAs(empty)
    assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 503)
    assertProblemResponse(await send(await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), 'second'), 503, 'pictures_away')
    assert.equal((await client.get(path)).status, 503)
    assertProblemResponse(await api.get(url.replace('/api/v1', '')), 503, 'pictures_away')
    await assertListWorks(server, client, 'pão')
    assert.deepEqual(await readdir(empty), [])

    await mountAs(volume)
    await eventually(async () => assert.equal((await client.get(path)).status, 200))
    assert.equal((await send(await generateTestJpeg(PHONE_PHOTO_DIMENSIONS), 'second')).status, 201)
    assert.equal(findPictureLinksInHtml((await client.get(page)).text).length, 1)
  })
})

describe('a picture folder on a full disk', { skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false }, () => {
  test('existing pictures are served, and uploads fail with a storage-full error', async t => {
    const disk = await mountSmallTestDisk(t, 2048)
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: disk.folder, FILES_MS: '60000' })
    const { client, id, page, path } = await createUserWithPicture(t, server)
    const { send } = await createApiClientWithItem(t, server, database, client)
    disk.fill()
    const rejected = await submitPictureForm(client, id, await generateTestJpeg())
    assert.equal(rejected.status, 503)
    assert.match(rejected.text, /id="e-fotografia">Não há espaço/)
    const jpeg = await generateTestJpeg()
    assertProblemResponse(await send(jpeg, 'key'), 503, 'storage_full')
    assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [path])
    assert.equal((await client.get(path)).status, 200)
    await assertListWorks(server, client, 'pão')
    disk.free()
    assert.equal((await send(jpeg, 'key')).status, 201)
    assert.equal((await submitPictureForm(client, id, await generateTestJpeg())).status, 303)
    assert.equal(findPictureLinksInHtml((await client.get(page)).text).length, 2)
  })
})

forEachEngine(
  'pictures on two web servers',
  engine => {
    test('are available on the other server immediately, even after the first is killed', async t => {
      const FILES_DIR = await createTempFolder(t)
      const database = await createTestDatabase(t, engine)
      const [firstServer, secondServer] = await Promise.all(
        [1, 2].map(() => startTestServerProcess(t, { ...database.env, FILES_DIR, FILES_MS: '60000' }))
      )
      assert.ok(firstServer && secondServer)
      const { client, page, path } = await createUserWithPicture(t, firstServer)
      const original = (await client.get(path)).body
      await firstServer.kill()
      client.moveTo(secondServer)
      const api = new TestClient(t, secondServer, await createTestApiToken({ database }, client.account.email)).api
      const fromOtherServer = await api.get(`/lists/first/items/${page.split('/')[3]}/pictures/${path.slice(-64)}`)
      assert.deepEqual(fromOtherServer.body, original)
      assert.deepEqual(findPictureLinksInHtml((await client.get(page)).text), [path])
      assert.deepEqual((await client.get(path)).body, original)
    })

    test('servers that start and stop concurrently never report a FILES_DIR mismatch', async t => {
      const FILES_DIR = await createTempFolder(t)
      const database = await createTestDatabase(t, engine)
      const env = { ...database.env, FILES_DIR, FILES_MS: '60000' }
      for (let round = 0; round < 3; round++) {
        const first = await startTestServerProcess(t, env)
        const [next] = await Promise.all([startTestServerProcess(t, env), first.stop()])
        const both = await Promise.all([1, 2].map(() => startTestServerProcess(t, env)))
        for (const server of [next, ...both]) assert.equal(await server?.stop(), 0)
      }
    })

    test('a server starts after another stopped without being able to delete its file_folders row', async t => {
      const FILES_DIR = await createTempFolder(t)
      const database = await createTestDatabase(t, engine)
      const env = { ...database.env, FILES_DIR, FILES_MS: '60000' }
      const first = await startTestServerProcess(t, env)
      await database.query('alter table file_folders rename to away')
      assert.equal(await first.stop(), 0)
      await database.query('alter table away rename to file_folders')
      await createUserWithPicture(t, await startTestServerProcess(t, env))
      assert.equal((await readdir(join(FILES_DIR, '.servers'))).length, 2)
    })

    test('a server starts despite a file_folders row without a marker file, as a backup has', async t => {
      const database = await createTestDatabase(t, engine)
      await database.query(
        `insert into file_folders (id, name, unseen, seen_at) values ('x', 'web03', '', ${Date.now() - 18_000})`
      )
      await createUserWithPicture(
        t,
        await startTestServerProcess(t, { ...database.env, FILES_DIR: await createTempFolder(t), FILES_MS: '60000' })
      )
      assert.doesNotMatch((await runCliInChildProcess(['status'], database.env)).stdout, /web03/)
    })

    test('a server with a different FILES_DIR exits at start-up, and `status` reports a mismatch', async t => {
      const database = await createTestDatabase(t, engine)
      const folders = [await createTempFolder(t), await createTempFolder(t)] as const
      await startTestServerProcess(t, { ...database.env, FILES_DIR: folders[0], SERVER_NAME: 'web01' })
      const other = await startTestServerProcess(
        t,
        { ...database.env, FILES_DIR: folders[1], SERVER_NAME: 'web02' },
        { waitFor: 'none' }
      )
      assert.equal(await other.exited, 2)
      assert.equal(other.logs.filter(line => line.startsWith('FILES_DIR: ')).length, 1, other.logs.join('\n'))
      assert.match(other.logs.join('\n'), /is not shared with web01/)
      // Simulate a server that is running anyway with its own folder, and so has no marker file in this one.
      await database.query(
        `insert into file_folders (id, name, unseen, seen_at) values ('x', 'web03', 'web01', ${Date.now() + 3_600_000})`
      )
      await eventually(async () => {
        const { stdout } = await runCliInChildProcess(['status'], database.env)
        assert.match(stdout, /pictures: web01 does not share FILES_DIR with web03/)
        assert.match(stdout, /pictures: web03 does not share FILES_DIR with web01/)
      })
    })

    test('are disabled without FILES_DIR, which the pages, the API and `status` report', async t => {
      const database = await createTestDatabase(t, engine)
      const server = await startTestServerProcess(t, database.env)
      const client = await createSignedInClient(t, server)
      await client.addItem({ tipo: 'pão' })
      const id = (await client.items())[0]?.id
      assert.doesNotMatch((await client.get(`/carrinho/artigo/${id}`)).text, /fotografias/)
      const page = await client.get(`/carrinho/artigo/${id}/fotografias`)
      assert.match(page.text, /As fotografias estão desligadas neste site/)
      assert.doesNotMatch(page.text, /type="file"/)
      assert.equal((await submitPictureForm(client, Number(id), await generateTestJpeg())).status, 503)
      const api = new TestClient(t, server, await createTestApiToken({ database }, client.account.email, 'write')).api
      const path = `/lists/first/items/${id}/pictures`
      const headers = { 'content-type': 'image/jpeg' }
      assertProblemResponse(
        await api.post(path, undefined, { raw: await generateTestJpeg(), headers }),
        503,
        'pictures_off'
      )
      assert.deepEqual((await api.get(path)).json(), { version: 1, pictures: [] })
      assert.match(
        (await runCliInChildProcess(['status'], database.env)).stdout,
        /pictures: no server has FILES_DIR set/
      )
    })
  },
  { only: ['mariadb', 'postgres'] }
)

describe('FILES_DIR', () => {
  test('start-up exits with 2 and one line if the path is missing or is a file', async t => {
    const folder = await createTempFolder(t)
    const database = await createTestDatabase(t, 'sqlite')
    for (const path of [join(folder, 'none'), '/dev/null']) {
      const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: path }, { waitFor: 'none' })
      assert.equal(await server.exited, 2)
      assert.match(server.logs.join('\n'), new RegExp(`^FILES_DIR: cannot write into ${path}`, 'm'))
    }
  })

  test('must be an absolute path with a database server', async () => {
    const env = { DB_HOST: 'mysql://u:p@127.0.0.1/x', SESSION_SECRET: 'a-secret-of-many-letters', FILES_DIR: 'files' }
    const { code, stderr } = await runCliInChildProcess(['serve'], env)
    assert.equal(code, 2)
    assert.match(stderr, /^FILES_DIR: got "files", expects an absolute path/)
  })
})
