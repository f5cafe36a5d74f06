import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Database } from '../../store/database.ts'
import type { DbSession } from '../../store/db-session.ts'

/** The timeout of the database ping. It is short, because the calling peer has a request waiting. */
const PING_TIMEOUT_MS = 250

/**
 * Spaces that pad the response to more than one packet. Behind a wrong MTU, where only small packets pass, the health
 * check then fails as pages would, and the load balancer uses another server.
 */
const PADDING = ' '.repeat(2000)

export function registerHealthRoutes(
  app: FastifyInstance,
  { serverState, store }: { serverState: ServerState; store: Database }
): void {
  const handleReadiness = async (_request: unknown, reply: FastifyReply) => {
    const { ready, status, reasons } = serverState.getReadiness()
    reply
      .status(ready ? 200 : 503)
      .header('cache-control', 'no-store')
      .type('application/json; charset=utf-8')
    return JSON.stringify({ status, reasons, server: serverState.serverName }) + PADDING
  }

  app.get('/health', handleReadiness)
  app.get('/health/ready', handleReadiness)

  // A server that responds is alive, even while it drains: a restart would not help.
  app.get('/health/live', async (_request, reply) => {
    reply.header('cache-control', 'no-store')
    return { status: 'live', reasons: [], server: serverState.serverName }
  })

  // Reports to peers whether this server reaches the database and can write. Concurrent requests share one ping.
  let pendingPing: Promise<boolean> | undefined
  const pingDatabase = (db: DbSession): Promise<boolean> => {
    if (serverState.isDraining || serverState.databaseReachability !== 'reachable') return Promise.resolve(false)
    pendingPing ??= db
      .ping(PING_TIMEOUT_MS)
      .then(
        () => true,
        () => false
      )
      .finally(() => {
        pendingPing = undefined
      })
    return pendingPing
  }
  app.get('/health/database', async (_request: FastifyRequest, reply) => {
    const isReachable = await pingDatabase(store.createJobSession('health', PING_TIMEOUT_MS))
    reply.status(isReachable ? 200 : 503).header('cache-control', 'no-store')
    return {
      status: isReachable ? 'reachable' : 'unreachable',
      reasons: isReachable ? [] : ['the database does not answer'],
      server: serverState.serverName,
      instance: serverState.instance,
      // A peer may leave its requests to this server only if it can write and load balancers consider it ready.
      writes: isReachable && !serverState.isReadOnly && serverState.getReadiness().ready
    }
  })
}
