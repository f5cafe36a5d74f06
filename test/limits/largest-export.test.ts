import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import type { ListData } from '../../src/formats/types.ts'
import { EXPORT_FORMATS } from '../../src/formats/writers/write.ts'
import { MAX_UNIT_LENGTH } from '../../src/model/amounts/quantity.ts'
import { MAX_IMPORTED_EXPORT_BYTES, MAX_ITEMS_PER_LIST, MAX_NOTE_LENGTH } from '../../src/model/limits.ts'
import { MAX_TEXT_FIELD_LENGTH } from '../../src/shared/text.ts'
import { serializeListsForExport } from '../helper/export-text.ts'
import { createSeededTestRandom } from '../helper/seed.ts'
import {
  assertProblemResponse,
  buildMultipartForm,
  createTestUser,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  scaledTimeout,
  setUpSuiteSite,
  type TestUser
} from '../helper.ts'

let state = 1 + Math.floor(createSeededTestRandom('largest export')() * 1e9)
/** The Lehmer generator, because the helper's is too slow for millions of characters. */
function random(): number {
  state = (state * 48_271) % 2_147_483_647
  return state / 2_147_483_647
}
/** Returns a letter of four bytes. Random ones cannot be compressed. */
const wide = () => String.fromCodePoint(0x20000 + Math.floor(random() * 40_000))
const fill = (length: number, next: () => string) =>
  Array.from({ length }, (_, index) => (index === 0 || index === length - 1 ? wide() : next())).join('')

/** The characters that make each format largest: JSON and CSV escape quotes, and Markdown marks each line. */
const CONTENTS = {
  'four-byte letters': { text: wide, note: wide },
  'quotes and line breaks': { text: () => '"', note: () => (random() < 0.9 ? '\n' : '"') }
}

const buildList = ({ text, note }: (typeof CONTENTS)[keyof typeof CONTENTS]): ListData => ({
  name: 'Cheia',
  isTemplate: false,
  currency: 'USD',
  items: Array.from({ length: MAX_ITEMS_PER_LIST }, () => ({
    name: fill(MAX_TEXT_FIELD_LENGTH, text),
    thousandths: 9_998_999,
    unit: fill(MAX_UNIT_LENGTH, wide),
    shop: fill(MAX_TEXT_FIELD_LENGTH, text),
    note: fill(MAX_NOTE_LENGTH, note),
    aisle: 'personal-care',
    price: 99_999_999,
    pricePer: 9_998_998,
    done: true
  }))
})

const COPIED_COLUMNS = 'id_cliente, list_id, tipo, quantidade, local, note, unit'
const IMPORT_PATH = '/listas/importar'

const hash = (file: Uint8Array) => createHash('sha256').update(file).digest('hex')
const toUpload = (raw: Buffer) => ({ raw, headers: { 'content-type': 'text/plain', 'accept-language': 'en' } })

