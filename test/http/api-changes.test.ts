import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import {
  assertProblemResponse,
  createTestUser,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  type ListResponseBody,
  parseItemResponse,
  parseListResponse,
  setUpSuiteSite,
  testResponseCoverage
} from '../helper.ts'

describe('API: changes, history and undo', () => {
  const site = setUpSuiteSite('sqlite')

  test('GET /changes returns the changed and removed items since a version, or all items if it cannot compute the difference', async t => {
    const client = await createTestUser(t, site)
    assert.deepEqual(await client.api.getChangesSince(0), { version: 0, full: false, items: [] })
    const item = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Arroz', id: randomUUID() }))
    const removed = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Massa', id: randomUUID() }))
    const withoutClientId = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Grão' }))
    const { version, full } = await client.api.getChangesSince(0)
    assert.equal(version, withoutClientId.version)
    assert.equal(typeof full, 'boolean')
    assert.deepEqual(await client.api.getChangesSince(version), { version, full: false, items: [] })

    await client.api.patch(`/lists/first/items/${item.id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    await client.api.delete(`/lists/first/items/${removed.id}`)
    await client.post('/apagar_artigo', { id: withoutClientId.id })
    const shortLived = parseItemResponse(
      await client.api.post('/lists/first/items', { name: 'Sopa', id: randomUUID() })
    )
    await client.api.delete(`/lists/first/items/${shortLived.id}`)
    const delta = await client.api.getChangesSince(version)
    assert.equal(delta.full, false)
    assert.equal(delta.version, version + 5)
    const byId = new Map(delta.items.map(item => [item.id, item]))
    assert.equal(byId.get(item.id)?.done, true)
    for (const { id } of [removed, withoutClientId, shortLived]) assert.deepEqual(byId.get(id), { id, removed: true })
    assert.equal(byId.size, 4)

    const fullSync = { version: delta.version, full: true, items: await client.api.getItems() }
    assert.deepEqual(await client.api.getChangesSince(delta.version + 1), fullSync, 'a future version')
    assert.deepEqual(await client.api.getChangesSince(2 ** 52), fullSync)
    assert.deepEqual((await client.api.get('/lists/first/changes')).json(), fullSync, 'without a version')
    for (const invalid of ['-1', 'x', '1.5', '', '1e3', '0x1', 'NaN', '1&since=2']) {
      const { errors } = assertProblemResponse(
        await client.api.get(`/lists/first/changes?since=${invalid}`),
        400,
        'invalid'
      )
      assert.equal(errors?.[0]?.field, 'since', invalid)
    }
    // Simulate the pruning of changes after a year.
    const { lists } = (await client.api.get('/lists')).json() as { lists: ListResponseBody[] }
    await site.database.query(`delete from changes where list_id = ${lists[0]?.id} and version <= ${version + 1}`)
    assert.equal((await client.api.getChangesSince(version)).full, true, 'too old')
    assert.equal((await client.api.getChangesSince(version + 1)).full, false)
  })

  test('a client that applies GET /changes always has the same items as the list', async t => {
    const { api } = await createTestUser(t, site)
    const replica = new Map<string, ItemResponseBody>()
    let version = 0
    const sync = async () => {
      const changes = await api.getChangesSince(version)
      if (changes.full) replica.clear()
      for (const item of changes.items) {
        if (item.removed) replica.delete(item.id)
        else replica.set(item.id, item)
      }
      version = changes.version
      const byId = (a: ItemResponseBody, b: ItemResponseBody) => a.id.localeCompare(b.id)
      assert.deepEqual([...replica.values()].sort(byId), (await api.getItems()).sort(byId))
    }
    const undoable: number[] = []
    for (let step = 0; step < 30; step++) {
      const ids = [...replica.keys()]
      const id = ids[(step * 7) % Math.max(1, ids.length)]
      const kind = step % 6
      if (kind < 2 || id === undefined)
        await api.post('/lists/first/items', { name: `Coisa ${step}`, ...(kind ? { id: randomUUID() } : {}) })
      else if (kind === 2)
        await api.patch(`/lists/first/items/${id}`, { done: step % 4 === 0, note: `${step}` }, IF_MATCH_ANY_OPTIONS)
      else if (kind === 3) await api.post(`/lists/first/items/${id}/adjust`, { by: 1 })
      else if (kind === 4) {
        const removed = (await api.delete(`/lists/first/items/${id}`)).json() as { version: number }
        undoable.push(removed.version)
      } else if (undoable.length > 0) await api.post(`/lists/first/changes/${undoable.pop()}/undo`)
      if (step % 3 === 0) await sync()
    }
    await sync()
  })

  test('GET /history pages through the changes, and undo reverts one unless it is undone, overtaken or too old', async t => {
    const client = await createTestUser(t, site)
    const item = parseItemResponse(
      await client.api.post('/lists/first/items', { name: 'Azeite', quantity: 1, id: randomUUID() })
    )
    const path = `/lists/first/items/${item.id}`
    const edited = parseItemResponse(await client.api.patch(path, { quantity: 3 }, IF_MATCH_ANY_OPTIONS))
    const removed = (await client.api.delete(path)).json() as { version: number }
    const undone = await client.api.post(`/lists/first/changes/${removed.version}/undo`)
    assert.equal(undone.status, 200)
    assert.deepEqual(
      [parseItemResponse(await client.api.get(path)).quantity, parseItemResponse(await client.api.get(path)).id],
      [3, item.id]
    )
    const { changes, next } = (await client.api.get('/lists/first/history')).json() as {
      changes: {
        version: number
        kind: string
        who: string
        undoneBy: number | null
        undoes?: number
        canUndo: boolean
        items: { id: string; before: unknown; after: unknown }[]
      }[]
      next: string | null
    }
    assert.equal(next, null)
    assert.deepEqual(
      changes.map(({ kind }) => kind),
      ['undo', 'remove', 'edit', 'add']
    )
    assert.ok(changes.every(({ who }) => who === client.account.name))
    assert.equal(changes[0]?.undoes, removed.version)
    assert.equal(changes[1]?.undoneBy, changes[0]?.version)
    assert.deepEqual(changes[2]?.items, [{ id: item.id, before: { quantity: 1 }, after: { quantity: 3 } }])
    assert.equal(changes[3]?.items[0]?.before, null)

    assertProblemResponse(await client.api.post(`/lists/first/changes/${removed.version}/undo`), 409, 'undone')
    for (const version of ['9999', '0', '-1', 'x', '1.5']) {
      assertProblemResponse(await client.api.post(`/lists/first/changes/${version}/undo`), 404, 'not_found')
    }
    await client.api.patch(path, { quantity: 5 }, IF_MATCH_ANY_OPTIONS)
    assertProblemResponse(await client.api.post(`/lists/first/changes/${edited.version}/undo`), 409, 'overtaken')
    await site.database.query(
      `update changes set at = ${Date.now() - 31 * 86_400_000} where version = ${edited.version} and account_id = (select id_cliente from clientes where email = '${client.account.email}')`
    )
    assertProblemResponse(await client.api.post(`/lists/first/changes/${edited.version}/undo`), 409, 'too_old')

    const page = (await client.api.get('/lists/first/history?limit=2')).json() as {
      changes: { version: number }[]
      next: string
    }
    const rest = (await client.api.get(page.next.replace('/api/v1', ''))).json() as { changes: { version: number }[] }
    assert.deepEqual(
      [...page.changes, ...rest.changes].map(({ version }) => version),
      [5, 4, 3, 2]
    )
  })

  test('POST /undo reverts to a version in a single change, which can itself be undone', async t => {
    const { api } = await createTestUser(t, site)
    const item = parseItemResponse(
      await api.post('/lists/first/items', { name: 'Arroz', quantity: 2, id: randomUUID() })
    )
    const path = `/lists/first/items/${item.id}`
    await api.patch(path, { quantity: 5, done: true }, IF_MATCH_ANY_OPTIONS)
    await api.post('/lists/first/items', { name: 'Massa' })
    await api.delete(path)
    const revert = (body: unknown, key: string = randomUUID()) =>
      api.post('/lists/first/undo', body, { headers: { 'idempotency-key': key } })
    const key = randomUUID()
    const response = await revert({ since: item.version }, key)
    assert.equal(response.status, 200, response.text)
    const { version } = response.json() as { version: number }
    assert.deepEqual(await api.getItems(), [{ ...item, version }])
    await api.post('/lists/first/items', { name: 'Sal' })
    const replay = await revert({ since: item.version }, key)
    assert.deepEqual([replay.json(), replay.headers['idempotency-replayed']], [response.json(), 'true'])
    assertProblemResponse(await revert({ since: 0 }, key), 422, 'key_reused')
    assert.equal((await revert({ since: version })).status, 200)
    assert.equal((await api.post(`/lists/first/changes/${version}/undo`)).status, 200)
    assert.deepEqual(
      (await api.getItems()).map(({ name }) => name),
      ['Massa']
    )

    const { version: currentVersion } = parseListResponse(await api.get('/lists/first'))
    for (const since of [currentVersion, currentVersion + 1, 2 ** 52])
      assertProblemResponse(await revert({ since }), 409, 'nothing_to_undo')
    for (const body of [
      {},
      { since: -1 },
      { since: '1' },
      { since: 1.5 },
      { since: null },
      { since: 1, more: 1 },
      []
    ]) {
      assertProblemResponse(await revert(body), 400, 'invalid')
    }
    assertProblemResponse(await api.post('/lists/404/undo', { since: 0 }), 404, 'not_found')
    assertProblemResponse(await api.get('/lists/404/history'), 404, 'not_found')
    assertProblemResponse(await api.get('/lists/404/changes'), 404, 'not_found')
    await site.database.query(
      `update changes set at = ${Date.now() - 31 * 86_400_000} where account_id = (select owner_id from lists where id = ${(response.json() as { list: string }).list})`
    )
    assertProblemResponse(await revert({ since: 0 }), 409, 'too_old')
    assert.equal(parseListResponse(await api.get('/lists/first')).version, currentVersion)
  })

  test('routes that take no body reject any body except an empty object', async t => {
    const { api } = await createTestUser(t, site)
    const item = parseItemResponse(await api.post('/lists/first/items', { name: 'Arroz' }))
    const list = parseListResponse(await api.post('/lists', { name: 'Festa' }))
    const deletedList = parseListResponse(await api.post('/lists', { name: 'Antiga' }))
    await api.delete(`/lists/${deletedList.id}`, IF_MATCH_ANY_OPTIONS)
    for (const [method, path] of [
      ['POST', `/lists/first/changes/${item.version}/undo`],
      ['DELETE', `/lists/first/items/${item.id}`],
      ['DELETE', `/lists/${list.id}`],
      ['POST', `/lists/${deletedList.id}/restore`]
    ] as const) {
      for (const [body, fields] of [
        [{ force: true }, ['force']],
        [{ a: 1, b: null }, ['a', 'b']],
        [[], ['body']],
        ['text', ['body']],
        [7, ['body']],
        [null, ['body']]
      ] as const) {
        const rejected = await api.call(method, path, { body, ...IF_MATCH_ANY_OPTIONS })
        const { errors } = assertProblemResponse(rejected, 400, 'invalid')
        assert.deepEqual(
          errors?.map(({ field }) => field),
          fields,
          `${method} ${path} ${JSON.stringify(body)}`
        )
      }
      const sent = { raw: '{', headers: { 'if-match': '*', 'content-type': 'application/json' } }
      assertProblemResponse(await api.call(method, path, sent), 400, 'bad_json')
    }
    assert.equal((await api.getItems()).length, 1)
    assert.equal((await api.call('DELETE', `/lists/first/items/${item.id}`, { body: {} })).status, 200)
    assert.equal((await api.post(`/lists/first/changes/${item.version + 1}/undo`, {})).status, 200)
  })

  testResponseCoverage(site, 'changes')
})
