import type { FastifyReply, FastifyRequest } from 'fastify'
import { createOpenIdClient, type OpenIdClient, OpenIdProviderError } from '../../accounts/openid/provider.ts'
import type { Config } from '../../config/config.ts'
import { isCrossSite } from '../../http/auth/csrf.ts'
import { toSafeRedirectPath } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { sendRedirect } from '../../http/response/respond.ts'
import type { I18nMessageParams, MessageKey } from '../../i18n/index.ts'
import { createOpenIdFlowCookieStore, type OpenIdFlowCookieStore, type PostLoginOptions } from './flow-cookie.ts'

/** The path of the redirect URI, which the operator registers with the provider. */
export const OPENID_CALLBACK_PATH = '/login/openid/callback'
export const OPENID_SETTINGS_PAGE_PATH = '/conta/openid'
/**
 * The query parameter that is set when the provider did not confirm a new sign-in. The account page then offers a reset
 * link for the first password.
 */
export const OPENID_REAUTH_UNCONFIRMED_PARAM = 'unconfirmed'

/** The dependencies that all OpenID routes share. */
export interface OpenIdDeps {
  provider: OpenIdClient
  cookie: OpenIdFlowCookieStore
  /** The provider's display name. */
  name: string
  hasMail: boolean
}

/** Creates the OpenID provider client and its cookie store. Returns undefined if no provider is configured. */
export const createOpenIdDeps = ({ openId, sessionSecrets, mail }: Config): OpenIdDeps | undefined =>
  openId && {
    provider: createOpenIdClient(openId, openId.siteUrl + OPENID_CALLBACK_PATH),
    cookie: createOpenIdFlowCookieStore(sessionSecrets),
    name: openId.name,
    hasMail: mail !== undefined
  }

export const buildLoginPageUrl = ({ next, isShared }: PostLoginOptions): string =>
  `/login?${isShared ? 'shared=1&' : ''}next=${encodeURIComponent(next)}`

/**
 * Redirects the user to the provider. A failure is shown on the page at `errorUrl`, which offers another way to sign
 * in.
 * @param accountId set if the user is signed in and returns to the account page
 */
export async function redirectToOpenIdProvider(
  request: FastifyRequest,
  reply: FastifyReply,
  { provider, cookie, name }: OpenIdDeps,
  { errorUrl, accountId, ...options }: PostLoginOptions & { errorUrl: string; accountId?: number }
): Promise<unknown> {
  // A link on another site must not start a sign-in, so it leads to the page with our own button.
  if (isCrossSite(request)) return reply.redirect(errorUrl, 302)
  try {
    const { url, checks } = await provider.startAuthorization(accountId !== undefined)
    cookie.set(reply, { step: 'asked', question: checks, ...options, ...(accountId !== undefined && { accountId }) })
    return reply.redirect(url.href, 302)
  } catch (error) {
    return handleOpenIdProviderError(request, reply, name, errorUrl, error)
  }
}

/** Logs an OpenIdProviderError and shows it on the page at `errorUrl`. Rethrows any other error. */
export function handleOpenIdProviderError(
  request: FastifyRequest,
  reply: FastifyReply,
  name: string,
  errorUrl: string,
  error: unknown
): unknown {
  if (!(error instanceof OpenIdProviderError)) throw error
  logSecurityEvent(request, 'openid.failed', { why: error.message })
  return redirectWithLoginError(reply, errorUrl, `openid.${error.outcome}`, { name })
}

/** Responds to a step whose cookie is missing. A signed-in user has finished it already, perhaps in another tab. */
export const rejectStaleOpenIdStep = (request: FastifyRequest, reply: FastifyReply, name: string): unknown =>
  request.account
    ? reply.redirect(toSafeRedirectPath(undefined), 302)
    : redirectWithLoginError(reply, '/login', 'openid.stale', { name })

/** Redirects to another page and shows a sign-in error there, because the current URL works only once. */
export const redirectWithLoginError = (
  reply: FastifyReply,
  redirectTo: string,
  key: MessageKey,
  params: I18nMessageParams
): unknown => sendRedirect(reply, { redirectTo, flash: { kind: 'error', key, params } })
