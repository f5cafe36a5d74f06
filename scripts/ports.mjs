// Ports of this machine that no two processes of tests take, however many run at once.

import { createServer } from 'node:net'

/** Below the range that systems give to outgoing connections. */
const FIRST_PORT = 20_000
const LAST_PORT = 32_000
/** Whoever listens on the first port of a block has the others. The system frees it, however a process ends. */
const BLOCK_SIZE = 100

function listen(port) {
  return new Promise(resolve => {
    const server = createServer()
    server.once('error', () => resolve(undefined))
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}

async function reserveBlock() {
  const blocks = (LAST_PORT - FIRST_PORT) / BLOCK_SIZE
  const startIndex = Math.floor(Math.random() * blocks)
  for (let n = 0; n < blocks; n++) {
    const first = FIRST_PORT + ((startIndex + n) % blocks) * BLOCK_SIZE
    const guard = await listen(first)
    // Nobody is kept waiting by it.
    guard?.unref()
    if (guard) return first
  }
  throw new Error(`all ports from ${FIRST_PORT} to ${LAST_PORT} are taken`)
}

let nextPort = 0
let blockEnd = 0
let queue = Promise.resolve(0)

async function findFreePort() {
  while (true) {
    if (nextPort === blockEnd) {
      nextPort = (await reserveBlock()) + 1
      blockEnd = nextPort - 1 + BLOCK_SIZE
    }
    const port = nextPort++
    const server = await listen(port)
    if (!server) continue
    await new Promise(resolve => server.close(resolve))
    return port
  }
}

/** A port of 127.0.0.1 that nothing listens on, and that is given to nobody else while this process lives. */
export function freePort() {
  queue = queue.then(findFreePort)
  return queue
}
