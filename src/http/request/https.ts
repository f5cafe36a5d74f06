// Decides whether the client connected over TLS, which ends at a proxy.

import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { createTrustedProxyCheck, isForwarded, readHops } from './forwarded-headers.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /** Whether PUBLIC_URL shows that the client used TLS, although no trusted proxy has reported it. */
    isHttpsInferred: boolean
  }
}

const HTTP_PORT = 80
const HTTPS_PORT = '443'

export const isHttps = (request: FastifyRequest): boolean => request.protocol === 'https' || request.isHttpsInferred

/** Makes requests for an `https` PUBLIC_URL count as HTTPS, unless a trusted proxy reports the protocol. */
export function registerHttpsInference(app: FastifyInstance, { config }: { config: Config }): void {
  app.decorateRequest('isHttpsInferred', false)
  if (!config.publicUrl?.startsWith('https:')) return
  if (config.trustProxy.length === 0)
    app.log.warn(
      'PUBLIC_URL needs a proxy, but TRUST_PROXY is not set, so all its clients share one limit of failed logins'
    )
  const publicUrl = new URL(config.publicUrl)
  const isTrusted = createTrustedProxyCheck(config.trustProxy)
  app.addHook('onRequest', (request, _reply, done) => {
    const isReported = 'x-forwarded-proto' in request.headers && isTrusted(request.socket.remoteAddress ?? '')
    request.isHttpsInferred = !isReported && isForPublicUrl(request, publicUrl)
    done()
  })
}

/**
 * Reads the headers of any proxy, because one may have replaced `Host` with this server's address. A client that forges
 * them only makes its own cookies `Secure`.
 */
function isForPublicUrl(request: FastifyRequest, publicUrl: URL): boolean {
  const hops = readHops(request.headers)
  if (hops?.protocols[0]?.toLowerCase() === 'https') return true
  const [, hostname, port] = /^(.*?)(?::(\d+))?$/.exec(hops?.hosts[0] ?? request.headers.host ?? '') ?? []
  if (hostname?.toLowerCase() !== publicUrl.hostname) return false
  if (port !== undefined) return port === (publicUrl.port || HTTPS_PORT)
  // A proxy may have stripped the port. Otherwise the browser used 443, or 80 if this server listens there.
  return isForwarded(request) || (publicUrl.port === '' && request.socket.localPort !== HTTP_PORT)
}
