import assert from 'node:assert/strict'
import type { ServerResponse } from 'node:http'
import { request as sendHttpRequest } from 'node:http'
import { describe, test } from 'node:test'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import { MAX_INGREDIENTS } from '../../src/model/limits.ts'
import { MAX_PAGE_MB } from '../../src/recipe-links/recipe.ts'
import { MAX_READS, MAX_READS_PER_ACCOUNT } from '../../src/recipe-links/service.ts'
import {
  type MockRecipeSite,
  renderJsonLdPage,
  SAMPLE_RECIPE,
  setUpSuiteRecipeSite,
  startMockRecipeSite
} from '../helper/recipe-site.ts'
import {
  assertProblemResponse,
  createTestApiToken,
  createTestUser,
  eventually,
  fetchOpenApiDocument,
  forEachEngine,
  needsOwnProcess,
  setUpSuiteSite,
  sleepMs,
  TestClient,
  type TestDatabaseEngine,
  type TestEnvVariables,
  type TestResponse,
  testResponseCoverage
} from '../helper.ts'

const SAMPLE_PAGE = renderJsonLdPage({ '@type': 'Recipe', ...SAMPLE_RECIPE })
const SAMPLE_RESPONSE = { title: SAMPLE_RECIPE.name, ingredients: SAMPLE_RECIPE.recipeIngredient, servings: 4 }

/** Sets up a mock site, and a web server that may contact it. */
function setUpRecipeSuite(engine: TestDatabaseEngine, env: TestEnvVariables = {}) {
  const mock = setUpSuiteRecipeSite(env)
  return { mock, site: setUpSuiteSite(engine, { env, household: true }) }
}

const readRecipe = ({ api }: TestClient, url: string, headers = {}) => api.post('/recipes/read', { url }, { headers })

function assertSampleRecipe(response: TestResponse): void {
  assert.deepEqual([response.status, response.json()], [200, SAMPLE_RESPONSE])
}

/** Adds a page whose responses wait until the test ends them. */
function addWaitingPage(mock: MockRecipeSite): { url: string; responses: ServerResponse[] } {
  const responses: ServerResponse[] = []
  return { url: mock.handle((_request, response) => responses.push(response)), responses }
}

