// Allocates TCP ports without collisions between test processes, however many run in parallel.

import { createServer } from 'node:net'

/**
 * The first port of the range that tests use. The range lies below the ephemeral ports that systems use for outgoing
 * connections.
 */
const FIRST_PORT = 20_000
const LAST_PORT = 32_000
/**
 * The number of ports in a block. A process reserves a block by listening on its first port. The system releases that
 * port however the process ends.
 */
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
    // The reservation must not keep the process alive.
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

/** Returns an unused port on 127.0.0.1, which no other test process receives while this process is running. */
export function reserveFreePort() {
  queue = queue.then(findFreePort)
  return queue
}
