import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startMockHttpServer } from '../helper/mock-http.ts'
import { eventually, TestClient } from '../helper.ts'

test('the test client closes an idle connection before the server’s announced timeout', async t => {
  let isClosedByClient = false
  const server = await startMockHttpServer(t, (request, response) => {
    request.socket.once('end', () => {
      isClosedByClient = true
    })
    response.writeHead(204, { connection: 'keep-alive', 'keep-alive': 'timeout=2' }).end()
  })
  await new TestClient(t, server).get('/')
  await eventually(async () => assert.ok(isClosedByClient))
})
