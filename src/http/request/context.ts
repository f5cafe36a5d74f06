import { randomUUID } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Socket } from 'node:net'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import { clientDisconnectedError, retryOnOtherServerError } from '../../shared/errors.ts'
import type { Database } from '../../store/database.ts'
import type { DbSession } from '../../store/db-session.ts'
import { hasSentInterim } from '../response/interim-responses.ts'
import { createHstsChooser, SECURITY_HEADERS } from '../response/security-headers.ts'
import { createTrustedProxyCheck } from './forwarded-headers.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** This request's database session. */
    db: DbSession
  }
}

/** PROPPATCH is among them because no property can be written. */
const READ_METHODS = new Set(['GET', 'HEAD', 'PROPFIND', 'PROPPATCH', 'REPORT'])

export const isReadRequest = ({ method }: FastifyRequest): boolean => READ_METHODS.has(method)

/**
 * Creates Fastify's request id generator. It uses a valid `X-Request-Id` from a trusted load balancer, and a new UUID
 * otherwise.
 */
export function createRequestIdGenerator(trustProxy: string[]): (raw: IncomingMessage) => string {
  const isTrusted = createTrustedProxyCheck(trustProxy)
  return raw => {
    const header = raw.headers['x-request-id']
    const isValid = typeof header === 'string' && /^[\w.:-]{1,128}$/.test(header)
    return isValid && isTrusted(raw.socket.remoteAddress ?? '') ? header : randomUUID()
  }
}

/**
 * Gives every request a database session, and adds the security and diagnostic response headers (web server, request
 * id, database node and time).
 */
export function registerRequestContext(
  app: FastifyInstance,
  { config, serverState, store }: { config: Config; serverState: ServerState; store: Database }
): void {
  app.decorateRequest('db')
  const chooseHsts = createHstsChooser(config)
  /**
   * Requests in flight. When only a peer can reach the database, they are aborted so that the load balancer retries
   * them there. The balancer cannot retry a request that has had an interim response, so such a request keeps waiting
   * for the database. After a failover it will still succeed, because this server reconnects soon after the peer.
   */
  const inFlight = new Map<DbSession, ServerResponse>()
  serverState.onPeerOnly(server => {
    for (const [db, response] of inFlight) {
      if (!hasSentInterim(response)) db.abort(retryOnOtherServerError(server))
    }
  })
  const staticHeaders = { ...SECURITY_HEADERS, 'x-served-by': serverState.serverName }

  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(staticHeaders)
    reply.header('x-request-id', request.id)
    const hsts = chooseHsts(request)
    if (hsts) reply.header('strict-transport-security', hsts)
    const { requestMs } = config.limits
    const db = store.createSession(
      serverState.getRequestTimeoutMs(requestMs),
      request.id,
      serverState.getWritableNodeTimeoutMs(requestMs)
    )
    db.allowStaleReads = !config.causalReads
    request.db = db
    inFlight.set(db, reply.raw)
    reply.raw.once('close', () => {
      inFlight.delete(db)
      // Abort a read whose client has gone: the load balancer tried another server, or the user left. A write may be
      // half done, so it continues.
      if (!reply.raw.writableFinished && isReadRequest(request)) db.abort(clientDisconnectedError())
    })
    if (serverState.peerWithDatabase !== undefined) db.abort(retryOnOtherServerError(serverState.peerWithDatabase))
    done()
  })

  app.addHook('onSend', (request, reply, _payload, done) => {
    // Make load balancers move their keep-alive connections to other servers before this one shuts down.
    if (serverState.isDraining) reply.header('connection', 'close')
    if (!request.raw.complete) drainBeforeClose(request.raw)
    const { node, roundTrips, databaseMs } = request.db
    if (roundTrips > 0) {
      if (node !== undefined) reply.header('x-database-node', node.replace(/[^\x20-\x7e]/g, '?'))
      reply.header('server-timing', `db;dur=${databaseMs.toFixed(1)};desc="${roundTrips} round trips"`)
    }
    done()
  })
}

/**
 * Lets a client read a response that is sent before its request is complete, such as 413. Node would close the
 * connection immediately, and further data would cause a TCP reset that can discard the response. This half-closes the
 * socket instead, and discards incoming data until the request ends or times out (`CLIENT_REQUEST_MS`).
 *
 * It replaces `destroySoon` on this one socket, because Node's HTTP server calls that method unconditionally after a
 * response with `Connection: close`, and has no option or event for a lingering close. Keeping the connection alive
 * instead would not help a client that itself sent `Connection: close`. `test/limits/large-bodies.test.ts` covers it
 * ("still gets its error response if the client sends the whole body first").
 */
function drainBeforeClose(request: IncomingMessage): void {
  const { socket } = request
  // Node calls this after the last response on a connection.
  socket.destroySoon = () => {
    if (request.complete) return Socket.prototype.destroySoon.call(socket)
    request.once('end', () => socket.destroy())
    socket.end()
  }
}
