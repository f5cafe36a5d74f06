import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { serveHere } from '../helper/in-process.ts'

test('a server that takes long to start serves then', async t => {
  // Fastify gives up after 10 s, unless told otherwise.
  await serveHere(t, app => void app.register(async () => void (await sleep(11_000))))
})
