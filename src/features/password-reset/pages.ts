import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Account } from '../../accounts/login/device-token.ts'
import type { KeptCredentials } from '../../accounts/passwords/change-password.ts'
import type { InvalidResetLinkReason } from '../../accounts/passwords/reset-links.ts'
import { forgotPasswordForm, newPasswordForm, validateNewPasswordForm } from '../../accounts/schema.ts'
import type { AccountService } from '../../accounts/service.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { Config } from '../../config/config.ts'
import { getAuthRequestSource } from '../../http/auth/device-cookie.ts'
import { rejectThrottledForm } from '../../http/auth/failed-attempts.ts'
import {
  buildRevokedTokensNotice,
  logPasswordChange,
  parseKeptCredentials,
  withRevocationFields
} from '../../http/auth/password-change.ts'
import { registerPublicLinkGuards } from '../../http/auth/public-links.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestTranslator } from '../../http/request/language.ts'
import { type FormErrors, NO_ERRORS, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'

const RESET_PATH = '/recuperar'
const LINK_SENT_URL = `${RESET_PATH}?enviada=1`

const resetForm = withRevocationFields(newPasswordForm)

interface PasswordResetDeps {
  config: Config
  accountService: AccountService
  tokenService: Pick<TokenService, 'list'>
}

/** Registers the password reset: the page that sends a reset link, and the page that the link opens. */
export async function registerPasswordResetRoutes(
  scope: FastifyInstance,
  { config, accountService, tokenService }: PasswordResetDeps
): Promise<void> {
  const hasMail = config.mail !== undefined

  const renderRequestForm = (reply: FastifyReply, raw: RawFormValues, formErrors: FormErrors, isSent = false) =>
    reply.page('auth/forgot-password', {
      fields: forgotPasswordForm.fields,
      form: forgotPasswordForm.rawValues(raw),
      hasMail,
      contact: config.supportContact,
      isSent,
      ...formErrors
    })

  scope.get(RESET_PATH, (request, reply) =>
    renderRequestForm(reply, {}, NO_ERRORS, rawValue(request.query as RawFormValues, 'enviada') !== '')
  )

  if (hasMail) {
    scope.post(RESET_PATH, { config: { form: forgotPasswordForm } }, async (request, reply) => {
      const fields = getFormBody(request)
      const form = { error: 'reset', page: (formErrors: FormErrors) => renderRequestForm(reply, fields, formErrors) }
      const checked = forgotPasswordForm.check(fields)
      if (!checked.ok) return sendRejection(reply, { ...form, status: 400, errors: checked.errors })
      const result = await accountService.requestReset(request.db, checked.value.email, getAuthRequestSource(request))
      if (result.status === 'throttled') return rejectThrottledForm(request, reply, result, 'reset.throttled', form)
      logSecurityEvent(request, 'reset.asked', { account: result.accountId ?? null })
      return sendRedirect(reply, { redirectTo: LINK_SENT_URL })
    })
  }

  await scope.register(async resetLinkScope => {
    await registerPublicLinkGuards(resetLinkScope)

    /** Responds with the reason why a reset link is invalid, and what to do instead. */
    const rejectLink = (request: FastifyRequest, reply: FastifyReply, reason: InvalidResetLinkReason) => {
      logSecurityEvent(request, 'reset.refused', { why: reason })
      return sendRejection(reply, {
        status: reason === 'unknown' ? 404 : 410,
        error: `link_${reason}`,
        message: getRequestTranslator(request)(`reset.${reason}`),
        page: formErrors => reply.page('auth/reset', { closed: reason, ...formErrors })
      })
    }
    const getToken = ({ params }: FastifyRequest) => (params as { token: string }).token

    // Mail servers open links to scan them, so a GET must not use up the link.
    resetLinkScope.get(`${RESET_PATH}/:token`, async (request, reply) => {
      const link = await accountService.findResetLink(request.db, getToken(request))
      if (link.status !== 'valid') return rejectLink(request, reply, link.status)
      return renderPasswordForm(request, reply, link.account, {}, NO_ERRORS)
    })

    const renderPasswordForm = async (
      request: FastifyRequest,
      reply: FastifyReply,
      { id, email }: Account,
      keep: KeptCredentials,
      formErrors: FormErrors
    ) =>
      reply.page('auth/reset', {
        closed: null,
        fields: newPasswordForm.fields,
        token: getToken(request),
        email,
        tokens: await tokenService.list(request.db, id),
        isJoined: await accountService.isLinkedToOpenId(request.db, id),
        keep,
        ...formErrors
      })

    resetLinkScope.post(`${RESET_PATH}/:token`, { config: { form: resetForm } }, async (request, reply) => {
      const token = getToken(request)
      const link = await accountService.findResetLink(request.db, token)
      if (link.status !== 'valid') return rejectLink(request, reply, link.status)
      const fields = getFormBody(request)
      const keep = parseKeptCredentials(fields)
      const checked = validateNewPasswordForm(fields, link.account)
      if (!checked.ok) {
        const page = (formErrors: FormErrors) => renderPasswordForm(request, reply, link.account, keep, formErrors)
        return sendRejection(reply, { status: 400, error: 'reset', errors: checked.errors, page })
      }
      const source = getAuthRequestSource(request)
      const result = await accountService.resetPassword(request.db, token, checked.value, source, keep)
      if (result.status !== 'reset') return rejectLink(request, reply, result.status)
      logPasswordChange(request, 'password.reset', result.accountId, result.revoked)
      return sendRedirect(reply, {
        redirectTo: '/login',
        flash: { kind: 'success', key: 'flash.passwordReset', also: buildRevokedTokensNotice(result.revoked) }
      })
    })
  })
}
