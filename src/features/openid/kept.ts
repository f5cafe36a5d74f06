import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { OpenIdLogin } from '../../accounts/openid.ts'
import { clearCookie, createSigner, keysFor, ownValues, setCookie } from '../../http/cookies.ts'
import type { Question } from './provider.ts'

/** What is known between two requests of one who signs in, whichever web server answers them. */
export type Kept =
  /** Is at the provider. `accountId`: is signed in here, and comes back to the own account. */
  | { step: 'asked'; question: Question; next: string; accountId?: number }
  /** Is asked for the password of the account with this e-mail: nothing here signs in without it. */
  | { step: 'joining'; login: OpenIdLogin; email: string; next: string }
  /** Has just signed in there again, in this session. */
  | { step: 'shown'; session: string }

const COOKIE = 'carrinho_openid'
/** Long enough to look up one's password for the provider. */
const KEPT_S = 15 * 60
/** Browsers drop a cookie with more than 4096, its name among them. */
const MAX_LENGTH = 4000

interface Dated {
  kept: Kept
  /** In milliseconds since 1970. */
  since: number
}

export type OpenIdCookie = ReturnType<typeof openIdCookie>

/** One signed cookie of the browser, each step in the place of the one before. */
export function openIdCookie(secrets: string[]) {
  const { sign, signedBy } = createSigner(keysFor('openid', secrets))

  const write = (kept: Kept, since: number): string => {
    const text = deflateRawSync(JSON.stringify({ kept, since } satisfies Dated)).toString('base64url')
    return `${text}.${sign(text)}`
  }

  const read = (value: string): Dated | undefined => {
    const [text = '', signature = ''] = value.split('.')
    if (signedBy(text, signature) === undefined) return undefined
    const dated = JSON.parse(inflateRawSync(Buffer.from(text, 'base64url')).toString()) as Dated
    return Date.now() < dated.since + KEPT_S * 1000 ? dated : undefined
  }

  return {
    write,

    keep(reply: FastifyReply, kept: Kept): void {
      const now = Date.now()
      const value = write(kept, now)
      const isShort = value.length <= MAX_LENGTH || !('next' in kept)
      // If `next` is too long for a cookie, its query is dropped.
      setCookie(
        reply,
        COOKIE,
        isShort ? value : write({ ...kept, next: kept.next.split('?', 1)[0] ?? '' }, now),
        KEPT_S
      )
    },

    /** Undefined for what is past its time, and for what none of our secrets signed. */
    read: (request: FastifyRequest): Dated | undefined =>
      ownValues(request, COOKIE)
        .map(read)
        .find(dated => dated !== undefined),

    forget: (reply: FastifyReply): void => clearCookie(reply, COOKIE)
  }
}
