import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import type { LogThrottle } from './log-throttle.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** The code of the error with which the request was rejected or failed, for the log. */
    errorCode: string | undefined
  }
}

/**
 * Returns the path without any link token, which would grant access to readers of the log. Also covers requests that
 * matched no route.
 */
function getLogPath({ url, routeOptions }: FastifyRequest): string {
  if (routeOptions.url?.includes(':token')) return routeOptions.url
  return (url.split('?', 1)[0] ?? '/').replace(/\/(p|convite|recuperar|invitations)\/+[^/]+/gi, '/$1/:token')
}

/** Logs one line for each request that was rejected or failed, and at the level `debug` for every request. */
export function registerRequestLog(
  app: FastifyInstance,
  { config, logThrottled }: { config: Config; logThrottled: LogThrottle }
): void {
  app.decorateRequest('errorCode', undefined)
  const logsEveryRequest = config.logLevel === 'debug' || config.logLevel === 'trace'

  app.addHook('onResponse', (request, reply, done) => {
    const { node, roundTrips, databaseMs } = request.db
    // Successful requests are left to the load balancer's log, which has the same request id.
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
    // Rejections can occur a thousand times a second, so throttle them.
    if ((status >= 400 && status < 500) || status === 503 || status === 504)
      logThrottled(`${status} ${request.errorCode ?? ''}`.trim(), write)
    else write()
    done()
  })
}
