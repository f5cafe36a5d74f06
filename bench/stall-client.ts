import { randomUUID } from 'node:crypto'
import { createTestApiToken } from '../test/helper/api.ts'
import { buildTodo, toBasicAuthorization } from '../test/helper/caldav.ts'
import { BenchHttpClient } from './visitor.ts'

export type StallClient = Awaited<ReturnType<typeof createStallClient>>

/** @throws Error unless the status is a success or one of `refusals` */
async function readBody(response: Response, refusals: number[] = []): Promise<Buffer> {
  const body = Buffer.from(await response.arrayBuffer())
  if (response.ok || refusals.includes(response.status)) return body
  throw new Error(`${response.url} returned ${response.status}: ${body.subarray(0, 600)}`)
}

/** Signs up an account. Unlike the tests' client, this one validates no response, which would count as a delay. */
export async function createStallClient(url: string, env: Record<string, string>) {
  const email = `${randomUUID()}@example.org`
  const visitor = await new BenchHttpClient(url).signUp(email)
  const token = await createTestApiToken({ database: { env } }, email, 'write')
  const authorization = `Bearer ${token}`

  const get = async (path: string) => readBody(await fetch(`${url}/api/v1${path}`, { headers: { authorization } }))
  const getJson = async (path: string) => JSON.parse(String(await get(path)))

  async function post(path: string, content?: object | string, refusals?: number[]): Promise<Buffer> {
    const isFile = typeof content === 'string' || Buffer.isBuffer(content)
    const headers = new Headers({ authorization, 'idempotency-key': randomUUID() })
    if (content) headers.set('content-type', isFile ? 'application/octet-stream' : 'application/json')
    const body = isFile ? Buffer.from(content) : JSON.stringify(content)
    return readBody(await fetch(`${url}/api/v1${path}`, { method: 'POST', headers, body }), refusals)
  }

  async function sendDav(method: string, path: string, body: string): Promise<Buffer> {
    const type = method === 'PUT' ? 'text/calendar' : 'application/xml'
    const headers = { authorization: toBasicAuthorization(email, token), 'content-type': type }
    return readBody(await fetch(`${url}/dav/${path}`, { method, headers, body }))
  }

  return {
    get,
    post,
    createList: async (): Promise<string> => JSON.parse(String(await post('/lists', { name: 'Home' }))).id,
    getVersion: async (list: string): Promise<number> => (await getJson(`/lists/${list}`)).version,
    getItemIds: async (list: string, limit: number): Promise<string[]> =>
      (await getJson(`/lists/${list}/items?limit=${limit}`)).items.map(({ id }: { id: string }) => id),

    report: (list: string, body: string): Promise<Buffer> => sendDav('REPORT', `${list}/`, body),
    putTodo: (list: string, uid: string, ...lines: string[]): Promise<Buffer> =>
      sendDav('PUT', `${list}/${uid}.ics`, buildTodo(uid, ...lines)),

    getPage: async (path: string, accept = 'text/html'): Promise<Buffer> =>
      readBody(await fetch(url + path, { headers: { cookie: visitor.cookie, accept } })),

    async postForm(path: string, fields: Record<string, string> = {}): Promise<Buffer> {
      const body = new URLSearchParams({ csrf_token: visitor.csrfToken, operation: randomUUID(), ...fields })
      const headers = { cookie: visitor.cookie, accept: 'application/json' }
      return readBody(await fetch(url + path, { method: 'POST', headers, body }))
    },

    async previewOnPage(file: Buffer): Promise<void> {
      const body = new FormData()
      body.set('csrf_token', visitor.csrfToken)
      body.set('file', new Blob([Buffer.from(file)]), 'list')
      const headers = { cookie: visitor.cookie }
      await readBody(await fetch(`${url}/listas/importar`, { method: 'POST', headers, body }), [400])
    }
  }
}
