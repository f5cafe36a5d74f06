import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  assertProblemResponse,
  countTableRows,
  createTestUser,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  needsManyRows,
  setUpSuiteSite,
  startTestServerProcess,
  type TestApi,
  TestClient,
  type TestResponse,
  testResponseCoverage
} from '../../helper.ts'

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
const put = (api: TestApi, path: string, body: unknown, options: object = IF_MATCH_ANY_OPTIONS) =>
  api.put(path, body, options)
const itemOrderPath = (shop: string) => `/shops/items?shop=${encodeURIComponent(shop)}`

forEachEngine('API: order of shops and items', engine => {
  const site = setUpSuiteSite(engine)

  const getShopOrder = async (api: TestApi) => parseOkJson<ShopOrder>(await api.get('/shops')).shops
  const getItemOrder = async (api: TestApi, shop: string) =>
    parseOkJson<ItemOrder>(await api.get(itemOrderPath(shop))).items
  const getItemsByShop = async (api: TestApi) => {
    const { shops } = parseOkJson<{ shops: { name: string; items: string[] }[] }>(await api.get('/lists/first/shops'))
    const { items } = parseOkJson<{ items: { id: string; name: string }[] }>(await api.get('/lists/first/items'))
    return shops.map(shop => [shop.name, ...shop.items.map(id => items.find(item => item.id === id)?.name)])
  }
  const addToShop = (api: TestApi, shop: string, ...names: string[]) =>
    api.post('/lists/first/add', { items: names.map(name => ({ name, shop })) })

  test('shops whose folded names exceed the column have an order each', async t => {
    const { api } = await createTestUser(t, site)
    const [first, second] = ['ß'.repeat(140), `${'ß'.repeat(139)}a`]
    await addToShop(api, first, 'Leite', 'Ovos')
    parseOkJson(await put(api, itemOrderPath(first), { items: ['Sal'] }))
    parseOkJson(await put(api, itemOrderPath(second), { items: ['Vela'] }))
    for (const attempt of ['request', 'retry']) {
      const response = await put(api, itemOrderPath(first), { items: ['Ovos', 'Leite'] }, withKey('long'))
      assert.equal(parseOkJson<ItemOrder>(response).version, 2, attempt)
    }
    assert.deepEqual(await getItemsByShop(api), [[first, 'Ovos', 'Leite']])
    assert.deepEqual(parseOkJson(await api.get(itemOrderPath(second))), { version: 1, shop: second, items: ['Vela'] })
  })

  test('PUT replaces the order, which GET, the list and the shops page then reflect', async t => {
    const client = await createTestUser(t, site)
    assert.deepEqual(parseOkJson(await client.api.get('/shops')), { version: 0, shops: [], learns: true })
    await addToShop(client.api, 'Lidl', 'Leite', 'Alface', 'Ovos')
    await addToShop(client.api, 'Aldi', 'Sal')
    await addToShop(client.api, '', 'Vela')
    assert.deepEqual(await getShopOrder(client.api), ['', 'Aldi', 'Lidl'])
    const response = await put(client.api, '/shops', { shops: ['Padaria', 'LIDL', ''] })
    assert.deepEqual(parseOkJson(response), { version: 1, order: ['Padaria', 'LIDL', ''] })
    assert.equal(response.headers.etag, '"1"')
    // The order includes a shop that has no items yet, and a shop keeps its original spelling.
    assert.deepEqual(await getShopOrder(client.api), ['Padaria', 'Lidl', '', 'Aldi'])
    const itemOrderResponse = await put(client.api, itemOrderPath('lidl'), { items: ['ovos', 'Leite', 'Pão'] })
    assert.deepEqual(parseOkJson(itemOrderResponse), { version: 1, order: ['ovos', 'Leite', 'Pão'] })
    assert.deepEqual(await getItemOrder(client.api, 'LÍDL'), ['ovos', 'Leite', 'Pão', 'Alface'])
    await addToShop(client.api, 'Padaria', 'Broa')
    const expected = [
      ['Padaria', 'Broa'],
      ['Lidl', 'Ovos', 'Leite', 'Alface'],
      ['', 'Vela'],
      ['Aldi', 'Sal']
    ]
    assert.deepEqual(await getItemsByShop(client.api), expected)
    // A later move on the page creates a new version, and keeps the rest of the order.
    await client.get('/carrinho/corredores')
    await client.post('/carrinho/lojas/mover', { shop: '', name: 'Aldi', before: 'Padaria' })
    assert.deepEqual(parseOkJson(await client.api.get('/shops')), {
      version: 2,
      shops: ['Aldi', 'Padaria', 'Lidl', ''],
      learns: true
    })
    // An empty order restores sorting by name.
    await put(client.api, '/shops', { shops: [] })
    await put(client.api, itemOrderPath('Lidl'), { items: [] })
    assert.deepEqual(
      (await getItemsByShop(client.api)).map(([name]) => name),
      ['', 'Aldi', 'Lidl', 'Padaria']
    )
    assert.deepEqual(await getItemOrder(client.api, 'Lidl'), ['Alface', 'Leite', 'Ovos'])
  })

  test('a retried PUT gets the original response, also after a later write', async t => {
    const client = await createTestUser(t, site)
    for (const [path, originalBody, otherBody] of [
      ['/shops', { shops: ['Lidl', 'Aldi'] }, { shops: ['Aldi', 'Lidl'] }],
      [itemOrderPath('Lidl'), { items: ['Leite', 'Pão'] }, { items: ['Pão', 'Leite'] }]
    ] as const) {
      const key = withKey(randomUUID(), '"0"')
      const first = await put(client.api, path, originalBody, key)
      assert.equal(first.status, 200, first.text)
      assert.equal(first.headers['idempotency-replayed'], undefined)
      const assertReplayed = async () => {
        const replay = await put(client.api, path, originalBody, key)
        assert.deepEqual(
          [replay.status, replay.json(), replay.headers.etag, replay.headers['idempotency-replayed']],
          [200, first.json(), first.headers.etag, 'true']
        )
      }
      await assertReplayed()
      assert.equal((await put(client.api, path, otherBody)).status, 200)
      await assertReplayed()
      assert.deepEqual((parseOkJson(await client.api.get(path)) as { version: number }).version, 2)
      assertProblemResponse(await put(client.api, path, otherBody, key), 422, 'key_reused')
      // The key cannot be reused for another order either, nor can the key of a list change be used here.
      assertProblemResponse(await put(client.api, itemOrderPath('Aldi'), { items: [] }, key), 422, 'key_reused')
      const used = withKey(randomUUID())
      await client.api.post('/lists/first/items', { name: 'Sal' }, used)
      assertProblemResponse(await put(client.api, path, originalBody, used), 422, 'key_reused')
    }
    // A write from the page in between does not evict the key.
    const key = randomUUID()
    const body = { shops: ['Talho', 'Lidl'] }
    const original = await put(client.api, '/shops', body, withKey(key))
    await client.get('/carrinho/corredores')
    await client.post('/carrinho/lojas/mover', { shop: '', name: 'Lidl', before: 'Talho' })
    const replay = await put(client.api, '/shops', body, withKey(key))
    assert.deepEqual([replay.json(), replay.headers['idempotency-replayed']], [original.json(), 'true'])
    assert.deepEqual(
      (await getShopOrder(client.api)).filter(name => name !== '').slice(0, 2),
      ['Lidl', 'Talho'],
      'the later change is kept'
    )
  })

  test('PUT requires If-Match, and only one of several concurrent writes succeeds', async t => {
    const { api } = await createTestUser(t, site)
    const startSecondServer = () => startTestServerProcess(t, site.database.env)
    const otherServerClient = engine === 'sqlite' ? api : new TestClient(t, await startSecondServer(), api.token).api
    for (const [path, field, names] of [
      ['/shops', 'shops', ['Lidl', 'Aldi']],
      [itemOrderPath('Lidl'), 'items', ['Leite', 'Pão']]
    ] as const) {
      const headers = { 'if-match': undefined }
      assertProblemResponse(await put(api, path, { [field]: names }, { headers }), 428, 'precondition_required')
      for (let round = 0; round < 5; round++) {
        const etag = round === 0 ? '"0"' : ((await api.get(path)).headers.etag as string)
        const responses = await Promise.all(
          [api, otherServerClient, api, otherServerClient].map((sender, n) =>
            put(sender, path, { [field]: [...names, `${round} ${n}`] }, { headers: { 'if-match': etag } })
          )
        )
        const succeeded = responses.filter(({ status }) => status === 200)
        assert.equal(succeeded.length, 1, responses.map(({ text }) => text).join())
        const latest = await api.get(path)
        for (const response of responses) {
          if (response.status === 200) continue
          const { current } = assertProblemResponse(response, 412, 'precondition_failed')
          assert.deepEqual([current, response.headers.etag], [latest.json(), latest.headers.etag])
        }
        assert.equal(latest.headers.etag, succeeded[0]?.headers.etag)
      }
      assertProblemResponse(
        await put(api, path, { [field]: names }, { headers: { 'if-match': 'x' } }),
        412,
        'precondition_failed'
      )
    }
  })

  test('GET returns only as many and such names as PUT accepts back', needsManyRows, async t => {
    const assertRoundTrip = async (api: TestApi, path: string, field: 'shops' | 'items', maxNames: number) => {
      const order = parseOkJson<Record<string, string[]> & { version: number }>(await api.get(path))
      const names = order[field] ?? []
      assert.ok(names.length > 0 && names.length <= maxNames, `${names.length}`)
      const body = JSON.stringify({ [field]: names })
      // Some clients escape all non-ASCII characters.
      const escaped = body.replace(/[^ -~]/g, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
      const { headers } = IF_MATCH_ANY_OPTIONS
      for (const raw of [body, escaped]) {
        const response = await api.put(path, undefined, {
          raw: Buffer.from(raw),
          headers: { ...headers, 'content-type': 'application/json' }
        })
        assert.deepEqual((parseOkJson(response) as { order: string[] }).order, names)
      }
      assert.deepEqual(parseOkJson<Record<string, string[]>>(await api.get(path))[field], names, 'the order is stored')
      return names.length
    }
    const add = async (api: TestApi, items: { name: string; shop: string }[]) => {
      for (let offset = 0; offset < items.length; offset += 25) {
        const response = await api.post('/lists/first/add', { items: items.slice(offset, offset + 25) })
        assert.equal(response.status, 200, response.text)
      }
    }
    const buildItems = (count: number, getName: (n: number) => string, getShop: (n: number) => string) =>
      Array.from({ length: count }, (_, n) => ({ name: getName(n), shop: getShop(n) }))
    const longName = (n: number) => `${n}`.padEnd(6, '.') + '🥛'.repeat(134)

    const manyNamesUser = await createTestUser(t, site)
    await add(
      manyNamesUser.api,
      buildItems(
        310,
        n => `n${n}`,
        n => `Loja ${n}`
      )
    )
    await add(
      manyNamesUser.api,
      buildItems(
        310,
        n => `m${n}`,
        () => 'Lidl'
      )
    )
    assert.equal(await assertRoundTrip(manyNamesUser.api, '/shops', 'shops', 300), 300)
    assert.equal(await assertRoundTrip(manyNamesUser.api, itemOrderPath('Lidl'), 'items', 300), 300)

    const longNamesUser = await createTestUser(t, site)
    await add(longNamesUser.api, buildItems(60, longName, longName))
    await add(
      longNamesUser.api,
      buildItems(60, longName, () => 'Lidl')
    )
    await assertRoundTrip(longNamesUser.api, '/shops', 'shops', 59)
    await assertRoundTrip(longNamesUser.api, itemOrderPath('Lidl'), 'items', 59)

    // Rows written by other applications may contain control characters.
    const legacyUser = await createTestUser(t, site)
    await add(
      legacyUser.api,
      buildItems(
        2,
        n => `n${n}`,
        n => `Loja ${n}`
      )
    )
    const account = `(select id_cliente from clientes where email = '${legacyUser.account.email}')`
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${account}, 'a\tb', 1, 'Loja 1'), (${account}, 'Sal', 1, 'c\td')`
    )
    assert.equal(await assertRoundTrip(legacyUser.api, '/shops', 'shops', 2), 2)
    assert.equal(await assertRoundTrip(legacyUser.api, itemOrderPath('Loja 1'), 'items', 1), 1)
  })

  test('an invalid order returns 400 with a pointer to each invalid name', async t => {
    const { api } = await createTestUser(t, site)
    const before = await countTableRows(site.database, 'shop_orders')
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
        const { errors } = assertProblemResponse(await put(api, path, { [field]: names }), 400, 'invalid')
        assert.deepEqual(
          errors?.map(({ pointer }) => pointer),
          pointers,
          JSON.stringify(names)
        )
      }
      assertProblemResponse(await put(api, path, {}), 400, 'invalid')
      assertProblemResponse(await put(api, path, { [field]: [], colour: 'red' }), 400, 'invalid')
    }
    for (const query of ['', '?shop=', '?shop=%20', '?shop=a,b', '?shop=a&shop=b', '?loja=a', '?shop=%00']) {
      assertProblemResponse(await api.get(`/shops/items${query}`), 400, 'invalid')
      assertProblemResponse(await put(api, `/shops/items${query}`, { items: [] }), 400, 'invalid')
    }
    assertProblemResponse(await api.get(itemOrderPath('Nenhures')), 404, 'not_found')
    assert.equal(await countTableRows(site.database, 'shop_orders'), before)
  })

  test('orders are private to the account, and limited in number', async t => {
    const owner = await createTestUser(t, site)
    await put(owner.api, '/shops', { shops: ['Segredo'] })
    await put(owner.api, itemOrderPath('Segredo'), { items: ['Surpresa'] })
    const client = await createTestUser(t, site)
    assert.deepEqual(await getShopOrder(client.api), [])
    assertProblemResponse(await client.api.get(itemOrderPath('Segredo')), 404, 'not_found')
    await put(client.api, itemOrderPath('Segredo'), { items: ['Minha'] })
    assert.deepEqual(await getItemOrder(owner.api, 'Segredo'), ['Surpresa'])
    const [row] = await site.database.query(
      `select id_cliente as id from clientes where email = '${client.account.email}'`
    )
    await put(client.api, '/shops', { shops: [] })
    const rows = Array.from(
      { length: 199 },
      (_, n) => `(${row?.id}, 'n${n}', 'n${n}', '{"shop":"n${n}","names":[]}', 0, '[]', 1, 1)`
    )
    await site.database.query(
      `insert into shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version) values ${rows.join()}`
    )
    assertProblemResponse(await put(client.api, itemOrderPath('Mais uma'), { items: ['x'] }), 409, 'shops_full')
    assert.equal((await put(client.api, itemOrderPath('n7'), { items: ['x'] })).status, 200)
  })

  testResponseCoverage(site, 'shops')
})
