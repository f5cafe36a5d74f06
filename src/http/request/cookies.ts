import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto'
import type { FastifyReply, FastifyRequest } from 'fastify'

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

/** Checks whether the client connected over TLS, which usually ends at a load balancer. */
export const isHttps = (request: FastifyRequest): boolean => request.protocol === 'https'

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
const hostCookieValues = (request: FastifyRequest, name: string): string[] => cookieValues(request, HOST_PREFIX + name)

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

/** Clears the cookie without the `__Host-` prefix, which older releases also set over TLS. */
export function clearCookieWithoutHostPrefix(reply: FastifyReply, name: string): void {
  reply.setCookie(name, '', { ...COOKIE_OPTIONS, maxAge: 0 })
}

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

/** Each purpose has its own signing key, so that a signature for one is not valid for another. */
type SigningPurpose = 'session' | 'form' | 'flash' | 'known' | 'openid'

/** Derives one signing key per secret for this purpose. The first key signs, and all keys verify. */
export const deriveSigningKeys = (purpose: SigningPurpose, secrets: string[]): Buffer[] =>
  secrets.map(secret => Buffer.from(hkdfSync('sha256', secret, '', `carrinho ${purpose}`, 32)))

export interface HmacSigner {
  /** Returns a 43-character signature that is safe in cookies and URLs. */
  sign(text: string): string
  /**
   * Returns the index of the key that made the signature (0 is the current key), or undefined if the signature is
   * invalid.
   */
  findSigningKey(text: string, signature: string): number | undefined
}

export function createHmacSigner(keys: (string | Buffer)[]): HmacSigner {
  const [currentKey] = keys
  if (currentKey === undefined) throw new Error('no signing key')
  const computeSignature = (text: string, key: string | Buffer) =>
    createHmac('sha256', key).update(text).digest('base64url')
  return {
    sign: text => computeSignature(text, currentKey),
    findSigningKey(text, signature) {
      const bytes = Buffer.from(signature)
      const index = keys.findIndex(key => {
        const expected = Buffer.from(computeSignature(text, key))
        return expected.length === bytes.length && timingSafeEqual(expected, bytes)
      })
      return index < 0 ? undefined : index
    }
  }
}

export const SESSION_COOKIE_NAME = 'carrinho_session'

/** A session id from a cookie with a valid signature. The session itself may have ended: only the database knows. */
export interface VerifiedSessionId {
  id: string
  /** Whether it came in a `__Host-` cookie, which no other host can have set. */
  hasHostPrefix: boolean
  /** Whether the cookie uses an old secret or an old name, and must be replaced before that stops being accepted. */
  needsReissue: boolean
}

/**
 * Matches a session cookie's value: the id, its signature and an optional route. Apache's `stickysession` reads the
 * route from after the first dot, so the id `abc.web1` is sent as `abc~signature.web1`.
 */
const SIGNED_ID = /^([\w-]{32})~([\w-]{43})((?:\.[\w-]{1,64})?)$/
/** The maximum number of session cookies looked up per request. Each costs a query. */
const MAX_SESSION_COOKIES = 4

/** Creates the functions that sign a session id into a cookie value and read verified ids from a request. */
export function createSessionCookieCodec(secrets: string[]) {
  const keys = deriveSigningKeys('session', secrets)
  // Legacy releases signed with the secrets directly. Accepting those keeps users signed in who have not visited since.
  const { sign, findSigningKey } = createHmacSigner([...keys, ...secrets])

  return {
    encode: (id: string): string => `${id.slice(0, 32)}~${sign(id)}${id.slice(32)}`,

    /**
     * Returns each validly signed id once, those from `__Host-` cookies first. A browser may hold a legacy cookie
     * beside the current one.
     */
    readVerifiedIds(request: FastifyRequest): VerifiedSessionId[] {
      const isTls = isHttps(request)
      const verifiedIds = new Map<string, VerifiedSessionId>()
      const verifyCookie = (cookie: string, hasHostPrefix: boolean) => {
        const [, start = '', signature = '', route = ''] = SIGNED_ID.exec(cookie) ?? []
        const id = start + route
        const keyIndex = id === '' ? undefined : findSigningKey(id, signature)
        if (keyIndex === undefined || verifiedIds.has(id)) return
        const isUnprefixedOverTls = isTls && !hasHostPrefix
        // Another host of the domain may have planted this cookie, so accept it only with a legacy signature.
        if (isUnprefixedOverTls && keyIndex < keys.length) return
        verifiedIds.set(id, { id, hasHostPrefix, needsReissue: isUnprefixedOverTls || keyIndex % keys.length > 0 })
      }
      for (const cookie of hostCookieValues(request, SESSION_COOKIE_NAME)) verifyCookie(cookie, true)
      for (const cookie of cookieValues(request, SESSION_COOKIE_NAME)) verifyCookie(cookie, false)
      return [...verifiedIds.values()].slice(0, MAX_SESSION_COOKIES)
    }
  }
}
