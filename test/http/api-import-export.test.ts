import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  assertProblemResponse,
  forEachEngine,
  type ListResponseBody,
  pluckNames,
  setUpSuiteApiSite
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
