import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import type { ValidateFunction } from 'ajv/dist/2020.js'
import { sendTestRequest, type TestResponse } from './requests.ts'

interface ResponseSpec {
  headers?: Record<string, unknown>
  content?: Record<string, { schema: object }>
}
interface Operation {
  operationId: string
  responses: Record<string, ResponseSpec>
}
interface OpenApiDocument {
  openapi: string
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, object> }
}

const documents = new Map<string, Promise<OpenApiDocument>>()

export const fetchOpenApiDocument = (url: string): Promise<OpenApiDocument> => {
  const cached =
    documents.get(url) ??
    sendTestRequest(`${url}/api/v1/openapi.json`).then(response => response.json() as OpenApiDocument)
  documents.set(url, cached)
  return cached
}

/** The system may give an in-process server the port of an earlier one, which had other features. */
export const forgetOpenApiDocument = (url: string): void => void documents.delete(url)

/** The responses of each server so far, as `<operationId> <status>`. */
const observedResponses = new Map<string, Set<string>>()

/** Asserts that an API response matches the OpenAPI document of the server at `url`. */
export async function assertMatchesOpenApi(
  url: string,
  method: string,
  path: string,
  response: TestResponse
): Promise<void> {
  assert.equal(response.headers['set-cookie'], undefined, 'no cookie')
  const document = await fetchOpenApiDocument(url)
  const fullPath = `/api/v1${path.split('?', 1)[0]}`
  const template = Object.keys(document.paths).find(candidate =>
    new RegExp(`^${candidate.replace(/\{\w+\}/g, '[^/]+')}$`).test(fullPath)
  )
  const operation = template && document.paths[template]?.[(method === 'HEAD' ? 'GET' : method).toLowerCase()]
  if (!operation) {
    assert.ok([401, 404, 405].includes(response.status), `${method} ${path}: ${response.status}`)
    await assertMatches(document, { $ref: '#/components/schemas/Problem' }, response.json(), path)
    return
  }
  const label = `${operation.operationId} ${response.status}`
  const responseSpec = operation.responses[response.status]
  assert.ok(responseSpec, `${label} is not in the document: ${response.text}`)
  observedResponses.set(url, (observedResponses.get(url) ?? new Set<string>()).add(label))
  for (const name of Object.keys(responseSpec.headers ?? {})) {
    const isOptional = /^(RateLimit-|Idempotency-Replayed|ETag|Link)/.test(name) && response.status >= 400
    const isConditional =
      /^(Link|Idempotency-Replayed)$/.test(name) ||
      (name === 'Retry-After' && response.status === 409) ||
      // A 403 that is caused by the role on the list has nothing to do with the token.
      (name === 'WWW-Authenticate' && response.status === 403)
    if (!isOptional && !isConditional) {
      assert.ok(response.headers[name.toLowerCase()] !== undefined, `${label} without ${name}`)
    }
  }
  if (method !== 'HEAD') await assertBodyMatches(document, responseSpec, response, label)
}

async function assertBodyMatches(
  document: OpenApiDocument,
  responseSpec: ResponseSpec,
  response: TestResponse,
  label: string
): Promise<void> {
  const type = response.headers['content-type']?.split(';')[0] ?? ''
  if (!responseSpec.content) return assert.equal(response.text, '', label)
  const media = responseSpec.content[type]
  assert.ok(media, `${label} is ${type}`)
  if ('format' in media.schema && media.schema.format === 'binary') return assert.ok(response.bytes > 0, label)
  await assertMatches(document, media.schema, response.json(), label)
}

type SchemaCompiler = (schema: object) => ValidateFunction

const compilers = new WeakMap<OpenApiDocument, Promise<SchemaCompiler>>()

/** Imports Ajv lazily, because it is slow to load and few tests need it. Each schema is compiled once. */
async function createSchemaCompiler({ components }: OpenApiDocument): Promise<SchemaCompiler> {
  const { Ajv2020 } = await import('ajv/dist/2020.js')
  const ajv = new Ajv2020({ strict: false, allErrors: true, validateFormats: false })
  ajv.addSchema({ $id: 'doc:', components })
  const compiled = new Map<string, ValidateFunction>()
  return schema => {
    const text = JSON.stringify(schema).replaceAll('"#/', '"doc:#/')
    const validate = compiled.get(text) ?? ajv.compile(JSON.parse(text) as object)
    compiled.set(text, validate)
    return validate
  }
}

async function assertMatches(document: OpenApiDocument, schema: object, value: unknown, label: string): Promise<void> {
  const compile = compilers.get(document) ?? createSchemaCompiler(document)
  compilers.set(document, compile)
  const validate = (await compile)(schema)
  if (validate(value)) return
  const errors = (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message}`)
  assert.fail(`${label}: ${errors.join(', ')} in ${JSON.stringify(value)}`)
}

/**
 * The OpenAPI operations whose documented responses each test file must cover. Together the groups contain every
 * operation.
 */
export const API_OPERATION_IDS_BY_TEST_FILE = {
  account: ['getAccount', 'listSuggestions'],
  items: ['listItems', 'addItem', 'getItem', 'editItem', 'adjustItem', 'removeItem'],
  many: ['addItems', 'clearItems', 'moveItems', 'copyItems', 'fillList', 'listShops'],
  pictures: ['listPictures', 'getPicture', 'getThumbnail', 'addPicture', 'removePicture'],
  shops: ['getShopOrder', 'setShopOrder', 'getItemOrder', 'setItemOrder'],
  aisles: ['listAisles', 'addAisle', 'renameAisle', 'removeAisle', 'setAisleOrder'],
  files: ['exportList', 'exportLists', 'importLists'],
  lists: ['listLists', 'listRemovedLists', 'makeList', 'getList', 'editList', 'removeList', 'restoreList'],
  members: ['listMembers', 'removeMember', 'inviteMember', 'makeGuestLink', 'acceptInvitation'],
  recipes: ['readRecipe'],
  keptRecipes: ['listRecipes', 'keepRecipe', 'removeRecipe'],
  dishes: ['listDishes'],
  trips: ['listTrips', 'updateTrip', 'listSuggestionsOfList'],
  push: ['getPushKey', 'subscribeToPush', 'unsubscribeFromPush', 'announce'],
  changes: ['listChanges', 'listHistory', 'undoChange', 'undoSince']
} as const

/** Adds a test that fails if the suite missed a documented response of its operations. Call it last. */
export function testResponseCoverage(
  site: { server: { url: string } },
  operationGroup: keyof typeof API_OPERATION_IDS_BY_TEST_FILE
): void {
  // An earlier server may have had the same port.
  before(() => void observedResponses.delete(site.server.url))
  test('the suite received every documented 200, 201, 304, 404, 412 and 428 response of its operations', async () => {
    const document = await fetchOpenApiDocument(site.server.url)
    const observed = observedResponses.get(site.server.url) ?? new Set()
    const names: readonly string[] = API_OPERATION_IDS_BY_TEST_FILE[operationGroup]
    const missing = Object.values(document.paths)
      .flatMap(methods => Object.values(methods))
      .filter(({ operationId }) => names.includes(operationId))
      .flatMap(({ operationId, responses }) => Object.keys(responses).map(status => `${operationId} ${status}`))
      .filter(
        response =>
          /(200|201|304|404|412|428)$/.test(response) && !observed.has(response) && response !== 'makeList 404'
      )
    assert.deepEqual(missing, [])
  })
}
