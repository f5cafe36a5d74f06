import type { FastifyReply, FastifyRequest } from 'fastify'
import type { AccountService } from '../../accounts/service.ts'
import { isTokenScope, newApiTokenForm } from '../../accounts/tokens/schema.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { Config } from '../../config/config.ts'
import { rejectFailedPasswordCheck } from '../../http/auth/failed-attempts.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { getRequestLanguage } from '../../http/request/language.ts'
import { rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, sendPage, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import type { MessageKey } from '../../i18n/index.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'

export interface TokenRoutesDeps {
  config: Config
  tokenService: TokenService
  accountService: AccountService
}

interface TokenSubmission {
  fields: RawFormValues
  renderForm(form: Record<string, string>, formErrors: FormErrors): Promise<string>
  renderToken(created: { name: string; token: string }): Promise<string>
}

/** Confirms the user's password, and creates and shows a token. */
export async function createTokenFromForm(
  request: FastifyRequest,
  reply: FastifyReply,
  { config, tokenService, accountService }: TokenRoutesDeps,
  { fields, renderForm, renderToken }: TokenSubmission
): Promise<unknown> {
  const { db } = request
  const account = getSignedInAccount(request)
  const form = { ...newApiTokenForm.rawValues(fields), operation: rawValue(fields, 'operation') }
  const page = (formErrors: FormErrors) => renderForm(form, formErrors)

  const checked = newApiTokenForm.check(fields)
  if (!checked.ok) return sendRejection(reply, { status: 400, error: 'invalid', errors: checked.errors, page })
  const { current, name, scope, days } = checked.value
  if (!isTokenScope(scope)) throw new Error('token scope was not validated')
  const check = await accountService.confirmPassword(db, account.id, current)
  if (check.status !== 'confirmed') return rejectFailedPasswordCheck(request, reply, check, { error: 'account', page })

  const created = await tokenService.create(
    db,
    account.id,
    { name, scope, days, language: getRequestLanguage(request) },
    { operation: form.operation || generateRandomId(), secrets: config.sessionSecrets }
  )
  if (created.status === 'tooManyTokens') return rejectForm(reply, 'tooManyTokens', { page })
  if (created.status === 'keyReused') {
    form.operation = ''
    return rejectForm(reply, 'keyReused', { page, key: 'tokens.again' })
  }
  // A password reset during the first check could not revoke this token, which did not exist yet.
  db.requireFreshRead()
  const recheck = await accountService.confirmPassword(db, account.id, current)
  if (recheck.status !== 'confirmed') {
    await tokenService.revoke(db, account.id, created.id)
    form.operation = ''
    return rejectFailedPasswordCheck(request, reply, recheck, { error: 'account', page })
  }
  logSecurityEvent(request, 'token.made', { token: created.id, scope })
  // Only this response shows the token. A redirect would have to carry it along.
  return sendPage(reply, {
    json: () => ({ token: created.token, id: created.id }),
    page: () => renderToken({ name, token: created.token })
  })
}

/** Revokes the token that the form names. Another account's token and a missing one get the same response. */
export async function revokeTokenFromForm(
  reply: FastifyReply,
  { tokenService }: TokenRoutesDeps,
  redirectTo: string,
  messages: Record<'revoked' | 'missing', MessageKey>
): Promise<unknown> {
  const { request } = reply
  const id = rawValue(getFormBody(request), 'id')
  const revoked = await tokenService.revoke(request.db, getSignedInAccount(request).id, id)
  if (revoked) logSecurityEvent(request, 'token.revoked', { token: id })
  return sendRedirect(reply, {
    redirectTo,
    flash: revoked ? { kind: 'success', key: messages.revoked } : { kind: 'info', key: messages.missing },
    json: { revoked }
  })
}
