import { createHmac, hkdfSync, timingSafeEqual } from 'node:crypto'
import type { FastifyReply, FastifyRequest } from 'fastify'

declare module 'fastify' {
  interface FastifyRequest {
    /** Whether the session was started on a shared computer, where nothing may outlive the browser. Still true once it has expired. */
    isSharedComputer: boolean
  }
}

/** Browsers take a cookie of this prefix from this very host only, over TLS, for the whole site: nobody else can set it. */
const HOST_PREFIX = '__Host-'

/** Whether the browser came by TLS, which ends at a balancer as a rule. */
export const isHttps = (request: FastifyRequest): boolean => request.protocol === 'https'

const getCookieName = (request: FastifyRequest, name: string) => (isHttps(request) ? HOST_PREFIX + name : name)

/**
 * Every value that was sent under exactly this name. A browser may hold several, of a parent domain, of other paths, of
 * other ports of this host, and does not say which is whose.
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

/** The values under the `__Host-` name, which browsers send over TLS only. */
const hostCookieValues = (request: FastifyRequest, name: string): string[] => cookieValues(request, HOST_PREFIX + name)

/** The values of a cookie that count: where there is TLS, no other host can have set them. */
export const trustedCookieValues = (request: FastifyRequest, name: string): string[] =>
  isHttps(request)
    ? hostCookieValues(request, name)
    : [...hostCookieValues(request, name), ...cookieValues(request, name)]

/** The names of the request's cookies that start with `prefix`, without `__Host-`. */
export function findCookieNames(request: FastifyRequest, prefix: string): string[] {
  const names = (request.headers.cookie ?? '')
    .split(';')
    .map(pair => (pair.split('=', 1)[0] ?? '').trim().replace(HOST_PREFIX, ''))
  return [...new Set(names.filter(name => name.startsWith(prefix)))]
}

/** As one name has one cookie for the whole site, so that any page can replace or clear it. */
const COOKIE_OPTIONS = { path: '/', httpOnly: true, sameSite: 'lax' } as const

/**
 * By this host's own name for it.
 * @param value of characters that need no escaping
 * @param maxAgeSeconds until the browser is closed when left out, and always on a shared computer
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

/** The cookie by its plain name, which releases before `__Host-` set also over TLS. */
export function clearUnprefixedCookie(reply: FastifyReply, name: string): void {
  reply.setCookie(name, '', { ...COOKIE_OPTIONS, maxAge: 0 })
}

/** Takes back what was set by the plain name, by a library that knows no other. */
export function removeSetCookieHeader(reply: FastifyReply, name: string): void {
  const lines = [reply.getHeader('set-cookie') ?? []].flat().map(String)
  reply.removeHeader('set-cookie')
  reply.header(
    'set-cookie',
    lines.filter(line => !line.startsWith(`${name}=`))
  )
}

/** What is signed. Each has a key of its own, so that nothing signed as one passes for another. */
type SigningPurpose = 'session' | 'form' | 'flash' | 'known' | 'openid'

/** For each secret a key: the first signs, all verify. */
export const deriveSigningKeys = (purpose: SigningPurpose, secrets: string[]): Buffer[] =>
  secrets.map(secret => Buffer.from(hkdfSync('sha256', secret, '', `carrinho ${purpose}`, 32)))

export interface Signer {
  /** 43 characters that go into a cookie or a URL as they are. */
  sign(text: string): string
  /** Which key signed it, 0 for today's; undefined when none of them did. */
  findSigningKey(text: string, signature: string): number | undefined
}

export function createSigner(keys: (string | Buffer)[]): Signer {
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

export const SESSION_COOKIE = 'carrinho_session'

/** What a cookie proves. Whether that session is live, the database tells. */
export interface VerifiedSessionId {
  id: string
  /** By a cookie that no other host can have set. */
  hasHostPrefix: boolean
  /** The browser is to get a new cookie, before the secret or the name of this one counts no more. */
  needsReissue: boolean
}

/** Apache's `stickysession` takes what follows the first dot for the route, so an id `abc.web1` is sent as `abc~signature.web1`. */
const SIGNED_ID = /^([\w-]{32})~([\w-]{43})((?:\.[\w-]{1,64})?)$/
/** Session cookies that are looked up per request: each costs a query. */
const MAX_SESSION_COOKIES = 4

/** Session ids, signed into cookies and read from them. */
export function createSessionCookieCodec(secrets: string[]) {
  const keys = deriveSigningKeys('session', secrets)
  // The first releases signed with the secrets themselves: who signed in there, and was away since, still is signed in.
  const { sign, findSigningKey } = createSigner([...keys, ...secrets])

  return {
    encode: (id: string): string => `${id.slice(0, 32)}~${sign(id)}${id.slice(32)}`,

    /** Each session once, as a browser may have a cookie of the first releases beside today's; the protected ones first. */
    readVerifiedIds(request: FastifyRequest): VerifiedSessionId[] {
      const isTls = isHttps(request)
      const verifiedIds = new Map<string, VerifiedSessionId>()
      const verifyCookie = (cookie: string, hasHostPrefix: boolean) => {
        const [, start = '', signature = '', route = ''] = SIGNED_ID.exec(cookie) ?? []
        const id = start + route
        const keyIndex = id === '' ? undefined : findSigningKey(id, signature)
        if (keyIndex === undefined || verifiedIds.has(id)) return
        const isUnprefixedOverTls = isTls && !hasHostPrefix
        // Another host of the domain may have planted it, so that only those of the first releases count.
        if (isUnprefixedOverTls && keyIndex < keys.length) return
        verifiedIds.set(id, { id, hasHostPrefix, needsReissue: isUnprefixedOverTls || keyIndex % keys.length > 0 })
      }
      for (const cookie of hostCookieValues(request, SESSION_COOKIE)) verifyCookie(cookie, true)
      for (const cookie of cookieValues(request, SESSION_COOKIE)) verifyCookie(cookie, false)
      return [...verifiedIds.values()].slice(0, MAX_SESSION_COOKIES)
    }
  }
}
