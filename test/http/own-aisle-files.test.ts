import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MAX_PRODUCT_CHOICES_PER_LIST } from '../../src/model/limits.ts'
import { parseSuccessJson } from '../helper/api-responses.ts'
import {
  assertProblemResponse,
  createInvitationLinkViaForm,
  createTestUser,
  extractVisibleText,
  forEachEngine,
  type ListResponseBody,
  needsManyRows,
  setUpSuiteSite,
  type TestApi,
  type TestCleanupScope,
  TestClient,
  TestList
} from '../helper.ts'

const addAisle = async (api: TestApi, name: string) =>
  parseSuccessJson<{ id: string }>(await api.post('/lists/first/aisles', { name })).id
const readAisles = async (api: TestApi, list = 'first', shop = '') =>
  parseSuccessJson<{ aisles: { id: string; name: string }[] }>(await api.get(`/lists/${list}/aisles?shop=${shop}`))
    .aisles
const readOrder = async (api: TestApi, list?: string, shop?: string) =>
  (await readAisles(api, list, shop)).map(({ name }) => name)

async function readItems(api: TestApi, list = 'first'): Promise<string[]> {
  const names = new Map((await readAisles(api, list)).map(({ id, name }) => [id, name]))
  const { items } = parseSuccessJson<{ items: Record<'name' | 'aisle' | 'aisleId', string>[] }>(
    await api.get(`/lists/${list}/items`)
  )
  return items.map(({ name, aisle, aisleId }) => `${name} ${aisle} ${names.get(aisleId)}`).sort()
}

const readState = async (api: TestApi, list?: string) => [
  await readItems(api, list),
  await readOrder(api, list),
  await readOrder(api, list, 'Lidl')
]
const sendFile = (api: TestApi, raw: string, query = '') =>
  api.post(`/import${query}`, undefined, {
    raw,
    headers: { 'content-type': 'text/plain', 'idempotency-key': `file${query.length}` }
  })
const importFile = async (api: TestApi, raw: string, query = '') =>
  parseSuccessJson<{ lists: [ListResponseBody]; unread: { detail: string }[]; doubts: unknown[] }>(
    await sendFile(api, raw, query)
  )
const createAisles = (length: number) =>
  Array.from({ length }, (_, index) => ({ id: `own-${10_000_000 + index}`, name: `Zone ${index}` }))
const toFile = (...lists: [settings: object, item?: object][]) =>
  JSON.stringify({
    lists: lists.map(([settings, item]) => ({ name: 'Casa', settings, items: [{ name: 'milk', ...item }] }))
  })

