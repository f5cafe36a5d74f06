import type { Socket } from 'node:net'
import type { FastifyInstance } from 'fastify'

/** How long a connection that was opened just before shutdown has to start its first request. */
const FIRST_REQUEST_GRACE_MS = 1000

/**
 * Closes the connections that have sent nothing when the server shuts down. Browsers and HTTP clients open such
 * connections in advance. Node closes only those that are idle after a request, and would wait for the others.
 */
export function closeUnusedConnectionsOnShutdown(app: FastifyInstance): void {
  const sockets = new Set<Socket>()
  app.server.on('connection', socket => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
  })
  app.addHook('preClose', async () => {
    setTimeout(() => {
      for (const socket of sockets) if (socket.bytesRead === 0) socket.destroy()
    }, FIRST_REQUEST_GRACE_MS).unref()
  })
}
