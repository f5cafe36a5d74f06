import { createHash } from 'node:crypto'
import { Tokens } from '@fastify/csrf'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { cookiesRequiredError, crossSiteRequestError, csrfExpiredError } from '../../shared/errors.ts'
import { cookieValues, deriveSigningKeys, setCookie, trustedCookieValues } from '../request/cookies.ts'

declare module 'fastify' {
  interface FastifyReply {
    /** A token for a form on the page being answered. */
    formToken(): string
  }
  interface FastifyRequest {
    /** What the tokens of this page are made from, once there is one. */
    formSecret: string | undefined
  }
}

const CSRF_COOKIE = 'carrinho_csrf'
/** Cookies of this name that are tried per request: each costs a hash. */
const MAX_SECRETS = 10

/**
 * Form tokens: a secret in a cookie, and in each form a token made from it, from the session and with a key of the
 * server's, so that nobody makes one for another's session, whatever cookies they can plant. Signed-out visitors have
 * them too, and no row is written for them.
 */
export function registerCsrf(app: FastifyInstance, { config }: { config: Config }): void {
  const issuers = deriveSigningKeys('form', config.sessionSecrets).map(key =>
    Tokens({ hmacKey: key.toString('base64url') })
  )
  const [currentIssuer] = issuers
  if (currentIssuer === undefined) throw new Error('no signing key')
  // Open tabs of older releases have tokens with another key, and a cookie without `__Host-`.
  const legacyIssuers = config.sessionSecrets.map(secret =>
    Tokens({ hmacKey: createHash('sha256').update(`csrf ${secret}`).digest('base64url') })
  )
  // One text for both: the library's own way to bind a token to a user costs a second hash on each page.
  const bindToSession = (request: FastifyRequest, secret: string) => `${secret}.${request.sessionBinding()}`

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
    const isIssuedBy = (candidates: typeof issuers, values: string[]) =>
      filterSecrets(values).some(secret =>
        candidates.some(issuer => issuer.verify(bindToSession(request, secret), token))
      )
    return (
      isIssuedBy(issuers, trustedCookieValues(request, CSRF_COOKIE)) ||
      isIssuedBy(legacyIssuers, cookieValues(request, CSRF_COOKIE))
    )
  }

  const logCrossSite = createCrossSiteLogger()
  app.addHook('preHandler', (request, _reply, done) => {
    // A method or path that is not there does nothing, and says so instead.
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
 * The browser says that another site's page sent this. What it says itself (`Sec-Fetch-Site`) is believed: no page can
 * forge it, and it knows ports and names that a proxy did not pass on. Without it, over plain HTTP and from old browsers,
 * the page's host has to be ours.
 */
export function isCrossSite(request: FastifyRequest): boolean {
  const site = request.headers['sec-fetch-site']
  if (site) return site !== 'same-origin' && site !== 'none'
  const { origin } = request.headers
  if (origin === undefined) return false
  const originHost = parseHost(origin)
  return originHost === undefined || !getOwnHosts(request).some(name => parseHost(`http://${name}`) === originHost)
}

/** What this site is called on this request: by the proxy's word, where it is trusted, and by the request's own. */
const getOwnHosts = (request: FastifyRequest): string[] => [request.host, request.headers.host ?? '']

/**
 * Host and port, without a default one: the scheme may differ where a proxy ends TLS and does not say so, and then a
 * proxy's `:80` is the browser's nothing, or `:443`.
 */
function parseHost(origin: string): string | undefined {
  try {
    const { protocol, hostname, port } = new URL(origin)
    if (protocol !== 'http:' && protocol !== 'https:') return undefined
    return port === '' || port === '80' || port === '443' ? hostname : `${hostname}:${port}`
  } catch {
    return undefined // `null`, or no origin at all
  }
}

const MAX_LOGGED_ORIGINS = 100
const truncate = (text: string | string[] | undefined) => (text === undefined ? null : String(text).slice(0, 200))

/** Logs both hosts of a refused form, the first time that these two meet: so that a proxy's mistake is found, and no flood. */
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
    request.log.warn(
      hosts,
      'rejected cross-site form; if unexpected, check that the proxy forwards Host (see docs/operating.md)'
    )
  }
}
