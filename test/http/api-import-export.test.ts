import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  type ApiClient,
  assertProblemResponse,
  forEachEngine,
  type ListResponseBody,
  pluckNames,
  setUpSuiteApiSite,
  type TestResponse
} from '../helper.ts'

interface ImportResult {
  lists: ListResponseBody[]
  unread: { line: number | null; text: string; detail: string }[]
}

forEachEngine('API: import and export', engine => {
  const { createUser, getItems, testResponseCoverage } = setUpSuiteApiSite(engine, 'files')
  const plainText = { headers: { 'content-type': 'text/plain' } }

  test('POST /import previews a file, creates its lists once, and replays the response for a retry', async t => {
    const { apiClient } = await createUser(t)
    const preview = await apiClient.post('/import?preview=true', undefined, { ...plainText, raw: 'leite\n2 kg arroz' })
    assert.equal(preview.status, 200)
    assert.deepEqual(
      (preview.json() as { lists: { items: object[] }[] }).lists[0]?.items.map(item => Object.values(item).slice(0, 3)),
      [
        ['leite', 1, ''],
        ['arroz', 2, 'kg']
      ]
    )
    const options = { headers: { ...plainText.headers, 'idempotency-key': 'import-1' }, raw: 'leite\n2 kg arroz' }
    const created = await apiClient.post('/import?name=Casa', undefined, options)
    assert.equal(created.status, 201)
    const [list] = (created.json() as ImportResult).lists
    assert.deepEqual([list?.name, list?.open], ['Casa', 2])
    assert.deepEqual(pluckNames(await getItems(apiClient, list?.id)).sort(), ['arroz', 'leite'])
    const replay = await apiClient.post('/import?name=Casa', undefined, options)
    assert.equal(replay.headers['idempotency-replayed'], 'true')
    assert.deepEqual(replay.json(), created.json())
    assertProblemResponse(await apiClient.post('/import?name=Outra', undefined, options), 422, 'key_reused')
  })

  test('POST /import explains unparsed lines in English, unless Accept-Language selects another language', async t => {
    const { apiClient } = await createUser(t)
    for (const [acceptLanguage, language] of [
      ['*', 'en'],
      ['es', 'es']
    ] as const) {
      const file = {
        headers: { ...plainText.headers, 'accept-language': acceptLanguage },
        raw: 'Artigo;Quantidade\nsal;1\n;2'
      }
      const { unread } = (await apiClient.post('/import?preview=true', undefined, file)).json() as ImportResult
      assert.equal(unread[0]?.detail, getTranslatorForLanguage(language)('file.noName'))
    }
  })

  test('GET /export exports one list or all lists as CSV, JSON and Markdown', async t => {
    const { apiClient } = await createUser(t)
    await apiClient.post('/lists/first/items', { name: 'Laranjas' })
    for (const format of ['csv', 'json', 'md']) {
      for (const path of ['/lists/first/export', '/export']) {
        const file = await apiClient.get(`${path}?format=${format}`)
        assert.equal(file.status, 200)
        assert.match(file.text, /Laranjas/)
      }
    }
    assertProblemResponse(await apiClient.get('/lists/99999/export'), 404, 'not_found')
    assertProblemResponse(await apiClient.get('/export?format=exe'), 400, 'invalid')
  })

  const importText = (apiClient: ApiClient, raw: string, query = '', headers: Record<string, string> = {}) =>
    apiClient.post(`/import${query}`, undefined, { headers: { ...plainText.headers, ...headers }, raw })
  const getLists = (response: TestResponse) => {
    assert.equal(response.status, 201, response.text)
    return (response.json() as { lists: (ListResponseBody & { currency: string })[] }).lists
  }

  test("a new list with prices gets the file's currency, or else the locale's, and its export names it", async t => {
    const { apiClient } = await createUser(t)
    const inBrazil = { 'accept-language': 'pt-BR' }
    const file = '{"lists":[{"items":["tea £2"]},{"items":[{"name":"sal","price":1}]},{"items":["mel"]}]}'
    const lists = getLists(await importText(apiClient, file, '', inBrazil))
    const currencies = []
    for (const { id } of lists) {
      const exported = (await apiClient.get(`/lists/${id}/export`)).json() as { lists: [{ currency?: string }] }
      currencies.push(exported.lists[0].currency)
    }
    assert.deepEqual(currencies, ['GBP', 'BRL', undefined])
  })

  test("an account's data export is imported with its prices and currency", async t => {
    const { apiClient, client } = await createUser(t)
    await importText(apiClient, '200 g ham £2.50\n500 g figs £4/kg')
    const preview = await importText(apiClient, (await client.get('/conta/copia.json')).text, '?preview=true')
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
    const { apiClient } = await createUser(t)
    await apiClient.post('/lists/first/items', { name: 'leite' })
    const send = () =>
      importText(apiClient, '# A\n\n- 2 leite\n\n# B\n\n- sal 1€', '?to=first', { 'idempotency-key': 'k' })
    const [list, ...others] = getLists(await send())
    assert.deepEqual([list?.open, list?.currency, others], [2, 'EUR', []])
    assert.equal((await send()).headers['idempotency-replayed'], 'true')
    const getQuantities = async () =>
      (await getItems(apiClient)).map(({ name, quantity }) => `${quantity} ${name}`).sort()
    assert.deepEqual(await getQuantities(), ['1 sal', '3 leite'])
    assert.equal((await importText(apiClient, 'tea £2', '?to=first')).status, 409)
    await apiClient.post(`/lists/first/changes/${list?.version}/undo`)
    assert.deepEqual(await getQuantities(), ['1 leite'])
  })

  test("POST /import?to= rejects another account's list, and a file without items", async t => {
    const [ana, rui] = [await createUser(t), await createUser(t)]
    const [list] = getLists(await importText(ana.apiClient, 'sal'))
    for (const to of [list?.id, 'x'])
      assertProblemResponse(await importText(rui.apiClient, 'mel', `?to=${to}`), 404, 'not_found')
    assertProblemResponse(await importText(rui.apiClient, '# Casa\n', '?to=first'), 400, 'invalid')
  })

  test('POST /import rejects a file none of whose items can be read, and creates no list', async t => {
    const { apiClient } = await createUser(t)
    const response = await importText(apiClient, '[{"sku":1}]')
    assertProblemResponse(response, 400, 'invalid')
    assert.match(response.text, /None of its items has a name/)
    assert.equal(((await apiClient.get('/lists')).json() as ImportResult).lists.length, 1)
  })

  test('POST /import rejects an empty, oversized or unsupported file', async t => {
    const { apiClient } = await createUser(t)
    assertProblemResponse(await apiClient.post('/import', undefined, { ...plainText, raw: ' ' }), 400, 'invalid')
    assertProblemResponse(
      await apiClient.post('/import', undefined, { ...plainText, raw: 'x'.repeat(5_300_000) }),
      413,
      'too_large'
    )
    assertProblemResponse(
      await apiClient.post('/import', undefined, { headers: { 'content-type': 'image/png' }, raw: 'x' }),
      415,
      'unsupported_media_type'
    )
  })

  testResponseCoverage()
})
