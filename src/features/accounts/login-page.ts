import type { FastifyInstance, FastifyReply } from 'fastify'
import { loginForm } from '../../accounts/schema.ts'
import type { Accounts } from '../../accounts/service.ts'
import type { Config } from '../../config/config.ts'
import { rememberBrowser, visitorOf } from '../../http/auth/device-cookie.ts'
import { askToWait } from '../../http/auth/failed-attempts.ts'
import { afterLogin } from '../../http/auth/list-access.ts'
import { safeNext } from '../../http/auth/require-login.ts'
import { signIn } from '../../http/auth/session.ts'
import { hasSharedChoice, withSharedChoice } from '../../http/auth/shared-computer.ts'
import { logSecurity } from '../../http/logging/security-log.ts'
import { fieldsOf } from '../../http/request/body-parser.ts'
import { translateFor } from '../../http/request/language.ts'
import { nothingWrong, respond, setFlash, type Wrong } from '../../http/response/respond.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'

type KeptKey = 'login.kept' | 'login.notKept' | 'login.keptBoxes' | 'login.tooManyBoxes'

/** The message about changes that were made after the session had ended, chosen by the `kept` parameter. */
function keptKey(kept: unknown): KeptKey | undefined {
  switch (kept) {
    case undefined:
      return undefined
    case '0':
      return 'login.notKept'
    case 'boxes':
      return 'login.keptBoxes'
    case 'none':
      return 'login.tooManyBoxes'
    default:
      return 'login.kept'
  }
}

export function loginPage(app: FastifyInstance, { config, accounts }: { config: Config; accounts: Accounts }): void {
  const show = (reply: FastifyReply, raw: RawForm, wrong: Wrong, kept?: KeptKey) =>
    reply.page('auth/login', {
      kept,
      fields: loginForm.fields,
      form: { email: typed(raw, 'email'), next: safeNext(raw.next), isShared: hasSharedChoice(raw) },
      ...wrong,
      hasMail: config.mail !== undefined
    })

  app.get<{ Querystring: RawForm }>('/login', async (request, reply) => {
    const next = safeNext(request.query.next)
    const kept = keptKey(request.query.kept)
    if (request.account) {
      // Another account than that of the page, which was signed in meanwhile in another tab.
      if (kept) setFlash(reply, { kind: 'info', key: kept })
      return reply.redirect(next, 302)
    }
    const shared = request.isSharedComputer ? '1' : request.query.shared
    return respond(request, reply, {
      page: () => show(reply, { next, shared }, nothingWrong, kept)
    })
  })

  app.post('/login', { config: { form: withSharedChoice(loginForm) } }, async (request, reply) => {
    const fields = fieldsOf(request)
    const form = { error: 'login', page: (wrong: Wrong) => show(reply, fields, wrong) }
    const checked = loginForm.check(fields)
    if (!checked.ok) return respond(request, reply, { ...form, status: 400, errors: checked.errors })

    const result = await accounts.logIn(request.db, checked.value, visitorOf(request))
    if ('waitSeconds' in result) {
      const { waitSeconds, accountId = null } = result
      logSecurity(request, 'login.throttled', { account: accountId, waitSeconds })
      return askToWait(request, reply, result, 'login.throttled', form)
    }
    if ('failed' in result) {
      logSecurity(request, 'login.failed', { account: result.accountId ?? null })
      return respond(request, reply, { ...form, status: 401, message: translateFor(request)('login.failed') })
    }
    await signIn(request, result.account, hasSharedChoice(fields))
    rememberBrowser(request, reply, result)
    logSecurity(request, 'login')
    return respond(request, reply, { goTo: afterLogin(request, result.account.id, safeNext(fields.next)) })
  })
}
