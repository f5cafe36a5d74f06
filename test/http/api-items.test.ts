import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createTestUser,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  type ItemResponseBody,
  type ListResponseBody,
  parseItemResponse,
  pluckNames,
  setUpSuiteSite,
  type TestResponse,
  testResponseCoverage
} from '../helper.ts'

forEachEngine('API: items', engine => {
  const site = setUpSuiteSite(engine)

  test('an item with a client-chosen id can be added, read, edited, ticked and deleted', async t => {
    const client = await createTestUser(t, site)
    const id = randomUUID()
    const added = await client.api.post('/lists/first/items', {
      id,
      name: ' Laranjas ',
      quantity: 1.5,
      unit: 'quilos',
      shop: 'Praça',
      note: 'doces'
    })
    assert.equal(added.status, 201)
    assert.equal(added.headers.location, `/api/v1/lists/first/items/${id}`)
    const item = parseItemResponse(added)
    assert.deepEqual(item, {
      id,
      name: 'Laranjas',
      quantity: 1.5,
      unit: 'kg',
      shop: 'Praça',
      note: 'doces',
      aisle: 'produce',
      aisleId: 'produce',
      needs: [{ recipe: null, amounts: [{ quantity: 1.5, unit: 'kg' }] }],
      price: null,
      pricePer: 1,
      urgent: false,
      snoozedUntil: null,
      total: null,
      done: false,
      doneAt: null,
      pictures: [],
      version: item.version
    })
    assert.equal(added.headers.etag, `"${item.version}"`)
    const [legacyItem] = await client.items()
    assert.deepEqual(
      [legacyItem?.tipo, legacyItem?.quantidade],
      ['Laranjas', 2],
      'the legacy quantity column is filled'
    )

    const fetched = await client.api.get(`/lists/first/items/${id}`)
    assert.deepEqual([parseItemResponse(fetched), fetched.headers.etag], [item, added.headers.etag])
    const conditional = await client.api.get(`/lists/first/items/${id}`, {
      headers: { 'if-none-match': String(fetched.headers.etag) }
    })
    assert.equal(conditional.status, 304)

    const edited = await client.api.patch(
      `/lists/first/items/${id}`,
      { quantity: 0.25, note: '' },
      { headers: { 'if-match': String(fetched.headers.etag) } }
    )
    assert.deepEqual(
      [parseItemResponse(edited).quantity, parseItemResponse(edited).note, parseItemResponse(edited).name],
      [0.25, '', 'Laranjas']
    )
    const ticked = parseItemResponse(
      await client.api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    )
    assert.ok(ticked.done && Math.abs(Date.parse(ticked.doneAt ?? '') - Date.now()) < 10 * 60_000)
    const tickedAgain = parseItemResponse(
      await client.api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    )
    assert.equal(tickedAgain.doneAt, ticked.doneAt, 'done is a state, not a toggle')
    assert.equal(
      parseItemResponse(await client.api.patch(`/lists/first/items/${id}`, { done: false }, IF_MATCH_ANY_OPTIONS))
        .doneAt,
      null
    )

    const removed = await client.api.delete(`/lists/first/items/${id}`)
    assert.equal(removed.status, 200)
    assertProblemResponse(await client.api.get(`/lists/first/items/${id}`), 404, 'not_found')
    assertProblemResponse(await client.api.delete(`/lists/first/items/${id}`), 404, 'not_found')
    assertProblemResponse(
      await client.api.patch(`/lists/first/items/${id}`, { done: true }, IF_MATCH_ANY_OPTIONS),
      404,
      'not_found'
    )
  })

  test('items added on the page are available in the API, and vice versa', async t => {
    const client = await createTestUser(t, site)
    await client.addItem({ tipo: 'Pão', local: 'Padaria', quantidade: 2 })
    const [bread] = await client.api.getItems()
    assert.deepEqual([bread?.name, bread?.quantity, bread?.shop], ['Pão', 2, 'Padaria'])
    assert.equal(parseItemResponse(await client.api.get(`/lists/first/items/${bread?.id}`)).name, 'Pão')
    const milk = parseItemResponse(await client.api.post('/lists/first/items', { name: 'Leite' }))
    assert.deepEqual([milk.quantity, milk.unit, milk.shop, milk.note], [1, '', '', ''])
    assert.equal(parseItemResponse(await client.api.get(`/lists/first/items/${milk.id}`)).name, 'Leite')
    assert.deepEqual(
      (await client.items()).map(({ tipo }) => tipo),
      ['Leite', 'Pão']
    )
  })

  test('POST /adjust applies all concurrent increments, and rejects invalid amounts', async t => {
    const { api } = await createTestUser(t, site)
    const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Maçãs', quantity: 1, unit: 'kg' }))
    const responses = await Promise.all(
      Array.from({ length: 8 }, () => api.post(`/lists/first/items/${id}/adjust`, { by: 0.25 }))
    )
    for (const response of responses) assert.equal(response.status, 200, response.text)
    assert.equal(parseItemResponse(await api.get(`/lists/first/items/${id}`)).quantity, 3)
    for (const by of [-3, -9999, 9999]) {
      const { errors } = assertProblemResponse(
        await api.post(`/lists/first/items/${id}/adjust`, { by }),
        400,
        'invalid'
      )
      assert.equal(errors?.[0]?.field, 'by')
    }
    for (const by of [0, 0.0001, 'one', null, 10_000]) {
      assertProblemResponse(await api.post(`/lists/first/items/${id}/adjust`, { by }), 400, 'invalid')
    }
    assertProblemResponse(await api.post('/lists/first/items/404/adjust', { by: 1 }), 404, 'not_found')
  })

  test('a duplicate item id in a list returns 409, and ids are case-sensitive', async t => {
    const { api } = await createTestUser(t, site)
    const id = randomUUID()
    await api.post('/lists/first/items', { name: 'Um', id })
    assertProblemResponse(await api.post('/lists/first/items', { name: 'Dois', id }), 409, 'id_taken')
    assert.deepEqual(pluckNames(await api.getItems()), ['Um'])
    const upperCase = await api.post('/lists/first/items', { name: 'Três', id: id.toUpperCase() })
    assert.equal(upperCase.status, /[a-f]/.test(id) ? 201 : 409)
  })

  test('validation errors name each invalid field, and nothing is stored', async t => {
    const { api } = await createTestUser(t, site)
    const valid = { name: 'Sal' }
    for (const [body, fields] of [
      [{}, ['name']],
      [{ name: '' }, ['name']],
      [{ name: '  ' }, ['name']],
      [{ name: '\u200b' }, ['name']],
      [{ name: 'a\nb' }, ['name']],
      [{ name: 'x'.repeat(141) }, ['name']],
      [{ name: 7 }, ['name']],
      [{ name: null }, ['name']],
      [{ name: ['Sal'] }, ['name']],
      [{ ...valid, quantity: 0 }, ['quantity']],
      [{ ...valid, quantity: -1 }, ['quantity']],
      [{ ...valid, quantity: 9999.001 }, ['quantity']],
      [{ ...valid, quantity: 10_000 }, ['quantity']],
      [{ ...valid, quantity: 1.0001 }, ['quantity']],
      [{ ...valid, quantity: 0.0004 }, ['quantity']],
      [{ ...valid, quantity: '2' }, ['quantity']],
      [{ ...valid, quantity: true }, ['quantity']],
      [{ ...valid, unit: 'x'.repeat(13) }, ['unit']],
      [{ ...valid, unit: '<b>' }, ['unit']],
      [{ ...valid, unit: 1 }, ['unit']],
      [{ ...valid, shop: 'x'.repeat(141) }, ['shop']],
      [{ ...valid, shop: 'a\u0000' }, ['shop']],
      [{ ...valid, note: 'x'.repeat(501) }, ['note']],
      [{ ...valid, note: 'a\u0007' }, ['note']],
      [{ ...valid, id: '17' }, ['id']],
      [{ ...valid, id: '' }, ['id']],
      [{ ...valid, id: 'a b' }, ['id']],
      [{ ...valid, id: 'x'.repeat(44) }, ['id']],
      [{ ...valid, id: 17 }, ['id']],
      [{ ...valid, done: true }, ['done']],
      [{ ...valid, colour: 'red', size: 1 }, ['colour', 'size']],
      [{ quantity: 0, note: 1, colour: 1 }, ['name', 'quantity', 'note', 'colour']],
      [{ name: ' ', unit: '!' }, ['name', 'unit']]
    ] as const) {
      const { errors } = assertProblemResponse(await api.post('/lists/first/items', body), 400, 'invalid')
      assert.deepEqual(new Set(errors?.map(({ field }) => field)), new Set(fields), JSON.stringify(body))
      for (const error of errors ?? []) {
        assert.deepEqual([error.in, error.pointer], ['body', `/${error.field}`])
        assert.ok(error.detail.length > 5)
      }
    }
    for (const body of [[], null, 'Sal', 7, [valid]]) {
      assertProblemResponse(await api.post('/lists/first/items', body), 400, 'invalid')
    }
    assertProblemResponse(await api.post('/lists/first/items', undefined), 400, 'invalid')
    const { id } = parseItemResponse(await api.post('/lists/first/items', valid))
    for (const body of [{}, { done: 'true' }, { done: null }, { name: '' }, { id: 'other' }, { quantity: 0 }]) {
      assertProblemResponse(await api.patch(`/lists/first/items/${id}`, body, IF_MATCH_ANY_OPTIONS), 400, 'invalid')
    }
    const getErrorDetail = async (body: object) =>
      assertProblemResponse(await api.patch(`/lists/first/items/${id}`, body, IF_MATCH_ANY_OPTIONS), 400, 'invalid')
        .errors?.[0]?.detail
    assert.equal(await getErrorDetail({ quantity: 0 }), 'It has to be more than 0.')
    assert.equal(await getErrorDetail({}), 'There is nothing to change here: name at least one field.')
    for (const body of [
      {},
      { name: '' },
      { name: ' ' },
      { name: 'x'.repeat(81) },
      { name: 'a\nb' },
      { name: 1 },
      { name: 'a', more: 1 }
    ]) {
      assertProblemResponse(await api.post('/lists', body), 400, 'invalid')
      assertProblemResponse(await api.patch('/lists/first', body, IF_MATCH_ANY_OPTIONS), 400, 'invalid')
    }
    assert.deepEqual(pluckNames(await api.getItems()), ['Sal'])
    assert.equal(((await api.get('/lists')).json() as { lists: ListResponseBody[] }).lists.length, 1)
  })

  test('rejects a body that is malformed JSON, has duplicate members, is too large, has another content type or is not UTF-8', async t => {
    const { api } = await createTestUser(t, site)
    const send = (raw: string | Buffer, headers: Record<string, string> = {}) =>
      api.call('POST', '/lists/first/items', { raw, headers: { 'content-type': 'application/json', ...headers } })
    for (const raw of [
      '{',
      '{"name":"a",}',
      "{'name':'a'}",
      'name=a',
      '{"name":"a"} {}',
      '\u0000',
      'undefined',
      '{"name":NaN}',
      '{"__proto__":{},"name":"a"}'
    ]) {
      assertProblemResponse(await send(raw), 400, 'bad_json')
    }
    for (const [raw, field, pointer] of [
      ['{"name":"a","name":"b"}', 'name', '/name'],
      ['{"name":"a","n\\u0061me":"b"}', 'name', '/name'],
      ['{"name":"a","x":[1,{"y":1,"y":2}]}', 'y', '/x/1/y'],
      ['{"name":"{\\"a\\":1}","note":":","note":""}', 'note', '/note']
    ] as const) {
      const { errors } = assertProblemResponse(await send(raw), 400, 'invalid')
      assert.deepEqual([errors?.[0]?.field, errors?.[0]?.pointer], [field, pointer])
    }
    const buildLongBody = (bytes: number) =>
      JSON.stringify({ name: 'a', note: '' }).replace('"note":""', `"note":"${'x'.repeat(bytes)}"`)
    assertProblemResponse(await send(buildLongBody(64 * 1024)), 413, 'too_large')
    assertProblemResponse(await send(buildLongBody(63 * 1024)), 400, 'invalid')
    for (const type of [
      'text/plain',
      'application/x-www-form-urlencoded',
      'multipart/form-data; boundary=x',
      'application/xml',
      'application/json; charset=',
      'nonsense'
    ]) {
      assertProblemResponse(await send('{"name":"a"}', { 'content-type': type }), 415, 'unsupported_media_type')
    }
    for (const coding of ['gzip', 'br']) {
      assertProblemResponse(await send('{"name":"a"}', { 'content-encoding': coding }), 415, 'unsupported_media_type')
    }
    assertProblemResponse(await send(Buffer.from([0x7b, 0xff, 0x7d])), 400, 'not_utf8')
    assertProblemResponse(await send(Buffer.from('{"name":"pão"}', 'latin1')), 400, 'not_utf8')
    assertProblemResponse(
      await send(Buffer.from('{"name":"pão"}', 'latin1'), { 'content-type': 'application/json; charset=latin1' }),
      400,
      'not_utf8'
    )
    assertProblemResponse(await send('{"name":"\\ud83e"}'), 400, 'invalid')
    assert.deepEqual(await api.getItems(), [])
    const merged = await api.call('POST', '/lists/first/items', {
      raw: '{"name":"Ação 🍊"}',
      headers: { 'content-type': 'application/merge-patch+json; charset=UTF-8' }
    })
    assert.equal(parseItemResponse(merged).name, 'Ação 🍊')
  })

  test('pagination returns each item of a long list exactly once', async t => {
    const client = await createTestUser(t, site)
    const [row] = await site.database.query(`select id_cliente from clientes where email = '${client.account.email}'`)
    const values = Array.from({ length: 620 }, (_, n) => `(${row?.id_cliente}, 'artigo ${n}', 1, 'loja')`)
    await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${values.join(', ')}`)
    const names: string[] = []
    let path: string | null = '/lists/first/items?limit=250'
    let pages = 0
    while (path !== null) {
      const response: TestResponse = await client.api.get(path)
      const page = response.json() as { items: ItemResponseBody[]; next: string | null }
      names.push(...pluckNames(page.items))
      if (page.next === null) assert.equal(response.headers.link, undefined)
      else assert.equal(response.headers.link, `<${page.next}>; rel="next"`)
      path = page.next?.replace('/api/v1', '') ?? null
      pages++
    }
    assert.equal(pages, 3)
    const { etag = '' } = (await client.api.get('/lists/first/items?limit=1')).headers
    const conditional = await client.api.get('/lists/first/items?limit=1', { headers: { 'if-none-match': etag } })
    assert.equal(conditional.status, 304)
    assert.deepEqual(
      names,
      Array.from({ length: 620 }, (_, n) => `artigo ${619 - n}`)
    )
  })

  test("a page is full although another list's items were added between its own", async t => {
    const { api } = await createTestUser(t, site)
    const { id } = (await api.post('/lists', { name: 'Festa' })).json() as ListResponseBody
    for (const name of ['pão', 'leite', 'ovos'])
      for (const list of [id, 'first']) await api.post(`/lists/${list}/items`, { name })
    const getPage = async (path: string) => (await api.get(path)).json() as { items: ItemResponseBody[]; next: string }
    for (const list of [id, 'first']) {
      const page = await getPage(`/lists/${list}/items?limit=2`)
      assert.deepEqual(pluckNames(page.items), ['ovos', 'leite'])
      assert.deepEqual(pluckNames((await getPage(page.next.replace('/api/v1', ''))).items), ['pão'])
    }
  })

  test('PATCH returns 428 without If-Match, and 412 with the current item for a stale ETag', async t => {
    const { api } = await createTestUser(t, site)
    const item = parseItemResponse(await api.post('/lists/first/items', { name: 'Queijo', quantity: 1 }))
    const path = `/lists/first/items/${item.id}`
    assertProblemResponse(await api.patch(path, { quantity: 2 }), 428, 'precondition_required')
    await api.patch(path, { quantity: 3 }, { headers: { 'if-match': `"${item.version}"` } })
    for (const etag of [`"${item.version}"`, '"0"', '"another"', 'W/"1"', '', '"1", "99"', item.version.toString()]) {
      const rejected = await api.patch(path, { quantity: 9 }, { headers: { 'if-match': etag } })
      const { current } = assertProblemResponse(rejected, 412, 'precondition_failed')
      assert.deepEqual([current?.quantity, current?.id], [3, item.id], etag)
      assert.equal(rejected.headers.etag, `"${current?.version}"`)
      assertProblemResponse(await api.delete(path, { headers: { 'if-match': etag } }), 412, 'precondition_failed')
    }
    assert.equal(parseItemResponse(await api.get(path)).quantity, 3)
  })

  test('reading or adding items returns 404 for an unknown list', async t => {
    const { api } = await createTestUser(t, site)
    for (const list of ['404', '0x1', 'none']) {
      assertProblemResponse(await api.get(`/lists/${list}/items`), 404, 'not_found')
      assertProblemResponse(await api.post(`/lists/${list}/items`, { name: 'x' }), 404, 'not_found')
    }
  })

  test('POST with merge increases the quantity of a matching item, and reports merged', async t => {
    const { api } = await createTestUser(t, site)
    const milk = parseItemResponse(
      await api.post('/lists/first/items', { name: 'Leite', quantity: 2, unit: 'l', shop: 'Lidl' })
    )
    assert.equal(milk.merged, undefined)
    await api.patch(`/lists/first/items/${milk.id}`, { done: true }, IF_MATCH_ANY_OPTIONS)
    const add = (body: object, key = randomUUID()) =>
      api.post(
        '/lists/first/items',
        { name: 'leite', unit: 'L', merge: true, ...body },
        { headers: { 'idempotency-key': key } }
      )
    const ticked = await add({ quantity: 1 })
    assert.deepEqual(
      [ticked.status, parseItemResponse(ticked).merged, parseItemResponse(ticked).quantity],
      [200, true, 1],
      'merging into a ticked item replaces its quantity'
    )
    const key = randomUUID()
    const increased = await add({ quantity: 0.5, id: randomUUID() }, key)
    const { merged, quantity, done, id, name, shop, version } = parseItemResponse(increased)
    assert.deepEqual(
      [increased.status, merged, quantity, done, id, name, shop],
      [200, true, 1.5, false, milk.id, 'Leite', 'Lidl']
    )
    assert.deepEqual(
      [increased.headers.etag, increased.headers.location],
      [`"${version}"`, `/api/v1/lists/first/items/${id}`]
    )
    const otherShop = await add({ shop: 'Aldi' })
    assert.deepEqual([otherShop.status, parseItemResponse(otherShop).merged], [201, false])
    const unmerged = await add({ shop: 'Lidl', merge: false })
    assert.deepEqual([unmerged.status, parseItemResponse(unmerged).merged], [201, undefined])
    assertProblemResponse(await add({ quantity: 9999 }), 409, 'out_of_bounds')
    assertProblemResponse(await add({ merge: 'yes' }), 400, 'invalid')
    await api.delete(`/lists/first/items/${milk.id}`)
    const reused = await add({ quantity: 0.5, id: undefined }, key)
    assertProblemResponse(reused, 422, 'key_reused')
    assert.equal((await api.getItems()).length, 2)
  })

  testResponseCoverage(site, 'items')
})
