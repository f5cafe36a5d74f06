import { Tokens } from '@fastify/csrf'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { cookiesRequiredError, crossSiteRequestError, csrfExpiredError } from '../../shared/errors.ts'
import { deriveSigningKeys } from '../../shared/signing.ts'
import { setCookie, trustedCookieValues } from '../request/cookies.ts'

declare module 'fastify' {
  interface FastifyInstance {
    /** PUBLIC_URL, which is this site's origin whatever a proxy does to `Host`. */
    publicOrigin: string | undefined
  }
  interface FastifyReply {
    /** Creates a CSRF token for a form on the page being rendered. */
    formToken(): string
  }
  interface FastifyRequest {
    /** The secret from which this page's CSRF tokens are derived. Undefined until the first token is created. */
    formSecret: string | undefined
  }
}

const CSRF_COOKIE = 'carrinho_csrf'
/** The maximum number of CSRF cookies tried per request. Each costs a hash. */
const MAX_SECRETS = 10

/**
 * Registers CSRF protection. A cookie holds a secret, and each form has a token derived from that secret, the session
 * and a server key. An attacker who can plant cookies therefore still cannot forge a token for another session.
 * Anonymous visitors get tokens too, without a database write.
 */
export function registerCsrf(app: FastifyInstance, { config }: { config: Config }): void {
  const issuers = deriveSigningKeys('form', config.sessionSecrets).map(key =>
    Tokens({ hmacKey: key.toString('base64url') })
  )
  const [currentIssuer] = issuers
  if (currentIssuer === undefined) throw new Error('no signing key')
  // Concatenate the two: the library's own way of binding a token to a user costs a second hash per page.
  const bindToSession = (request: FastifyRequest, secret: string) => `${secret}.${request.sessionBinding()}`

  app.decorate('publicOrigin', config.publicUrl)
  app.decorateRequest('formSecret', undefined)
  app.decorateReply('formToken', function formToken(this: FastifyReply): string {
    const { request } = this
    request.formSecret ??= filterSecrets(trustedCookieValues(request, CSRF_COOKIE))[0]
    if (request.formSecret === undefined) {
      request.formSecret = currentIssuer.secretSync()
      setCookie(this, CSRF_COOKIE, request.formSecret)
    }
    return currentIssuer.create(bindToSession(request, request.formSecret))
  })

  const hasValidToken = (request: FastifyRequest): boolean => {
    const token = findCsrfToken(request)
    if (token === undefined) return false
    return filterSecrets(trustedCookieValues(request, CSRF_COOKIE)).some(secret =>
      issuers.some(issuer => issuer.verify(bindToSession(request, secret), token))
    )
  }

  const logCrossSite = createCrossSiteLogger()
  app.addHook('preHandler', (request, _reply, done) => {
    // An unknown route changes nothing, and should return 404 or 405 instead.
    if (request.is404 || request.method === 'GET' || request.method === 'HEAD') return done()
    if (isCrossSite(request)) {
      logCrossSite(request)
      return done(crossSiteRequestError())
    }
    if (hasValidToken(request)) return done()
    done(request.headers.cookie ? csrfExpiredError() : cookiesRequiredError())
  })
}

const filterSecrets = (values: string[]): string[] =>
  values.filter(value => /^[\w-]{24}$/.test(value)).slice(0, MAX_SECRETS)

function findCsrfToken(request: FastifyRequest): string | undefined {
  const header = request.headers['x-csrf-token']
  const field = (request.body as { csrf_token?: unknown } | null | undefined)?.csrf_token
  const token = header ?? field
  return typeof token === 'string' ? token : undefined
}

/**
 * Checks whether another site's page sent the request. `Sec-Fetch-Site` decides if present: no page can forge it, and
 * it does not depend on a proxy forwarding the host and port. Without it (plain HTTP, old browsers), the `Origin`
 * must be PUBLIC_URL, or have the request's host.
 */
export function isCrossSite(request: FastifyRequest): boolean {
  const site = request.headers['sec-fetch-site']
  if (site) return site !== 'same-origin' && site !== 'none'
  const { origin } = request.headers
  if (origin === undefined || origin === request.server.publicOrigin) return false
  const originHost = parseHost(origin)
  return originHost === undefined || !getOwnHosts(request).some(name => parseHost(`http://${name}`) === originHost)
}

/** Returns this site's host names for the request: the one from a trusted proxy, and the `Host` header. */
const getOwnHosts = (request: FastifyRequest): string[] => [request.host, request.headers.host ?? '']

/**
 * Returns an origin's host and port, omitting 80 and 443. A proxy may terminate TLS without reporting it, and its port
 * 80 must then match the browser's default or 443.
 */
function parseHost(origin: string): string | undefined {
  try {
    const { protocol, hostname, port } = new URL(origin)
    if (protocol !== 'http:' && protocol !== 'https:') return undefined
    return port === '' || port === '80' || port === '443' ? hostname : `${hostname}:${port}`
  } catch {
    return undefined // The origin is `null` or malformed.
  }
}

const MAX_LOGGED_ORIGINS = 100
const truncate = (text: string | string[] | undefined) => (text === undefined ? null : String(text).slice(0, 200))

/**
 * Creates a logger that reports each combination of hosts in rejected forms once, to expose a misconfigured proxy
 * without flooding the log.
 */
function createCrossSiteLogger(): (request: FastifyRequest) => void {
  const logged = new Set<string>()
  return request => {
    const { headers } = request
    const hosts = {
      origin: truncate(headers.origin),
      host: truncate(headers.host),
      forwardedHost: truncate(headers['x-forwarded-host']),
      site: truncate(headers['sec-fetch-site'])
    }
    const key = JSON.stringify(hosts)
    if (logged.has(key) || logged.size >= MAX_LOGGED_ORIGINS) return
    logged.add(key)
    request.log.warn(hosts, 'rejected cross-site form; if unexpected, check that the proxy forwards Host')
  }
}
