import { randomUUID } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Socket } from 'node:net'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServerState } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import type { Store } from '../../open-store.ts'
import { clientDisconnectedError, retryOnPeerError } from '../../shared/errors.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { LogThrottle } from '../logging/log-throttle.ts'
import { hasSentInterim } from '../response/interim-responses.ts'
import { HSTS_HEADER_VALUES, SECURITY_HEADERS } from '../response/security-headers.ts'
import { isHttps } from './cookies.ts'
import { createTrustedProxyCheck } from './forwarded-headers.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** What this request does on the database. */
    db: DbSession
    /** The code of the error that it is refused or fails with, for the log. */
    errorCode: string | undefined
  }
}

const isRead = ({ method }: FastifyRequest) => method === 'GET' || method === 'HEAD'

/** Leaves out the token of a link, which would let in whoever reads the log; also where no route took the request. */
function getLogPath({ url, routeOptions }: FastifyRequest): string {
  if (routeOptions.url?.includes(':token')) return routeOptions.url
  return (url.split('?', 1)[0] ?? '/').replace(/\/(p|convite|recuperar|invitations)\/+[^/]+/gi, '/$1/:token')
}

/** The balancer's request id where the balancer is trusted and the id is one, a new one otherwise. */
export function createRequestIdGenerator(trustProxy: string[]): (raw: IncomingMessage) => string {
  const isTrusted = createTrustedProxyCheck(trustProxy)
  return raw => {
    const header = raw.headers['x-request-id']
    const isValid = typeof header === 'string' && /^[\w.:-]{1,128}$/.test(header)
    return isValid && isTrusted(raw.socket.remoteAddress ?? '') ? header : randomUUID()
  }
}

/**
 * What every answer carries: which web server, which request, which database node and how long it took. And what every
 * request carries: its session on the database.
 */
export function registerRequestContext(
  app: FastifyInstance,
  {
    config,
    serverState,
    store,
    logThrottled
  }: { config: Config; serverState: ServerState; store: Store; logThrottled: LogThrottle }
): void {
  app.decorateRequest('db')
  app.decorateRequest('errorCode', undefined)
  const logsEveryRequest = config.logLevel === 'debug' || config.logLevel === 'trace'
  const strictTransport = HSTS_HEADER_VALUES[config.hsts]
  /**
   * Those that wait here while the database is another server's only are told to go there. Where it was lost to all and comes back
   * to one after the other, who cannot be sent there goes on waiting: it is here in a moment, too.
   */
  const inFlight = new Map<DbSession, ServerResponse>()
  serverState.onPeerOnly((server, wasLost) => {
    for (const [db, response] of inFlight) {
      if (!wasLost || !hasSentInterim(response)) db.abort(retryOnPeerError(server))
    }
  })
  const staticHeaders = { ...SECURITY_HEADERS, 'x-served-by': serverState.serverName }

  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(staticHeaders)
    reply.header('x-request-id', request.id)
    if (strictTransport && isHttps(request)) reply.header('strict-transport-security', strictTransport)
    const { requestMs } = config.limits
    const db = store.createSession(
      serverState.getRequestTimeoutMs(requestMs),
      request.id,
      serverState.getWritableNodeTimeoutMs(requestMs)
    )
    request.db = db
    inFlight.set(db, reply.raw)
    reply.raw.once('close', () => {
      inFlight.delete(db)
      // A balancer that asks another server meanwhile, or a page that was left. A write is carried through: it may be half done.
      if (!reply.raw.writableFinished && isRead(request)) db.abort(clientDisconnectedError())
    })
    if (serverState.peerWithDatabase !== undefined) db.abort(retryOnPeerError(serverState.peerWithDatabase))
    done()
  })

  app.addHook('onSend', (request, reply, _payload, done) => {
    // Connections that balancers keep open move to the other servers before this one closes them.
    if (serverState.isDraining) reply.header('connection', 'close')
    if (!request.raw.complete) drainBeforeClose(request.raw)
    const { node, roundTrips, databaseMs } = request.db
    if (roundTrips > 0) {
      if (node !== undefined) reply.header('x-database-node', node.replace(/[^\x20-\x7e]/g, '?'))
      reply.header('server-timing', `db;dur=${databaseMs.toFixed(1)};desc="${roundTrips} round trips"`)
    }
    done()
  })

  app.addHook('onResponse', (request, reply, done) => {
    const { node, roundTrips, databaseMs } = request.db
    // What went well is for the balancer's log, which has the same request id.
    const { statusCode: status } = reply
    if (status < 400 && !logsEveryRequest) return done()
    const write = () =>
      request.log[status < 400 ? 'debug' : 'info'](
        {
          method: request.method,
          path: getLogPath(request),
          status,
          code: request.errorCode,
          ms: Math.round(reply.elapsedTime * 10) / 10,
          ...(roundTrips > 0 ? { db: { node, ms: Math.round(databaseMs * 10) / 10, roundTrips } } : {})
        },
        'request completed'
      )
    // What is refused may be refused a thousand times a second.
    if ((status >= 400 && status < 500) || status === 503 || status === 504)
      logThrottled(`${status} ${request.errorCode ?? ''}`.trim(), write)
    else write()
    done()
  })
}

/**
 * Lets clients see an answer that comes before they have sent all of their request, as that to a body which is too large. Node
 * closes such a connection at once; what the client goes on sending is then answered with a reset, by which it may lose the answer.
 * Here only our side is closed. What still comes is thrown away until the request is whole or its time is over
 * (`CLIENT_REQUEST_MS`).
 */
function drainBeforeClose(request: IncomingMessage): void {
  const { socket } = request
  // Node calls it after the last answer of a connection.
  socket.destroySoon = () => {
    if (request.complete) return Socket.prototype.destroySoon.call(socket)
    request.once('end', () => socket.destroy())
    socket.end()
  }
}
