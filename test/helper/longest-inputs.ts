import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { FastifyInstance, RouteOptions } from 'fastify'
import {
  Client,
  cases,
  formWith,
  type Reply,
  request,
  type Scope,
  sessionCookie,
  signedIn,
  tokenFor
} from '../helper.ts'
import { type Path, type RequestDocument, readingOf } from './api-bodies.ts'
import { fc } from './fast-check.ts'
import { serveHere } from './in-process.ts'
import { invite } from './invitations.ts'
import { newMailbox } from './mailbox.ts'
import { startOpenIdProvider } from './openid.ts'
import { seed } from './seed.ts'

/** What a body and the headers of a request may have, with some room for the rest of them. */
const BODY_BYTES = 62_000
const HEADER_BYTES = 28_000

/** What patterns stumble over: ends that are not there, and what may be read in several ways. */
const CHARACTERS = Array.from('  \t\n\nab1½.,:;@#"()[]~*-x×/>%=✓🗹\u0301\u0316\u200d\u200f\u00ad\ufeff\u3000')
const run = fc.tuple(fc.constantFrom(...CHARACTERS), fc.constantFrom(1, 1, 2, 30, 1900, 100_000))
/** Begins with one text, and then has these characters again and again, each so many times. */
interface Input {
  before: string
  runs: [character: string, times: number][]
}
const inputs: fc.Arbitrary<Input> = fc.record({
  before: fc.constantFrom('', 'a', '1 ', 'a @'),
  runs: fc.array(run, { minLength: 1, maxLength: 3 })
})
const known: Input[] = [
  {
    before: 'a',
    runs: [
      [' ', 30],
      ['✓', 1]
    ]
  },
  { before: 'a', runs: [[' ', 100_000]] },
  { before: 'a', runs: [['\u200f', 100_000]] },
  { before: 'a', runs: [['\\"', 100_000]] },
  {
    before: 'a',
    runs: [
      ['\u0301', 7500],
      ['\u0316', 7500]
    ]
  }
]

/** So many bytes of it once it is escaped, with a letter behind. */
function fill({ before, runs }: Input, bytes: number, encode: (it: string) => string): string {
  let room = bytes - Buffer.byteLength(encode(before)) - 1
  let filled = before
  while (room > 0) {
    for (const [character, times] of runs) {
      const size = Buffer.byteLength(encode(character))
      const fitting = Math.max(0, Math.min(times, Math.floor(room / size)))
      filled += character.repeat(fitting)
      room -= fitting === times ? fitting * size : Number.POSITIVE_INFINITY
    }
  }
  return encode(`${filled}b`)
}

/** Notes which names are asked for. */
const watched = <T extends object>(it: T, names: Set<string>): T =>
  new Proxy(it, {
    get(of, name, self) {
      if (typeof name === 'string') names.add(name)
      return Reflect.get(of, name, self)
    }
  })

/** A request with another one of these is none, or another. */
const OF_THE_CONNECTION = new Set(['connection', 'content-length', 'transfer-encoding', 'expect', 'upgrade'])

const escapeJson = (value: string) => JSON.stringify(value).slice(1, -1)
const escapeForm = (value: string) => value.replace(/[%&+=]/g, encodeURIComponent)

const put = (body: unknown, [name, ...rest]: Path, value: unknown): unknown => {
  if (name === undefined) return value
  if (typeof name === 'number') return [put(Array.isArray(body) ? body[0] : undefined, rest, value)]
  const fields = (typeof body === 'object' ? body : {}) as Record<string, unknown>
  return { ...fields, [name]: put(fields[name], rest, value) }
}

const ordinary = (name: string): string =>
  name === 'scope'
    ? 'read'
    : /email/.test(name)
      ? 'ana@example.org'
      : /password/.test(name)
        ? 'uma palavra-passe certa'
        : '1'

/** Prepares a request, for example by signing in, and returns the function that sends it. It can be called repeatedly. */
export type PrepareRequest = () => Promise<() => Promise<void>>

/**
 * Starts a server in this process, and calls `measure` for each worst-case input in each field, parameter and header.
 * Sending a request throws if the server fails on it. Returns the number of fields, parameters and headers.
 */
