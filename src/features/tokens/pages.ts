import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { AccountService } from '../../accounts/service.ts'
import {
  isTokenScope,
  newApiTokenForm,
  revokeTokenForm,
  TOKEN_LIFETIME_OPTIONS_DAYS,
  TOKEN_SCOPES
} from '../../accounts/tokens/schema.ts'
import type { TokenService } from '../../accounts/tokens/service.ts'
import type { Config } from '../../config/config.ts'
import { rejectFailedPasswordCheck } from '../../http/auth/failed-attempts.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { logSecurityEvent } from '../../http/logging/security-log.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { rejectForm } from '../../http/response/form-actions.ts'
import { type FormErrors, NO_ERRORS, sendPage, sendRedirect, sendRejection } from '../../http/response/respond.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { rawValue } from '../../shared/form-schema.ts'

const TOKENS_PATH = '/conta/tokens'

interface TokenRoutesDeps {
  config: Config
  tokenService: TokenService
  accountService: AccountService
}

export function registerApiTokenPages(
  app: FastifyInstance,
  { config, tokenService, accountService }: TokenRoutesDeps
): void {
  const renderPage = async (
    request: FastifyRequest,
    reply: FastifyReply,
    form: Record<string, string> = {},
    formErrors: FormErrors = NO_ERRORS
  ) =>
    reply.page('account/tokens', {
      rows: await tokenService.list(request.db, getSignedInAccount(request).id),
      lacksPassword: !(await accountService.hasPassword(request.db, getSignedInAccount(request).id)),
      fields: newApiTokenForm.fields,
      scopes: TOKEN_SCOPES,
      terms: TOKEN_LIFETIME_OPTIONS_DAYS,
      form: { name: '', scope: 'read', days: '365', ...form, operation: form.operation || generateRandomId() },
      ...formErrors
    })

  const listTokens = async (request: FastifyRequest) => {
    const rows = await tokenService.list(request.db, getSignedInAccount(request).id)
    return { tokens: rows.map(({ accountId: _, ...token }) => token) }
  }

  app.get(TOKENS_PATH, (request, reply) =>
    sendPage(reply, { json: () => listTokens(request), page: () => renderPage(request, reply) })
  )

  app.post(TOKENS_PATH, { config: { form: newApiTokenForm, page: TOKENS_PATH } }, async (request, reply) => {
    const fields = getFormBody(request)
    const { db } = request
    const account = getSignedInAccount(request)
    const form = { ...newApiTokenForm.rawValues(fields), operation: rawValue(fields, 'operation') }
    const page = (formErrors: FormErrors) => renderPage(request, reply, form, formErrors)

    const checked = newApiTokenForm.check(fields)
    if (!checked.ok) return sendRejection(reply, { status: 400, error: 'invalid', errors: checked.errors, page })
    const { current, name, scope, days } = checked.value
    if (!isTokenScope(scope)) throw new Error('token scope was not validated')
    const check = await accountService.confirmPassword(db, account.id, current)
    if (check.status !== 'confirmed')
      return rejectFailedPasswordCheck(request, reply, check, { error: 'account', page })

    const created = await tokenService.create(
      db,
      account.id,
      { name, scope, days },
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
      page: () => reply.page('account/token', { name, token: created.token })
    })
  })

  app.post(
    '/conta/tokens/revogar',
    { config: { form: revokeTokenForm, page: TOKENS_PATH } },
    async (request, reply) => {
      const id = rawValue(getFormBody(request), 'id')
      // Another account's token and a missing one get the same response.
      const revoked = await tokenService.revoke(request.db, getSignedInAccount(request).id, id)
      if (revoked) logSecurityEvent(request, 'token.revoked', { token: id })
      return sendRedirect(reply, {
        redirectTo: TOKENS_PATH,
        flash: revoked ? { kind: 'success', key: 'flash.tokenRevoked' } : { kind: 'info', key: 'flash.tokenGone' },
        json: { revoked }
      })
    }
  )
}
