import assert from 'node:assert/strict'
import net from 'node:net'
import { describe, test } from 'node:test'
import { eventually, setUpSuiteSite, TIMEOUTS } from '../helper.ts'

interface RawResponse {
  status: number
  headers: Map<string, string>
  text: string
}

/** Sends exactly these bytes, reads until the server closes the connection, and parses the first response. */
function sendRaw(port: number, bytes: string): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = []
    const socket = net.connect(port, '127.0.0.1', () => socket.write(Buffer.from(bytes, 'latin1')))
    socket.setTimeout(TIMEOUTS.response, () => socket.destroy(new Error('no response')))
    socket.on('data', chunk => chunks.push(chunk))
    socket.once('error', reject)
    socket.once('close', () => {
      const raw = Buffer.concat(chunks).toString()
      const [head = '', text = ''] = raw.split(/\r\n\r\n([\s\S]*)/)
      const [statusLine = '', ...lines] = head.split('\r\n')
      const headers = new Map(lines.map(line => [line.replace(/:.*/, '').toLowerCase(), line.replace(/^[^:]*: ?/, '')]))
      resolve({ status: Number(/^HTTP\/1\.1 (\d{3})/.exec(statusLine)?.[1]), headers, text })
    })
  })
}

describe('malformed request targets', () => {
  const site = setUpSuiteSite('sqlite')
  const send = (line: string, ...headers: string[]) =>
    sendRaw(
      site.server.port,
      `${[line, ...(headers.some(name => /^host:/i.test(name)) ? [] : ['Host: here']), ...headers, 'Connection: close'].join('\r\n')}\r\n\r\n`
    )
  const hasAppHeaders = ({ headers }: RawResponse) =>
    headers.get('x-served-by') === site.server.name && headers.get('x-content-type-options') === 'nosniff'

  test('invalid percent-encoding gets 400, as a page, as JSON or as problem details', async () => {
    for (const target of ['/%', '/%zz', '/listas/%c3']) {
      for (const method of ['GET', 'HEAD', 'POST', 'DELETE']) {
        const response = await send(`${method} ${target} HTTP/1.1`, 'Accept: text/html', 'Accept-Language: es')
        assert.equal(response.status, 400, `${method} ${JSON.stringify(target)}`)
        assert.ok(hasAppHeaders(response), target)
        assert.equal(response.headers.get('set-cookie'), undefined)
        if (method === 'GET') assert.match(response.text, /<html lang="es/, target)
      }
    }
    const asJson = await send('GET /% HTTP/1.1', 'Accept: application/json')
    assert.equal((JSON.parse(asJson.text) as { error: string }).error, 'bad_request')
    const problem = await send('GET /api/v1/lists/% HTTP/1.1')
    assert.match(problem.headers.get('content-type') ?? '', /^application\/problem\+json/)
    assert.equal((JSON.parse(problem.text) as { status: number }).status, 400)
  })

  test('an invalid URL is logged', async () => {
    await send('GET /%log HTTP/1.1')
    await eventually(() => assert.ok(site.server.logs.some(line => line.includes('rejected malformed URL'))))
  })

  test('a path with two leading slashes gets 404, and no link or redirect to another host', async () => {
    for (const target of [
      '//x',
      '//evil.example/',
      '//evil.example/%2e%2e',
      '///',
      '//carrinho/',
      '/\\evil.example',
      '//login'
    ]) {
      const response = await send(`GET ${target} HTTP/1.1`, 'Accept: text/html')
      assert.equal(response.status, 404, target)
      assert.equal(response.headers.get('location'), undefined, target)
      assert.doesNotMatch(response.text, /(?:href|action|value)="(?:\/\/|\/\\)/, target)
    }
  })

  test('an HTTP/2 preface or a lower-case method gets 400', async () => {
    for (const bytes of ['PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', 'get / HTTP/1.1\r\nHost: here\r\n\r\n']) {
      const response = await sendRaw(site.server.port, bytes)
      assert.equal(response.status, 400, bytes)
      assert.ok(hasAppHeaders(response), bytes)
    }
  })
})
