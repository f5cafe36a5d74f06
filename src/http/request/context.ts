import { randomUUID } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { Socket } from 'node:net'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Lifecycle } from '../../cluster/server-state.ts'
import type { Config } from '../../config/config.ts'
import type { Store } from '../../open-store.ts'
import { clientLeft, databaseElsewhere } from '../../shared/errors.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { FloodLog } from '../logging/log-throttle.ts'
import { isToldToWait } from '../response/interim-responses.ts'
import { SECURITY_HEADERS, STRICT_TRANSPORT } from '../response/security-headers.ts'
import { isSecure } from './cookies.ts'
import { balancerTest } from './forwarded-headers.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** What this request does on the database. */
    db: DbSession
    /** The code of the error that it is refused or fails with, for the log. */
    refusal: string | undefined
  }
}

const isRead = ({ method }: FastifyRequest) => method === 'GET' || method === 'HEAD'

/** Leaves out the token of a link, which would let in whoever reads the log; also where no route took the request. */
function pathForLog({ url, routeOptions }: FastifyRequest): string {
  if (routeOptions.url?.includes(':token')) return routeOptions.url
  return (url.split('?', 1)[0] ?? '/').replace(/\/(p|convite|recuperar|invitations)\/+[^/]+/gi, '/$1/:token')
}

/** The balancer's request id where the balancer is trusted and the id is one, a new one otherwise. */
export function requestIdOf(trustProxy: string[]): (raw: IncomingMessage) => string {
  const isTrusted = balancerTest(trustProxy)
  return raw => {
    const given = raw.headers['x-request-id']
    const valid = typeof given === 'string' && /^[\w.:-]{1,128}$/.test(given)
    return valid && isTrusted(raw.socket.remoteAddress ?? '') ? given : randomUUID()
  }
}

/**
 * What every answer carries: which web server, which request, which database node and how long it took. And what every
 * request carries: its session on the database.
 */
export function requestScope(
  app: FastifyInstance,
  { config, lifecycle, store, flood }: { config: Config; lifecycle: Lifecycle; store: Store; flood: FloodLog }
): void {
  app.decorateRequest('db')
  app.decorateRequest('refusal', undefined)
  const logsAll = config.logLevel === 'debug' || config.logLevel === 'trace'
  const strictTransport = STRICT_TRANSPORT[config.hsts]
  /**
   * Those that wait here while the database is another server's only are told to go there. Where it was lost to all and comes back
   * to one after the other, who cannot be sent there goes on waiting: it is here in a moment, too.
   */
  const inHand = new Map<DbSession, ServerResponse>()
  lifecycle.onElsewhere((server, wasLost) => {
    for (const [db, response] of inHand) {
      if (!wasLost || !isToldToWait(response)) db.giveUp(databaseElsewhere(server))
    }
  })
  const constant = { ...SECURITY_HEADERS, 'x-served-by': lifecycle.serverName }

  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(constant)
    reply.header('x-request-id', request.id)
    if (strictTransport && isSecure(request)) reply.header('strict-transport-security', strictTransport)
    const { requestMs } = config.limits
    const db = store.begin(lifecycle.requestLimitMs(requestMs), request.id, lifecycle.writableWithinMs(requestMs))
    request.db = db
    inHand.set(db, reply.raw)
    reply.raw.once('close', () => {
      inHand.delete(db)
      // A balancer that asks another server meanwhile, or a page that was left. A write is carried through: it may be half done.
      if (!reply.raw.writableFinished && isRead(request)) db.giveUp(clientLeft())
    })
    if (lifecycle.elsewhere !== undefined) db.giveUp(databaseElsewhere(lifecycle.elsewhere))
    done()
  })

  app.addHook('onSend', (request, reply, _payload, done) => {
    // Connections that balancers keep open move to the other servers before this one closes them.
    if (lifecycle.isDraining) reply.header('connection', 'close')
    if (!request.raw.complete) letFinish(request.raw)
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
    if (status < 400 && !logsAll) return done()
    const write = () =>
      request.log[status < 400 ? 'debug' : 'info'](
        {
          method: request.method,
          path: pathForLog(request),
          status,
          code: request.refusal,
          ms: Math.round(reply.elapsedTime * 10) / 10,
          ...(roundTrips > 0 ? { db: { node, ms: Math.round(databaseMs * 10) / 10, roundTrips } } : {})
        },
        'answered'
      )
    // What is refused may be refused a thousand times a second.
    if ((status >= 400 && status < 500) || status === 503 || status === 504)
      flood(`${status} ${request.refusal ?? ''}`.trim(), write)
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
function letFinish(request: IncomingMessage): void {
  const { socket } = request
  // Node calls it after the last answer of a connection.
  socket.destroySoon = () => {
    if (request.complete) return Socket.prototype.destroySoon.call(socket)
    request.once('end', () => socket.destroy())
    socket.end()
  }
}