forEachEngine('own aisles in texts and files', engine => {
  const site = setUpSuiteSite(engine)

  async function createArrangedList(t: TestCleanupScope) {
    const user = await createTestUser(t, site)
    const { api } = user
    const [id, empty, deleted] = [
      await addAisle(api, 'Farmácia'),
      await addAisle(api, 'Timber'),
      await addAisle(api, 'Old')
    ]
    await api.patch('/lists/first/aisles/dairy', { name: 'Fridge' })
    await api.put('/lists/first/aisles/order', { aisles: [id, deleted, 'dairy'] })
    await api.put('/lists/first/aisles/order?shop=Lidl', { aisles: [empty, 'bakery'] })
    await api.delete(`/lists/first/aisles/${deleted}`)
    await api.post('/lists/first/add', { items: [{ name: 'honey', aisle: 'baby', aisleId: id }, { name: 'milk' }] })
    return { user, api, id, file: (await api.get('/lists/first/export')).text }
  }

  test('a heading names an own aisle on every route, and a retry after its deletion is a replay', async t => {
    const user = await createTestUser(t, site)
    const { api } = user
    const id = await addAisle(api, 'Cave')
    const link = await createInvitationLinkViaForm(user, { guest: '1', role: 'writer' })
    const guest = new TestClient(t, site.server)
    await guest.get(link)
    const operation = guest.hidden('operation') ?? ''
    const sendAll = async () =>
      [
        await api.post('/lists/first/add', { text: 'cave:\nbeer' }, { headers: { 'idempotency-key': 'text' } }),
        await sendFile(api, 'Item,Category\ncider,Cave', '?to=first'),
        await user.post('/carrinho/', { entry: 'CAVE\ngin', operation }),
        await user.post('/listas/importar', { text: 'Cave:\nrum', to: 'first', do: 'import', operation }),
        await guest.post(link, { entry: '# Cave\n- wine', operation })
      ].map(({ status }) => status)
    const statuses = await sendAll()
    assert.deepEqual(
      await readItems(api),
      ['beer', 'cider', 'gin', 'rum', 'wine'].map(name => `${name} drinks Cave`)
    )
    await api.delete(`/lists/first/aisles/${id}`)
    const before = await api.getItems()
    assert.deepEqual(await sendAll(), statuses)
    assert.deepEqual(await api.getItems(), before)
  })

  test('a JSON export brings back the aisles and orders, in a new list and in an existing one', async t => {
    const { user, api, file } = await createArrangedList(t)
    const expected = await readState(api)
    assert.deepEqual(expected[0], ['honey baby Farmácia', 'milk dairy Fridge'])
    const other = await createTestUser(t, site)
    const { lists, unread, doubts } = await importFile(other.api, file)
    assert.deepEqual([await readState(other.api, lists[0].id), unread, doubts], [expected, [], []])
    assert.deepEqual((await importFile(other.api, file)).lists, lists)
    const { text } = await user.get('/listas/ficheiro.json')
    await other.post('/listas/importar', { text, to: 'first', do: 'import' })
    assert.deepEqual(await readState(other.api), expected)
  })

  test('an import matches aisles by name, overwrites no name or order, and is undone as one change', async t => {
    const { file } = await createArrangedList(t)
    const { api } = await createTestUser(t, site)
    await addAisle(api, 'FARMACIA')
    await api.patch('/lists/first/aisles/dairy', { name: 'Cold' })
    await api.put('/lists/first/aisles/order', { aisles: ['pets'] })
    const before = await readState(api)
    const { lists } = await importFile(api, file, '?to=first')
    const [items, general, inLidl] = await readState(api)
    assert.deepEqual(
      [items, general?.[0], inLidl?.[0]],
      [['honey baby FARMACIA', 'milk dairy Cold'], 'Animais', 'Timber']
    )
    parseSuccessJson(await api.post(`/lists/first/changes/${lists[0].version}/undo`))
    assert.deepEqual(await readState(api), before)
  })

  test('an imported own aisle is remembered after its item is cleared', async t => {
    const { file } = await createArrangedList(t)
    const user = await createTestUser(t, site)
    for (const query of ['', '?to=first']) {
      const list = new TestList(user, (await importFile(user.api, file, query)).lists[0].id)
      await list.buy('honey')
      await list.add('honey')
      assert.deepEqual(await readItems(user.api, list.id), ['honey baby Farmácia', 'milk dairy Fridge'])
    }
  })

  test(
    'a clearing of more products in own aisles than a list remembers keeps as many as fit',
    needsManyRows,
    async t => {
      const user = await createTestUser(t, site)
      const aisles = createAisles(1)
      const items = Array.from({ length: MAX_PRODUCT_CHOICES_PER_LIST + 1 }, (_, n) => ({
        name: `x${n}x`,
        done: true,
        aisleId: aisles[0]?.id
      }))
      const { lists } = await importFile(
        user.api,
        JSON.stringify({ lists: [{ name: 'Casa', settings: { aisles }, items }] })
      )
      const list = new TestList(user, lists[0].id)
      const stored = await site.database.query(`select id_compras, version from compras where list_id = ${list.id}`)
      const was = stored.map(row => `${row.id_compras}:${row.version}`).join()
      await user.post(`${list.base}/limpar`, { was })
      assert.deepEqual(await list.getItems(), [])
      const rows = await site.database.query(`select stem from aisle_corrections where list_id = ${list.id}`)
      assert.equal(rows.length, MAX_PRODUCT_CHOICES_PER_LIST)
    }
  )

  test('two lists of a file may use one id for different aisles', async t => {
    const { api } = await createTestUser(t, site)
    const id = 'own-00000001'
    await importFile(
      api,
      toFile(
        [{ aisles: [{ id, name: 'A' }] }, { aisleId: id }],
        [{ aisles: [{ id, name: 'B' }] }, { name: 'wine', aisleId: id }]
      ),
      '?to=first'
    )
    assert.deepEqual(await readItems(api), ['milk dairy A', 'wine drinks B'])
  })

  test('previews show own aisles, and CSV and Markdown the built-in ones', async t => {
    const { user, api, id, file } = await createArrangedList(t)
    assert.deepEqual((await importFile(api, file, '?preview=true')).lists, JSON.parse(file).lists)
    assert.match(extractVisibleText((await user.post('/listas/importar', { text: file })).text), /honey\s+Farmácia/)
    const exportTexts = async () => [
      (await api.get('/export?format=csv')).text,
      (await api.get('/export?format=md')).text
    ]
    await api.post('/lists/first/items', { name: 'wine', aisleId: id })
    const texts = await exportTexts()
    assert.doesNotMatch(texts.join(), /own-|Farmácia|Fridge/)
    await api.delete(`/lists/first/aisles/${id}`)
    assert.deepEqual(await exportTexts(), texts)
  })

  test('invalid and surplus aisles and orders are reported, and the items are imported', async t => {
    const { api } = await createTestUser(t, site)
    const badNames = ['', 'x'.repeat(61), 'a\0', 'zone 1', {}, null].map(name => ({ id: 'dairy', name }))
    const aisles = [...createAisles(51), ...badNames, null, { id: 'x', name: 'X' }]
    const orders = createAisles(51).map(({ id, name }) => ({ shop: name, aisles: [id] }))
    const aisleOrders = [7, { shop: 'a, b', aisles: [] }, { shop: {}, aisles: [] }, { aisles: [1] }, ...orders]
    const { lists, unread, doubts } = await importFile(
      api,
      toFile([{ aisles, aisleOrders }, { aisleId: 'own-10000050' }])
    )
    assert.deepEqual([unread.length, doubts.length], [14, 1])
    assert.match(unread[0]?.detail ?? '', /may have 50 aisles/)
    assert.deepEqual(await readItems(api, lists[0].id), ['milk dairy Laticínios e ovos'])
    assert.equal((await readAisles(api, lists[0].id)).length, 65)
  })

  test('an import that would give a list too many aisles is rejected whole', async t => {
    const { user, api } = await createArrangedList(t)
    const [before, text] = [await readState(api), toFile([{ aisles: createAisles(49) }])]
    assertProblemResponse(await sendFile(api, text, '?to=first'), 409, 'aisles_full')
    assert.match((await user.post('/listas/importar', { text, to: 'first', do: 'import' })).text, /50 corredores/)
    assert.deepEqual(await readState(api), before)
  })
})
