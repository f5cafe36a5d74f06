import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import net from 'node:net'
import { test } from 'node:test'
import {
  createTestUser,
  extractVisibleText,
  forEachEngine,
  parseItemResponse,
  registerTestCleanup,
  setUpSuiteSite,
  signUpUserForPictureTest,
  type TestApi,
  type TestCleanupScope,
  type TestClient
} from '../helper.ts'

const MEGABYTE = 1024 * 1024
const HUNDRED_MB = 100 * MEGABYTE

interface RawRequest {
  path: string
  headers: Record<string, string>
  /** The parts of the body, in sending order. */
  parts?: Iterable<string | Buffer>
}

/**
 * Sends a raw POST and returns the complete response. Sending stops once the response is complete, unless
 * `sendsWholeBody` is set. The connection stays open.
 */
async function postRaw(
  t: TestCleanupScope,
  port: number,
  { path, headers, parts = [] }: RawRequest,
  sendsWholeBody = false
) {
  const socket = net.connect({ port, host: '127.0.0.1', allowHalfOpen: true })
  registerTestCleanup(t, () => socket.destroy())
  const lines = Object.entries({ host: `127.0.0.1:${port}`, ...headers }).map(
    ([name, value]) => `${name}: ${value}\r\n`
  )
  const received: Buffer[] = []
  let isComplete = false
  const completeResponse = new Promise<string>((resolve, reject) => {
    socket.once('error', reject)
    socket.on('data', chunk => {
      received.push(chunk)
      const text = Buffer.concat(received).toString()
      const [head = '', body = ''] = text.split(/\r\n\r\n([\s\S]*)/)
      const length = /^content-length: (\d+)/im.exec(head)?.[1]
      isComplete = length === undefined ? body.endsWith('0\r\n\r\n') : Buffer.byteLength(body) >= Number(length)
      if (isComplete) resolve(text)
    })
    socket.once('end', () => reject(new Error(`incomplete response: ${Buffer.concat(received)}`)))
  })
  completeResponse.catch(() => {})
  socket.write(`POST ${path} HTTP/1.1\r\n${lines.join('')}\r\n`)
  for (const part of parts) {
    if (isComplete && !sendsWholeBody) break
    await new Promise<void>((resolve, reject) => socket.write(part, error => (error ? reject(error) : resolve())))
  }
  return completeResponse
}

function* zeros(bytes: number, isChunked = false) {
  const part = Buffer.alloc(MEGABYTE)
  for (let sent = 0; sent < bytes; sent += part.length) {
    yield isChunked ? Buffer.concat([Buffer.from(`${part.length.toString(16)}\r\n`), part, Buffer.from('\r\n')]) : part
  }
}

const FORM = 'application/x-www-form-urlencoded'
const FILE_FORM = 'multipart/form-data; boundary=x'
const FILE_HEAD = '--x\r\ncontent-disposition: form-data; name="fotografia"; filename="a.jpg"\r\n\r\n'

const browserHeaders = ({ cookies }: TestClient, url: string, type: string, headers = {}) => ({
  'content-type': type,
  origin: url,
  accept: 'text/html',
  cookie: [...cookies].map(([name, value]) => `${name}=${value}`).join('; '),
  ...headers
})
const apiHeaders = ({ token }: TestApi, type: string) => ({
  'content-type': type,
  authorization: `Bearer ${token}`,
  'idempotency-key': randomUUID()
})

