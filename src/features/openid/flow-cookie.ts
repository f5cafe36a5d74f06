import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { AuthorizationChecks } from '../../accounts/openid/provider.ts'
import type { OpenIdIdentity } from '../../accounts/openid/service.ts'
import { clearCookie, findCookieNamesByPrefix, setCookie, trustedCookieValues } from '../../http/request/cookies.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { createHmacSigner, deriveSigningKeys } from '../../shared/signing.ts'

/** The options that a user brings from the login page: where to go afterwards, and whether the computer is shared. */
export interface PostLoginOptions {
  next: string
  /** Whether this is a shared computer. Undefined keeps the choice of the current session. */
  isShared?: boolean | undefined
}

/** An authorization request that is in progress: the user has been redirected to the provider. */
interface PendingRequest extends PostLoginOptions {
  step: 'asked'
  question: AuthorizationChecks
  /** Set if the user is signed in here, and returns to the account page. */
  accountId?: number
}

/**
 * The state of an OpenID sign-in between two requests. It is stored in a cookie, so that any web server can continue
 * it.
 */
type OidcFlowState =
  | PendingRequest
  /** The user must enter the password of the account with this e-mail address; this state alone signs no one in. */
  | ({ step: 'joining'; login: OpenIdIdentity; email: string } & PostLoginOptions)
  /** The user is new, and has to type an e-mail address, as the provider sent none. */
  | ({ step: 'email'; login: OpenIdIdentity; name: string | undefined } & PostLoginOptions)
  /** The user has just re-authenticated at the provider, in this session. */
  | { step: 'shown'; session: string }

const COOKIE_NAME = 'carrinho_openid'
const PENDING_PREFIX = `${COOKIE_NAME}_`
/** The lifetime of the sign-in cookies: long enough for the user to look up their password for the provider. */
const COOKIE_MAX_AGE_SECONDS = 15 * 60
/** The maximum length of one cookie. Browsers drop a cookie of more than 4096 bytes, including its name. */
const MAX_COOKIE_LENGTH = 4000
/** The limit for all these cookies together: nginx and Apache reject a `Cookie` header of more than 8 KB. */
const MAX_TOTAL_LENGTH = 5000

interface CookiePayload {
  kept: OidcFlowState
  /** When the state was stored, in milliseconds since 1970. */
  since: number
}

interface ReceivedCookie extends CookiePayload {
  name: string
  /** The combined length of the cookie's name and value. */
  length: number
}

export type OpenIdFlowCookieStore = ReturnType<typeof createOpenIdFlowCookieStore>

const getPendingName = (state: string): string => PENDING_PREFIX + computeSha256Digest(state).slice(0, 12)

const isLive = ({ since }: CookiePayload): boolean => Date.now() < since + COOKIE_MAX_AGE_SECONDS * 1000

/**
 * Creates the store for OpenID sign-in state in signed cookies. Each pending authorization request has its own cookie,
 * so that tabs do not overwrite each other's. The later steps share one.
 */
export function createOpenIdFlowCookieStore(secrets: string[]) {
  const { sign, findSigningKey } = createHmacSigner(deriveSigningKeys('openid', secrets))

  const encode = (flow: OidcFlowState, since: number): string => {
    const text = deflateRawSync(JSON.stringify({ kept: flow, since } satisfies CookiePayload)).toString('base64url')
    return `${text}.${sign(text)}`
  }

  /**
   * Reads the cookies with this name that carry our signature, expired ones included. Those of another site on this
   * host are ignored.
   */
  const readSigned = (request: FastifyRequest, name: string): ReceivedCookie[] =>
    trustedCookieValues(request, name).flatMap(value => {
      const [text = '', signature = ''] = value.split('.')
      if (findSigningKey(text, signature) === undefined) return []
      const payload = JSON.parse(inflateRawSync(Buffer.from(text, 'base64url')).toString()) as CookiePayload
      return { ...payload, name, length: name.length + value.length }
    })

  /** Deletes the oldest pending requests that do not fit beside a new cookie of this length. */
  const evictPending = (reply: FastifyReply, newLength: number): void => {
    const { request } = reply
    const pending = findCookieNamesByPrefix(request, PENDING_PREFIX).flatMap(name => readSigned(request, name))
    let total = newLength + (readSigned(request, COOKIE_NAME)[0]?.length ?? 0)
    // Browsers send older cookies first, which decides between equal times.
    for (const { name, length } of pending.reverse().sort((a, b) => b.since - a.since)) {
      total += length
      if (total > MAX_TOTAL_LENGTH) clearCookie(reply, name)
    }
  }

  return {
    encode,

    set(reply: FastifyReply, flow: OidcFlowState): void {
      const now = Date.now()
      const encoded = encode(flow, now)
      const fits = encoded.length <= MAX_COOKIE_LENGTH || !('next' in flow)
      // If `next` is too long for a cookie, its query is dropped.
      const value = fits ? encoded : encode({ ...flow, next: flow.next.split('?', 1)[0] ?? '' }, now)
      const name = flow.step === 'asked' ? getPendingName(flow.question.state) : COOKIE_NAME
      if (flow.step === 'asked') evictPending(reply, name.length + value.length)
      setCookie(reply, name, value, 'isShared' in flow && flow.isShared ? undefined : COOKIE_MAX_AGE_SECONDS)
    },

    /** Finds the pending request with this `state`, and deletes its cookie. */
    takePending(reply: FastifyReply, state: string): (PendingRequest & { since: number }) | undefined {
      for (const { kept: flow, since, name } of readSigned(reply.request, getPendingName(state)).filter(isLive)) {
        if (flow.step !== 'asked' || flow.question.state !== state) continue
        clearCookie(reply, name)
        return { ...flow, since }
      }
      return undefined
    },

    /** Reads the shared cookie. Returns undefined if it has expired or none of our secrets signed it. */
    read: (request: FastifyRequest): CookiePayload | undefined => readSigned(request, COOKIE_NAME).find(isLive),

    clear: (reply: FastifyReply): void => clearCookie(reply, COOKIE_NAME)
  }
}
