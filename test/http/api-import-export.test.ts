import assert from 'node:assert/strict'
import { test } from 'node:test'
import { translator } from '../../src/i18n/index.ts'
import { type ApiList, apiSite, assertProblem, forEachEngine, namesOf } from '../helper.ts'

interface Imported {
  lists: ApiList[]
  unread: { line: number | null; text: string; detail: string }[]
}

forEachEngine('the API of files', engine => {
  const { member, items, allSeen } = apiSite(engine, 'files')
  const text = { headers: { 'content-type': 'text/plain' } }

  test('makes lists of a file once, and answers the same again', async t => {
    const { program } = await member(t)
    const preview = await program.post('/import?preview=true', undefined, { ...text, raw: 'leite\n2 kg arroz' })
    assert.equal(preview.status, 200)
    assert.deepEqual(
      (preview.json() as { lists: { items: object[] }[] }).lists[0]?.items.map(item => Object.values(item).slice(0, 3)),
      [
        ['leite', 1, ''],
        ['arroz', 2, 'kg']
      ]
    )
    const key = { headers: { ...text.headers, 'idempotency-key': 'import-1' }, raw: 'leite\n2 kg arroz' }
    const made = await program.post('/import?name=Casa', undefined, key)
    assert.equal(made.status, 201)
    const [list] = (made.json() as Imported).lists
    assert.deepEqual([list?.name, list?.open], ['Casa', 2])
    assert.deepEqual(namesOf(await items(program, list?.id)).sort(), ['arroz', 'leite'])
    const again = await program.post('/import?name=Casa', undefined, key)
    assert.equal(again.headers['idempotency-replayed'], 'true')
    assert.deepEqual(again.json(), made.json())
    assertProblem(await program.post('/import?name=Outra', undefined, key), 422, 'key_reused')
  })

  test('explains a line in the language of its problems: English, unless another is asked for', async t => {
    const { program } = await member(t)
    for (const [asked, language] of [
      ['*', 'en'],
      ['es', 'es']
    ] as const) {
      const file = { headers: { ...text.headers, 'accept-language': asked }, raw: 'Artigo;Quantidade\nsal;1\n;2' }
      const { unread } = (await program.post('/import?preview=true', undefined, file)).json() as Imported
      assert.equal(unread[0]?.detail, translator(language)('file.noName'))
    }
  })

  test('writes one list, or all, as each kind of file', async t => {
    const { program } = await member(t)
    await program.post('/lists/first/items', { name: 'Laranjas' })
    for (const format of ['csv', 'json', 'md']) {
      for (const path of ['/lists/first/export', '/export']) {
        const file = await program.get(`${path}?format=${format}`)
        assert.equal(file.status, 200)
        assert.match(file.text, /Laranjas/)
      }
    }
    assertProblem(await program.get('/lists/99999/export'), 404, 'not_found')
    assertProblem(await program.get('/export?format=exe'), 400, 'invalid')
  })

  test('says why nothing was made', async t => {
    const { program } = await member(t)
    assertProblem(await program.post('/import', undefined, { ...text, raw: ' ' }), 400, 'invalid')
    assertProblem(await program.post('/import', undefined, { ...text, raw: 'x'.repeat(5_300_000) }), 413, 'too_large')
    assertProblem(
      await program.post('/import', undefined, { headers: { 'content-type': 'image/png' }, raw: 'x' }),
      415,
      'unsupported_media_type'
    )
  })

  allSeen()
})