forEachEngine(
  'a body that is too large',
  engine => {
    const site = setUpSuiteSite(engine, { pictures: true })

    /** Returns a request for each kind of route that accepts a body, with the expected error message. */
    async function buildRequests(t: TestCleanupScope): Promise<[RawRequest, RegExp][]> {
      const { url } = site.server
      const { client, page } = await signUpUserForPictureTest(t, site.server)
      const { api } = await createTestUser(t, site)
      const { id } = parseItemResponse(await api.post('/lists/first/items', { name: 'Pão' }))
      const apiPath = '/api/v1/lists/first/items'
      return [
        [{ path: page, headers: browserHeaders(client, url, FILE_FORM) }, /A fotografia tem mais de 32 MB/],
        [{ path: '/carrinho/', headers: browserHeaders(client, url, FORM) }, /passa o tamanho permitido/],
        [{ path: '/login', headers: browserHeaders(client, url, FORM) }, /passa o tamanho permitido/],
        [
          {
            path: '/apagar_artigo',
            headers: browserHeaders(client, url, 'application/json', { accept: 'application/json' })
          },
          /"error":"too_large"/
        ],
        [{ path: apiPath, headers: apiHeaders(api, 'application/json') }, /"code":"too_large"/],
        [{ path: `${apiPath}/${id}/pictures`, headers: apiHeaders(api, 'image/jpeg') }, /"code":"too_large"/]
      ]
    }

    test('is rejected by its Content-Length before any of it is sent', async t => {
      for (const [{ path, headers }, message] of await buildRequests(t)) {
        const requestHeaders = { ...headers, 'content-length': String(HUNDRED_MB) }
        const response = await postRaw(t, site.server.port, { path, headers: requestHeaders })
        assert.match(response, /^HTTP\/1\.1 413 /, path)
        assert.match(response, message)
      }
    })

    test('is rejected once a chunked body exceeds the limit', async t => {
      for (const [{ path, headers }, message] of await buildRequests(t)) {
        const requestHeaders = { ...headers, 'transfer-encoding': 'chunked' }
        const head =
          headers['content-type'] === FILE_FORM ? [`${FILE_HEAD.length.toString(16)}\r\n${FILE_HEAD}\r\n`] : []
        // The final chunk is never sent.
        const parts = [...head, ...zeros(34 * MEGABYTE, true)]
        const response = await postRaw(t, site.server.port, { path, headers: requestHeaders, parts })
        assert.match(response, /^HTTP\/1\.1 413 /, path)
        assert.match(response, message)
      }
    })

    test('is rejected when sent in one-byte chunks, which cost far more memory than their size', async t => {
      for (const [{ path, headers }] of await buildRequests(t)) {
        const parts = [
          `${FILE_HEAD.length.toString(16)}\r\n${FILE_HEAD}\r\n`,
          '1\r\na\r\n'.repeat(400_000),
          '0\r\n\r\n'
        ]
        const rawRequest = { path, headers: { ...headers, 'transfer-encoding': 'chunked' }, parts }
        assert.match(await postRaw(t, site.server.port, rawRequest), /^HTTP\/1\.1 413 /, path)
      }
    })

    test('still gets its error response if the client sends the whole body first, even with Connection: close', async t => {
      for (const connection of ['keep-alive', 'close']) {
        for (const [{ path, headers }, message] of await buildRequests(t)) {
          const requestHeaders = { ...headers, connection, 'content-length': String(HUNDRED_MB) }
          const rawRequest = { path, headers: requestHeaders, parts: zeros(HUNDRED_MB) }
          assert.match(await postRaw(t, site.server.port, rawRequest, true), message, path)
        }
      }
    })

    test("is reported as an error on the picture field, in the user's language", async t => {
      const { client, page } = await signUpUserForPictureTest(t, site.server)
      for (const [language, message] of [
        ['pt', 'A fotografia tem mais de 32 MB. Escolha uma mais pequena.'],
        ['en', 'The picture is larger than 32 MB. Choose a smaller one.'],
        ['es', 'La foto tiene más de 32 MB. Elige una más pequeña.']
      ] as const) {
        const headers = browserHeaders(client, site.server.url, FILE_FORM, {
          'accept-language': language,
          'content-length': String(HUNDRED_MB)
        })
        const response = await postRaw(t, site.server.port, { path: page, headers })
        assert.ok(extractVisibleText(response).includes(message), extractVisibleText(response))
        assert.match(response, /aria-invalid="true"/)
      }
    })
  },
  { only: ['sqlite'] }
)
