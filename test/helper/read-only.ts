import assert from 'node:assert/strict'
import { assertProblemResponse, type TestApi } from './api.ts'
import {
  assertFormValuesPreserved,
  buildAddItemFormFields,
  generateAccountDetails,
  type TestAccountDetails,
  TestClient
} from './client.ts'
import { extractVisibleText } from './html.ts'
import { sendTestRequest } from './requests.ts'
import type { TestCleanupScope } from './scope.ts'
import type { TestServer } from './test-server.ts'
import { eventually } from './timeouts.ts'

const english = { 'accept-language': 'en' }

/** The paths of the pages that must still load while the database is read-only. */
const PAGES = [
  '/',
  '/carrinho/',
  '/carrinho/opcoes',
  '/carrinho/historico',
  '/carrinho/imprimir',
  '/carrinho/texto',
  '/listas/',
  '/listas/ultima',
  '/conta',
  '/conta/copia.json',
  '/conta/ligar',
  '/conta/tokens',
  '/carrinho/habituais',
  '/carrinho/corredores',
  '/procurar?q=leite',
  '/logout',
  '/servidor',
  '/whoami',
  '/cluster',
  '/api'
]

export const fetchTestServerReadiness = async ({ url }: TestServer) => {
  const { status, text } = await sendTestRequest(`${url}/health/ready`)
  return { status, reasons: (JSON.parse(text) as { reasons: string[] }).reasons }
}

/** The fields of a rejected add-item form, as the error page preserves them. */
type PreservedFormValues = Record<string, string>

/**
 * Asserts that pages still load, and that writes return 503, preserve the input and change nothing. Returns the
 * preserved form.
 */
export async function assertReadOnlyMode(
  t: TestCleanupScope,
  server: TestServer,
  client: TestClient & { account: TestAccountDetails },
  api: TestApi
): Promise<PreservedFormValues> {
  const before = (await client.items()).map(item => item.tipo)
  for (const path of PAGES) {
    const { status, text } = await client.get(path)
    assert.ok(status < 400, `${path}: ${status} ${extractVisibleText(text).slice(0, 300)}`)
  }
  await client.get('/carrinho/', english)
  const sent = buildAddItemFormFields(client, { tipo: 'Pão de Mafra 🥖' })
  const response = await client.postRaw('/carrinho/', sent, english)
  assert.equal(response.status, 503, extractVisibleText(response.text).slice(0, 500))
  assert.match(extractVisibleText(response.text), /Only reading works at the moment/)
  assert.ok(Number(response.headers['retry-after']) > 0, 'the response has a Retry-After header')
  const form = assertFormValuesPreserved(client, sent)
  const [item] = await client.items()
  const removal = await client.postJson('/apagar_artigo', { id: item?.id })
  assert.equal(removal.status, 503)
  assert.equal((removal.json() as { error: string }).error, 'database_read_only')
  assertProblemResponse(await api.call('POST', '/lists', { body: { name: 'Feira' } }), 503, 'database_read_only')
  assert.equal((await api.call('GET', '/lists')).status, 200)
  const other = new TestClient(t, server)
  assert.equal((await other.tryLogin(client.account)).status, 503)
  assert.equal(
    (await other.tryLogin({ ...client.account, password: 'not this one' })).status,
    503,
    'a failed login that cannot be counted must not reveal that the password is wrong'
  )
  await other.get('/signup')
  assert.equal((await other.post('/signup', { ...generateAccountDetails() })).status, 503)
  assert.equal(await other.isSignedIn(), false)
  await client.get('/logout')
  assert.equal((await client.post('/logout')).status, 503)
  assert.ok(await client.isSignedIn(), 'the session and its cookie still exist')

  assert.deepEqual(
    (await client.items()).map(item => item.tipo),
    before,
    'no write was applied'
  )
  const ready = await fetchTestServerReadiness(server)
  assert.equal(ready.status, 200, 'the server stays ready for reads')
  assert.match(ready.reasons.join(), /only reading works/)
  const { text } = await sendTestRequest(`${server.url}/metrics`)
  assert.match(text, /carrinho_read_only_total\{[^}]*\} [1-9]/)
  return form
}

/**
 * Asserts that the server recovers without a restart, and that submitting the rejected form twice adds its item once.
 */
export async function assertRecoversFromReadOnly(
  server: TestServer,
  client: TestClient,
  form: PreservedFormValues
): Promise<void> {
  const before = (await client.items()).map(item => item.tipo)
  await eventually(async () => assert.deepEqual(await fetchTestServerReadiness(server), { status: 200, reasons: [] }))
  for (let attempt = 1; attempt <= 2; attempt++) assert.equal((await client.postRaw('/carrinho/', form)).status, 303)
  assert.deepEqual(
    (await client.items()).map(item => item.tipo).toSorted(),
    [...before, form.product_type ?? ''].toSorted()
  )
}
