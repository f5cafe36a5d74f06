import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { currentPasswordForm, newPasswordForm, validateNewPasswordForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import { addDeviceToken, getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectFailedPasswordCheck } from '../../http/auth/failed-attempts.ts'
import { getCurrentSessionHash, startLoginSession } from '../../http/auth/login-session.ts'
import {
  buildRevokedTokensNotice,
  logPasswordChange,
  parseKeptCredentials,
  withRevocationFields
} from '../../http/auth/password-change.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import {
  OPENID_REAUTH_UNCONFIRMED_PARAM,
  OPENID_SETTINGS_PAGE_PATH,
  type OpenIdDeps,
  redirectToOpenIdProvider
} from './flow.ts'

interface OpenIdSettingsDeps {
  accountService: AccountService
  tokenService: Pick<TokenService, 'list'>
  openId: OpenIdDeps | undefined
}

/**
 * Registers the account page that links or unlinks the OpenID provider, and sets the first password of an account
 * created through it.
 */
export function registerOpenIdSettingsRoutes(
  scope: FastifyInstance,
  { accountService, tokenService, openId: deps }: OpenIdSettingsDeps
): void {
  if (!deps) return
  const { cookie, name, hasMail } = deps

  /** Whether the user has just re-authenticated at the provider, in this session. */
  const canSetPassword = (request: FastifyRequest): boolean => {
    const flow = cookie.read(request)?.kept
    return flow?.step === 'shown' && flow.session === request.sessionBinding()
  }

  const renderPage = async (request: FastifyRequest, reply: FastifyReply, formErrors: FormErrors) => {
    const { id } = getSignedInAccount(request)
    return reply.page('account/openid', {
      isJoined: await accountService.isLinkedToOpenId(request.db, id),
      lacksPassword: !(await accountService.hasPassword(request.db, id)),
      canSetPassword: canSetPassword(request),
      needsResetLink: rawValue(request.query as RawFormValues, OPENID_REAUTH_UNCONFIRMED_PARAM) !== '',
      hasMail,
      tokens: await tokenService.list(request.db, id),
      keep: parseKeptCredentials(getFormBody(request)),
      choice: newPasswordForm.fields,
      fields: currentPasswordForm.fields,
      ...formErrors
    })
  }

  const formContext = (request: FastifyRequest, reply: FastifyReply) => ({
    error: 'account',
    page: (formErrors: FormErrors) => renderPage(request, reply, formErrors)
  })

  scope.get(OPENID_SETTINGS_PAGE_PATH, (request, reply) => renderPage(request, reply, NO_ERRORS))

  scope.get(`${OPENID_SETTINGS_PAGE_PATH}/entrar`, (request, reply) =>
    redirectToOpenIdProvider(request, reply, deps, {
      next: OPENID_SETTINGS_PAGE_PATH,
      errorUrl: OPENID_SETTINGS_PAGE_PATH,
      accountId: getSignedInAccount(request).id
    })
  )

  scope.post(
    OPENID_SETTINGS_PAGE_PATH,
    { config: { form: currentPasswordForm, page: OPENID_SETTINGS_PAGE_PATH } },
    async (request, reply) => {
      const form = formContext(request, reply)
      const checked = currentPasswordForm.check(getFormBody(request))
      if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
      const { id } = getSignedInAccount(request)
      const check = await accountService.confirmPassword(request.db, id, checked.value.current)
      if (check.status !== 'confirmed') return rejectFailedPasswordCheck(request, reply, check, form)
      await accountService.unlinkOpenId(request.db, id)
      logSecurityEvent(request, 'openid.parted')
      return sendRedirect(reply, {
        redirectTo: OPENID_SETTINGS_PAGE_PATH,
        flash: { kind: 'success', key: 'flash.openidParted', params: { name } }
      })
    }
  )

  const options = { config: { form: withRevocationFields(newPasswordForm), page: OPENID_SETTINGS_PAGE_PATH } }
  scope.post(`${OPENID_SETTINGS_PAGE_PATH}/palavra-passe`, options, async (request, reply) => {
    const account = getSignedInAccount(request)
    // The page explains what has to be done first.
    if (!canSetPassword(request)) return reply.redirect(OPENID_SETTINGS_PAGE_PATH, 303)
    const form = formContext(request, reply)
    const fields = getFormBody(request)
    const checked = validateNewPasswordForm(fields, account)
    if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
    const result = await accountService.setFirstPassword(
      request.db,
      account.id,
      checked.value,
      { ...parseKeptCredentials(fields), sessionHash: getCurrentSessionHash(request) },
      getAuthRequestSource(request)
    )
    if (!result) return reply.redirect(OPENID_SETTINGS_PAGE_PATH, 303)
    await startLoginSession(request, account)
    addDeviceToken(request, reply, { account, passwordFingerprint: result.passwordFingerprint })
    cookie.clear(reply)
    logPasswordChange(request, 'password.changed', account.id, result.revoked)
    return sendRedirect(reply, {
      redirectTo: OPENID_SETTINGS_PAGE_PATH,
      flash: { kind: 'success', key: 'flash.passwordChosen', also: buildRevokedTokensNotice(result.revoked) }
    })
  })
}
