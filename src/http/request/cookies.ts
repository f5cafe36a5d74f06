import type { FastifyReply, FastifyRequest } from 'fastify'
import { isHttps } from './https.ts'

declare module 'fastify' {
  interface FastifyRequest {
    /**
     * Whether the session was started on a shared computer, where no data may outlive the browser session. Stays true
     * after it expires.
     */
    isSharedComputer: boolean
  }
}

/**
 * The cookie name prefix used over TLS. Browsers accept a cookie with it only from this exact host, over TLS and with
 * path `/`, so no other host can set it.
 */
const HOST_PREFIX = '__Host-'

const getCookieName = (request: FastifyRequest, name: string) => (isHttps(request) ? HOST_PREFIX + name : name)

/**
 * Returns every value that the request sent under exactly this cookie name. A browser may hold several (from a parent
 * domain, other paths or other ports) and does not identify their origin.
 */
export function cookieValues(request: FastifyRequest, name: string): string[] {
  const header = request.headers.cookie
  if (!header?.includes(name)) return []
  const values: string[] = []
  for (const pair of header.split(';')) {
    const separator = pair.indexOf('=')
    if (separator > 0 && pair.slice(0, separator).trim() === name) values.push(pair.slice(separator + 1).trim())
  }
  return values
}

/** Returns the values of the cookie's `__Host-` name, which browsers send only over TLS. */
export const hostCookieValues = (request: FastifyRequest, name: string): string[] =>
  cookieValues(request, HOST_PREFIX + name)

/**
 * Returns the values of a cookie that can be trusted. Over TLS these are only the `__Host-` ones, which no other host
 * can set.
 */
export const trustedCookieValues = (request: FastifyRequest, name: string): string[] =>
  isHttps(request)
    ? hostCookieValues(request, name)
    : [...hostCookieValues(request, name), ...cookieValues(request, name)]

/** Returns the names of the request's cookies that start with `prefix`, without `__Host-`. */
export function findCookieNamesByPrefix(request: FastifyRequest, prefix: string): string[] {
  const names = (request.headers.cookie ?? '')
    .split(';')
    .map(pair => (pair.split('=', 1)[0] ?? '').trim().replace(HOST_PREFIX, ''))
  return [...new Set(names.filter(name => name.startsWith(prefix)))]
}

/** The default attributes of a cookie. Each cookie covers the whole site, so that any page can replace or clear it. */
const COOKIE_OPTIONS = { path: '/', httpOnly: true, sameSite: 'lax' } as const

/**
 * Sets a site-wide cookie, with the `__Host-` prefix over TLS.
 * @param value must need no escaping
 * @param maxAgeSeconds if omitted, and always on a shared computer, the cookie lasts until the browser closes
 */
export function setCookie(reply: FastifyReply, name: string, value: string, maxAgeSeconds?: number): void {
  const endsWithBrowser = maxAgeSeconds === undefined || (maxAgeSeconds > 0 && reply.request.isSharedComputer)
  const age = endsWithBrowser ? {} : { maxAge: maxAgeSeconds }
  reply.setCookie(getCookieName(reply.request, name), value, {
    ...COOKIE_OPTIONS,
    secure: isHttps(reply.request),
    ...age
  })
}

export const clearCookie = (reply: FastifyReply, name: string): void => setCookie(reply, name, '', 0)

/**
 * Removes a pending `Set-Cookie` header for the unprefixed name, as set by a library that does not support the prefix.
 */
export function removeSetCookieHeader(reply: FastifyReply, name: string): void {
  const lines = [reply.getHeader('set-cookie') ?? []].flat().map(String)
  reply.removeHeader('set-cookie')
  reply.header(
    'set-cookie',
    lines.filter(line => !line.startsWith(`${name}=`))
  )
}
