import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import {
  newApiTokenForm,
  revokeTokenForm,
  TOKEN_LIFETIME_OPTIONS_DAYS,
  TOKEN_SCOPES
} from '../../accounts/tokens/schema.ts'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import { type FormErrors, NO_ERRORS, sendPage } from '../../http/response/respond.ts'
import { generateRandomId } from '../../shared/crypto.ts'
import { createTokenFromForm, revokeTokenFromForm, type TokenRoutesDeps } from './token-form.ts'

const TOKENS_PATH = '/conta/tokens'

export function registerApiTokenPages(app: FastifyInstance, deps: TokenRoutesDeps): void {
  const { tokenService, accountService } = deps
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
    return createTokenFromForm(request, reply, deps, {
      fields: getFormBody(request),
      renderForm: (form, formErrors) => renderPage(request, reply, form, formErrors),
      renderToken: created => reply.page('account/token', created)
    })
  })

  app.post('/conta/tokens/revogar', { config: { form: revokeTokenForm, page: TOKENS_PATH } }, (_request, reply) =>
    revokeTokenFromForm(reply, deps, TOKENS_PATH, { revoked: 'flash.tokenRevoked', missing: 'flash.tokenGone' })
  )
}
