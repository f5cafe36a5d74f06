import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { describe, type TestContext, test } from 'node:test'
import { createHintCodec, MAX_HINT_BYTES, MAX_HINT_TOPICS } from '../../../src/cluster/hints/codec.ts'
import { createHintSender } from '../../../src/cluster/hints/sender.ts'
import type { Peer } from '../../../src/cluster/server-state.ts'
import { eventually, reserveFreePort } from '../../helper.ts'

/** Starts a peer that records the hints it gets. Without a status, it leaves the response to the test. */
async function startPeer(t: TestContext, status?: number) {
  const hints: { body: string; topics: string[]; response: ServerResponse }[] = []
  const server = createServer(async (request, response) => {
    const body = await text(request)
    hints.push({ body, topics: body.split(' ').slice(3), response })
    if (status) response.writeHead(status).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return { instance: address, address, hints }
}

function startSender(t: TestContext, peers: Peer[]) {
  const results: string[] = []
  const { encode } = createHintCodec(['secret'], 'a'.repeat(22))
  const { send, stop } = createHintSender({ getPeers: () => peers, encode, onResult: result => results.push(result) })
  t.after(stop)
  return { send, results }
}

describe('the hint sender', () => {
  test('collects topics into one hint of limited size while a request is in flight', async t => {
    const peer = await startPeer(t)
    const { send } = startSender(t, [peer])
    send(['list:1'])
    send(['list:1', 'list:2'])
    await eventually(() => assert.deepEqual(peer.hints[0]?.topics, ['list:1', 'list:2']))
    for (let n = 0; n < 10_000; n++) send([`account:${Number.MAX_SAFE_INTEGER - n}`])
    peer.hints[0]?.response.writeHead(204).end()
    await eventually(() => assert.equal(peer.hints[1]?.topics.length, MAX_HINT_TOPICS))
    assert.ok(Number(peer.hints[1]?.body.length) <= MAX_HINT_BYTES)
    send(['list:3'])
    peer.hints[1]?.response.writeHead(204).end()
    await eventually(() => assert.deepEqual(peer.hints[2]?.topics, ['list:3']))
  })

  test('serves a healthy peer beside dead, frozen and misaddressed ones, and closes their connections', async t => {
    const [frozen, healthy] = [await startPeer(t), await startPeer(t, 204)]
    const dead = { instance: 'dead', address: `127.0.0.1:${await reserveFreePort()}` }
    const { send, results } = startSender(t, [frozen, dead, { instance: 'malformed', address: '[' }, healthy])
    send(['list:1'])
    await eventually(() => assert.deepEqual(results.toSorted(), ['delivered', 'failed', 'failed', 'failed']))
    await eventually(() => assert.ok(frozen.hints[0]?.response.destroyed))
  })

  test('pauses for a peer that rejects a hint, until a new process has its address', async t => {
    const [rejecting, healthy] = [await startPeer(t, 404), await startPeer(t, 204)]
    const { send } = startSender(t, [rejecting, healthy])
    for (let count = 1; count <= 5; count++) {
      send([`list:${count}`])
      await eventually(() => assert.equal(healthy.hints.length, count))
    }
    assert.equal(rejecting.hints.length, 1)
    rejecting.instance = 'restarted'
    send(['list:9'])
    await eventually(() => assert.deepEqual(rejecting.hints[1]?.topics, ['list:9']))
  })
})
