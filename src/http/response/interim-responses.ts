import type { ServerResponse } from 'node:http'
import type { FastifyInstance } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { createTrustedProxyCheck } from '../request/forwarded-headers.ts'

/** A balancer that gives a silent server up after `timeout server` hears from this one well before that. */
const INTERIM_INTERVAL_MS = 500
const CHECK_INTERVAL_MS = 250

/** A balancer sends it with the value `102` to ask for signs of life. nginx, Caddy and some programs take them for the answer. */
const INTERIM_HEADER = 'x-carrinho-interim'

const interimSent = new WeakSet<ServerResponse>()

/** Whether a `102` was sent for it already: no balancer sends that request to another server any more. */
export const hasSentInterim = (response: ServerResponse): boolean => interimSent.has(response)

/**
 * While a request takes long, because its database is failing over, a balancer that asks for it is sent `102 Processing` twice a
 * second. A frozen server sends nothing: so a balancer can wait for a server that waits for its database, and still give up
 * one that is dead within two seconds. Nor does one that cannot tell yet whether it alone has lost the database: once a 102
 * was passed on, balancers no longer send the request elsewhere. Only for trusted balancers: old clients of HTTP/1.0 know no 1xx.
 */
export function registerInterimResponses(
  app: FastifyInstance,
  { config, serverState }: { config: Config; serverState: ServerState }
): void {
  if (config.trustProxy.length === 0) return
  const isBalancer = createTrustedProxyCheck(config.trustProxy)
  /** Those that are being answered, and when each is next due for a sign. */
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
  // After a 102 the balancer cannot retry, and would replace a 504 with its own error page.
  app.addHook('onSend', (_request, reply, payload, done) => {
    if (reply.statusCode === 504 && hasSentInterim(reply.raw)) reply.status(503)
    done(null, payload)
  })
  app.addHook('onResponse', (_request, reply, done) => {
    pending.delete(reply.raw)
    done()
  })

  const timer = setInterval(() => {
    if (serverState.databaseReachability === 'unknown') return
    const now = performance.now()
    for (const [response, dueAt] of pending) {
      if (dueAt > now) continue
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
