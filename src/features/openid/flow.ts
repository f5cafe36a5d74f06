import type { FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isCrossSite } from '../../http/auth/csrf.ts'
import { toSafeNextPath } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { respond } from '../../http/response/respond.ts'
import type { MessageKey, MessageParams } from '../../i18n/index.ts'
import { createOpenIdFlowCookie, type LoginOptions, type OpenIdFlowCookie } from './flow-cookie.ts'
import { createOpenIdProvider, type OpenIdProvider, OpenIdProviderError } from './provider.ts'

/** Where the provider sends people back to, as its operator writes it down there. */
export const OPENID_CALLBACK_PATH = '/login/openid/callback'
export const OPENID_ACCOUNT_PATH = '/conta/openid'
/** The query parameter with which the account page offers a reset link for the first password. */
export const UNCONFIRMED_LOGIN_PARAM = 'unconfirmed'

/** What all pages of it share. */
export interface OpenIdDeps {
  provider: OpenIdProvider
  cookie: OpenIdFlowCookie
  /** What people call the provider. */
  name: string
  hasMail: boolean
}

/** Undefined where people sign in with a password only. */
export const createOpenIdDeps = ({ openId, sessionSecrets, mail }: Config): OpenIdDeps | undefined =>
  openId && {
    provider: createOpenIdProvider(openId, openId.siteUrl + OPENID_CALLBACK_PATH),
    cookie: createOpenIdFlowCookie(sessionSecrets),
    name: openId.name,
    hasMail: mail !== undefined
  }

export const buildLoginPath = ({ next, isShared }: LoginOptions): string =>
  `/login?${isShared ? 'shared=1&' : ''}next=${encodeURIComponent(next)}`

/**
 * Sends somebody to the provider. What does not work is told on the page `back`, where there is another way in.
 * @param accountId who is signed in and comes back to the own account
 */
export async function redirectToProvider(
  request: FastifyRequest,
  reply: FastifyReply,
  { provider, cookie, name }: OpenIdDeps,
  { errorUrl, accountId, ...options }: LoginOptions & { errorUrl: string; accountId?: number }
): Promise<unknown> {
  // A link on another site signs nobody in: it ends where our own button is.
  if (isCrossSite(request)) return reply.redirect(errorUrl, 302)
  try {
    const { url, checks } = await provider.startAuthorization(accountId !== undefined)
    cookie.set(reply, { step: 'asked', question: checks, ...options, ...(accountId !== undefined && { accountId }) })
    return reply.redirect(url.href, 302)
  } catch (error) {
    return handleProviderError(request, reply, name, errorUrl, error)
  }
}

/** Logs a ProviderError and shows it on the page `back`. @throws any other error */
export function handleProviderError(
  request: FastifyRequest,
  reply: FastifyReply,
  name: string,
  errorUrl: string,
  error: unknown
): unknown {
  if (!(error instanceof OpenIdProviderError)) throw error
  logSecurityEvent(request, 'openid.failed', { why: error.message })
  return redirectWithError(request, reply, errorUrl, `openid.${error.outcome}`, { name })
}

/** Responds to a step whose cookie is missing. A signed-in user has finished it already, perhaps in another tab. */
export const rejectStaleLoginStep = (request: FastifyRequest, reply: FastifyReply, name: string): unknown =>
  request.account
    ? reply.redirect(toSafeNextPath(undefined), 302)
    : redirectWithError(request, reply, '/login', 'openid.stale', { name })

/** Why somebody does not get in, said on another page: this address is good for one visit. */
export const redirectWithError = (
  request: FastifyRequest,
  reply: FastifyReply,
  redirectTo: string,
  key: MessageKey,
  params: MessageParams
): unknown => respond(request, reply, { redirectTo, flash: { kind: 'error', key, params } })
