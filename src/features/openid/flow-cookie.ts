import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { FastifyReply, FastifyRequest } from 'fastify'
import type { OpenIdLogin } from '../../accounts/openid/service.ts'
import {
  clearCookie,
  createSigner,
  findCookieNames,
  keysFor,
  ownValues,
  setCookie
} from '../../http/request/cookies.ts'
import { digest } from '../../shared/crypto.ts'
import type { Question } from './provider.ts'

/** The choices that a user brings from the login page. */
export interface LoginOptions {
  next: string
  /** Whether this is a shared computer. Undefined keeps the choice of the current session. */
  isShared?: boolean | undefined
}

/** The user is at the provider. */
interface PendingRequest extends LoginOptions {
  step: 'asked'
  question: Question
  /** Set if the user is signed in here, and returns to the account page. */
  accountId?: number
}

/** What is known between two requests of one who signs in, whichever web server answers them. */
export type Kept =
  | PendingRequest
  /** Is asked for the password of the account with this e-mail: nothing here signs in without it. */
  | ({ step: 'joining'; login: OpenIdLogin; email: string } & LoginOptions)
  /** The user is new, and has to type an e-mail address, as the provider sent none. */
  | ({ step: 'email'; login: OpenIdLogin; name: string | undefined } & LoginOptions)
  /** Has just signed in there again, in this session. */
  | { step: 'shown'; session: string }

const COOKIE = 'carrinho_openid'
const PENDING_PREFIX = `${COOKIE}_`
/** Long enough to look up one's password for the provider. */
const KEPT_S = 15 * 60
/** Browsers drop a cookie with more than 4096, its name among them. */
const MAX_LENGTH = 4000
/** For all these cookies together: nginx and Apache reject a `Cookie` header of more than 8 KB. */
const MAX_TOTAL_LENGTH = 5000

interface Dated {
  kept: Kept
  /** In milliseconds since 1970. */
  since: number
}

interface SentCookie extends Dated {
  name: string
  /** The length of its name and value. */
  length: number
}

export type OpenIdCookie = ReturnType<typeof openIdCookie>

const getPendingName = (state: string): string => PENDING_PREFIX + digest(state).slice(0, 12)

const isLive = ({ since }: Dated): boolean => Date.now() < since + KEPT_S * 1000

/**
 * Signed cookies. Each pending authorization request has its own, so that tabs do not overwrite each other's. The later steps
 * share one.
 */
export function openIdCookie(secrets: string[]) {
  const { sign, signedBy } = createSigner(keysFor('openid', secrets))

  const write = (kept: Kept, since: number): string => {
    const text = deflateRawSync(JSON.stringify({ kept, since } satisfies Dated)).toString('base64url')
    return `${text}.${sign(text)}`
  }

  /** Returns expired values too, but none that another site on this host has signed. */
  const readSigned = (request: FastifyRequest, name: string): SentCookie[] =>
    ownValues(request, name).flatMap(value => {
      const [text = '', signature = ''] = value.split('.')
      if (signedBy(text, signature) === undefined) return []
      const dated = JSON.parse(inflateRawSync(Buffer.from(text, 'base64url')).toString()) as Dated
      return { ...dated, name, length: name.length + value.length }
    })

  /** Deletes the oldest pending requests that do not fit beside a new cookie of this length. */
  const evictPending = (reply: FastifyReply, newLength: number): void => {
    const { request } = reply
    const pending = findCookieNames(request, PENDING_PREFIX).flatMap(name => readSigned(request, name))
    let total = newLength + (readSigned(request, COOKIE)[0]?.length ?? 0)
    // Browsers send older cookies first, which decides between equal times.
    for (const { name, length } of pending.reverse().sort((a, b) => b.since - a.since)) {
      total += length
      if (total > MAX_TOTAL_LENGTH) clearCookie(reply, name)
    }
  }

  return {
    write,

    keep(reply: FastifyReply, kept: Kept): void {
      const now = Date.now()
      const whole = write(kept, now)
      const isShort = whole.length <= MAX_LENGTH || !('next' in kept)
      // If `next` is too long for a cookie, its query is dropped.
      const value = isShort ? whole : write({ ...kept, next: kept.next.split('?', 1)[0] ?? '' }, now)
      const name = kept.step === 'asked' ? getPendingName(kept.question.state) : COOKIE
      if (kept.step === 'asked') evictPending(reply, name.length + value.length)
      setCookie(reply, name, value, 'isShared' in kept && kept.isShared ? undefined : KEPT_S)
    },

    /** Finds the pending request with this `state`, and deletes its cookie. */
    takePending(reply: FastifyReply, state: string): (PendingRequest & { since: number }) | undefined {
      // Release 5be4ddd stored it in the shared cookie.
      const cookies = [getPendingName(state), COOKIE].flatMap(name => readSigned(reply.request, name))
      for (const { kept, since, name } of cookies.filter(isLive)) {
        if (kept.step !== 'asked' || kept.question.state !== state) continue
        clearCookie(reply, name)
        return { ...kept, since }
      }
      return undefined
    },

    /** Undefined for what is past its time, and for what none of our secrets signed. */
    read: (request: FastifyRequest): Dated | undefined => readSigned(request, COOKIE).find(isLive),

    forget: (reply: FastifyReply): void => clearCookie(reply, COOKIE)
  }
}
