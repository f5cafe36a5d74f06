import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext, test } from 'node:test'
import { MAX_DATABASE_ID } from '../../src/lists/ids.ts'
import { assertDavError, TestTaskApp } from '../helper/caldav.ts'
import {
  cloneDatabaseViaBackup,
  createSignedInClient,
  createTestApiToken,
  createTestDatabase,
  createTestList,
  createTestUser,
  forEachEngine,
  runCliInChildProcess,
  skipWithoutDumpProgram,
  startTestServerProcess,
  TestClient,
  type TestDatabase,
  type TestServer
} from '../helper.ts'

interface Changes {
  version: number
  full: boolean
  items: { name: string }[]
}

async function migrateAfterRestore(database: TestDatabase): Promise<string> {
  const { code, stdout, stderr } = await runCliInChildProcess(['migrate', '--after-restore'], database.env)
  assert.equal(code, 0, stderr)
  assert.match(stdout, /^advanced ids and versions by \d{7}$/m)
  return stderr
}

/** Posts a form the way the browser's outbox does: with an idempotency key, accepting JSON. */
async function postLikeOutbox(client: TestClient, path: string, fields: Record<string, string> = {}) {
  await client.get('/carrinho/')
  const reply = await client.post(path, { operation: randomUUID(), ...fields }, { accept: 'application/json' })
  return { code: reply.status, ...(reply.json() as { id: number; version: number; ids: number[]; missing: number[] }) }
}

