import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import {
  assertProblemResponse,
  buildMultipartForm,
  createSignedInClient,
  createTestUser,
  extractVisibleText,
  REPO_ROOT,
  setUpSuiteSite
} from '../helper.ts'

const IMPORT_PATH = '/listas/importar'
const LANGUAGES = ['en', 'pt', 'pt-BR', 'es', 'de']

const site = setUpSuiteSite('sqlite')
const readSample = (name: string) => readFileSync(join(REPO_ROOT, 'test/unit/formats/files', name))

for (const [encoding, name] of [
  ['Windows-1252', 'excel-portugal.csv'],
  ['UTF-16', 'excel-unicode.txt']
] as const) {
  test(`the import form says how to save a ${encoding} file, and keeps the typed text`, async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(IMPORT_PATH)
    const { type, body } = buildMultipartForm({ csrf_token: client.csrf() ?? '', do: 'look', text: '2 limões' }, [
      { field: 'file', name, bytes: readSample(name) }
    ])
    const response = await client.send('POST', IMPORT_PATH, { headers: { 'content-type': type }, body })
    assert.equal(response.status, 400)
    assert.match(extractVisibleText(response.text), /Não é texto guardado em UTF-8.*«CSV UTF-8».*\.xlsx.*cole-os aqui/)
    assert.match(response.text, /2 limões<\/textarea>/)
  })

  test(`the API says in each language how to save a ${encoding} file, and imports nothing`, async t => {
    const { api } = await createTestUser(t, site)
    const listsBefore = (await api.get('/lists')).json()
    for (const language of LANGUAGES) {
      const headers = { 'content-type': 'text/csv', 'accept-language': language }
      const response = await api.post('/import', undefined, { headers, raw: readSample(name) })
      assertProblemResponse(response, 400, 'invalid')
      const [{ detail }] = (response.json() as { errors: [{ detail: string }] }).errors
      assert.equal(detail, getTranslatorForLanguage(language)('file.notUtf8'))
      assert.match(detail, /CSV UTF-8.*\.xlsx/)
    }
    assert.deepEqual((await api.get('/lists')).json(), listsBefore)
  })
}
