import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { FastifyInstance, RouteOptions } from 'fastify'
import { createTestApiToken } from './api.ts'
import { createSampleBodyGenerator, type JsonPathSegments, type OpenApiSpecForRequests } from './api-bodies.ts'
import { createSignedInClient, SESSION_COOKIE_NAME, TestClient } from './client.ts'
import { fc } from './fast-check.ts'
import { startInProcessServerWithNewDb } from './in-process.ts'
import { createTestSmtpServer } from './mailbox.ts'
import { startTestOpenIdProvider } from './openid.ts'
import { reduceCaseCountInQuickRun } from './quick-run.ts'
import { sendTestRequest, type TestResponse } from './requests.ts'
import type { TestCleanupScope } from './scope.ts'
import { TEST_RANDOM_SEED } from './seed.ts'
import { createInvitationLinkViaForm } from './sharing.ts'
import { buildMultipartForm } from './uploads.ts'

/** The size limits of a request's body and headers, less some space for their other content. */
const BODY_BYTES = 62_000
const HEADER_BYTES = 28_000

/** Characters that make regular expressions backtrack: unclosed delimiters and ambiguous input. */
const CHARACTERS = Array.from('  \t\n\nab1½.,:;@#"()[]~*-x×/>%=✓🗹\u0301\u0316\u200d\u200f\u00ad\ufeff\u3000')
const characterRun = fc.tuple(fc.constantFrom(...CHARACTERS), fc.constantFrom(1, 1, 2, 30, 1900, 100_000))
/** A text that starts with `prefix`, followed by the runs of characters, repeated until it is long enough. */
interface InputPattern {
  prefix: string
  runs: [character: string, times: number][]
}
const inputs: fc.Arbitrary<InputPattern> = fc.record({
  prefix: fc.constantFrom('', 'a', '1 ', 'a @'),
  runs: fc.array(characterRun, { minLength: 1, maxLength: 3 })
})
const knownWorstCases: InputPattern[] = [
  {
    prefix: 'a',
    runs: [
      [' ', 30],
      ['✓', 1]
    ]
  },
  { prefix: 'a', runs: [[' ', 100_000]] },
  { prefix: 'a', runs: [['\u200f', 100_000]] },
  { prefix: 'a', runs: [['\\"', 100_000]] },
  {
    prefix: 'a',
    runs: [
      ['\u0301', 7500],
      ['\u0316', 7500]
    ]
  }
]

/** Expands a pattern to about `bytes` bytes after encoding, ending in a letter. */
function expandPattern({ prefix, runs }: InputPattern, bytes: number, encode: (text: string) => string): string {
  let remainingBytes = bytes - Buffer.byteLength(encode(prefix)) - 1
  let filled = prefix
  while (remainingBytes > 0) {
    for (const [character, times] of runs) {
      const size = Buffer.byteLength(encode(character))
      const fitting = Math.max(0, Math.min(times, Math.floor(remainingBytes / size)))
      filled += character.repeat(fitting)
      remainingBytes -= fitting === times ? fitting * size : Number.POSITIVE_INFINITY
    }
  }
  return encode(`${filled}b`)
}

/** Wraps an object in a proxy that adds the name of every property that is read to `names`. */
const recordReads = <T extends object>(target: T, names: Set<string>): T =>
  new Proxy(target, {
    get(source, name, self) {
      if (typeof name === 'string') names.add(name)
      return Reflect.get(source, name, self)
    }
  })

/** Headers that are not varied, because changing them would make the request invalid or change its framing. */
const CONNECTION_HEADERS = new Set(['connection', 'content-length', 'transfer-encoding', 'expect', 'upgrade'])

const escapeJson = (value: string) => JSON.stringify(value).slice(1, -1)
const escapeForm = (value: string) => value.replace(/[%&+=]/g, encodeURIComponent)

const setAtPath = (body: unknown, [name, ...rest]: JsonPathSegments, value: unknown): unknown => {
  if (name === undefined) return value
  if (typeof name === 'number') return [setAtPath(Array.isArray(body) ? body[0] : undefined, rest, value)]
  const fields = (typeof body === 'object' ? body : {}) as Record<string, unknown>
  return { ...fields, [name]: setAtPath(fields[name], rest, value) }
}

