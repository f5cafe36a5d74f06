import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isForeign } from '../../http/auth/csrf.ts'
import { safeNext } from '../../http/auth/require-login.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { respond } from '../../http/response/respond.ts'
import type { MessageKey, Params } from '../../i18n/index.ts'
import { type LoginOptions, type OpenIdCookie, openIdCookie } from './flow-cookie.ts'
import { openIdProvider, type Provider, ProviderError } from './provider.ts'

/** Where the provider sends people back to, as its operator writes it down there. */
export const CALLBACK = '/login/openid/callback'
export const ACCOUNT_PAGE = '/conta/openid'
/** The query parameter with which the account page offers a reset link for the first password. */
export const UNCONFIRMED = 'unconfirmed'

/** What all pages of it share. */
export interface OpenIdParts {
  provider: Provider
  cookie: OpenIdCookie
  /** What people call the provider. */
  name: string
  hasMail: boolean
}

/** Undefined where people sign in with a password only. */
export const openIdParts = ({ openId, sessionSecrets, mail }: Config): OpenIdParts | undefined =>
  openId && {
    provider: openIdProvider(openId, openId.siteUrl + CALLBACK),
    cookie: openIdCookie(sessionSecrets),
    name: openId.name,
    hasMail: mail !== undefined
  }

export const loginPath = ({ next, isShared }: LoginOptions): string =>
  `/login?${isShared ? 'shared=1&' : ''}next=${encodeURIComponent(next)}`

/**
 * Sends somebody to the provider. What does not work is told on the page `back`, where there is another way in.
 * @param accountId who is signed in and comes back to the own account
 */
export async function sendToProvider(
  request: FastifyRequest,
  reply: FastifyReply,
  { provider, cookie, name }: OpenIdParts,
  { back, accountId, ...options }: LoginOptions & { back: string; accountId?: number }
): Promise<unknown> {
  // A link on another site signs nobody in: it ends where our own button is.
  if (isForeign(request)) return reply.redirect(back, 302)
  try {
    const { url, question } = await provider.ask(accountId !== undefined)
    cookie.keep(reply, { step: 'asked', question, ...options, ...(accountId !== undefined && { accountId }) })
    return reply.redirect(url.href, 302)
  } catch (error) {
    return tellFailure(request, reply, name, back, error)
  }
}

/** Logs a ProviderError and shows it on the page `back`. @throws any other error */
export function tellFailure(
  request: FastifyRequest,
  reply: FastifyReply,
  name: string,
  back: string,
  error: unknown
): unknown {
  if (!(error instanceof ProviderError)) throw error
  logSecurity(request, 'openid.failed', { why: error.message })
  return tell(request, reply, back, `openid.${error.outcome}`, { name })
}

/** Responds to a step whose cookie is missing. A signed-in user has finished it already, perhaps in another tab. */
export const rejectStaleStep = (request: FastifyRequest, reply: FastifyReply, name: string): unknown =>
  request.account ? reply.redirect(safeNext(undefined), 302) : tell(request, reply, '/login', 'openid.stale', { name })

/** Why somebody does not get in, said on another page: this address is good for one visit. */
export const tell = (
  request: FastifyRequest,
  reply: FastifyReply,
  goTo: string,
  key: MessageKey,
  params: Params
): unknown => respond(request, reply, { goTo, flash: { kind: 'error', key, params } })
