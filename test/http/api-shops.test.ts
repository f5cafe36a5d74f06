import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  ApiClient,
  assertProblemResponse,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  needsManyRows,
  setUpSuiteApiSite,
  startTestServerProcess,
  type TestResponse
} from '../helper.ts'

interface ShopOrder {
  version: number
  shops: string[]
  learns: boolean
}
interface ItemOrder {
  version: number
  shop: string
  items: string[]
}

const parseOkJson = <T>(response: TestResponse): T => {
  assert.equal(response.status, 200, response.text)
  return response.json() as T
}
const withKey = (key: string, ifMatch = '*') => ({ headers: { 'idempotency-key': key, 'if-match': ifMatch } })
const put = (apiClient: ApiClient, path: string, body: unknown, options: object = IF_MATCH_ANY_OPTIONS) =>
  apiClient.put(path, body, options)
const itemOrderPath = (shop: string) => `/shops/items?shop=${encodeURIComponent(shop)}`

forEachEngine('API: order of shops and items', engine => {
  const { site, createUser, countRows, testResponseCoverage } = setUpSuiteApiSite(engine, 'shops')

  const getShopOrder = async (apiClient: ApiClient) => parseOkJson<ShopOrder>(await apiClient.get('/shops')).shops
  const getItemOrder = async (apiClient: ApiClient, shop: string) =>
    parseOkJson<ItemOrder>(await apiClient.get(itemOrderPath(shop))).items
  const getItemsByShop = async (apiClient: ApiClient) => {
    const { shops } = parseOkJson<{ shops: { name: string; items: string[] }[] }>(
      await apiClient.get('/lists/first/shops')
    )
    const { items } = parseOkJson<{ items: { id: string; name: string }[] }>(await apiClient.get('/lists/first/items'))
    return shops.map(shop => [shop.name, ...shop.items.map(id => items.find(item => item.id === id)?.name)])
  }
  const addToShop = (apiClient: ApiClient, shop: string, ...names: string[]) =>
    apiClient.post('/lists/first/add', { items: names.map(name => ({ name, shop })) })

  test('PUT replaces the order, which GET, the list and the shops page then reflect', async t => {
    const { client, apiClient } = await createUser(t)
    assert.deepEqual(parseOkJson(await apiClient.get('/shops')), { version: 0, shops: [], learns: true })
    await addToShop(apiClient, 'Lidl', 'Leite', 'Alface', 'Ovos')
    await addToShop(apiClient, 'Aldi', 'Sal')
    await addToShop(apiClient, '', 'Vela')
    assert.deepEqual(await getShopOrder(apiClient), ['', 'Aldi', 'Lidl'])
    const response = await put(apiClient, '/shops', { shops: ['Padaria', 'LIDL', ''] })
    assert.deepEqual(parseOkJson(response), { version: 1, order: ['Padaria', 'LIDL', ''] })
    assert.equal(response.headers.etag, '"1"')
    // The order includes a shop that has no items yet, and a shop keeps its original spelling.
    assert.deepEqual(await getShopOrder(apiClient), ['Padaria', 'Lidl', '', 'Aldi'])
    const itemOrderResponse = await put(apiClient, itemOrderPath('lidl'), { items: ['ovos', 'Leite', 'Pão'] })
    assert.deepEqual(parseOkJson(itemOrderResponse), { version: 1, order: ['ovos', 'Leite', 'Pão'] })
    assert.deepEqual(await getItemOrder(apiClient, 'LÍDL'), ['ovos', 'Leite', 'Pão', 'Alface'])
    await addToShop(apiClient, 'Padaria', 'Broa')
    const expected = [
      ['Padaria', 'Broa'],
      ['Lidl', 'Ovos', 'Leite', 'Alface'],
      ['', 'Vela'],
      ['Aldi', 'Sal']
    ]
    assert.deepEqual(await getItemsByShop(apiClient), expected)
    assert.deepEqual((await client.getJson('/lojas')).json(), {
      shops: ['Padaria', 'Lidl', '', 'Aldi'],
      learns: true
    })
    // A later move on the page creates a new version, and keeps the rest of the order.
    await client.get('/lojas')
    await client.post('/lojas/mover', { shop: '', name: 'Aldi', before: 'Padaria' })
    assert.deepEqual(parseOkJson(await apiClient.get('/shops')), {
      version: 2,
      shops: ['Aldi', 'Padaria', 'Lidl', ''],
      learns: true
    })
    // An empty order restores sorting by name.
    await put(apiClient, '/shops', { shops: [] })
    await put(apiClient, itemOrderPath('Lidl'), { items: [] })
    assert.deepEqual(
      (await getItemsByShop(apiClient)).map(([name]) => name),
      ['', 'Aldi', 'Lidl', 'Padaria']
    )
    assert.deepEqual(await getItemOrder(apiClient, 'Lidl'), ['Alface', 'Leite', 'Ovos'])
  })

  test('a retried PUT gets the original response, also after a later write', async t => {
    const { client, apiClient } = await createUser(t)
    for (const [path, originalBody, otherBody] of [
      ['/shops', { shops: ['Lidl', 'Aldi'] }, { shops: ['Aldi', 'Lidl'] }],
      [itemOrderPath('Lidl'), { items: ['Leite', 'Pão'] }, { items: ['Pão', 'Leite'] }]
    ] as const) {
      const key = withKey(randomUUID(), '"0"')
      const first = await put(apiClient, path, originalBody, key)
      assert.equal(first.status, 200, first.text)
      assert.equal(first.headers['idempotency-replayed'], undefined)
      const assertReplayed = async () => {
        const replay = await put(apiClient, path, originalBody, key)
        assert.deepEqual(
          [replay.status, replay.json(), replay.headers.etag, replay.headers['idempotency-replayed']],
          [200, first.json(), first.headers.etag, 'true']
        )
      }
      await assertReplayed()
      assert.equal((await put(apiClient, path, otherBody)).status, 200)
      await assertReplayed()
      assert.deepEqual((parseOkJson(await apiClient.get(path)) as { version: number }).version, 2)
      assertProblemResponse(await put(apiClient, path, otherBody, key), 422, 'key_reused')
      // The key cannot be reused for another order either, nor can the key of a list change be used here.
      assertProblemResponse(await put(apiClient, itemOrderPath('Aldi'), { items: [] }, key), 422, 'key_reused')
      const used = withKey(randomUUID())
      await apiClient.post('/lists/first/items', { name: 'Sal' }, used)
      assertProblemResponse(await put(apiClient, path, originalBody, used), 422, 'key_reused')
    }
    // A write from the page in between does not evict the key.
    const key = randomUUID()
    const body = { shops: ['Talho', 'Lidl'] }
    const original = await put(apiClient, '/shops', body, withKey(key))
    await client.get('/lojas')
    await client.post('/lojas/mover', { shop: '', name: 'Lidl', before: 'Talho' })
    const replay = await put(apiClient, '/shops', body, withKey(key))
    assert.deepEqual([replay.json(), replay.headers['idempotency-replayed']], [original.json(), 'true'])
    assert.deepEqual(
      (await getShopOrder(apiClient)).filter(name => name !== '').slice(0, 2),
      ['Lidl', 'Talho'],
      'the later change is kept'
    )
  })

  test('PUT requires If-Match, and only one of several concurrent writes succeeds', async t => {
    const { apiClient } = await createUser(t)
    const startSecondServer = () => startTestServerProcess(t, { ...site.database.env, API_LIMIT: '100000' })
    const otherServerClient =
      engine === 'sqlite' ? apiClient : new ApiClient(await startSecondServer(), apiClient.token)
    for (const [path, field, names] of [
      ['/shops', 'shops', ['Lidl', 'Aldi']],
      [itemOrderPath('Lidl'), 'items', ['Leite', 'Pão']]
    ] as const) {
      const headers = { 'if-match': undefined }
      assertProblemResponse(await put(apiClient, path, { [field]: names }, { headers }), 428, 'precondition_required')
      for (let round = 0; round < 5; round++) {
        const etag = round === 0 ? '"0"' : ((await apiClient.get(path)).headers.etag as string)
        const responses = await Promise.all(
          [apiClient, otherServerClient, apiClient, otherServerClient].map((sender, n) =>
            put(sender, path, { [field]: [...names, `${round} ${n}`] }, { headers: { 'if-match': etag } })
          )
        )
        const succeeded = responses.filter(({ status }) => status === 200)
        assert.equal(succeeded.length, 1, responses.map(({ text }) => text).join())
        const latest = await apiClient.get(path)
        for (const response of responses) {
          if (response.status === 200) continue
          const { current } = assertProblemResponse(response, 412, 'precondition_failed')
          assert.deepEqual([current, response.headers.etag], [latest.json(), latest.headers.etag])
        }
        assert.equal(latest.headers.etag, succeeded[0]?.headers.etag)
      }
      assertProblemResponse(
        await put(apiClient, path, { [field]: names }, { headers: { 'if-match': 'x' } }),
        412,
        'precondition_failed'
      )
    }
  })

  test('GET returns only as many and such names as PUT accepts back', needsManyRows, async t => {
    const assertRoundTrip = async (apiClient: ApiClient, path: string, field: 'shops' | 'items', maxNames: number) => {
      const order = parseOkJson<Record<string, string[]> & { version: number }>(await apiClient.get(path))
      const names = order[field] ?? []
      assert.ok(names.length > 0 && names.length <= maxNames, `${names.length}`)
      const body = JSON.stringify({ [field]: names })
      // Some clients escape all non-ASCII characters.
      const escaped = body.replace(/[^ -~]/g, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
      const { headers } = IF_MATCH_ANY_OPTIONS
      for (const raw of [body, escaped]) {
        const response = await apiClient.put(path, undefined, {
          raw: Buffer.from(raw),
          headers: { ...headers, 'content-type': 'application/json' }
        })
        assert.deepEqual((parseOkJson(response) as { order: string[] }).order, names)
      }
      assert.deepEqual(
        parseOkJson<Record<string, string[]>>(await apiClient.get(path))[field],
        names,
        'the order is stored'
      )
      return names.length
    }
    const add = async (apiClient: ApiClient, items: { name: string; shop: string }[]) => {
      for (let offset = 0; offset < items.length; offset += 25) {
        const response = await apiClient.post('/lists/first/add', { items: items.slice(offset, offset + 25) })
        assert.equal(response.status, 200, response.text)
      }
    }
    const buildItems = (count: number, getName: (n: number) => string, getShop: (n: number) => string) =>
      Array.from({ length: count }, (_, n) => ({ name: getName(n), shop: getShop(n) }))
    const longName = (n: number) => `${n}`.padEnd(6, '.') + '🥛'.repeat(134)

    const manyNamesUser = await createUser(t)
    await add(
      manyNamesUser.apiClient,
      buildItems(
        310,
        n => `n${n}`,
        n => `Loja ${n}`
      )
    )
    await add(
      manyNamesUser.apiClient,
      buildItems(
        310,
        n => `m${n}`,
        () => 'Lidl'
      )
    )
    assert.equal(await assertRoundTrip(manyNamesUser.apiClient, '/shops', 'shops', 300), 300)
    assert.equal(await assertRoundTrip(manyNamesUser.apiClient, itemOrderPath('Lidl'), 'items', 300), 300)

    const longNamesUser = await createUser(t)
    await add(longNamesUser.apiClient, buildItems(60, longName, longName))
    await add(
      longNamesUser.apiClient,
      buildItems(60, longName, () => 'Lidl')
    )
    await assertRoundTrip(longNamesUser.apiClient, '/shops', 'shops', 59)
    await assertRoundTrip(longNamesUser.apiClient, itemOrderPath('Lidl'), 'items', 59)

    // Rows written by other applications may contain control characters.
    const legacyUser = await createUser(t)
    await add(
      legacyUser.apiClient,
      buildItems(
        2,
        n => `n${n}`,
        n => `Loja ${n}`
      )
    )
    const account = `(select id_cliente from clientes where email = '${legacyUser.client.account.email}')`
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${account}, 'a\tb', 1, 'Loja 1'), (${account}, 'Sal', 1, 'c\td')`
    )
    assert.equal(await assertRoundTrip(legacyUser.apiClient, '/shops', 'shops', 2), 2)
    assert.equal(await assertRoundTrip(legacyUser.apiClient, itemOrderPath('Loja 1'), 'items', 1), 1)
  })

  test('an invalid order returns 400 with a pointer to each invalid name', async t => {
    const { apiClient } = await createUser(t)
    const before = await countRows('shop_orders')
    const buildNames = (count: number) => Array.from({ length: count }, (_, n) => `n${n}`)
    for (const [path, field, cases] of [
      [
        '/shops',
        'shops',
        [
          [['Lidl', 'LÍDL'], ['/shops/1']],
          [['', 'a', ''], ['/shops']],
          [['Lidl, Aldi'], ['/shops/0']],
          [
            [' ', 'a\u0000b'],
            ['/shops/0', '/shops/1']
          ],
          [['x'.repeat(141)], ['/shops/0']],
          [buildNames(301), ['/shops']],
          [[7], ['/shops/0']]
        ]
      ],
      [
        itemOrderPath('Lidl'),
        'items',
        [
          [['Pão', 'pao'], ['/items/1']],
          [[''], ['/items/0']],
          [['\u200b'], ['/items/0']],
          [buildNames(301), ['/items']],
          ['Pão', ['/items']]
        ]
      ]
    ] as const) {
      for (const [names, pointers] of cases) {
        const { errors } = assertProblemResponse(await put(apiClient, path, { [field]: names }), 400, 'invalid')
        assert.deepEqual(
          errors?.map(({ pointer }) => pointer),
          pointers,
          JSON.stringify(names)
        )
      }
      assertProblemResponse(await put(apiClient, path, {}), 400, 'invalid')
      assertProblemResponse(await put(apiClient, path, { [field]: [], colour: 'red' }), 400, 'invalid')
    }
    for (const query of ['', '?shop=', '?shop=%20', '?shop=a,b', '?shop=a&shop=b', '?loja=a', '?shop=%00']) {
      assertProblemResponse(await apiClient.get(`/shops/items${query}`), 400, 'invalid')
      assertProblemResponse(await put(apiClient, `/shops/items${query}`, { items: [] }), 400, 'invalid')
    }
    assertProblemResponse(await apiClient.get(itemOrderPath('Nenhures')), 404, 'not_found')
    assert.equal(await countRows('shop_orders'), before)
  })

  test('orders are private to the account, and limited in number', async t => {
    const owner = await createUser(t)
    await put(owner.apiClient, '/shops', { shops: ['Segredo'] })
    await put(owner.apiClient, itemOrderPath('Segredo'), { items: ['Surpresa'] })
    const { client, apiClient } = await createUser(t)
    assert.deepEqual(await getShopOrder(apiClient), [])
    assertProblemResponse(await apiClient.get(itemOrderPath('Segredo')), 404, 'not_found')
    await put(apiClient, itemOrderPath('Segredo'), { items: ['Minha'] })
    assert.deepEqual(await getItemOrder(owner.apiClient, 'Segredo'), ['Surpresa'])
    const [row] = await site.database.query(
      `select id_cliente as id from clientes where email = '${client.account.email}'`
    )
    await put(apiClient, '/shops', { shops: [] })
    const rows = Array.from(
      { length: 199 },
      (_, n) => `(${row?.id}, 'n${n}', 'n${n}', '{"shop":"n${n}","names":[]}', 0, '[]', 1, 1)`
    )
    await site.database.query(
      `insert into shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version) values ${rows.join()}`
    )
    assertProblemResponse(await put(apiClient, itemOrderPath('Mais uma'), { items: ['x'] }), 409, 'shops_full')
    assert.equal((await put(apiClient, itemOrderPath('n7'), { items: ['x'] })).status, 200)
  })

  testResponseCoverage()
})