forEachEngine('migrate --after-restore', engine => {
  const options = { skip: skipWithoutDumpProgram(engine) ?? false }

  async function start(t: TestContext) {
    const database = await createTestDatabase(t, engine)
    const server = await startTestServerProcess(t, database.env)
    return { database, server, ana: await createSignedInClient(t, server) }
  }

  /** Creates an account, a list and two items, and returns their ids and the version of Ana's first list. */
  async function issueIds(t: TestContext, server: TestServer, ana: TestClient, entry: string) {
    ana.moveTo(server)
    const [, account] = /data-user="(\d+)"/.exec((await createSignedInClient(t, server)).page) ?? []
    const list = await postLikeOutbox(ana, '/listas/', { name: entry.slice(0, 2) })
    const addition = await postLikeOutbox(ana, '/carrinho/', { entry })
    for (const response of [list, addition])
      assert.ok(response.code < 300, [JSON.stringify(response), ...server.logs].join('\n'))
    const { ids, version } = addition
    return { account: Number(account), list: list.id, item: Math.min(...ids), lastItem: Math.max(...ids), version }
  }

  test(
    'never reissues an id or version, even if run twice or if the same backup is restored twice',
    options,
    async t => {
      const { database, server, ana } = await start(t)
      await ana.addItem({ tipo: 'Sal' })
      const copies = [await cloneDatabaseViaBackup(t, database), await cloneDatabaseViaBackup(t, database)] as const
      let before = await issueIds(t, server, ana, 'Aa\nAb')
      const lost = before

      for (const [round, copy] of [copies[0], copies[1], copies[1]].entries()) {
        await migrateAfterRestore(copy)
        const restarted = await startTestServerProcess(t, copy.env)
        const after = await issueIds(t, restarted, ana, `B${'abc'[round]}\nC${'abc'[round]}`)
        assert.ok(after.item > before.lastItem, `round ${round}: ${JSON.stringify({ before, after })}`)
        for (const name of ['account', 'list', 'version'] as const) assert.ok(after[name] > before[name], name)
        assert.deepEqual((await postLikeOutbox(ana, '/carrinho/marcar', { done: String(lost.item) })).missing, [
          lost.item
        ])
        assert.equal((await postLikeOutbox(ana, '/carrinho/anular', { version: String(lost.version) })).code, 404)
        assert.equal((await postLikeOutbox(ana, `/listas/${lost.list}/`, { entry: 'Pão' })).code, 404)
        await restarted.stop()
        before = after
      }
    }
  )

  for (const state of ['had changes', 'had never been written to']) {
    test(`an API client gets a full sync, never "unchanged", for a first list that ${state}`, options, async t => {
      const { database, server, ana } = await start(t)
      if (state === 'had changes') await ana.addItem({ tipo: 'Sal' })
      const token = await createTestApiToken({ database }, ana.account.email)
      const restored = await cloneDatabaseViaBackup(t, database)
      await ana.addItem({ tipo: 'Lost' })
      const beforeRestore = await new TestClient(t, server, token).api.get('/lists/first/items')
      const { version } = (
        await new TestClient(t, server, token).api.get('/lists/first/changes?since=0')
      ).json() as Changes

      await migrateAfterRestore(restored)
      const restarted = await startTestServerProcess(t, restored.env)
      ana.moveTo(restarted)
      await ana.addItem({ tipo: 'New' })
      const api = new TestClient(t, restarted, token).api
      const changes = (await api.get(`/lists/first/changes?since=${version}`)).json() as Changes
      assert.equal(changes.full, true)
      assert.deepEqual(changes.items.map(({ name }) => name).sort(), state === 'had changes' ? ['New', 'Sal'] : ['New'])
      assert.equal(
        (await api.get('/lists/first/items', { headers: { 'if-none-match': beforeRestore.headers.etag } })).status,
        200
      )
    })
  }

  test('history, undo and deleted lists work across the gap in versions', options, async t => {
    const { database, ana } = await start(t)
    const { ids } = await postLikeOutbox(ana, '/carrinho/', { entry: 'Sal\nPão' })
    const last = await postLikeOutbox(ana, '/carrinho/marcar', { done: String(ids[0]) })
    const deleted = await postLikeOutbox(ana, '/listas/', { name: 'Festa' })
    await postLikeOutbox(ana, `/listas/${deleted.id}/apagar-lista`)
    await migrateAfterRestore(database)

    assert.doesNotMatch((await ana.get(`/carrinho/historico/${last.version}`)).text, /\/repor"/)
    await postLikeOutbox(ana, '/carrinho/marcar', { done: String(ids[1]) })
    const undoButtons = (await ana.get('/carrinho/historico')).text.match(/\/historico\/\d+\/anular"/g)
    assert.equal(undoButtons?.length, 2, 'the ticks on both sides are separate lines, and overtake the addition')
    assert.equal((await ana.get(`/carrinho/historico/${last.version}`)).status, 200)
    assert.equal((await postLikeOutbox(ana, `/carrinho/historico/${last.version}/repor`)).code, 200)
    assert.equal((await postLikeOutbox(ana, `/listas/${deleted.id}/recuperar`)).code, 200)
    const items = (await ana.items()) as unknown as { tipo: string; done: boolean }[]
    assert.deepEqual(items.map(({ tipo, done }) => [tipo, done]).sort(), [
      ['Pão', false],
      ['Sal', true]
    ])
  })

  test('a CalDAV client has to start again, and can then follow its new sync token', options, async t => {
    const site = await start(t)
    const app = new TestTaskApp(await createTestList(await createTestUser(t, site)))
    await app.create('a', 'SUMMARY:salt')
    const restored = await cloneDatabaseViaBackup(t, site.database)
    await app.create('b', 'SUMMARY:lost')
    await app.sync()
    await migrateAfterRestore(restored)
    app.url = (await startTestServerProcess(t, restored.env)).url
    assertDavError(await app.requestSync(), 403, 'valid-sync-token')
    app.syncToken = ''
    app.cache.clear()
    await app.sync()
    await app.create('c', 'SUMMARY:tea')
    assert.deepEqual(await app.syncSummaries(), ['salt', 'tea'])
  })

  test('warns near the 32-bit limit and leaves ids available', options, async t => {
    const { database, ana } = await start(t)
    const high = MAX_DATABASE_ID - 1_500_000
    await database.query(
      `insert into compras (id_compras, id_cliente, tipo, quantidade, local) select ${high}, id_cliente, 'Sal', 1, '' from clientes`
    )
    for (let round = 0; round < 2; round++)
      assert.match(await migrateAfterRestore(database), /compras\.id_compras is close to its limit/)
    const [id = 0] = (await postLikeOutbox(ana, '/carrinho/', { entry: 'Pão' })).ids
    assert.ok(id > high + 100_000 && id < MAX_DATABASE_ID - 100_000, String(id))
  })
})
