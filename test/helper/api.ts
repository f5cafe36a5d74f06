import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { ValidateFunction } from 'ajv/dist/2020.js'
import { sendTestRequest, type TestRequestHeaders, type TestResponse } from './requests.ts'
import type { TestSite } from './servers.ts'

interface ResponseSpec {
  headers?: Record<string, unknown>
  content?: Record<string, { schema: object }>
}
interface Operation {
  operationId: string
  responses: Record<string, ResponseSpec>
}
export interface OpenApiDocument {
  openapi: string
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, object> }
}

export interface ApiClientRequestOptions {
  body?: unknown
  headers?: Record<string, string | string[] | undefined>
  /** Sent unchanged, instead of `body`. */
  raw?: string | Buffer
}

const documents = new Map<string, Promise<OpenApiDocument>>()

export const fetchOpenApiDocument = (url: string): Promise<OpenApiDocument> => {
  const cached =
    documents.get(url) ??
    sendTestRequest(`${url}/api/v1/openapi.json`).then(response => response.json() as OpenApiDocument)
  documents.set(url, cached)
  return cached
}

/** An API client with a bearer token. It validates every response against the OpenAPI document. */
export class ApiClient {
  readonly #url: string
  readonly token: string | undefined
  /** The responses received so far, each as `<operationId> <status>`. */
  readonly observedResponses = new Set<string>()

  constructor({ url }: { url: string }, token: string | undefined) {
    this.#url = url
    this.token = token
  }

  async call(
    method: string,
    path: string,
    { body, headers = {}, raw }: ApiClientRequestOptions = {}
  ): Promise<TestResponse> {
    const isWrite = method !== 'GET' && method !== 'HEAD'
    const mergedHeaders: NonNullable<ApiClientRequestOptions['headers']> = {
      ...(this.token === undefined ? {} : { authorization: `Bearer ${this.token}` }),
      ...(body === undefined && raw === undefined ? {} : { 'content-type': 'application/json' }),
      ...(isWrite ? { 'idempotency-key': randomUUID() } : {}),
      ...headers
    }
    const definedHeaders = Object.fromEntries(
      Object.entries(mergedHeaders).filter(([, value]) => value !== undefined)
    ) as TestRequestHeaders
    const payload = raw ?? (body === undefined ? undefined : JSON.stringify(body))
    const response = await sendTestRequest(`${this.#url}/api/v1${path}`, {
      method,
      headers: {
        ...definedHeaders,
        ...(payload === undefined ? {} : { 'content-length': String(Buffer.byteLength(payload)) })
      },
      ...(payload === undefined ? {} : { body: payload })
    })
    await this.#assertMatchesDocument(method, path, response)
    return response
  }

  get = (path: string, options?: ApiClientRequestOptions) => this.call('GET', path, options)
  post = (path: string, body?: unknown, options?: ApiClientRequestOptions) =>
    this.call('POST', path, { body, ...options })
  put = (path: string, body?: unknown, options?: ApiClientRequestOptions) =>
    this.call('PUT', path, { body, ...options })
  patch = (path: string, body?: unknown, options?: ApiClientRequestOptions) =>
    this.call('PATCH', path, { body, ...options })
  delete = (path: string, options?: ApiClientRequestOptions) => this.call('DELETE', path, options)

  async #assertMatchesDocument(method: string, path: string, response: TestResponse): Promise<void> {
    assert.equal(response.headers['set-cookie'], undefined, 'no cookie')
    const document = await fetchOpenApiDocument(this.#url)
    const fullPath = `/api/v1${path.split('?', 1)[0]}`
    const template = Object.keys(document.paths).find(candidate =>
      new RegExp(`^${candidate.replace(/\{\w+\}/g, '[^/]+')}$`).test(fullPath)
    )
    const operation = template && document.paths[template]?.[(method === 'HEAD' ? 'GET' : method).toLowerCase()]
    const type = response.headers['content-type']?.split(';')[0] ?? ''
    if (!operation) {
      assert.ok([401, 404, 405].includes(response.status), `${method} ${path}: ${response.status}`)
      return await assertMatches(document, { $ref: '#/components/schemas/Problem' }, response.json(), path)
    }
    const label = `${operation.operationId} ${response.status}`
    const responseSpec = operation.responses[response.status]
    assert.ok(responseSpec, `${label} is not in the document: ${response.text}`)
    this.observedResponses.add(label)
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
    if (method === 'HEAD') return
    if (!responseSpec.content) return assert.equal(response.text, '', label)
    const media = responseSpec.content[type]
    assert.ok(media, `${label} is ${type}`)
    if ('format' in media.schema && media.schema.format === 'binary') return assert.ok(response.bytes > 0, label)
    await assertMatches(document, media.schema, response.json(), label)
  }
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

/** Creates an API token like `carrinho token add`, but in this process, because tests create many tokens. */
export async function createTestApiToken(
  { database }: Pick<TestSite, 'database'>,
  email: string,
  scope: 'read' | 'write' = 'read'
): Promise<string> {
  const [{ readAdminCommandConfig }, { openStore }, { NOOP_STORE_EVENTS }, { createTokenService }] = await Promise.all([
    import('../../src/config/config.ts'),
    import('../../src/open-store.ts'),
    import('../../src/store/events.ts'),
    import('../../src/accounts/tokens/service.ts')
  ])
  const store = await openStore(readAdminCommandConfig(database.env), NOOP_STORE_EVENTS)
  try {
    const account = await store.accounts.findByEmailKey(store.createSession(), email.toLowerCase())
    assert.ok(account, `no account with the e-mail address ${email}`)
    const created = await createTokenService(store).create(store.createSession(), account.id, {
      name: 'test',
      scope,
      days: 90
    })
    assert.ok(typeof created !== 'string', String(created))
    return created.token
  } finally {
    await store.dialect.close(0)
  }
}

interface ProblemDetails {
  type: string
  code: string
  status: number
  detail: string
  errors?: { field: string; in: string; pointer?: string; detail: string }[]
  current?: Record<string, unknown>
}

/** Asserts that the response is an `application/problem+json` error with this status and code, and returns its body. */
export function assertProblemResponse(response: TestResponse, status: number, code: string): ProblemDetails {
  assert.equal(response.status, status, response.text)
  assert.match(response.headers['content-type'] ?? '', /^application\/problem\+json/)
  const problem = response.json() as ProblemDetails
  assert.equal(problem.code, code)
  assert.equal(problem.status, status)
  return problem
}