const defaultFieldValue = (name: string): string =>
  name === 'scope'
    ? 'read'
    : /email/.test(name)
      ? 'ana@example.org'
      : /password/.test(name)
        ? 'uma palavra-passe certa'
        : '1'

/** Prepares a request, for example by signing in, and returns the function that sends it. It can be called repeatedly. */
type WorstCaseRequestFactory = () => Promise<() => Promise<void>>

/**
 * Starts a server in this process, and calls `measure` for each worst-case input in each field, parameter and header.
 * Sending a request throws if the server fails on it. Returns the number of fields, parameters and headers.
 */
export async function forEachWorstCaseInput(
  t: TestCleanupScope,
  measure: (label: string, prepare: WorstCaseRequestFactory) => Promise<void>
): Promise<number> {
  const routes: RouteOptions[] = []
  const headers = new Set<string>()
  const fieldsByRoute = new Map<string, Set<string>>()
  const fieldsReadBy = (key: string): Set<string> => {
    const names = fieldsByRoute.get(key) ?? new Set()
    fieldsByRoute.set(key, names)
    return names
  }
  // With OpenID and mail configured, every route is registered. A mail that cannot be sent is retried.
  const [provider, mailbox] = [await startTestOpenIdProvider(t), await createTestSmtpServer()]
  const instrument = (app: FastifyInstance) => {
    app.addHook('onRoute', route => void routes.push(route))
    app.server.prependListener('request', (request: IncomingMessage) => {
      Object.defineProperty(request, 'headers', { value: recordReads(request.headers, headers), writable: true })
    })
    app.addHook('preHandler', async request => {
      const names = fieldsReadBy(`${request.method} ${request.routeOptions.url}`)
      if (typeof request.query === 'object') request.query = recordReads(request.query as object, names)
      if (typeof request.body === 'object' && request.body) request.body = recordReads(request.body, names)
    })
  }
  const site = await startInProcessServerWithNewDb(t, instrument, { ...provider.env, ...mailbox.env })
  let targetCount = 0
  const measureTarget = async (
    target: string,
    prepare: (input: InputPattern) => Promise<() => Promise<TestResponse>>,
    randomInputCount = reduceCaseCountInQuickRun(8)
  ) => {
    targetCount += 1
    for (const input of [
      ...knownWorstCases,
      ...fc.sample(inputs, { seed: TEST_RANDOM_SEED + targetCount, numRuns: randomInputCount })
    ]) {
      const label = `${target}: ${JSON.stringify(input.runs)}`
      await measure(label, async () => {
        const send = await prepare(input)
        return async () => {
          const { status } = await send().catch(error => assert.fail(`${label}: ${error}`))
          assert.ok(status < 500, `${label} returned ${status}`)
        }
      })
    }
  }

  let member = await createSignedInClient(t, site)
  await member.addItem()
  const [item] = await member.items()
  const anonymous = new TestClient(t, site)
  const params: Record<string, string> = { list: 'first', item: String(item?.id), version: '1' }
  const guestLink = await createInvitationLinkViaForm(member, { guest: '1', role: 'writer' })
  const toPath = (url: string) =>
    url.replace('/p/:token', guestLink).replace(/:(\w+)/g, (_, name) => params[name] ?? '0'.repeat(64))
  const pageRoutes = routes.filter(({ url }) => !/^\/(api\/|static|listas\/:list)/.test(url))

  for (const { method, url, config } of pageRoutes) {
    const path = toPath(url)
    // An event stream never ends and takes no input.
    if (url.endsWith('/eventos')) continue
    if (method === 'GET') {
      await anonymous.get(path)
      await member.get(path)
      for (const [, name = ''] of url.matchAll(/:(\w+)/g)) {
        await measureTarget(`GET ${url} :${name}`, async input => {
          const value = expandPattern(input, HEADER_BYTES, encodeURIComponent)
          return () => member.get(toPath(url.replace(`:${name}`, value)))
        })
      }
      for (const name of [
        ...fieldsReadBy(`GET ${url}`),
        ...(url.endsWith('/callback') ? ['state', 'code', 'iss'] : [])
      ]) {
        await measureTarget(`GET ${url}?${name}`, async input => {
          const value = expandPattern(input, HEADER_BYTES, encodeURIComponent)
          return () => member.get(`${path}?${name}=${value}`)
        })
      }
    }
    if (method !== 'POST' || !config?.form) continue
    const { fields, hidden, repeated = [] } = config.form
    await anonymous.get('/login')
    const isPublic = !(await anonymous.post(path)).headers.location?.startsWith('/login?next')
    const names = new Set([
      ...Object.values(fields).map(({ name }) => name),
      ...hidden,
      ...repeated,
      ...fieldsReadBy(`POST ${url}`)
    ])
    const prepareField = (name: string, otherNames: string[]) => async (input: InputPattern) => {
      if (!isPublic && !member.cookies.has(SESSION_COOKIE_NAME)) member = await createSignedInClient(t, site)
      const sender = isPublic ? anonymous : member
      // The text of an import counts as a file and has its own limits: see test/unit/formats/parsers/limits.test.ts.
      if (config.hasFileUpload && name !== 'text') {
        const { type, body } = buildMultipartForm(
          { csrf_token: sender.csrf() ?? '', text: 'sal', [name]: expandPattern(input, BODY_BYTES, String) },
          []
        )
        return () => sender.send('POST', path, { headers: { 'content-type': type }, body })
      }
      const pairs = otherNames.map(other => `${other}=${encodeURIComponent(defaultFieldValue(other))}`)
      if (name !== 'csrf_token') pairs.push(`csrf_token=${encodeURIComponent(sender.csrf() ?? '')}`)
      const body = [...pairs, `${name}=${expandPattern(input, BODY_BYTES, escapeForm)}`].join('&')
      const headers = { 'content-type': 'application/x-www-form-urlencoded' }
      return () => sender.send('POST', path, { headers, body })
    }
    for (const name of names) {
      const otherNames = [...names].filter(other => other !== name && other !== 'csrf_token')
      await measureTarget(`POST ${url} ${name}`, prepareField(name, otherNames))
      // Another field can make a route ignore this one.
      if (otherNames.length > 0 && !config.hasFileUpload)
        await measureTarget(`POST ${url} ${name} alone`, prepareField(name, []), 1)
    }
  }

  const authorization = `Bearer ${await createTestApiToken(site, member.account.email, 'write')}`
  const document = (await (await fetch(`${site.url}/api/v1/openapi.json`)).json()) as OpenApiSpecForRequests
  const { sample, listPaths } = createSampleBodyGenerator(document)
  for (const [template, methods] of Object.entries(document.paths)) {
    const path = template.replace(/\{(\w+)\}/g, (_, name) => params[name] ?? '0'.repeat(64))
    for (const [method, { parameters = [], requestBody }] of Object.entries(methods)) {
      const send = (query: string, body?: string) => () =>
        sendTestRequest(`${site.url}${path}${query}`, {
          method: method.toUpperCase(),
          headers: {
            authorization,
            'if-match': '*',
            'idempotency-key': randomUUID(),
            ...(body !== undefined && { 'content-type': 'application/json' })
          },
          ...(body !== undefined && { body })
        })
      for (const { name } of parameters.filter(parameter => parameter.in === 'query')) {
        await measureTarget(`${method} ${template}?${name}`, async input =>
          send(`?${name}=${expandPattern(input, HEADER_BYTES, encodeURIComponent)}`)
        )
      }
      const schema = requestBody?.content['application/json']?.schema
      if (!schema) continue
      const body = sample(schema)
      for (const valuePath of listPaths(schema)) {
        await measureTarget(`${method} ${template} /${valuePath.join('/')}`, async input => {
          const value = JSON.parse(`"${expandPattern(input, BODY_BYTES, escapeJson)}"`)
          return send('', JSON.stringify(setAtPath(body, valuePath, value)))
        })
      }
    }
  }

  for (const name of headers) {
    if (CONNECTION_HEADERS.has(name)) continue
    for (const path of ['/carrinho/', '/login', '/api/v1/lists']) {
      await measureTarget(`${name} of GET ${path}`, async input => {
        // Use only characters that are valid in a header, one byte each.
        const sent = expandPattern(input, HEADER_BYTES, String).replace(/[^ -~]/g, '\u00a0')
        // `Forwarded` is read only if there is no `X-Forwarded-For`.
        const others = {
          ...(name === 'forwarded' && { 'x-forwarded-for': '' }),
          ...(name !== 'authorization' && { authorization })
        }
        return () => member.get(path, { ...others, [name]: sent })
      })
    }
  }
  return targetCount
}
