import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, test } from 'node:test'
import {
  assertProblemResponse,
  countTableRows,
  createTestApiToken,
  createTestUser,
  IF_MATCH_ANY_OPTIONS,
  type ListResponseBody,
  parseItemResponse,
  parseListResponse,
  pluckNames,
  setUpSuiteSite,
  TestClient,
  testResponseCoverage
} from '../helper.ts'

describe('API: lists', () => {
  const site = setUpSuiteSite('sqlite')

  test('a list can be created, renamed, archived, unarchived, deleted and restored', async t => {
    const { api } = await createTestUser(t, site)
    const created = await api.post('/lists', { name: ' Festa ' })
    const list = parseListResponse(created)
    assert.deepEqual(
      [list.name, list.isFirst, list.isTemplate, list.putAwayAt, list.open, list.done],
      ['Festa', false, false, null, 0, 0]
    )
    assert.equal(created.headers.location, `/api/v1/lists/${list.id}`)
    assert.equal(created.headers.etag, `"${list.version}"`)
    const path = `/lists/${list.id}`
    assert.deepEqual(parseListResponse(await api.get(path)), list)
    assert.equal((await api.get(path, { headers: { 'if-none-match': `W/${created.headers.etag}, "x"` } })).status, 304)
    assert.equal(parseListResponse(await api.patch(path, { name: 'Anos' }, IF_MATCH_ANY_OPTIONS)).name, 'Anos')
    assert.equal(parseListResponse(await api.patch(path, { isTemplate: true }, IF_MATCH_ANY_OPTIONS)).isTemplate, true)
    assert.ok(parseListResponse(await api.patch(path, { isPutAway: true }, IF_MATCH_ANY_OPTIONS)).putAwayAt)
    assert.equal(parseListResponse(await api.patch(path, { isPutAway: false }, IF_MATCH_ANY_OPTIONS)).putAwayAt, null)
    assertProblemResponse(await api.patch(path, { isPutAway: false, name: 'x' }, IF_MATCH_ANY_OPTIONS), 400, 'invalid')
    await api.post(`${path}/items`, { name: 'Bolo' })
    const { lists } = (await api.get('/lists')).json() as { lists: ListResponseBody[] }
    assert.deepEqual(
      lists.map(({ isFirst, name, open }) => [isFirst, name, open]),
      [
        [true, '', 0],
        [false, 'Anos', 1]
      ]
    )

    assert.equal((await api.delete(path, IF_MATCH_ANY_OPTIONS)).status, 200)
    assertProblemResponse(await api.get(path), 404, 'not_found')
    assertProblemResponse(await api.post(`${path}/items`, { name: 'x' }), 404, 'not_found')
    const removed = (await api.get('/removed-lists')).json() as { lists: { id: string; removedAt: string }[] }
    assert.deepEqual(
      removed.lists.map(({ id }) => id),
      [list.id]
    )
    assert.equal(parseListResponse(await api.post(`${path}/restore`)).open, 1)
    assert.deepEqual(pluckNames(await api.getItems(list.id)), ['Bolo'])
    assertProblemResponse(await api.post(`${path}/restore`), 404, 'not_found')
    assertProblemResponse(await api.patch('/lists/first', { isPutAway: true }, IF_MATCH_ANY_OPTIONS), 409, 'first_list')
    assertProblemResponse(await api.delete('/lists/first', IF_MATCH_ANY_OPTIONS), 409, 'first_list')
    assert.equal(
      parseListResponse(await api.patch('/lists/first', { name: 'Casa' }, IF_MATCH_ANY_OPTIONS)).name,
      'Casa'
    )
  })

  test('every route returns 404 for another account’s lists, items and changes, and changes nothing', async t => {
    const owner = await createTestUser(t, site)
    const otherUser = await createTestUser(t, site)
    const list = parseListResponse(await owner.api.post('/lists', { name: 'Segredo' }))
    const item = parseItemResponse(
      await owner.api.post(`/lists/${list.id}/items`, { name: 'Prenda', id: randomUUID() })
    )
    const withoutClientId = parseItemResponse(await owner.api.post(`/lists/${list.id}/items`, { name: 'Bolo' }))
    const first = parseItemResponse(await owner.api.post('/lists/first/items', { name: 'Vela' }))
    const firstId = ((await owner.api.get('/lists')).json() as { lists: ListResponseBody[] }).lists.find(
      candidate => candidate.isFirst
    )?.id
    const deletedList = parseListResponse(await owner.api.post('/lists', { name: 'Antiga' }))
    await owner.api.delete(`/lists/${deletedList.id}`, IF_MATCH_ANY_OPTIONS)
    const before = await countTableRows(site.database, 'changes')
    for (const id of [list.id, firstId, '2147483647', '99999999999', '-1', 'abc', '1.5', '%00', 'First']) {
      const path = `/lists/${id}`
      for (const [method, suffix, body] of [
        ['GET', ''],
        ['GET', '/items'],
        ['GET', `/items/${item.id}`],
        ['GET', `/items/${withoutClientId.id}`],
        ['GET', '/changes?since=0'],
        ['GET', '/history'],
        ['PATCH', '', { name: 'x' }],
        ['PATCH', '', { isPutAway: true }],
        ['DELETE', ''],
        ['POST', '/items', { name: 'x' }],
        ['POST', '/items', { name: 'x', id: randomUUID() }],
        ['PATCH', `/items/${item.id}`, { done: true }],
        ['PATCH', `/items/${withoutClientId.id}`, { done: true }],
        ['POST', `/items/${withoutClientId.id}/adjust`, { by: 1 }],
        ['DELETE', `/items/${item.id}`],
        ['DELETE', `/items/${withoutClientId.id}`],
        ['POST', `/changes/${list.version}/undo`],
        ['POST', '/restore']
      ] as const) {
        const response = await otherUser.api.call(method, path + suffix, { body, headers: { 'if-match': '*' } })
        assertProblemResponse(response, 404, 'not_found')
      }
    }
    for (const id of [item.id, withoutClientId.id, first.id]) {
      assertProblemResponse(await otherUser.api.get(`/lists/first/items/${id}`), 404, 'not_found')
      assertProblemResponse(await otherUser.api.delete(`/lists/first/items/${id}`), 404, 'not_found')
      assertProblemResponse(
        await otherUser.api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS),
        404,
        'not_found'
      )
    }
    assertProblemResponse(await otherUser.api.post(`/lists/${deletedList.id}/restore`), 404, 'not_found')
    assert.equal(await countTableRows(site.database, 'changes'), before)
    assert.equal((await owner.api.getItems(list.id)).length, 2)
  })

  test('a read-only token gets 403 for writes, and changes nothing', async t => {
    const client = await createTestUser(t, site)
    const { id } = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Chá' }))
    const reader = new TestClient(t, site.server, await createTestApiToken(site, client.account.email, 'read')).api
    const before = await countTableRows(site.database, 'changes')
    for (const [method, path, body] of [
      ['POST', '/lists', { name: 'x' }],
      ['POST', '/lists/first/items', { name: 'x' }],
      ['PATCH', `/lists/first/items/${id}`, { done: true }],
      ['DELETE', `/lists/first/items/${id}`],
      ['POST', '/lists/first/changes/1/undo']
    ] as const) {
      const response = await reader.call(method, path, { body, headers: { 'if-match': '*' } })
      assertProblemResponse(response, 403, 'wrong_scope')
      assert.match(response.headers['www-authenticate'] ?? '', /insufficient_scope.*scope="write"/)
    }
    assert.equal(await countTableRows(site.database, 'changes'), before)
    assert.equal((await reader.getItems()).length, 1)
  })

  test('PATCH and DELETE return 428 without If-Match, and 412 with the current list for a stale ETag', async t => {
    const { api } = await createTestUser(t, site)
    const list = parseListResponse(await api.post('/lists', { name: 'Praia' }))
    assertProblemResponse(await api.patch(`/lists/${list.id}`, { name: 'Mar' }), 428, 'precondition_required')
    assertProblemResponse(await api.delete(`/lists/${list.id}`), 428, 'precondition_required')
    await api.post(`/lists/${list.id}/items`, { name: 'Toalha' })
    const staleIfMatch = { headers: { 'if-match': `"${list.version}"` } }
    const { current } = assertProblemResponse(
      await api.delete(`/lists/${list.id}`, staleIfMatch),
      412,
      'precondition_failed'
    )
    assert.deepEqual([current?.name, current?.open, current?.version], ['Praia', 1, list.version + 1])
    assertProblemResponse(
      await api.patch(`/lists/${list.id}`, { name: 'Mar' }, staleIfMatch),
      412,
      'precondition_failed'
    )
    const currentIfMatch = { headers: { 'if-match': `"${current?.version}"` } }
    assert.equal(parseListResponse(await api.patch(`/lists/${list.id}`, { name: 'Mar' }, currentIfMatch)).name, 'Mar')
  })

  testResponseCoverage(site, 'lists')
})
