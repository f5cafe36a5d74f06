import type { FastifyReply, FastifyRequest } from 'fastify'
import { createOpenIdProvider, type OpenIdProvider, OpenIdProviderError } from '../../accounts/openid/provider.ts'
import type { Config } from '../../config/config.ts'
import { isCrossSite } from '../../http/auth/csrf.ts'
import { toSafeNextPath } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { respond } from '../../http/response/respond.ts'
import type { MessageKey, MessageParams } from '../../i18n/index.ts'
import { createOpenIdFlowCookie, type LoginOptions, type OpenIdFlowCookie } from './flow-cookie.ts'

/** The path of the redirect URI, which the operator registers with the provider. */
export const OPENID_CALLBACK_PATH = '/login/openid/callback'
export const OPENID_ACCOUNT_PATH = '/conta/openid'
/** The query parameter with which the account page offers a reset link for the first password. */
export const UNCONFIRMED_LOGIN_PARAM = 'unconfirmed'

/** The dependencies that all OpenID routes share. */
export interface OpenIdDeps {
  provider: OpenIdProvider
  cookie: OpenIdFlowCookie
  /** The provider's display name. */
  name: string
  hasMail: boolean
}

/** Creates the OpenID provider client and its cookie store. Returns undefined if no provider is configured. */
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
 * Redirects the user to the provider. A failure is shown on the page at `errorUrl`, which offers another way to sign
 * in.
 * @param accountId set if the user is signed in and returns to the account page
 */
export async function redirectToProvider(
  request: FastifyRequest,
  reply: FastifyReply,
  { provider, cookie, name }: OpenIdDeps,
  { errorUrl, accountId, ...options }: LoginOptions & { errorUrl: string; accountId?: number }
): Promise<unknown> {
  // A link on another site must not start a sign-in, so it leads to the page with our own button.
  if (isCrossSite(request)) return reply.redirect(errorUrl, 302)
  try {
    const { url, checks } = await provider.startAuthorization(accountId !== undefined)
    cookie.set(reply, { step: 'asked', question: checks, ...options, ...(accountId !== undefined && { accountId }) })
    return reply.redirect(url.href, 302)
  } catch (error) {
    return handleProviderError(request, reply, name, errorUrl, error)
  }
}

/** Logs an OpenIdProviderError and shows it on the page at `errorUrl`. Rethrows any other error. */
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

/** Redirects to another page and shows a sign-in error there, because the current URL works only once. */
export const redirectWithError = (
  request: FastifyRequest,
  reply: FastifyReply,
  redirectTo: string,
  key: MessageKey,
  params: MessageParams
): unknown => respond(request, reply, { redirectTo, flash: { kind: 'error', key, params } })
