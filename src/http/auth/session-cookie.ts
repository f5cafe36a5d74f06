import type { FastifyRequest } from 'fastify'
import { createHmacSigner, deriveSigningKeys } from '../../shared/signing.ts'
import { cookieValues, hostCookieValues } from '../request/cookies.ts'
import { isHttps } from '../request/https.ts'

export const SESSION_COOKIE_NAME = 'carrinho_session'

/** A session id from a cookie with a valid signature. The session itself may have ended: only the database knows. */
export interface VerifiedSessionId {
  id: string
  /** Whether it came in a `__Host-` cookie, which no other host can have set. */
  hasHostPrefix: boolean
  /** Whether the cookie uses an old secret, and must be replaced before that stops being accepted. */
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
  const { sign, findSigningKey } = createHmacSigner(deriveSigningKeys('session', secrets))

  return {
    encode: (id: string): string => `${id.slice(0, 32)}~${sign(id)}${id.slice(32)}`,

    /** Returns each validly signed id once, those from `__Host-` cookies first. */
    readVerifiedIds(request: FastifyRequest): VerifiedSessionId[] {
      const verifiedIds = new Map<string, VerifiedSessionId>()
      const verifyCookie = (cookie: string, hasHostPrefix: boolean) => {
        const [, start = '', signature = '', route = ''] = SIGNED_ID.exec(cookie) ?? []
        const id = start + route
        const keyIndex = id === '' ? undefined : findSigningKey(id, signature)
        if (keyIndex === undefined || verifiedIds.has(id)) return
        verifiedIds.set(id, { id, hasHostPrefix, needsReissue: keyIndex > 0 })
      }
      for (const cookie of hostCookieValues(request, SESSION_COOKIE_NAME)) verifyCookie(cookie, true)
      // Over TLS, another host of the domain may have planted a cookie without the prefix.
      if (!isHttps(request))
        for (const cookie of cookieValues(request, SESSION_COOKIE_NAME)) verifyCookie(cookie, false)
      return [...verifiedIds.values()].slice(0, MAX_SESSION_COOKIES)
    }
  }
}
