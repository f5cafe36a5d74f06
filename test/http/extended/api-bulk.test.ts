import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  assertProblemResponse,
  countTableRows,
  createTestUser,
  eventually,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  parseItemResponse,
  parseListResponse,
  pluckNames,
  setUpSuiteSite,
  type TestApi,
  type TestCleanupScope,
  type TestResponse,
  testResponseCoverage
} from '../../helper.ts'

interface AddResult {
  list: string
  version: number
  items: ItemResponseBody[]
}

const parseAddResult = (response: TestResponse): AddResult => {
  assert.equal(response.status, 200, response.text)
  return response.json() as AddResult
}
const parseOkJson = <T>(response: TestResponse): T => {
  assert.equal(response.status, 200, response.text)
  return response.json() as T
}
const withKey = (key: string) => ({ headers: { 'idempotency-key': key } })

forEachEngine('API: bulk operations', engine => {
  const site = setUpSuiteSite(engine)

  /** Creates an account with these items on its first list, and a second, empty list. */
  const createUserWithItems = async (t: TestCleanupScope, ...names: string[]) => {
    const client = await createTestUser(t, site)
    const other = parseListResponse(await client.api.post('/lists', { name: 'Outra' }))
    const added: ItemResponseBody[] = []
    for (const name of names) {
      // Every other item gets a client-chosen id.
      const id = added.length % 2 === 0 ? { id: randomUUID() } : {}
      added.push(parseItemResponse(await client.api.post('/lists/first/items', { name, ...id })))
    }
    return { client, api: client.api, other, added, ids: added.map(({ id }) => id) }
  }
  const getSortedNames = async (api: TestApi, ...lists: string[]) =>
    Promise.all(lists.map(async list => pluckNames(await api.getItems(list)).sort()))

  test('POST /add adds up to 200 items atomically, in order, as one change', async t => {
    const { api } = await createTestUser(t, site)
    const key = randomUUID()
    const clientId = randomUUID()
    const newItems = [
      { name: 'Leite', quantity: 2, unit: 'l' },
      { name: 'Pão', shop: 'Padaria', note: 'cortado' },
      { name: 'Ovos', quantity: 12, id: clientId }
    ]
    const response = await api.post('/lists/first/add', { items: newItems }, withKey(key))
    const { items: added, version } = parseAddResult(response)
    assert.deepEqual(pluckNames(added), ['Leite', 'Pão', 'Ovos'])
    assert.ok(added.every(item => item.version === version && item.merged === undefined && !item.done))
    assert.equal(added[2]?.id, clientId)
    assert.equal(new Set(added.map(({ id }) => id)).size, 3)
    for (const { id, name } of added)
      assert.equal(parseItemResponse(await api.get(`/lists/first/items/${id}`)).name, name)

    await api.delete(`/lists/first/items/${added[0]?.id}`)
    await api.patch(`/lists/first/items/${added[1]?.id}`, { name: 'Broa' }, IF_MATCH_ANY_OPTIONS)
    const replay = await api.post('/lists/first/add', { items: newItems }, withKey(key))
    assert.deepEqual([replay.json(), replay.headers['idempotency-replayed']], [response.json(), 'true'])
    assertProblemResponse(
      await api.post('/lists/first/add', { items: newItems.slice(1) }, withKey(key)),
      422,
      'key_reused'
    )
    assertProblemResponse(await api.post(`/lists/first/changes/${version}/undo`), 409, 'overtaken')

    const many = Array.from({ length: 200 }, (_, n) => ({ name: `coisa ${n}` }))
    const before = await countTableRows(site.database, 'changes')
    const largeAdd = parseAddResult(await api.post('/lists/first/add', { items: many }))
    assert.equal(largeAdd.items.length, 200)
    assert.equal(await countTableRows(site.database, 'changes'), before + 1)
    assert.equal((await api.post(`/lists/first/changes/${largeAdd.version}/undo`)).status, 200)
    assert.deepEqual((await getSortedNames(api, 'first'))[0], ['Broa', 'Ovos'])

    for (const [body, pointers] of [
      [{}, ['/items']],
      [{ items: [] }, ['/items']],
      [{ items: 'Leite' }, ['/items']],
      [{ items: [...many, { name: 'mais uma' }] }, ['/items']],
      [{ items: [{ name: 'a' }, { name: '' }, { name: 'c', quantity: 0 }] }, ['/items/1/name', '/items/2/quantity']],
      [{ items: [{ name: 'a' }, { name: 'b', unit: '!' }] }, ['/items/1/unit']],
      [{ items: [{ name: 'a', merge: true }] }, ['/items/0/merge']],
      [{ items: [{ name: 'a' }], merge: 1 }, ['/merge']],
      [{ items: [{ name: 'a' }], colour: 'red' }, ['/colour']],
      [[{ name: 'a' }], ['']]
    ] as const) {
      const { errors } = assertProblemResponse(await api.post('/lists/first/add', body), 400, 'invalid')
      assert.deepEqual(errors?.map(({ pointer }) => pointer).sort(), [...pointers].sort(), JSON.stringify(body))
    }
    const takenBody = { items: [{ name: 'a' }, { name: 'b', id: clientId }] }
    const takenProblem = assertProblemResponse(await api.post('/lists/first/add', takenBody), 409, 'id_taken')
    assert.deepEqual(
      [takenProblem.detail, takenProblem.errors],
      ['Another item on the list has this id. Nothing was done.', undefined]
    )
    const repeatedId = randomUUID()
    const duplicateBody = { items: [repeatedId, repeatedId].map(id => ({ name: 'a', id })) }
    const duplicateProblem = assertProblemResponse(await api.post('/lists/first/add', duplicateBody), 409, 'id_taken')
    assert.equal(duplicateProblem.detail, 'The same id is in this request twice. Nothing was done.')
    assert.deepEqual(
      duplicateProblem.errors?.map(({ pointer }) => pointer),
      ['/items/1/id']
    )
    const doubleDuplicateBody = {
      items: [clientId, repeatedId, clientId, repeatedId].map(id => ({ name: 'a', id })),
      merge: true
    }
    const doubleDuplicateProblem = assertProblemResponse(
      await api.post('/lists/first/add', doubleDuplicateBody),
      409,
      'id_taken'
    )
    assert.deepEqual(
      doubleDuplicateProblem.errors?.map(({ pointer }) => pointer),
      ['/items/2/id', '/items/3/id']
    )
    assert.deepEqual((await getSortedNames(api, 'first'))[0], ['Broa', 'Ovos'])
  })

  test('POST /add with merge increases existing items, and combines duplicates within the request', async t => {
    const { api, added } = await createUserWithItems(t, 'Leite')
    const key = randomUUID()
    const body = {
      items: [{ name: 'Pão' }, { name: 'leite', quantity: 2 }, { name: 'PÃO', quantity: 3 }, { name: 'Leite' }],
      merge: true
    }
    const response = await api.post('/lists/first/add', body, withKey(key))
    const results = parseAddResult(response).items.map(({ id, name, quantity, merged }) => [id, name, quantity, merged])
    const bread = results[0]?.[0]
    const milk = [added[0]?.id, 'Leite', 4, true]
    assert.deepEqual(results, [[bread, 'Pão', 4, false], milk, [bread, 'Pão', 4, false], milk])
    assert.equal((await api.getItems()).length, 2)
    await api.patch(`/lists/first/items/${added[0]?.id}`, { quantity: 9, done: true }, IF_MATCH_ANY_OPTIONS)
    await api.delete(`/lists/first/items/${added[0]?.id}`)
    assert.deepEqual((await api.post('/lists/first/add', body, withKey(key))).json(), response.json())
    const tooMuch = { items: [{ name: 'Pão', quantity: 9998 }], merge: true }
    assertProblemResponse(await api.post('/lists/first/add', tooMuch), 409, 'out_of_bounds')
  })

  test('POST /clear removes ticked items at the given versions, and keeps those that have changed since', async t => {
    const { api, ids } = await createUserWithItems(t, 'Um', 'Dois', 'Três', 'Quatro', 'Cinco')
    const tickedVersions: { id: string; version: number }[] = []
    for (const id of ids) {
      const { version } = parseItemResponse(
        await api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
      )
      tickedVersions.push({ id, version })
    }
    const [firstId, secondId, thirdId, fourthId, fifthId] = ids as [string, string, string, string, string]
    await api.patch(`/lists/first/items/${secondId}`, { done: false }, IF_MATCH_ANY_OPTIONS)
    await api.post(`/lists/first/items/${thirdId}/adjust`, { by: 1 })
    await api.delete(`/lists/first/items/${fourthId}`)
    const key = randomUUID()
    const response = await api.post('/lists/first/clear', { items: tickedVersions }, withKey(key))
    const cleared = parseOkJson<{ version: number; removed: string[]; kept: string[]; missing: string[] }>(response)
    assert.deepEqual(
      [cleared.removed.sort(), cleared.kept.sort(), cleared.missing],
      [[firstId, fifthId].sort(), [secondId, thirdId].sort(), [fourthId]]
    )
    assert.deepEqual(
      (await api.post('/lists/first/clear', { items: tickedVersions }, withKey(key))).json(),
      response.json()
    )
    assert.deepEqual(await getSortedNames(api, 'first'), [['Dois', 'Três']])
    await api.post(`/lists/first/changes/${cleared.version}/undo`)
    assert.deepEqual(await getSortedNames(api, 'first'), [['Cinco', 'Dois', 'Três', 'Um']])
    const before = await countTableRows(site.database, 'changes')
    assertProblemResponse(await api.post('/lists/first/clear', { items: [tickedVersions[3]] }), 404, 'not_found')
    assertProblemResponse(
      await api.post('/lists/first/clear', { items: [{ id: '404', version: 1 }] }),
      404,
      'not_found'
    )
    for (const invalid of [
      [],
      [{ id: firstId }],
      [{ id: firstId, version: -1 }],
      [firstId],
      [{ id: 'a b', version: 1 }],
      [
        { id: firstId, version: 1 },
        { id: firstId, version: 2 }
      ],
      undefined
    ]) {
      assertProblemResponse(await api.post('/lists/first/clear', { items: invalid }), 400, 'invalid')
    }
    assert.equal(await countTableRows(site.database, 'changes'), before)
  })

  test('POST /move and /copy transfer items to another list atomically, and a move can be undone', async t => {
    const { api, other, ids } = await createUserWithItems(t, 'Um', 'Dois', 'Três')
    const key = randomUUID()
    const move = { items: ids.slice(0, 2), to: other.id }
    const response = await api.post('/lists/first/move', move, withKey(key))
    const moved = parseOkJson<{ list: string; version: number; to: { list: string; version: number } }>(response)
    assert.equal(moved.to.list, other.id)
    assert.deepEqual(await getSortedNames(api, 'first', other.id), [['Três'], ['Dois', 'Um']])
    for (const id of ids.slice(0, 2)) assert.ok(parseItemResponse(await api.get(`/lists/${other.id}/items/${id}`)))
    const replay = await api.post('/lists/first/move', move, withKey(key))
    assert.deepEqual([replay.json(), replay.headers['idempotency-replayed']], [response.json(), 'true'])
    assertProblemResponse(
      await api.post('/lists/first/move', { ...move, to: 'first' }, withKey(key)),
      422,
      'key_reused'
    )

    const before = await countTableRows(site.database, 'changes')
    const partlyMissing = assertProblemResponse(
      await api.post('/lists/first/move', { items: [ids[2], ids[0]], to: other.id }),
      404,
      'not_found'
    )
    assert.deepEqual(
      partlyMissing.errors?.map(({ pointer }) => pointer),
      ['/items/1']
    )
    assertProblemResponse(
      await api.post('/lists/first/copy', { items: [ids[2], ids[0]], to: other.id }),
      404,
      'not_found'
    )
    for (const path of ['move', 'copy']) {
      assertProblemResponse(await api.post(`/lists/first/${path}`, { items: [ids[2]], to: 'first' }), 409, 'same_list')
      for (const body of [
        { items: [ids[2]] },
        { items: [], to: other.id },
        { items: [ids[2], ids[2]], to: other.id },
        { items: [7], to: other.id },
        { items: [ids[2]], to: 7 },
        { items: ['a/b'], to: other.id },
        { items: [ids[2]], to: other.id, colour: 'red' }
      ]) {
        assertProblemResponse(await api.post(`/lists/first/${path}`, body), 400, 'invalid')
      }
      for (const to of ['404', '99999999999', 'none']) {
        assertProblemResponse(await api.post(`/lists/first/${path}`, { items: [ids[2]], to }), 404, 'not_found')
      }
    }
    assert.equal(await countTableRows(site.database, 'changes'), before)
    assert.equal((await api.post(`/lists/first/changes/${moved.version}/undo`)).status, 200)
    assert.deepEqual(await getSortedNames(api, 'first', other.id), [['Dois', 'Três', 'Um'], []])

    const copy = { items: ids, to: other.id, merge: true }
    const copyKey = randomUUID()
    const copied = await api.post('/lists/first/copy', copy, withKey(copyKey))
    const first = parseAddResult(copied)
    assert.deepEqual(
      [first.list, first.items.length, first.items.some(({ id }) => ids.includes(id))],
      [other.id, 3, false]
    )
    assert.ok(first.items.every(({ merged }) => merged === false))
    const second = parseAddResult(await api.post('/lists/first/copy', copy))
    assert.ok(second.items.every(({ merged, quantity }) => merged === true && quantity === 2))
    assert.deepEqual((await api.post('/lists/first/copy', copy, withKey(copyKey))).json(), copied.json())
    assert.equal((await api.getItems(other.id)).length, 3)
  })

  test('POST /fill adds a template’s items to a list, repeatedly, without changing the template', async t => {
    const { api, other, ids } = await createUserWithItems(t, 'Leite', 'Pão')
    await api.post('/lists/first/move', { items: ids, to: other.id })
    await api.patch(`/lists/${other.id}`, { isTemplate: true }, IF_MATCH_ANY_OPTIONS)
    await api.post('/lists/first/items', { name: 'Pão', quantity: 2 })
    const key = randomUUID()
    const filled = await api.post('/lists/first/fill', { from: other.id }, withKey(key))
    const outcome = parseAddResult(filled)
    assert.deepEqual(outcome.items.map(({ name, merged, quantity }) => [name, merged, quantity]).sort(), [
      ['Leite', false, 1],
      ['Pão', true, 3]
    ])
    await api.delete(`/lists/${other.id}`, IF_MATCH_ANY_OPTIONS)
    const replay = await api.post('/lists/first/fill', { from: other.id }, withKey(key))
    assert.deepEqual(replay.json(), filled.json(), 'replayed although the template is deleted')
    await api.post(`/lists/${other.id}/restore`)
    const unmerged = parseAddResult(await api.post('/lists/first/fill', { from: other.id, merge: false }))
    assert.ok(unmerged.items.every(({ merged }) => merged === undefined))
    assert.deepEqual(await getSortedNames(api, 'first', other.id), [
      ['Leite', 'Leite', 'Pão', 'Pão'],
      ['Leite', 'Pão']
    ])
    assertProblemResponse(await api.post('/lists/first/fill', { from: 'first' }), 409, 'same_list')
    assertProblemResponse(await api.post('/lists/first/fill', { from: '404' }), 404, 'not_found')
    assertProblemResponse(await api.post('/lists/first/fill', {}), 400, 'invalid')
  })

  test('GET /lists/:id/shops groups items by shop, in the account’s order', async t => {
    const client = await createTestUser(t, site)
    const added = parseAddResult(
      await client.api.post('/lists/first/add', {
        items: [
          { name: 'Leite', shop: 'Lidl' },
          { name: 'Alface', shop: 'Lidl' },
          { name: 'Vela' },
          { name: 'Pão', shop: 'Padaria' },
          { name: 'Queijo', shop: 'Lidl, Aldi' },
          { name: 'Sal', shop: 'Aldi' }
        ]
      })
    ).items
    const sal = added[5]?.id
    await client.api.patch(`/lists/first/items/${sal}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    const getItemsByShop = async () => {
      const { shops, done, version } = parseOkJson<{
        version: number
        shops: { name: string; items: string[] }[]
        done: string[]
      }>(await client.api.get('/lists/first/shops'))
      const getName = (id: string) => added.find(item => item.id === id)?.name
      assert.deepEqual(done, [sal])
      assert.equal(version, parseListResponse(await client.api.get('/lists/first')).version)
      return shops.map(({ name, items }) => [name, ...items.map(getName)])
    }
    assert.deepEqual(
      (await getItemsByShop()).map(([name, ...names]) => [name, ...names.sort()]),
      [
        ['', 'Vela'],
        ['Aldi', 'Queijo'],
        ['Lidl', 'Alface', 'Leite', 'Queijo'],
        ['Padaria', 'Pão']
      ]
    )
    await client.get('/carrinho/corredores')
    const moves: Record<string, string>[] = [
      { shop: '', name: 'Padaria', before: 'Aldi' },
      { shop: 'Lidl', name: 'Queijo', before: 'Alface' },
      { shop: 'Lidl', name: 'Leite', end: '1' }
    ]
    for (const form of moves) {
      const response = await client.post('/carrinho/lojas/mover', form)
      assert.ok(response.status < 400, response.text)
    }
    assert.deepEqual(await getItemsByShop(), [
      ['', 'Vela'],
      ['Padaria', 'Pão'],
      ['Aldi', 'Queijo'],
      ['Lidl', 'Queijo', 'Alface', 'Leite']
    ])
  })

  test('bulk operations reject another account’s lists and items, and log the attempt', async t => {
    const owner = await createUserWithItems(t, 'Segredo', 'Surpresa')
    const otherUser = await createUserWithItems(t, 'Meu')
    const [ownItemId] = otherUser.ids
    const foreignListId = owner.other.id
    const tables = ['changes', 'compras', 'lists'] as const
    const before = await Promise.all(tables.map(table => countTableRows(site.database, table)))
    const states = await Promise.all([
      getSortedNames(owner.api, 'first', foreignListId),
      getSortedNames(otherUser.api, 'first')
    ])
    const { api } = otherUser
    const withVersions = (ids: readonly string[]) => ids.map(id => ({ id, version: 1 }))
    const mixed = [...owner.ids, ownItemId]
    for (const [path, body] of [
      [`/lists/${foreignListId}/add`, { items: [{ name: 'x' }] }],
      [`/lists/${foreignListId}/clear`, { items: withVersions(owner.ids) }],
      ['/lists/first/clear', { items: withVersions(owner.ids) }],
      [`/lists/${foreignListId}/move`, { items: owner.ids, to: 'first' }],
      [`/lists/${foreignListId}/copy`, { items: owner.ids, to: 'first' }],
      ['/lists/first/move', { items: [ownItemId], to: foreignListId }],
      ['/lists/first/copy', { items: [ownItemId], to: foreignListId }],
      ['/lists/first/move', { items: owner.ids, to: otherUser.other.id }],
      ['/lists/first/copy', { items: owner.ids, to: otherUser.other.id }],
      ['/lists/first/move', { items: mixed, to: otherUser.other.id }],
      ['/lists/first/copy', { items: mixed, to: otherUser.other.id }],
      ['/lists/first/fill', { from: foreignListId }],
      [`/lists/${foreignListId}/fill`, { from: 'first' }],
      [`/lists/${foreignListId}/undo`, { since: 0 }]
    ] as const) {
      assertProblemResponse(await api.post(path, body), 404, 'not_found')
    }
    assertProblemResponse(await api.get(`/lists/${foreignListId}/shops`), 404, 'not_found')
    assert.deepEqual(await Promise.all(tables.map(table => countTableRows(site.database, table))), before)
    assert.deepEqual(
      await Promise.all([getSortedNames(owner.api, 'first', foreignListId), getSortedNames(otherUser.api, 'first')]),
      states
    )

    // The owner's second item has no client-chosen id, so its id is numeric.
    const numericId = Number(owner.ids[1])
    const path = `/lists/first/items/${numericId}`
    const getLogLines = () =>
      site.server.logs.filter(line => line.includes('"event":"refused.owner"') && line.includes(`"item":${numericId},`))
    const loggedBefore = await eventually(() => {
      const lines = getLogLines()
      assert.ok(lines.length >= 6, `${lines.length} lines`)
      return lines.length
    })
    for (const [method, suffix, sent] of [
      ['GET', ''],
      ['PATCH', '', { done: true }],
      ['DELETE', ''],
      ['POST', '/adjust', { by: 1 }]
    ] as const) {
      const missing = await api.call(method, `/lists/first/items/404${suffix}`, {
        body: sent,
        headers: { 'if-match': '*' }
      })
      const foreign = await api.call(method, path + suffix, { body: sent, headers: { 'if-match': '*' } })
      assertProblemResponse(foreign, 404, 'not_found')
      const withoutRequestId = ({ requestId: _, ...rest }: Record<string, unknown>) => rest
      assert.deepEqual(withoutRequestId(foreign.json() as never), withoutRequestId(missing.json() as never))
    }
    await eventually(() => assert.equal(getLogLines().length, loggedBefore + 4))
    const [row] = await site.database.query(
      `select id_cliente from clientes where email = '${otherUser.client.account.email}'`
    )
    assert.ok(getLogLines().every(line => line.includes(`"account":${row?.id_cliente},`)))
  })

  testResponseCoverage(site, 'many')
})
