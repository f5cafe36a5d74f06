import assert from 'node:assert/strict'
import { connect } from 'node:net'
import { describe, type TestContext, test } from 'node:test'
import { createSignedInClient, eventually, sendTestRequest, setUpSuiteSite, type TestClient } from '../helper.ts'

describe('GET /eventos', () => {
  const site = setUpSuiteSite('sqlite')

  /** Pipelines these requests on one connection, and collects the responses. */
  const sendPipelined = async (t: TestContext, client: TestClient, ...lines: string[]) => {
    const cookie = [...client.cookies].map(pair => pair.join('=')).join('; ')
    const socket = connect(site.server.port, '127.0.0.1').on('error', () => {})
    t.after(() => socket.destroy())
    const connection = { socket, text: '' }
    socket.on('data', chunk => {
      connection.text += chunk
    })
    socket.write(lines.map(line => `${line} HTTP/1.1\r\nhost: localhost\r\ncookie: ${cookie}\r\n\r\n`).join(''))
    await eventually(() => assert.match(connection.text, /^HTTP\/1.1 200/))
    return connection
  }

  test('HEAD returns the headers and leaves the connection usable', async t => {
    const connection = await sendPipelined(
      t,
      await createSignedInClient(t, site.server),
      'HEAD /eventos',
      'GET /whoami'
    )
    await eventually(() => assert.match(connection.text, /text\/event-stream.*uptimeSeconds/s))
  })

  test('closes the oldest stream beyond twenty, even after a client left before its stream began', async t => {
    const ana = await createSignedInClient(t, site.server)
    const abandoned = await sendPipelined(t, ana, 'GET /eventos', 'GET /eventos')
    await eventually(() => assert.match(abandoned.text, /event: ready/))
    abandoned.socket.destroy()

    const oldest = await sendPipelined(t, ana, 'GET /eventos')
    let newest = oldest
    for (let n = 0; n < 20; n++) newest = await sendPipelined(t, ana, 'GET /eventos')
    // A second write to a response that has ended would end the process.
    await eventually(() => assert.match(newest.text, /event: alive/))
    await eventually(() => assert.match(newest.text, /event: alive.*event: alive/s))
    assert.equal((await sendTestRequest(`${site.server.url}/health/live`)).status, 200)
    assert.ok(oldest.socket.readableEnded)
  })
})
