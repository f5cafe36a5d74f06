import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import type { OpenIdUserClaims } from '../../accounts/openid/provider.ts'
import { currentPasswordForm, toValidNameAndEmail } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { addDeviceToken, getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectFailedLogin } from '../../http/auth/failed-attempts.ts'
import { getPostLoginPath } from '../../http/auth/last-list.ts'
import { startLoginSession } from '../../http/auth/login-session.ts'
import { registerPublicLinkGuards } from '../../http/auth/public-links.ts'
import { isSharedComputerBoxChecked } from '../../http/auth/shared-computer.ts'
import { createSignupPolicy } from '../../http/auth/signup-policy.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { toSafeLocalPath } from '../../http/request/local-path.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { formatDuration } from '../../i18n/index.ts'
import type { LastListService } from '../../lists/last-used/service.ts'
import type { SharingService } from '../../lists/sharing/service.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import type { OpenIdDeps } from './flow.ts'
import {
  buildLoginPageUrl,
  handleOpenIdProviderError,
  OPENID_CALLBACK_PATH,
  OPENID_REAUTH_UNCONFIRMED_PARAM,
  OPENID_SETTINGS_PAGE_PATH,
  redirectToOpenIdProvider,
  redirectWithLoginError,
  rejectStaleOpenIdStep
} from './flow.ts'
import type { PostLoginOptions } from './flow-cookie.ts'
import {
  finishOpenIdSignup,
  OPENID_EMAIL_FORM_PATH,
  registerOpenIdEmailFormRoutes,
  rejectClosedOpenIdSignup
} from './signup.ts'

const LINK_ACCOUNT_PATH = '/login/openid/join'

interface OpenIdLoginDeps {
  config: Config
  openId: OpenIdDeps | undefined
  accountService: AccountService
  lastListService: LastListService
  sharingService: SharingService
}

/**
 * Registers the OpenID sign-in: the redirect to the provider, its callback, and the password form that links an
 * existing account. Does nothing if no provider is configured.
 */
