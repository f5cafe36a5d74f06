import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Lifecycle } from '../../cluster/server-state.ts'
import type { Store } from '../../open-store.ts'
import type { DbSession } from '../../store/db-session.ts'

/** Short, because the peer that asks has a request waiting. */
const DATABASE_MS = 250

/**
 * Pads the answer to more than one packet. Behind a wrong MTU, where only small packets pass, the health check then fails as
 * pages would, and the balancer uses another server.
 */
const PADDING = ' '.repeat(2000)

export function health(app: FastifyInstance, { lifecycle, store }: { lifecycle: Lifecycle; store: Store }): void {
  const ready = async (_request: unknown, reply: FastifyReply) => {
    const { ready, status, reasons } = lifecycle.readiness()
    reply
      .status(ready ? 200 : 503)
      .header('cache-control', 'no-store')
      .type('application/json; charset=utf-8')
    return JSON.stringify({ status, reasons, server: lifecycle.serverName }) + PADDING
  }

  app.get('/health', ready)
  app.get('/health/ready', ready)

  // A server that answers is alive, also while it drains: a restart would not help.
  app.get('/health/live', async (_request, reply) => {
    reply.header('cache-control', 'no-store')
    return { status: 'live', reasons: [], server: lifecycle.serverName }
  })

  // Tells peers whether this server reaches the database and can write. Concurrent requests share one ping.
  let asking: Promise<boolean> | undefined
  const ask = (db: DbSession): Promise<boolean> => {
    if (lifecycle.isDraining || lifecycle.database !== 'heard') return Promise.resolve(false)
    asking ??= db
      .ping(DATABASE_MS)
      .then(
        () => true,
        () => false
      )
      .finally(() => {
        asking = undefined
      })
    return asking
  }
  app.get('/health/database', async (_request: FastifyRequest, reply) => {
    const answers = await ask(store.beginJob('health', DATABASE_MS))
    reply.status(answers ? 200 : 503).header('cache-control', 'no-store')
    return {
      status: answers ? 'reachable' : 'unreachable',
      reasons: answers ? [] : ['the database does not answer'],
      server: lifecycle.serverName,
      instance: lifecycle.instance,
      // A peer may leave its requests to this server only if it can write and balancers take it as ready.
      writes: answers && !lifecycle.isReadOnly && lifecycle.readiness().ready
    }
  })
}