describe('API: reading a recipe', () => {
  const { mock, site } = setUpRecipeSuite('sqlite', { LOG_LEVEL: 'trace' })
  const read = (url: string, headers?: object) => readRecipe(site.users.ana, url, headers)
  const redirectTo = (location: string) => mock.serve('', { status: 302, headers: { location } })

  test('returns the title, ingredients and servings, and adds nothing to the list', async () => {
    assertSampleRecipe(await read(redirectTo(mock.serveRecipe())))
    assert.deepEqual(await site.users.ana.api.getItems(), [])
  })

  test('needs no idempotency key, and ignores one that was used before', async () => {
    assertSampleRecipe(await read(mock.serveRecipe(), { 'idempotency-key': undefined }))
    const headers = { 'idempotency-key': 'twice' }
    assertProblemResponse(await read(mock.serve('<p>Olá'), headers), 422, 'no_recipe')
    assertSampleRecipe(await read(mock.serveRecipe(), headers))
  })

  test('rejects a read-only token without contacting the site', async t => {
    const token = await createTestApiToken(site, site.users.ana.account.email, 'read')
    const { url, responses } = addWaitingPage(mock)
    assertProblemResponse(await readRecipe(new TestClient(t, site.server, token), url), 403, 'wrong_scope')
    assert.equal(responses.length, 0)
  })

  test('tells the site its name and the user’s languages, and no credentials', async () => {
    await read(mock.serve('', { status: 404 }), { 'accept-language': 'pt-PT,en;q=0.5', cookie: 'a=b' })
    const { headers = {} } = mock.requests.at(-1) ?? {}
    assert.match(headers['user-agent'] ?? '', /^carrinho\//)
    assert.match(headers.accept ?? '', /^text\/html/)
    assert.equal(headers['accept-language'], 'pt-PT,en;q=0.5')
    assert.deepEqual([headers.cookie, headers.authorization], [undefined, undefined])
  })

  test('reads a page that is compressed with gzip or brotli, in the character set of its header', async () => {
    for (const [encoding, compress] of Object.entries({ gzip: gzipSync, br: brotliCompressSync })) {
      const headers = { 'content-encoding': encoding, 'content-type': 'text/html; charset=utf-16le' }
      assertSampleRecipe(await read(mock.serve(compress(Buffer.from(SAMPLE_PAGE, 'utf16le')), { headers })))
    }
  })

  test('returns 400 for a text that is not an HTTP URL', async () => {
    for (const url of ['', 'arroz doce', 'http://', 'data:text/html,arroz']) {
      assertProblemResponse(await read(url), 400, 'invalid_link')
    }
    assertProblemResponse(await site.users.ana.api.post('/recipes/read', { url: 7 }), 400, 'invalid')
  })

  test('returns 400 for a site that is not allowed, also after a redirect, and does not contact it', async t => {
    const other = await startMockRecipeSite(t)
    const url = other.serveRecipe()
    assertProblemResponse(await read(url), 400, 'link_not_allowed')
    assertProblemResponse(await read(redirectTo(url)), 400, 'link_not_allowed')
    assert.equal(other.requests.length, 0)
  })

  test('returns 422 for a PDF or a picture', async () => {
    for (const type of ['application/pdf', 'image/jpeg']) {
      const url = mock.serve(SAMPLE_PAGE, { headers: { 'content-type': type } })
      assertProblemResponse(await read(url), 422, 'no_recipe')
    }
  })

  test('returns 422 with the limit for a recipe with too many ingredients', async () => {
    const url = mock.serveRecipe({ recipeIngredient: Array(MAX_INGREDIENTS + 1).fill('sal') })
    assert.match(assertProblemResponse(await read(url), 422, 'recipe_too_long').detail, /more than 200 ingredients/)
  })

  test('returns 502 with advice for each way in which a site fails, and logs no error, URL or host', async () => {
    const bomb = gzipSync(Buffer.alloc(MAX_PAGE_MB * 1024 * 1024 + 1, ' '))
    const failures = {
      site_refused: [401, 403, 429].map(status => mock.serve(SAMPLE_PAGE, { status })),
      page_not_found: [404, 410].map(status => mock.serve(SAMPLE_PAGE, { status })),
      page_too_large: [mock.serve(bomb, { headers: { 'content-encoding': 'gzip' } })],
      site_failed: [
        mock.serve(SAMPLE_PAGE, { status: 500 }),
        mock.serve('not gzip', { headers: { 'content-encoding': 'gzip' } }),
        mock.handle(request => request.socket.destroy()),
        mock.handle((request, response) => response.writeHead(302, { location: request.url }).end())
      ]
    }
    for (const [code, urls] of Object.entries(failures)) {
      for (const url of urls) assert.match(assertProblemResponse(await read(url), 502, code).detail, /paste them/)
    }
    const { logs } = site.server
    await eventually(() => assert.equal(logs.filter(line => line.includes('"code":"site_failed"')).length, 4))
    const forbidden = new RegExp(`receita-|${mock.env.OUTBOUND_ALLOW}|"stack"|"level":(50|"error")`)
    assert.deepEqual(
      logs.filter(line => forbidden.test(line)),
      []
    )
  })

  test('closes the connection to the site when the client disconnects', async () => {
    const { url, responses } = addWaitingPage(mock)
    const headers = { authorization: `Bearer ${site.users.ana.api.token}`, 'content-type': 'application/json' }
    const request = sendHttpRequest(`${site.server.url}/api/v1/recipes/read`, { method: 'POST', headers })
    request.on('error', () => {}).end(JSON.stringify({ url }))
    await eventually(() => assert.equal(responses.length, 1))
    request.destroy()
    await eventually(() => assert.ok(responses[0]?.destroyed))
    assertSampleRecipe(await read(mock.serveRecipe()))
    assert.ok(!site.server.logs.some(line => /request failed|site_timeout/.test(line)))
  })

  testResponseCoverage(site, 'recipes')
})

describe('API: reading recipes at once', needsOwnProcess, () => {
  const { mock, site } = setUpRecipeSuite('sqlite')

  /** Starts a read for each client, and asserts that all but `max` wait until the site responds. */
  async function assertReadsInProgress(clients: TestClient[], max: number): Promise<void> {
    const { url, responses } = addWaitingPage(mock)
    const reads = clients.map(client => readRecipe(client, url, { 'idempotency-key': undefined }))
    await eventually(() => assert.equal(responses.length, max))
    await sleepMs(200)
    assert.equal(responses.length, max)
    await eventually(() => {
      for (const response of responses) if (!response.headersSent) response.writeHead(404).end()
      assert.equal(responses.length, clients.length)
    })
    for (const response of await Promise.all(reads)) assertProblemResponse(response, 502, 'page_not_found')
  }

  test('an account’s further reads wait for those in progress', async () => {
    await assertReadsInProgress(Array(MAX_READS_PER_ACCOUNT + 1).fill(site.users.ana), MAX_READS_PER_ACCOUNT)
  })

  test('a server’s further reads wait for those in progress', async t => {
    const clients: TestClient[] = []
    while (clients.length <= MAX_READS)
      clients.push(...Array(MAX_READS_PER_ACCOUNT).fill(await createTestUser(t, site)))
    await assertReadsInProgress(clients, MAX_READS)
  })
})

describe('API: a recipe’s site that is too slow', needsOwnProcess, () => {
  const { mock, site } = setUpRecipeSuite('sqlite', { DB_REQUEST_MS: '3000' })

  test('gets 504 at the request’s deadline, whether it sends nothing or an endless page', async () => {
    const urls = [mock.handle(() => {}), mock.handle((_request, response) => response.write('<p>'))]
    for (const response of await Promise.all(urls.map(url => readRecipe(site.users.ana, url)))) {
      assertProblemResponse(response, 504, 'site_timeout')
    }
  })
})

forEachEngine('API: recipes and the database', engine => {
  const { mock, site } = setUpRecipeSuite(engine, { DB_POOL: '1', RECIPE_LIMIT: '2' })

  test('an account may read RECIPE_LIMIT links in an hour, not counting invalid ones', async t => {
    const user = await createTestUser(t, site)
    const url = mock.serve('', { status: 404 })
    assertProblemResponse(await readRecipe(user, 'arroz doce'), 400, 'invalid_link')
    const requestsBefore = mock.requests.length
    const responses = await Promise.all([1, 2, 3].map(() => readRecipe(user, url)))
    assert.deepEqual(responses.map(({ status }) => status).sort(), [429, 502, 502])
    assert.equal(mock.requests.length - requestsBefore, 2)
    const rejected = await readRecipe(user, url)
    assertProblemResponse(rejected, 429, 'recipe_limit')
    assert.ok(Number(rejected.headers['retry-after']) > 3000)
    assertProblemResponse(await readRecipe(site.users.rui, url), 502, 'page_not_found')
  })

  test('a read holds no connection or lock while it waits for the site', async () => {
    const { ana } = site.users
    const { url, responses } = addWaitingPage(mock)
    const read = readRecipe(ana, url)
    await eventually(() => assert.equal(responses.length, 1))
    assert.equal((await ana.api.post('/lists', { name: 'Festa' })).status, 201)
    responses[0]?.end(SAMPLE_PAGE)
    assertSampleRecipe(await read)
  })
})

describe('API: RECIPE_LINKS=off', () => {
  const { mock, site } = setUpRecipeSuite('sqlite', { RECIPE_LINKS: 'off' })

  test('the route returns 404, and the OpenAPI document does not describe it', async () => {
    assertProblemResponse(await readRecipe(site.users.ana, mock.serveRecipe()), 404, 'not_found')
    assert.equal(mock.requests.length, 0)
    const { paths, components } = await fetchOpenApiDocument(site.server.url)
    assert.deepEqual([paths['/api/v1/recipes/read'], components.schemas.Recipe], [undefined, undefined])
  })
})