export async function registerOpenIdLoginRoutes(
  scope: FastifyInstance,
  { config, openId, accountService, lastListService, sharingService }: OpenIdLoginDeps
): Promise<void> {
  if (!openId) return
  const { provider, cookie, name } = openId
  const findSignupPermit = createSignupPolicy(config, sharingService)
  const deps = { ...openId, accountService, findSignupPermit }

  /** Handles a provider user's first sign-in: starts linking their account, creates one, or reports why it cannot. */
  const handleFirstLogin = async (
    request: FastifyRequest,
    reply: FastifyReply,
    providerUser: OpenIdUserClaims,
    options: PostLoginOptions
  ) => {
    const { db } = request
    const loginUrl = buildLoginPageUrl(options)
    const identity = toValidNameAndEmail(providerUser.name, providerUser.email)
    if (!identity) request.log.warn({ claim: 'email' }, 'OpenID provider sent no usable email claim')
    if (identity && providerUser.isEmailVerified && (await accountService.findByEmail(db, identity.email))) {
      cookie.set(reply, { step: 'joining', login: toOpenIdLogin(providerUser), email: identity.email, ...options })
      return reply.redirect(LINK_ACCOUNT_PATH, 303)
    }
    const permit = await findSignupPermit(request, options.next)
    if (!permit) return rejectClosedOpenIdSignup(request, reply, options)
    if (!identity) {
      // A longer name would be rejected later, and might not fit into the cookie.
      const userName =
        providerUser.name && !hasMoreCodePointsThan(providerUser.name, MAX_TEXT_FIELD_LENGTH)
          ? providerUser.name
          : undefined
      cookie.set(reply, { step: 'email', login: toOpenIdLogin(providerUser), name: userName, ...options })
      return reply.redirect(OPENID_EMAIL_FORM_PATH, 303)
    }
    const result = await accountService.signUpWithOpenId(
      db,
      toOpenIdLogin(providerUser),
      identity,
      getAuthRequestSource(request),
      permit
    )
    switch (result.status) {
      case 'closed':
        return rejectClosedOpenIdSignup(request, reply, options)
      case 'emailTaken':
        logSecurityEvent(request, 'signup.taken')
        return redirectWithLoginError(reply, loginUrl, 'openid.unverified', { name })
      case 'throttled': {
        logSecurityEvent(request, 'signup.throttled', { waitSeconds: result.waitSeconds })
        const wait = formatDuration(getRequestLanguage(request), result.waitSeconds)
        return redirectWithLoginError(reply, loginUrl, 'signup.throttled', { wait })
      }
      case 'created':
        return finishOpenIdSignup(request, reply, result.account, options)
    }
  }

  /** Handles the callback for a user who went to the provider from their account page. */
  const returnToAccount = async (
    request: FastifyRequest,
    reply: FastifyReply,
    providerUser: OpenIdUserClaims,
    linkedAccount: Account | undefined,
    pending: { accountId: number; since: number }
  ) => {
    const { account } = request
    if (account?.id !== pending.accountId)
      return redirectWithLoginError(reply, buildLoginPageUrl({ next: OPENID_SETTINGS_PAGE_PATH }), 'openid.stale', {
        name
      })
    if (linkedAccount && linkedAccount.id !== account.id) {
      return redirectWithLoginError(reply, OPENID_SETTINGS_PAGE_PATH, 'openid.others', { name })
    }
    if (!linkedAccount) {
      cookie.set(reply, {
        step: 'joining',
        login: toOpenIdLogin(providerUser),
        email: account.email,
        next: OPENID_SETTINGS_PAGE_PATH
      })
      return reply.redirect(LINK_ACCOUNT_PATH, 303)
    }
    // Without a recent `auth_time` the provider may have reused its session, which proves nothing about who is at this
    // browser.
    if (providerUser.authenticatedAt === undefined || providerUser.authenticatedAt < pending.since - CLOCK_SKEW_MS) {
      request.log.warn({ claim: 'auth_time' }, 'OpenID provider did not confirm a new sign-in')
      return reply.redirect(`${OPENID_SETTINGS_PAGE_PATH}?${OPENID_REAUTH_UNCONFIRMED_PARAM}=1`, 303)
    }
    cookie.set(reply, { step: 'shown', session: request.sessionBinding() })
    return reply.redirect(OPENID_SETTINGS_PAGE_PATH, 303)
  }

  await scope.register(async loginScope => {
    await registerPublicLinkGuards(loginScope)
    registerOpenIdEmailFormRoutes(loginScope, deps)

    loginScope.get<{ Querystring: RawFormValues }>('/login/openid', async (request, reply) => {
      const next = toSafeLocalPath(request.query.next) ?? '/'
      if (request.account) return reply.redirect(next, 302)
      const options = { next, isShared: isSharedComputerBoxChecked(request.query) }
      return redirectToOpenIdProvider(request, reply, deps, { ...options, errorUrl: buildLoginPageUrl(options) })
    })

    loginScope.get<{ Querystring: RawFormValues }>(OPENID_CALLBACK_PATH, async (request, reply) => {
      // The provider's code works once, so it is not spent during an outage.
      if (request.outage) throw request.outage
      const pending = cookie.takePending(reply, rawValue(request.query, 'state'))
      if (!pending) return rejectStaleOpenIdStep(request, reply, name)
      const { question: checks, next, isShared, accountId } = pending
      let providerUser: OpenIdUserClaims
      try {
        providerUser = await provider.completeAuthorization(request.url.split('?')[1] ?? '', checks)
      } catch (error) {
        return handleOpenIdProviderError(
          request,
          reply,
          name,
          accountId === undefined ? buildLoginPageUrl(pending) : OPENID_SETTINGS_PAGE_PATH,
          error
        )
      }
      // The wait for the provider does not count against the database's deadline.
      request.db.resetDeadline()
      const linkedAccount = await accountService.findByOpenId(
        request.db,
        toOpenIdLogin(providerUser),
        providerUser.email
      )
      if (accountId !== undefined) {
        return returnToAccount(request, reply, providerUser, linkedAccount, { accountId, since: pending.since })
      }
      if (!linkedAccount) return handleFirstLogin(request, reply, providerUser, { next, isShared })
      const redirectTo = await getPostLoginPath(request, lastListService, linkedAccount.id, next)
      // If another tab has signed in meanwhile, a new session would invalidate that tab's forms.
      if (request.account?.id !== linkedAccount.id || (isShared && !request.isSharedComputer)) {
        await startLoginSession(request, linkedAccount, isShared)
        logSecurityEvent(request, 'login', { by: 'openid' })
      }
      return sendRedirect(reply, { redirectTo })
    })

    const renderLinkPage = (reply: FastifyReply, email: string, formErrors: FormErrors) =>
      reply.page('auth/openid-join', { email, fields: currentPasswordForm.fields, ...formErrors })

    const findLinkingState = (request: FastifyRequest) => {
      const flow = cookie.read(request)?.kept
      return flow?.step === 'joining' ? flow : undefined
    }

    loginScope.get(LINK_ACCOUNT_PATH, async (request, reply) => {
      const linking = findLinkingState(request)
      if (!linking) return rejectStaleOpenIdStep(request, reply, name)
      return renderLinkPage(reply, linking.email, NO_ERRORS)
    })

    loginScope.post(LINK_ACCOUNT_PATH, { config: { form: currentPasswordForm } }, async (request, reply) => {
      const linking = findLinkingState(request)
      if (!linking) return rejectStaleOpenIdStep(request, reply, name)
      const { login, email, next, isShared } = linking
      const form = { error: 'login', page: (formErrors: FormErrors) => renderLinkPage(reply, email, formErrors) }
      const checked = currentPasswordForm.check(getFormBody(request))
      if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })

      const password = checked.value.current
      const result = await accountService.logIn(request.db, { email, password }, getAuthRequestSource(request))
      if (result.status !== 'authenticated')
        return rejectFailedLogin(request, reply, result, form, { errors: { password: { key: 'field.passwordWrong' } } })
      const { account } = result
      const redirectTo = await getPostLoginPath(request, lastListService, account.id, next)
      cookie.clear(reply)
      if (!(await accountService.linkOpenId(request.db, account.id, login))) {
        return redirectWithLoginError(reply, buildLoginPageUrl(linking), 'openid.others', { name })
      }
      await startLoginSession(request, account, isShared)
      addDeviceToken(request, reply, result)
      logSecurityEvent(request, 'login')
      logSecurityEvent(request, 'openid.joined')
      return sendRedirect(reply, {
        redirectTo,
        flash: { kind: 'success', key: 'flash.openidJoined', params: { name } }
      })
    })
  })
}

/** The allowed difference between the clocks of the provider and our servers. */
const CLOCK_SKEW_MS = 60_000

const toOpenIdLogin = ({ issuer, subject }: OpenIdUserClaims) => ({ issuer, subject })
