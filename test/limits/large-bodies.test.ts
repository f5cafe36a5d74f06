import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import net from 'node:net'
import { test } from 'node:test'
import {
  apiSite,
  type Client,
  defer,
  folderOfFiles,
  forEachEngine,
  itemIn,
  type Program,
  type Scope,
  visibleText,
  withItem
} from '../helper.ts'

const MEGABYTE = 1024 * 1024
const HUNDRED_MB = 100 * MEGABYTE

interface Sent {
  path: string
  headers: Record<string, string>
  /** Of the body, in the order in which they are sent. */
  parts?: Iterable<string | Buffer>
}

/** What is heard of the answer to a POST until it is whole. The connection is kept open, and `rest` goes on sending. */
async function answerTo(t: Scope, port: number, { path, headers, parts = [] }: Sent, isAll = false) {
  const socket = net.connect({ port, host: '127.0.0.1', allowHalfOpen: true })
  defer(t, () => socket.destroy())
  const lines = Object.entries({ host: `127.0.0.1:${port}`, ...headers }).map(
    ([name, value]) => `${name}: ${value}\r\n`
  )
  const heard: Buffer[] = []
  let isWhole = false
  const whole = new Promise<string>((resolve, reject) => {
    socket.once('error', reject)
    socket.on('data', chunk => {
      heard.push(chunk)
      const text = Buffer.concat(heard).toString()
      const [head = '', body = ''] = text.split(/\r\n\r\n([\s\S]*)/)
      const length = /^content-length: (\d+)/im.exec(head)?.[1]
      isWhole = length === undefined ? body.endsWith('0\r\n\r\n') : Buffer.byteLength(body) >= Number(length)
      if (isWhole) resolve(text)
    })
    socket.once('end', () => reject(new Error(`only heard: ${Buffer.concat(heard)}`)))
  })
  whole.catch(() => {})
  socket.write(`POST ${path} HTTP/1.1\r\n${lines.join('')}\r\n`)
  for (const part of parts) {
    if (isWhole && !isAll) break
    await new Promise<void>((resolve, reject) => socket.write(part, error => (error ? reject(error) : resolve())))
  }
  return whole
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

const ofPerson = ({ cookies }: Client, url: string, type: string, headers = {}) => ({
  'content-type': type,
  origin: url,
  accept: 'text/html',
  cookie: [...cookies].map(([name, value]) => `${name}=${value}`).join('; '),
  ...headers
})
const ofProgram = ({ token }: Program, type: string) => ({
  'content-type': type,
  authorization: `Bearer ${token}`,
  'idempotency-key': randomUUID()
})

forEachEngine(
  'a body that is too large',
  engine => {
    const { site, member } = apiSite(engine, undefined, { FILES_DIR: folderOfFiles(), FILES_MS: '60000' })

    /** A request to each kind of route that takes a body, and what its answer says. */
    async function requests(t: Scope): Promise<[Sent, RegExp][]> {
      const { url } = site.server
      const { client, page } = await withItem(t, site.server)
      const { program } = await member(t)
      const { id } = itemIn(await program.post('/lists/first/items', { name: 'Pão' }))
      const api = '/api/v1/lists/first/items'
      return [
        [{ path: page, headers: ofPerson(client, url, FILE_FORM) }, /A fotografia tem mais de 32 MB/],
        [{ path: '/carrinho/', headers: ofPerson(client, url, FORM) }, /passa o tamanho permitido/],
        [{ path: '/login', headers: ofPerson(client, url, FORM) }, /passa o tamanho permitido/],
        [
          {
            path: '/apagar_artigo',
            headers: ofPerson(client, url, 'application/json', { accept: 'application/json' })
          },
          /"error":"too_large"/
        ],
        [{ path: api, headers: ofProgram(program, 'application/json') }, /"code":"too_large"/],
        [{ path: `${api}/${id}/pictures`, headers: ofProgram(program, 'image/jpeg') }, /"code":"too_large"/]
      ]
    }

    test('is refused by its Content-Length, before any of it was sent', async t => {
      for (const [{ path, headers }, told] of await requests(t)) {
        const said = { ...headers, 'content-length': String(HUNDRED_MB) }
        const answer = await answerTo(t, site.server.port, { path, headers: said })
        assert.match(answer, /^HTTP\/1\.1 413 /, path)
        assert.match(answer, told)
      }
    })

    test('is refused once more than the limit came, where its length is not said', async t => {
      for (const [{ path, headers }, told] of await requests(t)) {
        const said = { ...headers, 'transfer-encoding': 'chunked' }
        const head =
          headers['content-type'] === FILE_FORM ? [`${FILE_HEAD.length.toString(16)}\r\n${FILE_HEAD}\r\n`] : []
        // The last chunk never comes.
        const parts = [...head, ...zeros(34 * MEGABYTE, true)]
        const answer = await answerTo(t, site.server.port, { path, headers: said, parts })
        assert.match(answer, /^HTTP\/1\.1 413 /, path)
        assert.match(answer, told)
      }
    })

    test('is refused where it comes a byte at a time, as each chunk costs far more memory than its byte', async t => {
      for (const [{ path, headers }] of await requests(t)) {
        const parts = [
          `${FILE_HEAD.length.toString(16)}\r\n${FILE_HEAD}\r\n`,
          '1\r\na\r\n'.repeat(400_000),
          '0\r\n\r\n'
        ]
        const sent = { path, headers: { ...headers, 'transfer-encoding': 'chunked' }, parts }
        assert.match(await answerTo(t, site.server.port, sent), /^HTTP\/1\.1 413 /, path)
      }
    })

    test('does not cost the answer whoever sends all of it first, also on a connection that closes then', async t => {
      for (const connection of ['keep-alive', 'close']) {
        for (const [{ path, headers }, told] of await requests(t)) {
          const said = { ...headers, connection, 'content-length': String(HUNDRED_MB) }
          const sent = { path, headers: said, parts: zeros(HUNDRED_MB) }
          assert.match(await answerTo(t, site.server.port, sent, true), told, path)
        }
      }
    })

    test('is refused at the field of a picture in the language of who sent it', async t => {
      const { client, page } = await withItem(t, site.server)
      for (const [language, told] of [
        ['pt', 'A fotografia tem mais de 32 MB. Escolha uma mais pequena.'],
        ['en', 'The picture is larger than 32 MB. Choose a smaller one.'],
        ['es', 'La foto tiene más de 32 MB. Elige una más pequeña.']
      ] as const) {
        const headers = ofPerson(client, site.server.url, FILE_FORM, {
          'accept-language': language,
          'content-length': String(HUNDRED_MB)
        })
        const answer = await answerTo(t, site.server.port, { path: page, headers })
        assert.ok(visibleText(answer).includes(told), visibleText(answer))
        assert.match(answer, /aria-invalid="true"/)
      }
    })
  },
  ['sqlite']
)
