import type { ServerResponse } from 'node:http'
import type { FastifyInstance } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { createTrustedProxyCheck } from '../request/forwarded-headers.ts'

/**
 * The interval between `102 Processing` responses to a slow request. It is well below the `timeout server` after which
 * a load balancer drops an unresponsive server.
 */
const INTERIM_INTERVAL_MS = 500
const CHECK_INTERVAL_MS = 250

/**
 * The request header with which a load balancer opts in to interim responses, by sending the value `102`. nginx, Caddy
 * and some clients would treat them as the final response.
 */
const INTERIM_HEADER = 'x-carrinho-interim'

const interimSent = new WeakSet<ServerResponse>()

/**
 * Checks whether `102 Processing` has been sent for this response. After that, a load balancer cannot retry the request
 * on another server.
 */
export const hasSentInterim = (response: ServerResponse): boolean => interimSent.has(response)

/**
 * Sends `102 Processing` twice a second while a request is slow, for example during a database failover. A frozen
 * server sends nothing, so a load balancer can wait for a live server and still drop a dead one within two seconds.
 * Nothing is sent while it is unknown whether only this server has lost the database, because a 102 prevents a retry
 * elsewhere. Only trusted load balancers that opt in get them: HTTP/1.0 clients do not support 1xx.
 */
export function registerInterimResponses(
  app: FastifyInstance,
  { config, serverState }: { config: Config; serverState: ServerState }
): void {
  if (config.trustProxy.length === 0) return
  const isBalancer = createTrustedProxyCheck(config.trustProxy)
  /** The responses in progress, each with the time at which its next interim response is due. */
  const pending = new Map<ServerResponse, number>()

  app.addHook('onRequest', (request, reply, done) => {
    const { socket } = request
    if (isBalancer(socket.remoteAddress ?? '')) {
      serverState.learnAddress(socket)
      if (request.raw.httpVersion === '1.1' && request.headers[INTERIM_HEADER] === '102') {
        pending.set(reply.raw, performance.now() + INTERIM_INTERVAL_MS)
      }
    }
    done()
  })
  // After a 102 the load balancer cannot retry, and would replace a 504 with its own error page.
  app.addHook('onSend', (_request, reply, payload, done) => {
    if (reply.statusCode === 504 && hasSentInterim(reply.raw)) reply.status(503)
    done(null, payload)
  })
  app.addHook('onResponse', (_request, reply, done) => {
    pending.delete(reply.raw)
    done()
  })

  const timer = setInterval(() => {
    const reachability = serverState.databaseReachability
    if (reachability === 'unknown') return
    const now = performance.now()
    for (const [response, dueAt] of pending) {
      if (dueAt > now) continue
      // This request has been aborted, and its 504 is about to be sent. A 102 would prevent the retry on the peer.
      if (reachability === 'peerOnly' && !hasSentInterim(response)) continue
      if (response.destroyed || response.headersSent) pending.delete(response)
      else {
        response.writeProcessing()
        interimSent.add(response)
        pending.set(response, now + INTERIM_INTERVAL_MS)
      }
    }
  }, CHECK_INTERVAL_MS)
  timer.unref()
  app.addHook('onClose', (_app, done) => {
    clearInterval(timer)
    done()
  })
}
