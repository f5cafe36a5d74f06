import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { Agent } from 'node:http'
import type { ItemResponseBody, ListChangesResponseBody } from './api-responses.ts'
import type { TestDatabase } from './databases.ts'
import { assertMatchesOpenApi } from './openapi.ts'
import { sendTestRequest, type TestRequestHeaders, type TestResponse } from './requests.ts'

export interface ApiRequestOptions {
  body?: unknown
  headers?: Record<string, string | string[] | undefined>
  /** Sent unchanged, instead of `body`. */
  raw?: string | Buffer
}

export type TestApi = ReturnType<typeof createApiMethods>

/**
 * Returns the methods of `TestClient.api`. They send the bearer token and no cookies, give each write a new idempotency
 * key, and validate every response against the OpenAPI document.
 */
export function createApiMethods(client: { url: string }, agent: Agent, token: string | undefined) {
  async function call(
    method: string,
    path: string,
    { body, headers, raw }: ApiRequestOptions = {}
  ): Promise<TestResponse> {
    const { url } = client
    const isWrite = method !== 'GET' && method !== 'HEAD'
    const payload = raw ?? (body === undefined ? undefined : JSON.stringify(body))
    const allHeaders = {
      authorization: api.token === undefined ? undefined : `Bearer ${api.token}`,
      'content-type': payload === undefined ? undefined : 'application/json',
      'idempotency-key': isWrite ? randomUUID() : undefined,
      ...headers,
      ...(payload !== undefined && { 'content-length': String(Buffer.byteLength(payload)) })
    }
    const definedHeaders = Object.entries(allHeaders).filter(([, value]) => value !== undefined)
    const response = await sendTestRequest(`${url}/api/v1${path}`, {
      method,
      headers: Object.fromEntries(definedHeaders) as TestRequestHeaders,
      body: payload,
      agent
    })
    await assertMatchesOpenApi(url, method, path, response)
    return response
  }
  const withBody = (method: string) => (path: string, body?: unknown, options?: ApiRequestOptions) =>
    call(method, path, { body, ...options })

  const api = {
    token,
    call,
    get: (path: string, options?: ApiRequestOptions) => call('GET', path, options),
    post: withBody('POST'),
    put: withBody('PUT'),
    patch: withBody('PATCH'),
    delete: (path: string, options?: ApiRequestOptions) => call('DELETE', path, options),
    /** Returns the items of a list, newest first. */
    getItems: async (list = 'first') =>
      ((await call('GET', `/lists/${list}/items`)).json() as { items: ItemResponseBody[] }).items,
    getChangesSince: async (since: number, list = 'first') =>
      (await call('GET', `/lists/${list}/changes?since=${since}`)).json() as ListChangesResponseBody
  }
  return api
}

/** Creates an API token like `carrinho token add`, but in this process, because tests create many tokens. */
export async function createTestApiToken(
  { database }: { database: Pick<TestDatabase, 'env'> },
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
    assert.ok(created.status === 'created', created.status)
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
