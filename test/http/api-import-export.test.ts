import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  assertProblemResponse,
  createTestUser,
  forEachEngine,
  type ListResponseBody,
  pluckNames,
  setUpSuiteSite,
  type TestApi,
  type TestResponse,
  testResponseCoverage
} from '../helper.ts'

interface ImportResult {
  lists: ListResponseBody[]
  unread: { line: number | null; text: string; detail: string }[]
}

forEachEngine('API: import and export', engine => {
  const site = setUpSuiteSite(engine)
  const plainText = { headers: { 'content-type': 'text/plain' } }

  test('POST /import previews a file, creates its lists once, and replays the response for a retry', async t => {
    const { api } = await createTestUser(t, site)
    const preview = await api.post('/import?preview=true', undefined, { ...plainText, raw: 'leite\n2 kg arroz' })
    assert.equal(preview.status, 200)
    assert.deepEqual(
      (preview.json() as { lists: { items: object[] }[] }).lists[0]?.items.map(item => Object.values(item).slice(0, 3)),
      [
        ['leite', 1, ''],
        ['arroz', 2, 'kg']
      ]
    )
    const options = { headers: { ...plainText.headers, 'idempotency-key': 'import-1' }, raw: 'leite\n2 kg arroz' }
    const created = await api.post('/import?name=Casa', undefined, options)
    assert.equal(created.status, 201)
    const [list] = (created.json() as ImportResult).lists
    assert.deepEqual([list?.name, list?.open], ['Casa', 2])
    assert.deepEqual(pluckNames(await api.getItems(list?.id)).sort(), ['arroz', 'leite'])
    const replay = await api.post('/import?name=Casa', undefined, options)
    assert.equal(replay.headers['idempotency-replayed'], 'true')
    assert.deepEqual(replay.json(), created.json())
    assertProblemResponse(await api.post('/import?name=Outra', undefined, options), 422, 'key_reused')
  })

  test('POST /import explains unparsed lines in English, unless Accept-Language selects another language', async t => {
    const { api } = await createTestUser(t, site)
    for (const [acceptLanguage, language] of [
      ['*', 'en'],
      ['es', 'es']
    ] as const) {
      const file = {
        headers: { ...plainText.headers, 'accept-language': acceptLanguage },
        raw: 'Artigo;Quantidade\nsal;1\n;2'
      }
      const { unread } = (await api.post('/import?preview=true', undefined, file)).json() as ImportResult
      assert.equal(unread[0]?.detail, getTranslatorForLanguage(language)('file.noName'))
    }
  })

  test('GET /export exports one list or all lists as CSV, JSON and Markdown', async t => {
    const { api } = await createTestUser(t, site)
    await api.post('/lists/first/items', { name: 'Laranjas' })
    for (const format of ['csv', 'json', 'md']) {
      for (const path of ['/lists/first/export', '/export']) {
        const file = await api.get(`${path}?format=${format}`)
        assert.equal(file.status, 200)
        assert.match(file.text, /Laranjas/)
      }
    }
    assertProblemResponse(await api.get('/lists/99999/export'), 404, 'not_found')
    assertProblemResponse(await api.get('/export?format=exe'), 400, 'invalid')
  })

  const importText = (api: TestApi, raw: string, query = '', headers: Record<string, string> = {}) =>
    api.post(`/import${query}`, undefined, { headers: { ...plainText.headers, ...headers }, raw })
  const getLists = (response: TestResponse) => {
    assert.equal(response.status, 201, response.text)
    return (response.json() as { lists: (ListResponseBody & { currency: string })[] }).lists
  }

  test("a new list with prices gets the file's currency, or else the locale's, and its export names it", async t => {
    const { api } = await createTestUser(t, site)
    const inBrazil = { 'accept-language': 'pt-BR' }
    const file = '{"lists":[{"items":["tea £2"]},{"items":[{"name":"sal","price":1}]},{"items":["mel"]}]}'
    const lists = getLists(await importText(api, file, '', inBrazil))
    const currencies = []
    for (const { id } of lists) {
      const exported = (await api.get(`/lists/${id}/export`)).json() as { lists: [{ currency?: string }] }
      currencies.push(exported.lists[0].currency)
    }
    assert.deepEqual(currencies, ['GBP', 'BRL', undefined])
  })

  test("an account's data export is imported with its prices and currency", async t => {
    const client = await createTestUser(t, site)
    await importText(client.api, '200 g ham £2.50\n500 g figs £4/kg')
    const preview = await importText(client.api, (await client.get('/conta/copia.json')).text, '?preview=true')
    const { lists } = preview.json() as { lists: { currency?: string; items: { price: number; pricePer: number }[] }[] }
    assert.deepEqual(
      lists.flatMap(({ currency, items }) => items.map(({ price, pricePer }) => [currency, price, pricePer])).sort(),
      [
        ['GBP', 2.5, 200],
        ['GBP', 4, 1000]
      ]
    )
  })

  test('POST /import?to= merges a file into a list as one change, which a retry replays and one undo reverts', async t => {
    const { api } = await createTestUser(t, site)
    await api.post('/lists/first/items', { name: 'leite' })
    const send = () => importText(api, '# A\n\n- 2 leite\n\n# B\n\n- sal 1€', '?to=first', { 'idempotency-key': 'k' })
    const [list, ...others] = getLists(await send())
    assert.deepEqual([list?.open, list?.currency, others], [2, 'EUR', []])
    assert.equal((await send()).headers['idempotency-replayed'], 'true')
    const getQuantities = async () => (await api.getItems()).map(({ name, quantity }) => `${quantity} ${name}`).sort()
    assert.deepEqual(await getQuantities(), ['1 sal', '3 leite'])
    assert.equal((await importText(api, 'tea £2', '?to=first')).status, 409)
    await api.post(`/lists/first/changes/${list?.version}/undo`)
    assert.deepEqual(await getQuantities(), ['1 leite'])
  })

  test("POST /import?to= rejects another account's list, and a file without items", async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const [list] = getLists(await importText(ana.api, 'sal'))
    for (const to of [list?.id, 'x'])
      assertProblemResponse(await importText(rui.api, 'mel', `?to=${to}`), 404, 'not_found')
    assertProblemResponse(await importText(rui.api, '# Casa\n', '?to=first'), 400, 'invalid')
  })

  test('POST /import rejects a file none of whose items can be read, and creates no list', async t => {
    const { api } = await createTestUser(t, site)
    const response = await importText(api, '[{"sku":1}]')
    assertProblemResponse(response, 400, 'invalid')
    assert.match(response.text, /None of its items has a name/)
    assert.equal(((await api.get('/lists')).json() as ImportResult).lists.length, 1)
  })

  test('POST /import rejects an empty, oversized or unsupported file', async t => {
    const { api } = await createTestUser(t, site)
    assertProblemResponse(await api.post('/import', undefined, { ...plainText, raw: ' ' }), 400, 'invalid')
    assertProblemResponse(
      await api.post('/import', undefined, { ...plainText, raw: 'x'.repeat(5_300_000) }),
      413,
      'too_large'
    )
    assertProblemResponse(
      await api.post('/import', undefined, { headers: { 'content-type': 'image/png' }, raw: 'x' }),
      415,
      'unsupported_media_type'
    )
  })

  testResponseCoverage(site, 'files')
})
