import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Accounts } from '../../accounts/service.ts'
import { isScope, revokeForm, scopes, TERMS, tokenForm } from '../../accounts/tokens/schema.ts'
import type { Tokens } from '../../accounts/tokens/service.ts'
import type { Config } from '../../config/config.ts'
import { refusePassword } from '../../http/auth/failed-attempts.ts'
import { getAccount } from '../../http/auth/require-login.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { refuseForm } from '../../http/response/form-actions.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { newKey } from '../../shared/crypto.ts'
import { typed } from '../../shared/form-schema.ts'

const PAGE = '/conta/tokens'

interface Parts {
  config: Config
  tokens: Tokens
  accounts: Accounts
}

export function tokensPage(app: FastifyInstance, { config, tokens, accounts }: Parts): void {
  const show = async (
    request: FastifyRequest,
    reply: FastifyReply,
    form: Record<string, string> = {},
    wrong: Wrong = nothingWrong
  ) =>
    reply.page('account/tokens', {
      rows: await tokens.list(request.db, getAccount(request).id),
      lacksPassword: !(await accounts.hasPassword(request.db, getAccount(request).id)),
      fields: tokenForm.fields,
      scopes,
      terms: TERMS,
      form: { name: '', scope: 'read', days: '365', ...form, operation: form.operation || newKey() },
      ...wrong
    })

  const list = async (request: FastifyRequest) => {
    const rows = await tokens.list(request.db, getAccount(request).id)
    return { tokens: rows.map(({ accountId: _, ...token }) => token) }
  }

  app.get(PAGE, (request, reply) =>
    respond(request, reply, { json: () => list(request), page: () => show(request, reply) })
  )

  app.post(PAGE, { config: { form: tokenForm, page: PAGE } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const { db } = request
    const account = getAccount(request)
    const form = { ...tokenForm.typed(fields), operation: typed(fields, 'operation') }
    const page = (wrong: Wrong) => show(request, reply, form, wrong)

    const checked = tokenForm.check(fields)
    if (!checked.ok) return respond(request, reply, { status: 400, error: 'invalid', errors: checked.errors, page })
    const { current, name, scope, days } = checked.value
    if (!isScope(scope)) throw new Error('a scope was not checked')
    const confirmed = await accounts.confirm(db, account.id, current)
    if (confirmed !== 'right') return refusePassword(request, reply, confirmed, { error: 'account', page })

    const made = await tokens.make(
      db,
      account.id,
      { name, scope, days },
      { operation: form.operation || newKey(), secrets: config.sessionSecrets }
    )
    if (made === 'full') return refuseForm(request, reply, 'tooManyTokens', { page })
    if (made === 'used') {
      form.operation = ''
      return refuseForm(request, reply, 'reused', { page, key: 'tokens.again' })
    }
    // A password reset during the first check could not revoke this token, which did not exist yet.
    db.lookAfresh()
    const reconfirmed = await accounts.confirm(db, account.id, current)
    if (reconfirmed !== 'right') {
      await tokens.revoke(db, account.id, made.id)
      form.operation = ''
      return refusePassword(request, reply, reconfirmed, { error: 'account', page })
    }
    logSecurity(request, 'token.made', { token: made.id, scope })
    // The only page that shows it: no redirect, which would have to carry it along.
    return respond(request, reply, {
      json: () => made,
      page: () => reply.page('account/token', { name, token: made.token })
    })
  })

  app.post('/conta/tokens/revogar', { config: { form: revokeForm, page: PAGE } }, async (request, reply) => {
    const id = typed(fieldsOf(request), 'id')
    // Somebody else's, or gone: the same answer, which does not tell which.
    const revoked = await tokens.revoke(request.db, getAccount(request).id, id)
    if (revoked) logSecurity(request, 'token.revoked', { token: id })
    return respond(request, reply, {
      goTo: PAGE,
      flash: revoked ? { kind: 'success', key: 'flash.tokenRevoked' } : { kind: 'info', key: 'flash.tokenGone' },
      json: { revoked }
    })
  })
}
