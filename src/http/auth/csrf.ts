import { createHash } from 'node:crypto'
import { Tokens } from '@fastify/csrf'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { cookiesNeeded, csrfExpired, foreignOrigin } from '../../shared/errors.ts'
import { keysFor, ownValues, sentValues, setCookie } from '../request/cookies.ts'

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

const COOKIE = 'carrinho_csrf'
/** Cookies of this name that are tried per request: each costs a hash. */
const MAX_SECRETS = 10

/**
 * Form tokens: a secret in a cookie, and in each form a token made from it, from the session and with a key of the
 * server's, so that nobody makes one for another's session, whatever cookies they can plant. Signed-out visitors have
 * them too, and no row is written for them.
 */
export function csrf(app: FastifyInstance, { config }: { config: Config }): void {
  const makers = keysFor('form', config.sessionSecrets).map(key => Tokens({ hmacKey: key.toString('base64url') }))
  const [today] = makers
  if (today === undefined) throw new Error('nothing to sign with')
  // Open tabs of older releases have tokens with another key, and a cookie without `__Host-`.
  const before = config.sessionSecrets.map(secret =>
    Tokens({ hmacKey: createHash('sha256').update(`csrf ${secret}`).digest('base64url') })
  )
  // One text for both: the library's own way to bind a token to a user costs a second hash on each page.
  const bound = (request: FastifyRequest, secret: string) => `${secret}.${request.sessionBinding()}`

  app.decorateRequest('formSecret', undefined)
  app.decorateReply('formToken', function formToken(this: FastifyReply): string {
    const { request } = this
    request.formSecret ??= secretsIn(ownValues(request, COOKIE))[0]
    if (request.formSecret === undefined) {
      request.formSecret = today.secretSync()
      setCookie(this, COOKIE, request.formSecret)
    }
    return today.create(bound(request, request.formSecret))
  })

  const isOurs = (request: FastifyRequest): boolean => {
    const token = tokenOf(request)
    if (token === undefined) return false
    const made = (by: typeof makers, values: string[]) =>
      secretsIn(values).some(secret => by.some(maker => maker.verify(bound(request, secret), token)))
    return made(makers, ownValues(request, COOKIE)) || made(before, sentValues(request, COOKIE))
  }

  const logForeign = logOnce()
  app.addHook('preHandler', (request, _reply, done) => {
    // A method or path that is not there does nothing, and says so instead.
    if (request.is404 || request.method === 'GET' || request.method === 'HEAD') return done()
    if (isForeign(request)) {
      logForeign(request)
      return done(foreignOrigin())
    }
    if (isOurs(request)) return done()
    done(request.headers.cookie ? csrfExpired() : cookiesNeeded())
  })
}

const secretsIn = (values: string[]): string[] =>
  values.filter(value => /^[\w-]{24}$/.test(value)).slice(0, MAX_SECRETS)

function tokenOf(request: FastifyRequest): string | undefined {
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
export function isForeign(request: FastifyRequest): boolean {
  const site = request.headers['sec-fetch-site']
  if (site) return site !== 'same-origin' && site !== 'none'
  const { origin } = request.headers
  if (origin === undefined) return false
  const from = hostOf(origin)
  return from === undefined || !namesOf(request).some(name => hostOf(`http://${name}`) === from)
}

/** What this site is called on this request: by the proxy's word, where it is trusted, and by the request's own. */
const namesOf = (request: FastifyRequest): string[] => [request.host, request.headers.host ?? '']

/**
 * Host and port, without a default one: the scheme may differ where a proxy ends TLS and does not say so, and then a
 * proxy's `:80` is the browser's nothing, or `:443`.
 */
function hostOf(origin: string): string | undefined {
  try {
    const { protocol, hostname, port } = new URL(origin)
    if (protocol !== 'http:' && protocol !== 'https:') return undefined
    return port === '' || port === '80' || port === '443' ? hostname : `${hostname}:${port}`
  } catch {
    return undefined // `null`, or no origin at all
  }
}

const MAX_LOGGED = 100
const short = (text: string | string[] | undefined) => (text === undefined ? null : String(text).slice(0, 200))

/** Logs both hosts of a refused form, the first time that these two meet: so that a proxy's mistake is found, and no flood. */
function logOnce(): (request: FastifyRequest) => void {
  const logged = new Set<string>()
  return request => {
    const { headers } = request
    const hosts = {
      origin: short(headers.origin),
      host: short(headers.host),
      forwardedHost: short(headers['x-forwarded-host']),
      site: short(headers['sec-fetch-site'])
    }
    const key = JSON.stringify(hosts)
    if (logged.has(key) || logged.size >= MAX_LOGGED) return
    logged.add(key)
    request.log.warn(
      hosts,
      'refused a form as of another site; if it is ours, the proxy has to pass on the host, see docs/operating.md'
    )
  }
}