forEachEngine('the export of a full list, on a server with a heap of 256 MB', engine => {
  const site = setUpSuiteSite(engine, {
    pictures: true,
    env: {
      NODE_OPTIONS: '--max-old-space-size=256',
      DB_REQUEST_MS: scaledTimeout(8000)
    }
  })

  const exportList = async ({ api }: TestUser, id: string, format: string) => {
    const response = await api.get(`/lists/${id}/export?format=${format}`, { headers: { 'accept-language': 'en' } })
    assert.equal(response.status, 200, format)
    return response.body
  }

  for (const [description, content] of Object.entries(CONTENTS)) {
    // Once a file is parsed, its format makes no difference to the database.
    for (const format of engine === 'sqlite' ? EXPORT_FORMATS : (['json'] as const)) {
      test(`${format} of ${description} is imported, and exported again unchanged`, async t => {
        const file = Buffer.from(serializeListsForExport([buildList(content)], format, 'en'))
        t.diagnostic(`${(file.length / 2 ** 20).toFixed(1)} MB`)
        const user = await createTestUser(t, site)
        const response = await user.api.post('/import', undefined, toUpload(file))
        assert.equal(response.status, 201, response.text.slice(0, 500))
        const { lists, unread, doubts } = response.json() as { lists: [{ id: string }]; unread: []; doubts: [] }
        assert.deepEqual([unread.slice(0, 3), doubts.slice(0, 3)], [[], []])
        assert.equal(hash(await exportList(user, lists[0].id, format)), hash(file))
      })
    }
  }

  for (const [description, content] of Object.entries(CONTENTS)) {
    test(`a list of ${description} with twice the item limit is exported, deleted and restored`, async t => {
      const file = Buffer.from(serializeListsForExport([buildList(content)], 'json', 'en'))
      const user = await createTestUser(t, site)
      const imported = await user.api.post('/import', undefined, toUpload(file))
      assert.equal(imported.status, 201, imported.text.slice(0, 500))
      const [{ id }] = (imported.json() as { lists: [{ id: string }] }).lists
      await site.database.query(
        `insert into compras (${COPIED_COLUMNS}) select ${COPIED_COLUMNS} from compras where list_id = ${id}`
      )
      const exportAll = async () => {
        const hashes: string[] = []
        for (const format of EXPORT_FORMATS) hashes.push(hash(await exportList(user, id, format)))
        return hashes
      }
      const exported = await exportAll()
      getChangeVersionFromResponse(await user.api.delete(`/lists/${id}`, IF_MATCH_ANY_OPTIONS))
      getChangeVersionFromResponse(await user.api.post(`/lists/${id}/restore`))
      assert.deepEqual(await exportAll(), exported)
    })
  }

  if (engine !== 'sqlite') return

  /** Submits the import page's form, with the hidden fields of `page`. */
  function submitImportForm(client: TestUser, page: string, fields: Record<string, string>, bytes = Buffer.alloc(0)) {
    const hidden = ['csrf_token', 'operation', 'packed'].map(name => [
      name,
      new RegExp(`name="${name}" value="([^"]*)"`).exec(page)?.[1] ?? ''
    ])
    const { type, body } = buildMultipartForm({ ...Object.fromEntries(hidden), ...fields }, [
      { field: 'file', name: 'a', bytes }
    ])
    return client.send('POST', IMPORT_PATH, { headers: { 'content-type': type }, body })
  }

  for (const [format, content] of [
    ['json', CONTENTS['four-byte letters']],
    ['md', CONTENTS['quotes and line breaks']]
  ] as const) {
    test(`${format} is previewed on the page, and imported from the preview's form`, async t => {
      const list = buildList(content)
      const file = Buffer.from(serializeListsForExport([list], format, 'en'))
      const expected = hash(Buffer.from(serializeListsForExport([list], 'json', 'en')))
      const user = await createTestUser(t, site)
      const preview = await submitImportForm(user, (await user.get(IMPORT_PATH)).text, { do: 'look' }, file)
      assert.equal(preview.status, 200)
      const imported = await submitImportForm(user, preview.text, { do: 'import' })
      assert.equal(imported.status, 303)
      assert.equal(
        hash(await exportList(user, /\d+/.exec(imported.headers.location ?? '')?.[0] ?? '', 'json')),
        expected
      )
    })
  }

  test('a form with that much text is rejected without repeating it, whatever else is invalid', async t => {
    const user = await createTestUser(t, site)
    const page = (await user.get(IMPORT_PATH)).text
    const quotes = '"'.repeat(MAX_IMPORTED_EXPORT_BYTES - 1000)
    for (const fields of [{ text: quotes }, { packed: quotes, csrf_token: 'expired' }] as Record<string, string>[]) {
      const { status, body } = await submitImportForm(user, page, fields)
      assert.deepEqual([status, body.length < 100_000], [413, true])
    }
  })

  test('a larger file is rejected with the advice to import list by list', async t => {
    const { api } = await createTestUser(t, site)
    const file = Buffer.alloc(MAX_IMPORTED_EXPORT_BYTES + 1, '# Casa\n\n')
    const response = await api.post('/import', undefined, toUpload(file))
    assertProblemResponse(response, 413, 'too_large')
    assert.match(response.text, /list by list/)
  })

  test('a file of that size that only starts like an export is rejected', async t => {
    const { api } = await createTestUser(t, site)
    for (const [start, rest] of [
      ['{\n  "lists": [', '{},'],
      ['# Casa\n\n', '\r\n'],
      ['# Casa\n\n', '- [ ] a\n'],
      ['Item,Quantity,Unit,Shop,Note,Bought\n', 'a,'],
      ['Item,Quantity,Unit,Shop,Note,Bought\n', 'a\n']
    ] as const) {
      const file = Buffer.concat([
        Buffer.from(start),
        Buffer.alloc(MAX_IMPORTED_EXPORT_BYTES - 100, rest),
        Buffer.from('a')
      ])
      const { status } = await api.post('/import', undefined, toUpload(file))
      assert.ok([400, 413].includes(status), `${status} for ${JSON.stringify(rest)}`)
    }
  })
})
