import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { checkNewPasswordForm, newPasswordForm, passwordConfirmationForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import { addDeviceToken, getClientInfo } from '../../http/auth/device-cookie.ts'
import { rejectPassword } from '../../http/auth/failed-attempts.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { getCurrentSessionHash, signIn } from '../../http/auth/session.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { type FormErrors, NO_ERRORS, respond } from '../../http/response/respond.ts'
import { type RawForm, rawValue } from '../../shared/form-schema.ts'
import { OPENID_ACCOUNT_PATH, type OpenIdDeps, redirectToProvider, UNCONFIRMED_LOGIN_PARAM } from './flow.ts'

/**
 * Registers the account page that links or unlinks the OpenID provider, and sets the first password of an account
 * created through it.
 */
export function registerOpenIdAccountRoutes(
  scope: FastifyInstance,
  { accountService, openId: deps }: { accountService: AccountService; openId: OpenIdDeps | undefined }
): void {
  if (!deps) return
  const { cookie, name, hasMail } = deps

  /** Whether the user has just re-authenticated at the provider, in this session. */
  const canSetPassword = (request: FastifyRequest): boolean => {
    const flow = cookie.read(request)?.kept
    return flow?.step === 'shown' && flow.session === request.sessionBinding()
  }

  const renderPage = async (request: FastifyRequest, reply: FastifyReply, formErrors: FormErrors) => {
    const { id } = getAccount(request)
    return reply.page('account/openid', {
      isJoined: await accountService.isLinkedToOpenId(request.db, id),
      lacksPassword: !(await accountService.hasPassword(request.db, id)),
      canSetPassword: canSetPassword(request),
      needsResetLink: rawValue(request.query as RawForm, UNCONFIRMED_LOGIN_PARAM) !== '',
      hasMail,
      choice: newPasswordForm.fields,
      fields: passwordConfirmationForm.fields,
      ...formErrors
    })
  }

  const formContext = (request: FastifyRequest, reply: FastifyReply) => ({
    error: 'account',
    page: (formErrors: FormErrors) => renderPage(request, reply, formErrors)
  })

  scope.get(OPENID_ACCOUNT_PATH, (request, reply) =>
    respond(request, reply, { page: () => renderPage(request, reply, NO_ERRORS) })
  )

  scope.get(`${OPENID_ACCOUNT_PATH}/entrar`, (request, reply) =>
    redirectToProvider(request, reply, deps, {
      next: OPENID_ACCOUNT_PATH,
      errorUrl: OPENID_ACCOUNT_PATH,
      accountId: getAccount(request).id
    })
  )

  scope.post(
    OPENID_ACCOUNT_PATH,
    { config: { form: passwordConfirmationForm, page: OPENID_ACCOUNT_PATH } },
    async (request, reply) => {
      const form = formContext(request, reply)
      const checked = passwordConfirmationForm.check(getFormBody(request))
      if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
      const { id } = getAccount(request)
      const confirmed = await accountService.confirmPassword(request.db, id, checked.value.current)
      if (confirmed !== 'right') return rejectPassword(request, reply, confirmed, form)
      await accountService.unlinkOpenId(request.db, id)
      logSecurityEvent(request, 'openid.parted')
      return respond(request, reply, {
        redirectTo: OPENID_ACCOUNT_PATH,
        flash: { kind: 'success', key: 'flash.openidParted', params: { name } }
      })
    }
  )

  const options = { config: { form: newPasswordForm, page: OPENID_ACCOUNT_PATH } }
  scope.post(`${OPENID_ACCOUNT_PATH}/palavra-passe`, options, async (request, reply) => {
    const account = getAccount(request)
    // The page explains what has to be done first.
    if (!canSetPassword(request)) return reply.redirect(OPENID_ACCOUNT_PATH, 303)
    const form = formContext(request, reply)
    const checked = checkNewPasswordForm(getFormBody(request), account)
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
    const result = await accountService.setFirstPassword(
      request.db,
      account.id,
      checked.value,
      getCurrentSessionHash(request),
      getClientInfo(request)
    )
    if (!result) return reply.redirect(OPENID_ACCOUNT_PATH, 303)
    await signIn(request, account)
    addDeviceToken(request, reply, { account, passwordFingerprint: result.passwordFingerprint })
    cookie.clear(reply)
    logSecurityEvent(request, 'password.changed', { ended: result.ended })
    return respond(request, reply, {
      redirectTo: OPENID_ACCOUNT_PATH,
      flash: { kind: 'success', key: 'flash.passwordChosen' }
    })
  })
}