export async function forEachLongestInput(
  t: Scope,
  measure: (label: string, prepare: PrepareRequest) => Promise<void>
): Promise<number> {
  const routes: RouteOptions[] = []
  const headers = new Set<string>()
  const asked = new Map<string, Set<string>>()
  const askedBy = (key: string): Set<string> => {
    const names = asked.get(key) ?? new Set()
    asked.set(key, names)
    return names
  }
  // With them all routes are there. A mail that could not be sent is tried again.
  const [provider, mailbox] = [await startOpenIdProvider(t), await newMailbox()]
  const watch = (app: FastifyInstance) => {
    app.addHook('onRoute', route => void routes.push(route))
    app.server.prependListener('request', (request: IncomingMessage) => {
      Object.defineProperty(request, 'headers', { value: watched(request.headers, headers), writable: true })
    })
    app.addHook('preHandler', async request => {
      const names = askedBy(`${request.method} ${request.routeOptions.url}`)
      if (typeof request.query === 'object') request.query = watched(request.query as object, names)
      if (typeof request.body === 'object' && request.body) request.body = watched(request.body, names)
    })
  }
  const site = await serveHere(t, watch, { ...provider.env, ...mailbox.env })
  let number = 0
  const attack = async (what: string, prepare: (input: Input) => Promise<() => Promise<Reply>>) => {
    number += 1
    for (const input of [...known, ...fc.sample(inputs, { seed: seed + number, numRuns: cases(8) })]) {
      const label = `${what}: ${JSON.stringify(input.runs)}`
      await measure(label, async () => {
        const send = await prepare(input)
        return async () => {
          const { status } = await send().catch(error => assert.fail(`${label}: ${error}`))
          assert.ok(status < 500, `${label} returned ${status}`)
        }
      })
    }
  }

  let member = await signedIn(t, site)
  await member.addItem()
  const [item] = await member.items()
  const visitor = new Client(t, site)
  const params: Record<string, string> = { list: 'first', item: String(item?.id), version: '1' }
  const guestLink = await invite(member, { guest: '1', role: 'writer' })
  const pathOf = (url: string) =>
    url.replace('/p/:token', guestLink).replace(/:(\w+)/g, (_, name) => params[name] ?? '0'.repeat(64))
  const ofPeople = routes.filter(({ url }) => !/^\/(api\/|static|listas\/:list)/.test(url))

  for (const { method, url, config } of ofPeople) {
    const path = pathOf(url)
    // A stream has no end, and nothing to fill in.
    if (url === '/eventos') continue
    if (method === 'GET') {
      await visitor.get(path)
      await member.get(path)
      for (const [, name = ''] of url.matchAll(/:(\w+)/g)) {
        await attack(`GET ${url} :${name}`, async input => {
          const value = fill(input, HEADER_BYTES, encodeURIComponent)
          return () => member.get(pathOf(url.replace(`:${name}`, value)))
        })
      }
      for (const name of [...askedBy(`GET ${url}`), ...(url.endsWith('/callback') ? ['state', 'code', 'iss'] : [])]) {
        await attack(`GET ${url}?${name}`, async input => {
          const value = fill(input, HEADER_BYTES, encodeURIComponent)
          return () => member.get(`${path}?${name}=${value}`)
        })
      }
    }
    if (method !== 'POST' || !config?.form) continue
    const { fields, hidden, repeated = [] } = config.form
    await visitor.get('/login')
    const isOpen = !(await visitor.post(path)).headers.location?.startsWith('/login?next')
    const names = new Set([
      ...Object.values(fields).map(({ name }) => name),
      ...hidden,
      ...repeated,
      ...askedBy(`POST ${url}`)
    ])
    for (const name of names) {
      await attack(`POST ${url} ${name}`, async input => {
        if (!isOpen && !member.cookies.has(sessionCookie)) member = await signedIn(t, site)
        const sender = isOpen ? visitor : member
        // The text of an import is a file, with limits of its own: test/unit/formats/limits.test.ts.
        if (config.holdsFile && name !== 'text') {
          const { type, body } = formWith(
            { csrf_token: sender.csrf() ?? '', text: 'sal', [name]: fill(input, BODY_BYTES, String) },
            []
          )
          return () => sender.send('POST', path, { headers: { 'content-type': type }, body })
        }
        const others = [...names].filter(other => other !== name && other !== 'csrf_token')
        const pairs = others.map(other => `${other}=${encodeURIComponent(ordinary(other))}`)
        if (name !== 'csrf_token') pairs.push(`csrf_token=${encodeURIComponent(sender.csrf() ?? '')}`)
        const body = [...pairs, `${name}=${fill(input, BODY_BYTES, escapeForm)}`].join('&')
        const headers = { 'content-type': 'application/x-www-form-urlencoded' }
        return () => sender.send('POST', path, { headers, body })
      })
    }
  }

  const authorization = `Bearer ${await tokenFor(site, member.account.email, 'write')}`
  const document = (await (await fetch(`${site.url}/api/v1/openapi.json`)).json()) as RequestDocument
  const { sample, places } = readingOf(document)
  for (const [template, methods] of Object.entries(document.paths)) {
    const path = template.replace(/\{(\w+)\}/g, (_, name) => params[name] ?? '0'.repeat(64))
    for (const [method, { parameters = [], requestBody }] of Object.entries(methods)) {
      const send = (query: string, body?: string) => () =>
        request(`${site.url}${path}${query}`, {
          method: method.toUpperCase(),
          headers: {
            authorization,
            'if-match': '*',
            'idempotency-key': randomUUID(),
            ...(body !== undefined && { 'content-type': 'application/json' })
          },
          ...(body !== undefined && { body })
        })
      for (const { name } of parameters.filter(it => it.in === 'query')) {
        await attack(`${method} ${template}?${name}`, async input =>
          send(`?${name}=${fill(input, HEADER_BYTES, encodeURIComponent)}`)
        )
      }
      const schema = requestBody?.content['application/json']?.schema
      if (!schema) continue
      const body = sample(schema)
      for (const place of places(schema)) {
        await attack(`${method} ${template} /${place.join('/')}`, async input => {
          const value = JSON.parse(`"${fill(input, BODY_BYTES, escapeJson)}"`)
          return send('', JSON.stringify(put(body, place, value)))
        })
      }
    }
  }

  for (const name of headers) {
    if (OF_THE_CONNECTION.has(name)) continue
    for (const path of ['/carrinho/', '/login', '/api/v1/lists']) {
      await attack(`${name} of GET ${path}`, async input => {
        // What a header may hold, a byte a character.
        const sent = fill(input, HEADER_BYTES, String).replace(/[^ -~]/g, '\u00a0')
        // `Forwarded` is read only where there is none of the other kind.
        const others = {
          ...(name === 'forwarded' && { 'x-forwarded-for': '' }),
          ...(name !== 'authorization' && { authorization })
        }
        return () => member.get(path, { ...others, [name]: sent })
      })
    }
  }
  return number
}
