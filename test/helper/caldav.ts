// A small CalDAV client. It shares no code with the server, and fails on XML that is not well-formed.

import assert from 'node:assert/strict'
import sax from 'sax'
import type { TestList } from './lists.ts'
import { sendTestRequest, type TestResponse } from './requests.ts'

export const toBasicAuthorization = (user: string, password = ''): string =>
  `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`

/** Builds a request's body, in which `D:` is WebDAV and `C:` is CalDAV. */
export const buildDavXml = (root: string, content: string): string =>
  `<?xml version="1.0"?><${root} xmlns:D="DAV:" xmlns:C="urn:ietf:params:xml:ns:caldav">${content}</${root}>`

export const buildCalendar = (...lines: string[]): string =>
  ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:test', ...lines, 'END:VCALENDAR', ''].join('\r\n')

export const buildTodo = (uid: string, ...lines: string[]): string =>
  buildCalendar('BEGIN:VTODO', `UID:${uid}`, 'DTSTAMP:20270101T100000Z', ...lines, 'END:VTODO')

const unfold = (data: string) => data.replaceAll('\r\n ', '')

export const readTodoProperty = (data: string, name: string): string | undefined =>
  new RegExp(`^${name}(?:;[^:]*)?:(.*)$`, 'm')
    .exec(unfold(data))?.[1]
    ?.replace(/\\(.)/g, (_, escaped) => (escaped === 'n' ? '\n' : escaped))

/** Sets properties of a to-do, and removes those whose value is null. */
export const withTodoProperties = (data: string, properties: Record<string, string | null>): string =>
  Object.entries(properties).reduce(
    (text, [name, value]) =>
      text
        .replace(new RegExp(`^${name}[;:].*\r\n`, 'm'), '')
        .replace('BEGIN:VTODO\r\n', start =>
          value === null ? start : `${start}${name}:${value.replace(/[\\;,]/g, '\\$&').replaceAll('\n', '\\n')}\r\n`
        ),
    unfold(data)
  )

/** The text of a response's elements, by local name. Of elements with one name, the first counts. */
export type DavResponse = { href: string } & Record<string, string | undefined>

export function parseMultistatus({ status, text }: TestResponse): { responses: DavResponse[]; syncToken: string } {
  assert.equal(status, 207, text)
  const parser = sax.parser(true, { xmlns: true })
  const result = { responses: [] as DavResponse[], syncToken: '' }
  const open: { local: string; text: string }[] = []
  parser.onerror = error => assert.fail(error)
  parser.onopentag = tag => {
    const { local } = tag as sax.QualifiedTag
    if (local === 'response') result.responses.push({} as DavResponse)
    open.push({ local, text: '' })
  }
  parser.ontext = content => {
    for (const element of open.slice(1)) element.text += content
  }
  parser.onclosetag = () => {
    const element = open.pop() ?? assert.fail()
    if (open.length > 1) (result.responses.at(-1) as DavResponse)[element.local] ??= element.text
    else if (element.local === 'sync-token') result.syncToken = element.text
  }
  parser.write(text).close()
  return result
}

export function assertDavError(response: TestResponse, status: number, condition: string): void {
  assert.equal(response.status, status, response.text)
  assert.match(response.text, new RegExp(`<d:error [^>]*><\\w:${condition}[/>]`))
}

export interface CachedTodo {
  href: string
  etag: string
  data: string
}

export const DAV_DATA_PROPERTIES = '<D:prop><D:getetag/><C:calendar-data/></D:prop>'

/** An app that one user has connected to one list. */
export class TestTaskApp {
  /** The to-dos as of the last `sync`, by their path. */
  readonly cache = new Map<string, CachedTodo>()
  readonly path: string
  syncToken = ''
  url: string
  authorization: string

  constructor({ user, id }: Pick<TestList, 'user' | 'id'>, token = user.api.token) {
    this.url = user.url
    this.path = `/dav/${id}/`
    this.authorization = toBasicAuthorization(user.account.email, token)
  }

  /** @param path absolute, or relative to the list */
  send(
    method: string,
    path = '',
    body: string | Buffer = '',
    headers: Record<string, string> = {}
  ): Promise<TestResponse> {
    const type = body.length > 0 && { 'content-type': method === 'PUT' ? 'text/calendar' : 'application/xml' }
    return sendTestRequest(this.url + (path.startsWith('/') ? path : this.path + path), {
      method,
      body,
      headers: {
        authorization: this.authorization,
        'content-length': String(Buffer.byteLength(body)),
        ...type,
        ...headers
      }
    })
  }

  async get(href: string): Promise<CachedTodo> {
    const { status, headers, text } = await this.send('GET', href)
    assert.equal(status, 200, text)
    return { href, etag: headers.etag as string, data: text }
  }

  /** Creates a to-do, and reads it back. */
  async create(uid: string, ...lines: string[]): Promise<CachedTodo> {
    const href = `${this.path}${encodeURIComponent(uid)}.ics`
    const { status, text } = await this.send('PUT', href, buildTodo(uid, ...lines), { 'if-none-match': '*' })
    assert.equal(status, 201, text)
    return this.get(href)
  }

  /** Writes a cached to-do with other properties, by default without a precondition, and reads it back. */
  async update(
    { href, data }: CachedTodo,
    properties: Record<string, string | null>,
    headers = {}
  ): Promise<CachedTodo> {
    const { status, text } = await this.send('PUT', href, withTodoProperties(data, properties), headers)
    assert.equal(status, 204, text)
    return this.get(href)
  }

  requestSync(token = this.syncToken, more = ''): Promise<TestResponse> {
    const content = `<D:sync-token>${token}</D:sync-token><D:sync-level>1</D:sync-level>${more}${DAV_DATA_PROPERTIES}`
    return this.send('REPORT', '', buildDavXml('D:sync-collection', content))
  }

  /** Follows the sync token, and returns what the server reported. */
  async sync(): Promise<DavResponse[]> {
    const { responses, syncToken } = parseMultistatus(await this.requestSync())
    assert.equal(new Set(responses.map(({ href }) => href)).size, responses.length, 'a path was reported twice')
    for (const { href, getetag: etag, 'calendar-data': data } of responses) {
      if (etag && data) this.cache.set(href, { href, etag, data })
      else this.cache.delete(href)
    }
    this.syncToken = syncToken
    return responses
  }

  async syncSummaries(): Promise<(string | undefined)[]> {
    await this.sync()
    return [...this.cache.values()].map(({ data }) => readTodoProperty(data, 'SUMMARY')).sort()
  }

  /** Syncs, and returns the to-do with this summary. */
  async find(summary: string): Promise<CachedTodo> {
    const summaries = await this.syncSummaries()
    const found = [...this.cache.values()].find(({ data }) => readTodoProperty(data, 'SUMMARY') === summary)
    return found ?? assert.fail(`${summary} is not among ${summaries}`)
  }
}
