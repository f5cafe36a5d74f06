import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ClosedReset } from '../../accounts/passwords/reset-links.ts'
import { checkPasswordChoice, choiceForm, forgottenForm } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait } from '../../http/auth/failed-attempts.ts'
import { linkScope } from '../../http/auth/public-links.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { translateFor } from '../../http/request/language.ts'
import { nothingWrong, respond, type Wrong } from '../../http/response/respond.ts'
import { type AnyForm, type RawForm, typed } from '../../shared/form-schema.ts'

const FORGOTTEN = '/recuperar'
const SENT = `${FORGOTTEN}?enviada=1`

/** A checkbox. Without it, as from a client that does not know it, the tokens stay valid. */
const REVOKE_TOKENS = 'revoke_tokens'
/** The checkbox is listed as hidden, so that the page for resending the form keeps it. */
const resetForm: AnyForm = { ...choiceForm, hidden: [REVOKE_TOKENS] }

/** A new password for who has forgotten it: the page that sends a link, and the page that the link opens. */
export async function resetPages(
  site: FastifyInstance,
  { config, accounts }: { config: Config; accounts: Accounts }
): Promise<void> {
  const hasMail = config.mail !== undefined

  const ask = (reply: FastifyReply, raw: RawForm, wrong: Wrong, isSent = false) =>
    reply.page('auth/forgot-password', {
      fields: forgottenForm.fields,
      form: forgottenForm.typed(raw),
      hasMail,
      isSent,
      ...wrong
    })

  site.get(FORGOTTEN, (request, reply) =>
    respond(request, reply, {
      page: () => ask(reply, {}, nothingWrong, typed(request.query as RawForm, 'enviada') !== '')
    })
  )

  if (hasMail) {
    site.post(FORGOTTEN, { config: { form: forgottenForm } }, async (request, reply) => {
      const fields = fieldsOf(request)
      const form = { error: 'reset', page: (wrong: Wrong) => ask(reply, fields, wrong) }
      const checked = forgottenForm.check(fields)
      if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })
      const result = await accounts.askForReset(request.db, checked.value.email, visitorOf(request))
      if ('waitSeconds' in result) {
        logSecurity(request, 'reset.throttled', result)
        return askToWait(request, reply, result, 'forgotten.throttled', form)
      }
      logSecurity(request, 'reset.asked', { account: result.accountId ?? null })
      return respond(request, reply, { goTo: SENT })
    })
  }

  await site.register(async pages => {
    await linkScope(pages)

    /** Why a link does nothing, and what to do instead. */
    const refuse = (request: FastifyRequest, reply: FastifyReply, why: ClosedReset | 'unknown') => {
      logSecurity(request, 'reset.refused', { why })
      return respond(request, reply, {
        status: why === 'unknown' ? 404 : 410,
        error: `link_${why}`,
        message: translateFor(request)(`reset.${why}`),
        page: wrong => reply.page('auth/reset', { closed: why, ...wrong })
      })
    }
    const tokenOf = ({ params }: FastifyRequest) => (params as { token: string }).token

    // Mail servers open links to look at them: that uses nothing up.
    pages.get(`${FORGOTTEN}/:token`, async (request, reply) => {
      const found = await accounts.findReset(request.db, tokenOf(request))
      if (!found || found.closed) return refuse(request, reply, found?.closed ?? 'unknown')
      return respond(request, reply, { page: () => choose(request, reply, found.account.email, true, nothingWrong) })
    })

    const choose = (request: FastifyRequest, reply: FastifyReply, email: string, revokeTokens: boolean, wrong: Wrong) =>
      reply.page('auth/reset', {
        closed: null,
        fields: choiceForm.fields,
        token: tokenOf(request),
        email,
        revokeTokens,
        ...wrong
      })

    pages.post(`${FORGOTTEN}/:token`, { config: { form: resetForm } }, async (request, reply) => {
      const token = tokenOf(request)
      const found = await accounts.findReset(request.db, token)
      if (!found || found.closed) return refuse(request, reply, found?.closed ?? 'unknown')
      const fields = fieldsOf(request)
      const revokeTokens = typed(fields, REVOKE_TOKENS) === '1'
      const checked = checkPasswordChoice(fields, found.account)
      if (!checked.ok) {
        const page = (wrong: Wrong) => choose(request, reply, found.account.email, revokeTokens, wrong)
        return respond(request, reply, { status: 400, error: 'reset', errors: checked.errors, page })
      }
      const result = await accounts.reset(request.db, token, checked.value, visitorOf(request), { revokeTokens })
      if (typeof result === 'string') return refuse(request, reply, result)
      const { accountId: account, ended, revoked } = result
      logSecurity(request, 'password.reset', { account, ended })
      if (revoked > 0) logSecurity(request, 'token.revoked', { account, ended: revoked })
      const key = revoked > 0 ? 'flash.passwordResetTokens' : 'flash.passwordReset'
      return respond(request, reply, { goTo: '/login', flash: { kind: 'success', key, params: { count: revoked } } })
    })
  })
}
