import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import { forgotPasswordForm, toValidNameAndEmail } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import { getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectThrottledForm } from '../../http/auth/failed-attempts.ts'
import { startLoginSession } from '../../http/auth/login-session.ts'
import type { createSignupPolicy } from '../../http/auth/signup-policy.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import {
  applyEmailTypoChoice,
  findEmailTypoToConfirm,
  toEmailTypoErrors
} from '../../http/response/email-typo-prompt.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { EmailTypo } from '../../shared/email-typos.ts'
import type { FieldErrors, RawFormValues } from '../../shared/form-schema.ts'
import { buildLoginPageUrl, type OpenIdDeps, redirectWithLoginError, rejectStaleOpenIdStep } from './flow.ts'
import type { PostLoginOptions } from './flow-cookie.ts'

export const OPENID_EMAIL_FORM_PATH = '/login/openid/email'

const emailForm = { ...forgotPasswordForm, hidden: ['ask', 'sure'] }

interface OpenIdSignupDeps extends OpenIdDeps {
  accountService: AccountService
  findSignupPermit: ReturnType<typeof createSignupPolicy>
}

export function rejectClosedOpenIdSignup(
  request: FastifyRequest,
  reply: FastifyReply,
  options: PostLoginOptions
): unknown {
  logSecurityEvent(request, 'signup.closed')
  return redirectWithLoginError(reply, buildLoginPageUrl(options), 'openid.closed', {})
}

export async function finishOpenIdSignup(
  request: FastifyRequest,
  reply: FastifyReply,
  account: Account,
  { next, isShared }: PostLoginOptions
): Promise<unknown> {
  await startLoginSession(request, account, isShared)
  logSecurityEvent(request, 'signup', { by: 'openid' })
  return sendRedirect(reply, {
    // A new account has only its first list.
    redirectTo: next === '/' ? '/carrinho/' : next,
    flash: { kind: 'success', key: 'flash.signedUp', params: { name: account.name } }
  })
}

/**
 * Registers the form in which a new user enters the e-mail address that the provider did not send. That address is
 * unverified, so it can only create an account.
 */
export function registerOpenIdEmailFormRoutes(
  scope: FastifyInstance,
  { cookie, name, accountService, findSignupPermit }: OpenIdSignupDeps
): void {
  const renderPage = (
    reply: FastifyReply,
    raw: RawFormValues,
    errors: FormErrors,
    emailTypo: EmailTypo | null = null
  ) =>
    reply.page('auth/openid-email', { fields: emailForm.fields, form: emailForm.rawValues(raw), emailTypo, ...errors })

  scope.get(OPENID_EMAIL_FORM_PATH, async (request, reply) => {
    if (cookie.read(request)?.kept.step !== 'email') return rejectStaleOpenIdStep(request, reply, name)
    return renderPage(reply, {}, NO_ERRORS)
  })

  scope.post(OPENID_EMAIL_FORM_PATH, { config: { form: emailForm } }, async (request, reply) => {
    const flow = cookie.read(request)?.kept
    if (flow?.step !== 'email') return rejectStaleOpenIdStep(request, reply, name)
    const permit = await findSignupPermit(request, flow.next)
    if (!permit) return rejectClosedOpenIdSignup(request, reply, flow)

    const fields = applyEmailTypoChoice(getFormBody(request))
    const formContext = (emailTypo?: EmailTypo) => ({
      error: 'signup',
      page: (errors: FormErrors) => renderPage(reply, fields, errors, emailTypo)
    })
    const reject = (errors: FieldErrors, emailTypo?: EmailTypo) =>
      sendRejection(reply, { ...formContext(emailTypo), status: 400, errors })
    const checked = emailForm.check(fields)
    if (!checked.ok) return reject(checked.errors)
    const identity = toValidNameAndEmail(flow.name, checked.value.email)
    if (!identity) return reject({ email: { key: 'field.email' } })
    const emailTypo = findEmailTypoToConfirm(fields, identity.email)
    if (emailTypo) return reject(toEmailTypoErrors(emailTypo), emailTypo)

    // Only the provider signs a user in to an existing account, or a copy of this cookie would outlast the logout.
    if (await accountService.findByOpenId(request.db, flow.login, identity.email)) {
      cookie.clear(reply)
      return redirectWithLoginError(reply, buildLoginPageUrl(flow), 'openid.stale', { name })
    }
    const result = await accountService.signUpWithOpenId(
      request.db,
      flow.login,
      identity,
      getAuthRequestSource(request),
      permit
    )
    switch (result.status) {
      case 'closed':
        return rejectClosedOpenIdSignup(request, reply, flow)
      case 'emailTaken':
        logSecurityEvent(request, 'signup.taken')
        return reject({ email: { key: 'openid.email.taken', params: { name } } })
      case 'throttled':
        return rejectThrottledForm(request, reply, result, 'signup.throttled', formContext())
      case 'created':
        cookie.clear(reply)
        return finishOpenIdSignup(request, reply, result.account, flow)
    }
  })
}
